"""The half-days of an event: their hours, those that it is likely to have, and how long they last."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta

_USUAL_DAY, _LUNCH = (time(9), time(17)), (time(12, 30), time(13, 30))
_WHOLE_DAY = time(11, 30), time(14, 30)  # what begins before the first and ends after the second has a lunch
_WEEK, _SATURDAY = 7, 5


@dataclass(frozen=True, slots=True, order=True)
class Hours:
    """One half-day, by the clock on the wall; ``day`` counts from the first day of its event (0)."""

    day: int
    starts: time
    ends: time

    def on(self, first_day: date) -> date:
        """Its date, for an event that begins on ``first_day``."""
        return first_day + timedelta(days=self.day)

    def has_begun(self, starts_at: datetime, now: datetime) -> bool:
        """Whether it has begun at ``now``, for an event that begins at ``starts_at``, which is in the event's zone."""
        return datetime.combine(self.on(starts_at.date()), self.starts, starts_at.tzinfo) <= now

    def overlaps(self, other: Hours) -> bool:
        return self.day == other.day and self.starts < other.ends and other.starts < self.ends


def minutes(half_days: Iterable[Hours]) -> int:
    """How long these half-days last together."""
    return sum((each.ends.hour - each.starts.hour) * 60 + each.ends.minute - each.starts.minute for each in half_days)


def day_count(starts_at: datetime, ends_at: datetime) -> int:
    """How many days an event touches, by its local hours; what ends at midnight does not touch the next one."""
    return max(0, ((ends_at - timedelta(seconds=1)).date() - starts_at.date()).days) + 1


def likely(starts_at: datetime, ends_at: datetime) -> tuple[Hours, ...]:
    """The half-days of an event of which only the local start and end are known, in order.

    Each day has the same hours, with a lunch from 12:30 to 13:30. Between the first and the last day there is none at
    a weekend, and none at all where more than a week lies between them.
    """
    last = day_count(starts_at, ends_at) - 1
    starts, ends = starts_at.time(), ends_at.time()
    if ends == time():
        starts, ends = _USUAL_DAY if starts == time() else (starts, time(23, 59))
    # From Monday at 14:00 to Tuesday at 12:00: the hours are those of the first and of the last day only.
    opens, closes = (starts, ends) if starts < ends else _USUAL_DAY
    between = [day for day in range(1, last) if last < _WEEK and (starts_at.weekday() + day) % _WEEK < _SATURDAY]
    found: list[Hours] = []
    for day in sorted({0, *between, last}):
        begin, end = starts if day == 0 else opens, ends if day == last else closes
        if begin <= _WHOLE_DAY[0] and end >= _WHOLE_DAY[1]:
            found += [Hours(day, begin, _LUNCH[0]), Hours(day, _LUNCH[1], end)]
        elif begin < end:
            found.append(Hours(day, begin, end))
    return tuple(found) or (Hours(0, min(starts, time(23, 58)), time(23, 59)),)
