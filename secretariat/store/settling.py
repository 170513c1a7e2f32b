"""Brings what was written from the journal into the file as soon as nobody writes, away from whoever works."""

from __future__ import annotations

import logging
import math
import threading
import time
from collections.abc import Callable

logger = logging.getLogger("secretariat")


class Settler:
    """Carries out each of its steps once nothing was written for so many seconds, in a thread of its own."""

    def __init__(self) -> None:
        self._steps: list[tuple[float, Callable[[], object]]] = []
        self._changed = threading.Condition()
        self._written_at = 0.0
        self._is_stopped = False
        self._thread: threading.Thread | None = None

    def add(self, rest: float, step: Callable[[], object]) -> None:
        """Add a step; those with a shorter rest come before."""
        self._steps = sorted([*self._steps, (rest, step)], key=lambda each: each[0])

    def touch(self) -> None:
        """Something was written just now."""
        with self._changed:
            self._written_at = time.monotonic()
            if self._thread is None:
                self._thread = threading.Thread(target=self._run, name="settling", daemon=True)
                self._thread.start()
            self._changed.notify()

    def stop(self) -> None:
        """Let the step that runs end, and carry out no other."""
        with self._changed:
            self._is_stopped = True
            self._changed.notify()
        if self._thread is not None and self._thread is not threading.current_thread():
            self._thread.join()

    def _run(self) -> None:
        served = 0.0
        while not self._is_stopped:
            self._rests(served, math.inf)
            served = self._written_at
            for rest, step in self._steps:
                if not self._rests(served, rest):
                    break
                try:
                    step()
                except Exception as fault:  # the next rest tries again, and closing says it
                    logger.info("a step at rest failed: %s", type(fault).__name__)

    def _rests(self, served: float, rest: float) -> bool:
        """Wait until ``rest`` seconds after the last writing; false when there was another, or it is over."""
        left = None if rest == math.inf else served + rest - time.monotonic()
        with self._changed:
            return not self._changed.wait_for(lambda: self._is_stopped or self._written_at != served, timeout=left)
