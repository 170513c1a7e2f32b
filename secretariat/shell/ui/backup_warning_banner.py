"""Warn, above the pages, that a password keeps backups from being made, copied or read."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QTimer

from secretariat.core import key_storage
from secretariat.core.encryption import KeyRequiredError
from secretariat.core.i18n import _
from secretariat.core.routes import BackupsRoute
from secretariat.ui.actions import act
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.result_strip import ResultStrip

if TYPE_CHECKING:
    from secretariat.application.backup_warnings import BackupWarning


class BackupWarningBanner(ResultStrip):
    """A ``BackupWarning``, with the buttons that resolve it."""

    def __init__(self, window: Any, warning: BackupWarning) -> None:
        super().__init__("warn", warning.title, warning.detail)
        self._window = window
        self._app = window.context.opened
        self._identifier = warning.key_identifier

        if not self._identifier:
            self.add_action(button(_("Backups"), compact=True, on=lambda: window.go_to(BackupsRoute())))
        else:
            self.add_action(button(_("Unlock…"), compact=True, on=self._unlock))
        if self._identifier and self._app.store.is_server:
            self.add_action(button(_("Back up without protection…"), compact=True, on=self._accept_plain))
            if key_storage.has_password(self._identifier):  # asked at each start, as it was for the file
                QTimer.singleShot(0, self, self._unlock)
        window.show_banner(self)

    def dismiss(self) -> None:
        self.hide()
        self.deleteLater()

    def _unlock(self) -> None:
        if not self._window.ask_key(KeyRequiredError(self._identifier)):
            return
        if self._app.store.is_server:
            self._resume_backups()
        else:
            self._window.opening.reopen()  # which lists what was done on the other computer

    def _accept_plain(self) -> None:
        context = self._window.context
        text = _("Anyone who has one of this computer’s backups will be able to read your members’ details.")
        if context.ask(self._window, _("Back up without protection?"), text, verb=_("Back up without protection")):
            manager = self._app.backup_manager
            act(context, lambda _progress: manager.accept_plain_backups(), on_done=self._resume_backups, owner=self)

    def _resume_backups(self, _result: object = None) -> None:
        self._app.store.restart_idle_timer()
        self.dismiss()
