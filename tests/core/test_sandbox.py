"""Test that the results, errors and crashes of a sandbox process reach the caller safely."""

from __future__ import annotations

import ctypes
import faulthandler
import os
import sys
import time
from collections.abc import Iterator
from typing import Any

import pytest

from secretariat.core.errors import OperationCancelledError, UserError
from secretariat.core.progress import Progress
from secretariat.core.sandbox import SandboxProcess, WorkerDiedError, run_in_sandbox

pytestmark = pytest.mark.quick

HERE = "tests.core.test_sandbox:"


def yield_bytes(data: bytes) -> Iterator[Any]:
    yield from data


def raise_user_error(_data: bytes) -> Iterator[Any]:
    yield 1, ("é",)
    raise UserError("“{file}” is empty: check that it is the right file.", file="liste.csv")


def raise_unexpected_error(_data: bytes) -> Iterator[Any]:
    raise ZeroDivisionError("with the name of a person")
    yield


def exit_abruptly(_data: bytes) -> Iterator[Any]:
    yield 1
    os._exit(3)


def exhaust_memory(_data: bytes) -> Iterator[Any]:
    yield len(bytearray(8_000_000_000))


def loop_without_watchdog(data: bytes) -> Iterator[int]:
    faulthandler.cancel_dump_traceback_later()
    yield from loop_forever(data)


def loop_forever(_data: bytes) -> Iterator[Any]:
    yield 1
    while True:
        pass


def print_then_yield(_data: bytes) -> Iterator[Any]:
    print("what a library prints")
    sys.stderr.write("or complains of")
    yield "said"


def test_results_are_streamed_one_by_one() -> None:
    assert list(run_in_sandbox(f"{HERE}yield_bytes", b"abc")) == [97, 98, 99]


def test_text_printed_by_the_worker_is_not_mixed_with_its_results() -> None:
    assert list(run_in_sandbox(f"{HERE}print_then_yield", b"")) == ["said"]


def test_one_process_serves_several_requests_even_after_an_error() -> None:
    with SandboxProcess() as process:
        results = [list(process.run(f"{HERE}yield_bytes", data)) for data in (b"\n\r", b"", b"\x1a")]
        assert results == [[10, 13], [], [26]]

        with pytest.raises(WorkerDiedError, match="ZeroDivisionError"):
            list(process.run(f"{HERE}raise_unexpected_error", b""))
        assert list(process.run(f"{HERE}yield_bytes", b"a")) == [97]


def test_user_error_reaches_the_caller_with_its_message() -> None:
    answers = run_in_sandbox(f"{HERE}raise_user_error", b"")
    assert next(answers) == [1, ["é"]]
    with pytest.raises(UserError, match=r"liste\.csv"):
        next(answers)


_IS_WINE = sys.platform == "win32" and hasattr(ctypes.windll.ntdll, "wine_get_version")
_EXHAUST_MEMORY = pytest.param(
    "exhaust_memory", marks=pytest.mark.skipif(_IS_WINE, reason="Wine enforces no limit of memory")
)


@pytest.mark.parametrize("work", ["raise_unexpected_error", "exit_abruptly", _EXHAUST_MEMORY])
def test_worker_crash_is_reported_without_the_text_of_its_error(work: str) -> None:
    with pytest.raises(WorkerDiedError) as raised:
        list(run_in_sandbox(f"{HERE}{work}", b""))
    assert "person" not in str(raised.value)


def test_endless_request_times_out() -> None:
    with SandboxProcess() as process, pytest.raises(WorkerDiedError):
        list(process.run(f"{HERE}loop_forever", b"", seconds=1))


def test_worker_that_ignores_its_timeout_is_killed(monkeypatch: pytest.MonkeyPatch) -> None:
    """Test a worker that outlives its own watchdog, as can happen under Wine."""
    monkeypatch.setattr("secretariat.core.sandbox._GRACE_SECONDS", 0)
    with SandboxProcess() as process, pytest.raises(WorkerDiedError):
        list(process.run(f"{HERE}loop_without_watchdog", b"", seconds=1))


def test_cancelling_stops_a_running_request() -> None:
    progress = Progress()
    answers = run_in_sandbox(f"{HERE}loop_forever", b"", progress=progress)
    assert next(answers) == 1

    started = time.monotonic()
    progress.cancel()
    with pytest.raises(OperationCancelledError):
        next(answers)
    assert time.monotonic() - started < 60
