"""Try a cell as a date or an amount, to find out what the columns and rows of a statement are."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from datetime import date
from functools import lru_cache

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.formats.cell_readers import read_amount, read_date

DAY_FIRST = "dmy"
MONTH_FIRST = "mdy"

_YEAR_LAST = re.compile(r"(?P<first>\d{1,2})[-/. ](?P<second>\d{1,2})[-/.' ]{1,2}(?P<year>\d{4}|\d{2})(?:[ ,T]+\d.*)?")
_DATE_START = re.compile(r"(?:[^\W\d_]+\.?,? +)?\d")
_NUMBER = re.compile(r"(?!(?:19|20)\d{6})\d+(?:[.,]\d+)?")  # but not « 20260905 »
_FULL_YEAR = re.compile(r"\d{4}")
_LAST_SHORT_YEAR_DAY = date(2060, 12, 31)  # later two-digit years are read as 19…
_LAST_DAY = date(2299, 12, 31)  # a mistyped year is still a date, so that the import refuses the file and names it
_UNORDERED_SPAN = 1_000_000


@lru_cache(maxsize=10_000)
def parse_date_cell(cell: str, order: str = DAY_FIRST) -> date | None:
    """Return the date in a cell that can be nothing else, so neither « 46270 » nor « 5/9 »; None otherwise.

    ``order`` selects day first or month first for numeric dates.
    """
    if not _DATE_START.match(cell) or _NUMBER.fullmatch(cell):
        return None
    last_day = _LAST_DAY if _FULL_YEAR.search(cell) else _LAST_SHORT_YEAR_DAY
    try:
        return read_date(cell, last_day, DateTense.ORIGIN, is_month_first=order == MONTH_FIRST, require_year=True)
    except UserError:
        return None


def is_date_cell(cell: str) -> bool:
    """Return whether a cell is a valid date, read day first or month first."""
    return bool(parse_date_cell(cell) or parse_date_cell(cell, MONTH_FIRST))


def detect_date_order(cells: Sequence[str], *, is_french: bool) -> str:
    """Return ``DAY_FIRST`` or ``MONTH_FIRST`` for a column of dates; empty if ambiguous.

    A number above twelve settles it. Otherwise the dates are expected to be sorted and close together.
    """
    pairs = {(int(match["first"]), int(match["second"])) for cell in cells if (match := _YEAR_LAST.fullmatch(cell))}
    if any(first > 12 for first, _second in pairs) or all(first == second for first, second in pairs):
        return DAY_FIRST
    if any(second > 12 for _first, second in pairs):
        return MONTH_FIRST

    by_day = _compute_span(cells, DAY_FIRST)
    by_month = _compute_span(cells, MONTH_FIRST)
    if is_french:
        return "" if len(pairs) > 2 and by_month < by_day else DAY_FIRST
    if len(pairs) > 3 and _UNORDERED_SPAN in (by_day, by_month) and by_day != by_month:
        return DAY_FIRST if by_month == _UNORDERED_SPAN else MONTH_FIRST
    return ""


def _compute_span(cells: Sequence[str], order: str) -> int:
    """Return the days between the first and last date of a column, or ``_UNORDERED_SPAN`` if they are unsorted."""
    days = [day for cell in cells if (day := parse_date_cell(cell, order))]
    is_sorted = sorted(days) in (list(days), list(reversed(days)))
    return abs((days[-1] - days[0]).days) if days and is_sorted else _UNORDERED_SPAN


def parse_amount_cell(cell: str, mark: str = "") -> int | None:
    """Return the amount in a cell in hundredths; None if it has none. ``mark`` is the column's decimal mark."""
    # No bank writes three decimals, so « 1,500 » alone is a whole number.
    mark = mark or ("." if "," in cell else ",")
    try:
        amount = read_amount(cell, mark)
    except UserError:
        return None
    return None if amount is None else int(amount * 100)


def get_cell(cells: Sequence[str], index: int | None) -> str:
    """Return a row's cell, or an empty string if ``index`` is None or out of range."""
    return cells[index] if index is not None and index < len(cells) else ""


def join_distinct_texts(parts: Iterable[str]) -> str:
    """Join texts on one line, dropping any that is contained in another."""
    texts = [text for part in parts if part and (text := " ".join(part.split()))]
    if len(texts) < 2:
        return "".join(texts)

    distinct: list[str] = []
    for text in texts:
        if not any(text in earlier for earlier in distinct):
            distinct = [earlier for earlier in distinct if earlier not in text]
            distinct.append(text)
    return " ".join(distinct)
