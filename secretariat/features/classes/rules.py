"""Place the dates of a class in its season."""

from datetime import date, timedelta

from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.rules.classes import Schedule

_WEEK_COUNT = 12
_EVERY_DAY = range(7)


def compute_middle_day(season: MembershipPeriod) -> date:
    """Return the middle of a season: a date typed without its year falls in the season if it is read near that day."""
    return season.starts_on + (season.ends_on - season.starts_on) / 2


def list_coming_weeks(schedule: Schedule, season: MembershipPeriod, today: date) -> tuple[date, ...]:
    """List a date for each of the next twelve weeks in which a class has a lesson left; fewer near its end.

    That is the lesson's day if the class has one day a week, and else the Monday.
    """
    first_day = max(today, schedule.starts_on or season.starts_on)
    last_day = schedule.ends_on or season.ends_on
    weekdays = sorted({slot.weekday for slot in schedule.slots}) or _EVERY_DAY

    weeks: list[date] = []
    monday = first_day - timedelta(days=first_day.weekday())
    while monday <= last_day and len(weeks) < _WEEK_COUNT:
        days = [monday + timedelta(days=weekday) for weekday in weekdays]
        if any(first_day <= day <= last_day for day in days):
            weeks.append(days[0] if len(days) == 1 else monday)
        monday += timedelta(weeks=1)
    return tuple(weeks)
