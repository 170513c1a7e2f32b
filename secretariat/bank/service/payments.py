"""What becomes of payments when their line is found, or waits again."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from itertools import chain

from sqlalchemy import func, select

from secretariat.bank.rules.kinds import MatchKind
from secretariat.base.i18n import _
from secretariat.dues.reads import open_charges, refuse_refunded
from secretariat.dues.records import Allocation, Due, Payment, Refund, Slip
from secretariat.dues.rules import PaymentMethod, allocate
from secretariat.store.units import WriteUnit

_BLOCK = 5_000


def redate(unit: WriteUnit, payment: Payment, day: date) -> None:
    """Let a payment have been received on another day; what was done with it since keeps its own day."""
    first_refund = select(func.min(Refund.refunded_on)).where(Refund.payment_id == payment.id)
    day = min(day, unit.session.scalar(first_refund) or day)  # nothing goes back before it came
    for each in _allocations(unit, [payment.id]):
        if each.begins_on is not None and each.ends_on != each.begins_on:
            each.begins_on = day if each.begins_on == payment.paid_on else max(each.begins_on, day)
            each.ends_on = each.ends_on and max(each.ends_on, day)
    at_once = select(func.sum(Refund.amount)).filter_by(payment_id=payment.id, refunded_on=payment.paid_on)
    if day < payment.paid_on and (refunded := unit.session.scalar(at_once)):  # it was credit for no day, and now is
        unit.add(Allocation(payment_id=payment.id, amount=refunded, begins_on=day, ends_on=payment.paid_on))
    payment.paid_on = day


def follow_bank(unit: WriteUnit, payment: Payment, kind: MatchKind, day: date, open_on: date) -> date | None:
    """Let what was typed take the day of its line, where both are open; the day that it had, if it was changed.

    Nothing comes or goes back after the bank says that it did, and a transfer comes just then.
    """
    if kind is not MatchKind.PAYMENT:
        return _end_earlier(unit, payment, day) if day >= open_on else None
    typed_on, is_transfer = payment.paid_on, payment.method is PaymentMethod.TRANSFER
    if payment.cancelled_on or min(typed_on, day) < open_on or not (day < typed_on or (is_transfer and day > typed_on)):
        return None
    redate(unit, payment, day)
    return typed_on


def slip_follows_bank(unit: WriteUnit, slip: Slip, day: date, open_on: date) -> date | None:
    """Let a slip that was made after its line take the day of that, if its cheques were there; the day that it had."""
    came = select(func.min(Allocation.begins_on)).join(Payment).where(Payment.slip_id == slip.id).group_by(Payment.id)
    typed_on = slip.deposited_on
    if not max([open_on, *unit.session.scalars(came)]) <= day < typed_on:
        return None
    slip.deposited_on = day
    return typed_on


def slip_as_typed(unit: WriteUnit, slip: Slip, typed_on: date) -> None:
    """Give it its day again, unless one of its cheques went back since: none does before it was brought."""
    if not unit.session.scalar(select(func.count(Payment.cancelled_on)).where(Payment.slip_id == slip.id)):
        slip.deposited_on = typed_on


def _end_earlier(unit: WriteUnit, payment: Payment, day: date) -> date | None:
    """Only where nothing else happened to the payment since that day, so that it can be put back as it was."""
    parts = _allocations(unit, [payment.id])
    since = [each.begins_on or date.max for each in parts]
    since += unit.session.scalars(select(Refund.refunded_on).where(Refund.payment_id == payment.id))
    since += unit.session.scalars(select(Slip.deposited_on).where(Slip.id == payment.slip_id))
    typed_on = max(each.ends_on or date.min for each in parts)
    if not max(since) < day < typed_on:
        return None
    _move_end(unit, payment, day)
    return typed_on


def _move_end(unit: WriteUnit, payment: Payment, day: date) -> None:
    parts = _allocations(unit, [payment.id])
    ended_on = max(each.ends_on or date.min for each in parts)
    for each in parts:
        if each.ends_on == ended_on:
            each.ends_on = day


def as_typed(unit: WriteUnit, payment: Payment, kind: MatchKind, typed_on: date) -> None:
    """Give back the day that :func:`follow_bank` took; a payment that went back since keeps that of the bank."""
    if kind is not MatchKind.PAYMENT:
        _move_end(unit, payment, typed_on)
    elif payment.ending is None and payment.slip_id is None:
        redate(unit, payment, typed_on)


def void(unit: WriteUnit, payment_ids: Sequence[int], today: date) -> None:
    """Cancel payments that were never made, all at once: they count for no day. A reason that was given stays."""
    for at in range(0, len(payment_ids), _BLOCK):
        ids = payment_ids[at : at + _BLOCK]
        refuse_refunded(unit.session, ids)
        payments = {each.id: each for each in unit.session.scalars(select(Payment).where(Payment.id.in_(ids)))}
        allocations = _allocations(unit, ids)
        for payment in payments.values():
            payment.ending = None
            if payment.cancelled_on is None:
                payment.cancelled_on, payment.cancel_reason = today, _("Entered by mistake")
        for each in allocations:
            each.ends_on = each.begins_on or payments[each.payment_id].paid_on
        for each in allocations:
            if each.due_id is not None and payments[each.payment_id].party_id is None:
                unit.touch(unit.get(Due, each.due_id))  # no payment bears the name of its member


def revive(unit: WriteUnit, payment: Payment, amount: Decimal) -> None:
    """Let an amount that was said to have gone back count on from the day on which it stopped.

    It pays what its dues still owe: what others paid meanwhile is left as credit.
    """
    days = [(each.begins_on, each.ends_on, each.due_id) for each in _allocations(unit, [payment.id])]
    ended = [(first, last, due_id) for first, last, due_id in days if first and last]
    came_on = max(payment.paid_on, min(first for first, _last, _due_id in ended))
    since = max((last for first, last, _due_id in ended if last > first), default=came_on)
    due_ids = {due_id for _first, last, due_id in ended if due_id is not None and last >= since}
    payment.cancelled_on, payment.cancel_reason, payment.ending = None, "", None
    for due_id, part in allocate(amount, chain(*open_charges(unit.session, (), due_ids).values())).shares:
        unit.add(Allocation(payment_id=payment.id, due_id=due_id, amount=part, begins_on=since))
        if due_id is not None:
            unit.touch(unit.get(Due, due_id))


def _allocations(unit: WriteUnit, payment_ids: Sequence[int]) -> Sequence[Allocation]:
    return unit.session.scalars(select(Allocation).where(Allocation.payment_id.in_(payment_ids))).all()
