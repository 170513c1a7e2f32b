"""Control when Python's cyclic garbage collector runs: never during long work, and in the UI only between events.

The collector runs in any thread that allocates. If it frees widgets in a database thread, or while Qt is iterating over
them, the program crashes.
"""

from __future__ import annotations

import gc
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache

_pause_count = 0
_module_count = 0


@contextmanager
def pause_gc() -> Iterator[None]:
    """Disable garbage collection within this context, to avoid scanning many new rows that have no cycles.

    The new objects then join the oldest generation, which only a full collection scans.
    """
    global _pause_count
    was_enabled = gc.isenabled()
    gc.disable()
    _pause_count += 1

    try:
        yield
    finally:
        _pause_count -= 1
        if was_enabled:
            # Unfreezing puts every frozen object in the oldest generation.
            gc.freeze()
            gc.unfreeze()
            gc.enable()


def disable_automatic_gc() -> None:
    """Disable automatic collection; the caller must then call :func:`collect_garbage_if_due` when safe."""
    global _module_count
    gc.disable()
    _module_count = len(sys.modules)


@cache
def freeze_loaded_objects() -> None:
    """Exclude all existing objects from future collections, once the program's modules are loaded."""
    gc.freeze()


def collect_garbage_if_due() -> int:
    """Collect the generations that exceed their thresholds and return the number of objects freed.

    Does nothing during a pause or while modules are being imported, which would only delay startup.
    """
    global _module_count
    before = _module_count
    _module_count = len(sys.modules)
    if _pause_count or _module_count > before:
        return 0

    freed = 0
    for generation, (count, threshold) in enumerate(zip(gc.get_count(), gc.get_threshold(), strict=True)):
        if count > (threshold or 10):
            freed += gc.collect(generation)
    return freed
