"""What the program takes for the time while the computer's clock is being set right."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta, tzinfo

import pytest

from secretariat.core.clock import OFFSET_VARIABLE, SystemClock

pytestmark = pytest.mark.quick

NOON = datetime(2027, 1, 15, 12, tzinfo=UTC)


def test_time_never_runs_backwards_while_the_clock_is_corrected(monkeypatch: pytest.MonkeyPatch) -> None:
    """A vote opened two minutes before could not be closed: its closing came before its opening."""
    shown = NOON

    class Shown(datetime):
        @classmethod
        def now(cls, tz: tzinfo | None = None) -> datetime:  # type: ignore[override]
            return shown

    monkeypatch.setattr("secretariat.core.clock.datetime", Shown)
    monkeypatch.delenv(OFFSET_VARIABLE)
    clock = SystemClock()
    assert clock.now() == NOON
    shown = NOON - timedelta(minutes=2)
    assert clock.now() == NOON
    shown = NOON + timedelta(minutes=1)
    assert clock.now() == shown
    shown = NOON - timedelta(days=1)
    assert clock.now() == shown, "a clock that was wrong by a day is not believed for a day more"
