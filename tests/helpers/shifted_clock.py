"""Run window tests on the same date, whatever the computer's date.

The demonstrations are built for the current day. In January they have no late dues and no expense of the year, which
many window tests need. Unlike a ``FixedClock``, the shifted clock advances, so that mail is still paced and sent.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime

import pytest

from secretariat.core.clock import SystemClock

# The demonstrations then have a whole year of records, and midnight is hours away in Paris and in Nouméa.
WINDOW_TESTS_START = datetime(2026, 12, 31, 8, tzinfo=UTC)
_RUN_START_VARIABLE = "SECRETARIAT_TESTS_STARTED_AT"


def record_run_start() -> None:
    """Store the run's start in the environment, so that workers, which share files, agree on the time."""
    os.environ.setdefault(_RUN_START_VARIABLE, datetime.now(UTC).isoformat())


@contextmanager
def shift_system_clock() -> Iterator[None]:
    """Shift every ``SystemClock`` of this process, as if the run had begun at ``WINDOW_TESTS_START``."""
    offset = WINDOW_TESTS_START - datetime.fromisoformat(os.environ[_RUN_START_VARIABLE])
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(SystemClock, "now", lambda _clock: datetime.now(UTC) + offset)
        yield
