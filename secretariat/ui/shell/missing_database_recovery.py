"""Recover from a missing database file by continuing from a backup."""

from __future__ import annotations

from functools import partial
from pathlib import Path
from typing import Any

from secretariat.core.file_names import find_unused_path
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.ui.actions import act


def report_missing_file(window: Any, file: Path) -> None:
    """Warn that the last opened file is missing, and offer its newest intact backup once one is found."""
    message = _(
        "“{name}” is no longer in its place. Put it back, or plug its disk in again, then try again.", name=file.name
    )
    window.context.notify(message, kind="warning")

    def work(_progress: Progress) -> Path | None:
        from secretariat.db.backup import find_intact_backup

        newest = find_intact_backup(file)
        return newest.path if newest is not None else None

    def offer_backup(backup: Path | None) -> None:
        if backup is not None:
            open_backup = partial(window.open_target, str(backup))
            window.context.notify(message, kind="warning", action=_("See the last backup"), on_action=open_backup)

    act(window.context, work, on_done=offer_backup, owner=window).hide_progress()


def adopt_backup(window: Any, source: Path) -> None:
    """Make a copy of the database the working file.

    An automatic backup is left untouched and restored to a new file in the documents folder.
    """

    def work(_progress: Progress) -> Path:
        from secretariat.db.backup import is_backup
        from secretariat.db.backup_restore import stage_backup
        from secretariat.ui.shell.unsafe_database_location_banner import get_default_database_folder

        if not is_backup(source):
            return source
        file = find_unused_path(
            get_default_database_folder() / f"{source.parent.name.rpartition('-')[0]}{source.suffix}"
        )
        stage_backup(source, file)
        return file

    def on_done(file: Path) -> None:
        window.settings.remember_file(str(file))
        message = _("You work in {file} from now on.", file=file)
        numbering_warning = _("Numbers of payments and members that were given since will be given again.")
        notify = partial(window.context.notify, f"{message} {numbering_warning}", kind="warning")
        window.open_target(str(file)).finished.connect(lambda _opened: notify())

    act(window.context, work, on_done=on_done, title=_("Restoring"), owner=window)
