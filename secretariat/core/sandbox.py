"""Process untrusted files in a subprocess with time and memory limits, so that a bad file cannot crash the program.

The subprocess is ``python -m secretariat --apart`` (``secretariat --apart`` when installed) and imports only what the
task needs. A request is a JSON line followed by the file's bytes. Each part of the reply is a JSON line, or raw bytes
after a line giving their length. ``sandbox_worker`` is the subprocess's side.
"""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Generator, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO, Any

from secretariat.core.errors import OperationCancelledError, UserError
from secretariat.core.progress import Progress

SECONDS = 120
"""Default time limit of one request, in seconds."""

_GRACE_SECONDS = 3  # time left for the subprocess to exit by itself

_idle_processes: list[SandboxProcess] = []
_is_reusing = False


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
    while True:
        try:
            process = _idle_processes.pop()
        except IndexError:
            return SandboxProcess()

        if process.is_alive:
            return process
        process.close()


def transform_in_sandbox(work: str, data: bytes, **options: Any) -> bytes:
    """Run ``work`` on ``data`` in the sandbox and return its single result as bytes.

    Raises ``WorkerDiedError`` if it fails.
    """
    (reply,) = run_in_sandbox(work, data, **options)
    return bytes(reply)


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
