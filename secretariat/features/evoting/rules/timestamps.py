"""Parse the dates and times of a vote file, in the French or the American order."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from datetime import date, datetime, time, timedelta, timezone, tzinfo
from functools import lru_cache

_MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec".split()  # noqa: SIM905

_DATE_PATTERN = re.compile(
    r"(?P<first>\d{1,4})[-/.](?P<second>\d{1,2})[-/.](?P<third>\d{1,4})"
    r"|(?P<month_name>[A-Za-z]{3})[a-z]* (?P<day>\d{1,2}), (?P<year>\d{4})"
)

_TIME_PATTERN = re.compile(
    r"\D{0,4}(?P<hour>\d{1,2}) ?[:h] ?(?P<minute>\d\d)(?::(?P<second>\d\d))?[.\d]*\s?(?P<meridiem>[AP]M)?\s?"
    r"(?P<utc>Z|UTC|GMT)?(?:(?P<sign>[-+])(?P<offset_hours>\d{1,2}):?(?P<offset_minutes>\d\d)?)?",
    re.IGNORECASE,
)

_NOT_FRENCH = re.compile(r"^(\d\d/)?\d/|[AP]M", re.IGNORECASE)  # No leading zero, or a 12-hour clock.


def starts_with_date(cell: str) -> bool:
    return _DATE_PATTERN.match(cell) is not None


@lru_cache(maxsize=2)
def parse_vote_timestamps(
    cells: tuple[str, ...], held_on: date, today: date, zone: tzinfo
) -> Sequence[datetime | None]:
    """Parse a column of timestamps into ``zone``, with None for each unreadable cell.

    Day-month order is chosen once for all cells: the order that parses most cells wins, then the one without future
    dates, then the one nearest to the meeting. French-looking dates are swapped only to match the meeting's exact date,
    so that a file from another period is not mistaken for this one.
    """
    may_be_american = any(map(_NOT_FRENCH.search, cells))

    def compute_penalty(timestamps: Sequence[datetime | None]) -> tuple[int, bool, int]:
        days = [timestamp.date() for timestamp in timestamps if timestamp]
        distance = sum(abs((day - held_on).days) for day in days) if may_be_american else held_on not in days
        return timestamps.count(None), any(day > today for day in days), distance

    day_first = [_parse_timestamp(cell, zone, is_american=False) for cell in cells]
    month_first = [_parse_timestamp(cell, zone, is_american=True) for cell in cells]
    return min(day_first, month_first, key=compute_penalty)


def _parse_timestamp(cell: str, zone: tzinfo, *, is_american: bool) -> datetime | None:
    date_match = _DATE_PATTERN.match(cell)
    if date_match is None:
        return None

    with suppress(ValueError, OverflowError):
        day = _build_date(date_match, is_american=is_american)
        time_match = _TIME_PATTERN.match(cell, date_match.end())
        if time_match is None:
            return datetime.combine(day, time.min, zone)
        return datetime.combine(day, _build_time(time_match, zone)).astimezone(zone)
    return None


def _build_date(match: re.Match[str], *, is_american: bool) -> date:
    """Build the date that ``_DATE_PATTERN`` matched. Raises ``ValueError`` if there is no such date."""
    if match["month_name"]:
        return date(int(match["year"]), _MONTHS.index(match["month_name"].lower()) + 1, int(match["day"]))

    first = int(match["first"])
    second = int(match["second"])
    third = int(match["third"])
    if len(match["first"]) == 4:
        return date(year=first, month=second, day=third)

    year = third + 2000 if len(match["third"]) < 3 else third
    if is_american:
        return date(year, month=first, day=second)
    return date(year, month=second, day=first)


def _build_time(match: re.Match[str], default_zone: tzinfo) -> time:
    """Build the time that ``_TIME_PATTERN`` matched. Raises ``ValueError`` if there is no such time."""
    hour = int(match["hour"])
    if meridiem := match["meridiem"]:
        hour %= 12
        if meridiem.upper() == "PM":
            hour += 12

    zone = default_zone
    if match["utc"] or match["sign"]:
        offset = timedelta(hours=int(match["offset_hours"] or 0), minutes=int(match["offset_minutes"] or 0))
        zone = timezone(-offset if match["sign"] == "-" else offset)
    return time(hour, int(match["minute"]), int(match["second"] or 0), tzinfo=zone)
