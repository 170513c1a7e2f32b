"""Help the user to go on from a backup or a copy, as when the association's file is missing."""

from __future__ import annotations

from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.core.clock import read_system_time
from secretariat.core.file_names import find_unused_path
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.shell.ui.restore_report_banner import show_restore_report
from secretariat.ui.actions import act

if TYPE_CHECKING:
    from secretariat.db.backups.backup_restore import RestoreResult
    from secretariat.ui.background_jobs import Job


def report_missing_file(window: Any, file: Path) -> None:
    """Warn that the last opened file is missing, and offer its newest intact backup once one is found."""
    message = _("“{name}” was moved or deleted. Put it back or reconnect its disk, then try again.", name=file.name)
    window.context.notify(message, kind="warning")

    def work(_progress: Progress) -> Path | None:
        from secretariat.db.backups.backup import verify_newest_backup

        newest = verify_newest_backup(file)
        return newest.path if newest is not None else None

    def offer_backup(backup: Path | None) -> None:
        if backup is not None:
            open_backup = partial(window.open_target, str(backup))
            window.context.notify(message, kind="warning", action=_("See the last backup"), on_action=open_backup)

    act(window.context, work, on_done=offer_backup, owner=window).hide_progress()


def adopt_backup(window: Any, source: Path, *, leaves_sharing: bool = False) -> Job:
    """Make a copy of the database the working file.

    An automatic backup is left untouched and restored to a new file in the documents folder.
    """

    now = window.context.to_local_time(read_system_time())

    def work(_progress: Progress) -> tuple[Path, RestoreResult]:
        from secretariat.db.backups.backup import is_backup
        from secretariat.db.backups.backup_mirror import resume_cloud_mirror
        from secretariat.db.backups.backup_restore import RestoreResult, restore_backup
        from secretariat.db.backups.erasure_carryover import repeat_erasures
        from secretariat.db.legal_numbers import skip_issued_numbers
        from secretariat.db.sharing.seen_actions import accept_replacement
        from secretariat.shell.ui.unsafe_database_location_banner import get_default_database_folder

        if not is_backup(source):
            erasures = repeat_erasures(source, None, now=now)
            skipped = skip_issued_numbers(source, None)
            accept_replacement(source)
            return source, RestoreResult(None, skipped, erasures)

        association_name, _dash, _rest = source.parent.name.rpartition("-")
        file = find_unused_path(get_default_database_folder() / f"{association_name}{source.suffix}")
        restored = restore_backup(source, file, now=now)
        resume_cloud_mirror(file, source)
        return file, restored

    def on_done(adopted: tuple[Path, RestoreResult]) -> None:
        file, restored = adopted
        window.settings.remember_file(str(file))
        message = _("You work in {file} from now on.", file=file)
        show_restore_report(window, restored.list_notices())
        notify = partial(window.context.notify, message, kind="warning")
        job = window.opening.open_target(str(file), leaves_sharing=leaves_sharing)
        job.finished.connect(lambda _opened: notify())

    return act(window.context, work, on_done=on_done, title=_("Restoring"), owner=window)
