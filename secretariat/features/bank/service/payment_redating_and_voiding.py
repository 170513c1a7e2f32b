"""Redate, void and restore payments when their bank lines are matched or unmatched."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from itertools import chain

from sqlalchemy import func, select

from secretariat.core.i18n import _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.bank.rules.match_kinds_and_categories import MatchKind
from secretariat.features.dues.models import Allocation, DepositSlip, Due, Payment, Refund
from secretariat.features.dues.queries import check_not_refunded, load_open_charges
from secretariat.features.dues.rules import PaymentMethod, split_payment

_BATCH_SIZE = 5_000


def redate_payment(unit: WriteUnit, payment: Payment, day: date) -> None:
    """Change the date on which a payment was received; later allocations keep their own dates."""
    first_refund = select(func.min(Refund.refunded_on)).where(Refund.payment_id == payment.id)
    day = min(day, unit.session.scalar(first_refund) or day)  # a payment cannot be later than its refund
    for allocation in _load_allocations(unit, [payment.id]):
        if allocation.begins_on is not None and allocation.ends_on != allocation.begins_on:
            allocation.begins_on = day if allocation.begins_on == payment.paid_on else max(allocation.begins_on, day)
            allocation.ends_on = allocation.ends_on and max(allocation.ends_on, day)
    same_day_refunds = select(func.sum(Refund.amount)).filter_by(payment_id=payment.id, refunded_on=payment.paid_on)
    if day < payment.paid_on and (refunded := unit.session.scalar(same_day_refunds)):  # credit until the refund
        unit.add(Allocation(payment_id=payment.id, amount=refunded, begins_on=day, ends_on=payment.paid_on))
    payment.paid_on = day


def apply_bank_date_to_payment(
    unit: WriteUnit, payment: Payment, kind: MatchKind, day: date, open_on: date
) -> date | None:
    """Move a payment or its reversal to the bank line's date, if neither date is locked.

    Only a transfer's date can move later. Returns the previous date, or None if nothing changed.
    """
    if kind is not MatchKind.PAYMENT:
        return _backdate_reversal(unit, payment, day) if day >= open_on else None
    typed_on, is_transfer = payment.paid_on, payment.method is PaymentMethod.TRANSFER
    if payment.cancelled_on or min(typed_on, day) < open_on or not (day < typed_on or (is_transfer and day > typed_on)):
        return None
    redate_payment(unit, payment, day)
    return typed_on


def apply_bank_date_to_deposit_slip(
    unit: WriteUnit, deposit_slip: DepositSlip, day: date, open_on: date
) -> date | None:
    """Move a deposit slip back to its bank line's date, if its cheques were received by then.

    Returns the previous date, or None if nothing changed.
    """
    receipt_dates = (
        select(func.min(Allocation.begins_on))
        .join(Payment)
        .where(Payment.slip_id == deposit_slip.id)
        .group_by(Payment.id)
    )
    typed_on = deposit_slip.deposited_on
    if not max([open_on, *unit.session.scalars(receipt_dates)]) <= day < typed_on:
        return None
    deposit_slip.deposited_on = day
    return typed_on


def restore_deposit_slip_date(unit: WriteUnit, deposit_slip: DepositSlip, typed_on: date) -> None:
    """Restore a deposit slip's entered date, unless one of its cheques was reversed since.

    A cheque's reversal must not predate its deposit.
    """
    if not unit.session.scalar(select(func.count(Payment.cancelled_on)).where(Payment.slip_id == deposit_slip.id)):
        deposit_slip.deposited_on = typed_on


def _backdate_reversal(unit: WriteUnit, payment: Payment, day: date) -> date | None:
    """Move a payment's reversal back to a date and return the previous date, or None if unchanged.

    Does nothing if the payment had other activity since, so that the change stays reversible.
    """
    allocations = _load_allocations(unit, [payment.id])
    since = [allocation.begins_on or date.max for allocation in allocations]
    since += unit.session.scalars(select(Refund.refunded_on).where(Refund.payment_id == payment.id))
    since += unit.session.scalars(select(DepositSlip.deposited_on).where(DepositSlip.id == payment.slip_id))
    typed_on = max(allocation.ends_on or date.min for allocation in allocations)
    if not max(since) < day < typed_on:
        return None
    _move_reversal_date(unit, payment, day)
    return typed_on


def _move_reversal_date(unit: WriteUnit, payment: Payment, day: date) -> None:
    allocations = _load_allocations(unit, [payment.id])
    ended_on = max(allocation.ends_on or date.min for allocation in allocations)
    for allocation in allocations:
        if allocation.ends_on == ended_on:
            allocation.ends_on = day


def restore_payment_date(unit: WriteUnit, payment: Payment, kind: MatchKind, typed_on: date) -> None:
    """Undo :func:`apply_bank_date_to_payment`; a payment since reversed or deposited keeps the bank's date."""
    if kind is not MatchKind.PAYMENT:
        _move_reversal_date(unit, payment, typed_on)
    elif payment.ending is None and payment.slip_id is None:
        redate_payment(unit, payment, typed_on)


def void_payments(unit: WriteUnit, payment_ids: Sequence[int], today: date) -> None:
    """Cancel payments as entered by mistake, so that they count on no date. Existing reasons are kept."""
    for start in range(0, len(payment_ids), _BATCH_SIZE):
        ids = payment_ids[start : start + _BATCH_SIZE]
        check_not_refunded(unit.session, ids)
        payments = {record.id: record for record in unit.session.scalars(select(Payment).where(Payment.id.in_(ids)))}
        allocations = _load_allocations(unit, ids)
        for payment in payments.values():
            payment.ending = None
            if payment.cancelled_on is None:
                payment.cancelled_on, payment.cancel_reason = today, _("Entered by mistake")
        for allocation in allocations:
            allocation.ends_on = allocation.begins_on or payments[allocation.payment_id].paid_on
        for allocation in allocations:
            if allocation.due_id is not None and payments[allocation.payment_id].party_id is None:
                unit.touch(unit.get(Due, allocation.due_id))  # the payment itself names no member


def reinstate_payment(unit: WriteUnit, payment: Payment, amount: Decimal) -> None:
    """Undo a payment's reversal, reallocating ``amount`` from the reversal date.

    The amount pays the balance of its former dues; any rest becomes credit.
    """
    days = [
        (allocation.begins_on, allocation.ends_on, allocation.due_id)
        for allocation in _load_allocations(unit, [payment.id])
    ]
    ended = [(first, last, due_id) for first, last, due_id in days if first and last]
    came_on = max(payment.paid_on, min(first for first, _last, _due_id in ended))
    since = max((last for first, last, _due_id in ended if last > first), default=came_on)
    due_ids = {due_id for _first, last, due_id in ended if due_id is not None and last >= since}
    payment.cancelled_on, payment.cancel_reason, payment.ending = None, "", None
    for due_id, part in split_payment(amount, chain(*load_open_charges(unit.session, (), due_ids).values())).shares:
        unit.add(Allocation(payment_id=payment.id, due_id=due_id, amount=part, begins_on=since))
        if due_id is not None:
            unit.touch(unit.get(Due, due_id))


def _load_allocations(unit: WriteUnit, payment_ids: Sequence[int]) -> Sequence[Allocation]:
    return unit.session.scalars(select(Allocation).where(Allocation.payment_id.in_(payment_ids))).all()
