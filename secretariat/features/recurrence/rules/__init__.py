"""Model seasons, nth weekdays (« le 2e jeudi »), holidays, bridge days and closures (decision 054)."""

from __future__ import annotations

import calendar
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta

from secretariat.core.date_parsing_and_holidays import (
    add_months,
    compute_local_holidays,
    compute_public_holidays,
    holiday_name,
)
from secretariat.features.association.rules import Territory

DAY, WEEK = timedelta(days=1), timedelta(days=7)
_MONDAY, _FRIDAY = 0, 4
LAST_IN_MONTH = 5
"""Ordinal of the last given weekday of a month, whether it is the fourth or the fifth."""


@dataclass(frozen=True, slots=True, order=True)
class Season:
    """Represent twelve months starting on the first day of a month."""

    starts_on: date

    @classmethod
    def containing(cls, day: date, first_month: int) -> Season:
        """Return the season that contains a date, if seasons start in ``first_month`` (1 to 12)."""
        return cls(date(day.year - (day.month < first_month), first_month, 1))

    @property
    def ends_on(self) -> date:
        return self.shift(1).starts_on - DAY

    @property
    def months(self) -> tuple[date, ...]:
        """Return the first day of each month of the season."""
        return tuple(add_months(self.starts_on, offset) for offset in range(12))

    @property
    def name(self) -> str:
        """Return the season's name, such as « 2027 – 2028 », or one year for a calendar year."""
        return " – ".join(map(str, sorted({self.starts_on.year, self.ends_on.year})))

    def shift(self, count: int) -> Season:
        """Return the season ``count`` years later, or earlier if negative."""
        return Season(add_months(self.starts_on, 12 * count))

    def get_month_start(self, number: int) -> date:
        """Return the first day of a calendar month (1 to 12) within this season."""
        return self.months[(number - self.starts_on.month) % 12]

    def __contains__(self, day: date) -> bool:
        return self.starts_on <= day <= self.ends_on


@dataclass(frozen=True, slots=True)
class NthWeekday:
    """Identify a day such as « le 2e jeudi »: ``number`` from 1 to ``LAST_IN_MONTH``, ``weekday`` 0 for Monday."""

    number: int
    weekday: int

    @classmethod
    def from_date(cls, day: date) -> NthWeekday:
        return cls((day.day + 6) // 7, day.weekday())

    def in_month(self, month: date) -> date:
        """Return the date of this nth weekday in the month of a date; a missing fifth becomes the last."""
        day = 1 + (self.weekday - month.replace(day=1).weekday()) % 7 + 7 * (self.number - 1)
        return month.replace(day=day if day <= calendar.monthrange(month.year, month.month)[1] else day - 7)


def find_common_nth_weekday(days: Iterable[date]) -> NthWeekday:
    """Return the nth weekday on which most of the dates fall; « fourth » wins a tie with « last »."""
    counts = Counter(
        rank
        for day in days
        for rank in dict.fromkeys((NthWeekday.from_date(day), NthWeekday(LAST_IN_MONTH, day.weekday())))
        if rank.in_month(day) == day
    )
    return max(counts, key=lambda rank: (counts[rank], -rank.number))


@dataclass(frozen=True, slots=True, kw_only=True)
class OfficeClosureRow:
    """Hold an office closure that recurs every year; both dates are inclusive."""

    id: int
    version: int
    starts_on: date
    ends_on: date
    name: str = ""
    position: int = 0

    def __contains__(self, day: date) -> bool:
        first, last, target = ((value.month, value.day) for value in (self.starts_on, self.ends_on, day))
        return first <= target <= last if first <= last else not last < target < first


@dataclass(frozen=True, slots=True, kw_only=True)
class AssociationCalendar:
    """Hold an association's seasons, holidays and closures; ``postcode`` selects Alsace-Moselle holidays."""

    today: date
    first_month: int = 9
    territory: Territory = Territory.METROPOLE
    postcode: str = ""
    closings: tuple[OfficeClosureRow, ...] = ()

    def season(self, day: date) -> Season:
        return Season.containing(day, self.first_month)

    def holidays(self, year: int) -> frozenset[date]:
        """Return a year's public holidays, including local ones."""
        return compute_public_holidays(self.territory.value, year).union(compute_local_holidays(self.postcode, year))

    def get_holiday_name(self, day: date) -> str:
        """Return the name of the public holiday on a date, or an empty string."""
        return compute_local_holidays(self.postcode, day.year).get(day) or holiday_name(day, self.territory.value)

    def get_bridged_holiday(self, day: date) -> str:
        """Return the name of the holiday that a Monday or Friday bridges to the weekend, or an empty string."""
        adjacent = {_MONDAY: day + DAY, _FRIDAY: day - DAY}.get(day.weekday())
        return "" if adjacent is None or self.get_holiday_name(day) else self.get_holiday_name(adjacent)

    def is_closed(self, day: date) -> bool:
        return any(day in closing for closing in self.closings)
