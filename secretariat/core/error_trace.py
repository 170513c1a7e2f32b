"""Record what the program did and where errors happened, in a form that can leave the computer.

The message of an exception may quote a member, and a path names the Windows user. No attempt is made to clean such
text: it is left out. Only text and names from the source code, and numbers, are ever written.
"""

from __future__ import annotations

import logging
import re
from collections.abc import Iterator
from contextlib import contextmanager
from enum import Enum
from pathlib import Path

from secretariat.core.user_dirs import logs_folder

logger = logging.getLogger(__name__)

ACTIVITY_LOG = "activity.log"
CRASH_LOG = "crash.log"
_MAX_LINES = 500
_CRASH_TITLE = re.compile(r"(Fatal Python error|Windows fatal exception): [\w -]+")
_CRASH_FRAME = re.compile(r'  File "(?:.*[/\\])?(?P<file>\w+\.py)", line (?P<line>\d+) in (?P<function>[\w<>]+)')


class PrivateFormatter(logging.Formatter):
    """Format a record without its text arguments or the message of its exception.

    The record's own message must be a string literal, which ``tests/system/test_log.py`` checks.
    """

    def format(self, record: logging.LogRecord) -> str:
        message = str(record.msg)
        if isinstance(record.args, tuple) and record.args:
            message %= tuple(_redact(argument) for argument in record.args)

        place = f"{record.module}.{record.funcName}:{record.lineno}"
        title = f"{self.formatTime(record)} {record.levelname} {place} {message}"
        if not record.exc_info:
            return title
        return f"{title}\n{format_trace(record.exc_info[1])}"


def _redact(argument: object) -> object:
    """Return what the log may show of an argument: an integer, or a name from the source code."""
    if isinstance(argument, Enum):
        return argument.name
    if isinstance(argument, type):
        return argument.__name__
    if argument is None or isinstance(argument, int):
        return argument
    return "<hidden>"


@contextmanager
def suppress_and_log(message: str, *error_types: type[Exception]) -> Iterator[None]:
    """Suppress these errors like ``contextlib.suppress``, and log them under ``message``, a string literal."""
    try:
        yield
    except error_types:
        # The third frame is the caller's: the second belongs to ``contextlib``.
        logger.info(message, exc_info=True, stacklevel=3)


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


def read_recent_log() -> str:
    """Return the last lines of this computer's log, oldest first."""
    lines = _read_lines(logs_folder() / f"{ACTIVITY_LOG}.1") + _read_lines(logs_folder() / ACTIVITY_LOG)
    return "\n".join(lines[-_MAX_LINES:])


def read_recent_crashes() -> str:
    """Return the calls of the last crashes. Python writes this log itself, with full paths, which are left out."""
    lines = []
    for line in _read_lines(logs_folder() / CRASH_LOG):
        if _CRASH_TITLE.fullmatch(line):
            lines.append(line)
        elif frame := _CRASH_FRAME.fullmatch(line):
            lines.append(f"  {frame['file']}:{frame['line']} {frame['function']}")
    return "\n".join(lines[-_MAX_LINES:])


def _read_lines(file: Path) -> list[str]:
    try:
        return file.read_text("utf-8", "replace").splitlines()
    except OSError:
        return []
