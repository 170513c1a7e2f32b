"""Report the progress of long actions and let the user cancel them, independently of Qt."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from secretariat.core.errors import OperationCancelledError
from secretariat.core.i18n import for_screen

_REPORT_INTERVAL_S = 0.1


class Progress:
    """Report progress to a listener at most ten times a second, and carry the cancellation flag."""

    def __init__(self, listener: Callable[[int, int, str], None] | None = None) -> None:
        self._listener = listener
        self._cancelled = threading.Event()
        self._last_report_time = 0.0
        self._cancel_callbacks: list[Callable[[], None]] = []

    def cancel(self) -> None:
        """Ask the running action to stop at its next ``update``. May be called from any thread."""
        self._cancelled.set()
        for stop in tuple(self._cancel_callbacks):
            stop()

    @contextmanager
    def on_cancel(self, stop: Callable[[], None]) -> Iterator[None]:
        """Call ``stop`` on cancellation within this context, for work that cannot poll."""
        self._cancel_callbacks.append(stop)
        try:
            if self.is_cancelled:
                stop()
            yield
        finally:
            self._cancel_callbacks.remove(stop)

    @property
    def is_cancelled(self) -> bool:
        return self._cancelled.is_set()

    def sleep(self, seconds: float) -> bool:
        """Wait for ``seconds`` or until cancelled, and return whether the action was cancelled."""
        return self._cancelled.wait(seconds)

    def update(self, done: int, total: int, text: str = "") -> None:
        """Report ``done`` of ``total`` steps (0 if unknown); ``text`` is already translated.

        Raises ``OperationCancelledError`` if cancellation was requested.
        """
        if self._cancelled.is_set():
            raise OperationCancelledError
        if self._listener is not None:
            now = time.monotonic()
            if now - self._last_report_time >= _REPORT_INTERVAL_S or done == total:
                self._last_report_time = now
                self._listener(done, total, for_screen(text))
