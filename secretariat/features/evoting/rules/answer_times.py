"""Tell from their times which of a voter's lines is the latest. The times are never stored."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from datetime import date

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.formats.cell_readers import read_date

_CLOCK = re.compile(r"(?<!\d)(\d\d?)[:h](\d\d)(?::(\d\d))?(?:[.,]\d+)?\s*([ap]m)?", re.IGNORECASE)


class AnswerTimes:
    """The times of a file's lines, read with the day first and with the month first if both fit the whole column."""

    def __init__(self, cells: Mapping[int, str], held_on: date) -> None:
        """Read the ``cells`` of the column of times, by line number."""
        self._seconds = {number: _read_seconds(cell) for number, cell in cells.items()}
        readings = [
            {number: _read_day(cell, held_on, is_month_first=order) for number, cell in cells.items()}
            for order in (False, True)
        ]
        counts = [sum(day is not None for day in days.values()) for days in readings]
        self._readings = [days for days, count in zip(readings, counts, strict=True) if count == max(counts)]

    def find_latest(self, numbers: Iterable[int]) -> int | None:
        """Return the number of the line that is surely later than the others, or None."""
        numbers = list(numbers)
        has_clocks = all(self._seconds.get(number) is not None for number in numbers)

        latest: set[int] = set()
        for days in self._readings:
            times = {number: (days.get(number), self._seconds[number] if has_clocks else 0) for number in numbers}
            if any(day is None for day, _seconds in times.values()):
                return None
            last = max(times.values())
            latest.update(number for number in numbers if times[number] == last)
        return latest.pop() if len(latest) == 1 else None


def _read_day(cell: str, held_on: date, *, is_month_first: bool) -> date | None:
    try:
        return read_date(cell, held_on, DateTense.COMING, is_month_first=is_month_first, require_year=True)
    except UserError:
        return None


def _read_seconds(cell: str) -> int | None:
    """Return the time of day in a cell, in seconds since midnight; None if it has none."""
    match = _CLOCK.search(cell)
    if match is None:
        return None

    hour, minute, second, half = match.groups("")
    hours = int(hour)
    if half:
        hours = hours % 12 + (12 if half.lower() == "pm" else 0)
    return (hours * 60 + int(minute)) * 60 + int(second or 0)
