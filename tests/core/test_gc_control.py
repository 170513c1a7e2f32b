"""Python's cycle collector runs where it may."""

from __future__ import annotations

import gc
import sys
from collections.abc import Iterator

import pytest

from secretariat.core.gc_control import collect_garbage_if_due, disable_automatic_gc, pause_gc

pytestmark = pytest.mark.quick


class Cycle:
    def __init__(self) -> None:
        self.me = self


@pytest.fixture(autouse=True)
def _as_before() -> Iterator[None]:
    was_enabled = gc.isenabled()
    thresholds = gc.get_threshold()
    gc.set_threshold(700, 10, 10)  # those of Python: a command that ran before in this process looks less often
    gc.freeze()  # what other tests left is not walked
    gc.collect()
    yield
    gc.set_threshold(*thresholds)
    if was_enabled:
        gc.enable()


def _leave_cycles() -> None:
    for _number in range(5000):
        Cycle()


def test_a_still_collector_frees_cycles_only_when_it_is_called() -> None:
    disable_automatic_gc()
    _leave_cycles()
    assert gc.get_count()[0] > 4000
    assert collect_garbage_if_due() >= 5000


def test_nothing_is_collected_when_little_was_made() -> None:
    disable_automatic_gc()
    Cycle()
    assert collect_garbage_if_due() == 0


def test_nothing_is_collected_until_the_program_has_stopped_loading(monkeypatch: pytest.MonkeyPatch) -> None:
    disable_automatic_gc()
    _leave_cycles()
    monkeypatch.setitem(sys.modules, "just_loaded", gc)
    assert collect_garbage_if_due() == 0
    assert collect_garbage_if_due() >= 5000


def test_a_pause_holds_until_its_end() -> None:
    disable_automatic_gc()
    with pause_gc():
        _leave_cycles()
        assert collect_garbage_if_due() == 0
    assert not gc.isenabled()
    assert collect_garbage_if_due() >= 5000


def test_the_collector_runs_by_itself_again_after_a_pause_where_it_did_before() -> None:
    gc.enable()
    with pause_gc():
        assert not gc.isenabled()
    assert gc.isenabled()


def test_what_was_made_in_a_pause_is_not_walked_at_its_end() -> None:
    gc.enable()
    walks: list[str] = []

    def note(phase: str, _info: dict[str, int]) -> None:
        walks.append(phase)

    gc.callbacks.append(note)
    try:
        with pause_gc():
            kept = [[number] for number in range(5000)]
        few = [[] for _number in range(20)]
    finally:
        gc.callbacks.remove(note)
    assert (len(kept), len(few)) == (5000, 20)
    assert walks == []


def test_cycles_made_in_a_pause_are_freed_by_the_next_full_collection() -> None:
    gc.enable()
    with pause_gc():
        _leave_cycles()
    assert gc.collect() >= 5000
