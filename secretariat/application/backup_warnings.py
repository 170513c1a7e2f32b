"""Tell the user, at opening, that a password keeps backups from being made, copied or read."""

from __future__ import annotations

from pathlib import Path

from secretariat.core.encryption import KeyRequiredError
from secretariat.core.i18n import _
from secretariat.core.lock_preserving_file_reads import read_encrypted_header
from secretariat.core.structs import Struct
from secretariat.db.backups import backup_mirror
from secretariat.db.backups.backup import BackupSource
from secretariat.db.backups.server_key import find_server_key
from secretariat.db.sharing.seen_actions import find_locked_later_backup
from secretariat.db.store import Store


class BackupWarning(Struct, frozen=True, kw_only=True):
    """A translated warning; ``key_identifier`` names the key that the user can give, if there is one."""

    title: str
    detail: str
    key_identifier: bytes = b""


def find_backup_warning(store: Store, source: BackupSource) -> BackupWarning | None:
    if not isinstance(source, Path):
        try:
            find_server_key(source)
        except KeyRequiredError as error:
            return BackupWarning(
                title=_("This computer is not backing up the server"),
                detail=_("The backups of this association are protected. They need its password or its key."),
                key_identifier=error.identifier,
            )

    mirror = backup_mirror.get_backup_mirror(source)
    if mirror is None:
        return None
    place = mirror.name or str(mirror)

    # A shared folder brings the others' work by itself.
    is_worked_in_alone = isinstance(source, Path) and not store.is_shared
    if is_worked_in_alone and (backup := find_locked_later_backup(Path(store.target), store.workstation)):
        detail = _("Some work is missing here. To see it, unlock that version with its recovery sheet.")
        if store.key is None:
            detail += " " + _("Your backups are not protected, so they are no longer copied to “{place}”.", place=place)
        return BackupWarning(
            title=_("Another computer has a later version, protected by a password"),
            detail=detail,
            key_identifier=read_encrypted_header(backup) or b"",
        )

    if backup_mirror.is_mirror_withheld(source) and not backup_mirror.are_backups_protected(source):
        return BackupWarning(
            title=_("Backups are no longer copied to {place}", place=place),
            detail=_(
                "“{place}” holds backups protected by a password, and yours are not. Choose another folder.",
                place=place,
            ),
        )
    return None
