"""What letters say of dues, in words: which ones, how much, since when, how they were paid."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date
from decimal import Decimal

from secretariat.base.formats import date_text, day_month, enumeration, money
from secretariat.base.i18n import N_, _, ngettext
from secretariat.dues.rows import DueRow, PaymentRow
from secretariat.dues.rows.piles import KeptCheque
from secretariat.dues.rules import PaymentMethod
from secretariat.members.rows import Reader

METHODS = {
    PaymentMethod.TRANSFER: N_("Transfer"),
    PaymentMethod.CHEQUE: N_("Cheque"),
    PaymentMethod.CARD: N_("Card payment"),
    PaymentMethod.DEBIT: N_("Direct debit"),
    PaymentMethod.CASH: N_("Cash"),
    PaymentMethod.UNKNOWN: N_("Means not known"),
}
NOTED_ONE, NOTED_MANY = N_("Headcount of {name} noted: {count}"), N_("{count} headcounts noted")
"""The actions whose screen says by itself what follows for the calls."""

_BY = {
    PaymentMethod.TRANSFER: N_("by transfer"),
    PaymentMethod.CHEQUE: N_("by cheque"),
    PaymentMethod.CARD: N_("by card"),
    PaymentMethod.DEBIT: N_("by direct debit"),
    PaymentMethod.CASH: N_("in cash"),
}


def signed_money(amount: Decimal, currency: str) -> str:
    """« +3 900,00 € », « −300,00 € »: what something changes by."""
    return f"{'+' if amount > 0 else ''}{money(amount, currency)}"


def dues_named(dues: Collection[DueRow], reader: Reader) -> str:
    """« la cotisation 2027 d’Abeille Data », « vos cotisations 2026 et 2027 »; nothing without dues.

    Who pays for others reads whose they are.
    """
    by_member: dict[int, list[DueRow]] = {}
    for due in dues:
        by_member.setdefault(due.party_id, []).append(due)
    return enumeration([_named(of_one, reader) for of_one in by_member.values()]) if by_member else ""


def _named(dues: Sequence[DueRow], reader: Reader) -> str:
    years = enumeration(list(dict.fromkeys(due.label for due in dues)))
    is_own = dues[0].party_id == reader.party_id
    if is_own and not reader.is_organisation:
        return ngettext("your {years} dues", "your {years} dues", len(dues), years=years)
    return ngettext(
        "the {years} dues of {member}",
        "the {years} dues of {member}",
        len(dues),
        years=years,
        member=reader.name if is_own else dues[0].name,
    )


def dues_title(dues: Collection[DueRow]) -> str:
    """« Cotisation 2027 », « Cotisations 2026 et 2027 », at the beginning of a subject."""
    return ngettext("{years} dues", "{years} dues", len(dues), years=enumeration([due.label for due in dues]))


def earlier_named(dues: Collection[DueRow]) -> str:
    """« la cotisation 2025 », « les cotisations 2025 et 2026 »; nothing without any."""
    years = enumeration([due.label for due in dues])
    return ngettext("the {years} dues", "the {years} dues", len(dues), years=years) if dues else ""


def period_text(due: DueRow) -> str:
    """« du 1er janvier 2027 au 31 décembre 2027 »."""
    return _("from {start} to {end}", start=date_text(due.starts_on), end=date_text(due.ends_on))


def reminders_named(days: Sequence[date]) -> str:
    """« notre rappel du 15 mars 2027 », « nos rappels du 15 mars 2027 et du 14 avril 2027 »; nothing without any."""
    said = enumeration([_("of {date}", date=date_text(day)) for day in days])
    return ngettext("our reminder {days}", "our reminders {days}", len(days), days=said) if days else ""


def means_text(method: PaymentMethod, cheque_number: str) -> str:
    """« par chèque n° 0042 »; nothing where nobody knows how it was paid."""
    how = _(_BY[method]) if method in _BY else ""
    return _("{how} no. {number}", how=how, number=cheque_number) if cheque_number else how


def kept_text(cheque: KeptCheque, today: date, currency: str) -> str:
    """« 500,00 €, gardé jusqu’au 15 janv. », and what of it was paid otherwise meanwhile."""
    said = _("{amount}, kept until {day}") if cheque.until > today else _("{amount}, to be banked since {day}")
    said = said.format(amount=money(cheque.amount, currency), day=day_month(cheque.until, today))
    spare = _("{amount} of it no longer owed", amount=money(cheque.spare, currency))
    return f"{said} · {spare}" if cheque.spare else said


def paid_text(payments: Sequence[PaymentRow]) -> str:
    """« le 3 mars 2027 par chèque n° 0042 et le 4 avril 2027 par virement »."""
    told = ((date_text(each.paid_on), means_text(each.method, each.cheque_number)) for each in payments)
    return enumeration([_("on {date} {how}", date=day, how=how).strip() for day, how in told])


def payments_named(payments: Sequence[PaymentRow], currency: str) -> str:
    """« votre règlement de 300,00 € »; « vos deux règlements, soit 600,00 € en tout »."""
    total = money(sum((each.amount for each in payments[1:]), payments[0].amount), currency)
    return ngettext("your payment of {total}", "your payments, {total} in all", len(payments), total=total)
