"""Run all tests on the same date, whatever the computer's date.

The demonstrations are built for the current day. In January they have no late dues and no expense of the year, which
many tests need. Unlike a ``FixedClock``, the shifted clock advances, so that mail is still paced and sent.
"""

from __future__ import annotations

import math
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta

import pytest

from secretariat.core.clock import OFFSET_VARIABLE

# The demonstrations then have a whole year of records, and midnight is hours away in Paris and in Nouméa.
TESTS_START = datetime(2026, 12, 31, 8, tzinfo=UTC)


def shift_system_clock() -> None:
    """Shift the program's clock, here and in child processes, as if the run had begun at ``TESTS_START``."""
    # Workers share files, so they keep the offset of the process that started them.
    os.environ.setdefault(OFFSET_VARIABLE, compute_offset(TESTS_START))


def move_system_clock(monkeypatch: pytest.MonkeyPatch, change: timedelta) -> None:
    """Set the program's clock forward or back until the end of a test, as somebody may set a computer's."""
    monkeypatch.setenv(OFFSET_VARIABLE, str(int(os.environ[OFFSET_VARIABLE]) + int(change.total_seconds())))


@contextmanager
def computer_in_zone(zone: str) -> Iterator[None]:
    """Set this process's time zone for the block, by its IANA name or a POSIX rule. Skips the test on Windows."""
    if not hasattr(time, "tzset"):
        pytest.skip("Windows has no time zone per process")
    try:
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv("TZ", zone)
            time.tzset()
            yield
    finally:
        time.tzset()


def compute_offset(now: datetime) -> str:
    """Return the value of the offset variable that makes the program's clock read ``now``."""
    return str(math.ceil((now - datetime.now(UTC)).total_seconds()))
