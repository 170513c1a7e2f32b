"""Build the SQL for the balances and instalments of dues as of a date."""

from __future__ import annotations

from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Select, select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import Campaign, Due, Instalment
from secretariat.features.dues.rules.due_schedules import ScheduledInstalment
from secretariat.features.ledger.models import (
    Split,
)
from secretariat.features.ledger.queries.conditions import original_payment_id, select_splits
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rules.kinds import LATEST


def is_due_active(on: date = LATEST) -> ColumnElement[bool]:
    """Build the SQL condition that a due is not cancelled as of a date."""
    return Due.cancelled_on.is_(None) | (Due.cancelled_on > on)


def select_payments_of_dues(*conditions: ColumnElement[bool]) -> Select[Any]:
    """Select the ids of the payments that ever went to the dues matching conditions, with repeats."""
    query = select_splits(original_payment_id()).join(Due, Due.id == Split.receivable_id)
    return query.where(*conditions).correlate(None)


def load_agreed_instalments(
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


class DuesBalanceSql(BalanceSql):
    """Provide SQL columns for the ``amount`` and ``paid`` total, as of a date, of the dues matching conditions."""

    def __init__(self, on: date = LATEST, *conditions: ColumnElement[bool]) -> None:
        super().__init__(Due, on, *conditions)

    def select_dues(self, *columns: Any) -> Select[Any]:
        """Build a SELECT over the matching dues; columns may come from dues, campaigns or this object."""
        return self.select(*columns).join(Campaign, Campaign.id == Due.campaign_id)
