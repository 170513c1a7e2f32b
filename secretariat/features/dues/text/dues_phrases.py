"""Format dues, payments and reminders as phrases for letters and screens."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import N_, _, for_document, ngettext, pgettext
from secretariat.core.locale_formatting import (
    format_date,
    format_list,
    format_money,
    format_short_date,
    format_short_day_month,
    format_short_money,
)
from secretariat.features.dues.rows.deposits import HeldCheque, PaymentBatchLine
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.payments import PaymentPart, PaymentRow
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod, PaymentReversal
from secretariat.features.members.rows import MemberAddressee

PAYMENT_METHOD_LABELS = {
    PaymentMethod.TRANSFER: N_("Transfer"),
    PaymentMethod.CHEQUE: N_("Cheque"),
    PaymentMethod.CARD: N_("Card payment"),
    PaymentMethod.DEBIT: N_("Direct debit"),
    PaymentMethod.CASH: N_("Cash"),
    PaymentMethod.VOUCHER: N_("Other means of payment"),
    PaymentMethod.UNKNOWN: N_("Unknown method"),
}

# Journal messages of the actions whose screen already shows their effect on calls.
PAYMENT_CORRECTED = N_("Payment of {name} corrected")
HEADCOUNT_RECORDED = N_("Headcount of {name} saved: {count}")
HEADCOUNTS_RECORDED = N_("{count} headcounts saved")

_METHOD_PHRASES = {
    PaymentMethod.TRANSFER: N_("by transfer"),
    PaymentMethod.CHEQUE: N_("by cheque"),
    PaymentMethod.CARD: N_("by card"),
    PaymentMethod.DEBIT: N_("by direct debit"),
    PaymentMethod.CASH: N_("in cash"),
}


def format_signed_money(amount: Decimal, currency: str) -> str:
    """Format an amount with an explicit sign, such as « +3 900,00 € » or « −300,00 € »."""
    return f"{'+' if amount > 0 else ''}{format_money(amount, currency)}"


def format_dues_phrase(dues: Collection[DueRow], reader: MemberAddressee) -> str:
    """Format a phrase naming the dues by year for a letter's recipient; empty without dues.

    Examples: « la cotisation 2027 d’Abeille Data », « vos cotisations 2026 et 2027 ». Dues of other members include the
    member's name. Places and sales follow, in quotation marks.
    """
    by_member: dict[int, list[DueRow]] = {}
    for due in dues:
        if due.is_due:
            by_member.setdefault(due.party_id, []).append(due)

    others = dict.fromkeys(_("“{text}”", text=due.label) for due in dues if not due.is_due)
    return format_list([*(_format_member_dues(member_dues, reader) for member_dues in by_member.values()), *others])


def format_family_dues_phrase(dues: Collection[DueRow]) -> str:
    """Format a phrase such as « la cotisation 2027 de Léa Roy et Tom Roy », year by year."""
    names_by_year: dict[str, list[str]] = {}
    for due in dues:
        names_by_year.setdefault(due.label, []).append(due.names)
    phrases = [
        ngettext(
            "the {years} dues of {member}", "the {years} dues of {member}", 1, years=year, member=format_list(names)
        )
        for year, names in names_by_year.items()
    ]
    return format_list(phrases)


def _format_member_dues(dues: Sequence[DueRow], reader: MemberAddressee) -> str:
    years = format_list(list(dict.fromkeys(due.label for due in dues)))
    is_readers = dues[0].party_id == reader.party_id
    is_shared = dues[-1].names != dues[-1].name

    if is_readers and not reader.is_organisation and not is_shared:
        return ngettext("your {years} dues", "your {years} dues", len(dues), years=years)
    return ngettext(
        "the {years} dues of {member}",
        "the {years} dues of {member}",
        len(dues),
        years=years,
        member=reader.name if is_readers and not is_shared else dues[-1].names,
    )


def format_dues_title(dues: Collection[DueRow]) -> str:
    """Format the start of a subject line for the dues, such as « Cotisations 2026 et 2027 »."""
    years = format_list(list(dict.fromkeys(due.label for due in dues)))
    return ngettext("{years} dues", "{years} dues", len(dues), years=years)


def format_earlier_dues(dues: Collection[DueRow]) -> str:
    """Format a phrase naming dues of earlier years, such as « la cotisation 2025 »; empty without dues."""
    years = format_list([due.label for due in dues])
    return ngettext("the {years} dues", "the {years} dues", len(dues), years=years) if dues else ""


def format_due_period(due: DueRow) -> str:
    """Format the period covered by a due, such as « du 1er janvier 2027 au 31 décembre 2027 »."""
    return _("from {start} to {end}", start=format_date(due.starts_on), end=format_date(due.ends_on))


def format_reminders_phrase(days: Sequence[date]) -> str:
    """Format a phrase citing past reminders, such as « notre rappel du 15 mars 2027 »; empty if none."""
    dates_text = format_list([_("of {date}", date=format_date(day)) for day in days])
    return ngettext("our reminder {days}", "our reminders {days}", len(days), days=dates_text) if days else ""


def format_means(method: PaymentMethod, means_name: str) -> str:
    """Name a means of payment in a list, such as « Chèque » or « Pass’Sport »."""
    return means_name or _(PAYMENT_METHOD_LABELS[method])


def format_payment_method(method: PaymentMethod, cheque_number: str, means_name: str = "") -> str:
    """Format a payment method, such as « par chèque n° 0042 »; empty if the method is unknown."""
    if means_name:
        return _("by {means}", means=means_name)
    how = _(_METHOD_PHRASES[method]) if method in _METHOD_PHRASES else ""
    return _("{how} no. {number}", how=how, number=cheque_number) if cheque_number else how


def format_debt_names(labels: Iterable[tuple[str, bool]]) -> str:
    """Format (label, is a due) pairs as one phrase, such as « Cotisation 2026 et 2027, Concert »."""
    unique = dict.fromkeys(labels)
    years = format_list([text for text, is_due in unique if is_due])
    dues = [pgettext("column", "Dues {year}", year=years)] if years else []
    return ", ".join((*dues, *(text for text, is_due in unique if not is_due)))


def describe_payment_parts(
    payment: PaymentRow | PaymentBatchLine, currency: str, *, with_references: bool = False
) -> list[str]:
    """Name each thing that a payment went to, with its amount unless it is the only one or all are dues.

    With ``with_references``, a due is named by its reference, which tells whose it is.
    """

    def name(part: PaymentPart) -> str:
        return part.reference if part.is_due and with_references else format_debt_names([(part.label, part.is_due)])

    if all(part.is_due for part in payment.parts) or payment.parts[0].amount == payment.amount:
        return list(dict.fromkeys(map(name, payment.parts)))
    return [f"{name(part)} ({format_short_money(part.amount, currency)})" for part in payment.parts]


def format_held_cheque(cheque: HeldCheque, today: date, currency: str) -> str:
    """Format the amount and deposit date of a held cheque, and any part that is no longer owed."""
    text = _("{amount}, kept until {day}") if cheque.until > today else _("{amount}, to be banked since {day}")
    text = text.format(amount=format_money(cheque.amount, currency), day=format_short_day_month(cheque.until, today))
    if not cheque.spare:
        return text
    return f"{text} · " + _("{amount} of it no longer owed", amount=format_money(cheque.spare, currency))


def format_payments_total(payments: Sequence[PaymentRow], currency: str) -> str:
    """Format a phrase with the total of one or more payments, such as « votre paiement de 300,00 € »."""
    total = format_money(sum((payment.amount for payment in payments), ZERO), currency)
    return ngettext("your payment of {total}", "your payments, {total} in all", len(payments), total=total)


def format_payment_reversal(ending: PaymentReversal | None) -> str:
    """Return the label of a cancelled payment: « Impayé », « Remboursé », or « Annulé » for a mistake."""
    labels = {PaymentReversal.BOUNCED: pgettext("payment", "Bounced"), PaymentReversal.REFUNDED: _("Refunded")}
    return labels[ending] if ending else pgettext("payment", "Cancelled")


def describe_payment_cancellation(payment: PaymentRow) -> str:
    """Say when a payment bounced, was refunded or was cancelled as a mistake, and why; empty if it stands."""
    if payment.cancelled_on is None:
        return ""
    reason = payment.cancel_reason
    if payment.ending is None:
        return _("Cancelled on {day}: {reason}", day=format_short_date(payment.cancelled_on), reason=reason)

    day = format_short_date(payment.reversed_on or payment.cancelled_on)
    is_bounced = payment.ending is PaymentReversal.BOUNCED
    text = _("Unpaid on {day}", day=day) if is_bounced else _("Refunded on {day}", day=day)
    is_obvious = reason in for_document(("", format_payment_reversal(payment.ending), _("Returned unpaid by the bank")))
    return text if is_obvious else f"{text} ({reason})"
