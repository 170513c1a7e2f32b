"""Change what a payment pays."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date
from decimal import Decimal

from sqlalchemy import func, select

from secretariat.db.statement_cache import load_record_groups
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import (
    Payment,
    Reallocation,
    Split,
    Transaction,
)
from secretariat.features.ledger.mutations import add_transactions, delete_transaction, replace_splits, set_booking_date
from secretariat.features.ledger.queries.allocations import Allocation, check_not_refunded, load_allocations
from secretariat.features.ledger.queries.conditions import is_of_payments, original_payment_id, select_splits
from secretariat.features.ledger.rules.kinds import ZERO


def reallocate(
    unit: WriteUnit, allocation: Allocation, parts: Mapping[int, Decimal], on: date, *, is_automatic: bool = False
) -> None:
    """Move an allocation to ``parts`` (amounts by receivable id) from a date on; the rest becomes credit."""
    moves = [SplitDraft(amount, receivable_id) for receivable_id, amount in parts.items()]
    rest = SplitDraft(allocation.amount - sum(parts.values(), ZERO))
    taken = SplitDraft.from_allocation(allocation, -allocation.amount)
    move_amounts(unit, allocation.payment_id, [taken, *moves, rest], on, is_automatic=is_automatic)


def move_amounts(
    unit: WriteUnit, payment_id: int, moves: Collection[SplitDraft], on: date, *, is_automatic: bool = False
) -> None:
    """Change what a payment pays from a date on; ``moves`` add up to zero. Earlier dates are unaffected.

    The date is never before the last change that a user chose; automatic ones are redone around it. A held cheque has
    counted on no date, so it is changed in place.
    """
    payment = unit.get(Transaction, payment_id)
    if payment.booked_on is None:
        replace_splits(unit, payment, [*load_net_splits(unit, payment), *moves])
        return

    change = Reallocation(payment_id=payment_id, paid_on=on, amount=ZERO, is_automatic=is_automatic)
    unit.defer(_add_reallocations, change, (payment, moves))


def _add_reallocations(
    unit: WriteUnit, changes: Mapping[Reallocation, tuple[Transaction, Collection[SplitDraft]]]
) -> None:
    last_dates = _load_last_dates(unit, {payment.id for payment, _moves in changes.values()})
    for change, (payment, _moves) in changes.items():
        change.booked_on = change.paid_on = max(change.paid_on, last_dates.get(payment.id) or payment.paid_on)
        if not change.is_automatic:
            last_dates[payment.id] = change.paid_on
    add_transactions(unit, {change: moves for change, (_payment, moves) in changes.items()})

    # Moves that offset each other leave no split.
    splits = load_record_groups(unit.session, Split.transaction_id, [change.id for change in changes])
    unit.delete(*(change for change in changes if not splits[change.id]))


def allocate_anew(unit: WriteUnit, payment: Payment, splits: Collection[SplitDraft], open_on: date) -> None:
    """Make a payment pay ``splits`` since it was received, or from ``open_on`` if that date is locked."""
    delete_reallocations(unit, payment, open_on)
    if payment.booked_on is None or payment.booked_on >= open_on:
        replace_splits(unit, payment, splits)
    else:
        move_amounts(unit, payment.id, [*load_net_splits(unit, payment, sign=-1), *splits], open_on)


def hold_cheque_again(unit: WriteUnit, cheque: Payment) -> None:
    """Return a cheque to the held state, as if it had never been deposited."""
    check_not_refunded(unit.session, [cheque.id])
    allocations = load_allocations(unit.session, is_of_payments([cheque.id]))
    splits = [SplitDraft.from_allocation(allocation, allocation.amount) for allocation in allocations]
    allocate_anew(unit, cheque, splits, date.min)
    set_booking_date(unit, cheque, None)


def delete_reallocations(unit: WriteUnit, payment: Transaction, since: date = date.min) -> None:
    """Delete the changes made to what a payment pays, from a date on."""
    query = select(Reallocation).where(Reallocation.payment_id == payment.id, Reallocation.booked_on >= since)
    for reallocation in unit.session.scalars(query).all():
        delete_transaction(unit, reallocation)


def load_net_splits(unit: WriteUnit, payment: Transaction, sign: int = 1) -> list[SplitDraft]:
    """Load the splits of a payment and of all that followed it, each multiplied by ``sign``."""
    query = select_splits(Split).where(is_of_payments([payment.id])).order_by(Split.id)
    return [SplitDraft.from_split(split, sign) for split in unit.session.scalars(query)]


def _load_last_dates(unit: WriteUnit, payment_ids: Collection[int]) -> dict[int, date | None]:
    """Load by payment id the date of the last change that a user chose, or else that of the payment."""
    query = select(original_payment_id(), func.max(Transaction.booked_on)).group_by(original_payment_id())
    return dict(unit.session.execute(query.where(is_of_payments(payment_ids), ~Transaction.is_automatic)).all())
