"""Format payments, their means and what they pay as phrases for letters and screens."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import N_, _, for_document, ngettext, pgettext
from secretariat.core.locale_formatting import (
    format_list,
    format_money,
    format_short_date,
    format_short_day_month,
    format_short_money,
    join_details,
)
from secretariat.features.dues.rows.deposits import HeldCheque, HeldSurplus, PaymentBatchLine
from secretariat.features.dues.rows.payment_shares import StrandedAdvance
from secretariat.features.dues.rows.payments import PaymentPart, PaymentRow
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod, PaymentReversal

_MAX_SURPLUS_NAMES = 4

PAYMENT_METHOD_LABELS = {
    PaymentMethod.TRANSFER: N_("Transfer"),
    PaymentMethod.CHEQUE: N_("Cheque"),
    PaymentMethod.CARD: N_("Card payment"),
    PaymentMethod.DEBIT: N_("Direct debit"),
    PaymentMethod.CASH: N_("Cash"),
    PaymentMethod.VOUCHER: N_("Other means of payment"),
    PaymentMethod.UNKNOWN: N_("Unknown method"),
}
_METHOD_PHRASES = {
    PaymentMethod.TRANSFER: N_("by transfer"),
    PaymentMethod.CHEQUE: N_("by cheque"),
    PaymentMethod.CARD: N_("by card"),
    PaymentMethod.DEBIT: N_("by direct debit"),
    PaymentMethod.CASH: N_("in cash"),
}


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


def format_share_name(debtor: str, label: str, *, is_due: bool) -> str:
    """Name a debt with its debtor, if it has one, such as « Léo Roux · Cotisation 2026-2027 »."""
    return join_details(debtor, format_debt_names([(label, is_due)]))


def describe_stranded_advance(advance: StrandedAdvance) -> str:
    return _(
        "Payment {number} left a credit for {name}. It was also for the dues of {names}, where {amount} is missing.",
        number=advance.number,
        name=advance.name,
        amount=format_money(advance.amount, advance.currency),
        names=format_list(advance.debtors),
    )


def describe_payment_parts(
    payment: PaymentRow | PaymentBatchLine, currency: str, *, with_references: bool = False
) -> list[str]:
    """Name each thing that a payment went to, with its amount unless it is the only one or all are dues.

    With ``with_references``, a due is named by its reference, which tells whose it is.
    """

    def name(part: PaymentPart) -> str:
        return part.reference if part.is_due and with_references else format_debt_names([(part.label, part.is_due)])

    is_all_dues = all(part.is_due for part in payment.parts)
    if is_all_dues or payment.parts[0].amount == payment.amount:
        return list(dict.fromkeys(map(name, payment.parts)))
    return [f"{name(part)} ({format_short_money(part.amount, currency)})" for part in payment.parts]


def format_held_cheque(cheque: HeldCheque, today: date, currency: str) -> str:
    """Format the amount and deposit date of a held cheque, and any part that is no longer owed."""
    text = _("{amount}, kept until {day}") if cheque.until > today else _("{amount}, to be banked since {day}")
    text = text.format(amount=format_money(cheque.amount, currency), day=format_short_day_month(cheque.until, today))
    if not cheque.spare:
        return text
    spare = format_money(cheque.spare, currency)
    return f"{text} · " + _("this cheque is {amount} more than what is left to pay", amount=spare)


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


def format_held_surpluses(surpluses: Sequence[HeldSurplus], currency: str) -> str:
    """Warn that held cheques exceed what some members owe; empty if none does."""
    if not surpluses:
        return ""

    members = list(dict.fromkeys(surplus.name for surplus in surpluses))
    names = format_list(members)
    if len(members) > _MAX_SURPLUS_NAMES:
        names = ngettext("{count} member", "{count} members", len(members))
    return _(
        "The cheques kept for {names} exceed what is owed by {amount}. "
        "Have them replaced, or deposit them to get this sum as credit.",
        names=names,
        amount=format_money(sum((surplus.amount for surplus in surpluses), ZERO), currency),
    )


def format_locked_payments_note(open_on: date) -> str:
    return _("Payments dated in a locked period are recorded on {day}.", day=format_short_date(open_on))


def format_refund_label(how: str) -> str:
    """Format a label such as « Remboursement par virement » from a formatted method, which may be empty."""
    noun = pgettext("payment", "Refund")
    return f"{noun} {how}".strip()


def format_refunds(refunds: Mapping[str, Decimal], currency: str) -> str:
    """Say who gets how much, from the sums by name."""
    parts = [_("{amount} to {name}", amount=format_money(part, currency), name=name) for name, part in refunds.items()]
    return format_list(parts)
