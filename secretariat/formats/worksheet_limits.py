"""Fit the values, columns, rows and name of an exported table to what a spreadsheet holds."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import date, datetime
from decimal import Decimal

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.formats.workbook_values import format_yes_no

Value = str | int | Decimal | date | bool | None
"""What a cell of an exported table can hold."""

ROW_LIMIT = 1_048_575
"""Maximum number of rows below the headers."""

_MIN_WIDTH = 8  # in characters

_MAX_WIDTH = 60

_MAX_NAME_LENGTH = 31

_EXACT_DIGITS = 15


# Excel believes that 1900 was a leap year: earlier dates have no number of their own.
_FIRST_TYPED_DATE = date(1900, 3, 1)

_NAME_TRIM_CHARS = " '\xa0\u202f"

_FORBIDDEN_IN_NAME = re.compile(r"[\[\]:*?/\\\x00-\x1f]")


class TooManyRowsError(UserError):
    """Raised when a list does not fit into one sheet."""


def is_representable(value: int | Decimal | date) -> bool:
    """Return whether a spreadsheet number or date holds the value exactly; otherwise text is written."""
    if isinstance(value, date):
        return (value.date() if isinstance(value, datetime) else value) >= _FIRST_TYPED_DATE
    if isinstance(value, int):
        return abs(value) < 10**_EXACT_DIGITS
    if not value.is_finite():
        return False
    _sign, digits, exponent = value.normalize().as_tuple()
    return len(digits) <= _EXACT_DIGITS and isinstance(exponent, int) and -_EXACT_DIGITS < exponent < _EXACT_DIGITS


def format_cell_text(value: Value) -> str:
    """Format a value as the French text that its cell shows."""
    if isinstance(value, str):
        return value
    if isinstance(value, bool):
        return format_yes_no(value)
    if isinstance(value, date):
        day = f"{value.day:02}/{value.month:02}/{value.year:04}"
        return f"{day} {value:%H:%M}" if isinstance(value, datetime) else day
    return format(value, "f").replace(".", ",") if isinstance(value, Decimal) else str(value)


def compute_column_widths(headers: Sequence[str], sample: Sequence[Sequence[Value]]) -> list[int]:
    """Return the width of each column in characters, from its header and the ``sample`` rows."""
    widths = [len(header) + 4 for header in headers]
    for row in sample:
        for column, value in enumerate(row[: len(widths)]):
            if value is not None:
                longest = max((len(line) for line in format_cell_text(value).split("\n")), default=0) + 2
                widths[column] = max(widths[column], longest)
    return [min(max(width, _MIN_WIDTH), _MAX_WIDTH) for width in widths]


def check_row_number(line: int) -> None:
    """Raise ``TooManyRowsError`` if a sheet has no room for the row of this number below its headers."""
    if line > ROW_LIMIT:
        raise TooManyRowsError(
            N_("This list is too long for one sheet ({limit} rows): export it as CSV."), limit=ROW_LIMIT
        )


def clean_worksheet_name(title: str) -> str:
    """Return a title as a name that Excel accepts for a sheet."""
    name = _FORBIDDEN_IN_NAME.sub(" ", title).strip(_NAME_TRIM_CHARS)[:_MAX_NAME_LENGTH].strip(_NAME_TRIM_CHARS)
    return name if name and name.casefold() != "history" else _("List")
