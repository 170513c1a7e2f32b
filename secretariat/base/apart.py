"""Work on what comes from outside, in a process of its own with limits: whatever a damaged file does ends there.

``python -m secretariat --apart`` (the installed program: ``secretariat --apart``) is that process. It imports what the
work needs and nothing else. A question is a line of JSON and the bytes of the file; each part of an answer is a line,
or bytes behind a line that counts them.
"""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO, Any

from secretariat.base.errors import Cancelled, Refusal, SecretariatError
from secretariat.base.progress import Progress

SECONDS = 120
"""How long one question may take."""

_GRACE = 3  # seconds that the process has for ending by itself

MEMORY = 4_000_000_000
"""Bytes that the process may ask for."""


class Perished(Exception):
    """The process ended before its answer did: out of memory or of time, or by what it read."""


class Apart:
    """The process: it answers questions one after the other, until it is closed or perishes."""

    is_free = True
    """Whether its last answer came to its end."""

    def __init__(self) -> None:
        import subprocess

        self._process = subprocess.Popen(
            [*_program(), "--apart"],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            env=_environment(),
            creationflags=getattr(subprocess, "CREATE_NO_WINDOW", 0),
        )

    def __enter__(self) -> Apart:
        return self

    def __exit__(self, *_error: object) -> None:
        self.close()

    @property
    def is_alive(self) -> bool:
        return self._process.poll() is None

    def close(self) -> None:
        """End the process, whatever it does."""
        self._process.kill()
        for stream in (self._process.stdin, self._process.stdout):
            with suppress(OSError):
                stream.close()  # type: ignore[union-attr]
        self._process.wait()

    def ask(
        self, work: str, data: bytes, *, seconds: float = SECONDS, progress: Progress | None = None, **how: Any
    ) -> Iterator[Any]:
        """What ``work`` (``"package.module:function"``, which yields plain values) makes of the bytes, part by part.

        Raises its refusals as :class:`Refusal`, :class:`Perished`, and ``Cancelled`` when the user stops it.
        """
        from secretariat.base.i18n import language

        questions, answers = self._process.stdin, self._process.stdout
        assert questions is not None
        assert answers is not None
        self.is_free = False
        with (progress or Progress()).stopping(self._process.kill), self._ended_after(seconds + _GRACE):
            try:
                question = {"work": work, "size": len(data), "how": how, "seconds": seconds, "language": language()}
                questions.write(json.dumps(question).encode() + b"\n")
                questions.write(data)
                questions.flush()
                while (told := json.loads(answers.readline()))[0] in ("part", "bytes"):
                    part = told[1] if told[0] == "part" else answers.read(told[1])
                    if told[0] == "bytes" and len(part) < told[1]:
                        raise BrokenPipeError
                    yield part
            except (OSError, ValueError) as error:
                if progress is not None and progress.is_cancelled:
                    raise Cancelled from None
                raise Perished(type(error).__name__) from None
        self.is_free = True
        if told[0] == "refused":
            raise Refusal(told[1], **told[2])
        if told[0] != "end":
            raise Perished(told[1])

    @contextmanager
    def _ended_after(self, seconds: float) -> Iterator[None]:
        """The process ends itself when its time is over; this is for one that hangs before it listens, or in ending."""
        from threading import Timer

        timer = Timer(seconds, self._process.kill)
        timer.daemon = True
        timer.start()
        try:
            yield
        finally:
            timer.cancel()


def ask(work: str, data: bytes, *, progress: Progress | None = None, stays: bool = False, **how: Any) -> Iterator[Any]:
    """One question to a process; one that ``stays`` takes the next too. See :meth:`Apart.ask`."""
    process = _free()
    try:
        yield from process.ask(work, data, progress=progress, **how)
    finally:
        if (_keeps or stays) and process.is_free and not (progress and progress.is_cancelled):
            _kept.append(process)
        else:
            process.close()


def _free() -> Apart:
    with suppress(IndexError):
        while not (process := _kept.pop()).is_alive:
            process.close()
        return process
    return Apart()


def remade(work: str, data: bytes, **how: Any) -> bytes:
    """What ``work`` writes anew from the bytes. Raises :class:`Perished` if it cannot."""
    (told,) = ask(work, data, **how)
    return bytes(told)


_kept: list[Apart] = []
_keeps = False


@contextmanager
def kept() -> Iterator[None]:
    """Have processes that answered whole answer again: for hundreds of small files in turn, as tests read them."""
    global _keeps
    _keeps = True
    try:
        yield
    finally:
        _keeps = False
        while _kept:
            _kept.pop().close()


def _program() -> list[str]:
    if getattr(sys, "frozen", False):
        return [sys.executable]
    # Without the site module: the path is handed over whole, and the start is that much shorter.
    return [sys.executable, "-P", "-S", "-m", "secretariat"]


def _environment() -> dict[str, str]:
    ours = str(Path(__file__).resolve().parents[2])
    return {**os.environ, "PYTHONPATH": os.pathsep.join(dict.fromkeys([ours, *filter(None, sys.path)]))}


def serve() -> int:
    """Answer on standard output what is asked on standard input, until it ends."""
    import faulthandler
    import gc
    import importlib

    from secretariat.base.i18n import set_language

    gc.disable()
    questions, answers = _streams()
    _limit()

    def say(*told: object) -> None:
        answers.write(json.dumps(told, default=str).encode() + b"\n")
        answers.flush()

    with open(os.devnull, "w") as nowhere:
        sys.stdout = sys.stderr = nowhere
        while line := questions.readline():
            question = json.loads(line)
            data = questions.read(question["size"])
            # Its thread needs no turn of Python's: a library that never comes back is ended too.
            faulthandler.dump_traceback_later(question["seconds"], exit=True, file=nowhere)
            set_language(question["language"])
            module, _colon, name = question["work"].partition(":")
            try:
                for part in getattr(importlib.import_module(module), name)(data, **question["how"]):
                    if isinstance(part, bytes):
                        say("bytes", len(part))
                        answers.write(part)
                    else:
                        say("part", part)
                say("end")
            except SecretariatError as refusal:
                say("refused", refusal.message, refusal.values)
            except BaseException as error:  # a panic of a library in Rust is no Exception
                say("failed", _place(error))
            faulthandler.cancel_dump_traceback_later()
            data = part = b""  # one that stays holds on to nothing
            gc.collect(0)
    return 0


def _place(error: BaseException) -> str:
    """What went wrong and where in the program, without a word of the file."""
    trace = error.__traceback__
    while trace is not None and trace.tb_next is not None:
        trace = trace.tb_next
    where = f" ({Path(trace.tb_frame.f_code.co_filename).name}:{trace.tb_lineno})" if trace is not None else ""
    return type(error).__name__ + where


def _streams() -> tuple[IO[bytes], IO[bytes]]:
    if sys.platform != "win32":
        return open(0, "rb"), open(1, "wb")
    # A program with a window has no standard streams of its own there, but it is given their handles all the same.
    import _winapi
    import msvcrt

    given = [_winapi.GetStdHandle(which) for which in (_winapi.STD_INPUT_HANDLE, _winapi.STD_OUTPUT_HANDLE)]
    return open(msvcrt.open_osfhandle(given[0], os.O_RDONLY), "rb"), open(msvcrt.open_osfhandle(given[1], 0), "wb")


def _limit() -> None:
    """Have the system refuse more memory, and no report of a crash shown; where it cannot, time remains the limit."""
    if sys.platform == "win32":
        _limit_windows()
        return
    import resource

    with suppress(ValueError, OSError):
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        resource.setrlimit(resource.RLIMIT_AS, (MEMORY, MEMORY))


def _limit_windows() -> None:
    import ctypes
    from ctypes import wintypes

    class Basic(ctypes.Structure):
        _fields_ = (
            ("process_time", ctypes.c_int64),
            ("job_time", ctypes.c_int64),
            ("flags", wintypes.DWORD),
            ("least", ctypes.c_size_t),
            ("most", ctypes.c_size_t),
            ("processes", wintypes.DWORD),
            ("affinity", ctypes.c_size_t),
            ("priority", wintypes.DWORD),
            ("scheduling", wintypes.DWORD),
        )

    class Extended(ctypes.Structure):
        _fields_ = (
            ("basic", Basic),
            ("counters", ctypes.c_uint64 * 6),
            ("process_memory", ctypes.c_size_t),
            ("job_memory", ctypes.c_size_t),
            ("peak_process", ctypes.c_size_t),
            ("peak_job", ctypes.c_size_t),
        )

    kernel = ctypes.CDLL("kernel32")  # one way of calling for all on 64 bits
    kernel.SetErrorMode(0x0001 | 0x0002)  # no box about a critical error or a crash
    kernel.CreateJobObjectW.restype = kernel.GetCurrentProcess.restype = wintypes.HANDLE
    job = wintypes.HANDLE(kernel.CreateJobObjectW(None, None))
    limits = Extended(basic=Basic(flags=0x0100), process_memory=MEMORY)  # JOB_OBJECT_LIMIT_PROCESS_MEMORY
    kernel.SetInformationJobObject(job, 9, ctypes.byref(limits), ctypes.sizeof(limits))
    kernel.AssignProcessToJobObject(job, wintypes.HANDLE(kernel.GetCurrentProcess()))
