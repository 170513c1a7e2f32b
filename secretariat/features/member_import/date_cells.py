"""Parse the dates of an imported list, whole or partial."""

from __future__ import annotations

import re
from datetime import date, timedelta

from secretariat.core.date_arithmetic import add_months
from secretariat.core.date_parsing import DateTense, InvalidDateError, parse_date
from secretariat.core.i18n import N_
from secretariat.features.members.fields.importable_fields import (
    BY_KEY,
)

_NO_DATES = frozenset(
    (
        "0001-01-01",
        "0000-00-00",
        "00/00/0000",
        "01/01/0001",
        "-",
        "--",
        "/",
        "?",
        "??",
        "n/a",
        "na",
        "nc",
        "n.c.",
        "0/0/00",
    )
)

_YEAR = re.compile(r"(?:19|20)\d\d", re.ASCII)


# « mars 2013 »; Excel shows « janv-15 »
_MONTH = re.compile(r"(?P<month>[^\W\d_]{3,})\.?(?: (?P<year>(?:19|20)\d\d)|-(?P<short_year>\d\d))")

_NUMBERED_MONTH = re.compile(r"(?P<month>0?[1-9]|1[0-2])[/.-](?P<year>(?:19|20)\d\d)", re.ASCII)

_SERIAL_DATE_YEAR = 1905  # a spreadsheet reads « 2013 » in a date column as a day of 1905

_SERIAL_DATE_ORIGIN = date(1899, 12, 30)


def parse_date_cell(cell: str, tense: DateTense, today: date) -> date | None:
    """Return the date in a cell, or None for a text that stands for no date.

    Raises ``InvalidDateError`` for anything else, a year alone included.
    """
    if cell.lower() in _NO_DATES or cell.startswith(("0001-01-01", "0000-00-00")):
        return None
    if _YEAR.fullmatch(cell):
        raise InvalidDateError(N_("“{text}” is a year. Enter a full date, for example 05/11/2026."), text=cell)

    day = parse_date(cell, tense, today, require_year=True)
    if day.year == _SERIAL_DATE_YEAR and tense is DateTense.ENTRY:
        year = str((day - _SERIAL_DATE_ORIGIN).days)
        raise InvalidDateError(N_("“{text}” is a year. Enter a full date, for example 05/11/2026."), text=year)
    return day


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
