"""Load when the parts of dues are payable: agreed instalments, rises, and the instalments of online orders."""

from collections.abc import Collection, Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import ColumnElement, exists, select
from sqlalchemy.orm import Session

from secretariat.db.id_chunks import MAX_IDS_IN_QUERY
from secretariat.db.statement_cache import alias, cache_statement
from secretariat.features.dues.models import Due, DueRise, Enrolment, Instalment, OrderItem
from secretariat.features.dues.queries.balance_sql import load_agreed_instalments
from secretariat.features.dues.queries.online_instalments import load_online_instalments
from secretariat.features.dues.rules.due_schedules import DueSchedule, Rise, ScheduledInstalment, list_standing_rises
from secretariat.features.ledger.rows.book import ReceivableRow


@cache_statement
def has_schedule() -> ColumnElement[bool]:
    """Build the SQL condition that a due has had instalments, a rise, or an online order paid in instalments."""
    enrolment = alias(Enrolment, "ordered")
    is_ordered = exists().where(
        enrolment.due_id == Due.id,
        OrderItem.party_id == enrolment.party_id,
        OrderItem.year == enrolment.year,
        OrderItem.awaited_until.is_not(None),
    )
    return exists().where(Instalment.due_id == Due.id) | exists().where(DueRise.due_id == Due.id) | is_ordered


def load_due_schedules(session: Session, on: date, due_ids: Collection[int]) -> dict[int, DueSchedule]:
    """Load by id the schedules of dues as of a date. A due that is payable in full on its own date is omitted."""
    if not due_ids:
        return {}

    conditions = [Due.id.in_(due_ids)] if len(due_ids) <= MAX_IDS_IN_QUERY else []
    plans = load_agreed_instalments(session, on, *conditions)
    rises = _load_rises(session, on, *conditions)
    online = load_online_instalments(session, on)

    return {
        due_id: DueSchedule(
            instalments=plans.get(due_id, ()),
            rises=list_standing_rises(rises.get(due_id, ()), has_plan=due_id in plans),
            online=online.get(due_id),
        )
        for due_id in (plans.keys() | rises.keys() | online.keys()).intersection(due_ids)
    }


def split_balances_by_date(session: Session, on: date, dues: Sequence[ReceivableRow]) -> dict[int, dict[date, Decimal]]:
    """Split by due date, oldest first, the balances of those dues that have a schedule."""
    schedules = load_due_schedules(session, on, [due.id for due in dues])
    return {
        due.id: {part.due_on: part.amount for part in schedules[due.id].split(due.balance, due.due_on)}
        for due in dues
        if due.id in schedules
    }


def load_instalment_plans(
    session: Session, on: date, *conditions: ColumnElement[bool]
) -> dict[int, tuple[ScheduledInstalment, ...]]:
    """Load by due id the instalments in force on a date, then the rises entered since they were agreed.

    Dues without instalments are omitted.
    """
    plans = load_agreed_instalments(session, on, *conditions)
    rises = _load_rises(session, on, *conditions) if plans else {}
    return {
        due_id: (*plan, *list_standing_rises(rises.get(due_id, ()), has_plan=True)) for due_id, plan in plans.items()
    }


def _load_rises(session: Session, on: date, *conditions: ColumnElement[bool]) -> dict[int, list[Rise]]:
    """Load by due id the rises that count on a date, in order of entry."""
    query = select(DueRise.due_id, DueRise.amount, DueRise.due_on, DueRise.planned_on).where(DueRise.noted_on <= on)
    if conditions:
        query = query.where(DueRise.due_id.in_(select(Due.id).where(*conditions)))

    rises: dict[int, list[Rise]] = {}
    for due_id, amount, due_on, planned_on in session.execute(query.order_by(DueRise.id)):
        is_planned = planned_on is not None and planned_on <= on
        rises.setdefault(due_id, []).append(Rise(amount=amount, due_on=due_on, is_planned=is_planned))
    return rises
