"""Provide the base of the dialogs that ask for passwords and keys, one step after another."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtWidgets import QCheckBox, QLineEdit, QPushButton, QWidget

from secretariat.core import key_storage
from secretariat.core.errors import SecretariatError
from secretariat.core.i18n import _
from secretariat.core.password_strength import TRIVIAL_PASSWORD_MESSAGE, is_trivial_password
from secretariat.core.progress import Progress
from secretariat.ui.actions import act
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import label, row, wrap_layout
from secretariat.ui.widgets.validated_form_grid import FormWidget

_WIDTH = 600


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
                return "error", _(TRIVIAL_PASSWORD_MESSAGE)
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
