"""Read an amount, a count or a date from a cell of any imported file.

The column decides which reader applies. Each returns None for an empty cell and raises a ``UserError`` for an
unreadable one, so that ``#REF!`` is never taken for nothing.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from datetime import date, timedelta
from decimal import ROUND_HALF_UP, Decimal

from secretariat.core.date_parsing import DateTense, InvalidDateError, parse_date
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.money import HUNDREDTH, InvalidAmountError

_DASHES = re.compile(r"(?:[-–—/]+ ?€?)?")  # « - € » is how Excel's accounting format shows zero
_NO_DATES = frozenset(("00/00/0000", "01/01/0001", "0/0/00", "?", "??", "n/a", "na", "nc", "n.c."))

# A no-break space that an export could not encode comes as the replacement character.
_PLAIN_SIGNS = str.maketrans("−–’\ufffd", "--' ")
_UNIT = r"(?:€|\$|£|euros?|eur|usd|gbp|chf|cad|(?:f\.? ?)?cfp|xpf|f)"
_PLAIN_AMOUNT = re.compile(r"-?\d{1,12}(?:[.,]\d\d?)?", re.ASCII)
_AMOUNT = re.compile(
    rf"(?P<outer_sign>[-+(]?) ?{_UNIT}? ?(?P<inner_sign>[-+]?) ?(?P<figures>[.,]?\d(?:[\d.,' ]*\d)?)[.,]?"
    rf" ?{_UNIT}? ?(?P<last_sign>[-+)]|dr|cr|db|d|c|)",
    re.ASCII,
)
_UNIT_AS_MARK = re.compile(r"(?<=\d) ?(?:€|euros?) ?(?=\d\d$)")  # « 60€50 »
_HANDWRITTEN_ZEROS = re.compile(r"(?<=\d)[.,] ?-+")  # « 12,- »
_WHOLE = r"\d{1,12}|[1-9]\d{0,2}(?P<separator>[ .,'])\d{3}(?:(?P=separator)\d{3}){0,2}"
_WHOLE_PART = re.compile(rf"0*(?:{_WHOLE})", re.ASCII)
_NEGATIVE_SIGNS = frozenset(("-", "(", "dr", "db", "d"))

_COUNT = re.compile(
    rf"\+? ?(?P<whole>{_WHOLE})(?:[.,]00?)? ?"
    r"(?:pers\.?|voix|(?:personne|place|accompagnant|invit[ée]|adulte|enfant|salari[ée])s?)?",
    re.ASCII,
)

_YEAR = re.compile(r"(?:19|20)\d\d", re.ASCII)
_SERIAL_DATE = re.compile(r"(?P<days>[1-9]\d{4})(?:[.,]\d+)?", re.ASCII)
_SERIAL_ORIGIN = date(1899, 12, 30)
_SERIAL_YEAR = 1905  # a spreadsheet reads « 2013 » in a column of dates as a day of 1905
_TIME = re.compile(r"(?:,? +(?:à |at |- )?|(?<=\d)t)\d{1,2}[:h]\d\d(?!\d).*|(?<=^\d{8})\d{4}(?:\d\d)?$")
_NUMERIC_DATE = re.compile(r"(?P<first>\d{1,2})[-/. ](?P<second>\d{1,2})(?:[-/.' ]{1,2}(?P<year>\d{4}|\d\d))?")
_MONTH_NAME_FIRST = re.compile(r"(?P<month>[^\W\d_]{3,})\.? (?P<day>\d{1,2})(?:st|nd|rd|th)?,? (?P<year>\d{4})")
_WITHOUT_YEAR = re.compile(r"(?:[^\W\d_]+\.? )*\d{1,2}(?:/\d{1,2}|(?: ?er)?[-/ ]?[^\W\d_]{3,}\.?)")


class InvalidCountError(UserError):
    """Raised when a cell does not hold a whole number."""


def is_empty_cell(cell: str) -> bool:
    """Return whether a cell is blank or holds only a dash."""
    return bool(_DASHES.fullmatch(_clean(cell)))


def read_amount(cell: str, decimal_mark: str = "") -> Decimal | None:
    """Return the signed amount in a cell, with two decimals; None for an empty cell or a dash.

    Reads « 1 250 », « 1.250,50 € », « 60€50 », « (12.00) » and « 12,- », and rounds what a formula leaves.
    ``decimal_mark`` is the column's, from ``detect_decimal_mark``; without it, « 1,250 » is ambiguous.
    Raises ``InvalidAmountError``.
    """
    if _PLAIN_AMOUNT.fullmatch(cell):
        return Decimal(cell.replace(",", ".")).quantize(HUNDREDTH) + 0  # adding zero drops the sign of « -0 »
    if is_empty_cell(cell):
        return None

    match = _match_amount(cell)
    amount = _parse_figures(match["figures"], decimal_mark) if match else None
    if match is None or amount is None or (match["outer_sign"] == "(") != (match["last_sign"] == ")"):
        raise InvalidAmountError(
            N_("“{text}” is not an amount: type for example {example}."), text=cell, example="1250,50"
        )
    return -amount if _NEGATIVE_SIGNS.intersection(match.group("outer_sign", "inner_sign", "last_sign")) else amount


def detect_decimal_mark(cells: Iterable[str]) -> str:
    """Return the decimal mark of a column of amounts; empty if no cell shows it, as in « 60 » and « 1,500 »."""
    for cell in cells:
        if (match := _match_amount(cell)) and (mark := _find_decimal_mark(match["figures"])):
            return mark
    return ""


def read_count(cell: str) -> int | None:
    """Return the whole number in a cell such as « 1 250 », « 8.0 » or « 2 personnes »; None if empty or a dash.

    Raises ``InvalidCountError``.
    """
    text = _clean(cell)
    if _DASHES.fullmatch(text):
        return None

    match = _COUNT.fullmatch(text)
    # « 1,125 » is as likely a fraction.
    if match is None or match["separator"] == ",":
        raise InvalidCountError(N_("“{text}” is not a whole number."), text=cell)
    return int(re.sub(r"\D", "", match["whole"]))


def read_date(
    cell: str,
    today: date,
    tense: DateTense = DateTense.PAST,
    *,
    season_end: date | None = None,
    is_month_first: bool = False,
    require_year: bool = False,
) -> date | None:
    """Return the date in a cell, without its time; None for an empty cell or one that says « no date ».

    Reads what a form does, and a spreadsheet's five-digit numbers. « 5 sept. » is the last such day that is after
    neither ``today`` nor ``season_end``. ``tense`` gives the century and rejects implausible dates.
    Raises ``InvalidDateError``, also for a year alone.
    """
    text = _clean(cell)
    if _DASHES.fullmatch(text) or text in _NO_DATES or text.startswith(("0001-01-01", "0000-00-00")):
        return None
    if _YEAR.fullmatch(text):
        raise _build_year_error(text)

    text = _put_day_first(_TIME.sub("", text), is_month_first)
    if not require_year and _WITHOUT_YEAR.fullmatch(text):
        return _find_last_such_day(text, min(today, season_end or today), cell)

    day = _parse_full_date(text, tense, today, cell)
    if day.year == _SERIAL_YEAR and tense is DateTense.ENTRY:
        raise _build_year_error(str((day - _SERIAL_ORIGIN).days))
    return day


def _clean(cell: str) -> str:
    return " ".join(cell.translate(_PLAIN_SIGNS).lower().split())


def _match_amount(cell: str) -> re.Match[str] | None:
    return _AMOUNT.fullmatch(_HANDWRITTEN_ZEROS.sub("", _UNIT_AS_MARK.sub(",", _clean(cell))))


def _find_decimal_mark(figures: str) -> str:
    """Return the last comma or point of a number, unless it could separate thousands."""
    mark = max(",.", key=figures.rfind)
    is_grouped = _WHOLE_PART.fullmatch(figures) and not figures.startswith("0")
    return mark if figures.count(mark) == 1 and not is_grouped else ""


def _parse_figures(figures: str, column_mark: str) -> Decimal | None:
    mark = _find_decimal_mark(figures)
    if not mark and column_mark and figures.count(column_mark) == 1:
        mark = column_mark
    if not mark and not column_mark and figures.count(",") == 1:
        return None

    whole = figures
    decimals = "0"
    if mark:
        whole, _mark, decimals = figures.partition(mark)
    # A bank writes « -,109.59 ».
    if not _WHOLE_PART.fullmatch(whole.removeprefix(",") or "0") or not decimals.isdecimal():
        return None
    digits = re.sub(r"\D", "", whole)
    return Decimal(f"{digits}.{decimals}").quantize(HUNDREDTH, ROUND_HALF_UP)


def _put_day_first(text: str, is_month_first: bool) -> str:
    if match := _SERIAL_DATE.fullmatch(text):
        return f"{_SERIAL_ORIGIN + timedelta(days=int(match['days'])):%d/%m/%Y}"
    if match := _MONTH_NAME_FIRST.fullmatch(text):
        return " ".join(match.group("day", "month", "year"))
    if match := _NUMERIC_DATE.fullmatch(text):
        order = ("second", "first", "year") if is_month_first else ("first", "second", "year")
        return "/".join(filter(None, match.group(*order)))
    return text


def _find_last_such_day(text: str, latest: date, cell: str) -> date:
    try:
        return _parse_full_date(f"{text} {latest.year}", DateTense.PAST, latest, cell)
    except InvalidDateError:
        return _parse_full_date(f"{text} {latest.year - 1}", DateTense.PAST, latest, cell)


def _parse_full_date(text: str, tense: DateTense, today: date, cell: str) -> date:
    try:
        return parse_date(text, tense, today, require_year=True)
    except InvalidDateError as error:
        # The message quotes what the file says, so that it can be searched for.
        if "text" in error.values:
            raise InvalidDateError(error.message, text=cell) from None
        raise


def _build_year_error(year: str) -> InvalidDateError:
    return InvalidDateError(N_("“{text}” is a year. Enter a full date, for example 05/11/2026."), text=year)
