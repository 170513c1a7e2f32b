"""Parse dates and amounts in the formats used by banks of any country."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from datetime import date
from functools import lru_cache

from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import UserError

DAY_FIRST = "dmy"
MONTH_FIRST = "mdy"

_YEAR_FIRST = re.compile(r"(?P<year>\d{4})[-/.](?P<month>\d{1,2})[-/.](?P<day>\d{1,2})(?:[ T].*)?")
_COMPACT = re.compile(r"(?P<year>(?:19|20)\d\d)(?P<month>\d\d)(?P<day>\d\d)(?:\d{4,6})?")
_YEAR_LAST = re.compile(r"(?P<first>\d{1,2})[-/. ](?P<second>\d{1,2})[-/.' ]{1,2}(?P<year>\d{4}|\d{2})(?:[ ,T]+\d.*)?")
_DAY_THEN_MONTH_NAME = re.compile(
    r"(?:[^\W\d_]+\.?,? +)?(?P<day>\d{1,2})(?:er|st|nd|rd|th)?[-/. ]*"
    r"(?P<month>[^\W\d_]{3,})\.?,?[-/. ]*(?P<year>\d{4}|\d{2})(?:[ ,]+\d+:.*)?"
)
_MONTH_NAME_THEN_DAY = re.compile(
    r"(?P<month>[^\W\d_]{3,})\.? +(?P<day>\d{1,2})(?:st|nd|rd|th)?,? +(?P<year>\d{4})(?:[ ,]+\d+:.*)?"
)
_BLANKS = {**dict.fromkeys(map(ord, " \t\u00a0\u2009\u202f\ufffd'’")), ord("−"): "-", ord("–"): "-"}
_UNIT = r"€|\$|£|euros?|eur|usd|gbp|chf|cad|f?\.?cfp|xpf|f"
_AMOUNT = re.compile(
    rf"(?P<outer_sign>[-+(]?)(?:{_UNIT})?(?P<inner_sign>[-+]?)(?P<figures>[\d.,]*\d[\d.,]*)"
    rf"(?:{_UNIT})?(?P<last_sign>[-+)]|dr|cr|db|d|c|)",
    re.IGNORECASE,
)
_SIMPLE_AMOUNT = re.compile(r"-?\d{1,12}[.,]\d\d", re.ASCII)
_NEGATIVE_SIGNS = frozenset(("-", "(", ")", "dr", "db", "d"))
_PIVOT = 60  # the last two-digit year that is read as 20…
_MAX_INTEGER_LENGTH = 15
"""Maximum length of an amount's integer part, thousands separators included."""
_UNORDERED_SPAN = 1_000_000


@lru_cache(maxsize=10_000)
def parse_date_cell(cell: str, order: str = DAY_FIRST) -> date | None:
    """Parse the date in a cell, ignoring any time; None if invalid.

    ``order`` selects day first or month first for numeric dates.
    """
    if match := _YEAR_FIRST.fullmatch(cell) or _COMPACT.fullmatch(cell):
        year, month, day = map(int, match.groups())
    elif match := _YEAR_LAST.fullmatch(cell):
        day, month, year = map(int, match.groups())
        if order == MONTH_FIRST:
            day, month = month, day
    elif match := _DAY_THEN_MONTH_NAME.fullmatch(cell):
        return _parse_with_month_name(match["day"], match["month"], _expand_year(int(match["year"])))
    elif match := _MONTH_NAME_THEN_DAY.fullmatch(cell):
        return _parse_with_month_name(match["day"], match["month"], int(match["year"]))
    else:
        return None

    try:
        return date(_expand_year(year), month, day)
    except ValueError:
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


def _expand_year(year: int) -> int:
    if year > 99:
        return year
    return year + (2000 if year <= _PIVOT else 1900)


def _parse_with_month_name(day: str, month: str, year: int) -> date | None:
    try:
        return parse_date(f"{day} {month} {year}", DateTense.EITHER, date(year, 12, 31), require_year=True)
    except (UserError, ValueError):
        return None


def parse_amount_cell(cell: str, mark: str = ",") -> int | None:
    """Parse an amount with a leading or trailing sign into hundredths; None if invalid.

    ``mark`` is the column's decimal mark.
    """
    if _SIMPLE_AMOUNT.fullmatch(cell) and cell[-3] == mark:
        return int(cell[:-3] + cell[-2:])

    match = _AMOUNT.fullmatch(cell.translate(_BLANKS))
    if match is None:
        return None

    figures = match["figures"]
    if "," in figures and "." in figures:
        mark = max(",.", key=figures.rfind)  # the last one is the decimal mark
    whole = figures
    decimals = ""
    if figures.count(mark) == 1:
        whole, _mark, decimals = figures.rpartition(mark)
    if len(decimals) > 2:
        decimals = decimals.rstrip("0")
    if len(decimals) > 2 or len(whole) > _MAX_INTEGER_LENGTH:
        return None

    amount = int(whole.replace(",", "").replace(".", "") or 0) * 100 + int(decimals.ljust(2, "0"))
    signs = {match["outer_sign"], match["inner_sign"], match["last_sign"].lower()}
    return -amount if _NEGATIVE_SIGNS & signs else amount


def detect_decimal_mark(cells: Iterable[str]) -> str:
    """Return the decimal mark of a column; « 60.000 » and « 1,500 » alone are read as integers."""
    thousands_mark = ""
    for cell in cells:
        match = _AMOUNT.fullmatch(cell.translate(_BLANKS))
        figures = match["figures"] if match else ""
        index = max(figures.rfind(","), figures.rfind("."))
        if index < 0:
            continue

        has_three_last_digits = len(figures[index + 1 :]) == 3
        is_mark = not has_three_last_digits or figures[0] == "0" or ("," in figures and "." in figures)
        if is_mark and figures.count(figures[index]) == 1:
            return figures[index]
        thousands_mark = figures[index]
    return "." if thousands_mark == "," else ","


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
