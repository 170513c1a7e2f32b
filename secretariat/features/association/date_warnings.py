"""Warn about dates that are in the past or implausibly far away."""

from __future__ import annotations

from datetime import date

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.working_days import holiday_name
from secretariat.features.association.rules import Territory


def format_date_warning(day: date, today: date, territory: Territory = Territory.METROPOLE) -> str:
    """Return a warning if the date is past or a public holiday, else an empty string."""
    if day < today:
        return _("{day} is past: check the date.", day=locale_formatting.format_long_date(day).capitalize())
    name = holiday_name(day, territory.value)
    if not name:
        return ""
    return _("{day} is a public holiday ({name}).", day=locale_formatting.format_long_date(day).capitalize(), name=name)


def check_upcoming_date(day: date, today: date, territory: Territory = Territory.METROPOLE) -> tuple[str, str] | None:
    """Check a date field: return ``("warning", message)`` for a past date or a holiday, else None."""
    warning = format_date_warning(day, today, territory)
    return ("warning", warning) if warning else None
