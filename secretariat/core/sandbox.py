"""Process untrusted files in a subprocess with time and memory limits, so that a bad file cannot crash the program.

The subprocess is ``python -m secretariat --apart`` (``secretariat --apart`` when installed) and imports only what the
task needs. A request is a JSON line followed by the file's bytes. Each part of the reply is a JSON line, or raw bytes
after a line giving their length.
"""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Generator, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO, Any

from secretariat.core.errors import OperationCancelledError, SecretariatError, UserError
from secretariat.core.progress import Progress

SECONDS = 120
"""Default time limit of one request, in seconds."""

_GRACE_SECONDS = 3  # time left for the subprocess to exit by itself

MEMORY = 4_000_000_000
"""Memory limit of the subprocess, in bytes."""

# Constants of the Windows API.
_SEM_FAILCRITICALERRORS = 0x0001
_SEM_NOGPFAULTERRORBOX = 0x0002
_JOB_OBJECT_LIMIT_PROCESS_MEMORY = 0x0100
_JOB_OBJECT_EXTENDED_LIMIT_INFORMATION = 9


class WorkerDiedError(Exception):
    """Raised when the sandbox process fails before completing its reply: out of memory, timed out or crashed."""


class SandboxProcess:
    """Run a subprocess that handles requests one at a time until it is closed or dies."""

    is_idle = True
    """Whether the last reply was read completely."""

    def __init__(self) -> None:
        import subprocess

        self._process = subprocess.Popen(
            [*_build_command(), "--apart"],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            env=_build_environment(),
            creationflags=getattr(subprocess, "CREATE_NO_WINDOW", 0),
        )

    def __enter__(self) -> SandboxProcess:
        return self

    def __exit__(self, *_error: object) -> None:
        self.close()

    @property
    def is_alive(self) -> bool:
        return self._process.poll() is None

    def close(self) -> None:
        """Kill the subprocess, even if it is busy."""
        self._process.kill()
        for stream in (self._process.stdin, self._process.stdout):
            with suppress(OSError):
                stream.close()  # type: ignore[union-attr]
        self._process.wait()

    def run(
        self, work: str, data: bytes, *, seconds: float = SECONDS, progress: Progress | None = None, **options: Any
    ) -> Iterator[Any]:
        """Run a generator function on ``data`` in the subprocess and yield its JSON values or bytes.

        ``work`` is ``"package.module:function"``. Raises ``UserError`` for the function's user errors,
        ``WorkerDiedError`` if it fails, and ``OperationCancelledError`` if the user stops it.
        """
        from secretariat.core.i18n import get_language

        requests = self._process.stdin
        replies = self._process.stdout
        assert requests is not None
        assert replies is not None

        self.is_idle = False
        with (progress or Progress()).on_cancel(self._process.kill), self._kill_after(seconds + _GRACE_SECONDS):
            try:
                request = {
                    "work": work,
                    "size": len(data),
                    "how": options,
                    "seconds": seconds,
                    "language": get_language(),
                }
                requests.write(json.dumps(request).encode() + b"\n")
                requests.write(data)
                requests.flush()
                outcome, *details = yield from _read_parts(replies)
            except (OSError, ValueError) as error:
                if progress is not None and progress.is_cancelled:
                    raise OperationCancelledError from None
                raise WorkerDiedError(type(error).__name__) from None

        self.is_idle = True
        if outcome == "refused":
            message, values = details
            raise UserError(message, **values)
        if outcome != "end":
            raise WorkerDiedError(*details)

    @contextmanager
    def _kill_after(self, seconds: float) -> Iterator[None]:
        """Kill the subprocess after a delay, in case it hangs where its own timeout does not apply."""
        from threading import Timer

        timer = Timer(seconds, self._process.kill)
        timer.daemon = True
        timer.start()
        try:
            yield
        finally:
            timer.cancel()


def _read_parts(replies: IO[bytes]) -> Generator[Any, None, list[Any]]:
    """Yield the parts of a reply, and return its last line: ``end``, ``refused`` or ``failed``, with its details."""
    while True:
        match json.loads(replies.readline()):
            case ["part", value]:
                yield value
            case ["bytes", size]:
                content = replies.read(size)
                if len(content) < size:
                    raise BrokenPipeError
                yield content
            case last_line:
                return list(last_line)


def run_in_sandbox(
    work: str, data: bytes, *, progress: Progress | None = None, keep_alive: bool = False, **options: Any
) -> Iterator[Any]:
    """Run one request in a sandbox process and yield its results; see :meth:`SandboxProcess.run`.

    With ``keep_alive``, the process is reused for later requests.
    """
    process = _acquire_process()
    try:
        yield from process.run(work, data, progress=progress, **options)
    finally:
        is_cancelled = progress is not None and progress.is_cancelled
        if (_is_reusing or keep_alive) and process.is_idle and not is_cancelled:
            _idle_processes.append(process)
        else:
            process.close()


def _acquire_process() -> SandboxProcess:
    """Take an idle process that is still alive, or start a new one."""
    with suppress(IndexError):
        while not (process := _idle_processes.pop()).is_alive:
            process.close()
        return process
    return SandboxProcess()


def transform_in_sandbox(work: str, data: bytes, **options: Any) -> bytes:
    """Run ``work`` on ``data`` in the sandbox and return its single result as bytes.

    Raises ``WorkerDiedError`` if it fails.
    """
    (reply,) = run_in_sandbox(work, data, **options)
    return bytes(reply)


_idle_processes: list[SandboxProcess] = []
_is_reusing = False


@contextmanager
def reuse_sandbox_processes() -> Iterator[None]:
    """Reuse sandbox processes within this context, for tests that read hundreds of small files."""
    global _is_reusing
    _is_reusing = True
    try:
        yield
    finally:
        _is_reusing = False
        while _idle_processes:
            _idle_processes.pop().close()


def _build_command() -> list[str]:
    if getattr(sys, "frozen", False):
        return [sys.executable]
    # Skip the site module for a faster start: the full path is passed in PYTHONPATH.
    return [sys.executable, "-P", "-S", "-m", "secretariat"]


def _build_environment() -> dict[str, str]:
    project_root = str(Path(__file__).resolve().parents[2])
    return {**os.environ, "PYTHONPATH": os.pathsep.join(dict.fromkeys([project_root, *filter(None, sys.path)]))}


def serve() -> int:
    """Run the sandbox's main loop: read requests on stdin and reply on stdout until end of input."""
    import faulthandler
    import gc
    import importlib

    from secretariat.core.i18n import set_language

    gc.disable()
    requests, replies = _open_standard_streams()
    _apply_limits()

    def send(*reply: object) -> None:
        replies.write(json.dumps(reply, default=str).encode() + b"\n")
        replies.flush()

    with open(os.devnull, "w") as devnull:
        sys.stdout = sys.stderr = devnull
        while line := requests.readline():
            request = json.loads(line)
            data = requests.read(request["size"])

            # The watchdog thread does not need the GIL, so it also stops a native library that hangs.
            faulthandler.dump_traceback_later(request["seconds"], exit=True, file=devnull)
            set_language(request["language"])

            module, _colon, name = request["work"].partition(":")
            try:
                for part in getattr(importlib.import_module(module), name)(data, **request["how"]):
                    if isinstance(part, bytes):
                        send("bytes", len(part))
                        replies.write(part)
                    else:
                        send("part", part)
                send("end")
            except SecretariatError as user_error:
                send("refused", user_error.message, user_error.values)
            except BaseException as error:  # a Rust panic does not derive from Exception
                send("failed", _describe_error(error))

            faulthandler.cancel_dump_traceback_later()
            data = part = b""  # free the memory while idle
            gc.collect(0)
    return 0


def _describe_error(error: BaseException) -> str:
    """Return an error's type and source location, without any content of the processed file."""
    trace = error.__traceback__
    while trace is not None and trace.tb_next is not None:
        trace = trace.tb_next
    where = f" ({Path(trace.tb_frame.f_code.co_filename).name}:{trace.tb_lineno})" if trace is not None else ""
    return type(error).__name__ + where


def _open_standard_streams() -> tuple[IO[bytes], IO[bytes]]:
    if sys.platform != "win32":
        return open(0, "rb"), open(1, "wb")
    # A Windows GUI program has no standard streams, but it still inherits their handles.
    import _winapi
    import msvcrt

    input_handle = _winapi.GetStdHandle(_winapi.STD_INPUT_HANDLE)
    output_handle = _winapi.GetStdHandle(_winapi.STD_OUTPUT_HANDLE)
    requests = msvcrt.open_osfhandle(input_handle, os.O_RDONLY)
    replies = msvcrt.open_osfhandle(output_handle, 0)
    return open(requests, "rb"), open(replies, "wb")


def _apply_limits() -> None:
    """Limit memory and disable crash reports; where that fails, only the time limit applies."""
    if sys.platform == "win32":
        _apply_windows_limits()
        return
    import resource

    with suppress(ValueError, OSError):
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        resource.setrlimit(resource.RLIMIT_AS, (MEMORY, MEMORY))


def _apply_windows_limits() -> None:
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

    kernel = ctypes.CDLL("kernel32")  # 64-bit Windows has a single calling convention
    kernel.SetErrorMode(_SEM_FAILCRITICALERRORS | _SEM_NOGPFAULTERRORBOX)  # no dialog for critical errors or crashes

    kernel.CreateJobObjectW.restype = kernel.GetCurrentProcess.restype = wintypes.HANDLE
    job = wintypes.HANDLE(kernel.CreateJobObjectW(None, None))
    limits = Extended(basic=Basic(flags=_JOB_OBJECT_LIMIT_PROCESS_MEMORY), process_memory=MEMORY)
    kernel.SetInformationJobObject(
        job, _JOB_OBJECT_EXTENDED_LIMIT_INFORMATION, ctypes.byref(limits), ctypes.sizeof(limits)
    )
    kernel.AssignProcessToJobObject(job, wintypes.HANDLE(kernel.GetCurrentProcess()))
