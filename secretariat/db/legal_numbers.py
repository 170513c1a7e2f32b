"""Keep a restored or repaired file from giving a number that it holds, or that may be on a paper.

See docs/design/sharing.md#missing-actions.
"""

from __future__ import annotations

import re
import sqlite3
from collections.abc import Iterable, Iterator
from pathlib import Path

from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import SecretariatError
from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_list
from secretariat.core.registry import import_models
from secretariat.core.structs import Struct
from secretariat.db.action_log import SEEN_SUFFIX, read_log
from secretariat.db.backups.backup import list_backups
from secretariat.db.backups.verified_copy import translate_copy_error
from secretariat.db.checksum import ChecksumStatus, invalidate_checksum, mark_altered, verify_checksum, write_checksum
from secretariat.db.former_names import build_table_subquery
from secretariat.db.journal_actions import list_legally_numbered_tables
from secretariat.db.model_base import Base, Record
from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.sharing.kept_versions import find_versions_folder
from secretariat.db.unchecked_numbers import UNCHECKED_MARKS

# An invoice, a credit note or a tax receipt: its yearly series, which names its counter, then its rank.
_LEGAL_NUMBER = re.compile(r"((?:FAC|AV|RF)-\d{4})-(\d+)")
# The minute book is left out: its numbers follow the chain of seals that the file holds.
_GIVEN_NUMBER = re.compile(r"((?:[A-Z]+|label)-\d{4}|(?:meeting|decision)-.+|member)-(\d{1,8})")
_SERIAL_NUMBER = re.compile(r"([A-Z]+-\d{4}|(?:meeting|decision)-.+|register)-(\d+)")
_READ_ERRORS = (OSError, sqlite3.Error, SecretariatError)

_COUNTED_NUMBERS = "SELECT series || '-' || (next - 1) FROM counter"
_SET_COUNTER = "INSERT OR REPLACE INTO counter (series, next) VALUES (?, ?)"


class SkippedNumbers(Struct, frozen=True):
    """Hold the ranks that were skipped in each series."""

    ranks: dict[str, range]

    def list_notices(self) -> list[str]:
        """Return the sentences that the user must read; none if nothing was skipped."""
        if not self.ranks:
            return []
        notice = _(
            "These numbers were already issued and will not be given again: {numbers}. Keep a copy of those"
            " documents, which are no longer in the file.",
            numbers=format_list([_format_range(series, ranks) for series, ranks in self.ranks.items()]),
        )
        return [notice]


def _format_range(series: str, ranks: range) -> str:
    first = f"{series}-{ranks[0]:04d}"
    last = f"{series}-{ranks[-1]:04d}"
    return first if first == last else pgettext("numbers", "{first} to {last}", first=first, last=last)


def skip_issued_numbers(file: Path, replaced: Path | None) -> SkippedNumbers:
    """Raise the counters of a closed file past all its own numbers, and those of the file that it replaces.

    If ``replaced`` is None, missing or damaged, what this computer remembers of the association is used too, and
    the next legal number of each kind waits for the user's word. Only the skipped legal numbers are returned, since
    their gaps must be explained. Raises ``InfrastructureError`` if ``file`` cannot be written.
    """
    issued, is_complete = _read_numbers(replaced) if replaced else ([], False)
    try:
        if not is_complete:
            issued += _iter_remembered_numbers(file)

        # A repair may keep a document and lose its counter.
        own, _is_read = _read_numbers(file)
        last_ranks = _find_last_ranks([*issued, *own])
        _raise_counters(file, _find_last_ranks([*_read_other_numbers(file), *own], _SERIAL_NUMBER))
        marks = {} if is_complete else dict.fromkeys(UNCHECKED_MARKS.values(), 1)
        _raise_counters(file, _find_last_ranks(issued, _GIVEN_NUMBER) | marks)
    except sqlite3.Error as error:
        raise translate_copy_error(error, file, file) from error

    own_ranks = _find_last_ranks(own)
    skipped = {series: range(own_ranks.get(series, 0) + 1, last + 1) for series, last in sorted(last_ranks.items())}
    return SkippedNumbers({series: ranks for series, ranks in skipped.items() if ranks})


def _read_numbers(file: Path) -> tuple[list[str], bool]:
    """Return the numbers in a file's counters and legal documents, and whether all of them could be read."""
    import_models()  # a restore may come before any file is opened
    queries = [_COUNTED_NUMBERS, *(f"SELECT number FROM {table}" for table in list_legally_numbered_tables())]

    numbers = []
    read_count = 0
    for query in queries:
        with suppress_and_log("issued numbers cannot be read", *_READ_ERRORS):
            with raw_connection(file) as connection:
                numbers += [str(number) for (number,) in connection.execute(query)]
            read_count += 1
    return numbers, read_count == len(queries)


def _read_other_numbers(file: Path) -> list[str]:
    """Return the numbers of a file's payments, debts, meetings, decisions and seals."""
    numbers = []
    models = [mapper.class_ for mapper in Base.registry.mappers if issubclass(mapper.class_, Record)]
    for table, number in {model.__tablename__: model.__serial_number__ for model in models}.items():
        if not number:
            continue
        # A file of an earlier version lacks some of these tables.
        with suppress_and_log("numbers cannot be read", sqlite3.OperationalError), raw_connection(file) as connection:
            rows = connection.execute(f"SELECT {number} FROM {build_table_subquery(connection, table)}")
            numbers += [str(value) for (value,) in rows]
    return numbers


def _iter_remembered_numbers(file: Path) -> Iterator[str]:
    """Yield the numbers in this computer's backups and logs of an association, and in the files that it worked in."""
    folder = find_versions_folder(file)
    copies = [backup.path for backup in list_backups(file) if backup.is_verified]
    for log in folder.glob(f"*{SEEN_SUFFIX}"):
        path, actions = read_log(log)
        copies.append(Path(path))
        for record in (record for action in actions for record in action.to_action().records):
            yield f"member-{record.number}" if record.table == "membership" else record.number or ""

    for copy in copies:
        with suppress_and_log("a former file cannot be identified", *_READ_ERRORS):
            if find_versions_folder(copy) == folder:  # another association may have taken its place
                numbers, _is_read = _read_numbers(copy)
                yield from numbers


def _find_last_ranks(numbers: Iterable[str], pattern: re.Pattern[str] = _LEGAL_NUMBER) -> dict[str, int]:
    """Return the highest rank of each series; numbers that do not match ``pattern`` are ignored."""
    last_ranks: dict[str, int] = {}
    for number in numbers:
        if match := pattern.fullmatch(number):
            series, rank = match.groups()
            last_ranks[series] = max(int(rank), last_ranks.get(series, 0))
    return last_ranks


def _raise_counters(file: Path, last_ranks: dict[str, int]) -> None:
    with raw_connection(file) as connection:
        counters = dict(connection.execute("SELECT series, CAST(next AS INTEGER) FROM counter").fetchall())
    raised = [(series, last + 1) for series, last in last_ranks.items() if counters.get(series, 1) <= last]
    if not raised:
        return

    if verify_checksum(file) is ChecksumStatus.ALTERED:  # a new checksum would hide it
        mark_altered(file)
    with raw_connection(file, mode="rw") as connection:
        connection.executemany(_SET_COUNTER, raised)
        invalidate_checksum(connection.execute, file)
        connection.commit()
    write_checksum(file)
