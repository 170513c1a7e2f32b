"""Let a step of the demonstration act on an earlier day."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime

from secretariat.core.clock import FixedClock
from secretariat.db.store import Store


@contextmanager
def backdated(store: Store, instant: datetime) -> Iterator[None]:
    """Stop a store's clock at an aware instant for the duration of the block."""
    original_clock = store.clock
    store.clock = FixedClock(instant)
    try:
        yield
    finally:
        store.clock = original_clock
