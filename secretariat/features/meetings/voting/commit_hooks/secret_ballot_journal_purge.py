"""Erase the choices of removed imports from the journal once their vote is secret (decision 047)."""

from __future__ import annotations

from typing import Any

from sqlalchemy import delete, select, update
from sqlalchemy.orm import InstrumentedAttribute, Session

from secretariat.db.attachments import attachment
from secretariat.db.change_journal import journal_change, journal_entry, unpack_row_values
from secretariat.db.model_base import Base
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.voting.models import NamedVote, OnlineBox, OnlineVote


def purge_removed_vote_imports(unit: WriteUnit, owner: InstrumentedAttribute[int | None], id_: int) -> None:
    """Erase the journalled choices and stored files of a poll's undone or deleted vote imports.

    ``owner`` is the resolution or election column that ``id_`` refers to. The journal entries concerned can no longer
    be undone or redone.
    """
    session = unit.session
    ids = {
        row["online_vote_id"]
        for _entry, _id, row in _load_journalled_rows(session, OnlineBox)
        if row.get(owner.key) == id_
    }
    removed_ids = {import_id for import_id in ids if session.get(OnlineVote, import_id) is None}
    files = (
        [(entry, row) for entry, file_id, row in _load_journalled_rows(session, OnlineVote) if file_id in removed_ids]
        if removed_ids
        else []
    )
    if not files:
        return
    entries = {entry for entry, _row in files}
    is_named = journal_change.c.table_name == NamedVote.__tablename__
    session.execute(delete(journal_change).where(is_named, journal_change.c.entry_id.in_(entries)))
    session.execute(update(journal_entry).where(journal_entry.c.id.in_(entries)).values(is_undoable=False))
    for digest in {row["digest"] for _entry, row in files if "digest" in row}:
        if not _is_digest_referenced(session, digest):
            session.execute(delete(attachment).where(attachment.c.digest == digest))


def _load_journalled_rows(
    session: Session, kind: type[OnlineBox | OnlineVote]
) -> list[tuple[int, int, dict[str, Any]]]:
    """Return (entry id, row id, values) for each insert or delete of a table in the journal."""
    change = journal_change.c
    query = select(change.entry_id, change.first_id, change.before, change.after).where(
        change.table_name == kind.__tablename__, change.operation.in_(("insert", "delete"))
    )
    return [
        (entry, id_, unpack_row_values(after) or unpack_row_values(before))
        for entry, id_, before, after in session.execute(query)
    ]


def _is_digest_referenced(session: Session, digest: str) -> bool:
    """Return whether any record still refers to the attachment with this digest."""
    tables = (table for table in Base.metadata.tables.values() if table is not attachment)
    columns = (column for table in tables for column in table.c if column.name.endswith("digest"))
    return any(session.scalar(select(column).where(column == digest).limit(1)) for column in columns)
