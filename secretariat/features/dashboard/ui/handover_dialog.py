"""Ask for a word to the successor and a folder, then prepare the handover."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.dashboard.handover import is_shared, prepare_handover
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.file_chooser import ask_folder
from secretariat.ui.save_file import notify_file_saved
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FormWidget


class HandoverDialog(ModalDialog):
    """Say what a handover is and what the user must do herself, and write its folder."""

    help_page = "transmettre"

    def __init__(self, window: QWidget, context: UiContext) -> None:
        has_users = bool(context.opened.users.users)
        super().__init__(window, _("Hand over"), size=QSize(640, 520 if has_users else 460))
        self._window = window
        self._context = context
        self._is_shared = is_shared(context.opened)
        self._is_writing = False

        self.form = FormWidget(context, "handover", None)
        self._successor: Callable[[], str] = lambda: ""
        advice = _format_users_advice(context.opened)
        if has_users and not advice:
            self._add_successor_field()
        self._message = self.form.add_paragraphs(
            "message", _("A message for your successor (optional)"), "", height=110
        )
        self.form.finish()
        self.form.submitted.connect(self.submit)

        self.warning = self._build_warning(advice)
        for widget in (label(self._format_summary(), wrap=True), self.form, self.warning):
            self.body.addWidget(widget)
        self.body.addStretch(1)

        self.submit_button = self.add_form_buttons(
            _("Choose a USB drive or a folder…"), icon="folder", on=self.submit, is_default=True
        )
        self.enable_draft(context.drafts, self.form.draft_name, self.form)
        self.form.focus(next(iter(self.form.fields)))

    def _add_successor_field(self) -> None:
        self._successor = self.form.add_text(
            "successor",
            _("Your successor’s name"),
            "",
            required=True,
            suggestions=(user.name for user in self._context.opened.users.users),
            help=_("This person will be a user with the role “Everything”."),
        )

    def _format_summary(self) -> str:
        if self._is_shared:
            return _(
                "Your successor gets a one-page note: how to open the shared association, the officers, the amounts"
                " owed and what remains to be done."
            )
        return _(
            "Your successor gets a copy of the file and a one-page note: how to open it, the officers, the amounts"
            " owed and what remains to be done."
        )

    def _build_warning(self, users_advice: str) -> ResultStrip:
        if self._is_shared:
            warning = _("Give your successor access to the shared association. No copy of the file is made.")
        else:
            warning = _("Afterwards, stop working in your own file: your successor would not get your changes.")

        advice = [users_advice] if users_advice else []
        if self._context.opened.store.key is not None:
            advice.append(_("The password does not protect the note. Hand over the recovery sheet separately."))
        return ResultStrip("warn", warning, " ".join(advice), self)

    def submit(self) -> None:
        """Ask for the destination and write the copy and the note. The dialog stays open if that fails."""
        if self._is_writing or not self.form.validate_all():
            return
        if (parent := ask_folder(self, _("Choose where to save the folder"))) is None:
            return

        app = self._context.opened
        message = self._message()
        successor = self._successor().strip()

        self._set_writing(True)
        job = act(
            self._context,
            lambda _progress: prepare_handover(app, parent, message, successor),
            on_done=self._finish,
            on_refused=self._show_error,
            title=_("Hand over"),
            owner=self,
        )
        job.ended.connect(self._end_writing)

    def _set_writing(self, is_writing: bool) -> None:
        self._is_writing = is_writing
        self.submit_button.setEnabled(not is_writing)

    def _end_writing(self) -> None:
        self._set_writing(False)

    def _show_error(self, error: UserError) -> None:
        self.form.set_error("message", str(error))

    def _finish(self, note: Path) -> None:
        self.accept()
        if self._is_shared:
            message = _("The folder “{name}” is ready for your successor.")
        else:
            message = _("The folder “{name}” is ready for your successor. Do not work in your own file any more.")
        notify_file_saved(self._context, self._window, message.format(name=note.parent.name), note)


def _format_users_advice(app: Application) -> str:
    """Say how to add the successor to the users if the dialog cannot do it; otherwise return an empty string."""
    if not app.users.users:
        return ""
    if not app.store.role.allows(Permission.ADMINISTRATION):
        return _("First ask {name} to add your successor to the users.", name=app.users.find_administrator())
    if app.store.is_server or app.store.is_read_only:
        return _("First add your successor in Settings › Users.")
    return ""
