"""List the ways to move the closing date of the accounts (docs/design/money.md#financial-years)."""

from __future__ import annotations

from datetime import date

from secretariat.core.date_arithmetic import add_months
from secretariat.core.structs import Struct
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.ledger.rules.periods import DAY, AccountingPeriod

MAX_YEAR_MONTHS = 23
_PAST_MONTHS_OFFERED = 24  # in an empty book too, since earlier years may be entered later


def move_closing(years: FinancialYears, month: int, transition: AccountingPeriod | None) -> FinancialYears:
    """Return the years that close in ``month`` from the year ``transition`` on or, without one, since always."""
    uniform = FinancialYears.from_month(month % 12 + 1)
    if transition is None:
        return uniform

    earlier_years = years.list_between(years.starts[0], transition.first_on)
    starts = [*(year.starts_on for year in reversed(earlier_years)), transition.last_on + DAY]

    # Years of twelve months at either end are implied. Dropping them makes equal dates compare equal.
    while len(starts) > 1 and add_months(starts[0], 12) == starts[1]:
        del starts[0]
    while len(starts) > 1 and add_months(starts[-2], 12) == starts[-1]:
        del starts[-1]
    return FinancialYears(tuple(starts)) if len(starts) > 1 else uniform


def moves_locked_year(before: FinancialYears, after: FinancialYears, locked_until: date | None) -> bool:
    """Return whether a locked first or last day of a year moves. A year locked in part may still end on another day."""
    if locked_until is None:
        return False

    for old in before.list_between(min(*before.starts, *after.starts) - DAY, locked_until):
        new = after.find(min(old.ends_on, locked_until))
        if new.starts_on != old.starts_on:
            return True
        if old.ends_on <= locked_until and new.ends_on != old.ends_on:
            return True
    return False


class ClosingSettings(Struct, frozen=True, kw_only=True):
    """Hold the financial years and what limits their change; ``first_on`` is the book's earliest date."""

    years: FinancialYears
    first_on: date
    locked_until: date | None
    today: date

    def list_transitions(self, month: int) -> list[AccountingPeriod | None]:
        """List the possible first years that close in ``month``, earliest first; None stands for all years."""
        first_on = min(self.first_on, add_months(self.today, -_PAST_MONTHS_OFFERED))
        next_year = self.years.find_next(self.years.find(self.today))
        candidates: list[AccountingPeriod | None] = [None]
        for year in reversed(self.years.list_between(first_on, next_year.starts_on)):
            shortest = (month - year.starts_on.month) % 12 + 1
            for count in range(shortest, MAX_YEAR_MONTHS + 1, 12):
                if count != year.month_count:
                    candidates.append(AccountingPeriod.from_months(year.starts_on, count))

        transitions = []
        for candidate in candidates:
            moved = move_closing(self.years, month, candidate)
            if moved != self.years and not moves_locked_year(self.years, moved, self.locked_until):
                transitions.append(candidate)
        return transitions
