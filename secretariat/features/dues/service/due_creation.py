"""Create dues within a unit of work: those of a call, and those that members pay before any call."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.progress import Progress
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import Association
from secretariat.features.association.queries import load_first_unlocked_date, load_today
from secretariat.features.dues.models import Campaign, Due, DueCover
from secretariat.features.dues.queries.campaign_billing_plan import CallPlan, PlannedDue, plan_uncalled_dues
from secretariat.features.dues.queries.rates import load_period
from secretariat.features.dues.rules import DuesOrigin
from secretariat.features.dues.service.allocations import apply_credit
from secretariat.features.finance.models import (
    ReceivableAdjustment,
)
from secretariat.features.finance.queries.accounts import load_category_id
from secretariat.features.finance.queries.allocations import (
    load_credits,
)
from secretariat.features.finance.rules import (
    AdjustmentKind,
    CategoryKey,
    ReceivableKind,
)

_CHUNK_SIZE = 5_000
MAX_FILTERED_PARTIES = 300
"""Above this many parties, reading all members is faster than filtering by id."""


class NobodyToCallError(UserError):
    """No member is left to call."""


def lock_due_creation(unit: WriteUnit) -> None:
    """Make another workstation wait until this action commits, so that no due is created twice."""
    unit.session.execute(select(Association.id).with_for_update())


def create_dues_before_call(unit: WriteUnit, party_ids: Collection[int], paid_on: date) -> None:
    """Create this year's due of those among the parties who have none, because they pay it on a date.

    Nobody else comes to owe anything, and the year is not called.
    """
    lock_due_creation(unit)
    session, today, payers = unit.session, load_today(unit), set(party_ids)
    if (planned := plan_uncalled_dues(session, today, payers if len(payers) <= MAX_FILTERED_PARTIES else None)) is None:
        return
    terms, plan = planned
    if not (dues := tuple(due for due in plan.dues if not payers.isdisjoint((due.party_id, *due.covered_ids)))):
        return
    called_on = max(min(max(paid_on, terms.starts_on), today), load_first_unlocked_date(session))
    if terms.campaign_id is None:
        period = load_period(session, today)
        values = {"year": period.year, "label": period.label, "origin": DuesOrigin.PAYMENT}
        campaign = unit.add(Campaign(**Campaign.column_values(terms) | values | {"called_on": called_on}))
    else:
        campaign = unit.get(Campaign, terms.campaign_id)
    insert_planned_dues(unit, campaign, replace(plan, dues=dues), called_on, origin=DuesOrigin.PAYMENT)


def insert_planned_dues(
    unit: WriteUnit,
    campaign: Campaign,
    plan: CallPlan,
    called_on: date,
    progress: Progress | None = None,
    *,
    origin: DuesOrigin = DuesOrigin.CALL,
) -> list[int]:
    """Insert the planned dues with new references, apply existing credit to them, and return their ids.

    An automatic due is dated by its own due date instead of ``called_on``.
    """
    if not plan.dues:
        raise NobodyToCallError(N_("There are no dues to request. Check the scale and the headcounts."))
    series = f"COT-{campaign.year}"
    first = unit.take_number(series)
    unit.reserve_numbers(series, first + len(plan.dues) - 1)

    finance_category_id = load_category_id(unit.session, CategoryKey.DUES)

    def build_row(due: PlannedDue, number: int) -> dict[str, object]:
        return Due.column_values(due) | {
            "kind": ReceivableKind.DUE,
            "finance_category_id": finance_category_id,
            "campaign_id": campaign.id,
            "called_on": due.due_on if origin is DuesOrigin.AUTOMATIC else called_on,
            "origin": origin,
            "reference": f"{series}-{number:04d}",
        }

    ids: list[int] = []
    for start in range(0, len(plan.dues), _CHUNK_SIZE):
        if progress is not None:
            progress.update(start, len(plan.dues))
        block = enumerate(plan.dues[start : start + _CHUNK_SIZE], start=first + start)
        ids += unit.insert_rows(Due, [build_row(due, number) for number, due in block])
    on = min(called_on, load_today(unit))  # a call may be dated ahead
    unit.insert_rows(
        ReceivableAdjustment,
        [
            {
                "receivable_id": id_,
                "kind": AdjustmentKind.REDUCTION,
                "amount": -due.taken_off,
                "reason": due.reduction,
                "noted_on": on,
                "is_automatic": True,
            }
            for due, id_ in zip(plan.dues, ids, strict=True)
            if due.reduction
        ],
    )
    by_id = dict(zip(ids, plan.dues, strict=True))
    unit.insert_rows(
        DueCover, [{"due_id": id_, "party_id": party_id} for id_, due in by_id.items() for party_id in due.covered_ids]
    )
    apply_household_credit(unit, {id_: ((due.party_id, *due.covered_ids), due.owed) for id_, due in by_id.items()}, on)
    if progress is not None:
        progress.update(len(ids), len(ids))
    return ids


def apply_household_credit(unit: WriteUnit, owed: Mapping[int, tuple[Collection[int], Decimal]], on: date) -> None:
    """Pay dues from their members' credit; ``owed`` gives (party ids, balance) by due id."""
    credits = load_credits(unit.session) if owed else {}
    for due_id, (party_ids, balance) in owed.items():
        if available := [credit for party_id in party_ids for credit in credits.get(party_id, ())]:
            apply_credit(unit, available, due_id, balance, on)
