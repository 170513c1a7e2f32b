"""Set up the log file, which holds no personal data and goes into problem reports."""

from __future__ import annotations

import faulthandler
import logging
from pathlib import Path
from time import monotonic

from secretariat import __version__
from secretariat.core.error_trace import ACTIVITY_LOG, CRASH_LOG, PrivateFormatter, format_trace, suppress_and_log
from secretariat.core.errors import InfrastructureError
from secretariat.core.file_names import ensure_folder
from secretariat.core.user_dirs import logs_folder

_REPEAT_INTERVAL_S = 600


class _LazyFileHandler(logging.Handler):
    """Open a rotating log file at the first record, so that its imports do not delay the start."""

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
            self._target.emit(_build_version_record())
        self._target.emit(record)

    def close(self) -> None:
        if self._target is not None:
            self._target.close()
        super().close()


def _build_version_record() -> logging.LogRecord:
    """Build the line that comes first for each run that logs anything."""
    return logging.LogRecord(__name__, logging.INFO, __file__, 0, f"version {__version__}", None, None, "start")


class _RepeatedErrorFilter(logging.Filter):
    """Drop an error that was just logged, so that a failing poll does not push everything else out of the log."""

    def __init__(self) -> None:
        super().__init__()
        self._logged_at: dict[str, float] = {}  # by trace

    def filter(self, record: logging.LogRecord) -> bool:
        if not record.exc_info:
            return True

        trace = f"{record.msg}\n{format_trace(record.exc_info[1])}"
        logged_at = self._logged_at.get(trace)
        if logged_at is not None and monotonic() - logged_at < _REPEAT_INTERVAL_S:
            return False
        self._logged_at[trace] = monotonic()
        return True


def _delete_former_logs(folder: Path) -> None:
    """Delete the logs of version 1.1.0 and earlier, which may quote members."""
    for file in (*folder.glob("secretariat.log*"), *folder.glob("errors.log*")):
        with suppress_and_log("a former log was not deleted", OSError):
            file.unlink()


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

    handler = _LazyFileHandler(folder / ACTIVITY_LOG, PrivateFormatter())
    handler.addFilter(_RepeatedErrorFilter())
    root.addHandler(handler)
    _delete_former_logs(folder)
