"""Ask for the password of a protected association, or for the key of its recovery sheet."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

from PySide6.QtWidgets import QCheckBox, QLineEdit, QPushButton, QWidget

from secretariat.core import key_storage
from secretariat.core.encryption import (
    EncryptionKey,
    KeyRequiredError,
    find_key,
    has_keys,
    is_encryption_available,
    normalize_key_text,
)
from secretariat.core.errors import SecretariatError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.password_strength import is_trivial_password
from secretariat.core.progress import Progress
from secretariat.db.raw_sqlite import read_file_key
from secretariat.ui.actions import act
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import button, label, row, wrap_layout
from secretariat.ui.widgets.validated_form_grid import FormWidget

_WIDTH = 600
_MIN_KEY_SYMBOLS = 21  # of 28: anything shorter is not a mistyped key
NOT_THE_PASSWORD = N_("The key is not the password. It is on the recovery sheet, in 7 groups of 4 characters.")


class KeyStepsDialog(ModalDialog):
    """Show one small form after another. What is typed here is never kept as a draft."""

    help_page = "mot-de-passe"

    def __init__(self, window: Any, title: str) -> None:
        super().__init__(window, title)
        self.context = window.context
        self.form = FormWidget(parent=self)
        self.problem = label("", tone="bad", wrap=True)
        self.problem.hide()
        self.body.addWidget(self.form)
        self.body.addWidget(self.problem)
        self.body.addStretch(1)

        self.next_button = self.add_form_buttons(_("Continue"), icon="", on=self.submit, is_default=True)
        self.cancel_button = self.form_footer.close_button
        self._on_submit: Callable[[], object] = self.accept
        self._is_busy = False

    def run(self) -> bool:
        """Show the dialog until it is closed, and return whether its last step was completed."""
        is_accepted = self.exec() == ModalDialog.DialogCode.Accepted
        self.deleteLater()
        return is_accepted

    def begin_step(self, *paragraphs: str) -> None:
        """Replace the form with one that starts with some text. Add its fields, then call ``show_step``."""
        self.body.removeWidget(self.form)
        self.form.hide()
        self.form.deleteLater()
        self.form = FormWidget()
        self.form.submitted.connect(self.submit)
        self.problem.hide()
        for text in paragraphs:
            self.form.add_widget(label(text, wrap=True))

    def show_step(self, verb: str, on_submit: Callable[[], object]) -> None:
        """Show the new form, whose main button calls ``on_submit`` once the fields are valid."""
        self._on_submit = on_submit
        self.next_button.setText(verb)
        self.body.insertWidget(0, self.form)
        self.form.show()
        self.form.changed.connect(self.problem.hide)
        self.fit_height_to_content(_WIDTH)
        self.form.focus_first_empty()

    def add_buttons(self, *buttons: QPushButton) -> None:
        """Add a line of secondary buttons to the form."""
        self.form.add_widget(wrap_layout(row(*buttons, None)))

    def add_password(self, key: str, text: str, **options: Any) -> None:
        """Add a required field that hides what is typed."""
        edit = QLineEdit()
        edit.setEchoMode(QLineEdit.EchoMode.Password)
        self.form.add(key, text, edit, missing=_("Type the password."), **options)

    def add_new_password(self, text: str) -> None:
        """Add the field ``password``, and a second one that must repeat it."""
        length = key_storage.MIN_PASSWORD_LENGTH
        advice = _("At least {count} characters. A short sentence is easy to remember.", count=length)
        different = _("The two passwords are different.")

        def check(typed: str) -> tuple[str, str] | None:
            if len(typed) < length:
                return "error", advice
            if is_trivial_password(typed):
                return "warning", _("This password is easy to guess. A short sentence is safer.")
            return None

        self.add_password("password", text, help=advice, check=check)
        self.add_password(
            "again",
            _("Type it again"),
            check=lambda typed: ("error", different) if typed != self.form.value("password") else None,
        )

    def add_remember_box(self, is_checked: bool = False) -> None:
        """Add ``remember_box``, by which the user asks for the key to be kept in the system keyring."""
        self.remember_box = QCheckBox(_("Do not ask for the password on this computer"))
        self.remember_box.setChecked(is_checked)
        self.form.add_widget(self.remember_box)
        risk = _("If you tick this box and the computer is stolen, only your account’s password protects the data.")
        self.form.add_widget(label(risk, "muted", wrap=True))

    def submit(self) -> None:
        """Check the fields, then go on with the step."""
        if self._is_busy:
            return
        if self.form.validate_all():
            self._on_submit()
        else:
            self.fit_height_to_content(_WIDTH)
            self.form.focus(self.form.invalid_keys()[0])

    def show_problem(self, text: str) -> None:
        """Show why the step failed, and select the first field to type it again."""
        self.problem.setText(text)
        self.problem.show()
        self.fit_height_to_content(_WIDTH)
        if self.form.fields:
            self.form.focus(next(iter(self.form.fields)))

    def run_job(self, work: Callable[[], object], then: Callable[[], object]) -> None:
        """Run slow work outside the GUI thread with the dialog disabled, then call ``then`` or show the error."""

        def run(_progress: Progress) -> SecretariatError | None:
            try:
                work()
            except SecretariatError as error:
                return error
            return None

        def on_done(error: SecretariatError | None) -> None:
            self._set_busy(False)
            if error is None:
                then()
            else:
                self.show_problem(str(error))

        self._set_busy(True)
        job = act(self.context, run, on_done=on_done, lane="files", owner=self)
        job.failed.connect(self._end_job)
        job.cancelled.connect(self._end_job)

    def _end_job(self) -> None:
        self._set_busy(False)

    def _set_busy(self, is_busy: bool) -> None:
        self._is_busy = is_busy
        widgets: tuple[QWidget, ...] = (self.form, self.cancel_button, self.next_button)
        for widget in widgets:
            widget.setEnabled(not is_busy)

    def reject(self) -> None:
        """Close the dialog, unless a job is changing what it would claim to cancel."""
        if not self._is_busy:
            super().reject()


class UnlockDialog(KeyStepsDialog):
    """Obtain one key: by the password if this computer has the key, else by the sheet and a new password."""

    def __init__(self, window: Any, identifier: bytes, name: str = "") -> None:
        super().__init__(window, _("This association is protected"))
        self._identifier = identifier
        if name:
            self.set_subtitle(name)
        if key_storage.has_password(identifier):
            self._ask_password()
        else:
            self._ask_sheet(_("This computer does not have its key yet, or the key was changed."))

    def _ask_password(self) -> None:
        self.begin_step()
        hint = _("If the key has just changed, type the password that you used before.") if has_keys() else ""
        self.add_password("password", _("Your password"), help=hint)
        self.add_remember_box()
        self.forgotten_button = button(_("Forgotten password"), "link", on=self._on_forgotten)
        self.add_buttons(self.forgotten_button)
        self.show_step(_("Open"), self._check_password)

    def _on_forgotten(self) -> None:
        self._ask_sheet(_("The recovery sheet lets you choose a new password."))

    def _check_password(self) -> None:
        password = self.form.value("password")
        self.run_job(lambda: key_storage.unlock_with_password(self._identifier, password), self._finish)

    def _ask_sheet(self, reason: str) -> None:
        advice = _("Type the key printed on the sheet. The person who protected the association has it.")
        self.begin_step(f"{reason} {advice}")
        edit = QLineEdit()
        edit.setPlaceholderText("XXXX-XXXX-XXXX-XXXX-XXXX-XXXX-XXXX")
        self.form.add(
            "key", _("Key of the recovery sheet"), edit, missing=_("Type the key."), help=_("This is not the password.")
        )
        self.show_step(_("Continue"), self._check_sheet)

    def _check_sheet(self) -> None:
        typed = self.form.value("key")
        try:
            if len(normalize_key_text(typed)) < _MIN_KEY_SYMBOLS:
                raise UserError(NOT_THE_PASSWORD)
            key = EncryptionKey.parse(typed)
            if not key_storage.opens_key(key, self._identifier):
                raise UserError(N_("This key does not open this file. Look for a newer or an older recovery sheet."))
        except UserError as error:
            self.show_problem(str(error))
            return

        self.begin_step(_("The key is right. Choose your own password for this computer; it may be your usual one."))
        self.add_new_password(_("Your password"))
        self.add_remember_box()
        self.show_step(_("Open"), lambda: self._save_password(key))

    def _save_password(self, key: EncryptionKey) -> None:
        password = self.form.value("password")
        self.run_job(lambda: key_storage.save_key(key, password), self._finish)

    def _finish(self) -> None:
        key = find_key(self._identifier)
        is_remembered = self.remember_box.isChecked()
        self.run_job(lambda: key_storage.set_key_remembered(key, is_remembered), self.accept)


def ask_key(window: Any, error: KeyRequiredError, name: str = "") -> bool:
    """Obtain and register the key that ``error`` lacks, and return True if the caller can now try again.

    Shows no dialog if the system keyring has the key. ``name`` is that of the file, if known.
    """
    if not is_encryption_available():
        window.context.notify(str(error), kind="warning")
        return False
    return key_storage.unlock_with_keyring(error.identifier) or UnlockDialog(window, error.identifier, name).run()


def unlock_file(window: Any, file: Path) -> bool:
    """Ask for the key of a file if it is missing, before work that cannot simply be tried again; False if cancelled."""
    try:
        read_file_key(file)
    except KeyRequiredError as error:
        return ask_key(window, error, file.name)
    return True
