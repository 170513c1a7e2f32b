"""Parse the voting times written by e-voting tools."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from datetime import date, datetime, timedelta, timezone, tzinfo
from functools import lru_cache

_MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec".split()  # noqa: SIM905
_DATE_PATTERN = re.compile(r"(\d{1,4})[-/.](\d{1,2})[-/.](\d{1,4})|([A-Za-z]{3})[a-z]* (\d{1,2}), (\d{4})")
_TIME_PATTERN = re.compile(
    r"\D{0,4}(\d{1,2}) ?[:h] ?(\d\d)(?::(\d\d))?[.\d]*\s?([AP]M)?\s?(Z|UTC|GMT)?(?:([-+])(\d{1,2}):?(\d\d)?)?",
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

    return min(
        ([_parse_timestamp(cell, is_american, zone) for cell in cells] for is_american in (False, True)),
        key=compute_penalty,
    )


def _parse_timestamp(cell: str, is_american: bool, zone: tzinfo) -> datetime | None:
    match = _DATE_PATTERN.match(cell)
    if match is None:
        return None
    with suppress(ValueError, OverflowError):
        if match[4]:
            year, month, day = int(match[6]), _MONTHS.index(match[4].lower()) + 1, int(match[5])
        elif len(match[1]) == 4:
            year, month, day = map(int, match.groups()[:3])
        else:
            day, month = (int(match[2]), int(match[1])) if is_american else (int(match[1]), int(match[2]))
            year = int(match[3]) + (2000 if len(match[3]) < 3 else 0)
        time_match = _TIME_PATTERN.match(cell, match.end())
        if time_match is None:
            return datetime(year, month, day, tzinfo=zone)
        hour = (
            int(time_match[1]) if not time_match[4] else int(time_match[1]) % 12 + 12 * (time_match[4].upper() == "PM")
        )
        utc_offset = timedelta(hours=int(time_match[7] or 0), minutes=int(time_match[8] or 0)) * (
            -1 if time_match[6] == "-" else 1
        )
        source_zone = timezone(utc_offset) if time_match[5] or time_match[6] else zone
        return datetime(
            year, month, day, hour, int(time_match[2]), int(time_match[3] or 0), tzinfo=source_zone
        ).astimezone(zone)
    return None
