"""Warn when the database file is in a synchronised or network folder, and offer to move it."""

from __future__ import annotations

import shutil
from contextlib import suppress
from pathlib import Path, PurePath
from typing import Any

from PySide6.QtCore import QObject

from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.file_names import ASSOCIATION_SUFFIX, ensure_folder
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.core.unsafe_locations import LocationRisk, detect_location_risk
from secretariat.core.user_dirs import documents_folder
from secretariat.ui.actions import act
from secretariat.ui.form_drafts import drafts_file
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip


def format_new_file_warning(file: PurePath) -> str:
    """Return why a location (synchronised or network) is risky for a new database file, or ""."""
    match detect_location_risk(file):
        case LocationRisk.SYNCHRONISED:
            return _(
                "This folder is synchronised: two computers must never open the file at the same time. A folder of "
                "this computer is safer; use “Copy elsewhere” for the synchronised one."
            )
        case LocationRisk.NETWORK:
            return _(
                "This folder is on the network: the file can be damaged when the connection breaks. Prefer a folder "
                "of this computer, or a PostgreSQL server to work together."
            )
        case None:
            return ""


def format_opened_file_warning(file: PurePath) -> str:
    """Return the warning for a database opened from a synchronised or network folder, or ""."""
    match detect_location_risk(file):
        case LocationRisk.SYNCHRONISED:
            return _(
                "“{name}” lies in a synchronised folder, where it can be damaged: put it on this computer’s disk, and "
                "let that folder keep the backups.",
                name=file.name,
            )
        case LocationRisk.NETWORK:
            return _(
                "“{name}” lies on the network, where it can be damaged: put it on this computer’s disk, and let the "
                "network keep the backups.",
                name=file.name,
            )
        case None:
            return ""


def get_default_database_folder() -> Path:
    """Return the documents folder, or the home folder if the former is synchronised or on the network."""
    folder = documents_folder()
    return folder if folder.is_dir() and detect_location_risk(folder / ASSOCIATION_SUFFIX) is None else Path.home()


_DISMISSED_KEY = "places_answered"


def is_location_warning_dismissed(settings: Any, target: str) -> bool:
    """Return whether the unsafe location warning is turned off for this file."""
    return target in settings.ui.get(_DISMISSED_KEY, [])


def dismiss_location_warning(settings: Any, target: str) -> None:
    """Save in the settings that this file's location must not be warned about again."""
    if not is_location_warning_dismissed(settings, target):
        settings.ui[_DISMISSED_KEY] = [*settings.ui.get(_DISMISSED_KEY, []), target]
        settings.save()


class UnsafeLocationBanner(QObject):
    """Show a banner that offers to move the open file to the local disk or to leave it."""

    def __init__(self, window: Any, message: str) -> None:
        self.strip = ResultStrip("warn", message)
        super().__init__(self.strip)
        self._window = window
        self._target: str = window.context.app.store.target
        self.move_button = button(_("Put it on the disk…"), "secondary", compact=True, on=self.move_file)
        self.stay_button = button(_("Leave it there"), "ghost", compact=True, on=self.keep_location)
        self.strip.add_action(self.move_button)
        self.strip.add_action(self.stay_button)
        window.show_banner(self.strip)

    def keep_location(self) -> None:
        """Leave the file where it is and never warn about its location again."""
        dismiss_location_warning(self._window.settings, self._target)
        self.dismiss()

    def dismiss(self) -> None:
        """Remove the banner, once the user has answered or the association is closed."""
        self.strip.hide()
        self.strip.deleteLater()

    def move_file(self) -> None:
        """Ask for a destination, close the database, copy it there and open the copy."""
        window, old = self._window, Path(self._target)
        app = window.context.app
        kinds = [(_("Secrétariat files"), f"*{ASSOCIATION_SUFFIX}")]
        new: Path | None = window.context.ask_save(window, _("Put the association on the disk"), old.name, kinds)
        if new is None or app is None or new == old:
            return
        window.leave_association()

        def work(_progress: Progress) -> InfrastructureError | UserError | None:
            from secretariat.db.backup import export_database_copy

            try:
                app.close()
                export_database_copy(old, new)
            except (InfrastructureError, UserError) as error:
                return error
            with suppress(OSError, InfrastructureError):
                ensure_folder(drafts_file(str(new)).parent)
                shutil.copyfile(drafts_file(str(old)), drafts_file(str(new)))
            return None

        def on_done(error: InfrastructureError | UserError | None) -> None:
            if error is not None:
                window.open_target(str(old))
                window.context.notify(str(error), kind="warning")
                return
            recent = window.settings.recent_files
            window.settings.recent_files = [path for path in recent if path != str(old)]
            window.open_target(str(new))
            window.context.notify(
                _("You now work in “{folder}”; the former file stays as a copy", folder=new.parent.name)
            )

        act(window.context, work, on_done=on_done, title=_("Moving the association"), owner=window)
