"""Test the program's time while the computer's clock is being corrected."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta, tzinfo

import pytest

from secretariat.core.clock import OFFSET_VARIABLE, SystemClock

pytestmark = pytest.mark.quick

NOON = datetime(2027, 1, 15, 12, tzinfo=UTC)


def test_time_runs_backwards_only_after_a_large_correction(monkeypatch: pytest.MonkeyPatch) -> None:
    """Test that a small correction cannot put the closing of a vote before its opening."""
    system_time = NOON

    class FakeDatetime(datetime):
        @classmethod
        def now(cls, tz: tzinfo | None = None) -> datetime:  # type: ignore[override]
            return system_time

    monkeypatch.setattr("secretariat.core.clock.datetime", FakeDatetime)
    monkeypatch.delenv(OFFSET_VARIABLE)
    clock = SystemClock()
    assert clock.now() == NOON

    system_time = NOON - timedelta(minutes=2)
    assert clock.now() == NOON

    system_time = NOON + timedelta(minutes=1)
    assert clock.now() == system_time

    system_time = NOON - timedelta(days=1)
    assert clock.now() == system_time, "a clock that was wrong by a day is not believed for a day more"
