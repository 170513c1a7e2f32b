"""Report the actions of the kept versions that the current file lacks.

A report is computed from the kept versions and the acknowledged actions, so it survives a crash and disappears if the
actions come back. See docs/design/sharing.md#missing-actions.
"""

from __future__ import annotations

import json
import logging
import sqlite3
from collections.abc import Iterable
from dataclasses import replace
from functools import partial
from itertools import groupby
from pathlib import Path
from typing import NamedTuple

from secretariat.core.atomic_write import build_write_error
from secretariat.core.encryption import KeyRequiredError
from secretariat.core.structs import Struct
from secretariat.db.action_log import LOST_SUFFIX, read_log
from secretariat.db.engines import SUFFIX
from secretariat.db.file_lineage_check import JournalEntryKey, has_journal_entry, hash_name
from secretariat.db.journal_actions import (
    EXPORTED_MESSAGE,
    FULLY_SENT_MESSAGE,
    KEY_CHANGED_MESSAGE,
    PROTECTED_MESSAGE,
    REENTERED_MESSAGE,
    RESTORED_MESSAGE,
    UNPROTECTED_MESSAGE,
    JournalAction,
    RecordDetail,
    count_sent_mail,
    find_reentered,
    find_same_number,
    list_legally_numbered_tables,
    read_action_values,
)
from secretariat.db.raw_sqlite import raw_connection, read_file_key
from secretariat.db.sharing.kept_versions import (
    OTHER_COMPUTER_PREFIX,
    acknowledge_entries,
    find_versions_folder,
    get_version_origin,
    read_acknowledged,
)
from secretariat.db.sharing.typed_values import read_typed_values

logger = logging.getLogger(__name__)

_ENTRIES_SINCE = "SELECT actor, message FROM journal_entry WHERE id >= ? ORDER BY id"
_VALUES_OF_MESSAGE = "SELECT message_values FROM journal_entry WHERE message = ?"

# Automatic entries, and those about the file itself.
_NOT_TYPED = frozenset(
    {
        "",
        FULLY_SENT_MESSAGE,
        PROTECTED_MESSAGE,
        KEY_CHANGED_MESSAGE,
        UNPROTECTED_MESSAGE,
        RESTORED_MESSAGE,
        REENTERED_MESSAGE,
        EXPORTED_MESSAGE,
    }
)


class DuplicateNumber(Struct, frozen=True):
    """Hold the two different records that have one number, in the kept version and in the current file."""

    lost: RecordDetail
    current: RecordDetail


class MissingActionsReport(Struct, frozen=True, kw_only=True):
    """List the labelled actions of one kept version that the current file lacks, oldest first.

    Attributes:
        version_file: None if no copy holds the actions, and only this computer's list of them is left.
        origin: Name, without its extension, of the backup or conflicted copy in which the version was found.
        is_from_other_computer: The version is the backup of a computer that has a file of its own, without sharing.
        reentered: The records that seem to have been typed again in the current file.
        current_actors: The author of each labelled action that only the current file has, oldest first.
        reusable_numbers: Records whose number the current file has not given yet.
        action_count: How many actions there are to enter again, whoever made them.
        follows_restore: Somebody chose the current file, by restoring it.
    """

    actions: tuple[JournalAction, ...]
    duplicate_numbers: tuple[DuplicateNumber, ...]
    reusable_numbers: tuple[RecordDetail, ...]
    version_file: Path | None
    origin: str = ""
    is_from_other_computer: bool = False
    reentered: frozenset[RecordDetail] = frozenset()
    current_actors: tuple[str, ...] = ()
    action_count: int = 0
    follows_restore: bool = False

    @property
    def is_going_back_cheaper(self) -> bool:
        """Return whether going back to the kept version leaves less to enter again, and overrules nobody's choice."""
        can_go_back = self.version_file is not None and not self.follows_restore
        sent_mailings = sum(bool(action.sent_emails or action.sent_letters) for action in self.actions)
        return can_go_back and len(self.current_actors) < self.action_count - sent_mailings


class _Version(NamedTuple):
    """Hold a kept version and the entries that the current file lacks; ``file`` is None if they are only logged."""

    file: Path | None
    actions: list[JournalAction]

    @property
    def fork_id(self) -> int:
        """Return the id of the first journal entry at which this version parts from the current file."""
        return self.actions[0].id


def are_entered_again(current: Path, actions: list[JournalAction]) -> bool:
    """Return whether nothing is left to redo of these missing actions. Hiding a colleague's list does not count."""
    versions = _list_versions(find_versions_folder(current), current)
    reentered = _read_reentered(current, versions)
    return all(hash_name(action.key) in reentered for action in _select_to_redo(current, actions))


def list_missing_actions(current: Path) -> list[MissingActionsReport]:
    """Report the actions that a file lacks and that nobody has acknowledged; each is in one report only."""
    folder = find_versions_folder(current)
    versions = _list_versions(folder, current)
    if not versions:
        return []

    reported = read_acknowledged(folder) | _read_reentered(current, versions)
    reports = []
    for version in versions:
        new_actions = [action for action in version.actions if hash_name(action.key) not in reported]
        if _select_to_redo(current, new_actions):
            reports.append(_build_report(current, version.file, new_actions, fork_id=version.fork_id))
            reported |= {hash_name(action.key) for action in new_actions}
    return reports


def list_other_versions(current: Path) -> list[MissingActionsReport]:
    """Report on every kept version that has actions which the file lacks, acknowledged or not, latest first."""
    reports = [
        _build_report(current, version.file, version.actions, fork_id=version.fork_id)
        for version in _list_versions(find_versions_folder(current), current)
        if _select_to_redo(current, version.actions)
    ]
    return sorted(reports, key=lambda report: report.actions[-1].at, reverse=True)


def acknowledge_reports(current: Path, reports: Iterable[MissingActionsReport]) -> None:
    """Stop reporting the actions of these reports on this computer. Raises ``InfrastructureError``."""
    acknowledge_entries(find_versions_folder(current), [action.key for report in reports for action in report.actions])


def delete_version(current: Path, report: MissingActionsReport) -> None:
    """Delete the kept version of a report, at the user's request. Raises ``InfrastructureError``."""
    acknowledge_reports(current, [report])
    if report.version_file is not None:
        try:
            report.version_file.unlink(missing_ok=True)
        except OSError as error:
            raise build_write_error(error, report.version_file) from error


def read_lacking_actions(version: Path, current: sqlite3.Connection, *, mode: str = "ro") -> list[JournalAction]:
    """Return the entries of a version, automatic ones included, that follow the last one that ``current`` has."""
    with raw_connection(version, mode=mode) as connection:
        values = read_action_values(connection, until=partial(has_journal_entry, current))
    return [JournalAction.from_values(action) for action in values]


def _list_versions(folder: Path, current: Path) -> list[_Version]:
    """List the kept versions, those with most missing entries first, then the logs of lost actions."""
    files = sorted(folder.glob(f"*{SUFFIX}"))
    logs = sorted(folder.glob(f"*{LOST_SUFFIX}"))
    if not (files or logs):
        return []

    versions = []
    with raw_connection(current) as connection:
        for file in files:
            try:
                versions.append(_Version(file, read_lacking_actions(file, connection)))
            except (sqlite3.Error, KeyRequiredError) as error:
                logger.warning("a kept version cannot be read", exc_info=error)
        versions.sort(key=lambda version: -len(version.actions))

        keys_in_versions = {action.key for version in versions for action in version.actions}
        for log in logs:
            versions.append(_Version(None, _read_unkept_actions(log, connection, keys_in_versions)))
    return versions


def _read_unkept_actions(
    log: Path, current: sqlite3.Connection, keys_in_versions: set[JournalEntryKey]
) -> list[JournalAction]:
    """Return the actions of a log that neither a kept version nor the current file has."""
    _file, lines = read_log(log)
    lost = [line for line in lines if line.key not in keys_in_versions and not has_journal_entry(current, line.key)]

    # Each pause in the typing of a text was logged: keep the last of those actions.
    groups = groupby((line.to_action() for line in lost), lambda action: (action.sentence, action.records))
    return [list(repeated)[-1] for _content, repeated in groups]


def _read_reentered(current: Path, versions: Iterable[_Version]) -> set[str]:
    """Return the hashed keys of the entries that their author has entered again, on any computer."""
    with raw_connection(current) as connection:
        marks = [json.loads(values) for (values,) in connection.execute(_VALUES_OF_MESSAGE, (REENTERED_MESSAGE,))]

    # What was entered again, then lost in its turn, must not be listed twice.
    for version in versions:
        marks += [action.values for action in version.actions if action.message == REENTERED_MESSAGE]
    return {key for mark in marks for key in mark["entries"]}


def _select_to_redo(current: Path, actions: list[JournalAction]) -> list[JournalAction]:
    """Return the actions that a person can do again. A protection is one only if the file has lost it."""
    ignored = _NOT_TYPED if read_file_key(current) else _NOT_TYPED - {PROTECTED_MESSAGE}
    return [action for action in actions if action.message not in ignored]


def _add_typed_values(version_file: Path | None, actions: list[JournalAction]) -> list[JournalAction]:
    if version_file is None:
        return actions
    with raw_connection(version_file) as version:
        return [_describe_action(version, action) if action.kind == "do" else action for action in actions]


def _describe_action(version: sqlite3.Connection, action: JournalAction) -> JournalAction:
    emails, letters = count_sent_mail(version, action.id)
    return replace(action, typed_values=read_typed_values(version, action.id), sent_emails=emails, sent_letters=letters)


def _compare_numbers(
    current: sqlite3.Connection, lost_records: list[RecordDetail]
) -> tuple[list[DuplicateNumber], list[RecordDetail]]:
    """Return the numbers that the current file gave to other records, legal ones first, and those it has not given."""
    by_number = {(record.table, record.number): record for record in lost_records if record.number}
    duplicates = []
    reusable = []
    for record in by_number.values():
        others = find_same_number(current, record)
        if not others:
            reusable.append(record)
        elif all((other.name, other.cents, other.day) != (record.name, record.cents, record.day) for other in others):
            duplicates.append(DuplicateNumber(record, others[0]))

    duplicates.sort(key=lambda duplicate: duplicate.lost.table not in list_legally_numbered_tables())
    return duplicates, reusable


def _build_report(
    current: Path, version_file: Path | None, actions: list[JournalAction], *, fork_id: int
) -> MissingActionsReport:
    records = [record for action in actions for record in action.records]
    with raw_connection(current) as connection:
        current_entries = connection.execute(_ENTRIES_SINCE, (fork_id,)).fetchall()
        reentered = frozenset(record for record in records if find_reentered(connection, record))
        duplicates, reusable = _compare_numbers(connection, records)

    to_redo = _select_to_redo(current, actions)
    origin = get_version_origin(version_file) if version_file else ""
    return MissingActionsReport(
        actions=tuple(_add_typed_values(version_file, to_redo)),
        action_count=len(to_redo),
        duplicate_numbers=tuple(duplicates),
        reusable_numbers=tuple(reusable),
        reentered=reentered,
        current_actors=tuple(actor for actor, message in current_entries if message not in _NOT_TYPED),
        follows_restore=any(message == RESTORED_MESSAGE for _actor, message in current_entries),
        version_file=version_file,
        origin=origin.removeprefix(OTHER_COMPUTER_PREFIX),
        is_from_other_computer=origin.startswith(OTHER_COMPUTER_PREFIX),
    )
