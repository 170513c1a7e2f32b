"""The one thing that the journal forgets: choices of a file that is gone, once their vote is secret (decision 047)."""

from __future__ import annotations

from typing import Any

from sqlalchemy import delete, select, update
from sqlalchemy.orm import InstrumentedAttribute, Session

from secretariat.meetings.voting.records import NamedVote, OnlineBox, OnlineVote
from secretariat.store.attachments import attachment
from secretariat.store.base import Base
from secretariat.store.journal import journal_change, journal_entry, unpack
from secretariat.store.units import WriteUnit


def forget_files(unit: WriteUnit, owner: InstrumentedAttribute[int | None], id_: int) -> None:
    """Erase the choices and the content of the files that brought votes to a poll, and were undone or dropped.

    ``owner`` tells whether ``id_`` is of a resolution or of an election. What took them in is never replayed.
    """
    session = unit.session
    ids = {row["online_vote_id"] for _entry, _id, row in _rows(session, OnlineBox) if row.get(owner.key) == id_}
    gone = {each for each in ids if session.get(OnlineVote, each) is None}
    files = [(entry, row) for entry, file_id, row in _rows(session, OnlineVote) if file_id in gone] if gone else []
    if not files:
        return
    entries = {entry for entry, _row in files}
    is_named = journal_change.c.table_name == NamedVote.__tablename__
    session.execute(delete(journal_change).where(is_named, journal_change.c.entry_id.in_(entries)))
    session.execute(update(journal_entry).where(journal_entry.c.id.in_(entries)).values(is_undoable=False))
    for digest in {row["digest"] for _entry, row in files if "digest" in row}:
        if not _is_named(session, digest):
            session.execute(delete(attachment).where(attachment.c.digest == digest))


def _rows(session: Session, kind: type[OnlineBox | OnlineVote]) -> list[tuple[int, int, dict[str, Any]]]:
    """Entry, id and values of each row of a table that the journal saw come or go."""
    change = journal_change.c
    query = select(change.entry_id, change.first_id, change.before, change.after).where(
        change.table_name == kind.__tablename__, change.operation.in_(("insert", "delete"))
    )
    return [(entry, id_, unpack(after) or unpack(before)) for entry, id_, before, after in session.execute(query)]


def _is_named(session: Session, digest: str) -> bool:
    """Whether the same content is kept for something else."""
    tables = (table for table in Base.metadata.tables.values() if table is not attachment)
    columns = (column for table in tables for column in table.c if column.name.endswith("digest"))
    return any(session.scalar(select(column).where(column == digest).limit(1)) for column in columns)
