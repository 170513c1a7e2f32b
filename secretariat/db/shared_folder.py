"""Share an association through a folder, one writer at a time. See decision 071.

Each computer works in a local file. The folder holds one closed copy and the notes that say who is working. Copies are
compared by their journals, never by dates, because clocks are wrong. SQLite never opens the shared copy.
"""

from __future__ import annotations

import json
import logging
import os
import shutil
import sqlite3
import threading
from collections.abc import Callable, Collection, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import asdict, dataclass, field, replace
from datetime import UTC, datetime
from enum import Enum, auto
from pathlib import Path
from typing import Any, NamedTuple
from uuid import uuid4

from secretariat.core.atomic_write import build_write_error, replace_file, write_atomically
from secretariat.core.clock import read_system_time
from secretariat.core.encryption import EncryptionKey, KeyRequiredError, decrypt_bytes, encrypt_bytes
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError
from secretariat.core.file_names import ensure_folder, safe_file_name
from secretariat.core.i18n import N_, _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.tempfiles import register_temp_path
from secretariat.core.unsafe_locations import detect_location_risk
from secretariat.core.user_dirs import shared_root
from secretariat.db.engines import SUFFIX, create_private_file
from secretariat.db.error_translation import DAMAGED_FILE_MESSAGE
from secretariat.db.errors import DamagedFileError, ReadOnlyError, WrongFileError
from secretariat.db.file_checks import check_file_not_open
from secretariat.db.file_encryption import (
    KEY_MESSAGES,
    confirm_file_protection,
    reencrypt_kept_versions,
    rewrite_under_key,
)
from secretariat.db.file_lineage_check import (
    JournalEntryKey,
    has_journal_entry,
    read_association_identity,
    read_entry_key,
    read_last_entry_key,
)
from secretariat.db.journal_actions import JournalAction
from secretariat.db.kept_versions import (
    acknowledge_entries,
    find_version_file,
    find_versions_folder,
    is_entry_kept,
    is_named_as_conflict,
    keep_version,
    list_conflicted_copies,
)
from secretariat.db.key_history import read_expected_identifier, remember_file_key, weakens_protection
from secretariat.db.missing_actions import are_entered_again, read_lacking_actions
from secretariat.db.raw_sqlite import raw_connection, read_file_key
from secretariat.db.seen_actions import drop_backed_up_actions, rewrite_action_details
from secretariat.db.verified_copy import copy_database, is_intact, move_database_into_place
from secretariat.db.writer_note import build_busy_error, get_note_file

logger = logging.getLogger(__name__)

_LINK_FILE = "link.json"
_MAX_NOTE_SIZE = 4_096
_MAX_NAME_LENGTH = 80
_SERVER = "server"
_MANY_TAKEOVERS = 1_000  # the note that announces a move outranks the others
_UNREACHABLE = N_("The shared folder “{folder}” cannot be reached. Plug in the stick, or check the connection.")
_NOT_ARRIVED = N_("The latest version of the association has not arrived in the shared folder yet.")
_OUTDATED = N_("A newer version of the association has arrived in the shared folder.")
_MOVED = N_("The association was moved to {server}. Use File › Connect to a server.")
STRAY_COPY_MESSAGE = N_("“{name}” is a copy of your shared association. To work, open “{shared}” in the shared folder.")
_OTHER_ASSOCIATION = N_("“{name}”, in the shared folder, holds another association.")


class NotPublishedError(InfrastructureError):
    """Raised at closing when changes made here are not in the shared folder."""


class FolderUnreachableError(ReadOnlyError):
    """Raised when the shared folder cannot be read, so that nobody can tell who is working."""


class CopyNotArrivedError(ReadOnlyError):
    """Raised when the folder lacks the latest version, usually because synchronisation is not finished."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SharingLink:
    """Tie this computer's file of an association to its shared copy.

    Attributes:
        is_restored: The user went back to a backup, which must replace the shared copy although it is older.
        is_repaired: The local file may lack rows although its journal is whole, so the shared copy must replace it.
        has_diverged: A version was set aside, in which mail that is still queued may have been sent.
        seen_copies: The conflicted copies already examined, as « name size time ».
    """

    identity: str
    local_file: str
    shared_file: str
    is_active: bool = True
    is_restored: bool = False
    is_repaired: bool = False
    has_diverged: bool = False
    seen_copies: list[str] = field(default_factory=list)

    def save(self) -> SharingLink:
        """Write the link and return it. Raises ``InfrastructureError``."""
        with write_atomically(ensure_folder(shared_root() / self.identity) / _LINK_FILE) as partial:
            partial.write_text(json.dumps(asdict(self)), encoding="utf-8")
        return self


@dataclass(frozen=True, slots=True, kw_only=True)
class WorkNote:
    """Say that someone is working or, with ``last_entry``, that she finished with this journal entry.

    Attributes:
        takeovers: One more than in the notes that this one overrides.
    """

    workstation: str
    name: str
    since: datetime
    takeovers: int = 0
    last_entry: JournalEntryKey | None = None

    @property
    def rank(self) -> tuple[int, datetime, str]:
        """Order simultaneous notes in the same way on every computer; the lowest may write."""
        return -self.takeovers, self.since, self.workstation


class _Relation(Enum):
    """Describe a copy, compared with the local file."""

    OLDER = auto()  # or the same
    NEWER = auto()
    DIVERGED = auto()


class _Differences(NamedTuple):
    """Hold the journal entries that only the local file has, and those that only a copy has."""

    only_local: list[JournalAction]
    only_in_copy: list[JournalAction]


def list_links() -> list[SharingLink]:
    """Return the links of this computer, including those of associations that it no longer shares."""
    links = []
    for file in shared_root().glob(f"*/{_LINK_FILE}"):
        with suppress_and_log("a sharing link cannot be read", OSError, ValueError, TypeError):
            links.append(SharingLink(**json.loads(file.read_text(encoding="utf-8"))))
    return links


def get_notes_folder(shared_file: Path) -> Path:
    """Return the folder of the notes, whose presence marks a file as a shared copy."""
    return shared_file.with_name(f"{shared_file.stem} (partage)")


def find_local_link(file: Path) -> SharingLink | None:
    """Return the active link whose local file is ``file``, unless another association has taken its place."""
    for link in list_links():
        if link.is_active and _is_same_path(link.local_file, file):
            with suppress(sqlite3.Error, KeyRequiredError):  # a damaged file is still the association's
                return link if read_association_identity(file) == link.identity else None
            return link
    return None


def find_link(file: Path) -> SharingLink | None:
    """Return the link for a local file or a shared copy, which this computer joins if needed; None if not shared.

    A newcomer who picks another copy in the shared folder, such as a conflicted one, joins the shared copy.
    Raises ``KeyRequiredError``, and ``InfrastructureError`` for a shared copy that cannot be read yet.
    """
    if link := find_local_link(file):
        return link

    for link in list_links():
        # Whatever was put in the place of a protected association must not be opened instead of it.
        if link.is_active and _is_same_path(link.shared_file, file) and read_expected_identifier(Path(link.local_file)):
            return link

    if not os.path.isdir(get_notes_folder(file)):
        neighbour = _find_shared_neighbour(file)
        if neighbour and find_shared_original(file) is None:
            return find_link(neighbour)
        return next((link for link in list_links() if _is_offline(link, file)), None)

    return _join_shared_copy(file)


def _join_shared_copy(file: Path) -> SharingLink:
    """Save and return the link to a shared copy; while that copy cannot be read, only a former link will do."""
    known = next((link for link in list_links() if _is_same_path(link.shared_file, file)), None)
    try:
        with _download(file) as copy:
            identity = read_association_identity(copy) if copy else None
    except OSError:
        identity = None

    if identity:
        return _save_link(identity, _choose_local_file(identity, file), file)
    if known is None:
        raise InfrastructureError(_NOT_ARRIVED)
    return replace(known, is_active=True).save()


def _is_offline(link: SharingLink, file: Path) -> bool:
    return link.is_active and _is_same_path(link.shared_file, file) and not os.path.exists(file)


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
            _download(neighbour) as copy,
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
            _upload(local_file, shared_file, "")
        get_notes_folder(shared_file).mkdir(exist_ok=True)
    except OSError as error:
        raise build_write_error(error, shared_file) from error

    # A copy that was there before is not a later version, even if it has actions that she has since given up.
    earlier_copies = [_describe_copy(copy) for copy in list_conflicted_copies(shared_file)]
    return replace(_save_link(identity, local_file, shared_file), seen_copies=earlier_copies).save()


def _check_same_association(shared_file: Path, identity: str) -> None:
    with _download(shared_file) as copy:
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
        note = WorkNote(workstation=_SERVER, name=server, since=read_system_time(), takeovers=_MANY_TAKEOVERS)
        _write_note(get_notes_folder(Path(link.shared_file)), note, file)


def _write_note(folder: Path, note: WorkNote, local_file: Path) -> None:
    content = json.dumps(asdict(note), default=datetime.isoformat).encode()
    with write_atomically(folder / _get_note_name(note.workstation)) as partial:
        partial.write_bytes(encrypt_bytes(content, read_file_key(local_file)))


def _clean_name(name: str) -> str:
    return " ".join(name.split())[:_MAX_NAME_LENGTH]


def _get_note_name(workstation: str) -> str:
    return safe_file_name(f"{workstation}.json")


def _choose_local_file(identity: str, shared_file: Path) -> Path:
    for link in list_links():
        if link.identity == identity and not _is_same_path(link.local_file, shared_file):
            with suppress(sqlite3.Error):
                if read_association_identity(Path(link.local_file)) == identity:
                    return Path(link.local_file)
    return ensure_folder(shared_root() / identity) / safe_file_name(f"{shared_file.stem}{SUFFIX}")


def _save_link(identity: str, local_file: Path, shared_file: Path) -> SharingLink:
    known = next((link for link in list_links() if link.identity == identity), None)
    link = replace(
        known or SharingLink(identity=identity, local_file="", shared_file=""),
        local_file=os.path.abspath(local_file),
        shared_file=os.path.abspath(shared_file),
        is_active=True,
    )
    return link if link == known else link.save()


def _is_same_path(first: str | Path, second: str | Path) -> bool:
    return os.path.normcase(os.path.abspath(first)) == os.path.normcase(os.path.abspath(second))


@contextmanager
def _download(shared_file: Path, folder: Path | None = None) -> Iterator[Path | None]:
    """Yield a verified temporary copy in a local folder, or None if the file is absent, incomplete or damaged."""
    copy = register_temp_path(ensure_folder(folder or shared_root()) / f"{uuid4().hex}.partial")
    try:
        create_private_file(copy)
        try:
            shutil.copyfile(shared_file, copy)
            with raw_connection(copy) as connection:
                is_sound = read_last_entry_key(connection) is not None and is_intact(copy)
        except (FileNotFoundError, sqlite3.DatabaseError, DamagedFileError):
            logger.info("a shared copy is absent or damaged", exc_info=True)
            is_sound = False
        yield copy if is_sound else None
    finally:
        for ending in ("", "-wal", "-shm"):
            Path(f"{copy}{ending}").unlink(missing_ok=True)


def _upload(local_file: Path, shared_file: Path, expected_signature: str) -> tuple[str, JournalEntryKey | None] | None:
    """Replace the shared copy atomically, and return its signature and last entry; None if it changed meanwhile."""
    staged = register_temp_path(shared_file.with_name(f"~{uuid4().hex}.tmp"))  # a name that is not synchronised
    try:
        copy_database(local_file, staged)
        with suppress(OSError):  # a stick has no permissions
            staged.chmod(shared_file.parent.stat().st_mode & 0o666)
        with raw_connection(staged) as connection:
            published = _read_signature(staged), read_last_entry_key(connection)
        # Nothing locks the folder, so a colleague's version may have arrived during the copying.
        if _read_signature(shared_file) != expected_signature:
            return None
        replace_file(staged, shared_file)
        return published
    finally:
        with suppress(OSError):
            staged.unlink(missing_ok=True)


def _read_signature(file: Path) -> str:
    """Return a text that changes when a file is replaced; empty if there is no file."""
    try:
        stat = file.stat()
    except FileNotFoundError:
        return ""
    return f"{stat.st_size} {stat.st_mtime_ns}"


def _describe_copy(file: Path) -> str:
    return f"{file.name} {_read_signature(file)}"


def _accepts_exposed_copy() -> bool:
    question = ActionQuestion(
        title=_("The shared copy has lost its protection"),
        text=_(
            "The copy in the shared folder can be read without the current key. Accept it only if a colleague confirms"
            " having worked in it. Otherwise keep your version, and check who has access to the folder."
        ),
        proposed=_("Keep my protected version"),
        alternative=_("Accept this copy"),
    )
    return chooses_alternative(question)


def _agrees_to_remove_protection() -> bool:
    question = ActionQuestion(
        title=_("Remove the protection?"),
        text=_(
            "Somebody removed the password from this copy. If you remove it too, anyone who has access to the folder"
            " will be able to read your work."
        ),
        proposed=_("Keep the protection"),
        alternative=_("Remove the protection"),
    )
    return chooses_alternative(question)


class SharedFolder:
    """Keep one computer's local file in step with the shared copy. Thread-safe.

    Call :meth:`open` before the local file is opened, :meth:`refresh` regularly, and :meth:`close` after closing it.

    Attributes:
        obstacle: Why this computer should not write at the moment, or None.
        is_writer: This computer started working at opening, and has not had to stop since.
        on_stopped: Called with the obstacle when a writer has to stop, before her last changes are published.
        is_outdated: The folder has a version that will replace the local file at its next opening.
    """

    def __init__(self, link: SharingLink, *, workstation: str, name: str, now: Callable[[], datetime]) -> None:
        self.link = link
        self.name = name
        self.local_file = Path(link.local_file)
        self.shared_file = Path(link.shared_file)
        self.obstacle: ReadOnlyError | None = None
        self.is_writer = False
        self.is_outdated = False
        self.on_stopped: Callable[[ReadOnlyError], object] = lambda _obstacle: None

        self._workstation = workstation
        self._now = now
        self._notes_folder = get_notes_folder(self.shared_file)
        self._note_file = self._notes_folder / _get_note_name(workstation)

        self._note: WorkNote | None = None
        self._was_working = False  # this computer's note was there before the opening
        self._signature: str | None = None  # of the shared copy that was last examined
        self._shared_entry: JournalEntryKey | None = None  # how far that copy follows the local file; None if damaged
        self._is_publication_due = False
        self._is_closed = False
        self._is_copy_exposed = False  # the shared copy is less protected than the local file
        self._has_refused_copy = False
        self._copy_actions: dict[str, list[JournalAction] | None] = {}  # by description of a conflicted copy

        self._lock = threading.RLock()

    def open(self, *, takes_over: bool = False) -> None:
        """Bring the closed local file up to date, publish what it alone has, and start working if nobody else is.

        A local version that has diverged is kept, for ``list_missing_actions``. With ``takes_over``, starts working
        whatever the obstacle. Asks before it takes a copy that is less protected than the local file.
        Raises ``KeyRequiredError``, ``DamagedFileError`` and ``InfrastructureError``.
        """
        with self._lock:
            notes: dict[Path, WorkNote | None] = {}
            try:
                self._confirm_protection()
                self._receive(can_replace=True)
                notes = self._read_notes()
                self.obstacle = self._find_obstacle(notes)
            except FolderUnreachableError as error:
                self.obstacle = error
            except sqlite3.DatabaseError as error:
                raise DamagedFileError(DAMAGED_FILE_MESSAGE, name=self.local_file.name) from error

            if not self.local_file.exists():
                raise InfrastructureError(_NOT_ARRIVED)
            with suppress(sqlite3.Error):  # the store reports a damaged file
                reencrypt_kept_versions(self.local_file)

            self._note = notes.get(self._note_file)
            self._was_working = self._note is not None and self._note.last_entry is None
            if takes_over or self.obstacle is None:
                self._start_working(notes)

            # The next refresh tries again.
            with suppress_and_log("the work note was not written", OSError, InfrastructureError):
                self._update_note()
                if self.is_writer:
                    for file in notes.keys() - {self._note_file}:
                        file.unlink(missing_ok=True)

            if not self.link.is_restored:  # the caller first records the restoring in the journal
                self.publish()

    def _start_working(self, notes: dict[Path, WorkNote | None]) -> None:
        """Become the writer. To override an obstacle, the new note must outrank all the others."""
        takeovers = 0
        if self.obstacle:
            takeovers = 1 + max((note.takeovers for note in notes.values() if note), default=0)
        self._note = WorkNote(workstation=self._workstation, name="", since=self._now(), takeovers=takeovers)
        self.is_writer = True
        self.obstacle = None

    def refresh(self) -> None:
        """Look at the folder again while the local file is open, and publish if that failed earlier.

        A writer goes on when the folder is unreachable, but stops for a newer version or for someone who took over.
        """
        with self._lock:
            if self._is_closed:
                return

            try:
                self._receive(can_replace=False)
                self.obstacle = self._find_obstacle(self._read_notes())
                if self.obstacle is not None and self.is_writer:
                    self.is_writer = False
                    self._is_publication_due = True
                    logger.info("stopped writing because of %s", type(self.obstacle))
                    self.on_stopped(self.obstacle)

                if self._is_publication_due or (self.is_writer and self._is_copy_exposed):
                    self._publish()
                self._update_note()
            except FolderUnreachableError as error:
                logger.info("the shared folder is unreachable", exc_info=True)
                self.obstacle = error
            except InfrastructureError as error:  # a full disk, say
                logger.info("the shared folder cannot be written", exc_info=True)
                self.obstacle = FolderUnreachableError(error.message, **error.values)
            except OSError:
                logger.info("the shared folder is unreachable", exc_info=True)
                self.obstacle = self._build_unreachable_error()
            except sqlite3.Error as error:  # the store reports a local file that is damaged or gone
                logger.warning("the shared folder was not refreshed", exc_info=error)

    def publish(self) -> None:
        """Publish the local file now, unless the folder has another version, or else at a later refresh."""
        with self._lock:
            self._is_publication_due = True
            self.refresh()
            if self.is_writer and self.obstacle is None and not self._is_publication_due:
                self._remove_resolved_copies()

    def close(self) -> bool:
        """Publish, tell the others that this computer has finished, and return whether the folder has everything."""
        with self._lock:
            self.publish()
            self.is_writer = False

            is_published = False
            with suppress_and_log(
                "the shared folder was not told of the closing", OSError, InfrastructureError, sqlite3.Error
            ):
                is_published = self._shared_entry == self._read_local_entry()
                if not (self._was_working and get_note_file(self.local_file).exists()):  # a command beside the window
                    self._update_note()

            self._note = None
            self._is_closed = True
            return is_published

    def stop_writing(self, reason: ReadOnlyError) -> None:
        """Let someone else work although the file stays open here."""
        with self._lock:
            if self.is_writer:
                self.is_writer = False
                self.on_stopped(reason)
                self.publish()

    def stop_sharing(self) -> None:
        """Make the local file an ordinary one from its next opening. The others go on sharing."""
        self.update_link(is_active=False)

    def update_link(self, **values: Any) -> None:
        """Change and save the link. Raises ``InfrastructureError``."""
        if (link := replace(self.link, **values)) != self.link:
            self.link = link.save()

    def _build_unreachable_error(self) -> FolderUnreachableError:
        return FolderUnreachableError(_UNREACHABLE, folder=self.shared_file.parent.name or self.shared_file.anchor)

    def _read_local_entry(self) -> JournalEntryKey | None:
        with raw_connection(self.local_file) as connection:
            return read_last_entry_key(connection)

    def _receive(self, *, can_replace: bool) -> None:
        """Take what the folder has and the local file lacks or, if that file is open, set ``is_outdated``."""
        try:
            if not self._notes_folder.is_dir():
                raise self._build_unreachable_error()
            if not self.is_outdated:
                self._receive_shared_copy(can_replace=can_replace)
            for file in list_conflicted_copies(self.shared_file):
                if self.local_file.exists() and not (self.is_outdated or self.link.is_restored):
                    self._receive_conflicted_copy(file, can_replace=can_replace)
        except OSError as error:
            raise self._build_unreachable_error() from error
        except KeyRequiredError:
            if can_replace:
                raise
            self.is_outdated = True  # someone made a new key

    @contextmanager
    def _download_shared_copy(self) -> Iterator[Path | None]:
        """Yield like ``_download``. A former key is never asked for: without it, the copy counts as damaged."""
        with ExitStack() as stack:
            try:
                copy = stack.enter_context(_download(self.shared_file, self.local_file.parent))
            except KeyRequiredError:
                if not weakens_protection(self.shared_file, self.local_file):
                    raise
                read_file_key(self.local_file)  # unlocking the current key may unlock the former one too
                copy = None
            yield copy

    def _receive_shared_copy(self, *, can_replace: bool) -> None:
        signature = _read_signature(self.shared_file)
        if signature == self._signature:
            return

        with self._download_shared_copy() as copy:
            last_entry = None if copy is None else self._apply_shared_copy(copy, can_replace=can_replace)
        self._signature = signature
        self._shared_entry = last_entry

    def _apply_shared_copy(self, copy: Path, *, can_replace: bool) -> JournalEntryKey | None:
        """Take, keep or ignore a download of the shared copy, and return the value for ``_shared_entry``."""
        if read_association_identity(copy) != self.link.identity:
            raise FolderUnreachableError(_OTHER_ASSOCIATION, name=self.shared_file.name)
        with raw_connection(copy) as connection:
            last_entry = read_last_entry_key(connection)
        relation = self._compare(copy)
        self._is_copy_exposed = self.local_file.exists() and weakens_protection(copy, self.local_file)

        # A repaired file may lack rows although its journal is whole, so the copy must replace it.
        if self.link.is_repaired and relation is _Relation.OLDER:
            relation = _Relation.DIVERGED
        if relation is _Relation.OLDER:
            return last_entry

        if self.link.is_restored and self.local_file.exists():
            self._adopt_newer_key(copy, can_replace=can_replace)
            keep_version(copy, self.local_file)  # it may have actions that she has never seen
        elif self._is_copy_exposed and can_replace:
            self._ask_about_exposed_copy(copy, relation)
        else:
            self._take(copy, relation, can_replace=can_replace)
            if relation is _Relation.NEWER:
                last_entry = self._read_local_entry()
            if can_replace:  # a lost local file has just got its key back, which the shared copy may lack
                self._is_copy_exposed = weakens_protection(self.shared_file, self.local_file)
        return last_entry

    def _receive_conflicted_copy(self, file: Path, *, can_replace: bool) -> None:
        """Take a copy that continues the local file, and keep one that has diverged from it."""
        signature = _describe_copy(file)
        is_seen = signature in self.link.seen_copies
        if is_seen and not (can_replace and weakens_protection(file, self.local_file)):
            return

        with suppress(KeyRequiredError), _download(file, self.local_file.parent) as copy:
            if copy is not None and read_association_identity(copy) == self.link.identity:
                relation = self._compare(copy)
                if weakens_protection(copy, self.local_file):
                    self._withdraw_conflicted_copy(file, copy, is_seen=is_seen)
                elif relation is _Relation.NEWER:
                    self._take(copy, relation, can_replace=can_replace)
                elif self._list_differences(copy).only_in_copy:
                    # Even automatic entries count: a colleague's note may name the last one.
                    keep_version(copy, self.local_file, origin=file.stem)

        if not (self.is_outdated or is_seen):
            self.update_link(seen_copies=[*self.link.seen_copies, signature])

    def _withdraw_conflicted_copy(self, file: Path, copy: Path, *, is_seen: bool) -> None:
        """Keep the download of an exposed conflicted copy under the current key, then delete it from the folder.

        Encrypted where it lies, a forged copy would pass for a colleague's.
        """
        folder = find_versions_folder(self.local_file)
        with raw_connection(copy) as connection:
            is_kept = find_version_file(folder, read_last_entry_key(connection)) is not None
        if is_seen and not is_kept:  # the user has given up its actions
            acknowledge_entries(folder, [action.key for action in self._list_differences(copy).only_in_copy])
        keep_version(copy, self.local_file, origin=file.stem)
        if not get_notes_folder(file).is_dir():  # otherwise it is shared in its own right
            # The next opening tries again.
            with suppress_and_log("a conflicted copy was not deleted", OSError):
                file.unlink()

    def _remove_resolved_copies(self) -> None:
        """Move the conflicted copies in which nothing is left to enter again to this computer's kept versions."""
        errors = (OSError, sqlite3.Error, InfrastructureError, KeyRequiredError)
        files = []
        with suppress_and_log("the conflicted copies were not listed", OSError):
            files = list_conflicted_copies(self.shared_file)
        for file in files:
            with suppress_and_log("a conflicted copy was not removed", *errors):
                self._remove_if_resolved(file)

    def _remove_if_resolved(self, file: Path) -> None:
        if get_notes_folder(file).is_dir() or get_note_file(file).exists():  # somebody is using it
            return

        description = _describe_copy(file)
        if description not in self._copy_actions:
            self._copy_actions[description] = self._read_conflicting_actions(file)
        actions = self._copy_actions[description]
        if actions is None or not are_entered_again(self.local_file, actions):
            return

        with _download(file, self.local_file.parent) as copy:
            if copy is None:
                return
            keep_version(copy, self.local_file, origin=file.stem)
        if _describe_copy(file) == description:
            file.unlink()
            logger.info("a conflicted copy was moved to the kept versions")

    def _read_conflicting_actions(self, file: Path) -> list[JournalAction] | None:
        """Return the entries that only a copy has, or None if nothing shows that it comes from a collision."""
        with _download(file, self.local_file.parent) as copy:
            if copy is None or read_association_identity(copy) != self.link.identity:
                return None
            with raw_connection(copy) as connection:
                version = find_version_file(find_versions_folder(self.local_file), read_last_entry_key(connection))
            actions = self._list_differences(copy).only_in_copy

        # A copy that is merely older may be a backup that somebody put there on purpose.
        if actions or version is not None or is_named_as_conflict(file):
            return actions
        return None

    def _compare(self, copy: Path) -> _Relation:
        if not self.local_file.exists():
            return _Relation.NEWER
        with raw_connection(self.local_file) as local, raw_connection(copy) as other:
            # Entries are never deleted, so a file that has another's last entry continues it.
            if has_journal_entry(local, read_last_entry_key(other)):
                return _Relation.OLDER
            if has_journal_entry(other, read_last_entry_key(local)):
                return _Relation.NEWER

        # What the program did by itself at opening must not displace someone's work.
        differences = self._list_differences(copy)
        has_local_work = any(action.message for action in differences.only_local)
        has_work_in_copy = any(action.message for action in differences.only_in_copy)
        return _Relation.OLDER if has_local_work and not has_work_in_copy else _Relation.DIVERGED

    def _take(self, copy: Path, relation: _Relation, *, can_replace: bool) -> None:
        """Put a downloaded copy in the place of the local file, or note that this needs reopening."""
        if not can_replace:
            self.is_outdated = True
            return

        logger.info("taking the shared copy: %s", relation)
        if self.local_file.exists():
            check_file_not_open(self.local_file)
            if relation is _Relation.DIVERGED:
                # The folder's version wins, so that all computers agree.
                keep_version(self.local_file, copy)
                self.update_link(has_diverged=True)
            drop_backed_up_actions(self.local_file, self._read_local_entry())  # they may name people erased since

        # Without WAL mode the file would be taken for a restored backup.
        with raw_connection(copy, mode="rw") as connection:
            connection.execute("PRAGMA journal_mode=WAL")
        with copy.open("rb+") as written:
            os.fsync(written.fileno())

        is_key_changed = self.local_file.exists() and read_file_key(self.local_file) != read_file_key(copy)
        move_database_into_place(copy, self.local_file)
        self.update_link(is_repaired=False)
        if is_key_changed:
            remember_file_key(self.local_file)
            rewrite_action_details(self.local_file)
        self._confirm_protection()  # there may have been no local file to compare the copy with

    def _confirm_protection(self) -> None:
        confirm_file_protection(self.local_file, now=self._now(), actor=self.name, workstation=self._workstation)

    def _rewrite_under_key(self, file: Path, key: EncryptionKey | None) -> None:
        rewrite_under_key(file, key, now=self._now(), actor=self.name, workstation=self._workstation)

    def _adopt_newer_key(self, copy: Path, *, can_replace: bool) -> None:
        """Give a restored local file the key of the copy that it will overwrite, unless its own is newer."""
        key = read_file_key(copy)
        if self._is_copy_exposed or key == read_file_key(self.local_file):
            return
        if can_replace:
            self._rewrite_under_key(self.local_file, key)
            remember_file_key(self.local_file)
        else:
            self.is_outdated = True

    def _ask_about_exposed_copy(self, copy: Path, relation: _Relation) -> None:
        """Set aside or take a copy that is plain or under a former key. The key stays unless the user removes it."""
        key = read_file_key(self.local_file)
        only_local, only_in_copy = self._list_differences(copy)
        if not _accepts_exposed_copy():
            keep_version(copy, self.local_file)
            # She must not be told to enter forged actions. A real author gets the list on her own computer.
            acknowledge_entries(find_versions_folder(copy), [action.key for action in only_in_copy])
            # Without a new entry, the copy's author would take this version for a stale one and publish hers again.
            self._rewrite_under_key(self.local_file, key)
            self._has_refused_copy = True
            return

        was_decrypted = read_file_key(copy) is None and any(action.message in KEY_MESSAGES for action in only_in_copy)
        if was_decrypted and _agrees_to_remove_protection():
            self._is_copy_exposed = False
        else:
            self._rewrite_under_key(copy, key)

        key_changes = [action.key for action in only_local if action.message in KEY_MESSAGES]
        acknowledge_entries(find_versions_folder(copy), key_changes)
        self._take(copy, relation, can_replace=True)

    def _list_differences(self, copy: Path) -> _Differences:
        with raw_connection(self.local_file) as local, raw_connection(copy) as other:
            return _Differences(read_lacking_actions(self.local_file, other), read_lacking_actions(copy, local))

    def _publish(self) -> None:
        # A damaged copy may be someone's new one on its way: only the writer overrules it.
        may_replace = self.is_writer or (self._shared_entry is not None and not self.link.is_restored)
        is_different = self._is_copy_exposed or self._shared_entry != self._read_local_entry()
        if may_replace and is_different and not self.is_outdated:
            published = _upload(self.local_file, self.shared_file, self._signature or "")
            if published is None:
                return
            logger.info("published the file in the shared folder")
            self._signature, self._shared_entry = published
            self._is_copy_exposed = False
            self.update_link(is_restored=False, is_repaired=False)
        self._is_publication_due = False

    def _read_notes(self) -> dict[Path, WorkNote | None]:
        """Read the notes that are complete; None stands for one under a key that this computer lacks."""
        notes: dict[Path, WorkNote | None] = {}
        for file in self._notes_folder.glob("*.json"):
            with suppress_and_log(
                "a work note cannot be read", OSError, ValueError, TypeError, LookupError, OverflowError
            ):
                try:
                    with file.open("rb") as stream:
                        content = stream.read(_MAX_NOTE_SIZE)
                    values = json.loads(decrypt_bytes(content))
                except KeyRequiredError:
                    notes[file] = None
                    continue

                is_move = values["workstation"] == _SERVER
                if is_move and not content.startswith(read_expected_identifier(self.local_file)):
                    continue  # anybody could send the others to a server of her own

                notes[file] = WorkNote(
                    workstation=str(values["workstation"]),
                    name=_clean_name(str(values["name"])),
                    since=datetime.fromisoformat(values["since"]).astimezone(UTC),
                    takeovers=int(values["takeovers"]),
                    last_entry=JournalEntryKey.from_json(values["last_entry"]),
                )
        return notes

    def _find_obstacle(self, notes: dict[Path, WorkNote | None]) -> ReadOnlyError | None:
        others = [note for note in notes.values() if note and note.workstation != self._workstation]
        own_note = self._note if self.is_writer else None

        # Of those who are working, the one whose note has the lowest rank may write.
        working = [note for note in others if note.last_entry is None]
        first = min(working, key=lambda note: note.rank, default=None)
        if first is not None and (own_note is None or first.rank < own_note.rank):
            if first.workstation == _SERVER:
                return CopyNotArrivedError(_MOVED, server=first.name)
            return build_busy_error(first.name, first.since, self._now())

        if self.is_outdated:
            return ReadOnlyError(_OUTDATED)
        if own_note is not None:
            return None
        if self._shared_entry is None or None in notes.values():  # the copy under the new key is on its way
            return CopyNotArrivedError(_NOT_ARRIVED)
        if self.link.is_restored or self._has_refused_copy:
            return None
        return self._find_awaited_work(others)

    def _find_awaited_work(self, notes: list[WorkNote]) -> CopyNotArrivedError | None:
        """Return an obstacle if somebody has finished with an entry that this computer does not have yet."""
        with raw_connection(self.local_file) as connection:
            for note in notes:
                # A note is smaller than the copy, so it arrives first.
                if note.last_entry is None or read_entry_key(connection, note.last_entry.id) is not None:
                    continue
                if not is_entry_kept(self.local_file, note.last_entry):  # otherwise it came as a conflicted copy
                    message = N_("{name} has finished, but that work has not arrived in the shared folder yet.")
                    return CopyNotArrivedError(message, name=note.name)
        return None

    def _update_note(self) -> None:
        """Write this computer's note, working or finished, if it has changed."""
        if self._note is None:
            return
        name = _clean_name(self.name) or "?"
        note = replace(self._note, name=name, last_entry=None if self.is_writer else self._read_local_entry())
        # The next writer deletes finished notes, so only a writer restores its own.
        if note != self._note or (self.is_writer and self._read_notes().get(self._note_file) != note):
            _write_note(self._notes_folder, note, self.local_file)
            self._note = note
