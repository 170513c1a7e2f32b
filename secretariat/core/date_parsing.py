"""Parse the dates and times that users enter."""

from __future__ import annotations

import enum
import re
from collections.abc import Sequence
from datetime import date, time, timedelta

from secretariat.core.date_arithmetic import add_months
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import normalize

# A year outside this range is a typo, and date arithmetic on it could overflow.
FIRST_DAY = date(1800, 1, 1)
LAST_DAY = date(2200, 12, 31)
_YEARS_AHEAD = 20


class DateTense(enum.Enum):
    """State whether an entered date is past or future, to infer a missing year and reject implausible dates.

    Each value is ``(days ahead without a year, days ahead with a two-digit year, maximum years back)``. There is a
    two-week margin, so that « 20/12 » entered on the 18th for a payment is questioned rather than read as last year.
    """

    PAST = (14, 14, 90)
    """For payments and signatures: future dates are rejected."""
    ORIGIN = (14, 14, 400)
    """For births, company foundations and admissions: like ``PAST``, but centuries back are allowed."""
    COMING = (365 - 14, 20 * 365, 90)
    """For events, deadlines and meetings; a past date is accepted if complete."""
    MEETING = (365 - 92, 20 * 365, 90)
    """For a meeting that is planned or typed up afterwards: like ``COMING``, but three months back need no year."""
    EITHER = (182, 5 * 365, 90)
    """For effective dates: the nearest matching date is used."""
    ENTRY = (182, 5 * 365, 400)
    """For joining dates and rule adoptions: like ``EITHER``, but centuries back are allowed."""

    def __init__(self, days_ahead_without_year: int, days_ahead_with_short_year: int, max_years_back: int) -> None:
        self.days_ahead_without_year = days_ahead_without_year
        self.days_ahead_with_short_year = days_ahead_with_short_year
        self.max_years_back = max_years_back

    @property
    def is_past(self) -> bool:
        """Return whether future dates are rejected."""
        return self in (DateTense.PAST, DateTense.ORIGIN)


class InvalidDateError(UserError):
    """Raised when a text is not a valid or plausible date."""


class InvalidTimeError(UserError):
    """Raised when a text is not a valid time of day."""


_NAMED_DAYS = {
    "hier": -1,
    "yesterday": -1,
    "aujourd'hui": 0,
    "aujourdhui": 0,
    "today": 0,
    "demain": 1,
    "tomorrow": 1,
}

_MONTH_NAMES = (
    ("janvier", "january"),
    ("fevrier", "february"),
    ("mars", "march"),
    ("avril", "april"),
    ("mai", "may"),
    ("juin", "june"),
    ("juillet", "july"),
    ("aout", "august"),
    ("septembre", "september"),
    ("octobre", "october"),
    ("novembre", "november"),
    ("decembre", "december"),
)

_WEEKDAY_NAMES = (
    ("lundi", "monday"),
    ("mardi", "tuesday"),
    ("mercredi", "wednesday"),
    ("jeudi", "thursday"),
    ("vendredi", "friday"),
    ("samedi", "saturday"),
    ("dimanche", "sunday"),
)

_USUAL = re.compile(r"(\d\d)/(\d\d)/(\d{4})", re.ASCII)
_ISO = re.compile(r"(?P<year>\d{4})[-/.](?P<month>\d{1,2})[-/.](?P<day>\d{1,2})", re.ASCII)
# Read day first, these eight digits would give a year before 1300.
_COMPACT_ISO = re.compile(r"(?P<year>(?:19|20)\d\d)(?P<month>0[1-9]|1[0-2])(?P<day>\d\d)", re.ASCII)
_NUMERIC = re.compile(r"(?P<day>\d{1,2})[-/. ](?P<month>\d{1,2})(?:[-/. ](?P<year>\d{4}|\d{2}))?", re.ASCII)
_COMPACT = re.compile(r"(?P<day>\d{2})(?P<month>\d{2})(?P<year>\d{4}|\d{2})?", re.ASCII)
_WEEKDAY_BEFORE = re.compile(r"(?:le )?(?P<weekday>[a-z]{2,})\.?[ ,]+(?=\d)", re.ASCII)
_WEEKDAY_ALONE = re.compile(r"(?:ce )?(?P<weekday>[a-z]{5,})(?: (?P<qualifier>prochain|dernier))?", re.ASCII)
_WORDED = re.compile(
    r"(?:[a-z]+\.?[ ,]+)?(?P<day>\d{1,2})(?: ?er|st|nd|rd|th)?"
    r"[ /-]*(?P<month>[a-z]{3,})\.?,?(?:[ /-]*(?P<year>\d{4}|\d{2}))?",
    re.ASCII,
)
_TRAILING_TIME = re.compile(r"(?:[ t]+| a )\d{1,2}[:h]\d{2}(?::\d{2}(?:\.\d+)?)?(?:z|[+-]\d\d:?\d\d)?$", re.ASCII)
_SEPARATED_TIME = re.compile(r"(?P<hour>\d{1,2})(?:(?:h|:|\.|heures?)(?P<minute>\d{2})?(?:min|mn|:00)?)?", re.ASCII)
_COMPACT_TIME = re.compile(r"(?P<hour>\d{1,2})(?P<minute>\d{2})", re.ASCII)


def parse_date(text: str, tense: DateTense, today: date, *, require_year: bool = False) -> date:
    """Parse a date such as ``5/11/26``, ``05112026``, ``0511``, ``2026-11-05``, ``5 nov 26`` or ``hier``.

    The day precedes the month. ``tense`` supplies a missing year or century and rejects implausible dates (1926, 2062).
    A leading weekday must agree with the date; a trailing time is ignored. ``require_year`` rejects dates relative to
    today, such as ``0511`` or ``lundi``. Raises ``InvalidDateError``.
    """
    day = _parse_date_text(text, tense, today, require_year=require_year)

    if tense.is_past and day > today:
        raise InvalidDateError(N_("{day} is in the future. Enter a past date."), day=_format_date(day))
    if day < add_months(today, -12 * tense.max_years_back):
        raise InvalidDateError(N_("{day} is more than 90 years ago: check the year."), day=_format_date(day))

    if tense is not DateTense.COMING:
        check_not_far_future(day, today)
    elif day > add_months(today, 12 * _YEARS_AHEAD):
        raise InvalidDateError(N_("{day} is more than 20 years away: check the year."), day=_format_date(day))
    return day


def _parse_date_text(text: str, tense: DateTense, today: date, *, require_year: bool) -> date:
    if _USUAL.fullmatch(text):
        return _parse_dd_mm_yyyy(text)

    typed = normalize(text)
    if not typed:
        raise InvalidDateError(N_("Type a date, for example 05/11/2026."))

    if not require_year and (relative_day := _parse_relative_day(typed, tense, today)):
        return relative_day

    typed = _TRAILING_TIME.sub("", typed)
    prefix = _WEEKDAY_BEFORE.match(typed)
    weekday = _find_name_index(prefix["weekday"], _WEEKDAY_NAMES) if prefix else None
    if prefix and weekday is not None:
        day = _parse_date_text(typed[prefix.end() :], tense, today, require_year=require_year)
        if day.weekday() != weekday:
            raise _build_weekday_error(day, weekday)
        return day

    match, month = _match_calendar_date(typed, text)
    _check_year(match["year"], require_year, text)
    day_of_month = int(match["day"])
    year = _infer_year(match["year"], month, day_of_month, tense, today)
    return _build_date(year, month, day_of_month, text)


def _parse_relative_day(typed: str, tense: DateTense, today: date) -> date | None:
    """Parse a day such as « hier » or « lundi prochain »; return None for any other text."""
    if typed in _NAMED_DAYS:
        return today + timedelta(days=_NAMED_DAYS[typed])

    match = _WEEKDAY_ALONE.fullmatch(typed)
    weekday = _find_name_index(match["weekday"], _WEEKDAY_NAMES) if match else None
    if match is None or weekday is None:
        return None
    return _resolve_weekday(weekday, match["qualifier"], tense, today)


def _match_calendar_date(typed: str, original_text: str) -> tuple[re.Match[str], int]:
    """Return a match with the groups ``day`` and ``year``, and the number of the month."""
    for pattern in (_ISO, _COMPACT_ISO, _NUMERIC, _COMPACT):
        if match := pattern.fullmatch(typed):
            return match, int(match["month"])

    match = _WORDED.fullmatch(typed)
    month_index = _find_name_index(match["month"], _MONTH_NAMES) if match else None
    if match is None or month_index is None:
        raise InvalidDateError(N_("“{text}” is not a date: type for example 05/11/2026."), text=original_text)
    return match, month_index + 1


def _resolve_weekday(weekday: int, qualifier: str | None, tense: DateTense, today: date) -> date:
    """Return the nearest date with this weekday in the tense's direction.

    Today counts, unless the qualifier is « prochain » or « dernier ».
    """
    ahead = (weekday - today.weekday()) % 7
    back = (today.weekday() - weekday) % 7
    if qualifier == "prochain":
        return today + timedelta(days=ahead or 7)
    if qualifier == "dernier":
        return today - timedelta(days=back or 7)

    is_ahead = tense is DateTense.COMING or (not tense.is_past and ahead < back)
    return today + timedelta(days=ahead if is_ahead else -back)


def clamp_date(day: date) -> date:
    """Clamp a date to the supported range, 1800 to 2200."""
    return min(max(day, FIRST_DAY), LAST_DAY)


def find_year_errors(**days: date | None) -> dict[str, UserError]:
    """Return an error, by field name, for each date outside the supported years."""
    return {name: _build_year_error(day) for name, day in days.items() if day is not None and day != clamp_date(day)}


def parse_time(text: str) -> time:
    """Parse a time such as ``18h30``, ``18:30``, ``18 h``, ``1830`` or ``9``. Raises ``InvalidTimeError``."""
    typed = normalize(text).replace(" ", "")
    if typed in {"midi", "noon"}:
        return time(12)
    if typed in {"minuit", "midnight"}:
        return time(0)

    match = _SEPARATED_TIME.fullmatch(typed) or _COMPACT_TIME.fullmatch(typed)
    if match:
        hour = int(match["hour"])
        minute = int(match["minute"] or 0)
        if hour <= 23 and minute <= 59:
            return time(hour, minute)
    raise InvalidTimeError(N_("“{text}” is not a time: type for example 18:30."), text=text)


def check_not_far_future(day: date, today: date) -> None:
    """Raise ``InvalidDateError`` for a date more than two years ahead, which is probably a typo."""
    if day > add_months(today, 24):
        raise InvalidDateError(N_("{date} is more than two years away: check the year."), date=_format_date(day))


def _check_year(digits: str | None, require_year: bool, typed: str) -> None:
    if require_year and digits is None:
        raise InvalidDateError(N_("“{text}” has no year: type for example 05/11/2026."), text=typed)


def _infer_year(digits: str | None, month: int, day: int, tense: DateTense, today: date) -> int:
    """Return the latest year that ends with ``digits`` and is not too far ahead for the tense."""
    if digits is not None and len(digits) == 4:
        return int(digits)

    days_ahead = tense.days_ahead_without_year if digits is None else tense.days_ahead_with_short_year
    last = today + timedelta(days=days_ahead)
    year = last.year if (month, day) <= (last.month, last.day) else last.year - 1
    return year if digits is None else year - (year - int(digits)) % 100


def find_weekday(name: str) -> int | None:
    """Return the number of a weekday, 0 for Monday, from the start of its French or English name; None if unknown."""
    return _find_name_index(normalize(name), _WEEKDAY_NAMES)


def _find_name_index(name: str, all_names: Sequence[tuple[str, str]]) -> int | None:
    """Return the index of the month or weekday starting with ``name``; None if unknown or ambiguous."""
    indexes = [index for index, names in enumerate(all_names) if any(candidate.startswith(name) for candidate in names)]
    return indexes[0] if len(indexes) == 1 else None


def _build_weekday_error(day: date, typed: int) -> InvalidDateError:
    from secretariat.core.locale_formatting import format_date, format_weekday

    return InvalidDateError(
        N_("{date} is a {weekday}, not a {typed}: check the date."),
        date=format_date(day),
        weekday=format_weekday(day),
        typed=format_weekday(date(2024, 1, 1 + typed)),  # 1 January 2024 is a Monday
    )


def _parse_dd_mm_yyyy(typed: str) -> date:
    day_digits, month_digits, year_digits = typed.split("/")
    try:
        day = date.fromisoformat(f"{year_digits}-{month_digits}-{day_digits}")
    except ValueError:
        return _build_date(int(year_digits), int(month_digits), int(day_digits), typed)
    return _check_range(day)


def _build_date(year: int, month: int, day: int, typed: str) -> date:
    try:
        result = date(year, month, day)
    except ValueError:
        raise InvalidDateError(
            N_("“{text}” does not exist in the calendar: check the day and the month."), text=typed
        ) from None
    return _check_range(result)


def _check_range(day: date) -> date:
    if FIRST_DAY <= day <= LAST_DAY:
        return day
    raise _build_year_error(day)


def _format_date(day: date) -> str:
    return f"{day.day:02}/{day.month:02}/{day.year}"


def _build_year_error(day: date) -> InvalidDateError:
    return InvalidDateError(
        N_("The year {year} is not valid. Enter a year between 1800 and 2200."), year=f"{day.year:04}"
    )
