"""Choose the years that the titles of an assembly's usual agenda name."""

from __future__ import annotations

from datetime import date

from secretariat.core.date_arithmetic import add_months
from secretariat.features.association.rules.financial_years import FinancialYears

_END_OF_SEASON_MONTHS = 3

_EARLY_MONTHS = 6


def compute_agenda_years(years: FinancialYears, held_on: date) -> dict[str, str]:
    """Return the financial years of an assembly's reports (``past_year``), budget (``year``) and dues (``next_year``).

    An assembly reports on the last completed year. In the last three months of a season, such as June for a September
    season, it reports on the season that is ending, and votes both the budget and the dues of the next. So does
    an assembly held in December of a calendar year.
    """
    running = years.find(held_on)
    previous = years.find_previous(running)
    following = years.find_next(running)

    closing_months = 1 if running.ends_on.month == 12 else _END_OF_SEASON_MONTHS
    # Early in a short year, the accounts of the one before still await their approval.
    is_early = held_on < add_months(running.starts_on, _EARLY_MONTHS)
    if add_months(held_on, closing_months) > running.ends_on and not is_early:
        return {"past_year": running.label, "year": following.label, "next_year": following.label}
    return {"past_year": previous.label, "year": running.label, "next_year": following.label}
