"""Change the key of the open association, and put its older copies under that key."""

from __future__ import annotations

import shutil
from contextlib import suppress
from pathlib import Path
from typing import Any

from secretariat.application.leftovers import convert_leftovers
from secretariat.core import key_storage
from secretariat.core.encryption import (
    EncryptionKey,
    KeyRequiredError,
)
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.core.tempfiles import ensure_private_temp_folder
from secretariat.db.file_encryption import (
    ONLINE_VERSIONS_WARNING,
    change_file_key,
    list_outdated_copies,
    reencrypt_copies,
)
from secretariat.db.file_lineage_check import read_association_identity
from secretariat.db.raw_sqlite import read_file_key
from secretariat.db.sharing.kept_versions import list_conflicted_copies
from secretariat.db.sharing.work_notes import get_notes_folder
from secretariat.ui.actions import act


def change_association_key(window: Any, key: EncryptionKey | None, message: str) -> None:
    """Close the association, give its file another key or none, open it again and show ``message``."""
    app = window.context.opened
    store = app.store
    if window.ask_about_date(then=lambda: change_association_key(window, key, message)):
        return

    now = window.context.to_local_time(app.clock.now())
    for viewer in list(window.backup_viewers):
        viewer.close()

    warnings = []
    if key is not None and app.backup_manager.has_been_online():
        warnings.append(_(ONLINE_VERSIONS_WARNING))
    if key is not None and (unplugged := app.backup_manager.describe_unplugged_mirrors()):
        warnings.append(unplugged)

    def change(file: Path) -> None:
        change_file_key(file, key, now=now, actor=store.actor, workstation=store.workstation)

    def on_done(_result: object) -> None:
        window.context.notify(" ".join([message, *warnings]), kind="warning" if warnings else "done")

    window.opening.reopen(change, on_done=on_done, title=_("Changing the protection"))


def follow_opened_key(window: Any) -> None:
    """Tidy this computer after a protected file was opened; the first time for its key, encrypt old copies.

    The file may have been given its key here, or on a colleague's computer.
    """
    app = window.context.opened
    file = app.store.file
    key = app.store.key

    def work(_progress: Progress) -> bool:
        key_storage.retire_older_keys(key, read_association_identity(file))
        if not key_storage.is_conversion_due(key.identifier):
            return False
        convert_leftovers(file)
        shutil.rmtree(ensure_private_temp_folder("looks"), ignore_errors=True)
        return True

    def on_done(is_conversion_due: bool) -> None:
        if is_conversion_due and window.context.app is app:
            encrypt_older_copies(window, reports_success=False)

    act(window.context, work, on_done=on_done, owner=window).hide_progress()


def _list_readable_copies(app: Any) -> list[Path]:
    """List the copies that are not under the file's key, including conflicted copies that could not be removed."""
    copies = list_outdated_copies(app.store.file)
    if app.shared_folder is not None:
        for copy in list_conflicted_copies(app.shared_folder.shared_file):
            with suppress(OSError, KeyRequiredError):
                is_other_association = get_notes_folder(copy).is_dir()
                if not is_other_association and read_file_key(copy) != app.store.key:
                    copies.append(copy)
    return copies


def encrypt_older_copies(window: Any, *, reports_success: bool) -> None:
    """Put the older copies under the file's key, and name one that stays readable."""
    context = window.context
    app = context.opened

    def work(_progress: Progress) -> list[Path]:
        reencrypt_copies(app.store.file)
        key_storage.mark_conversion_done(app.store.key.identifier)
        return _list_readable_copies(app)

    def on_done(remaining: list[Path]) -> None:
        if remaining:
            message = _(
                "“{name}” could not be protected. Delete this copy if you do not need it.", name=remaining[0].name
            )
            context.notify(message, kind="warning", written=remaining[0])
        elif reports_success:
            context.notify(_("All the backups found are protected by the current key."))

    act(context, work, on_done=on_done, title=_("Protecting the backups"), owner=window)
