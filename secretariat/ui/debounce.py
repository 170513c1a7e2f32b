"""Delay a call until input has paused, such as a search while the user types."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtCore import QObject, QTimer, SignalInstance


def make_debounce_timer(owner: QObject, delay_ms: int, call: Callable[..., Any] | SignalInstance) -> QTimer:
    """Return a single-shot timer that calls ``call`` ``delay_ms`` after it was last started."""
    timer = QTimer(owner)
    timer.setSingleShot(True)
    timer.setInterval(delay_ms)
    timer.timeout.connect(call)
    return timer
