"""Create and find the links between this computer's files and their shared copies.

See docs/design/sharing.md#shared-folders.
"""

from __future__ import annotations

import json
import os
import sqlite3
from collections.abc import Collection
from contextlib import suppress
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any
from uuid import uuid4

import msgspec

from secretariat.core.atomic_write import build_write_error, write_atomically
from secretariat.core.encryption import KeyRequiredError
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError
from secretariat.core.file_names import ensure_folder, safe_file_name
from secretariat.core.i18n import N_
from secretariat.core.structs import Struct
from secretariat.core.tempfiles import ensure_private_temp_folder
from secretariat.core.unsafe_locations import detect_location_risk
from secretariat.core.user_dirs import shared_root
from secretariat.db.backups.verified_copy import copy_database
from secretariat.db.engines import SUFFIX
from secretariat.db.errors import WrongFileError
from secretariat.db.file_checks import check_file_not_open
from secretariat.db.file_lineage_check import read_association_identity
from secretariat.db.key_history import read_expected_identifier
from secretariat.db.sharing.departure_notes import DepartureNote, write_departure_note
from secretariat.db.sharing.folder_visits import read_visit_count
from secretariat.db.sharing.joining_questions import STRAY_COPY_MESSAGE, confirm_joining, confirm_moving
from secretariat.db.sharing.kept_versions import keep_version, list_conflicted_copies
from secretariat.db.sharing.shared_copy_transfer import NO_FILE_SIGNATURE, describe_copy, download_copy, upload_copy
from secretariat.db.sharing.work_notes import build_move_note, get_notes_folder, write_work_note

_LINK_FILE = "link.json"
NOT_ARRIVED_MESSAGE = N_("The latest version of the association has not arrived in the shared folder yet.")


class SharingLink(Struct, frozen=True, kw_only=True):
    """Tie this computer's file of an association to its shared copy.

    Attributes:
        is_restored: The user went back to a backup, which must replace the shared copy although it is older.
        is_repaired: The local file may lack rows although its journal is whole, so the shared copy must replace it.
        has_diverged: A version was set aside, in which mail that is still queued may have been sent.
        seen_copies: The conflicted copies already examined, as « name size time ».
        computer_id: Names this computer's visit count and departure note in the folder.
        visit_count: The last count that this computer wrote in a folder of this association.
        has_visited: That folder is the present one. False from the moment the user chooses a folder until then.
        is_departure_due: The user has stopped sharing, and the folder could not be told yet.
        dismissed_departures: The keys of the departure notes that the user has read.
    """

    identity: str
    local_file: str
    shared_file: str
    is_active: bool = True
    is_restored: bool = False
    is_repaired: bool = False
    has_diverged: bool = False
    seen_copies: list[str] = msgspec.field(default_factory=list)
    computer_id: str = msgspec.field(default_factory=lambda: uuid4().hex)
    visit_count: int = 0
    has_visited: bool = False
    is_departure_due: bool = False
    dismissed_departures: list[str] = msgspec.field(default_factory=list)

    def is_folder_present(self) -> bool:
        """Return whether the shared folder is at its path, rather than nothing, an earlier copy or another disk."""
        notes_folder = get_notes_folder(Path(self.shared_file))
        if not os.path.isdir(notes_folder):
            return False
        count = read_visit_count(notes_folder, self.computer_id) if self.has_visited else None
        return count is None or count >= self.visit_count

    def save(self) -> SharingLink:
        """Write the link and return it. Raises ``InfrastructureError``."""
        with write_atomically(ensure_folder(shared_root() / self.identity) / _LINK_FILE) as partial:
            partial.write_text(json.dumps(asdict(self)), encoding="utf-8")
        return self


def list_links() -> list[SharingLink]:
    """Return the links of this computer, including those of associations that it no longer shares."""
    links = []
    for file in shared_root().glob(f"*/{_LINK_FILE}"):
        with suppress_and_log("a sharing link cannot be read", OSError, ValueError, TypeError):
            links.append(SharingLink(**json.loads(file.read_text(encoding="utf-8"))))
    return links


def find_association_link(identity: str) -> SharingLink | None:
    """Return the link of an association, active or not."""
    return next((link for link in list_links() if link.identity == identity), None)


def find_local_link(file: Path) -> SharingLink | None:
    """Return the active link whose local file is ``file``, unless another association has taken its place."""
    for link in list_links():
        if link.is_active and _is_same_path(link.local_file, file):
            with suppress(sqlite3.Error, KeyRequiredError):  # a damaged file is still the association's
                return link if read_association_identity(file) == link.identity else None
            return link
    return None


def has_stopped_sharing(file: Path) -> bool:
    """Return whether the user has stopped sharing this local file."""
    return any(not link.is_active and _is_same_path(link.local_file, file) for link in list_links())


def resolve_link(file: Path, actor: str = "?") -> SharingLink | None:
    """Return the link for a local file or a shared copy; None if it is not shared.

    Asks before it joins a folder, or moves the sharing to another, which tells the former one that ``actor`` has left.
    A newcomer who picks another copy in the shared folder, such as a conflicted one, is asked about the shared copy.
    Raises ``FolderDeclinedError``, ``KeyRequiredError``, and ``InfrastructureError`` if the copy cannot be read yet.
    """
    if link := find_local_link(file):
        return link

    known = next((link for link in list_links() if link.is_active and _is_same_path(link.shared_file, file)), None)
    has_notes = os.path.isdir(get_notes_folder(file))
    # Whatever was put in the place of a protected association must not be opened instead of it.
    is_protected = known is not None and bool(read_expected_identifier(Path(known.local_file)))
    if known is not None and is_protected and (not has_notes or known.is_folder_present()):
        return known

    if not has_notes:
        neighbour = _find_shared_neighbour(file)
        if neighbour and find_shared_original(file) is None:
            return resolve_link(neighbour, actor)
        return None if os.path.exists(file) else known

    identity = _identify_shared_copy(file)
    if known is not None and (identity is None or (is_protected and identity != known.identity)):
        return known
    if identity is None:
        raise InfrastructureError(NOT_ARRIVED_MESSAGE)
    return _join_shared_copy(file, identity, actor)


def _identify_shared_copy(file: Path) -> str | None:
    """Return the identity of the association in a shared copy, or None while that copy cannot be read."""
    try:
        with download_copy(file, ensure_private_temp_folder("looks")) as copy:
            return read_association_identity(copy) if copy else None
    except OSError:
        return None


def _join_shared_copy(file: Path, identity: str, actor: str) -> SharingLink:
    """Return the link to a shared copy. A new or changed one is saved only once the user has agreed."""
    file = Path(os.path.abspath(file))
    known = find_association_link(identity)
    if known is None or not known.is_active:
        confirm_joining(file, has_worked_alone=known is not None)
        return _save_link(identity, _choose_local_file(identity, file), file)

    is_known_present = known.is_folder_present()
    if is_known_present and _is_same_file(known.shared_file, file):
        link = replace(known, local_file=os.path.abspath(_choose_local_file(identity, file)))  # hers may be lost
        return link if link == known else link.save()

    confirm_moving(file, Path(known.shared_file), is_known_reachable=is_known_present)
    link = _save_link(identity, _choose_local_file(identity, file), file)
    announce_departure(replace(known, computer_id=link.computer_id), actor)
    return link


def _find_shared_neighbour(file: Path) -> Path | None:
    """Return the shared copy of the same association in a file's folder, or None. Raises ``KeyRequiredError``."""
    for neighbour in sorted(file.parent.glob(f"*{SUFFIX}")):
        if _is_same_path(neighbour, file) or not os.path.isdir(get_notes_folder(neighbour)):
            continue
        try:
            identity = read_association_identity(file)
        except sqlite3.Error:
            return None

        with (
            suppress_and_log("a shared copy was not identified", OSError, KeyRequiredError),
            download_copy(neighbour) as copy,
        ):
            if copy is None:  # still arriving, so only the name can tell
                is_same = file in list_conflicted_copies(neighbour)
            else:
                is_same = read_association_identity(copy) == identity
            if is_same:
                return neighbour
    return None


def find_shared_original(file: Path, moved_files: Collection[str] = ()) -> Path | None:
    """Return the shared copy if a file is a third one of an association that this computer shares, else None.

    An association whose local file is in ``moved_files`` went to a server, and may come back in a new file.
    """
    links = [link for link in list_links() if link.is_active and link.local_file not in moved_files]
    if not links or os.path.isdir(get_notes_folder(file)) or find_local_link(file):
        return None
    with suppress(sqlite3.Error, OSError):
        identity = read_association_identity(file)
        return next((Path(link.shared_file) for link in links if link.identity == identity), None)
    return None


def start_sharing(file: Path, folder: Path) -> SharingLink:
    """Share a closed file through a folder; the next opening publishes it.

    A file that is in that folder becomes the shared copy. Raises ``WrongFileError`` if the folder has another
    association under the same name or if the file lies beside its shared copy, and ``InfrastructureError``.
    """
    if neighbour := _find_shared_neighbour(file):
        raise WrongFileError(STRAY_COPY_MESSAGE, name=file.name, shared=neighbour.name)

    identity = read_association_identity(file)
    shared_file = folder / file.name
    is_in_folder = _is_same_path(shared_file, file)
    local_file = file
    try:
        if is_in_folder or detect_location_risk(file.resolve()):
            check_file_not_open(file)  # also leaves WAL mode, so that the file is whole without its log
            local_file = _choose_local_file(identity, file)
            if local_file.exists():  # left by an earlier period of sharing
                keep_version(local_file, file)
                check_file_not_open(local_file)
            copy_database(file, local_file)

        if not is_in_folder and shared_file.exists():
            _check_same_association(shared_file, identity)
        if not shared_file.exists():
            upload_copy(local_file, shared_file, NO_FILE_SIGNATURE)
        get_notes_folder(shared_file).mkdir(exist_ok=True)
    except OSError as error:
        raise build_write_error(error, shared_file) from error

    # A copy that was there before is not a later version, even if it has actions that she has since given up.
    earlier_copies = [describe_copy(copy) for copy in list_conflicted_copies(shared_file)]
    return replace(_save_link(identity, local_file, shared_file), seen_copies=earlier_copies).save()


def _check_same_association(shared_file: Path, identity: str) -> None:
    with download_copy(shared_file) as copy:
        if copy is None or read_association_identity(copy) != identity:
            raise WrongFileError(
                N_("This folder already has another file named “{name}”. Choose another folder."), name=shared_file.name
            )


def update_link(file: Path, **values: Any) -> None:
    """Change the link of a local file, if it is shared."""
    if link := find_local_link(file):
        replace(link, **values).save()


def announce_move(file: Path, server: str) -> None:
    """If a local file is shared, leave a note that stops the others because the association is now on a server."""
    if link := find_local_link(file):
        write_work_note(get_notes_folder(Path(link.shared_file)), build_move_note(server), file)


def announce_departure(link: SharingLink, actor: str) -> bool:
    """Leave a note that ``actor`` now works without the folder of a link, and return whether that was possible."""
    with suppress_and_log("the departure was not announced", InfrastructureError, OSError):
        if link.is_folder_present():
            note = DepartureNote(computer_id=link.computer_id, key=uuid4().hex, name=actor)
            write_departure_note(get_notes_folder(Path(link.shared_file)), note, Path(link.local_file))
            return True
    return False


def announce_due_departure(file: Path, actor: str) -> None:
    """If the sharing of a local file was stopped while its folder could not be reached, try again to tell it."""
    for link in list_links():
        if link.is_departure_due and _is_same_path(link.local_file, file) and announce_departure(link, actor):
            with suppress_and_log("the sharing link was not saved", InfrastructureError):
                replace(link, is_departure_due=False).save()


def _choose_local_file(identity: str, shared_file: Path) -> Path:
    for link in list_links():
        if link.identity == identity and not _is_same_path(link.local_file, shared_file):
            with suppress(sqlite3.Error):
                if read_association_identity(Path(link.local_file)) == identity:
                    return Path(link.local_file)
    return ensure_folder(shared_root() / identity) / safe_file_name(f"{shared_file.stem}{SUFFIX}")


def _save_link(identity: str, local_file: Path, shared_file: Path) -> SharingLink:
    """Save and return the link to a folder that the user has chosen."""
    return replace(
        find_association_link(identity) or SharingLink(identity=identity, local_file="", shared_file=""),
        local_file=os.path.abspath(local_file),
        shared_file=os.path.abspath(shared_file),
        is_active=True,
        has_visited=False,
        is_departure_due=False,
    ).save()


def _is_same_file(first: str | Path, second: str | Path) -> bool:
    """Return whether two paths lead to one file, as through a link or a network drive's letter."""
    return os.path.normcase(os.path.realpath(first)) == os.path.normcase(os.path.realpath(second))


def _is_same_path(first: str | Path, second: str | Path) -> bool:
    return os.path.normcase(os.path.abspath(first)) == os.path.normcase(os.path.abspath(second))
