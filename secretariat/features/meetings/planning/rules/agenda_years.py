"""Choose the years that the titles of an assembly's usual agenda name."""

from __future__ import annotations

import re
from datetime import date

from secretariat.core.date_arithmetic import add_months
from secretariat.features.association.rules.financial_years import FinancialYears

_END_OF_SEASON_MONTHS = 3

_DOUBTFUL_MONTHS = 4

_EARLY_MONTHS = 6

_YEAR = re.compile(r"\b(?P<year>20\d\d)((?P<dash>[-–/])(?P<end>\d\d))?\b(?!\s*(€|euro))")


def compute_agenda_years(years: FinancialYears, held_on: date) -> dict[str, str]:
    """Return the financial years of an assembly's reports (``past_year``), budget (``year``) and dues (``next_year``).

    An assembly reports on the last completed year. In the last three months of a season, such as June for a September
    season, it reports on the season that is ending, and votes both the budget and the dues of the next. So does
    an assembly held in December of a calendar year. In the rest of the last four months, it may report on either, so
    the years of the reports and of the budget are empty.
    """
    running = years.find(held_on)
    previous = years.find_previous(running)
    following = years.find_next(running)

    closing_months = 1 if running.ends_on.month == 12 else _END_OF_SEASON_MONTHS
    # Early in a short year, the accounts of the one before still await their approval.
    is_early = held_on < add_months(running.starts_on, _EARLY_MONTHS)
    if is_early or add_months(held_on, _DOUBTFUL_MONTHS) <= running.ends_on:
        return {"past_year": previous.label, "year": running.label, "next_year": following.label}
    if add_months(held_on, closing_months) > running.ends_on:
        return {"past_year": running.label, "year": following.label, "next_year": following.label}
    return {"past_year": "", "year": "", "next_year": following.label}


def move_years(title: str, last_held_on: date, held_on: date) -> str:
    """Move the years in a title, such as « 2026 » or « 2026-27 », by the years between two meetings.

    January's board follows December's by less than half a year, so its titles stay as they were.
    """
    shift = round((held_on - last_held_on).days / 365)

    def move(match: re.Match[str]) -> str:
        end = f"{match['dash']}{int(match['end']) + shift:02d}" if match["end"] else ""
        return f"{int(match['year']) + shift}{end}"

    return _YEAR.sub(move, title)
