"""Run checkpoints and other database upkeep in a background thread once writes have paused."""

from __future__ import annotations

import logging
import math
import threading
import time
from collections.abc import Callable
from typing import NamedTuple

logger = logging.getLogger(__name__)


class _IdleTask(NamedTuple):
    delay: float
    run: Callable[[], object]


class IdleTaskRunner:
    """Run tasks in a background thread, each after its own delay without writes."""

    def __init__(self) -> None:
        self._tasks: list[_IdleTask] = []
        self._changed = threading.Condition()
        self._written_at = 0.0
        self._is_stopped = False
        self._thread: threading.Thread | None = None

    def add(self, delay: float, task: Callable[[], object]) -> None:
        """Register a task to run after ``delay`` seconds without writes. Shorter delays run first."""
        self._tasks = sorted([*self._tasks, _IdleTask(delay, task)], key=lambda idle_task: idle_task.delay)

    def notify_write(self) -> None:
        """Restart the idle timer after a write, and start the thread if needed."""
        with self._changed:
            self._written_at = time.monotonic()
            if self._thread is None:
                self._thread = threading.Thread(target=self._run, name="settling", daemon=True)
                self._thread.start()
            self._changed.notify()

    def stop(self) -> None:
        """Stop the thread, waiting for the running task to finish."""
        with self._changed:
            self._is_stopped = True
            self._changed.notify()
        if self._thread is not None and self._thread is not threading.current_thread():
            self._thread.join()

    def _run(self) -> None:
        last_write = 0.0
        while not self._is_stopped:
            self._wait_for_idle(last_write, math.inf)
            last_write = self._written_at
            for delay, task in self._tasks:
                if not self._wait_for_idle(last_write, delay):
                    break
                try:
                    task()
                except Exception as error:  # retried at the next idle period, and reported on closing
                    logger.info("a step at rest failed", exc_info=error)

    def _wait_for_idle(self, last_write: float, delay: float) -> bool:
        """Wait until ``delay`` seconds after the last write; return False on a new write or a stop."""
        timeout = None if delay == math.inf else last_write + delay - time.monotonic()
        with self._changed:
            return not self._changed.wait_for(
                lambda: self._is_stopped or self._written_at != last_write, timeout=timeout
            )
