"""Compute public holidays and working days."""

from __future__ import annotations

from datetime import date, timedelta
from functools import lru_cache

from secretariat.core.i18n import _, get_language
from secretariat.core.postcode_lookup import Territory

# Fixed holidays as (month, day); then the days from Easter to Easter Monday, Ascension and Whit Monday.
_HOLIDAYS = ((1, 1), (5, 1), (5, 8), (7, 14), (8, 15), (11, 1), (11, 11), (12, 25))
_AFTER_EASTER = (1, 39, 50)


@lru_cache(maxsize=64)
def compute_public_holidays(territory: Territory, year: int) -> frozenset[date]:
    """Return a calendar year's public holidays, including 24 September in New Caledonia.

    Excludes the extra holidays of Alsace-Moselle.
    """
    fixed = (*_HOLIDAYS, (9, 24)) if territory == "caledonie" else _HOLIDAYS
    easter = _compute_easter(year)
    fixed_days = [date(year, month, day) for month, day in fixed]
    movable_days = [easter + timedelta(days=days) for days in _AFTER_EASTER]
    return frozenset(fixed_days + movable_days)


def compute_local_holidays(postcode: str, year: int) -> dict[date, str]:
    """Return, by date, the names of Alsace-Moselle's two extra holidays in a calendar year; empty elsewhere."""
    if len(postcode) != 5 or postcode[:2] not in ("57", "67", "68"):
        return {}
    return {_compute_easter(year) - timedelta(days=2): _("Good Friday"), date(year, 12, 26): _("Saint Stephen's Day")}


def _compute_easter(year: int) -> date:
    """Compute Easter Sunday with Butcher's algorithm."""
    century = year // 100
    golden = year % 19
    moon = (19 * golden + century - century // 4 - (century - (century + 8) // 25 + 1) // 3 + 15) % 30
    week = (32 + 2 * (century % 4) + 2 * (year % 100 // 4) - moon - year % 4) % 7
    month, day = divmod(moon + week - 7 * ((golden + 11 * moon + 22 * week) // 451) + 114, 31)
    return date(year, month, day + 1)


def holiday_name(date: date, territory: Territory = "metropole") -> str:
    """Return the translated name of the public holiday on a date, or an empty string."""
    if date not in compute_public_holidays(territory, date.year):
        return ""
    return _holiday_names(territory, date.year, get_language()).get(date, "")


@lru_cache(maxsize=64)
def _holiday_names(territory: Territory, year: int, code: str) -> dict[date, str]:
    import holidays

    subdivision = "NC" if territory == "caledonie" else None
    return dict(holidays.France(years=year, subdiv=subdivision, language="fr" if code == "fr" else "en_US"))


def is_working_day(date: date, territory: Territory = "metropole") -> bool:
    """Return whether a date is a weekday and not a public holiday, so that a legal deadline may end on it."""
    return date.weekday() < 5 and date not in compute_public_holidays(territory, date.year)


def previous_working_day(date: date, territory: Territory = "metropole") -> date:
    """Return the last working day on or before a date."""
    while not is_working_day(date, territory):
        date -= timedelta(days=1)
    return date


def next_working_day(date: date, territory: Territory = "metropole") -> date:
    """Return the first working day on or after a date."""
    while not is_working_day(date, territory):
        date += timedelta(days=1)
    return date
