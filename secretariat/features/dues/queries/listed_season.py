"""Choose the day for which members are listed, from the season that the user asked for."""

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import Enrolment
from secretariat.features.dues.queries.season_periods import find_open_next_season, load_period, load_season


def load_listed_day(session: Session, today: date, year: int | None) -> date:
    """Return the day nearest to today of the season that starts in ``year``; without a ``year``, today."""
    if year is None:
        return today
    season = load_season(session, year)
    return min(max(today, season.starts_on), season.ends_on)


def load_season_labels(session: Session, today: date) -> dict[int, str]:
    """Load by starting year, latest first, the labels of the seasons that can be listed.

    These are the running season, an open next one and those with enrolments.
    """
    years = {load_period(session, today).year, *session.scalars(select(Enrolment.year).distinct())}
    if next_season := find_open_next_season(session, today):
        years.add(next_season.year)
    return {year: load_season(session, year).label for year in sorted(years, reverse=True)}
