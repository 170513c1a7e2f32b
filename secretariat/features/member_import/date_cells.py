"""Parse the dates of an imported list that have only a year, or a month and a year."""

from __future__ import annotations

import re
from datetime import date, timedelta

from secretariat.core.date_arithmetic import add_months
from secretariat.core.date_parsing import InvalidDateError, parse_date
from secretariat.features.members.fields.importable_fields import (
    BY_KEY,
)

_YEAR = re.compile(r"(?:19|20)\d\d", re.ASCII)


# « mars 2013 »; Excel shows « janv-15 »
_MONTH = re.compile(r"(?P<month>[^\W\d_]{3,})\.?(?: (?P<year>(?:19|20)\d\d)|-(?P<short_year>\d\d))")

_NUMBERED_MONTH = re.compile(r"(?P<month>0?[1-9]|1[0-2])[/.-](?P<year>(?:19|20)\d\d)", re.ASCII)


def parse_partial_date(key: str, cell: str, today: date) -> date | None:
    """Return the date that a year, or a month and year, stands for in the field ``key``, or None."""
    field = BY_KEY[key]
    if field.day is None or field.tense is None:
        return None
    if _YEAR.fullmatch(cell):
        return date(int(cell), *field.day)

    match = _MONTH.fullmatch(cell) or _NUMBERED_MONTH.fullmatch(cell)
    if match is None:
        return None
    if match["year"]:
        year = int(match["year"])
    else:  # the latest year with these two digits that is not in the future
        year = today.year - (today.year - int(match["short_year"])) % 100

    try:
        first = parse_date(f"1 {match['month']} {year}", field.tense, today, require_year=True)
    except InvalidDateError:
        return None
    means_first_day = field.day == (1, 1)
    return first if means_first_day else add_months(first, 1) - timedelta(days=1)
