"""Load the income forecast of a dues scale for the current members, compared with the previous scale."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta
from math import inf

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.money import get_currency
from secretariat.db.column_types import Cents
from secretariat.features.dues.commands import SimulateScale
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql, is_due_active
from secretariat.features.dues.queries.campaign_billing_plan import load_reduction_criteria, select_headcount_on
from secretariat.features.dues.queries.campaigns import load_campaign_rows
from secretariat.features.dues.queries.declared_headcounts import load_headcount_tally
from secretariat.features.dues.queries.scales import load_scale_detail
from secretariat.features.dues.rows import CampaignRow
from secretariat.features.dues.rows.scales_and_headcounts import DuesYearResult, ForecastDetail, ScaleDetail
from secretariat.features.dues.rules.income_forecast import LiableMember, Tariff, compute_forecast
from secretariat.features.finance.rules import ZERO
from secretariat.features.members.models import Category, Membership, Party
from secretariat.features.members.queries.households import load_household_ids
from secretariat.features.members.rules import State

_DAY = timedelta(days=1)


def load_forecast_detail(session: Session, draft: SimulateScale, on: date) -> ForecastDetail:
    """Forecast the income of a draft scale from the members on a date, with past campaign results."""
    scales, campaigns = load_scale_detail(session), load_campaign_rows(session)
    finished = [campaign for campaign in campaigns if campaign.ends_on < on or not campaign.is_open][:2]
    past = (_load_year_result(session, campaign, min(campaign.ends_on, on)) for campaign in reversed(finished))
    tariff, former = _build_tariffs(scales, draft)
    before = next(
        (campaign for campaign in campaigns if former is not None and campaign.starts_on == former.starts_on), None
    )
    return ForecastDetail(
        forecast=compute_forecast(_load_liable_members(session, on), tariff, former, get_currency(scales.currency)),
        called_before=_load_year_result(session, before, on).called if before else None,
        served=tuple(
            _load_year_result(session, campaign, on) for campaign in campaigns if campaign.scale_id == draft.id
        ),
        past=tuple(year for year in past if year.called),
        silent_count=load_headcount_tally(session, campaigns[0], on).silent_count if campaigns else 0,
        currency=scales.currency,
    )


def _build_tariffs(detail: ScaleDetail, draft: SimulateScale) -> tuple[Tariff, Tariff | None]:
    """Return the tariffs of the draft in its first year and of any previous scale in its last year."""
    position = (draft.effective_on, draft.id or inf)
    scale = next(
        (other for other in detail.scales if other.id != draft.id and (other.effective_on, other.id) < position), None
    )
    year = detail.get_membership_year(draft.effective_on)
    if scale is not None and year.starts_on < draft.effective_on:
        year = detail.get_membership_year(year.ends_on + _DAY)
    tariff = Tariff(label=year.label, starts_on=year.starts_on, lines=draft.lines, reductions=draft.reductions)
    if scale is None:
        return tariff, None
    before = detail.get_membership_year(max(year.starts_on - _DAY, scale.effective_on))
    former = Tariff(label=before.label, starts_on=before.starts_on, lines=scale.lines, reductions=scale.reductions)
    return tariff, replace(former, label=scale.name) if before == year else former


def _load_liable_members(session: Session, on: date) -> list[LiableMember]:
    """Load the active members who would owe dues; a household with a household rate counts once."""
    criteria = load_reduction_criteria(session)
    query = (
        select(
            Party.id, Membership.number, Party.name, Party.sort_key, Category.id, Category.name, select_headcount_on(on)
        )
        .select_from(Membership)
        .join(Party, Party.id == Membership.party_id)
        .join(Category, Category.id == Membership.category_id)
        .where(Membership.state == State.ACTIVE)
        .order_by(Party.sort_key, Party.id)
    )
    members = [
        LiableMember(
            id=id_,
            number=number,
            name=name,
            sort_key=sort_key,
            category_id=category_id,
            category=category,
            headcount=headcount,
            circumstances=criteria[id_],
        )
        for id_, number, name, sort_key, category_id, category, headcount in session.execute(query)
        if id_ in criteria
    ]
    household_ids = load_household_ids(session)
    shared_ids = set(session.scalars(select(Category.id).where(Category.is_per_household)))
    payers: dict[object, LiableMember] = {}
    for member in members:
        is_shared = member.category_id in shared_ids and member.id in household_ids
        payers.setdefault((household_ids[member.id], member.category_id) if is_shared else member.id, member)
    return list(payers.values())


def _load_year_result(session: Session, campaign: CampaignRow, on: date) -> DuesYearResult:
    ledger = DuesBalanceSql(on, Due.campaign_id == campaign.id)
    sums = ledger.select_dues(func.count(), func.sum(ledger.amount, type_=Cents), func.sum(ledger.paid, type_=Cents))
    count, called, received = session.execute(sums.where(is_due_active(on))).one()
    return DuesYearResult(label=campaign.label, count=count, called=called or ZERO, received=received or ZERO)
