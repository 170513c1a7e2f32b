"""Change the book within a unit of work. Every feature that moves money goes through these functions."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from datetime import date, timedelta
from decimal import Decimal
from itertools import count
from typing import TypeVar

from sqlalchemy import func, select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import check_amount
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import (
    Account,
    Credit,
    DepositSlip,
    Payment,
    Reallocation,
    Receivable,
    Refund,
    Reversal,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.accounts import (
    load_account_balances,
    load_account_id_for,
    load_default_account_id,
)
from secretariat.features.ledger.queries.allocations import (
    Allocation,
    check_not_refunded,
    is_of_payments,
    select_splits,
)
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, PaymentMethod, PaymentReversal
from secretariat.features.ledger.rules.numbering import format_payment_series, format_serial_number

T = TypeVar("T", bound=Transaction)
R = TypeVar("R", bound=Receivable)
_FIRST_LEDGER_NUMBERS = {
    AccountKind.BANK: 512000,
    AccountKind.SAVINGS: 512100,
    AccountKind.CASH: 530000,
    AccountKind.ONLINE: 511500,
    AccountKind.CHEQUES: 511200,
    AccountKind.VOUCHERS: 511800,
}


def add_account(unit: WriteUnit, kind: AccountKind, name: str = "") -> Account:
    """Add an account under the first free account number of its kind."""
    taken = set(unit.session.scalars(select(Account.ledger_number)))
    number = next(str(number) for number in count(_FIRST_LEDGER_NUMBERS[kind]) if str(number) not in taken)
    return unit.add(Account(name=name, kind=kind, ledger_number=number))


def add_receivable(unit: WriteUnit, receivable: R, series: str) -> R:
    """Save a receivable under the next reference of a series, such as « REC-2027-0012 ».

    Its period and due date default to ``called_on``.
    """
    series = f"{series}-{receivable.called_on.year}"
    receivable.reference = format_serial_number(series, unit.take_number(series))
    receivable.starts_on = receivable.starts_on or receivable.called_on
    receivable.ends_on = receivable.ends_on or receivable.starts_on
    receivable.due_on = receivable.due_on or receivable.called_on
    return unit.add(receivable)


def add_transaction(unit: WriteUnit, transaction: T, splits: Iterable[SplitDraft]) -> T:
    """Save a transaction with its splits. It counts from ``paid_on`` unless ``booked_on`` is set."""
    transaction.booked_on = transaction.booked_on or transaction.paid_on
    replace_splits(unit, unit.add(transaction), splits)
    return transaction


def take_payment_number(unit: WriteUnit, today: date) -> str:
    """Take the year's next payment number, which blocks other workstations until the action commits."""
    series = format_payment_series(today.year)
    return format_serial_number(series, unit.take_number(series))


def replace_splits(unit: WriteUnit, transaction: Transaction, splits: Iterable[SplitDraft]) -> None:
    """Give a transaction new splits; those with one destination are merged.

    Raises ``ValueError`` unless they add up to the transaction's amount.
    """
    amounts: dict[SplitDraft, Decimal] = {}
    for draft in splits:
        destination = draft._replace(amount=ZERO)
        if draft.amount and not draft.has_destination:  # it is kept as credit
            destination = SplitDraft(ZERO, get_credit_id(unit, transaction.payment_id or transaction.id))
        amounts[destination] = amounts.get(destination, ZERO) + draft.amount
    if sum(amounts.values(), ZERO) != transaction.amount:
        raise ValueError("the splits of a transaction must add up to its amount")

    # The other side of a transfer stays cleared if its account and amount are unchanged.
    cleared_sides: set[tuple[int | None, Decimal]] = set()
    if any(destination.account_id for destination in amounts):
        query = select(Split.account_id, Split.amount).where(Split.transaction_id == transaction.id, Split.is_cleared)
        cleared_sides = {(row.account_id, row.amount) for row in unit.session.execute(query)}

    receivable_ids = _delete_splits(unit, transaction)
    for destination, amount in amounts.items():
        if amount:
            split = Split(
                transaction_id=transaction.id,
                amount=amount,
                receivable_id=destination.receivable_id,
                category_id=destination.category_id,
                account_id=destination.account_id,
                event_id=destination.event_id,
                is_cleared=(destination.account_id, amount) in cleared_sides,
            )
            unit.add(split)
            receivable_ids.add(destination.receivable_id)
    _touch_receivables(unit, receivable_ids)


def delete_transaction(unit: WriteUnit, transaction: Transaction) -> None:
    """Delete a transaction that has no number, with its splits."""
    _touch_receivables(unit, _delete_splits(unit, transaction))
    unit.delete(transaction)


def set_booking_date(unit: WriteUnit, transaction: Transaction, on: date | None) -> None:
    """Make a transaction count from a date, or on no date."""
    transaction.booked_on = on
    settled = select(Split.receivable_id).where(Split.transaction_id == transaction.id)
    _touch_receivables(unit, set(unit.session.scalars(settled)))


def reassign_to_party(unit: WriteUnit, row: Receivable | Transaction, party_id: int, open_on: date) -> None:
    """Move a receivable or transaction to another party.

    If it falls in the locked period, before ``open_on``, it stays booked to the original party.
    """
    is_locked = _falls_before(unit, row, open_on)
    booked_to = row.booked_to or (row.party_id if is_locked else None)
    row.party_id = party_id
    row.booked_to = None if booked_to == party_id else booked_to


def _falls_before(unit: WriteUnit, row: Receivable | Transaction, open_on: date) -> bool:
    """Return whether a transaction, a receivable, or a payment of that receivable is dated before ``open_on``."""
    if not isinstance(row, Receivable):
        return min(row.paid_on, row.booked_on or date.max) < open_on
    if row.called_on < open_on:
        return True
    if open_on == date.min:
        return False

    paid_in_advance = select_splits(Split.id).where(Split.receivable_id == row.id, Transaction.booked_on < open_on)
    return unit.session.scalar(paid_in_advance.limit(1)) is not None


def build_credit_values(payment_id: int, paid_on: date) -> dict[str, object]:
    """Build the column values of the receivable that holds a payment's credit."""
    return {
        "kind": Credit.__identity__,
        "payment_id": payment_id,
        "reference": f"AVO-{payment_id}",
        "amount": ZERO,
        "called_on": paid_on,
        "due_on": paid_on,
        "starts_on": paid_on,
        "ends_on": paid_on,
    }


def get_credit_id(unit: WriteUnit, payment_id: int) -> int:
    """Return the id of the receivable that holds a payment's credit, which is created when first needed."""
    if credit_id := unit.session.scalar(select(Credit.id).where(Credit.payment_id == payment_id)):
        return credit_id

    payment = unit.get(Transaction, payment_id)
    return unit.add(Credit(**build_credit_values(payment_id, payment.paid_on))).id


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
        replace_splits(unit, payment, [*_load_net_splits(unit, payment), *moves])
        return

    on = max(on, _load_last_date(unit, payment))
    change = Reallocation(payment_id=payment_id, paid_on=on, amount=ZERO, is_automatic=is_automatic)
    add_transaction(unit, change, moves)

    # Moves that offset each other leave no split.
    if unit.session.scalar(select(Split.id).where(Split.transaction_id == change.id).limit(1)) is None:
        unit.delete(change)


def reserve_credit(payment: Transaction, since: date, year: int | None = None) -> None:
    """Keep a payment's credit from a date on for the season that starts in ``year`` or, by default, for a refund."""
    payment.reserved_on = min(since, payment.reserved_on or since)
    payment.reserved_year = year


def allocate_anew(unit: WriteUnit, payment: Payment, splits: Collection[SplitDraft], open_on: date) -> None:
    """Make a payment pay ``splits`` since it was received, or from ``open_on`` if that date is locked."""
    delete_reallocations(unit, payment, open_on)
    if payment.booked_on is None or payment.booked_on >= open_on:
        replace_splits(unit, payment, splits)
    else:
        move_amounts(unit, payment.id, [*_load_net_splits(unit, payment, sign=-1), *splits], open_on)


def delete_reallocations(unit: WriteUnit, payment: Transaction, since: date = date.min) -> None:
    """Delete the changes made to what a payment pays, from a date on."""
    query = select(Reallocation).where(Reallocation.payment_id == payment.id, Reallocation.booked_on >= since)
    for reallocation in unit.session.scalars(query).all():
        delete_transaction(unit, reallocation)


class CreditedChequeError(UserError):
    """Raised when cancelling a cheque would take out of the bank money that never left it."""


def reverse_payment(
    unit: WriteUnit,
    payment: Payment,
    reason: str,
    today: date,
    ended_on: date | None = None,
    ending: PaymentReversal | None = None,
) -> Reversal | None:
    """Mark a payment as cancelled, and return the transaction by which its money goes back on ``ended_on``.

    There is none, and the payment counts on no date, if it is a held cheque, has no ``ended_on``, or was a mistake from
    the start and is on no deposit slip. The date is never before a refund or the cheque's deposit. Raises
    ``PartlyRefundedError`` if the payment is fully refunded, or has a refund and no ``ending``, and
    ``CreditedChequeError`` for a mistake on a slip that the bank has credited.
    """
    session = unit.session
    refunds = session.scalars(select(Refund).where(Refund.payment_id == payment.id)).all()
    rest = sum((refund.amount for refund in refunds), payment.amount)
    if ending is None or not rest:
        check_not_refunded(session, [payment.id])

    slip = None if payment.slip_id is None else unit.get(DepositSlip, payment.slip_id)
    if ending is None and slip is not None and slip.is_cleared:
        message = N_(
            "The bank has already credited this cheque (slip {number}). Choose “Edit the payment”, or mark it as "
            "bounced."
        )
        raise CreditedChequeError(message, number=slip.number)

    payment.cancelled_on = today
    payment.cancel_reason = reason
    payment.ending = ending

    is_mistake_without_slip = ending is None and slip is None
    if ended_on is None or payment.booked_on is None or (is_mistake_without_slip and ended_on <= payment.booked_on):
        delete_reallocations(unit, payment)
        set_booking_date(unit, payment, None)
        return None

    ended_on = max(ended_on, payment.booked_on, (slip or payment).paid_on, *(refund.paid_on for refund in refunds))
    delete_reallocations(unit, payment, ended_on + timedelta(days=1))
    reversal = Reversal(
        payment_id=payment.id,
        account_id=_load_holding_account_id(unit, slip or payment),
        paid_on=ended_on,
        amount=-rest,
        method=payment.method,
    )
    if ending is PaymentReversal.REFUNDED and _is_reimbursed_voucher(unit, payment, rest):
        reversal.account_id = load_default_account_id(session)
        reversal.method = PaymentMethod.TRANSFER
    return add_transaction(unit, reversal, _load_net_splits(unit, payment, sign=-1))


def refund_credit(
    unit: WriteUnit, payment_id: int, amount: Decimal, on: date, method: PaymentMethod, account_id: int | None = None
) -> Refund:
    """Refund an amount from a payment's credit, by default from the account of ``method``.

    A refund dated before the credit existed is moved to the credit's date. Raises ``ValidationError`` on ``amount``.
    """
    session = unit.session
    session.execute(select(Payment.id).where(Payment.id == payment_id).with_for_update())
    payment = unit.get(Payment, payment_id)
    currency = load_currency(session)
    try:
        check_amount(amount, currency)
    except UserError as error:
        raise ValidationError({"amount": error}) from error

    query = select_splits(Transaction.booked_on, Split.amount).join(Credit, Credit.id == Split.receivable_id)
    query = query.where(Credit.payment_id == payment_id, Transaction.booked_on.is_not(None))
    changes = session.execute(query.order_by(Transaction.booked_on.desc(), Transaction.id.desc())).all()
    credit = sum((change for _day, change in changes), ZERO)
    if amount > credit:
        message = N_("The credit on payment {number} is {credit}. You cannot refund more.")
        excess_error = UserError(message, number=payment.number, credit=format_money(credit, currency))
        raise ValidationError({"amount": excess_error})

    # Go back to the last date before which the credit was too small.
    for day, change in changes:
        credit -= change
        if credit < amount:
            on = max(on, day)
            break

    if method is PaymentMethod.CARD and payment.method is method:  # it goes back the way it came, online or not
        account_id = account_id or payment.account_id
    account_id = account_id or load_account_id_for(session, method)

    unit.touch(payment)
    return add_refund(unit, payment_id, SplitDraft(-amount), on=on, account_id=account_id, method=method)


def add_refund(
    unit: WriteUnit,
    payment_id: int,
    split: SplitDraft,
    *,
    on: date,
    account_id: int | None,
    method: PaymentMethod,
    is_cleared: bool = False,
) -> Refund:
    """Save the refund of a payment or an income, with its one negative split. The caller checks the amount."""
    refund = Refund(
        payment_id=payment_id,
        account_id=account_id,
        paid_on=on,
        amount=split.amount,
        method=method,
        is_cleared=is_cleared,
    )
    return add_transaction(unit, refund, [split])


def _is_reimbursed_voucher(unit: WriteUnit, payment: Payment, amount: Decimal) -> bool:
    """Return whether a voucher has left its account. A reimbursement names none, so the oldest count as gone first."""
    if payment.method is not PaymentMethod.VOUCHER:
        return False

    later = select(Transaction.amount).where(
        Transaction.account_id == payment.account_id,
        Transaction.amount > 0,
        Transaction.cancelled_on.is_(None),
        (Transaction.paid_on > payment.paid_on)
        | ((Transaction.paid_on == payment.paid_on) & (Transaction.id > payment.id)),
    )
    balance = load_account_balances(unit.session)[payment.account_id]
    received_later = sum(unit.session.scalars(later), ZERO)
    return balance - received_later < amount


def _load_holding_account_id(unit: WriteUnit, transaction: Transaction) -> int | None:
    """Load the account that holds a transaction's money; a locked cheque reaches the bank by a separate transfer."""
    is_in_hand = unit.get(Account, transaction.account_id).kind is AccountKind.CHEQUES
    is_transferred = is_in_hand and transaction.method is PaymentMethod.CHEQUE and transaction.deposit_from is None
    return load_default_account_id(unit.session) if is_transferred else transaction.account_id


def _load_net_splits(unit: WriteUnit, payment: Transaction, sign: int = 1) -> list[SplitDraft]:
    query = select_splits(Split).where(is_of_payments([payment.id])).order_by(Split.id)
    return [
        SplitDraft(sign * split.amount, split.receivable_id, split.category_id, split.account_id, split.event_id)
        for split in unit.session.scalars(query)
    ]


def _load_last_date(unit: WriteUnit, payment: Transaction) -> date:
    query = select(func.max(Transaction.booked_on)).where(is_of_payments([payment.id]), ~Transaction.is_automatic)
    return unit.session.scalar(query) or payment.paid_on


def _delete_splits(unit: WriteUnit, transaction: Transaction) -> set[int | None]:
    """Delete a transaction's splits, and return the ids of the receivables that they settled."""
    splits = unit.session.scalars(select(Split).where(Split.transaction_id == transaction.id)).all()
    for split in splits:
        unit.delete(split)
    return {split.receivable_id for split in splits}


def _touch_receivables(unit: WriteUnit, receivable_ids: Collection[int | None]) -> None:
    for receivable_id in sorted(filter(None, receivable_ids)):
        unit.touch(unit.get(Receivable, receivable_id))
