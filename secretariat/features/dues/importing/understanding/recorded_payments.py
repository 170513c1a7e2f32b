"""Find which payments of an updated list are already recorded."""

from collections.abc import Sequence
from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.text_normalization import name_key, normalize
from secretariat.features.dues.importing.understanding.dues_entries import ParsedDuesEntry
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod

DATE_TOLERANCE = timedelta(days=14)  # a payment may be typed under the day of its deposit, or of its statement


class RecordedPayment(NamedTuple):
    """Hold what identifies a payment in the book."""

    id: int
    amount: Decimal
    method: PaymentMethod
    cheque_number: str
    paid_on: date
    payer: str
    reference: str
    deposit_from: date | None


class CorrectedPayment(NamedTuple):
    """An imported payment that was corrected in the program: as its list gave it, and as it is now."""

    listed: RecordedPayment
    current: RecordedPayment
    is_dated: bool  # by its list
    had_gift: bool


class RecordedGift(NamedTuple):
    """A gift in the book. ``listed_year`` is the starting year of the season whose list brought it, if any."""

    amount: Decimal
    paid_on: date
    listed_year: int | None


def compute_new_amounts(
    entries: Sequence[ParsedDuesEntry], payments: Sequence[RecordedPayment], recorded: Decimal
) -> list[Decimal]:
    """Return the part of each entry that is new, given the total already ``recorded``.

    That total goes first to the entries that most resemble the ``payments``, then to the others in order.
    """
    new = [entry.amount or ZERO for entry in entries]
    unmatched = [payment.amount for payment in payments]

    likenesses = {
        (entry_index, payment_index): _compare(entry, payment)
        for entry_index, entry in enumerate(entries)
        for payment_index, payment in enumerate(payments)
    }
    for entry_index, payment_index in sorted(likenesses, key=lambda pair: likenesses[pair], reverse=True):
        known = min(new[entry_index], unmatched[payment_index], recorded)
        new[entry_index] -= known
        unmatched[payment_index] -= known
        recorded -= known

    for index, amount in enumerate(new):
        known = min(amount, recorded)
        new[index] -= known
        recorded -= known
    return new


def is_other_payment(entry: ParsedDuesEntry, payment: RecordedPayment) -> bool:
    """Return whether the means or the cheque number of a recorded payment rule out that it is that of an entry."""
    methods = {entry.recorded_method, payment.method} - {PaymentMethod.UNKNOWN}
    numbers = {entry.cheque_number.lstrip("0"), payment.cheque_number.lstrip("0")} - {""}
    return len(methods) > 1 or len(numbers) > 1


def is_other_transaction(entry: ParsedDuesEntry, payment: RecordedPayment) -> bool:
    """Return whether a line of a list of payments is not a recorded one, going also by its origin and its date."""
    is_far = entry.paid_on is not None and not _may_be_dated(payment, entry.paid_on)
    has_same_cheque = bool(entry.cheque_number) and entry.cheque_number.lstrip("0") == payment.cheque_number.lstrip("0")
    return not has_same_cheque and (is_far or is_other_payment(entry, payment) or has_other_origin(entry, payment))


def _may_be_dated(payment: RecordedPayment, day: date) -> bool:
    """Return whether a list may show a payment under a day. A held cheque goes to the bank any time after its date."""
    is_released = payment.deposit_from is not None and day >= payment.deposit_from
    return is_released or abs(day - payment.paid_on) <= DATE_TOLERANCE


def is_identified(entry: ParsedDuesEntry) -> bool:
    """Return whether an entry has a date or a cheque number."""
    return bool(entry.received_on or entry.cheque_number)


def may_be_same_event(entry: ParsedDuesEntry, payment: RecordedPayment) -> bool:
    """Return whether an entry has the day or the cheque of a recorded payment, or gives neither."""
    has_same_cheque = bool(entry.cheque_number) and entry.cheque_number.lstrip("0") == payment.cheque_number.lstrip("0")
    return has_same_cheque or entry.received_on == payment.paid_on or not is_identified(entry)


def has_other_origin(entry: ParsedDuesEntry, other: ParsedDuesEntry | RecordedPayment) -> bool:
    """Return whether two payments name different payers or references."""
    payers = {name_key(entry.payer), name_key(other.payer)} - {""}
    references = {normalize(entry.reference), normalize(other.reference)} - {""}
    return len(payers) > 1 or len(references) > 1


def _compare(entry: ParsedDuesEntry, payment: RecordedPayment) -> tuple[bool, ...]:
    """Return what an entry and a payment have in common, as a sort key: the strongest sign first."""
    method = entry.recorded_method
    is_same_amount = entry.amount == payment.amount
    return (
        bool(entry.cheque_number) and entry.cheque_number == payment.cheque_number,
        is_same_amount and entry.paid_on == payment.paid_on,
        method is not PaymentMethod.UNKNOWN and method == payment.method,
        is_same_amount,
    )
