"""Load the income forecast of a dues scale for the current members."""

from __future__ import annotations

from datetime import date, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.money import get_currency
from secretariat.features.dues.commands import SimulateScale
from secretariat.features.dues.queries.enrolments import select_headcount_on
from secretariat.features.dues.queries.scales import load_scale_detail
from secretariat.features.dues.queries.season_prices import load_reduction_criteria
from secretariat.features.dues.rows.scales_and_headcounts import ScaleDetail
from secretariat.features.dues.rules.income_forecast import Forecast, LiableMember, Tariff, compute_forecast
from secretariat.features.members.models import Category, Membership, Party
from secretariat.features.members.queries.households import load_household_ids
from secretariat.features.members.rules import State

_DAY = timedelta(days=1)


def load_forecast(session: Session, draft: SimulateScale, on: date) -> Forecast:
    """Forecast the income of a draft scale from the members on a date."""
    scales = load_scale_detail(session)
    tariff = Tariff(starts_on=_find_first_day(scales, draft), lines=draft.lines, reductions=draft.reductions)
    return compute_forecast(_load_liable_members(session, on), tariff, get_currency(scales.currency))


def _find_first_day(detail: ScaleDetail, draft: SimulateScale) -> date:
    """Return the start of the first year that a draft prices; a year already begun keeps an earlier scale."""
    year = detail.get_membership_year(draft.effective_on)
    has_earlier = any(other.id != draft.id and other.effective_on <= draft.effective_on for other in detail.scales)
    if has_earlier and year.starts_on < draft.effective_on:
        return year.ends_on + _DAY
    return year.starts_on


def _load_liable_members(session: Session, on: date) -> list[LiableMember]:
    """Load the active members who would owe dues; a household with a household rate counts once."""
    criteria = load_reduction_criteria(session)
    query = (
        select(Party.id, Category.id, Category.name, select_headcount_on(on))
        .select_from(Membership)
        .join(Party, Party.id == Membership.party_id)
        .join(Category, Category.id == Membership.category_id)
        .where(Membership.state == State.ACTIVE)
        .order_by(Party.sort_key, Party.id)
    )
    members = [
        LiableMember(
            id=id_,
            category_id=category_id,
            category=category,
            headcount=headcount,
            circumstances=criteria[id_],
        )
        for id_, category_id, category, headcount in session.execute(query)
        if id_ in criteria
    ]
    household_ids = load_household_ids(session)
    shared_ids = set(session.scalars(select(Category.id).where(Category.is_per_household)))
    payers: dict[object, LiableMember] = {}
    for member in members:
        is_shared = member.category_id in shared_ids and member.id in household_ids
        payers.setdefault((household_ids[member.id], member.category_id) if is_shared else member.id, member)
    return list(payers.values())
