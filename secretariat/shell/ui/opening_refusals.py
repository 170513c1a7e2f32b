"""Tell apart the reasons why an association does not open, so that the window can answer each."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.core.errors import ReopenRequiredError, UserError
from secretariat.shell.ui.association_summary_loader import OpenedAssociation, load_association_summary

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.core.workstation_settings import Settings
    from secretariat.db.sharing.sharing_links import SharingLink


class PasswordRequiredError(UserError):
    """Raised when the server's password is missing or wrong."""


class RepairableFileError(UserError):
    """Raised for a damaged file that can be repaired."""


class FileIsCopyError(UserError):
    """Raised for a backup or copy of an association used on this computer, which opens read-only."""

    def __init__(self, original: Path | str | None) -> None:
        self.original = str(original or "")  # the association's own file, if it is known
        super().__init__(self.original)


class StrayCopyError(UserError):
    """Raised for a file of a shared association that is only to be looked at, such as a conflicted copy."""


class SharedFileAlreadyOpenError(UserError):
    """Raised for the shared association that is open, whose file must be closed to be brought up to date."""


def resolve_link_or_view(file: Path, settings: Settings) -> SharingLink | None:
    """Return the sharing link of a file, or None. Raises ``StrayCopyError`` if the user only wants to look at it."""
    from secretariat.bootstrap import get_actor_name
    from secretariat.db.sharing.joining_questions import FolderDeclinedError
    from secretariat.db.sharing.sharing_links import resolve_link

    try:
        return resolve_link(file, get_actor_name(settings))
    except FolderDeclinedError as error:
        raise StrayCopyError(error.message, **error.values) from error


def check_not_a_copy(file: Path, settings: Settings) -> None:
    """Raise ``StrayCopyError`` or ``FileIsCopyError`` for a file that should only be viewed."""
    from secretariat.db.backups.backup import is_backup
    from secretariat.db.backups.earlier_copies import find_original_database
    from secretariat.db.sharing.joining_questions import STRAY_COPY_MESSAGE
    from secretariat.db.sharing.sharing_links import find_shared_original

    if shared_file := find_shared_original(file, settings.moved_files):
        raise StrayCopyError(STRAY_COPY_MESSAGE, name=file.name, shared=shared_file.name)

    original = find_original_database(file, settings.recent_files)
    if original or is_backup(file):
        raise FileIsCopyError(original)


def open_explaining_errors(open_with: Callable[..., Application], target: str, settings: Settings) -> OpenedAssociation:
    """Open an association. A wrong password or a damaged file raises the ``UserError`` that says what to offer."""
    from secretariat.db.errors import DamagedFileError, WrongPasswordError

    try:
        return load_association_summary(open_with(target, settings))
    except WrongPasswordError as error:
        raise PasswordRequiredError(error.message) from error
    except (DamagedFileError, ReopenRequiredError) as error:
        from secretariat.db.backups.repair import UNRECOVERABLE_MESSAGE, can_be_repaired

        if not can_be_repaired(Path(target)):
            raise UserError(UNRECOVERABLE_MESSAGE, name=Path(target).name) from error
        raise RepairableFileError(error.message, **error.values) from error
