"""Prevent undo and redo from changing signed or sealed meetings."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.change_journal import RowChange
from secretariat.db.model_base import Base
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.minute_book.models import SignedDocument
from secretariat.features.meetings.minute_book.queries import find_last_seal, find_last_signed_document
from secretariat.features.meetings.minute_book.queries.snapshot_for_sealing import MEETING_TABLES
from secretariat.features.meetings.models import Meeting, MeetingDocument, MeetingMinutes
from secretariat.features.meetings.service.minutes_lock import (
    MeetingSealedError,
    check_minutes_not_sealed,
    check_minutes_not_signed,
)
from secretariat.features.meetings.voting.models import BallotMark, CandidateVotes, ElectionRound, Resolution


class SealUndoError(UserError):
    """A seal and the data that it covers cannot be undone."""


class SignatureUndoError(UserError):
    """Only the latest signature can be undone."""


_SIGNATURE_TABLES = frozenset({Meeting.__tablename__, MeetingMinutes.__tablename__})


def _build_paths() -> dict[str, tuple[tuple[str, str], ...]]:
    """Map each table to the ``(column, referenced table)`` pairs that lead to its meeting."""
    meeting = Meeting.__tablename__
    paths: dict[str, tuple[tuple[str, str], ...]] = {
        model.__tablename__: ((column, parent.__tablename__ if parent else meeting),)
        for model, column, parent in MEETING_TABLES
    }
    to_round = ("round_id", ElectionRound.__tablename__)
    return paths | {
        MeetingMinutes.__tablename__: (("meeting_id", meeting),),
        MeetingDocument.__tablename__: (("meeting_id", meeting),),
        CandidateVotes.__tablename__: (to_round,),
        BallotMark.__tablename__: (("resolution_id", Resolution.__tablename__), to_round),
    }


_PATHS = _build_paths()


def check_replay_allowed(unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    """Reject an undo or redo that changes a sealed or signed meeting.

    Raises ``SealUndoError`` or ``MinutesLockedError``. Undoing the signature itself, stored in the meeting and minutes
    rows, is allowed.
    """
    if signature_changes := [change for change in changes if change.table == SignedDocument.__tablename__]:
        _check_last_signature(unit.session, signature_changes)
    for meeting_id, tables in _group_tables_by_meeting(unit.session, changes).items():
        meeting = unit.session.get(Meeting, meeting_id)
        if meeting is None:
            continue
        try:
            check_minutes_not_sealed(meeting)
        except MeetingSealedError as error:
            raise SealUndoError(error.message, **error.values) from None
        if not tables & _SIGNATURE_TABLES:
            check_minutes_not_signed(meeting)


def _check_last_signature(session: Session, signature_changes: Sequence[RowChange]) -> None:
    """Allow undo and redo only at the end of the signature chain.

    There may be several changes, because an erratum can archive legacy minutes with it.
    """
    values, last, seal = (
        signature_changes[0].after or signature_changes[0].before,
        find_last_signed_document(session),
        find_last_seal(session),
    )
    is_last = last is not None and last.id in {change.first_id for change in signature_changes}
    is_next = values["previous"] == (last.fingerprint if last else "")
    if not (is_last or is_next) or values["after_seal"] != (seal.number if seal else 0):
        raise SignatureUndoError(N_("This signature stays as it is: other minutes were signed or sealed since."))


def _group_tables_by_meeting(session: Session, changes: Sequence[RowChange]) -> dict[int, set[str]]:
    """Return the names of the changed tables by meeting id."""
    tables: dict[int, set[str]] = {}
    for change in changes:
        values = {**(change.before or {}), **(change.after or {})} if change.operation != "block" else {}
        meeting_id = _find_meeting_id(session, change.table, change.first_id, values)
        if meeting_id is not None:
            tables.setdefault(meeting_id, set()).add(change.table)
    return tables


def _find_meeting_id(session: Session, table: str, row_id: int, values: Mapping[str, Any]) -> int | None:
    if table == Meeting.__tablename__:
        return row_id
    columns = Base.metadata.tables[table].c
    for column, parent_table in _PATHS.get(table, ()):
        parent_id = values.get(column)
        if parent_id is None:
            parent_id = session.scalar(select(columns[column]).where(columns.id == row_id))
        if parent_id is not None:
            return _find_meeting_id(session, parent_table, int(parent_id), {})
    return None
