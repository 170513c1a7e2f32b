"""Let a test enter data on an earlier date."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, date, datetime, time

from secretariat.application import Application
from secretariat.core.clock import FixedClock


@contextmanager
def on_day(app: Application, day: date) -> Iterator[None]:
    """Set the application's clock to noon of ``day`` until the block ends."""
    clock = app.clock
    assert isinstance(clock, FixedClock)
    now = clock.instant
    clock.instant = datetime.combine(day, time(12), UTC)
    try:
        yield
    finally:
        clock.instant = now
