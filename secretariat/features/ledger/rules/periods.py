"""Compute accounting years, quarters and related deadlines."""

from __future__ import annotations

from datetime import date, timedelta
from typing import NamedTuple

from secretariat.core.date_arithmetic import add_months
from secretariat.core.working_days import next_working_day
from secretariat.features.association.rules.financial_years import FinancialYear, FinancialYears

DAY = timedelta(days=1)
_RECENT_QUARTER_COUNT = 5


class AccountingPeriod(NamedTuple):
    """Hold a date range, both ends inclusive."""

    first_on: date
    last_on: date

    @classmethod
    def from_months(cls, first_on: date, count: int) -> AccountingPeriod:
        """Build the period of ``count`` months starting on a date."""
        return cls(first_on, add_months(first_on, count) - DAY)

    @classmethod
    def from_year(cls, year: FinancialYear) -> AccountingPeriod:
        return cls(year.starts_on, year.ends_on)

    @property
    def day_before(self) -> date:
        return self.first_on - DAY

    def contains(self, day: date) -> bool:
        return self.first_on <= day <= self.last_on


def compute_tax_receipt_deadline(closed_on: date) -> date:
    """Compute the deadline for declaring a financial year's tax receipts (CGI art. 222 bis, COT-12)."""
    if (closed_on.month, closed_on.day) == (12, 31):
        # For a calendar year, the deadline is the second working day after 1 May.
        return next_working_day(next_working_day(date(closed_on.year + 1, 5, 2)) + DAY)
    return AccountingPeriod.from_months(closed_on + DAY, 3).last_on


def list_years_since(years: FinancialYears, first: date, today: date) -> list[AccountingPeriod]:
    """List the financial years from the current one back to the one containing ``first``."""
    return [AccountingPeriod.from_year(year) for year in years.list_between(first, today)]


def list_recent_quarters(years: FinancialYears, today: date) -> list[AccountingPeriod]:
    """List the current quarter and the four before it. A quarter stops at the end of its financial year."""
    quarters = []
    for year in years.list_between(add_months(today, -12), today):
        for months in reversed(range(0, year.month_count, 3)):
            length = min(3, year.month_count - months)
            quarters.append(AccountingPeriod.from_months(add_months(year.starts_on, months), length))
    return [quarter for quarter in quarters if quarter.first_on <= today][:_RECENT_QUARTER_COUNT]


def choose_default_year(today: date, years: list[AccountingPeriod], locked_until: date | None) -> AccountingPeriod:
    """Return last year if it ended under six months ago and is not locked, otherwise this year.

    ``years`` are the financial years, the current one first.
    """
    current, *earlier = years
    if not earlier or today >= add_months(current.first_on, 6):
        return current

    previous = earlier[0]
    is_locked = locked_until is not None and locked_until >= previous.last_on
    return current if is_locked else previous
