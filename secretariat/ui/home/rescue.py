"""From a backup to a file that is worked in, when the association's own is gone."""

from __future__ import annotations

from functools import partial
from pathlib import Path
from typing import Any

from secretariat.base.i18n import _
from secretariat.base.paths import free_file
from secretariat.base.progress import Progress
from secretariat.ui.act import act


def say_gone(window: Any, file: Path) -> None:
    """Say that the last file is missing, and lead to its newest backup once that is found."""
    gone = _(
        "“{name}” is no longer in its place. Put it back, or plug its disk in again, then try again.", name=file.name
    )
    window.context.notify(gone, kind="warning")

    def work(_progress: Progress) -> Path | None:
        from secretariat.store.backup import intact_backup

        found = intact_backup(file)
        return found.path if found is not None else None

    def offer(backup: Path | None) -> None:
        if backup is not None:
            see = partial(window.open_target, str(backup))
            window.context.notify(gone, kind="warning", action=_("See the last backup"), on_action=see)

    act(window.context, work, on_done=offer, owner=window).stay_aside()


def work_in(window: Any, copy: Path) -> None:
    """Make a copy the file that is worked in; a backup stays as it is, and gives a new file among the documents."""

    def work(_progress: Progress) -> Path:
        from secretariat.store.backup import is_backup
        from secretariat.store.restoring import take_out
        from secretariat.ui.home.safer_place import home_folder

        if not is_backup(copy):
            return copy
        file = free_file(home_folder() / f"{copy.parent.name.rpartition('-')[0]}{copy.suffix}")
        take_out(copy, file)
        return file

    def done(file: Path) -> None:
        window.settings.remember_file(str(file))
        said = _("You work in {file} from now on.", file=file)
        again = _("Numbers of payments and members that were given since will be given again.")
        tell = partial(window.context.notify, f"{said} {again}", kind="warning")
        window.open_target(str(file)).finished.connect(lambda _opened: tell())

    act(window.context, work, on_done=done, title=_("Restoring"), owner=window)
