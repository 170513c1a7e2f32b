"""Set up the log file, which records errors without personal data."""

from __future__ import annotations

import faulthandler
import logging
from pathlib import Path

from secretariat.core.errors import InfrastructureError
from secretariat.core.file_names import ensure_folder
from secretariat.core.user_dirs import logs_folder


class _LazyFileHandler(logging.Handler):
    """Open a rotating log file at the first record, since most runs log nothing."""

    def __init__(self, file: Path) -> None:
        super().__init__()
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


def start_logging() -> None:
    """Log to a rotating file and enable the crash log; without a writable folder, discard the records."""
    root = logging.getLogger("secretariat")
    if root.handlers:
        return
    root.setLevel(logging.INFO)
    try:
        folder = ensure_folder(logs_folder())
        handler: logging.Handler = _LazyFileHandler(folder / "secretariat.log")
        faulthandler.enable(open(folder / "crash.log", "a", encoding="utf-8"))  # noqa: SIM115 (kept open for the crash)
    except (OSError, InfrastructureError):
        handler = logging.NullHandler()
    handler.setFormatter(logging.Formatter("%(asctime)s %(levelname)s %(name)s %(message)s"))
    root.addHandler(handler)
