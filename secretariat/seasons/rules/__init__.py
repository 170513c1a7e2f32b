"""Seasons and their days: « le 2e jeudi », holidays, bridges, closings (decision 054)."""

from __future__ import annotations

import calendar
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta

from secretariat.association.rules import Territory
from secretariat.base.dates import add_months, holiday_name, holidays_of, local_holidays

DAY, WEEK = timedelta(days=1), timedelta(days=7)
_MONDAY, _FRIDAY = 0, 4
LAST = 5
"""The rank of the last such weekday of a month, be it the fourth."""


@dataclass(frozen=True, slots=True, order=True)
class Season:
    """Twelve months from the first day of one."""

    starts_on: date

    @classmethod
    def of(cls, day: date, first_month: int) -> Season:
        """The season that holds a day, where seasons begin with ``first_month`` (1 to 12)."""
        return cls(date(day.year - (day.month < first_month), first_month, 1))

    @property
    def ends_on(self) -> date:
        return self.after(1).starts_on - DAY

    @property
    def months(self) -> tuple[date, ...]:
        """The first day of each of its months."""
        return tuple(add_months(self.starts_on, at) for at in range(12))

    @property
    def name(self) -> str:
        """« 2027 – 2028 »; one year where it is that of the calendar."""
        return " – ".join(map(str, sorted({self.starts_on.year, self.ends_on.year})))

    def after(self, count: int) -> Season:
        """The season so many later, or earlier."""
        return Season(add_months(self.starts_on, 12 * count))

    def month(self, number: int) -> date:
        """The first day of its month of that number (1 to 12)."""
        return self.months[(number - self.starts_on.month) % 12]

    def __contains__(self, day: date) -> bool:
        return self.starts_on <= day <= self.ends_on


@dataclass(frozen=True, slots=True)
class Rank:
    """« Le 2e jeudi »: ``number`` from 1 to :data:`LAST`, ``weekday`` from 0 for Monday."""

    number: int
    weekday: int

    @classmethod
    def of(cls, day: date) -> Rank:
        return cls((day.day + 6) // 7, day.weekday())

    def in_month(self, month: date) -> date:
        """Its day in the month of a day; where there is no fifth, the last."""
        day = 1 + (self.weekday - month.replace(day=1).weekday()) % 7 + 7 * (self.number - 1)
        return month.replace(day=day if day <= calendar.monthrange(month.year, month.month)[1] else day - 7)


def usual_rank(days: Iterable[date]) -> Rank:
    """The rank on which most of some days fall; between « fourth » and « last » that fit as many, the fourth."""
    counts = Counter(
        rank
        for day in days
        for rank in dict.fromkeys((Rank.of(day), Rank(LAST, day.weekday())))
        if rank.in_month(day) == day
    )
    return max(counts, key=lambda rank: (counts[rank], -rank.number))


@dataclass(frozen=True, slots=True, kw_only=True)
class ClosingRow:
    """Days on which the office is closed, both included; the same days of every year are meant."""

    id: int
    version: int
    starts_on: date
    ends_on: date
    name: str = ""
    position: int = 0

    def __contains__(self, day: date) -> bool:
        first, last, asked = ((each.month, each.day) for each in (self.starts_on, self.ends_on, day))
        return first <= asked <= last if first <= last else not last < asked < first


@dataclass(frozen=True, slots=True, kw_only=True)
class Calendar:
    """The days of one association; its ``postcode`` tells whether it has the holidays of Alsace-Moselle."""

    today: date
    first_month: int = 9
    territory: Territory = Territory.METROPOLE
    postcode: str = ""
    closings: tuple[ClosingRow, ...] = ()

    def season(self, day: date) -> Season:
        return Season.of(day, self.first_month)

    def holidays(self, year: int) -> frozenset[date]:
        """The public holidays of a year."""
        return holidays_of(self.territory.value, year).union(local_holidays(self.postcode, year))

    def holiday(self, day: date) -> str:
        """The name of a public holiday; empty for any other day."""
        return local_holidays(self.postcode, day.year).get(day) or holiday_name(day, self.territory.value)

    def bridge(self, day: date) -> str:
        """The holiday that a Monday or a Friday ties to the weekend; empty for any other day."""
        beside = {_MONDAY: day + DAY, _FRIDAY: day - DAY}.get(day.weekday())
        return "" if beside is None or self.holiday(day) else self.holiday(beside)

    def is_closed(self, day: date) -> bool:
        return any(day in closing for closing in self.closings)
