"""Confirm and unmatch the transactions of bank lines, even while bank statements are switched off."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from typing import Any

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.undo import NothingToUndoError
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import Association, PeriodLock
from secretariat.features.association.queries import (
    load_enabled_features,
    load_first_unlocked_date,
    load_today,
)
from secretariat.features.ledger.bank_dates import bring_forward, redate_transaction, restore_cheque_dates
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Account, Payment, Refund, Reversal, Split, Transaction
from secretariat.features.ledger.mutations import add_transaction, delete_transaction
from secretariat.features.ledger.queries.accounts import load_default_account_id
from secretariat.features.ledger.queries.allocations import load_allocations
from secretariat.features.ledger.queries.conditions import is_of_payments
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.reallocations import hold_cheque_again, move_amounts
from secretariat.features.ledger.reversals import reverse_payment
from secretariat.features.ledger.rules.kinds import AccountKind, PaymentMethod

UNMATCH_ACTION = "bank.unmatch"
_RELEASED = "released bank lines"


class PaymentReversedError(UserError):
    """Raised when unmatching a line whose payment was reversed by another line."""


def acquire_bank_lock(unit: WriteUnit) -> None:
    """Lock the association row to serialise concurrent matches and imports."""
    unit.session.execute(select(Association.id).with_for_update())


def load_transfer_splits(unit: WriteUnit, transaction: Transaction, account_id: int) -> Sequence[Split]:
    """Load the splits by which a transaction of another account moves this one."""
    return unit.session.scalars(select(Split).filter_by(transaction_id=transaction.id, account_id=account_id)).all()


def tick_transaction(unit: WriteUnit, transaction: Transaction, account_id: int, *, is_cleared: bool) -> None:
    """Tick or untick the side of a transaction that is in an account."""
    for side in load_transfer_splits(unit, transaction, account_id) or (transaction,):
        side.is_cleared = is_cleared


def move_to_account(unit: WriteUnit, transaction: Transaction, account_id: int, on: date) -> Transaction | None:
    """Put a transaction in the account whose statement shows it.

    A locked one stays where it is, and the transfer that moves its money on ``on`` is returned.
    """
    if transaction.account_id == account_id:
        return None

    transaction.deposit_from = None  # a cheque no longer awaits a slip
    if transaction.booked_on and transaction.booked_on >= load_first_unlocked_date(unit.session):
        transaction.account_id = account_id
        return None

    transfer = Transaction(account_id=account_id, paid_on=on, amount=transaction.amount, is_cleared=True)
    transfer.description = transaction.number or transaction.description
    return add_transaction(unit, transfer, [SplitDraft(transaction.amount, account_id=transaction.account_id)])


def revert_matches(unit: WriteUnit, matches: Sequence[BankMatch]) -> None:
    """Delete bank matches, withdraw the transactions that they recorded, and untick those that they confirmed.

    Raises ``PaymentReversedError`` or ``PartlyRefundedError``.
    """
    for match in sorted(matches, key=lambda match: -match.id):
        line = unit.get(BankLine, match.line_id)
        transaction_id = match.transaction_id
        is_recorded = match.is_recorded
        typed_on = match.typed_on
        cheque_dates = match.cheque_dates
        unit.delete(match)
        if transaction_id is None:
            continue

        transaction = unit.get(Transaction, transaction_id)
        tick_transaction(unit, transaction, line.account_id, is_cleared=False)
        other_side = unit.session.scalar(select(BankMatch).filter_by(transaction_id=transaction_id))
        if other_side is not None:
            # Another line still explains the transaction, so it stays until that line is unmatched too.
            other_side.is_recorded |= is_recorded
        elif is_recorded:
            _withdraw(unit, transaction)
        else:
            if typed_on is not None:
                moved_to = redate_transaction(unit, transaction, typed_on)
                if moved_to and cheque_dates:
                    restore_cheque_dates(unit, transaction, moved_to, cheque_dates)
            _return_cheque_to_hand(unit, transaction)
            if cheque_dates and isinstance(transaction, Payment):
                _hold_until(unit, transaction, date.fromisoformat(cheque_dates[str(transaction.id)]["deposit_from"]))


def _return_cheque_to_hand(unit: WriteUnit, payment: Transaction) -> None:
    is_cheque = isinstance(payment, Payment) and payment.method is PaymentMethod.CHEQUE
    if is_cheque and payment.booked_on and payment.cancelled_on is None and payment.slip_id is None:
        if payment.booked_on >= load_first_unlocked_date(unit.session):
            payment.account_id = load_default_account_id(unit.session, AccountKind.CHEQUES)
        if unit.get(Account, payment.account_id).kind is AccountKind.CHEQUES:
            payment.deposit_from = payment.paid_on


def _hold_until(unit: WriteUnit, cheque: Payment, day: date) -> None:
    """Hold again a cheque that counted only because of its bank line, unless it has since bounced or been locked."""
    is_open = (cheque.booked_on or date.min) >= load_first_unlocked_date(unit.session)
    if is_open and cheque.deposit_from is not None and cheque.paid_on < day:
        cheque.deposit_from = day
        hold_cheque_again(unit, cheque)


def _withdraw(unit: WriteUnit, transaction: Transaction) -> None:
    """Delete a transaction that a line recorded; a payment is numbered, so it is cancelled instead."""
    if isinstance(transaction, Payment):
        _cancel_recorded_payment(unit, transaction)
        return

    on = transaction.paid_on
    is_reversal = isinstance(transaction, Reversal)
    payment_id = transaction.payment_id
    if isinstance(transaction, Refund):
        payment = unit.get(Transaction, payment_id)
        if payment.cancelled_on:
            message = N_("The rest of payment {number} was reversed after this refund. Undo that first.")
            raise PaymentReversedError(message, number=payment.number)

    delete_transaction(unit, transaction)
    if is_reversal and payment_id is not None:
        _reinstate(unit, unit.get(Payment, payment_id), on)


def _cancel_recorded_payment(unit: WriteUnit, payment: Payment) -> None:
    """Cancel a payment as a mistake, after deleting its reversals. Does nothing if it is no longer booked."""
    if payment.booked_on is None:
        return

    for reversal in unit.session.scalars(select(Reversal).filter_by(payment_id=payment.id)).all():
        matched = select(BankLine.booked_on).join(BankMatch).where(BankMatch.transaction_id == reversal.id)
        if day := unit.session.scalar(matched):
            message = N_("The bank line of {day} shows that this payment bounced. Unmatch that line first.")
            raise PaymentReversedError(message, day=format_short_date(day))
        delete_transaction(unit, reversal)
    reverse_payment(unit, payment, _("Entered by mistake"), load_today(unit))


def _reinstate(unit: WriteUnit, payment: Payment, on: date) -> None:
    """Make a reversed payment good again; what has been paid otherwise since becomes its credit."""
    payment.cancelled_on = None
    payment.cancel_reason = ""
    payment.ending = None

    for allocation in load_allocations(unit.session, is_of_payments([payment.id])):
        if allocation.receivable_id is not None and not allocation.is_credit:
            amount, paid = load_amount_and_paid(unit.session, allocation.receivable_id)
            if (excess := min(paid - amount, allocation.amount)) > 0:
                move_amounts(unit, payment.id, [SplitDraft(-excess, allocation.receivable_id), SplitDraft(excess)], on)


def undo_matches(unit: WriteUnit, values: Mapping[str, Any]) -> None:
    """Undo matches by reverting them; their payments are numbered, so they are cancelled rather than deleted.

    Raises ``NothingToUndoError`` if the matches are gone, and the errors of :func:`revert_matches`.
    """
    acquire_bank_lock(unit)
    query = select(BankMatch).where(BankMatch.id.between(values["first_id"], values["last_id"]))
    if not (matches := unit.session.scalars(query).all()):
        raise NothingToUndoError(N_("These lines are already unmatched."))
    revert_matches(unit, matches)


def release_lines(unit: WriteUnit, transaction_ids: Collection[int]) -> None:
    """Unmatch the bank lines of withdrawn transactions, which wait for a match again: the bank still has the money."""
    for condition in iter_id_filters(BankMatch.transaction_id, transaction_ids):
        for line in unit.session.scalars(select(BankLine).join(BankMatch).where(condition)).unique().all():
            matches = unit.session.scalars(select(BankMatch).filter_by(line_id=line.id)).all()
            others = [match for match in matches if match.transaction_id not in transaction_ids]
            for match in matches:
                if match not in others:
                    unit.get(Transaction, match.transaction_id).is_cleared = False
                    unit.delete(match)
            revert_matches(unit, others)
            unit.session.info.setdefault(_RELEASED, []).append(line.booked_on)


def follow_changes(unit: WriteUnit) -> None:
    """Release the lines of payments cancelled as mistakes, and put lines back on their dates after an unlocking."""
    if unit.kind != "do":
        return

    changed = unit.find_changed_rows(Transaction, "booked_on")
    release_lines(unit, {id_ for id_, (before, after) in changed.items() if before and not after["booked_on"]})

    if any(after["unlocked_on"] for _before, after in unit.find_changed_rows(PeriodLock, "unlocked_on").values()):
        open_on = load_first_unlocked_date(unit.session)
        query = select(Transaction, BankLine.booked_on).select_from(BankMatch).join(Transaction).join(BankLine)
        query = query.where(Transaction.booked_on > BankLine.booked_on)
        for transaction, day in unit.session.execute(query.order_by(Transaction.id)).all():
            bring_forward(unit, transaction, max(day, open_on))


def iter_released_line_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice for each bank line that an action released, if bank statements are in use."""
    if (days := unit.session.info.get(_RELEASED)) and "bank" in load_enabled_features(unit.session):
        for day in days:
            yield _("The bank line of {day} needs matching again.", day=format_short_date(day))
