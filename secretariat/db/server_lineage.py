"""Use a server's journal as ``file_lineage_check`` uses a file's, and recognise a server that is an unused copy."""

from __future__ import annotations

import re
from datetime import UTC

from sqlalchemy import Connection, text

from secretariat.core.structs import Struct
from secretariat.db.file_lineage_check import JournalEntryKey, hash_first_entry

_ENTRIES = "SELECT id, at, seat, message, message_values FROM journal_entry ORDER BY id"
_KEY_MARK = re.compile(r"copies under key (?P<identifier>[0-9a-f]{32})")
_COPY_MARK = "SELECT 'copied at journal entry ' || coalesce(max(id), 0) FROM journal_entry"


class ServerDatabase(Struct, frozen=True, kw_only=True):
    """Name an association on a server; its ``identity`` is that of any file copied from it or to it.

    ``key_identifier`` names the key of the file that it came from, and is empty if that file was plain.
    """

    url: str
    identity: str
    key_identifier: bytes = b""

    def __str__(self) -> str:
        return self.url


def identify_server(connection: Connection, url: str) -> ServerDatabase:
    comment = connection.scalar(text("SELECT obj_description('alembic_version'::regclass, 'pg_class')"))
    key_mark = _KEY_MARK.fullmatch(comment or "")
    return ServerDatabase(
        url=url,
        identity=hash_first_entry(_read_entry(connection, "ASC")),
        key_identifier=bytes.fromhex(key_mark["identifier"]) if key_mark else b"",
    )


def mark_server_key(connection: Connection, identifier: bytes) -> None:
    """Note, outside the tables, which key the copies of a server must have. The identifier is no secret."""
    connection.exec_driver_sql(f"COMMENT ON TABLE alembic_version IS 'copies under key {identifier.hex()}'")


def read_last_server_entry(connection: Connection) -> JournalEntryKey | None:
    """Return the key that the last journal entry has in a file copied from the server, or None."""
    entry = _read_entry(connection, "DESC")
    if entry is None:
        return None
    entry_id, at, workstation, _message, _message_values = entry
    return JournalEntryKey(entry_id, at, workstation)


def _read_entry(connection: Connection, direction: str) -> tuple[int, str, str, str, str] | None:
    row = connection.execute(text(f"{_ENTRIES} {direction} LIMIT 1")).first()
    if row is None:
        return None
    return row.id, f"{row.at.astimezone(UTC):%Y-%m-%d %H:%M:%S.%f}", row.seat, row.message, row.message_values


def mark_server_as_copy(connection: Connection) -> None:
    """Note, outside the tables, where the copied journal ends. The next action makes the note out of date."""
    connection.exec_driver_sql(f"COMMENT ON TABLE journal_entry IS '{connection.scalar(text(_COPY_MARK))}'")


def is_unused_server_copy(connection: Connection) -> bool:
    """Return whether nothing was done on a server since it was filled by a copy."""
    return bool(
        connection.scalar(text(f"SELECT obj_description('journal_entry'::regclass, 'pg_class') = ({_COPY_MARK})"))
    )
