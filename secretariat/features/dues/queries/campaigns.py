"""Load dues campaigns with their dues and totals as of a date."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.features.association.queries import has_automatic_dues, load_currency
from secretariat.features.dues.models import Campaign
from secretariat.features.dues.queries.due_balances import load_year_dues
from secretariat.features.dues.queries.dues_status import load_exempt_category_ids
from secretariat.features.dues.queries.enrolments import is_not_enrolled
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.dues.rows.campaigns import CampaignDetail, CampaignFigures, CampaignRow, CampaignStatus
from secretariat.features.dues.rows.dues import DueRow, DuesTotal
from secretariat.features.dues.rules.settlement import DuesOrigin, DuesStatus
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.queries.season_members import load_season_members
from secretariat.features.members.rules.members import State


def build_campaign_row(campaign: Campaign) -> CampaignRow:
    return copy_fields(CampaignRow, campaign, label=campaign.year_label)


def load_campaign_rows(session: Session) -> tuple[CampaignRow, ...]:
    """Load all dues campaigns, latest first, apart from a year that only holds dues paid before its call."""
    query = select(Campaign).where(Campaign.origin != DuesOrigin.UNCALLED).order_by(Campaign.year.desc())
    return tuple(build_campaign_row(row) for row in session.scalars(query))


def load_default_year(session: Session, on: date) -> int:
    """Load the starting year of the season to show by default: that of the last call, or else the running one."""
    if not has_automatic_dues(session) and (campaigns := load_campaign_rows(session)):
        return campaigns[0].year
    return load_period(session, on).year


def compute_campaign_figures(rows: Iterable[DueRow]) -> CampaignFigures:
    """Sum the called, collected, upcoming and overdue amounts of dues, ignoring cancelled ones."""
    called = collected = held = to_come = late = ZERO
    called_count = settled_count = to_come_count = late_count = partly_count = 0
    late_status = DuesStatus.LATE  # looked up once

    for row in rows:
        if row.is_cancelled:
            continue
        called += row.called
        collected += row.paid
        held += row.held
        called_count += 1
        if row.paid > ZERO and row.unpaid > ZERO:
            partly_count += 1

        if row.standing is late_status:
            late += row.overdue
            to_come += row.balance - row.overdue
            late_count += 1
        elif row.balance > ZERO:
            to_come += row.balance
            to_come_count += 1
        else:
            settled_count += 1

    return CampaignFigures(
        called=DuesTotal(amount=called, count=called_count),
        collected=DuesTotal(amount=collected, count=settled_count),
        to_come=DuesTotal(amount=to_come, count=to_come_count),
        late=DuesTotal(amount=late, count=late_count),
        partly_count=partly_count,
        held=held,
    )


def load_campaign_status(session: Session, year: int | None, on: date) -> CampaignStatus:
    """Load a campaign as of a date; by default a club's running season or the last call.

    ``year`` is the season's starting year.
    """
    campaigns = load_campaign_rows(session)
    year = year or load_default_year(session, on)
    campaign = next((row for row in campaigns if row.year == year), None)
    return CampaignStatus(
        campaign=campaign,
        campaigns=campaigns,
        uncalled_count=count_uncalled_members(session, campaign, on),
        has_members=has_active_members(session),
    )


def load_campaign_detail(session: Session, year: int | None, on: date) -> CampaignDetail:
    """Load a campaign, chosen as in :func:`load_campaign_status`, with its dues as of a date."""
    status = load_campaign_status(session, year, on)
    rows = load_year_dues(session, status.campaign.year, on) if status.campaign else ()
    return CampaignDetail(
        campaign=status.campaign,
        campaigns=status.campaigns,
        figures=compute_campaign_figures(rows),
        rows=rows,
        uncalled_count=status.uncalled_count,
        has_members=status.has_members,
        currency=load_currency(session).code,
        on=on,
    )


def has_active_members(session: Session) -> bool:
    return session.scalar(select(Membership.id).where(Membership.state == State.ACTIVE).limit(1)) is not None


def count_uncalled_members(session: Session, campaign: CampaignRow | None, on: date) -> int:
    """Count the active, non-exempt members that an open call has left out as of a date; 0 without such a call."""
    if campaign is None or not campaign.is_open or campaign.is_automatic:
        return 0

    query = (
        select(Membership.party_id)
        .join(Party, Party.id == Membership.party_id)
        .where(
            Membership.state == State.ACTIVE,
            Party.is_archived.is_(False),
            (Membership.joined_on.is_(None)) | (Membership.joined_on <= campaign.ends_on),
            (Membership.left_on.is_(None)) | (Membership.left_on > campaign.starts_on),
            is_not_enrolled(campaign.year),
        )
    )

    members = load_season_members(session, campaign.year, session.scalars(query).all())
    if not members:
        return 0

    exempt_ids = load_exempt_category_ids(session, on)
    return sum(member.category_id not in exempt_ids for member in members.values())
