"""Start and stop sharing through a folder, and show why the open association can only be read."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication, QLineEdit

from secretariat.core.draft_storage import move_drafts
from secretariat.core.i18n import N_, _
from secretariat.core.roles import Permission, Role
from secretariat.db.errors import ReadOnlyError
from secretariat.db.shared_folder import CopyNotArrivedError, FolderUnreachableError
from secretariat.db.sharing_links import start_sharing
from secretariat.db.writer_note import FileInUseError, build_busy_error, find_other_writer
from secretariat.startup.ui.missing_actions import show_missing_actions
from secretariat.ui.actions import act
from secretariat.ui.dialogs import file_chooser
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import button, fill_layout, label
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.result_strip import ResultStrip

REFRESH_INTERVAL_MS = 5_000
_DIALOG_WIDTH = 600
_ONE_AT_A_TIME = N_("One person works at a time. Meanwhile the others can look at everything, but change nothing.")
_CLOSE_WHEN_DONE = N_(
    "Your changes are copied to the folder automatically. Close Secrétariat when you have finished, so that others "
    "can work."
)
_MAY_START = N_("Click “Start working”, at the top of the window, to make changes.")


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
        "You keep the association as it is now. You will no longer get the others’ changes, nor they yours. The "
        "shared folder is left as it is."
    )
    if window.context.ask(window, _("Stop sharing on this computer?"), warning, verb=_("Stop sharing")):
        window.opening.reopen(
            lambda _file: shared.stop_sharing(),
            on_done=lambda _none: window.context.notify(_("This computer no longer shares the association.")),
        )


def welcome_to_shared_association(window: Any) -> None:
    """Tell someone who opens a shared association for the first time how it works."""
    SharingDialog(
        window,
        _("This association is shared"),
        _(_ONE_AT_A_TIME),
        _(_CLOSE_WHEN_DONE),
        verb=_("Continue"),
    ).run()


class ReadOnlyBanner(ResultStrip):
    """Say why the association can only be read, follow its shared folder, and offer to start working."""

    def __init__(self, window: Any) -> None:
        super().__init__("warn")
        self._window = window
        self._app = window.context.opened
        self._was_read_only = self._app.store.read_only_error is not None
        self._obstacle = self._app.store.read_only_error  # of a file that is not shared through a folder
        self._follows_note = self._app.shared_folder is None and isinstance(self._obstacle, FileInUseError)
        shared = self._app.shared_folder
        self._seen_copies = 0 if shared is None else len(shared.link.seen_copies)

        self.update_button = button(_("See the latest changes"), "secondary", compact=True, on=self._reopen)
        self.work_button = button(_("Start working"), "primary", compact=True, on=self._reopen)
        self.take_over_button = button(_("Work anyway…"), "secondary", compact=True, on=self.take_over)
        for action in (self.update_button, self.work_button, self.take_over_button):
            self.add_action(action)

        self._timer = QTimer(self, singleShot=True, interval=REFRESH_INTERVAL_MS)
        self._timer.timeout.connect(self.refresh)
        window.show_banner(self)
        self._show_state()

    def dismiss(self) -> None:
        """Remove the banner when its association is closed."""
        self._timer.stop()
        self.hide()
        self.deleteLater()

    def refresh(self) -> None:
        """Look at the folder outside the GUI thread, since it may be slow, and show what has changed."""
        if self._window.context.app is self._app:
            act(self._window.context, self._read_folder_state, lane="files", owner=self).ended.connect(
                self._on_refreshed
            )

    def _read_folder_state(self, _progress: object) -> None:
        if (shared := self._app.shared_folder) is not None:
            shared.name = self._app.store.actor
            self._app.release_shared_folder_if_reader()
            shared.refresh()
        elif self._follows_note:
            self._obstacle = find_other_writer(Path(self._app.store.target))

    def take_over(self) -> None:
        """Warn that work may have to be typed again, then start working whoever else is."""
        obstacle = self._get_obstacle()
        if isinstance(obstacle, FileInUseError):
            advice = _("Ask {name} first: the program may simply have been left open.", name=obstacle.values["name"])
        else:
            advice = _("You may not have the others’ latest changes.")
        risk = _(
            "If two people change the association at the same time, one of them will have to enter her changes again. "
            "The program will list them."
        )
        if self._window.context.ask(
            self._window, _("Work anyway?"), f"{advice} {risk}", verb=_("Work anyway"), safe=_("Only look")
        ):
            self._window.opening.reopen(takes_over=True)

    def _reopen(self) -> None:
        self._window.opening.reopen()

    def _get_obstacle(self) -> ReadOnlyError | None:
        shared = self._app.shared_folder
        if shared is None and not self._follows_note:
            return self._app.store.read_only_error
        obstacle = self._obstacle if shared is None else shared.obstacle
        if isinstance(obstacle, FileInUseError) and obstacle.since is not None:  # in the association's time zone
            name = str(obstacle.values["name"])
            zone = self._window.context.zone
            return build_busy_error(name, obstacle.since, self._app.clock.now(), zone)
        return obstacle

    def _on_refreshed(self) -> None:
        window = self._window
        shared = self._app.shared_folder
        if window.context.app is not self._app:
            return

        self._show_state()
        if QApplication.activeModalWidget() is not None:  # what is typed there must not vanish
            return
        if not self._was_read_only and self._app.store.read_only_error is not None and shared is not None:
            self._reopen()  # takes the other version, and lists the actions that it lacks
        elif shared is not None and self._seen_copies != len(shared.link.seen_copies):
            self._seen_copies = len(shared.link.seen_copies)
            show_missing_actions(window)

    def _show_state(self) -> None:
        shared = self._app.shared_folder
        obstacle = self._get_obstacle()
        store = self._app.store
        is_outdated = shared is not None and shared.is_outdated
        is_reading = store.read_only_error is not None
        can_take_over = isinstance(obstacle, (FileInUseError, CopyNotArrivedError, FolderUnreachableError))
        is_followed = shared is not None or self._follows_note
        is_free = is_reading and is_followed and not can_take_over

        if is_followed and store.role is Role.READ_ONLY and not store.is_user_unknown:
            is_free = False
            can_take_over = False
            self.set_result("info", _("Your role lets you look at everything, but change nothing."))
        elif is_free:
            detail = _("What you see is out of date until you start working.") if is_outdated else ""
            self.set_result("ok", _("Nobody else is working in the association any more."), detail)
        elif is_reading:
            self.set_result("warn", str(obstacle), _("You can look at everything, but change nothing."))
        else:
            detail = _(
                "Your changes stay on this computer until the folder is back. If someone else works meanwhile, you may "
                "have to enter them again."
            )
            self.set_result("warn", str(obstacle or ""), detail)

        if is_reading and is_followed:  # disabled buttons give the present reason
            if is_free:
                store.read_only_error = ReadOnlyError(_MAY_START)
            else:
                store.read_only_error = obstacle or ReadOnlyError()

        self.work_button.setVisible(is_free)
        self.update_button.setVisible(is_outdated and not is_free)
        self.take_over_button.setVisible(is_reading and can_take_over)
        if is_followed:
            self._timer.start()
