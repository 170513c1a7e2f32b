"""Keep bank matches and their transactions consistent, even while bank statements are switched off."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ColumnElement, func, select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.undo import NothingToUndoError
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import Association, PeriodLock
from secretariat.features.association.queries import (
    add_switch_hint,
    load_enabled_features,
    load_first_unlocked_date,
    load_today,
)
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Account, Payment, Refund, Reversal, Split, Transaction
from secretariat.features.ledger.mutations import (
    add_transaction,
    delete_transaction,
    move_amounts,
    reverse_payment,
    set_booking_date,
)
from secretariat.features.ledger.queries.accounts import load_default_account_id
from secretariat.features.ledger.queries.allocations import is_booked, is_of_payments, load_allocations
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, PaymentMethod

UNMATCH_ACTION = "bank.unmatch"
_RELEASED = "released bank lines"
_MOVING_COLUMNS = frozenset(
    column.key for column in (Transaction.amount, Transaction.account_id, Transaction.booked_on)
)


class PaymentReversedError(UserError):
    """Raised when unmatching a line whose payment was reversed by another line."""


class BankMatchConflictError(UserError):
    """Raised when a change would make a transaction disagree with its bank line."""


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


def redate_transaction(unit: WriteUnit, transaction: Transaction, day: date) -> date | None:
    """Move a transaction to a date and return its previous one.

    Does nothing and returns None if either date is locked, or if the transaction would change places with another step
    of the same money: a cheque's receipt, its slip, a use of its credit, its refund or its bounce.
    """
    session = unit.session
    before = transaction.booked_on
    if before is None or day == before or min(day, before) < load_first_unlocked_date(session):
        return None

    payment = unit.get(Transaction, transaction.payment_id or transaction.id)
    cheques = select(Transaction.id).where(Transaction.slip_id == transaction.id)
    is_related = is_of_payments([payment.id]) | is_of_payments(cheques) | (Transaction.id == payment.slip_id)
    steps = select(Transaction.booked_on, Transaction.id).where(is_related, Transaction.id != transaction.id)
    for step_on, step_id in session.execute(steps.where(is_booked())):
        if step_on is None:
            continue
        is_earlier_step = (step_on, step_id) < (before, transaction.id)
        would_change_places = day < step_on if is_earlier_step else day > step_on
        if would_change_places:
            return None

    transaction.paid_on = day
    set_booking_date(unit, transaction, day)
    return before


def bring_forward(unit: WriteUnit, transaction: Transaction, day: date) -> date | None:
    """Move a transaction back to the open date on which the bank shows it, with the steps that have to precede it.

    Those are a slip's cheques, or the deposit of a cheque that went back. Returns the former date, or None if it stays.
    """
    before = transaction.booked_on
    if before is None or before <= day:
        return None

    steps = list(unit.session.scalars(select(Transaction).filter_by(slip_id=transaction.id)))
    if transaction.payment_id is not None:
        payment = unit.get(Transaction, transaction.payment_id)
        steps.append(payment)
        if isinstance(transaction, Reversal) and payment.slip_id is not None:
            steps.append(unit.get(Transaction, payment.slip_id))

    has_moved_step = False
    for step in steps:
        if bring_forward(unit, step, day):
            has_moved_step = True
    notice = _("Cheques dated after this bank line now bear its date: {day}.", day=format_short_date(day))
    if has_moved_step and notice not in unit.notices:
        unit.notices.append(notice)

    transaction.paid_on = min(transaction.paid_on, day)
    if transaction.deposit_from is not None:
        transaction.deposit_from = min(transaction.deposit_from, day)
    set_booking_date(unit, transaction, day)
    return before


def load_later_cheque_dates(unit: WriteUnit, slip: Transaction, day: date) -> dict[str, dict[str, str]]:
    """Load the dates of the cheques that would move back to a day with their slip, for ``BankMatch.cheque_dates``."""
    if slip.booked_on is None or slip.booked_on <= day:
        return {}

    dates = {}
    query = select(Transaction).where(Transaction.slip_id == slip.id, Transaction.booked_on > day)
    for cheque in unit.session.scalars(query):
        days = {"booked_on": cheque.booked_on, "paid_on": cheque.paid_on, "deposit_from": cheque.deposit_from}
        dates[str(cheque.id)] = {name: on.isoformat() for name, on in days.items() if on}
    return dates


def _restore_cheque_dates(unit: WriteUnit, slip: Transaction, moved_to: date, dates: Mapping[str, Any]) -> None:
    """Give a slip's cheques their former dates, unless they were given others since."""
    for cheque in unit.session.scalars(select(Transaction).filter_by(slip_id=slip.id, booked_on=moved_to)).all():
        days = {name: date.fromisoformat(text) for name, text in dates.get(str(cheque.id), {}).items()}
        if days and redate_transaction(unit, cheque, days["booked_on"]):
            cheque.paid_on = days["paid_on"]
            cheque.deposit_from = days.get("deposit_from")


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
            _return_cheque_to_hand(unit, transaction)
            if typed_on is not None:
                moved_to = redate_transaction(unit, transaction, typed_on)
                if moved_to and cheque_dates:
                    _restore_cheque_dates(unit, transaction, moved_to, cheque_dates)


def _return_cheque_to_hand(unit: WriteUnit, payment: Transaction) -> None:
    is_cheque = isinstance(payment, Payment) and payment.method is PaymentMethod.CHEQUE
    if is_cheque and payment.booked_on and payment.cancelled_on is None and payment.slip_id is None:
        if payment.booked_on >= load_first_unlocked_date(unit.session):
            payment.account_id = load_default_account_id(unit.session, AccountKind.CHEQUES)
        if unit.get(Account, payment.account_id).kind is AccountKind.CHEQUES:
            payment.deposit_from = payment.paid_on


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


def check_not_after_lines(unit: WriteUnit) -> None:
    """Raise ``BankMatchConflictError`` if an action moves a matched transaction to a date after its line."""
    if unit.kind != "do":
        return
    postponed_ids = [
        id_
        for id_, (before, after) in unit.find_changed_rows(Transaction, "booked_on").items()
        if before.get("booked_on") and after["booked_on"] and before["booked_on"] < after["booked_on"]
    ]

    for condition in iter_id_filters(Transaction.id, postponed_ids):
        query = select(BankLine.booked_on).join(BankMatch).join(Transaction)
        if day := unit.session.scalar(query.where(condition, Transaction.booked_on > BankLine.booked_on).limit(1)):
            message = N_("The bank shows this transaction on {day}. Enter that date at the latest.")
            raise BankMatchConflictError(message, day=format_short_date(day))


def check_matches_add_up(unit: WriteUnit) -> None:
    """Raise ``BankMatchConflictError`` unless each matched line's transactions move its account by its amount."""
    match_ids, transaction_ids = _find_changed_ids(unit)
    changed = (*iter_id_filters(BankMatch.id, match_ids), *iter_id_filters(BankMatch.transaction_id, transaction_ids))
    for condition in changed:
        for line, amount in _sum_matched_amounts(unit, condition).items():
            if amount != line.amount:
                message = N_("This transaction is matched with the bank line of {day}. Unmatch that line first.")
                error = BankMatchConflictError(message, day=format_short_date(line.booked_on))
                raise add_switch_hint(unit.session, "bank", error)


def _find_changed_ids(unit: WriteUnit) -> tuple[set[int], set[int]]:
    """Return the ids of the matches that an action changed, and of the transactions whose money it moved."""
    match_ids = set[int]()
    transaction_ids = set[int]()
    for change in unit.row_changes:
        if change.table == BankMatch.__tablename__:
            match_ids.update(range(change.first_id, change.last_id + 1))
        elif change.table == Transaction.__tablename__ and change.operation == "update":
            if not _MOVING_COLUMNS.isdisjoint(change.after):
                transaction_ids.add(change.first_id)
        elif change.table == Split.__tablename__:
            values = change.before or change.after or {}
            if values.get("account_id"):
                transaction_ids.add(values.get("transaction_id", 0))
    return match_ids, transaction_ids


def _sum_matched_amounts(unit: WriteUnit, match_condition: ColumnElement[bool]) -> dict[BankLine, Decimal]:
    """Return, for each line with a match that meets a condition, by how much all its transactions move its account."""
    is_affected = BankLine.id.in_(select(BankMatch.line_id).where(match_condition).correlate(None))
    transferred = select(func.sum(Split.amount)).where(
        Split.transaction_id == Transaction.id, Split.account_id == BankLine.account_id
    )
    query = select(BankLine, Transaction, transferred.scalar_subquery()).select_from(BankLine).join(BankMatch)
    query = query.join(Transaction, Transaction.id == BankMatch.transaction_id).where(is_affected)

    totals: dict[BankLine, Decimal] = {}
    for line, transaction, transferred_out in unit.session.execute(query):
        totals.setdefault(line, ZERO)
        if transaction.booked_on:
            entered = transaction.amount if transaction.account_id == line.account_id else ZERO
            totals[line] += entered - (transferred_out or ZERO)
    return totals
