"""Load the income forecast of a dues scale for the current members."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.money import get_currency
from secretariat.features.dues.commands import SimulateScale
from secretariat.features.dues.queries.enrolment_plan import group_by_due
from secretariat.features.dues.queries.enrolments import load_members
from secretariat.features.dues.queries.rates import load_never_reduced
from secretariat.features.dues.queries.scales import load_scale_detail
from secretariat.features.dues.queries.season_prices import SeasonPrices, load_reduction_criteria, load_season_terms
from secretariat.features.dues.rows.scales import ScaleDetail
from secretariat.features.dues.rules.income_forecast import Forecast, LiableMember, Tariff, compute_forecast
from secretariat.features.dues.rules.pricing import put_holder_first
from secretariat.features.members.models import Category

_DAY = timedelta(days=1)


def load_forecast(session: Session, draft: SimulateScale, on: date) -> Forecast:
    """Forecast the income of a draft scale from the members on a date."""
    scales = load_scale_detail(session)
    tariff = Tariff(starts_on=_find_first_day(scales, draft), lines=draft.lines, reductions=draft.reductions)
    year = scales.get_membership_year(max(tariff.starts_on, on)).year
    tariff = replace(tariff, never_reduced=load_never_reduced(session, year, draft.lines))
    return compute_forecast(_load_liable_members(session, on, year), tariff, get_currency(scales.currency))


def _find_first_day(detail: ScaleDetail, draft: SimulateScale) -> date:
    """Return the start of the first year that a draft prices; a year already begun keeps an earlier scale."""
    year = detail.get_membership_year(draft.effective_on)
    has_earlier = any(other.id != draft.id and other.effective_on <= draft.effective_on for other in detail.scales)
    if has_earlier and year.starts_on < draft.effective_on:
        return year.ends_on + _DAY
    return year.starts_on


def _load_liable_members(session: Session, on: date, year: int) -> list[LiableMember]:
    """Load the active members who would owe dues; a household with a household rate counts once."""
    criteria = load_reduction_criteria(session)
    rate_names = dict(session.execute(select(Category.id, Category.name)).all())
    prices = SeasonPrices(session, load_season_terms(session, on, year))
    members = [member for member in load_members(session, on) if member.party_id in criteria]

    liable = []
    for group in group_by_due(session, prices, members).values():
        enrollees = put_holder_first(group)
        holder = enrollees[0]
        member = LiableMember(
            id=holder.party_id,
            category_id=holder.category_id,
            category=rate_names[holder.category_id],
            headcount=holder.headcount,
            circumstances=criteria[holder.party_id],
            enrollees=enrollees,
        )
        liable.append(member)
    return liable
