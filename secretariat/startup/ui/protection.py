"""Protect the open association with a password, and manage that protection afterwards (decision 073)."""

from __future__ import annotations

import shutil
from contextlib import suppress
from pathlib import Path
from typing import Any

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLineEdit

from secretariat.application.leftovers import convert_leftovers, forget_signers
from secretariat.core import key_storage
from secretariat.core.atomic_write import write_atomically
from secretariat.core.encryption import (
    ENCRYPTION_UNAVAILABLE,
    EncryptionKey,
    KeyRequiredError,
    is_encryption_available,
    normalize_key_text,
)
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, for_document
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.core.tempfiles import ensure_private_temp_folder
from secretariat.core.unsafe_locations import detect_location_risk
from secretariat.core.user_dirs import documents_folder
from secretariat.db.file_encryption import (
    ONLINE_VERSIONS_WARNING,
    change_file_key,
    list_outdated_copies,
    reencrypt_copies,
)
from secretariat.db.file_lineage_check import read_association_identity
from secretariat.db.kept_versions import list_conflicted_copies
from secretariat.db.raw_sqlite import read_file_key
from secretariat.db.work_notes import get_notes_folder
from secretariat.startup.ui.unlock import NOT_THE_PASSWORD, KeyStepsDialog
from secretariat.ui.actions import act
from secretariat.ui.dialogs import file_chooser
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


class NewKeyDialog(KeyStepsDialog):
    """Ask for a password, hand out the recovery sheet and check it, and only then encrypt the file with a new key."""

    def __init__(self, window: Any) -> None:
        self._former_key: EncryptionKey | None = window.context.opened.store.key
        super().__init__(window, _("New key") if self._former_key else _("Protect with a password"))
        self._window = window
        self._key = EncryptionKey.generate()
        self._password = ""
        self._is_remembered = False
        self._sheet = b""
        self._is_copied_by_hand = True

        self.set_subtitle(_("Step {number} of 3", number=1))
        if self._former_key is None:
            purpose = _(
                "The file and its backups will be unreadable without a password, even to someone who finds your"
                " computer or your USB stick."
            )
        else:
            purpose = _(
                "The former sheet and passwords will not open the new file. Your colleagues will type the new key"
                " once. Copies that someone has already taken stay readable to that person."
            )
        self.begin_step(purpose)
        warning = _(
            "You will print a recovery sheet. If you lose both the sheet and the password, the data is lost for good."
        )
        self.form.add_widget(label(warning, "strong", wrap=True))

        self.add_new_password(_("Your password (you may keep the same)") if self._former_key else _("Your password"))
        self.add_remember_box(bool(self._former_key and key_storage.is_key_remembered(self._former_key.identifier)))
        self.show_step(_("Continue"), self._prepare_sheet)

    def _prepare_sheet(self) -> None:
        self._password = self.form.value("password")
        self._is_remembered = self.remember_box.isChecked()
        app = self.context.opened
        today = self.context.today()

        def work() -> None:
            from secretariat.pdf.recovery_sheet import build_recovery_sheet

            if self._is_remembered:
                key_storage.find_keyring()
            self._sheet = build_recovery_sheet(app.association.detail().name, today, self._key)

        self.run_job(work, self._show_sheet)

    def _show_sheet(self) -> None:
        self.set_subtitle(_("Step {number} of 3", number=2))
        self.begin_step(
            _(
                "Print the recovery sheet. Its key opens the association on another computer, or if you forget your"
                " password. It will not be shown again."
            )
        )

        self.key_label = label(self._key.text, "title")
        self.key_label.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self.form.add_widget(self.key_label)
        self.print_button = button(_("Print the recovery sheet…"), icon="printer", on=self._print_sheet)
        self.save_button = button(_("Save as…"), icon="download", on=self._save_sheet)
        self.add_buttons(self.print_button, self.save_button)

        advice = _(
            "Without a printer, copy the key by hand, or save the sheet to print it elsewhere. Do not leave it on this"
            " computer, on the backup stick or in the shared folder."
        )
        self.form.add_widget(label(advice, "muted", wrap=True))
        self.show_step(_("I have the sheet"), self._ask_key_back)
        self.print_button.setFocus()

    def _print_sheet(self) -> None:
        from secretariat.ui.pdf_output import send_to_printer

        send_to_printer(
            self.context,
            self,
            self._sheet,
            1,
            title=_("Recovery sheet"),
            on_done=lambda _result: self._on_sheet_issued(),
        )

    def _save_sheet(self) -> None:
        # The last folder used is often the shared one.
        app = self.context.opened
        documents = file_chooser.find_start_folder(documents_folder())
        folder = Path.home() if _is_shared_place(app, documents) else documents
        name = for_document(_("Recovery sheet")) + ".pdf"
        file_types = [(_("PDF document"), "*.pdf")]
        target = file_chooser.ask_save_file(self, _("Save as"), name, file_types, folder)
        if target is None:
            return
        self.problem.hide()

        def work() -> None:
            if _is_shared_place(app, target.parent):
                raise UserError(
                    N_("Anyone who opens this folder would have both the file and its key. Save the sheet elsewhere.")
                )
            with write_atomically(target) as file:
                file.write_bytes(self._sheet)

        def on_saved() -> None:
            self._on_sheet_issued()
            self.context.notify(_("Sheet saved. Delete this PDF once it is printed."), written=target)

        self.run_job(work, on_saved)

    def _on_sheet_issued(self) -> None:
        self._is_copied_by_hand = False

    def _ask_key_back(self) -> None:
        self.set_subtitle(_("Step {number} of 3", number=3))
        groups = self._key.text.split("-")
        if self._is_copied_by_hand:  # any character may have been copied wrongly
            self.begin_step(_("To check your copy, type the whole key as you wrote it down."))
            self._add_key_part("key", _("Key of the recovery sheet"), self._key.text, span=12)
        else:
            self.begin_step(_("To check your sheet, type two of the seven groups of its key."))
            self._add_key_part("first", _("First group"), groups[0], span=6)
            self._add_key_part("last", _("Last group"), groups[-1], span=6)
        self.back_button = button(_("See the key again"), "link", on=self._show_sheet)
        self.add_buttons(self.back_button)
        self.show_step(_("Change the key") if self._former_key else _("Protect"), self._store_key)

    def _add_key_part(self, name: str, text: str, expected: str, *, span: int) -> None:
        def check(typed: str) -> tuple[str, str] | None:
            if normalize_key_text(typed) == normalize_key_text(expected):
                return None
            if typed == self._password:
                return "error", _(NOT_THE_PASSWORD)
            return "error", _("This is not what the sheet says.")

        self.form.add(name, text, QLineEdit(), span, check=check, missing=_("Copy this from the sheet."))

    def _store_key(self) -> None:
        def work() -> None:
            key_storage.save_key(self._key, self._password, replaces=self._former_key)
            with suppress(UserError):  # the keyring was there at the first step; reported after the encryption
                key_storage.set_key_remembered(self._key, self._is_remembered)

        self.run_job(work, self._encrypt)

    def _encrypt(self) -> None:
        self.accept()
        message = _("The key is changed.") if self._former_key else _("The association is protected.")
        if self.context.opened.shared_folder is not None:
            message += " " + _(
                "Give the sheet to the others: they will type its key once. The copy on their computer stays as it is"
                " until they next open it."
            )
        if self._is_remembered and not key_storage.is_key_remembered(self._key.identifier):
            message += " " + _("This computer could not remember the password: it will be asked for at each opening.")
        _change_key(self._window, self._key, message)


def _is_shared_place(app: Any, folder: Path) -> bool:
    """Return whether a folder is within the shared one, or within the file's own if that is on a cloud or network."""
    files = [app.store.file] if detect_location_risk(app.store.file) else []
    if app.shared_folder is not None:
        files.append(app.shared_folder.shared_file)
    return any(folder.resolve().is_relative_to(file.parent.resolve()) for file in files)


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
        if self.context.opened.shared_folder is not None:
            text += " " + _("Tell your colleagues: each of them will be asked to accept this.")
        if self.context.ask(self, _("Remove the protection?"), text, verb=_("Remove the protection")):
            self.accept()
            _change_key(self._window, None, _("The association is no longer protected."))

    def _protect_copies(self) -> None:
        self.accept()
        _encrypt_copies(self._window, reports_success=True)


def _change_key(window: Any, key: EncryptionKey | None, message: str) -> None:
    """Close the association, give its file another key or none, open it again and show ``message``."""
    app = window.context.opened
    store = app.store
    now = window.context.to_local_time(app.clock.now())
    for viewer in list(window.backup_viewers):
        viewer.close()

    is_readable_online = key is not None and app.backup_manager.has_been_online()

    def change(file: Path) -> None:
        change_file_key(file, key, now=now, actor=store.actor, workstation=store.workstation)

    def on_done(_result: object) -> None:
        if is_readable_online:
            window.context.notify(message + " " + _(ONLINE_VERSIONS_WARNING), kind="warning")
        else:
            window.context.notify(message)

    window.opening.reopen(change, on_done=on_done, title=_("Changing the protection"))


def follow_opened_key(window: Any) -> None:
    """Tidy this computer after a protected file was opened; the first time for its key, encrypt old copies.

    The file may have been given its key here, or on a colleague's computer.
    """
    app = window.context.opened
    file = app.store.file
    key = app.store.key
    forget_signers(window.settings)

    def work(_progress: Progress) -> bool:
        key_storage.retire_older_keys(key, read_association_identity(file))
        if not key_storage.is_conversion_due(key.identifier):
            return False
        convert_leftovers(file)
        shutil.rmtree(ensure_private_temp_folder("looks"), ignore_errors=True)
        return True

    def on_done(is_conversion_due: bool) -> None:
        if is_conversion_due and window.context.app is app:
            _encrypt_copies(window, reports_success=False)

    act(window.context, work, on_done=on_done, owner=window).hide_progress()


def _list_readable_copies(app: Any) -> list[Path]:
    """List the copies that are not under the file's key, including conflicted copies that could not be removed."""
    copies = list_outdated_copies(app.store.file)
    if app.shared_folder is not None:
        for copy in list_conflicted_copies(app.shared_folder.shared_file):
            with suppress(OSError, KeyRequiredError):
                is_other_association = get_notes_folder(copy).is_dir()
                if not is_other_association and read_file_key(copy) != app.store.key:
                    copies.append(copy)
    return copies


def _encrypt_copies(window: Any, *, reports_success: bool) -> None:
    """Put the older copies under the file's key, and name one that stays readable."""
    context = window.context
    app = context.opened

    def work(_progress: Progress) -> list[Path]:
        reencrypt_copies(app.store.file)
        key_storage.mark_conversion_done(app.store.key.identifier)
        return _list_readable_copies(app)

    def on_done(remaining: list[Path]) -> None:
        if remaining:
            message = _(
                "“{name}” could not be protected. Delete this copy if you do not need it.", name=remaining[0].name
            )
            context.notify(message, kind="warning", written=remaining[0])
        elif reports_success:
            context.notify(_("All the backups found are protected by the current key."))

    act(context, work, on_done=on_done, title=_("Protecting the backups"), owner=window)
