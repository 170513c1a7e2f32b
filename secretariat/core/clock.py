"""Provide a clock that tests and the demonstration can replace with a fixed one."""

from __future__ import annotations

import os
from datetime import UTC, date, datetime, timedelta
from typing import Protocol
from zoneinfo import ZoneInfo

# Seconds to add to the system's time. The tests set it, and so give their date to every process that they start.
OFFSET_VARIABLE = "SECRETARIAT_CLOCK_OFFSET"
_MAX_CORRECTION = timedelta(hours=1)


def read_system_time() -> datetime:
    """Return the computer's time in UTC. Where an association is open, ask its clock instead."""
    return datetime.now(UTC) + timedelta(seconds=int(os.environ.get(OFFSET_VARIABLE) or 0))


def read_system_date() -> date:
    """Return the date in the computer's time zone, which may not be the association's."""
    return read_system_time().astimezone().date()


class Clock(Protocol):
    """Supply the current time to services."""

    def now(self) -> datetime:
        """Return the current time as an aware UTC datetime."""
        ...

    def today(self, zone: str) -> date:
        """Return today's date in a time zone, given by its IANA name."""
        ...


class SystemClock:
    """Read the system time; after a correction of under an hour, time pauses instead of going backwards."""

    def __init__(self) -> None:
        self._last = datetime.min.replace(tzinfo=UTC)

    def now(self) -> datetime:
        """Return the current UTC time, pausing if the system clock was set back by under an hour."""
        now = read_system_time()
        was_set_back = now < self._last < now + _MAX_CORRECTION
        if not was_set_back:
            self._last = now
        return self._last

    def today(self, zone: str) -> date:
        return self.now().astimezone(ZoneInfo(zone)).date()


class FixedClock:
    """Return the same aware ``instant`` until it is changed."""

    def __init__(self, instant: datetime) -> None:
        if instant.tzinfo is None:
            raise ValueError("a fixed clock needs an aware instant")
        self.instant = instant.astimezone(UTC)

    def now(self) -> datetime:
        return self.instant

    def today(self, zone: str = "Europe/Paris") -> date:
        return self.instant.astimezone(ZoneInfo(zone)).date()
