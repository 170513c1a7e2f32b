"""Work in a process of its own: what happens there stays there."""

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


def counted(data: bytes) -> Iterator[Any]:
    yield from data


def refused(_data: bytes) -> Iterator[Any]:
    yield 1, ("é",)
    raise UserError("“{file}” is empty: check that it is the right file.", file="liste.csv")


def failed(_data: bytes) -> Iterator[Any]:
    raise ZeroDivisionError("with the name of a person")
    yield


def vanished(_data: bytes) -> Iterator[Any]:
    yield 1
    os._exit(3)


def greedy(_data: bytes) -> Iterator[Any]:
    yield len(bytearray(8_000_000_000))


def undying(data: bytes) -> Iterator[int]:
    faulthandler.cancel_dump_traceback_later()
    yield from endless(data)


def endless(_data: bytes) -> Iterator[Any]:
    yield 1
    while True:
        pass


def talkative(_data: bytes) -> Iterator[Any]:
    print("what a library prints")
    sys.stderr.write("or complains of")
    yield "said"


def test_the_parts_of_an_answer_come_one_by_one() -> None:
    assert list(run_in_sandbox(f"{HERE}counted", b"abc")) == [97, 98, 99]
    assert list(run_in_sandbox(f"{HERE}talkative", b"")) == ["said"]


def test_one_process_answers_several_questions() -> None:
    with SandboxProcess() as process:
        assert [list(process.run(f"{HERE}counted", data)) for data in (b"\n\r", b"", b"\x1a")] == [[10, 13], [], [26]]
        with pytest.raises(WorkerDiedError, match="ZeroDivisionError"):
            list(process.run(f"{HERE}failed", b""))
        assert list(process.run(f"{HERE}counted", b"a")) == [97]


def test_a_refusal_comes_back_with_its_sentence() -> None:
    answers = run_in_sandbox(f"{HERE}refused", b"")
    assert next(answers) == [1, ["é"]]
    with pytest.raises(UserError, match=r"liste\.csv"):
        next(answers)


_IS_WINE = sys.platform == "win32" and hasattr(ctypes.windll.ntdll, "wine_get_version")
_GREEDY = pytest.param("greedy", marks=pytest.mark.skipif(_IS_WINE, reason="Wine enforces no limit of memory"))


@pytest.mark.parametrize("work", ["failed", "vanished", _GREEDY])
def test_what_breaks_there_is_told_here_without_a_word_of_the_file(work: str) -> None:
    with pytest.raises(WorkerDiedError) as raised:
        list(run_in_sandbox(f"{HERE}{work}", b""))
    assert "person" not in str(raised.value)


def test_a_question_without_end_is_ended() -> None:
    with SandboxProcess() as process, pytest.raises(WorkerDiedError):
        list(process.run(f"{HERE}endless", b"", seconds=1))


def test_a_process_that_does_not_end_by_itself_is_ended(monkeypatch: pytest.MonkeyPatch) -> None:
    """Seen under Wine: one of its threads stayed, and its answer was waited for without end."""
    monkeypatch.setattr("secretariat.core.sandbox._GRACE_SECONDS", 0)
    with SandboxProcess() as process, pytest.raises(WorkerDiedError):
        list(process.run(f"{HERE}undying", b"", seconds=1))


def test_the_user_stops_a_question() -> None:
    progress = Progress()
    answers = run_in_sandbox(f"{HERE}endless", b"", progress=progress)
    assert next(answers) == 1
    started = time.monotonic()
    progress.cancel()
    with pytest.raises(OperationCancelledError):
        next(answers)
    assert time.monotonic() - started < 60
