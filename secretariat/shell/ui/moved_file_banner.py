"""Warn that the open file was moved to a server."""

from __future__ import annotations

from functools import partial
from typing import Any

from PySide6.QtCore import QObject

from secretariat.core.i18n import _
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.result_strip import ResultStrip


class MovedFileBanner(QObject):
    """Say that the open file was moved to a server, and offer to go there or to work in the file again."""

    def __init__(self, window: Any) -> None:
        store = window.context.app.store
        self.strip = ResultStrip("warn", str(store.read_only_error))
        super().__init__(self.strip)
        self._window = window
        self._file = store.target
        go_to_server = partial(window.open_target, window.settings.moved_files[self._file])
        self.server_button = button(_("Open it on the server"), "secondary", compact=True, on=go_to_server)
        self.file_button = button(_("Work in this file…"), compact=True, on=self._use_file_again)
        self.strip.add_action(self.server_button)
        self.strip.add_action(self.file_button)
        window.show_banner(self.strip)

    def _use_file_again(self) -> None:
        window = self._window
        risk = _("It lacks everything done on the server since the move. What you do here will not reach the server.")
        if window.context.ask(window, _("Work in the old file?"), risk, verb=_("Work in this file")):
            window.settings.moved_files.pop(self._file, None)
            window.settings.save()
            window.open_target(self._file)

    def dismiss(self) -> None:
        self.strip.hide()
        self.strip.deleteLater()
