"""Set up the log files: one that stays on this computer, and one without personal data for problem reports."""

from __future__ import annotations

import faulthandler
import logging
from contextlib import suppress
from pathlib import Path
from typing import Any

from secretariat.core.error_trace import CRASH_LOG, TRACE_LOG, TraceFormatter, format_trace
from secretariat.core.errors import InfrastructureError
from secretariat.core.file_names import ensure_folder
from secretariat.core.user_dirs import logs_folder


class _LazyFileHandler(logging.Handler):
    """Open a rotating log file at the first record, since most runs log nothing."""

    def __init__(self, file: Path, formatter: logging.Formatter) -> None:
        super().__init__()
        self.setFormatter(formatter)
        self._file = file
        self._target: logging.Handler | None = None

    def emit(self, record: logging.LogRecord) -> None:
        if self._target is None:
            from logging.handlers import RotatingFileHandler

            # With delay=True, logging handles a missing folder itself instead of raising in the caller.
            self._target = RotatingFileHandler(self._file, "a", 1_000_000, backupCount=3, encoding="utf-8", delay=True)
            self._target.setFormatter(self.formatter)
        self._target.emit(record)

    def close(self) -> None:
        if self._target is not None:
            self._target.close()
        super().close()


class _PrivateFormatter(logging.Formatter):
    """Leave out values and the messages of exceptions while a protected association is open, as they may quote it."""

    def format(self, record: logging.LogRecord) -> str:
        from secretariat.core.encryption import has_keys

        if has_keys():
            error = record.exc_info[1] if record.exc_info else None
            hidden: dict[str, Any] = {"args": None, "exc_info": None, "exc_text": format_trace(error)}
            record = logging.makeLogRecord(vars(record) | hidden)
        return super().format(record)


def clear_logs() -> None:
    """Empty the log files, whose old errors may quote an association that is now protected."""
    for file in logs_folder().glob("secretariat.log*"):
        with suppress(OSError):
            file.write_bytes(b"")  # Windows cannot delete the file that the handler has open


def start_logging() -> None:
    """Log to a rotating file and enable the crash log; without a writable folder, discard the records."""
    root = logging.getLogger("secretariat")
    if root.handlers:
        return
    root.setLevel(logging.INFO)
    try:
        folder = ensure_folder(logs_folder())
        faulthandler.enable(open(folder / CRASH_LOG, "a", encoding="utf-8"))  # noqa: SIM115 (kept open for the crash)
    except (OSError, InfrastructureError):
        root.addHandler(logging.NullHandler())
        return
    formatter = _PrivateFormatter("%(asctime)s %(levelname)s %(name)s %(message)s")
    root.addHandler(_LazyFileHandler(folder / "secretariat.log", formatter))
    root.addHandler(_LazyFileHandler(folder / TRACE_LOG, TraceFormatter()))
