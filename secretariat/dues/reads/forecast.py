"""A scale, saved or being typed, held against the members of today and against the scale before it."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta
from math import inf

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.base.money import currency
from secretariat.dues.commands import TryScale
from secretariat.dues.reads.calls import headcount_on
from secretariat.dues.reads.campaigns import campaign_rows
from secretariat.dues.reads.headcounts import headcount_tally
from secretariat.dues.reads.ledger import Ledger, stands
from secretariat.dues.reads.reductions import circumstances
from secretariat.dues.reads.scales import scale_sheet
from secretariat.dues.records import Due
from secretariat.dues.rows import CampaignRow
from secretariat.dues.rows.scales import ForecastSheet, ScaleSheet, YearResult
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.forecast import Liable, Tariff, forecast
from secretariat.members.records import Category, Membership, Party
from secretariat.members.rules import State
from secretariat.store.types import Cents

_DAY = timedelta(days=1)


def forecast_sheet(session: Session, tried: TryScale, on: date) -> ForecastSheet:
    """What a scale would bring, as the members stand on a day."""
    scales, campaigns = scale_sheet(session), campaign_rows(session)
    over = [each for each in campaigns if each.ends_on < on or not each.is_open][:2]
    past = (_result(session, each, min(each.ends_on, on)) for each in reversed(over))
    tariff, former = _tariffs(scales, tried)
    before = next((each for each in campaigns if former is not None and each.starts_on == former.starts_on), None)
    return ForecastSheet(
        forecast=forecast(_liable(session, on), tariff, former, currency(scales.currency)),
        called_before=_result(session, before, on).called if before else None,
        served=tuple(_result(session, each, on) for each in campaigns if each.scale_id == tried.id),
        past=tuple(year for year in past if year.called),
        silent_count=headcount_tally(session, campaigns[0], on).silent_count if campaigns else 0,
        currency=scales.currency,
    )


def _tariffs(sheet: ScaleSheet, tried: TryScale) -> tuple[Tariff, Tariff | None]:
    """The scale in the first year that it is in force for, and the one before it in its last year."""
    place = (tried.effective_on, tried.id or inf)
    scale = next((each for each in sheet.scales if each.id != tried.id and (each.effective_on, each.id) < place), None)
    year = sheet.period(tried.effective_on)
    if scale is not None and year.starts_on < tried.effective_on:
        year = sheet.period(year.ends_on + _DAY)
    tariff = Tariff(label=year.label, starts_on=year.starts_on, lines=tried.lines, reductions=tried.reductions)
    if scale is None:
        return tariff, None
    before = sheet.period(max(year.starts_on - _DAY, scale.effective_on))
    former = Tariff(label=before.label, starts_on=before.starts_on, lines=scale.lines, reductions=scale.reductions)
    return tariff, replace(former, label=scale.name) if before == year else former


def _liable(session: Session, on: date) -> list[Liable]:
    known = circumstances(session)
    query = (
        select(Party.id, Membership.number, Party.name, Party.sort_key, Category.id, Category.name, headcount_on(on))
        .select_from(Membership)
        .join(Party, Party.id == Membership.party_id)
        .join(Category, Category.id == Membership.category_id)
        .where(Membership.state == State.ACTIVE)
        .order_by(Party.sort_key, Party.id)
    )
    return [
        Liable(
            id=id_,
            number=number,
            name=name,
            sort_key=sort_key,
            category_id=category_id,
            category=category,
            headcount=headcount,
            circumstances=known[id_],
        )
        for id_, number, name, sort_key, category_id, category, headcount in session.execute(query)
        if id_ in known
    ]


def _result(session: Session, campaign: CampaignRow, on: date) -> YearResult:
    ledger = Ledger(on, Due.campaign_id == campaign.id)
    sums = ledger.dues(func.count(), func.sum(ledger.amount, type_=Cents), func.sum(ledger.paid, type_=Cents))
    count, called, received = session.execute(sums.where(stands(on))).one()
    return YearResult(label=campaign.label, count=count, called=called or ZERO, received=received or ZERO)
