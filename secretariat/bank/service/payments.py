"""What becomes of payments when their line is found, or waits again."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from itertools import chain

from sqlalchemy import func, select

from secretariat.base.i18n import _
from secretariat.dues.reads import open_charges, refuse_refunded
from secretariat.dues.records import Allocation, Due, Payment, Refund
from secretariat.dues.rules import allocate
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
    payment.paid_on = day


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


def revive(unit: WriteUnit, payment: Payment, amount: Decimal, since: date) -> None:
    """Let an amount that was said to have gone back on a day count on from that day.

    It pays what its dues still owe: what others paid meanwhile is left as credit.
    """
    ended = (each for each in _allocations(unit, [payment.id]) if each.ends_on is not None and each.ends_on >= since)
    due_ids = {each.due_id for each in ended if each.due_id is not None}
    payment.cancelled_on, payment.cancel_reason, payment.ending = None, "", None
    for due_id, part in allocate(amount, chain(*open_charges(unit.session, (), due_ids).values())).shares:
        unit.add(Allocation(payment_id=payment.id, due_id=due_id, amount=part, begins_on=since))
        if due_id is not None:
            unit.touch(unit.get(Due, due_id))


def _allocations(unit: WriteUnit, payment_ids: Sequence[int]) -> Sequence[Allocation]:
    return unit.session.scalars(select(Allocation).where(Allocation.payment_id.in_(payment_ids))).all()
