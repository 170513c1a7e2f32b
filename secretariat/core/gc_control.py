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

_YOUNG_THRESHOLD = 700  # Python's own
_COLLECTIONS_BEFORE_FULL = 100
_QUIET_CALLS = 60

_pause_count = 0
_module_count = 0
_young_count = 0  # after the last call of ``collect_garbage_if_due``
_quiet_count = 0  # calls in a row that found few new objects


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
    """Collect the new objects if there are enough of them, and return the number of objects freed. Call it each second.

    A full collection scans every row that a page holds, and freezes the window of a large association. It therefore
    waits for a minute without activity. Nothing is collected during a pause, or while modules are being imported.
    """
    global _module_count, _young_count, _quiet_count
    before = _module_count
    _module_count = len(sys.modules)
    if _pause_count or _module_count > before:
        _quiet_count = 0
        return 0

    young_count, _middle_count, collection_count = gc.get_count()
    is_quiet = young_count - _young_count <= _YOUNG_THRESHOLD
    _quiet_count = _quiet_count + 1 if is_quiet else 0

    freed = 0
    if _quiet_count >= _QUIET_CALLS and collection_count >= _COLLECTIONS_BEFORE_FULL:
        freed = gc.collect()
    elif young_count > _YOUNG_THRESHOLD:
        # With the middle generation, which would otherwise gather the rows of several pages for one long scan.
        freed = gc.collect(1)
    _young_count = gc.get_count()[0]
    return freed
