"""Show why the open association can only be read, and offer to start working in it."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication

from secretariat.application.folder_following import release_shared_folder_if_reader
from secretariat.core.i18n import N_, _
from secretariat.core.roles import Role
from secretariat.db.errors import ReadOnlyError
from secretariat.db.sharing.shared_folder import CopyNotArrivedError, FolderUnreachableError
from secretariat.db.sharing.writer_note import FileInUseError, build_busy_error, find_other_writer
from secretariat.shell.ui.departure_banner import DepartureBanner
from secretariat.shell.ui.missing_actions import show_missing_actions
from secretariat.ui.actions import act
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.result_strip import ResultStrip

REFRESH_INTERVAL_MS = 5_000

_MAY_START = N_("Click “Start working”, at the top of the window, to make changes.")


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
        self._departure_banner = None if shared is None else DepartureBanner(window, shared)

        self.update_button = button(_("See the latest changes"), "secondary", compact=True, on=self._reopen)
        self.work_button = button(_("Start working"), "primary", compact=True, on=self._reopen)
        self.take_over_button = button(_("Work anyway…"), "secondary", compact=True, on=self.take_over)
        for action in (self.update_button, self.work_button, self.take_over_button):
            self.add_action(action)

        self._timer = QTimer(self, singleShot=True, interval=REFRESH_INTERVAL_MS)
        self._timer.timeout.connect(self.refresh)
        window.show_banner(self)
        self._follow_state()

    def dismiss(self) -> None:
        """Remove the banner when its association is closed."""
        self._timer.stop()
        for banner in (self, self._departure_banner):
            if banner is not None:
                banner.hide()
                banner.deleteLater()

    def refresh(self) -> None:
        """Look at the folder outside the GUI thread, since it may be slow, and show what has changed."""
        if self._window.context.app is self._app:
            act(self._window.context, self._read_folder_state, lane="files", owner=self).ended.connect(
                self._on_refreshed
            )

    def _read_folder_state(self, _progress: object) -> None:
        if (shared := self._app.shared_folder) is not None:
            shared.name = self._app.store.actor
            release_shared_folder_if_reader(self._app.store, shared)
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

        self._follow_state()
        if QApplication.activeModalWidget() is not None:  # what is typed there must not vanish
            return
        if not self._was_read_only and self._app.store.read_only_error is not None and shared is not None:
            self._reopen()  # takes the other version, and lists the actions that it lacks
        elif shared is not None and self._seen_copies != len(shared.link.seen_copies):
            self._seen_copies = len(shared.link.seen_copies)
            show_missing_actions(window)

    def _follow_state(self) -> None:
        """Show the state of the folder or file, give the store its reason to refuse, and plan the next refresh."""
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

        if self._departure_banner is not None:
            self._departure_banner.refresh()
        self.work_button.setVisible(is_free)
        self.update_button.setVisible(is_outdated and not is_free)
        self.take_over_button.setVisible(is_reading and can_take_over)
        if is_followed:
            self._timer.start()
