"""Record where errors happened in a form that can leave the computer.

The ordinary log cannot: the message of an exception may quote a member, and a path names the Windows user. Nothing is
filtered out of such text here. Only names from the source code, line numbers and error codes are ever written.
"""

from __future__ import annotations

import logging
import re
from pathlib import Path

from secretariat.core.user_dirs import logs_folder

TRACE_LOG = "errors.log"
CRASH_LOG = "crash.log"
_MAX_LINES = 300
_CRASH_TITLE = re.compile(r"(Fatal Python error|Windows fatal exception): [\w -]+")
_CRASH_FRAME = re.compile(r'  File "(?:.*[/\\])?(\w+\.py)", line (\d+) in ([\w<>]+)')


class TraceFormatter(logging.Formatter):
    """Format the time, place and exception of a record, without its message."""

    def format(self, record: logging.LogRecord) -> str:
        title = f"{self.formatTime(record)} {record.levelname} {record.module}:{record.lineno}"
        return "\n".join(filter(None, (title, format_trace(record.exc_info[1] if record.exc_info else None))))


def format_trace(error: BaseException | None) -> str:
    """Format the type and the calls of an exception and of its causes, latest first."""
    import traceback

    chain: list[BaseException] = []
    lines = []
    while error is not None and error not in chain:
        chain.append(error)
        codes = {name: getattr(error, name, None) for name in ("errno", "winerror", "sqlite_errorcode")}
        numbers = "".join(f" {name}={code}" for name, code in codes.items() if isinstance(code, int))
        lines.append(type(error).__name__ + numbers)
        lines += [
            f"  {frame.f_globals.get('__name__')}:{line} {frame.f_code.co_name}"
            for frame, line in traceback.walk_tb(error.__traceback__)
        ]
        error = error.__cause__ or error.__context__
    return "\n".join(lines)


def read_recent_errors() -> str:
    """Return the last errors recorded on this computer, oldest first."""
    lines = [line for name in (f"{TRACE_LOG}.1", TRACE_LOG) for line in _read_lines(logs_folder() / name)]
    return "\n".join(lines[-_MAX_LINES:])


def read_recent_crashes() -> str:
    """Return the calls of the last crashes. Python writes this log itself, with full paths, which are left out."""
    lines = []
    for line in _read_lines(logs_folder() / CRASH_LOG):
        if _CRASH_TITLE.fullmatch(line):
            lines.append(line)
        elif frame := _CRASH_FRAME.fullmatch(line):
            lines.append(frame.expand(r"  \1:\2 \3"))
    return "\n".join(lines[-_MAX_LINES:])


def _read_lines(file: Path) -> list[str]:
    try:
        return file.read_text("utf-8", "replace").splitlines()
    except OSError:
        return []
