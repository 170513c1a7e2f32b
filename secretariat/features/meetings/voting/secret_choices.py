"""Erase the voters' choices that removed imports left in the journal."""

from __future__ import annotations

from typing import Any, NamedTuple

from sqlalchemy import delete, select, update
from sqlalchemy.orm import InstrumentedAttribute, Session

from secretariat.db.attachments import attachment
from secretariat.db.change_journal import journal_change, journal_entry, unpack_row_values
from secretariat.db.model_base import Base
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.voting import (
    Election,
    NamedVote,
    OnlineBox,
    OnlineVote,
    Resolution,
)
from secretariat.features.meetings.rules.vote_enums import VoteProcedure
from secretariat.features.meetings.voting.changed_rows import find_updated_rows


class _JournalledRow(NamedTuple):
    entry_id: int
    row_id: int
    values: dict[str, Any]


def purge_removed_vote_imports(unit: WriteUnit, owner: InstrumentedAttribute[int | None], poll_id: int) -> None:
    """Erase the journalled choices and stored files of a poll's undone or deleted vote imports.

    ``owner`` is the resolution or election column that ``poll_id`` refers to. The journal entries concerned can no
    longer be undone or redone.
    """
    session = unit.session
    boxes = _load_journalled_rows(session, OnlineBox)
    import_ids = {box.values["online_vote_id"] for box in boxes if box.values.get(owner.key) == poll_id}
    removed_ids = {import_id for import_id in import_ids if session.get(OnlineVote, import_id) is None}
    if not removed_ids:
        return

    files = [file for file in _load_journalled_rows(session, OnlineVote) if file.row_id in removed_ids]
    if not files:
        return

    entry_ids = {file.entry_id for file in files}
    is_named = journal_change.c.table_name == NamedVote.__tablename__
    session.execute(delete(journal_change).where(is_named, journal_change.c.entry_id.in_(entry_ids)))
    session.execute(update(journal_entry).where(journal_entry.c.id.in_(entry_ids)).values(is_undoable=False))

    for digest in {file.values["digest"] for file in files if "digest" in file.values}:
        if not _is_digest_referenced(session, digest):
            session.execute(delete(attachment).where(attachment.c.digest == digest))


def _load_journalled_rows(session: Session, kind: type[OnlineBox | OnlineVote]) -> list[_JournalledRow]:
    """Load each insert or delete of a table from the journal."""
    change = journal_change.c
    query = select(change.entry_id, change.first_id, change.before, change.after).where(
        change.table_name == kind.__tablename__, change.operation.in_(("insert", "delete"))
    )
    return [
        _JournalledRow(entry_id, row_id, unpack_row_values(after) or unpack_row_values(before))
        for entry_id, row_id, before, after in session.execute(query)
    ]


def _is_digest_referenced(session: Session, digest: str) -> bool:
    """Return whether any record still refers to the attachment with this digest."""
    tables = (table for table in Base.metadata.tables.values() if table is not attachment)
    columns = (column for table in tables for column in table.c if column.name.endswith("digest"))
    return any(session.scalar(select(column).where(column == digest).limit(1)) for column in columns)


def erase_newly_secret_choices(unit: WriteUnit) -> None:
    """Erase the choices left in the journal by removed imports, for each vote that became secret."""
    if unit.kind != "do":
        return

    for resolution_id, (_before, after) in find_updated_rows(unit, Resolution, Resolution.method.key).items():
        if after["method"] == VoteProcedure.SECRET:
            purge_removed_vote_imports(unit, OnlineBox.resolution_id, resolution_id)
    for election_id, (_before, after) in find_updated_rows(unit, Election, Election.is_secret.key).items():
        if after["is_secret"]:
            purge_removed_vote_imports(unit, OnlineBox.election_id, election_id)
