"""A campaign with its dues and figures on a day."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.base.fields import made_from
from secretariat.dues.reads.debts import debts, dues_rows, dues_where
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.reads.standings import exempt_category_ids, is_uncalled
from secretariat.dues.records import Campaign, Due, Scale
from secretariat.dues.rows import CampaignFigures, CampaignRow, CampaignSheet, DueRow, Figure, LateYear
from secretariat.dues.rules import ZERO, Standing
from secretariat.members.records import Membership, Party
from secretariat.members.rules import State


def campaign_row(campaign: Campaign) -> CampaignRow:
    return made_from(CampaignRow, campaign, label=campaign.label or str(campaign.year))


def campaign_rows(session: Session) -> tuple[CampaignRow, ...]:
    """All campaigns, the latest first."""
    return tuple(campaign_row(row) for row in session.scalars(select(Campaign).order_by(Campaign.year.desc())))


def figures_of(rows: Iterable[DueRow]) -> CampaignFigures:
    """What the dues of a campaign add up to; cancelled ones count for nothing."""
    called = collected = to_come = late = ZERO
    called_count = settled_count = to_come_count = late_count = partly_count = 0
    overdue = Standing.LATE  # looked up once
    for row in rows:
        if row.is_cancelled:
            continue
        called += row.called
        collected += row.paid
        called_count += 1
        partly_count += row.paid > ZERO and row.balance > ZERO
        if row.standing is overdue:
            late += row.overdue
            to_come += row.balance - row.overdue
            late_count += 1
        elif row.balance > ZERO:
            to_come += row.balance
            to_come_count += 1
        else:
            settled_count += 1
    return CampaignFigures(
        called=Figure(amount=called, count=called_count),
        collected=Figure(amount=collected, count=settled_count),
        to_come=Figure(amount=to_come, count=to_come_count),
        late=Figure(amount=late, count=late_count),
        partly_count=partly_count,
    )


def campaign_sheet(session: Session, year: int | None, on: date) -> CampaignSheet:
    """Everything the screen of a campaign shows on a day; the latest campaign when no year is asked for."""
    campaigns = campaign_rows(session)
    campaign = next((row for row in campaigns if year is None or row.year == year), None)
    rows = dues_rows(session, campaign.year, on) if campaign else ()
    overdue = tuple(row for row in debts(session, on, Due.due_on < on) if row.overdue)
    return CampaignSheet(
        campaign=campaign,
        campaigns=campaigns,
        figures=figures_of(rows),
        rows=rows,
        uncalled_count=uncalled_count(session, campaign, on) if campaign and campaign.is_open else 0,
        has_scale=session.scalar(select(Scale.id).limit(1)) is not None,
        has_members=session.scalar(select(Membership.id).where(Membership.state == State.ACTIVE).limit(1)) is not None,
        currency=currency_of(session).code,
        on=on,
        late=_late_years(overdue),
        overdue=overdue,
    )


def campaign_after(session: Session, sheet: CampaignSheet, due_ids: Collection[int]) -> CampaignSheet:
    """What a sheet has become since a few dues were paid: they alone are read."""
    read = {row.id: row for row in dues_where(session, sheet.on, Due.id.in_(due_ids))}
    rows, figures = list(sheet.rows), sheet.figures
    for at in [at for at, row in enumerate(rows) if row.id in read]:
        gone, rows[at] = rows[at], read[rows[at].id]
        figures = figures.exchanged(figures_of([gone]), figures_of([rows[at]]))
    late = {row.id: row for row in sheet.overdue} | read
    overdue = tuple(row for row in late.values() if row.overdue)
    return replace(sheet, rows=tuple(rows), figures=figures, overdue=overdue, late=_late_years(overdue))


def _late_years(overdue: Collection[DueRow]) -> tuple[LateYear, ...]:
    return tuple(
        LateYear(year=year, figure=figures_of(row for row in overdue if row.year == year).late)
        for year in sorted({row.year for row in overdue}, reverse=True)
    )


def uncalled_count(session: Session, campaign: CampaignRow, on: date) -> int:
    """How many active members, not exempt, a campaign has not called by a day."""
    query = (
        select(func.count(Membership.id))
        .join(Party, Party.id == Membership.party_id)
        .where(
            Membership.state == State.ACTIVE,
            Party.is_archived.is_(False),
            (Membership.joined_on.is_(None)) | (Membership.joined_on <= min(on, campaign.ends_on)),
            (Membership.left_on.is_(None)) | (Membership.left_on > campaign.starts_on),
            Membership.category_id.not_in(exempt_category_ids(session, on)),
            is_uncalled(campaign.id),
        )
    )
    return int(session.scalar(query) or 0)
