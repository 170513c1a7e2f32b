"""Report the progress of long actions and let the user cancel them, independently of Qt."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from secretariat.core.errors import OperationCancelledError
from secretariat.core.i18n import for_screen


class Progress:
    """Report progress to a listener at most ten times a second, and carry the cancellation flag."""

    def __init__(self, listener: Callable[[int, int, str], None] | None = None) -> None:
        self._listener = listener
        self._stop = threading.Event()
        self._last = 0.0
        self._stops: list[Callable[[], None]] = []

    def cancel(self) -> None:
        """Ask the running action to stop at its next ``update``. May be called from any thread."""
        self._stop.set()
        for stop in tuple(self._stops):
            stop()

    @contextmanager
    def on_cancel(self, stop: Callable[[], None]) -> Iterator[None]:
        """Call ``stop`` on cancellation within this context, for work that cannot poll."""
        self._stops.append(stop)
        try:
            if self.is_cancelled:
                stop()
            yield
        finally:
            self._stops.remove(stop)

    @property
    def is_cancelled(self) -> bool:
        return self._stop.is_set()

    def sleep(self, seconds: float) -> bool:
        """Wait for ``seconds`` or until cancelled, and return whether the action was cancelled."""
        return self._stop.wait(seconds)

    def update(self, done: int, total: int, text: str = "") -> None:
        """Report ``done`` of ``total`` steps (0 if unknown); ``text`` is already translated.

        Raises ``OperationCancelledError`` if cancellation was requested.
        """
        if self._stop.is_set():
            raise OperationCancelledError
        if self._listener is not None:
            now = time.monotonic()
            if now - self._last >= 0.1 or done == total:
                self._last = now
                self._listener(done, total, for_screen(text))
