"""Load the season to prepare, and the members who did not renew."""

from __future__ import annotations

from datetime import date, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_currency
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.models import ActivityPrice, Campaign
from secretariat.features.dues.queries.class_pupils import load_season_pupils
from secretariat.features.dues.queries.classes import load_stop_days
from secretariat.features.dues.queries.rates import find_year_scale, get_late_joining, load_activities, load_rates
from secretariat.features.dues.queries.season_periods import load_period, load_priced_season
from secretariat.features.dues.rows.campaigns import RenewableDiscount, SeasonDraft
from secretariat.features.dues.rules.classes import NO_PUPILS
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.queries.dues_options import load_discounts, load_listed_discount_ids
from secretariat.features.members.queries.members import count_active_members
from secretariat.features.members.rules.members import State

_LATE_START = timedelta(days=183)
_DAY = timedelta(days=1)


def load_season_to_prepare(session: Session, today: date) -> MembershipPeriod:
    """Load the next season, or the current one during its first half if its rates were only carried over."""
    period = load_period(session, today)
    scale = find_year_scale(session, period)
    has_past = session.scalar(select(Campaign.id).where(Campaign.year < period.year).limit(1)) is not None
    is_carried_over = has_past and scale is not None and scale.effective_on < period.starts_on
    if is_carried_over and today <= period.starts_on + _LATE_START:
        return period
    return load_period(session, period.ends_on + _DAY)


def load_season_draft(session: Session, today: date, year: int | None = None) -> SeasonDraft:
    """Load the season that starts in ``year``, by default the one to prepare.

    A past season without prices starts from the earliest ones.
    """
    period = load_period(session, date(year, 12, 31)) if year else load_season_to_prepare(session, today)
    is_over = period.ends_on < today
    priced = load_priced_season(session, period) if is_over else period
    scale = find_year_scale(session, priced)
    is_new = not is_over and scale is not None and scale.effective_on < period.starts_on
    stop_days = {} if is_over else load_former_stop_days(session, today, period.year)
    former_activities = load_activities(session, period.year - 1) if stop_days else ()
    return SeasonDraft(
        period=period,
        previous=load_period(session, period.starts_on - _DAY),
        has_begun=period.starts_on <= today,
        is_over=is_over,
        rates=load_rates(session, priced.starts_on),
        member_count=count_active_members(session, today),
        currency=load_currency(session).code,
        late_joining=get_late_joining(scale),
        family_discount=scale.family_discount if scale else None,
        taxation=scale.taxation if scale else None,
        activities=load_activities(session, priced.year),
        discounts=_load_renewable_discounts(session, period.year - 1) if is_new else (),
        stop_days=stop_days,
        stopped_classes=tuple(one for one in former_activities if one.activity_id in stop_days),
    )


def load_former_stop_days(session: Session, today: date, year: int) -> dict[int, date]:
    """Load the stop days of the season before ``year``, except for the classes that have a price or pupils since."""
    days = load_stop_days(session, today, year - 1)
    if not days:
        return {}

    pupils = load_season_pupils(session, today, year)
    priced = select(ActivityPrice.activity_id).where(ActivityPrice.year == year, ActivityPrice.amount.is_not(None))
    priced_ids = set(session.scalars(priced))
    return {id_: days[id_] for id_ in days.keys() - priced_ids if not pupils.get(id_, NO_PUPILS).enrolled_ids}


def _load_renewable_discounts(session: Session, year: int) -> tuple[RenewableDiscount, ...]:
    """Load the discounts that the records of active members hold for the season that starts in ``year``."""
    discounts = {id_: discount for id_, discount in load_discounts(session).items() if discount.applies_to(year)}
    if not discounts:
        return ()

    # A list does not say how long its discounts last.
    listed_ids = load_listed_discount_ids(session)
    active_ids = select(Membership.party_id).where(Membership.state == State.ACTIVE)
    members = select(Party.id, Party.name).where(Party.id.in_(active_ids)).order_by(Party.sort_key, Party.id)
    return tuple(
        RenewableDiscount(
            party_id=party_id,
            name=name,
            discount=discounts[party_id],
            is_proposed=discounts[party_id].year is None or party_id in listed_ids,
        )
        for party_id, name in session.execute(members)
        if party_id in discounts
    )
