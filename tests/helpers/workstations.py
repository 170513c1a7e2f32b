"""Open the same association from a second workstation."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from secretariat.application import Application
from secretariat.db.store import Store


@contextmanager
def other_workstation(app: Application) -> Iterator[Application]:
    """Yield a colleague's application on the same database as ``app``."""
    store = Store.open(app.store.target, clock=app.clock, actor="Basile Cordier", workstation="seat-2")
    try:
        yield Application(store)
    finally:
        store.close()
