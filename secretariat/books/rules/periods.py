"""The periods for which accounts are given."""

from __future__ import annotations

from datetime import date, timedelta
from typing import NamedTuple

from secretariat.base.dates import add_months, next_working_day

DAY = timedelta(days=1)


class Span(NamedTuple):
    """A period, both days included."""

    first_on: date
    last_on: date

    @classmethod
    def of_months(cls, first_on: date, count: int) -> Span:
        return cls(first_on, add_months(first_on, count) - DAY)

    @property
    def eve(self) -> date:
        return self.first_on - DAY

    def holds(self, day: date) -> bool:
        return self.first_on <= day <= self.last_on


def receipts_declared_by(closed_on: date) -> date:
    """The last day to declare the tax receipts of a year (CGI art. 222 bis, TV-COT-06)."""
    if (closed_on.month, closed_on.day) == (12, 31):
        return next_working_day(next_working_day(date(closed_on.year + 1, 5, 2)) + DAY)
    return Span.of_months(closed_on + DAY, 3).last_on


def years_since(first: date, this_year: Span) -> list[Span]:
    """This year and those before it, back to the one that holds a day."""
    found = [this_year]
    while found[-1].first_on > first:
        found.append(Span.of_months(add_months(found[-1].first_on, -12), 12))
    return found


def last_quarters(today: date, this_year: Span) -> list[Span]:
    """The quarter of the association's year that holds today, and the four before it."""
    every = [Span.of_months(add_months(this_year.first_on, months), 3) for months in range(9, -13, -3)]
    return [each for each in every if each.first_on <= today][:5]


def year_in_hand(today: date, years: list[Span], locked_until: date | None) -> Span:
    """Last year for the six months in which accounts are drawn up, until it is locked; else this one."""
    is_awaited = len(years) > 1 and today < add_months(years[0].first_on, 6)
    return years[1] if is_awaited and (locked_until is None or locked_until < years[1].last_on) else years[0]
