"""Compute and describe the dates of repeated and duplicated events (docs/design/registers.md#events)."""

from __future__ import annotations

import calendar
from collections.abc import Iterable, Sequence
from datetime import date, timedelta
from enum import StrEnum
from itertools import count, pairwise, takewhile
from statistics import median_high

from secretariat.core.date_arithmetic import add_months
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_list, format_short_date, format_weekday
from secretariat.core.structs import Struct
from secretariat.core.working_days import compute_local_holidays, holiday_name
from secretariat.features.association.rules import Territory

WEEK = timedelta(days=7)
_LAST_IN_MONTH = 5
_LONGEST_SERIES_MONTHS = 24


class Frequency(StrEnum):
    """List how often an event can be repeated."""

    WEEKLY = "weekly"
    FORTNIGHTLY = "fortnightly"
    MONTHLY_DATE = "monthly_date"
    MONTHLY_WEEKDAY = "monthly_weekday"


class NthWeekday(Struct, frozen=True):
    """Identify a day such as « le 2e jeudi »: ``number`` from 1 to 5 (the last), ``weekday`` 0 for Monday."""

    number: int
    weekday: int

    @classmethod
    def from_date(cls, day: date) -> NthWeekday:
        return cls((day.day + 6) // 7, day.weekday())

    def in_month(self, month: date) -> date:
        """Return the date of this nth weekday in the month of a date; a missing fifth becomes the last."""
        day = 1 + (self.weekday - month.replace(day=1).weekday()) % 7 + 7 * (self.number - 1)
        _first_weekday, day_count = calendar.monthrange(month.year, month.month)
        return month.replace(day=day if day <= day_count else day - 7)


def list_series_dates(first: date, frequency: Frequency, until: date | None) -> list[date]:
    """List the dates of a series, from ``first`` to ``until`` included. A 31st becomes the end of a shorter month.

    Raises ``ValidationError`` on ``repeat_until`` if it is missing, allows no second date, or is over two years away.
    """

    def compute_date(index: int) -> date:
        if frequency is Frequency.MONTHLY_DATE:
            return add_months(first, index)
        if frequency is Frequency.MONTHLY_WEEKDAY:
            return NthWeekday.from_date(first).in_month(add_months(first, index))
        if frequency is Frequency.FORTNIGHTLY:
            return first + index * 2 * WEEK
        return first + index * WEEK

    if until is None:
        error = UserError(N_("Choose the date on which the repetition ends."))
    elif until < compute_date(1):
        error = UserError(
            N_("The next event would be on {date}. Choose a later end."), date=format_short_date(compute_date(1))
        )
    elif until > add_months(first, _LONGEST_SERIES_MONTHS):
        error = UserError(N_("An event can be repeated for two years at most. Choose an earlier end."))
    else:
        return list(takewhile(lambda day: day <= until, map(compute_date, count())))
    raise ValidationError({"repeat_until": error})


def move_to_next_season(events: Sequence[tuple[str, date]]) -> list[date]:
    """Return the date, a year later and on the same weekday, of each (title, date).

    « Le 2e jeudi de mai » stays so. Namesakes at most two weeks apart move by 52 weeks instead, to keep their rhythm.
    """

    def move(title: str, day: date) -> date:
        if any(other == title and timedelta(0) < abs(other_day - day) <= 2 * WEEK for other, other_day in events):
            return day + 52 * WEEK
        return NthWeekday.from_date(day).in_month(add_months(day, 12))

    return [move(title, day) for title, day in events]


def move_series(former: date, new: date, following: Sequence[date]) -> list[date]:
    """Return the new dates of the sessions that follow one moved from ``former`` to ``new``.

    No frequency is stored, so the dates tell it. A monthly series takes the rule of the new date, such as « le 1er
    jeudi ». Any other moves by as many days.
    """
    days = [former, *following]
    gaps = [later - earlier for earlier, later in pairwise(days)]
    has_one_a_month = len({(day.year, day.month) for day in days}) == len(days)
    if new == former or not gaps or not has_one_a_month or median_high(gaps) < 4 * WEEK:
        return [day + (new - former) for day in following]

    months = [add_months(new, 12 * (day.year - former.year) + day.month - former.month) for day in following]
    keeps_day_of_month = len({day.day for day in days}) < len({day.weekday() for day in days})
    if keeps_day_of_month:
        return months

    rule = NthWeekday.from_date(new)
    has_fifth = any(NthWeekday.from_date(day).number == _LAST_IN_MONTH for day in days)
    if has_fifth and (new + WEEK).month != new.month:
        rule = NthWeekday(_LAST_IN_MONTH, new.weekday())
    return [rule.in_month(month) for month in months]


def move_to_date(days: Sequence[date], first: date) -> list[date]:
    """Shift all dates by the same number of days, so that the earliest falls on ``first``."""
    return [day + (first - min(days)) for day in days]


def format_frequency(frequency: Frequency, first: date) -> str:
    """Describe a frequency from the first date of its series, such as « Le 2e jeudi du mois »."""
    if frequency is Frequency.WEEKLY:
        return _("Every week")
    if frequency is Frequency.FORTNIGHTLY:
        return _("Every two weeks")
    if frequency is Frequency.MONTHLY_DATE:
        if first.day == 1:
            return _("On the first day of the month")
        return _("On day {number} of the month", number=first.day)

    weekday = format_weekday(first)
    ranks = {
        1: _("1st {weekday}", weekday=weekday),
        2: _("2nd {weekday}", weekday=weekday),
        3: _("3rd {weekday}", weekday=weekday),
        4: _("4th {weekday}", weekday=weekday),
        _LAST_IN_MONTH: _("last {weekday}", weekday=weekday),
    }
    return _("On the {weekday} of the month", weekday=ranks[NthWeekday.from_date(first).number])


def format_date_count(days: Sequence[date]) -> str:
    """Say how many events these dates make: « 12 événements, du 02/09/2027 au 18/11/2027. »"""
    first = format_short_date(min(days))
    last = format_short_date(max(days))
    return ngettext(
        "{count} event, on {first}.", "{count} events, from {first} to {last}.", len(days), first=first, last=last
    )


def format_new_date_count(days: Sequence[date], existing_count: int) -> str:
    """Say how many events these new dates make, and how many others of the series already exist."""
    if not existing_count:
        return format_date_count(days)
    existing = ngettext("{count} event already exists.", "{count} events already exist.", existing_count)
    creation = _("To create: {events}", events=format_date_count(days)) if days else _("No new event.")
    return f"{creation} {existing}"


def format_holiday_warning(days: Iterable[date], territory: Territory, postcode: str) -> str:
    """Name the public holidays among the dates, or return an empty string. ``postcode`` adds the local ones."""
    holidays = []
    for day in sorted(set(days)):
        name = compute_local_holidays(postcode, day.year).get(day) or holiday_name(day, territory.value)
        if name:
            holidays.append(f"{format_short_date(day)} ({name})")
    if not holidays:
        return ""

    return ngettext(
        "Note that {dates} is a public holiday.",
        "Note that {dates} are public holidays.",
        len(holidays),
        dates=format_list(holidays),
    )
