"""Give back the money of a payment: as a whole, or by a refund."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from decimal import Decimal
from functools import cache

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import check_amount
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_today
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import (
    Account,
    Credit,
    DepositSlip,
    Payment,
    Refund,
    Reversal,
    Split,
    Transaction,
)
from secretariat.features.ledger.mutations import add_transaction, add_transactions, replace_splits, set_booking_date
from secretariat.features.ledger.queries.accounts import (
    load_account_balances,
    load_account_id_for,
    load_default_account_id,
)
from secretariat.features.ledger.queries.allocations import check_not_refunded
from secretariat.features.ledger.queries.conditions import select_splits
from secretariat.features.ledger.reallocations import delete_reallocations, load_net_splits
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, PaymentMethod, PaymentReversal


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
        account_id=load_holding_account_id(unit, slip or payment),
        paid_on=ended_on,
        amount=-rest,
        method=payment.method,
    )
    if ending is PaymentReversal.REFUNDED and _is_reimbursed_voucher(unit, payment, rest):
        reversal.account_id = load_default_account_id(session)
        reversal.method = PaymentMethod.TRANSFER
    return add_transaction(unit, reversal, load_net_splits(unit, payment, sign=-1))


def mirror_payment(unit: WriteUnit, reversal: Reversal, payment: Payment) -> None:
    """Let a reversal take back what its payment pays now."""
    reversal.amount = ZERO
    replace_splits(unit, reversal, ())
    delete_reallocations(unit, payment, reversal.paid_on + timedelta(days=1))

    splits = load_net_splits(unit, payment, sign=-1)
    reversal.amount = sum((split.amount for split in splits), ZERO)
    replace_splits(unit, reversal, splits)


def refund_credit(
    unit: WriteUnit, payment_id: int, amount: Decimal, on: date, method: PaymentMethod, account_id: int | None = None
) -> Refund:
    """Refund an amount from a payment's credit, by default from the account of ``method``.

    A refund dated before the credit existed is moved to the credit's date. Raises ``ValidationError`` on ``amount``.
    """
    (refund,) = _refund_credits(unit, {payment_id: amount}, on, method, account_id)
    return refund


def _refund_credits(
    unit: WriteUnit, amounts: Mapping[int, Decimal], on: date, method: PaymentMethod, account_id: int | None = None
) -> list[Refund]:
    """Do what :func:`refund_credit` does for several amounts, given by payment id."""
    session = unit.session
    for condition in iter_id_filters(Payment.id, amounts):
        session.execute(select(Payment.id).where(condition).order_by(Payment.id).with_for_update())
    payments = unit.get_all(Payment, amounts)

    query = select_splits(Credit.payment_id, Transaction.booked_on, Split.amount)
    query = query.join(Credit, Credit.id == Split.receivable_id).where(Transaction.booked_on.is_not(None))
    query = query.order_by(Transaction.booked_on.desc(), Transaction.id.desc())
    changes = defaultdict(list)
    for condition in iter_id_filters(Credit.payment_id, amounts):
        for payment_id, day, change in session.execute(query.where(condition)):
            changes[payment_id].append((day, change))

    load_usual_account_id = cache(lambda: load_account_id_for(session, method))
    refunds = []
    for payment_id, payment in payments.items():
        day = _find_refund_date(session, payment, amounts[payment_id], changes[payment_id], on)
        # A card payment goes back the way it came, online or not.
        own_account_id = payment.account_id if method is PaymentMethod.CARD and payment.method is method else None
        refund = Refund(
            payment_id=payment_id,
            account_id=account_id or own_account_id or load_usual_account_id(),
            paid_on=day,
            booked_on=day,
            amount=-amounts[payment_id],
            method=method,
        )
        refunds.append(refund)

    with unit.batch():
        for payment in payments.values():
            unit.touch(payment)
    add_transactions(unit, {refund: [SplitDraft(refund.amount)] for refund in refunds})
    return refunds


def _find_refund_date(
    session: Session, payment: Payment, amount: Decimal, changes: Sequence[tuple[date, Decimal]], on: date
) -> date:
    """Return the first date from ``on`` since which a credit, whose changes are given latest first, covers an amount.

    Raises ``ValidationError`` on ``amount``.
    """
    currency = load_currency(session)
    try:
        check_amount(amount, currency)
    except UserError as error:
        raise ValidationError({"amount": error}) from error

    credit = sum((change for _day, change in changes), ZERO)
    if amount > credit:
        message = N_("The credit on payment {number} is {credit}. You cannot refund more.")
        excess_error = UserError(message, number=payment.number, credit=format_money(credit, currency))
        raise ValidationError({"amount": excess_error})

    # Go back to the last date before which the credit was too small.
    for day, change in changes:
        credit -= change
        if credit < amount:
            return max(on, day)
    return on


def refund_on_typed_date(
    unit: WriteUnit, amounts: Mapping[int, Decimal], on: date, method: PaymentMethod
) -> list[Refund]:
    """Refund amounts, given by payment id, like :func:`refund_credit`.

    Raises ``ValidationError`` on ``refunded_on`` for an impossible date.
    """
    if on > load_today(unit):
        error = UserError(N_("This date is in the future. Enter today’s date at the latest."))
        raise ValidationError({"refunded_on": error})

    refunds = _refund_credits(unit, amounts, on, method)
    refund = next((refund for refund in refunds if refund.paid_on != on), None)
    if refund is None:
        return refunds

    if refund.paid_on == unit.get(Payment, refund.payment_id).booked_on:
        message = N_("This refund is before the payment, received on {date}. Check both dates.")
    else:
        message = N_("This refund is before the amount owed was lowered, on {date}. Check both dates.")
    raise ValidationError({"refunded_on": UserError(message, date=format_short_date(refund.paid_on))})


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


def load_holding_account_id(unit: WriteUnit, transaction: Transaction) -> int | None:
    """Load the account that holds a transaction's money; a locked cheque reaches the bank by a separate transfer."""
    is_in_hand = unit.get(Account, transaction.account_id).kind is AccountKind.CHEQUES
    is_transferred = is_in_hand and transaction.method is PaymentMethod.CHEQUE and transaction.deposit_from is None
    return load_default_account_id(unit.session) if is_transferred else transaction.account_id
