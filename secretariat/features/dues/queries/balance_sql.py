"""Build the SQL for the amounts called and paid on dues as of a date, on which all balance queries rest.

Later events (a bounced cheque, a reduction, a cancellation) do not change the result for that date.
"""

from __future__ import annotations

from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Select, func, select, type_coerce
from sqlalchemy.orm import Session

from secretariat.db.column_types import Cents
from secretariat.features.dues.models import Allocation, Campaign, Due, DueLine, Instalment
from secretariat.features.dues.rules.expected_payments import ScheduledInstalment

LATEST = date.max
"""Date that selects the final state, including future-dated entries."""


def is_due_active(on: date = LATEST) -> ColumnElement[bool]:
    """Build the SQL condition that a due is not cancelled as of a date."""
    return Due.cancelled_on.is_(None) | (Due.cancelled_on > on)


def is_allocation_active(on: date = LATEST) -> ColumnElement[bool]:
    """Build the SQL condition that a payment allocation is in effect on a date."""
    return (Allocation.begins_on <= on) & (Allocation.ends_on.is_(None) | (Allocation.ends_on > on))


def is_allocation_held() -> ColumnElement[bool]:
    """Build the SQL condition that an allocation belongs to a held cheque, not yet deposited."""
    return Allocation.begins_on.is_(None) & Allocation.ends_on.is_(None)


def load_instalment_plans(
    session: Session, on: date, *conditions: ColumnElement[bool]
) -> dict[int, tuple[ScheduledInstalment, ...]]:
    """Load the instalments in force on a date, by due id; dues without any are omitted."""
    query = (
        select(Instalment.due_id, Instalment.due_on, Instalment.amount)
        .where(Instalment.agreed_on <= on, Instalment.ended_on.is_(None) | (Instalment.ended_on > on))
        .order_by(Instalment.due_on, Instalment.id)
    )
    if conditions:
        query = query.where(Instalment.due_id.in_(select(Due.id).where(*conditions)))
    plans: dict[int, tuple[ScheduledInstalment, ...]] = {}
    for due_id, due_on, amount in session.execute(query):
        plans[due_id] = (*plans.get(due_id, ()), ScheduledInstalment(due_on=due_on, amount=amount))
    return plans


class DuesBalanceSql:
    """Provide SQL columns for the ``amount`` and ``paid`` total, as of a date, of the dues matching conditions."""

    def __init__(self, on: date = LATEST, *conditions: ColumnElement[bool]) -> None:
        received = select(
            Allocation.due_id,
            func.sum(Allocation.amount, type_=Cents).label("paid"),
            func.max(Allocation.begins_on).label("last_paid_on"),
        ).where(is_allocation_active(on))
        changed = select(DueLine.due_id, func.sum(DueLine.amount, type_=Cents).label("by"))
        changed = changed.where(DueLine.noted_on <= on)
        if conditions:
            ids = select(Due.id).where(*conditions)
            received, changed = received.where(Allocation.due_id.in_(ids)), changed.where(DueLine.due_id.in_(ids))
        self._received = received.group_by(Allocation.due_id).subquery()
        self._changed = changed.group_by(DueLine.due_id).subquery()
        self._conditions = conditions
        self.is_changed = self._changed.c.due_id.is_not(None)
        self.amount = type_coerce(Due.amount + func.coalesce(self._changed.c.by, 0, type_=Cents), Cents)
        self.paid = func.coalesce(self._received.c.paid, 0, type_=Cents)
        self.last_paid_on = self._received.c.last_paid_on

    def select_dues(self, *columns: Any) -> Select[Any]:
        """Build a SELECT over the matching dues; columns may come from dues, campaigns or this ledger."""
        return (
            select(*columns)
            .select_from(Due)
            .join(Campaign, Campaign.id == Due.campaign_id)
            .outerjoin(self._received, self._received.c.due_id == Due.id)
            .outerjoin(self._changed, self._changed.c.due_id == Due.id)
            .where(*self._conditions)
        )
