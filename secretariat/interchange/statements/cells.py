"""Days and amounts as banks write them, in whatever country."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from datetime import date
from functools import lru_cache

from secretariat.base.dates import Tense, parse_date
from secretariat.base.errors import Refusal

DAY_FIRST, MONTH_FIRST = "dmy", "mdy"

_YEAR_BEFORE = re.compile(r"(\d{4})[-/.](\d{1,2})[-/.](\d{1,2})(?:[ T].*)?")
_COMPACT = re.compile(r"((?:19|20)\d\d)(\d\d)(\d\d)(?:\d{4,6})?")
_YEAR_BEHIND = re.compile(r"(\d{1,2})[-/. ](\d{1,2})[-/.' ]{1,2}(\d{4}|\d{2})(?:[ ,T]+\d.*)?")
_DAY_AND_WORD = re.compile(
    r"(?:[^\W\d_]+\.?,? +)?(\d{1,2})(?:er|st|nd|rd|th)?[-/. ]*([^\W\d_]{3,})\.?,?[-/. ]*(\d{4}|\d{2})(?:[ ,]+\d+:.*)?"
)
_WORD_AND_DAY = re.compile(r"([^\W\d_]{3,})\.? +(\d{1,2})(?:st|nd|rd|th)?,? +(\d{4})(?:[ ,]+\d+:.*)?")
_BLANKS = {**dict.fromkeys(map(ord, " \t\u00a0\u2009\u202f\ufffd'’")), ord("−"): "-", ord("–"): "-"}
_UNIT = r"€|\$|£|euros?|eur|usd|gbp|chf|cad|f?\.?cfp|xpf|f"
_AMOUNT = re.compile(rf"([-+(]?)(?:{_UNIT})?([-+]?)([\d.,]*\d[\d.,]*)(?:{_UNIT})?([-+)]|dr|cr|db|d|c|)", re.IGNORECASE)
_USUAL = re.compile(r"-?\d{1,12}[.,]\d\d", re.ASCII)
_OWED = frozenset(("-", "(", ")", "dr", "db", "d"))
_PIVOT = 60
_LONGEST = 15
"""Of an amount before its decimals: with the signs between its thousands, more than any account holds."""
_ENDLESS = 1_000_000


@lru_cache(maxsize=10_000)
def day_of(cell: str, order: str = DAY_FIRST) -> date | None:
    """The day of a cell, an hour behind it or not; ``order`` tells what comes first where both are figures."""
    if found := _YEAR_BEFORE.fullmatch(cell) or _COMPACT.fullmatch(cell):
        year, month, day = map(int, found.groups())
    elif found := _YEAR_BEHIND.fullmatch(cell):
        day, month, year = map(int, found.groups())
        if order == MONTH_FIRST:
            day, month = month, day
    elif found := _DAY_AND_WORD.fullmatch(cell):
        return _worded(found[1], found[2], _whole(int(found[3])))
    elif found := _WORD_AND_DAY.fullmatch(cell):
        return _worded(found[2], found[1], int(found[3]))
    else:
        return None
    try:
        return date(_whole(year), month, day)
    except ValueError:
        return None


def is_day(cell: str) -> bool:
    """Whether a cell is a day in one order or the other."""
    return bool(day_of(cell) or day_of(cell, MONTH_FIRST))


def order_of(cells: Sequence[str], *, is_french: bool) -> str:
    """Which comes first in a column of days, the day or the month; an empty text when both may be.

    A figure above twelve proves it. Else the days of a statement follow each other, and close to each other: what would
    run better the other way round is doubted.
    """
    pairs = {(int(found[1]), int(found[2])) for cell in cells if (found := _YEAR_BEHIND.fullmatch(cell))}
    if any(first > 12 for first, _second in pairs) or all(first == second for first, second in pairs):
        return DAY_FIRST
    if any(second > 12 for _first, second in pairs):
        return MONTH_FIRST
    orders = (DAY_FIRST, MONTH_FIRST)
    by_day, by_month = (_span([day for cell in cells if (day := day_of(cell, order))]) for order in orders)
    if is_french:
        return "" if len(pairs) > 2 and by_month < by_day else DAY_FIRST
    if len(pairs) > 3 and _ENDLESS in (by_day, by_month) and by_day != by_month:
        return DAY_FIRST if by_month == _ENDLESS else MONTH_FIRST
    return ""


def _span(days: Sequence[date]) -> int:
    """How many days lie between the first and the last one; no end of them when they go back and forth."""
    is_running = sorted(days) in (list(days), list(reversed(days)))
    return abs((days[-1] - days[0]).days) if days and is_running else _ENDLESS


def _whole(year: int) -> int:
    return year if year > 99 else year + (2000 if year <= _PIVOT else 1900)


def _worded(day: str, month: str, year: int) -> date | None:
    try:
        return parse_date(f"{day} {month} {year}", Tense.EITHER, date(year, 12, 31), is_whole=True)
    except (Refusal, ValueError):
        return None


def amount_of(cell: str, mark: str = ",") -> int | None:
    """The hundredths of an amount, its sign before or behind it; ``mark`` stands before the decimals of its column."""
    if _USUAL.fullmatch(cell) and cell[-3] == mark:
        return int(cell[:-3] + cell[-2:])
    found = _AMOUNT.fullmatch(cell.translate(_BLANKS))
    if found is None:
        return None
    figures = found[3]
    if "," in figures and "." in figures:
        mark = max(",.", key=figures.rfind)
    whole, _mark, decimals = figures.rpartition(mark) if figures.count(mark) == 1 else (figures, "", "")
    decimals = decimals.rstrip("0") if len(decimals) > 2 else decimals
    if len(decimals) > 2 or len(whole) > _LONGEST:
        return None
    amount = int(whole.replace(",", "").replace(".", "") or 0) * 100 + int(decimals.ljust(2, "0"))
    return -amount if _OWED & {found[1], found[2], found[4].lower()} else amount


def mark_of(cells: Iterable[str]) -> str:
    """What stands before the decimals of a column; « 60.000 » and « 1,500 » alone are whole numbers."""
    between = ""
    for cell in cells:
        found = _AMOUNT.fullmatch(cell.translate(_BLANKS))
        figures = found[3] if found else ""
        at = max(figures.rfind(","), figures.rfind("."))
        if at < 0:
            continue
        is_mark = len(figures) - at != 4 or figures[0] == "0" or ("," in figures and "." in figures)
        if is_mark and figures.count(figures[at]) == 1:
            return figures[at]
        between = figures[at]
    return "." if between == "," else ","


def cell_at(cells: Sequence[str], at: int | None) -> str:
    """An empty text where there is no such column, or the row stops before it."""
    return cells[at] if at is not None and at < len(cells) else ""


def joined(parts: Iterable[str]) -> str:
    """Texts on one line, none of which says again what another one says."""
    texts = [text for part in parts if part and (text := " ".join(part.split()))]
    if len(texts) < 2:
        return "".join(texts)
    kept: list[str] = []
    for text in texts:
        if not any(text in each for each in kept):
            kept = [each for each in kept if each not in text]
            kept.append(text)
    return " ".join(kept)
