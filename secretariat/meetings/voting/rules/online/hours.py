"""The hours at which tools say that people voted."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from datetime import date, datetime, timedelta, timezone, tzinfo
from functools import lru_cache

_MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec".split()  # noqa: SIM905
_DAY = re.compile(r"(\d{1,4})[-/.](\d{1,2})[-/.](\d{1,4})|([A-Za-z]{3})[a-z]* (\d{1,2}), (\d{4})")
_HOUR = re.compile(
    r"\D{0,4}(\d{1,2}) ?[:h] ?(\d\d)(?::(\d\d))?[.\d]*\s?([AP]M)?\s?(Z|UTC|GMT)?(?:([-+])(\d{1,2}):?(\d\d)?)?",
    re.IGNORECASE,
)
_NOT_FRENCH = re.compile(r"^(\d\d/)?\d/|[AP]M", re.IGNORECASE)  # no zero before a figure, or twelve hours


def is_day(cell: str) -> bool:
    """Whether a cell begins with a date."""
    return _DAY.match(cell) is not None


@lru_cache(maxsize=2)
def instants(cells: tuple[str, ...], held_on: date, today: date, zone: tzinfo) -> Sequence[datetime | None]:
    """The instants of a column in ``zone``; None for a cell that tells none.

    Whether « 5/12/26 » is in May is one question for all cells: the reading wins that understands most of them, then
    the one without votes still to come, then the one nearest to the meeting. What is written as in France is turned
    round for the very day of the meeting only: the file of another season must not pass for this one's.
    """
    may_be_american = any(map(_NOT_FRENCH.search, cells))

    def misfit(found: Sequence[datetime | None]) -> tuple[int, bool, int]:
        days = [each.date() for each in found if each]
        away = sum(abs((day - held_on).days) for day in days) if may_be_american else held_on not in days
        return found.count(None), any(day > today for day in days), away

    return min(([_instant(cell, is_american, zone) for cell in cells] for is_american in (False, True)), key=misfit)


def _instant(cell: str, is_american: bool, zone: tzinfo) -> datetime | None:
    found = _DAY.match(cell)
    if found is None:
        return None
    with suppress(ValueError, OverflowError):
        if found[4]:
            year, month, day = int(found[6]), _MONTHS.index(found[4].lower()) + 1, int(found[5])
        elif len(found[1]) == 4:
            year, month, day = map(int, found.groups()[:3])
        else:
            day, month = (int(found[2]), int(found[1])) if is_american else (int(found[1]), int(found[2]))
            year = int(found[3]) + (2000 if len(found[3]) < 3 else 0)
        told = _HOUR.match(cell, found.end())
        if told is None:
            return datetime(year, month, day, tzinfo=zone)
        hour = int(told[1]) if not told[4] else int(told[1]) % 12 + 12 * (told[4].upper() == "PM")
        ahead = timedelta(hours=int(told[7] or 0), minutes=int(told[8] or 0)) * (-1 if told[6] == "-" else 1)
        own = timezone(ahead) if told[5] or told[6] else zone
        return datetime(year, month, day, hour, int(told[2]), int(told[3] or 0), tzinfo=own).astimezone(zone)
    return None
