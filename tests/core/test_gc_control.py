"""Test when Python's cycle collector is allowed to run."""

from __future__ import annotations

import gc
import sys
import weakref
from collections.abc import Iterator

import pytest

from secretariat.core.gc_control import collect_garbage_if_due, disable_automatic_gc, pause_gc

pytestmark = pytest.mark.quick


class Cycle:
    def __init__(self) -> None:
        self.me = self


@pytest.fixture(autouse=True)
def _reset_collector() -> Iterator[None]:
    was_enabled = gc.isenabled()
    thresholds = gc.get_threshold()
    gc.set_threshold(700, 10, 10)  # Python's defaults: a command run earlier in this process may have raised them
    gc.freeze()  # the objects left by other tests are not scanned
    gc.collect()
    yield
    gc.set_threshold(*thresholds)
    if was_enabled:
        gc.enable()


def _leave_cycles() -> None:
    for _number in range(5000):
        Cycle()


def test_disabled_collector_frees_cycles_only_on_request() -> None:
    disable_automatic_gc()
    _leave_cycles()
    assert gc.get_count()[0] > 4000
    assert collect_garbage_if_due() >= 5000


def test_nothing_is_collected_after_few_allocations() -> None:
    disable_automatic_gc()
    Cycle()
    assert collect_garbage_if_due() == 0


def test_collection_is_postponed_once_after_a_module_was_imported(monkeypatch: pytest.MonkeyPatch) -> None:
    disable_automatic_gc()
    _leave_cycles()
    monkeypatch.setitem(sys.modules, "just_loaded", gc)
    assert collect_garbage_if_due() == 0
    assert collect_garbage_if_due() >= 5000


def test_nothing_is_collected_during_a_pause() -> None:
    disable_automatic_gc()
    with pause_gc():
        _leave_cycles()
        assert collect_garbage_if_due() == 0
    assert not gc.isenabled()
    assert collect_garbage_if_due() >= 5000


def test_automatic_collection_resumes_after_a_pause() -> None:
    gc.enable()
    with pause_gc():
        assert not gc.isenabled()
    assert gc.isenabled()


def test_objects_made_in_a_pause_trigger_no_collection_at_its_end() -> None:
    gc.enable()
    phases: list[str] = []

    def record_phase(phase: str, _info: dict[str, int]) -> None:
        phases.append(phase)

    gc.callbacks.append(record_phase)
    try:
        with pause_gc():
            made_in_pause = [[number] for number in range(5000)]
        made_after_pause = [[] for _number in range(20)]
    finally:
        gc.callbacks.remove(record_phase)

    assert (len(made_in_pause), len(made_after_pause)) == (5000, 20)
    assert phases == []


def test_cycles_made_in_a_pause_are_freed_by_the_next_full_collection() -> None:
    gc.enable()
    with pause_gc():
        _leave_cycles()
    assert gc.collect() >= 5000


def test_a_full_collection_waits_for_a_minute_without_activity() -> None:
    disable_automatic_gc()
    old_cycle = Cycle()
    reference = weakref.ref(old_cycle)
    gc.collect()
    del old_cycle

    for _second in range(300):
        for _number in range(1000):
            Cycle()
        collect_garbage_if_due()
    assert reference() is not None

    for _second in range(60):
        collect_garbage_if_due()
    assert reference() is None
