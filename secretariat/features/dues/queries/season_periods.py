"""Load the dates of seasons: the running one, the first one and the next if it is open."""

from __future__ import annotations

from datetime import date

from sqlalchemy import exists, func, select
from sqlalchemy.orm import Session

from secretariat.features.association.models import Association
from secretariat.features.association.queries import load_season_calendar
from secretariat.features.association.rules import MembershipPeriod, compute_membership_period
from secretariat.features.dues.models import ActivityPrice, Campaign, Enrolment, Scale


def load_period(session: Session, on: date) -> MembershipPeriod:
    """Load the association's year that contains a date; the calendar year if there is no association yet."""
    kind, month = load_season_calendar(session)
    return compute_membership_period(kind, month, on)


def load_season(session: Session, year: int) -> MembershipPeriod:
    """Load the association's season that starts in ``year``."""
    return load_period(session, date(year, 12, 31))


def find_open_next_season(session: Session, today: date) -> MembershipPeriod | None:
    """Return the next season if the user has opened it, by giving it prices or by enrolling somebody; else None."""
    next_year = load_period(session, today).year + 1
    season = load_season(session, next_year)
    is_open = (
        exists().where(Scale.effective_on.between(season.starts_on, season.ends_on))
        | exists().where(ActivityPrice.year == season.year)
        | exists().where(Enrolment.year == season.year)
    )
    return season if session.scalar(select(is_open)) else None


def load_first_year(session: Session, running: MembershipPeriod) -> int:
    """Load the starting year of the first season whose dues the file keeps, even if nobody is enrolled for it yet."""
    kept_from = select(Association.automatic_dues_from).scalar_subquery()
    called_year, first_day = session.execute(select(func.min(Campaign.year), kept_from)).one()
    return min(called_year or running.year, compute_first_club_year(first_day, running))


def compute_first_club_year(automatic_from: date | None, running: MembershipPeriod) -> int:
    """Return the starting year of the first whole season with automatic dues; at the latest, the running one."""
    if automatic_from is None:
        return running.year
    year = automatic_from.year
    if automatic_from.month > running.starts_on.month:
        year += 1
    return min(year, running.year)


def load_priced_season(session: Session, period: MembershipPeriod) -> MembershipPeriod:
    """Return a season or, if it precedes all prices, the first one that has some."""
    first_on = session.scalar(select(func.min(Scale.effective_on)))
    if first_on is None or first_on <= period.ends_on:
        return period
    return load_period(session, first_on)
