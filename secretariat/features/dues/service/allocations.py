"""Allocate payments to dues and to credit, within a unit of work."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import Allocation, Due
from secretariat.features.dues.queries.balance_sql import is_allocation_active
from secretariat.features.dues.queries.payments_and_credits import load_credits
from secretariat.features.dues.rules import ZERO, PaymentSplit


def add_allocations(unit: WriteUnit, payment_id: int, split: PaymentSplit, on: date | None) -> None:
    """Create a payment's allocations to dues and credit, starting ``on`` a date (None for a held cheque)."""
    for due_id, part in split.shares:
        unit.add(Allocation(payment_id=payment_id, due_id=due_id, amount=part, begins_on=on))
        if due_id is not None:
            unit.touch(unit.get(Due, due_id))


def reallocate(
    unit: WriteUnit, allocation: Allocation, parts: Mapping[int, Decimal], on: date, rest: Decimal | None = None
) -> None:
    """End a payment allocation on a date and move its amount to ``parts`` (by due id) and credit.

    Earlier dates are unaffected, and a held cheque stays held.
    """
    is_held = allocation.begins_on is None
    allocation.ends_on = max(on, allocation.begins_on or on)
    split = PaymentSplit(parts=parts, rest=allocation.amount - sum(parts.values(), ZERO) if rest is None else rest)
    add_allocations(unit, allocation.payment_id, split, None if is_held else allocation.ends_on)


def apply_credit(unit: WriteUnit, credits: Sequence[Allocation], due_id: int, limit: Decimal, on: date) -> None:
    """Allocate credit to a due, oldest first, up to ``limit``."""
    for credit in credits:
        if (part := min(credit.amount, limit)) > 0:
            reallocate(unit, credit, {due_id: part}, on)
            limit -= part


def cover_increase_with_credit(unit: WriteUnit, due: Due, increase: Decimal, on: date) -> None:
    """Pay an increase of a due from the member's credit first, as is done for a new call."""
    apply_credit(unit, load_credits(unit.session, [due.party_id]).get(due.party_id, ()), due.id, increase, on)


def keep_as_credit(unit: WriteUnit, due: Due, excess: Decimal, on: date) -> None:
    """Turn a due's overpayment into credit for its payers from a date on, latest allocation first."""
    received = (
        select(Allocation).where(Allocation.due_id == due.id, is_allocation_active()).order_by(Allocation.id.desc())
    )
    for allocation in unit.session.scalars(received).all():
        if (part := min(allocation.amount, excess)) > 0:
            reallocate(unit, allocation, {due.id: allocation.amount - part}, on)
            excess -= part
