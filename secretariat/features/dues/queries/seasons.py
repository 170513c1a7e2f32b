"""Load the season to prepare, and the members who did not renew."""

from __future__ import annotations

from datetime import date, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import Campaign
from secretariat.features.dues.queries.due_balances import load_year_dues
from secretariat.features.dues.queries.dues_status import load_exempt_category_ids
from secretariat.features.dues.queries.rates import find_year_scale, load_period, load_rates
from secretariat.features.dues.rows import SeasonDraft
from secretariat.features.dues.rules import DuesStatus, Prorata
from secretariat.features.members.models import Membership
from secretariat.features.members.queries import count_active_members, select_joined_members
from secretariat.features.members.rules import State

_LATE_START = timedelta(days=183)
_DAY = timedelta(days=1)


def load_season_draft(session: Session, today: date, year: int | None = None) -> SeasonDraft:
    """Load the season that starts in ``year``.

    By default that is the next one, or the current one during its first half if its rates were only carried over.
    """
    period = load_period(session, date(year, 12, 31) if year else today)
    if year is None:
        scale = find_year_scale(session, period)
        has_past = session.scalar(select(Campaign.id).where(Campaign.year < period.year).limit(1)) is not None
        is_carried_over = has_past and scale is not None and scale.effective_on < period.starts_on
        if not is_carried_over or today > period.starts_on + _LATE_START:
            period = load_period(session, period.ends_on + _DAY)
    scale = find_year_scale(session, period)
    return SeasonDraft(
        period=period,
        previous=load_period(session, period.starts_on - _DAY),
        has_begun=period.starts_on <= today,
        rates=load_rates(session, period.starts_on),
        member_count=count_active_members(session, today),
        currency=load_currency(session).code,
        prorata=scale.prorata if scale is not None else Prorata.NONE,
    )


def load_unrenewed_ids(session: Session, on: date) -> frozenset[int]:
    """Load the party ids of the active members who paid last year in full, and nothing yet for this one.

    Those who have nothing to pay this year, or whose cheque is held, are left out.
    """
    year = load_period(session, on).year
    last_year = (due for due in load_year_dues(session, year - 1, on) if due.standing is DuesStatus.UP_TO_DATE)
    if not (paid_up := {party_id for due in last_year for party_id in due.party_ids}):
        return frozenset()
    dues = [due for due in load_year_dues(session, year, on) if not due.is_cancelled]
    renewed = {id_ for due in dues if due.paid or due.kept_until or not due.balance for id_ in due.party_ids}
    paying = select_joined_members(on, Membership.party_id).where(
        Membership.state == State.ACTIVE, Membership.category_id.not_in(load_exempt_category_ids(session, on))
    )
    return frozenset(paid_up.intersection(session.scalars(paying)) - renewed)
