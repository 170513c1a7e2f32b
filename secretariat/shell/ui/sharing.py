"""Start and stop sharing the open association through a folder."""

from __future__ import annotations

from functools import partial
from pathlib import Path
from typing import Any

from PySide6.QtWidgets import QLineEdit

from secretariat.core.draft_storage import move_drafts
from secretariat.core.i18n import N_, _
from secretariat.core.roles import Permission
from secretariat.db.sharing.sharing_links import start_sharing
from secretariat.ui.dialogs import file_chooser
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import fill_layout, label
from secretariat.ui.widgets.field_row import FieldRow

_DIALOG_WIDTH = 600
_ONE_AT_A_TIME = N_("One person works at a time. Meanwhile the others can look at everything, but change nothing.")
_CLOSE_WHEN_DONE = N_(
    "Your changes are copied to the folder automatically. Close Secrétariat when you have finished, so that others "
    "can work."
)


class SharingDialog(ModalDialog):
    """Explain sharing in a few paragraphs, with one action; ask for the user's name if this computer has none."""

    help_page = "partager"

    def __init__(self, window: Any, title: str, *paragraphs: str, verb: str, other_verb: str = "") -> None:
        super().__init__(window, title)
        self._window = window
        self.is_other_chosen = False
        fill_layout(self.body, *(label(text, wrap=True) for text in paragraphs))

        self.name = QLineEdit()
        self.name.setMaxLength(80)
        self._name_row = FieldRow(_("Your name, for the others to see"), self.name, required=True)
        self.body.addWidget(self._name_row)
        self._name_row.setVisible(not window.context.opened.store.person)
        self.body.addStretch(1)

        if other_verb:
            self.add_button(other_verb, on=self._choose_other)
        self.main_button = self.add_button(verb, "primary", on=self.accept, is_default=True)
        self.fit_height_to_content(_DIALOG_WIDTH)

        first_control = self.main_button if self._name_row.isHidden() else self.name
        first_control.setFocus()

    def accept(self) -> None:
        if self._name_row.isHidden() or self.name.text().strip():
            super().accept()
        else:
            self._name_row.set_state("error", _("Enter your name, so that the history shows who did what."))
            self.fit_height_to_content(_DIALOG_WIDTH)
            self.name.setFocus()

    def _choose_other(self) -> None:
        self.is_other_chosen = True
        self.reject()

    def run(self) -> bool:
        """Show the dialog, save the name that was typed, and return whether the main button was pressed."""
        is_accepted = self.exec() == ModalDialog.DialogCode.Accepted
        window = self._window
        name = " ".join(self.name.text().split())
        app = window.context.app
        if name and app is not None:
            window.settings.actor = name
            app.store.actor = name
            app.store.person = name
            window.settings.save()
            window.show_actor()
        self.deleteLater()
        return is_accepted


def show_sharing(window: Any) -> None:
    """Offer to share the open association or, if it is shared, say how to join it and offer to stop."""
    app = window.context.opened
    if app.shared_folder is not None:
        _show_shared_folder(window, _("This association is shared"), can_stop=True)
    elif app.store.is_server:
        window.context.notify(_("This association is on a server: everyone can already work in it at once."))
    elif refusal := app.store.find_refusal(Permission.ADMINISTRATION):
        window.context.notify(refusal, kind="refused")
    else:
        _offer_sharing(window)


def _offer_sharing(window: Any) -> None:
    dialog = SharingDialog(
        window,
        _("Share through a folder"),
        _(
            "Choose a folder that the others can open too: in OneDrive, Dropbox or Nextcloud, on the network or on "
            "a stick. The program keeps an up-to-date copy of the association there."
        ),
        _(_ONE_AT_A_TIME),
        verb=_("Choose the folder…"),
        other_verb=_("Close"),
    )
    if not dialog.run():
        return

    folder = file_chooser.ask_folder(window, _("Share through a folder"))
    if folder is not None:
        share_through(window, folder)


def share_through(window: Any, folder: Path) -> None:
    """Close the association, share it through a folder and open it again."""

    def share(file: Path) -> Path:
        local_file = start_sharing(file, folder).local_file
        if local_file != str(file):
            window.settings.recent_files = [path for path in window.settings.recent_files if path != str(file)]
            move_drafts(str(file), local_file)
        return Path(local_file)

    window.opening.reopen(
        share,
        on_done=lambda _file: _show_shared_folder(window, _("The association is now shared")),
        title=_("Sharing"),
    )


def _show_shared_folder(window: Any, title: str, *, can_stop: bool = False) -> None:
    shared = window.context.opened.shared_folder
    dialog = SharingDialog(
        window,
        title,
        _(
            "The others install Secrétariat, then open “{name}” in this folder, once:\n{folder}",
            name=shared.shared_file.name,
            folder=shared.shared_file.parent,
        ),
        _(_CLOSE_WHEN_DONE),
        verb=_("Close"),
        other_verb=_("Stop sharing…") if can_stop else "",
    )
    dialog.run()
    if not dialog.is_other_chosen:
        return

    warning = _(
        "You keep the association as it is now. You will no longer get the others’ changes, nor they yours. They "
        "will be told that you have stopped sharing."
    )
    if window.context.ask(window, _("Stop sharing on this computer?"), warning, verb=_("Stop sharing")):
        window.opening.reopen(lambda _file: shared.stop_sharing(), on_done=partial(_report_stopped, window))


def _report_stopped(window: Any, is_announced: bool) -> None:
    message = _("This computer no longer shares the association.")
    if is_announced:
        window.context.notify(message)
    else:
        advice = _("The shared folder cannot be reached, so the others have not been told yet. Tell them yourself.")
        window.context.notify(f"{message} {advice}", kind="warning")


def welcome_to_shared_association(window: Any) -> None:
    """Tell someone who opens a shared association for the first time how it works."""
    SharingDialog(
        window,
        _("This association is shared"),
        _(_ONE_AT_A_TIME),
        _(_CLOSE_WHEN_DONE),
        verb=_("Continue"),
    ).run()
