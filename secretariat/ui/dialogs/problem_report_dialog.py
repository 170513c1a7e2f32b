"""Show and save a report without personal data, to attach to an e-mail."""

from __future__ import annotations

import platform
import sqlite3
from pathlib import Path

from PySide6.QtCore import QSize, qVersion
from PySide6.QtWidgets import QPlainTextEdit, QWidget

from secretariat import __version__
from secretariat.core.atomic_write import write_atomically
from secretariat.core.error_trace import read_recent_crashes, read_recent_log
from secretariat.core.i18n import _, get_language
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import label


class ProblemReportDialog(ModalDialog):
    """Show the whole report before it is saved. ``trace`` is that of an error that has just happened."""

    help_page = "signaler-probleme"

    def __init__(self, window: QWidget, context: UiContext, trace: str = "") -> None:
        title = _("An unexpected error occurred") if trace else _("Report a problem")
        subtitle = _("What you had already saved is kept. You can go on working.") if trace else ""
        super().__init__(window, title, subtitle, size=QSize(640, 460))
        self._context = context
        self._report = build_report(window, context, trace)

        advice = _(
            "Save this report, then attach it to an e-mail to the person who helps you with Secrétariat. "
            "In your e-mail, say what you were doing."
        )
        self.text = QPlainTextEdit(self._report, readOnly=True, tabChangesFocus=True)
        self.text.setAccessibleName(_("Content of the report"))
        self.body.addWidget(label(advice, wrap=True))
        self.body.addWidget(self.text, 1)
        self.body.addWidget(label(_("The report contains no personal data. Nothing is sent."), "muted", wrap=True))
        self.save_button = self.add_form_buttons(_("Save the report…"), icon="", on=self._save, is_default=True)

    def _save(self) -> None:
        context = self._context
        report = self._report
        name = f"secretariat-{context.today()}.txt"
        target = context.ask_save(self, _("Report a problem"), name, [(_("Text document"), "*.txt")])
        if target is None:
            return

        def finish(_result: object) -> None:
            self.accept()
            context.notify(_("“{name}” saved. Attach it to your e-mail.", name=target.name), written=target)

        act(context, lambda _progress: _write(report, target), lane="files", owner=self, on_done=finish)


def build_report(window: QWidget, context: UiContext, trace: str = "") -> str:
    """Build the report, in English for the developers. It reads nothing that anybody typed, and no path."""
    screen = window.screen()
    lines = [
        f"Secrétariat {__version__}, {get_language()}",
        platform.platform(),
        f"Python {platform.python_version()}, Qt {qVersion()}, SQLite {sqlite3.sqlite_version}",
        f"Screen: {screen.size().width()} x {screen.size().height()} at {screen.devicePixelRatio():.0%}",
    ]

    if context.app is not None:
        store = context.app.store
        if store.is_server:
            storage = "server"
        elif store.key:
            storage = "encrypted file"
        else:
            storage = "file"
        lines.append(f"Storage: {storage}{', read-only' if store.is_read_only else ''}")
        lines.append(f"Features: {', '.join(sorted(context.features))}")

    log = read_recent_log()
    if trace not in log:  # the log could not be written
        log = f"{log}\n{trace}".strip()
    for title, text in (("Recent log", log), ("Recent crashes", read_recent_crashes())):
        lines += ["", f"{title}:", text or "none"]
    return "\n".join(lines) + "\n"


def _write(report: str, target: Path) -> None:
    with write_atomically(target) as partial:
        partial.write_text(report, encoding="utf-8")
