"""Report uncaught exceptions in a dialog whose details can be copied."""

from __future__ import annotations

import hashlib
import logging
import platform
import sys
import traceback
from time import monotonic
from types import TracebackType

from PySide6.QtCore import QObject, QSize, QThread, Signal
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QApplication, QPlainTextEdit, QWidget

from secretariat import __version__
from secretariat.core.i18n import _
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import label

log = logging.getLogger(__name__)

_REPEAT_INTERVAL_S = 5


class BugDialog(ModalDialog):
    """Report an unexpected error and confirm that saved data is safe."""

    def __init__(self, parent: QWidget | None, details: str, code: str) -> None:
        super().__init__(parent, _("Something unforeseen happened"), _("Code {code}", code=code), size=QSize(640, 420))
        self._details = details
        self.body.addWidget(
            label(
                _(
                    "What was recorded is kept. You can go on working; if it happens again, copy "
                    "the details and send them "
                    "to the person who looks after the program."
                ),
                "muted",
                wrap=True,
            )
        )
        details_view = QPlainTextEdit(details)
        details_view.setReadOnly(True)
        details_view.setProperty("readOnly", True)
        details_view.setAccessibleName(_("Details"))
        self.body.addWidget(details_view, 1)
        self.add_button(_("Copy the details"), icon="note", on=self.copy_details)
        self.add_button(_("Close"), "primary", on=self.accept, is_default=True)

    def copy_details(self) -> None:
        """Copy the error details to the clipboard."""
        QGuiApplication.clipboard().setText(self._details)


class BugReporter(QObject):
    """Show a dialog for each distinct uncaught exception, from any thread."""

    reported = Signal(str, str)
    _caught = Signal(str, str)

    def __init__(self, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._seen: dict[str, float] = {}  # time of the last occurrence, by error code
        self._caught.connect(self._show)

    def install(self) -> None:
        """Install this reporter as ``sys.excepthook``."""
        sys.excepthook = self.handle_exception

    def handle_exception(self, kind: type[BaseException], error: BaseException, trace: TracebackType | None) -> None:
        """Log an uncaught exception and show it, unless the same one occurred in the last five seconds."""
        if issubclass(kind, KeyboardInterrupt):
            sys.__excepthook__(kind, error, trace)
            return
        log.error("unforeseen error", exc_info=(kind, error, trace))
        locations = [f"{frame.filename}:{frame.lineno}" for frame in traceback.extract_tb(trace)]
        code = hashlib.sha256(f"{kind.__name__} {locations}".encode()).hexdigest()[:8].upper()
        last_seen, self._seen[code] = self._seen.get(code), monotonic()
        if last_seen is not None and self._seen[code] - last_seen < _REPEAT_INTERVAL_S:
            return
        details = "".join(traceback.format_exception(kind, error, trace))
        head = f"Secrétariat {__version__} · Python {platform.python_version()} · {platform.platform()}\n\n"
        if QThread.currentThread() is self.thread():
            self._show(head + details, code)
        else:
            self._caught.emit(head + details, code)

    def _show(self, details: str, code: str) -> None:
        self.reported.emit(details, code)
        if isinstance(QApplication.instance(), QApplication):
            dialog = BugDialog(QApplication.activeWindow(), details, code)
            dialog.open()
