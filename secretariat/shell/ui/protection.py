"""Offer to protect the open association with a password, or to manage that protection.

See docs/design/sharing.md#encryption.
"""

from __future__ import annotations

from typing import Any

from secretariat.core import key_storage
from secretariat.core.encryption import (
    ENCRYPTION_UNAVAILABLE,
    EncryptionKey,
    is_encryption_available,
)
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.shell.ui.key_change import change_association_key, encrypt_older_copies
from secretariat.shell.ui.key_steps_dialog import KeyStepsDialog
from secretariat.shell.ui.new_key_dialog import NewKeyDialog
from secretariat.ui.widgets.basic_controls import button, divider_line, label


def show_protection(window: Any) -> None:
    """Offer to protect the open association, or else to manage its protection; or say why that is not possible."""
    store = window.context.opened.store
    if store.file is None:
        message = _("This association is on a server, where each person already has a password.")
        window.context.notify(message, kind="warning")
    elif not is_encryption_available():
        window.context.notify(_(ENCRYPTION_UNAVAILABLE), kind="warning")
    elif store.key is not None:
        ProtectionDialog(window, store.key).open()
    elif refusal := store.find_refusal(Permission.ADMINISTRATION):
        window.context.notify(refusal, kind="warning")
    else:
        NewKeyDialog(window).open()


class ProtectionDialog(KeyStepsDialog):
    """Offer what can be done on a protected association. Only one's own password needs no permission."""

    def __init__(self, window: Any, key: EncryptionKey) -> None:
        super().__init__(window, _("This association is protected"))
        self._window = window
        self._key = key

        self.begin_step()
        self.password_button = button(_("Change my password…"), on=self._ask_new_password)
        self.add_buttons(self.password_button)
        self.add_remember_box(key_storage.is_key_remembered(key.identifier))
        self.remember_box.setEnabled(key_storage.has_password(key.identifier))
        self.remember_box.clicked.connect(self._set_remembered)

        self.form.add_widget(divider_line())
        advice = _("Make a new key when someone leaves the board, or if the recovery sheet is lost.")
        self.form.add_widget(label(advice, wrap=True))
        self.new_key_button = button(_("New key and sheet…"), on=self._make_new_key)
        self.remove_button = button(_("Remove the protection…"), on=self._remove_protection)
        self.add_buttons(self.new_key_button, self.remove_button)
        if refusal := self.context.opened.store.find_refusal(Permission.ADMINISTRATION):
            self.new_key_button.setEnabled(False)
            self.remove_button.setEnabled(False)
            self.form.add_widget(label(refusal, "muted", wrap=True))

        self.copies_button = button(_("Protect the older backups"), "link", on=self._protect_copies)
        self.add_buttons(self.copies_button)
        self.cancel_button.hide()
        self.show_step(_("Close"), self.accept)

    def _set_remembered(self, is_remembered: bool) -> None:
        def work() -> None:
            key_storage.set_key_remembered(self._key, is_remembered)

        self.run_job(work, lambda: None)

    def _ask_new_password(self) -> None:
        identifier = self._key.identifier
        self.begin_step(_("Your password is valid on this computer only. The recovery sheet stays the same."))
        if key_storage.has_password(identifier) and not key_storage.is_key_remembered(identifier):
            self.add_password("current", _("Current password"))
        self.add_new_password(_("New password"))
        self.cancel_button.show()
        self.show_step(_("Change my password"), self._change_password)

    def _change_password(self) -> None:
        values = self.form.values()

        def work() -> None:
            if "current" in values:
                key_storage.unlock_with_password(self._key.identifier, values["current"])
            key_storage.save_key(self._key, values["password"])

        def on_changed() -> None:
            self.accept()
            self.context.notify(_("Your password is changed."))

        self.run_job(work, on_changed)

    def _make_new_key(self) -> None:
        self.accept()
        NewKeyDialog(self._window).open()

    def _remove_protection(self) -> None:
        text = _(
            "Anyone who has the file or a new backup will be able to read it. Keep the recovery sheet: the older"
            " backups stay protected."
        )
        if place := self.context.opened.backup_manager.find_cloud_name():
            text += " " + _("The next backups in {place} will not be encrypted either.", place=place)
        if self.context.opened.shared_folder is not None:
            text += " " + _("Tell your colleagues: each of them will be asked to accept this.")
        if self.context.ask(self, _("Remove the protection?"), text, verb=_("Remove the protection")):
            self.accept()
            change_association_key(self._window, None, _("The association is no longer protected."))

    def _protect_copies(self) -> None:
        self.accept()
        encrypt_older_copies(self._window, reports_success=True)
