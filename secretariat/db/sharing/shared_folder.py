"""Keep this computer's file in step with the copy in a shared folder, one writer at a time.

Each computer works in a local file. The folder holds one closed copy and the notes that say who is working. Copies are
compared by their journals, never by dates, because clocks are wrong. SQLite never opens the shared copy.

See docs/design/sharing.md#shared-folders.
"""

from __future__ import annotations

import logging
import os
import sqlite3
import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import replace
from datetime import datetime
from enum import Enum, auto
from pathlib import Path
from typing import Any, NamedTuple

from secretariat.core.encryption import EncryptionKey, KeyRequiredError
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError
from secretariat.core.i18n import N_, _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.backups.verified_copy import move_database_into_place
from secretariat.db.error_translation import DAMAGED_FILE_MESSAGE
from secretariat.db.errors import DamagedFileError, ReadOnlyError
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
from secretariat.db.key_history import remember_file_key, weakens_protection
from secretariat.db.legal_numbers import skip_issued_numbers
from secretariat.db.raw_sqlite import raw_connection, read_file_key
from secretariat.db.sharing.departure_notes import (
    DepartureNote,
    read_departure_notes,
    reencrypt_departure_notes,
    remove_departure_note,
)
from secretariat.db.sharing.folder_visits import read_visit_count, write_visit_count
from secretariat.db.sharing.kept_versions import (
    acknowledge_entries,
    find_version_file,
    find_versions_folder,
    is_entry_kept,
    is_named_as_conflict,
    keep_version,
    list_conflicted_copies,
)
from secretariat.db.sharing.missing_actions import are_entered_again, read_lacking_actions
from secretariat.db.sharing.seen_actions import drop_backed_up_actions, rewrite_action_details
from secretariat.db.sharing.shared_copy_transfer import (
    NO_FILE_SIGNATURE,
    describe_copy,
    download_copy,
    read_copy_signature,
    upload_copy,
)
from secretariat.db.sharing.sharing_links import (
    NOT_ARRIVED_MESSAGE,
    SharingLink,
    announce_departure,
    find_association_link,
)
from secretariat.db.sharing.work_notes import (
    WorkNote,
    clean_author_name,
    get_note_file_name,
    get_notes_folder,
    read_work_notes,
    write_work_note,
)
from secretariat.db.sharing.writer_note import build_busy_error, get_note_file

logger = logging.getLogger(__name__)

_UNREACHABLE = N_("The shared folder “{folder}” cannot be reached. Plug in the stick, or check the connection.")
_OTHER_FOLDER = N_(
    "“{folder}” is not the shared folder that this computer used last, and may be an old copy of it. Plug in the right"
    " stick or, to use this folder from now on, open “{name}” in it."
)
_OUTDATED = N_("A newer version of the association has arrived in the shared folder.")
_MOVED = N_("The association was moved to {server}. Use File › Connect to a server.")
_OTHER_ASSOCIATION = N_("“{name}”, in the shared folder, holds another association.")


class NotPublishedError(InfrastructureError):
    """Raised at closing when changes made here are not in the shared folder."""


class FolderUnreachableError(ReadOnlyError):
    """Raised when the shared folder cannot be read, so that nobody can tell who is working."""


class CopyNotArrivedError(ReadOnlyError):
    """Raised when the folder lacks the latest version, usually because synchronisation is not finished."""


class _Relation(Enum):
    """Describe a copy, compared with the local file."""

    OLDER = auto()  # or the same
    NEWER = auto()
    DIVERGED = auto()


class _Differences(NamedTuple):
    """Hold the journal entries that only the local file has, and those that only a copy has."""

    only_local: list[JournalAction]
    only_in_copy: list[JournalAction]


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
        departures: The notes of those who now work without the folder, less those that the user has dismissed.
    """

    def __init__(self, link: SharingLink, *, workstation: str, name: str, now: Callable[[], datetime]) -> None:
        self.link = link
        self.name = name
        self.local_file = Path(link.local_file)
        self.shared_file = Path(link.shared_file)
        self.obstacle: ReadOnlyError | None = None
        self.is_writer = False
        self.is_outdated = False
        self.departures: list[DepartureNote] = []
        self.on_stopped: Callable[[ReadOnlyError], object] = lambda _obstacle: None

        self._workstation = workstation
        self._now = now
        self._notes_folder = get_notes_folder(self.shared_file)
        self._note_file = self._notes_folder / get_note_file_name(workstation)

        self._note: WorkNote | None = None
        self._was_working = False  # this computer's note was there before the opening
        self._signature: str | None = None  # of the shared copy that was last examined
        self._shared_entry: JournalEntryKey | None = None  # how far that copy follows the local file; None if damaged
        self._is_publication_due = False
        self._is_visit_due = not link.has_visited
        self._is_folder_foreign = False  # something else was at the folder's path, and must receive nothing
        self._is_closed = False
        self._is_copy_exposed = False  # the shared copy is less protected than the local file
        self._has_refused_copy = False
        self._copy_actions: dict[str, list[JournalAction] | None] = {}  # by description of a conflicted copy

        self._lock = threading.RLock()

    def open(self, *, takes_over: bool = False) -> None:
        """Bring the closed local file up to date, publish what it alone has, and start working if nobody else is.

        A local version that has diverged is kept, for ``list_missing_actions``. With ``takes_over``, starts working
        whatever the obstacle. Asks before it takes a copy that is less protected than the local file.
        Raises ``KeyRequiredError``, ``WrongFileError`` and ``InfrastructureError``.
        """
        with self._lock:
            notes: dict[Path, WorkNote | None] = {}
            try:
                self._confirm_protection()
                self._receive(can_replace=True)
                notes = self._read_notes()
                self._read_departures()
                self.obstacle = self._find_obstacle(notes)
            except FolderUnreachableError as error:
                self.obstacle = error
            except sqlite3.DatabaseError as error:
                raise DamagedFileError(DAMAGED_FILE_MESSAGE, name=self.local_file.name) from error

            if not self.local_file.exists():
                raise InfrastructureError(NOT_ARRIVED_MESSAGE)
            with suppress(sqlite3.Error):  # the store reports a damaged file
                reencrypt_kept_versions(self.local_file)

            self._note = notes.get(self._note_file)
            self._was_working = self._note is not None and self._note.is_working
            if takes_over or self.obstacle is None:
                self._start_working(notes)

            # The next refresh tries again.
            with suppress_and_log("the work note was not written", OSError, InfrastructureError):
                self._update_note()
                if self.is_writer:
                    for file in notes.keys() - {self._note_file}:
                        file.unlink(missing_ok=True)

            with suppress_and_log("the departure notes were not updated", OSError, InfrastructureError):
                if self.link.is_folder_present() and not self._is_folder_foreign:
                    remove_departure_note(self._notes_folder, self.link.computer_id)
                    if self.is_writer:
                        reencrypt_departure_notes(self._notes_folder, self.local_file)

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
                self._read_departures()
                self.obstacle = self._find_obstacle(self._read_notes())
                if self.obstacle is not None and self.is_writer:
                    self.is_writer = False
                    self._is_publication_due = True
                    logger.info("stopped writing because of %s", type(self.obstacle))
                    self.on_stopped(self.obstacle)

                if self._is_publication_due or (self.is_writer and self._is_copy_exposed):
                    self._publish()
                self._update_note()
                self._record_visit()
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

    def stop_sharing(self) -> bool:
        """Make the local file an ordinary one from its next opening, and return whether the others could be told.

        If not, each opening of that file tries again. They go on sharing among themselves.
        """
        with self._lock:
            self.update_link(is_active=False, is_departure_due=True)
            is_announced = not self._is_folder_foreign and announce_departure(self.link, self.name)
            self.update_link(is_departure_due=not is_announced)
            return is_announced

    def dismiss_departures(self, notes: list[DepartureNote]) -> None:
        """Stop reporting these notes on this computer. Raises ``InfrastructureError``."""
        with self._lock:
            self.update_link(dismissed_departures=[*self.link.dismissed_departures, *(note.key for note in notes)])
            self.departures = [note for note in self.departures if note not in notes]

    def update_link(self, **values: Any) -> None:
        """Change and save the link, unless it now names another folder. Raises ``InfrastructureError``."""
        link = replace(self.link, **values)
        if link == self.link:
            return
        # A command, or the opening of another folder, may have changed the link while this association was open.
        saved = find_association_link(link.identity) or link
        if saved.shared_file == link.shared_file:
            replace(saved, computer_id=link.computer_id, **values).save()
        self.link = link

    def _record_visit(self) -> None:
        """Raise this computer's count in the folder, so that the copies made of it until now can be told from it."""
        if not self._is_visit_due:
            return
        # Someone who may only read the folder must still receive the others' work.
        with suppress_and_log("the visit was not recorded", InfrastructureError):
            computer_id = self.link.computer_id
            count = 1 + max(self.link.visit_count, read_visit_count(self._notes_folder, computer_id) or 0)
            self._is_visit_due = False
            write_visit_count(self._notes_folder, computer_id, count, self.local_file)
            self.update_link(visit_count=count, has_visited=True)

    def _read_departures(self) -> None:
        self.departures = [
            note
            for note in read_departure_notes(self._notes_folder)
            if note.computer_id != self.link.computer_id and note.key not in self.link.dismissed_departures
        ]

    @property
    def _folder_name(self) -> str:
        return self.shared_file.parent.name or self.shared_file.anchor

    def _build_unreachable_error(self) -> FolderUnreachableError:
        return FolderUnreachableError(_UNREACHABLE, folder=self._folder_name)

    def _read_local_entry(self) -> JournalEntryKey | None:
        with raw_connection(self.local_file) as connection:
            return read_last_entry_key(connection)

    def _receive(self, *, can_replace: bool) -> None:
        """Take what the folder has and the local file lacks or, if that file is open, set ``is_outdated``."""
        try:
            if not self._notes_folder.is_dir():
                raise self._build_unreachable_error()
            self._is_folder_foreign = not self.link.is_folder_present()
            if self._is_folder_foreign:
                raise FolderUnreachableError(_OTHER_FOLDER, folder=self._folder_name, name=self.shared_file.name)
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
        """Yield like ``download_copy``. A former key is never asked for: without it, the copy counts as damaged."""
        with ExitStack() as stack:
            try:
                copy = stack.enter_context(download_copy(self.shared_file, self.local_file.parent))
            except KeyRequiredError:
                if not weakens_protection(self.shared_file, self.local_file):
                    raise
                read_file_key(self.local_file)  # unlocking the current key may unlock the former one too
                copy = None
            yield copy

    def _receive_shared_copy(self, *, can_replace: bool) -> None:
        signature = read_copy_signature(self.shared_file)
        if signature == self._signature:
            return

        with self._download_shared_copy() as copy:
            last_entry = None if copy is None else self._apply_shared_copy(copy, can_replace=can_replace)
        self._signature = signature
        self._shared_entry = last_entry

    def _apply_shared_copy(self, copy: Path, *, can_replace: bool) -> JournalEntryKey | None:
        """Take, keep or ignore a download of the shared copy, and return the value for ``_shared_entry``."""
        if read_association_identity(copy) != self.link.identity:
            self._is_folder_foreign = True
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
            if can_replace:
                skip_issued_numbers(self.local_file, copy)
        elif self._is_copy_exposed and can_replace:
            self._resolve_exposed_copy(copy, relation)
        else:
            self._take(copy, relation, can_replace=can_replace)
            if relation is _Relation.NEWER:
                last_entry = self._read_local_entry()
            if can_replace:  # a lost local file has just got its key back, which the shared copy may lack
                self._is_copy_exposed = weakens_protection(self.shared_file, self.local_file)
        return last_entry

    def _receive_conflicted_copy(self, file: Path, *, can_replace: bool) -> None:
        """Take a copy that continues the local file, and keep one that has diverged from it."""
        signature = describe_copy(file)
        is_seen = signature in self.link.seen_copies
        if is_seen and not (can_replace and weakens_protection(file, self.local_file)):
            return

        with suppress(KeyRequiredError), download_copy(file, self.local_file.parent) as copy:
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

        description = describe_copy(file)
        if description not in self._copy_actions:
            self._copy_actions[description] = self._read_conflicting_actions(file)
        actions = self._copy_actions[description]
        if actions is None or not are_entered_again(self.local_file, actions):
            return

        with download_copy(file, self.local_file.parent) as copy:
            if copy is None:
                return
            keep_version(copy, self.local_file, origin=file.stem)
        if describe_copy(file) == description:
            file.unlink()
            logger.info("a conflicted copy was moved to the kept versions")

    def _read_conflicting_actions(self, file: Path) -> list[JournalAction] | None:
        """Return the entries that only a copy has, or None if nothing shows that it comes from a collision."""
        with download_copy(file, self.local_file.parent) as copy:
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
        self._is_visit_due = True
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

    def _resolve_exposed_copy(self, copy: Path, relation: _Relation) -> None:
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
            published = upload_copy(self.local_file, self.shared_file, self._signature or NO_FILE_SIGNATURE)
            if published is None:
                return
            logger.info("published the file in the shared folder")
            self._signature, self._shared_entry = published
            self._is_visit_due = True
            self._is_copy_exposed = False
            self.update_link(is_restored=False, is_repaired=False)
        self._is_publication_due = False

    def _read_notes(self) -> dict[Path, WorkNote | None]:
        return read_work_notes(self._notes_folder, self.local_file)

    def _find_obstacle(self, notes: dict[Path, WorkNote | None]) -> ReadOnlyError | None:
        others = [note for note in notes.values() if note and note.workstation != self._workstation]
        own_note = self._note if self.is_writer else None

        # Of those who are working, the one whose note has the lowest rank may write.
        working = [note for note in others if note.is_working]
        first = min(working, key=lambda note: note.rank, default=None)
        if first is not None and (own_note is None or first.rank < own_note.rank):
            if first.is_move:
                return CopyNotArrivedError(_MOVED, server=first.name)
            return build_busy_error(first.name, first.since, self._now())

        if self.is_outdated:
            return ReadOnlyError(_OUTDATED)
        if own_note is not None:
            return None
        if self._shared_entry is None or None in notes.values():  # the copy under the new key is on its way
            return CopyNotArrivedError(NOT_ARRIVED_MESSAGE)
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
        if self._note is None or not self.link.is_folder_present() or self._is_folder_foreign:
            return
        name = clean_author_name(self.name) or "?"
        note = replace(self._note, name=name, last_entry=None if self.is_writer else self._read_local_entry())
        # The next writer deletes finished notes, so only a writer restores its own.
        if note != self._note or (self.is_writer and self._read_notes().get(self._note_file) != note):
            write_work_note(self._notes_folder, note, self.local_file)
            self._note = note
