"""Cut time into financial years, which need not be the seasons (docs/design/money.md#financial-years)."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence
from datetime import date, timedelta

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, ngettext
from secretariat.core.structs import Struct
from secretariat.features.association.rules.enums import MembershipYearKind

_DAY = timedelta(days=1)
_POSSIBLE_YEARS = range(1901, 2200)
_ANY_YEAR = 2000
_MONTH_KEY_BASE = 100  # a key with a month is written YYYYMM


class FinancialYear(Struct, frozen=True, kw_only=True):
    """Describe a financial year, both dates inclusive.

    ``key`` is the calendar year in which it starts. A second one that starts in that year adds its month, as in
    202709, so keys can be neither ordered nor added to.
    """

    key: int
    starts_on: date
    ends_on: date

    @property
    def label(self) -> str:
        """Return « 2027 » or « 2026-2027 »."""
        if self.starts_on.year == self.ends_on.year:
            return str(self.starts_on.year)
        return f"{self.starts_on.year}-{self.ends_on.year}"

    @property
    def title(self) -> str:
        """Return the label, with the length of a shorter or longer year: « 2026 (4 mois) »."""
        if self.month_count == 12:
            return self.label
        length = ngettext("{count} month", "{count} months", self.month_count)
        return f"{self.label} ({length})"

    @property
    def month_count(self) -> int:
        return (self.ends_on.year - self.starts_on.year) * 12 + self.ends_on.month - self.starts_on.month + 1


class FinancialYears(Struct, frozen=True):
    """Hold the first days of consecutive financial years. All those before and after last twelve months."""

    starts: tuple[date, ...]

    @classmethod
    def from_month(cls, first_month: int) -> FinancialYears:
        """Build years that all start in the same month."""
        return cls((date(_ANY_YEAR, first_month, 1),))

    @classmethod
    def from_settings(cls, kind: MembershipYearKind, season_month: int, stored: Sequence[str]) -> FinancialYears:
        """Build the years from their stored first days; without any, they are the seasons."""
        if stored:
            return cls(tuple(date.fromisoformat(day) for day in stored))
        return cls.from_month(season_month if kind is MembershipYearKind.FIXED else 1)

    def format_starts(self) -> list[str]:
        """Return the first days as they are stored."""
        return [day.isoformat() for day in self.starts]

    @property
    def closing_month(self) -> int:
        """Return the month in which the accounts close since the last change."""
        return (self.starts[-1] - _DAY).month

    def find_start(self, day: date) -> date:
        """Return the first day of the financial year that contains a day."""
        position = bisect_right(self.starts, day)
        if 0 < position < len(self.starts):
            return self.starts[position - 1]

        # Outside the stored dates, years start in the month of the nearest one.
        nearest_start = self.starts[0] if position == 0 else self.starts[-1]
        month = nearest_start.month
        return date(day.year if day.month >= month else day.year - 1, month, 1)

    def find(self, day: date) -> FinancialYear:
        """Return the financial year that contains a day."""
        starts_on = self.find_start(day)
        if starts_on in self.starts[:-1]:
            next_start = self.starts[self.starts.index(starts_on) + 1]
        else:
            next_start = starts_on.replace(year=starts_on.year + 1)

        key = starts_on.year
        if any(other.year == starts_on.year and other < starts_on for other in self.starts):
            key = starts_on.year * _MONTH_KEY_BASE + starts_on.month
        return FinancialYear(key=key, starts_on=starts_on, ends_on=next_start - _DAY)

    def get(self, key: int) -> FinancialYear:
        """Return the financial year that has a key or, if none starts then, the one that is running.

        Raises ``UserError`` if the key is not a plausible year.
        """
        year, month = divmod(key, _MONTH_KEY_BASE)
        if year in _POSSIBLE_YEARS and 1 <= month <= 12:
            return self.find(date(year, month, 1))
        if key not in _POSSIBLE_YEARS:
            raise UserError(N_("Enter the year in four digits, for example 2026."))

        stored_starts = (day for day in self.starts if day.year == key)
        return self.find(next(stored_starts, date(key, 12, 31)))

    def find_previous(self, year: FinancialYear) -> FinancialYear:
        return self.find(year.starts_on - _DAY)

    def find_next(self, year: FinancialYear) -> FinancialYear:
        return self.find(year.ends_on + _DAY)

    def list_between(self, first_on: date, last_on: date) -> list[FinancialYear]:
        """List the years from that of ``last_on``, which is always there, back to that of ``first_on``."""
        years = [self.find(last_on)]
        while years[-1].starts_on > first_on:
            years.append(self.find_previous(years[-1]))
        return years
