"""List the tables of a meeting's records, which finishing its minutes locks, and hash their rows."""

from __future__ import annotations

from hashlib import sha256
from typing import Any, NamedTuple

from sqlalchemy import Table, select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import to_journal_value
from secretariat.db.model_base import Record
from secretariat.features.meetings.finished_minutes.rules import to_canonical_json
from secretariat.features.meetings.models.live_meeting import (
    AttendeeMovement,
    LiveMeeting,
    LiveMeetingNote,
    LiveMeetingPause,
    OfficerHandover,
)
from secretariat.features.meetings.models.meetings import (
    Annex,
    Attendance,
    Meeting,
    MeetingAgendaItem,
    Postponement,
    Roll,
    RollLine,
)
from secretariat.features.meetings.models.proxies import Proxy, ProxyAssignment
from secretariat.features.meetings.models.voting import (
    BallotMark,
    Candidate,
    CandidateVotes,
    Election,
    ElectionRound,
    NamedVote,
    OnlineBox,
    OnlineVote,
    Recusal,
    Resolution,
    VoteCount,
)


class MeetingTable(NamedTuple):
    """Describe a table of a meeting's records: its ``column`` refers to ``parent``, or else to the meeting."""

    model: type[Record]
    column: str
    parent: type[Record] | None = None


MEETING_TABLES = (
    MeetingTable(MeetingAgendaItem, "meeting_id"),
    MeetingTable(Postponement, "meeting_id"),
    MeetingTable(Annex, "meeting_id"),
    MeetingTable(Attendance, "meeting_id"),
    MeetingTable(Roll, "meeting_id"),
    MeetingTable(RollLine, "roll_id", parent=Roll),
    MeetingTable(Proxy, "meeting_id"),
    MeetingTable(ProxyAssignment, "proxy_id", parent=Proxy),
    MeetingTable(LiveMeeting, "meeting_id"),
    MeetingTable(OfficerHandover, "meeting_id"),
    MeetingTable(LiveMeetingPause, "meeting_id"),
    MeetingTable(AttendeeMovement, "meeting_id"),
    MeetingTable(LiveMeetingNote, "meeting_id"),
    MeetingTable(Resolution, "meeting_id"),
    MeetingTable(VoteCount, "resolution_id", parent=Resolution),
    MeetingTable(NamedVote, "resolution_id", parent=Resolution),
    MeetingTable(Recusal, "resolution_id", parent=Resolution),
    MeetingTable(OnlineVote, "meeting_id"),
    MeetingTable(OnlineBox, "online_vote_id", parent=OnlineVote),
    MeetingTable(Election, "meeting_id"),
    MeetingTable(Candidate, "election_id", parent=Election),
    MeetingTable(ElectionRound, "election_id", parent=Election),
    MeetingTable(CandidateVotes, "round_id", parent=ElectionRound),
)

# Columns that still change after the meeting.
MUTABLE_COLUMNS = frozenset({"version", "mandate_id", Election.mandate_changes.key})


def hash_meeting_records(session: Session, meeting: Meeting) -> str:
    """Return the SHA-256 of all the records of a meeting, apart from its minutes.

    It depends on the names of tables and columns, so it serves only while a correction lasts.
    """
    records: dict[str, Any] = {
        Meeting.__tablename__: _dump_columns(meeting, exclude=frozenset({"version", Meeting.minutes_state.key}))
    }

    ids: dict[type[Record], list[int]] = {}
    for model, column, parent in MEETING_TABLES:
        parent_ids = [meeting.id] if parent is None else ids[parent]
        rows = _dump_rows(session, model, column, parent_ids)
        ids[model] = [row["id"] for row in rows]
        records[model.__tablename__] = rows

    marks = _dump_rows(session, BallotMark, "resolution_id", ids[Resolution])
    marks += _dump_rows(session, BallotMark, "round_id", ids[ElectionRound])
    records[BallotMark.__tablename__] = sorted(marks, key=lambda row: int(row["id"]))
    return sha256(to_canonical_json(records).encode()).hexdigest()


def _dump_rows(session: Session, model: type[Record], column: str, parent_ids: list[int]) -> list[dict[str, Any]]:
    if not parent_ids:
        return []
    table: Table = model.__table__  # type: ignore[assignment]
    query = select(model).where(table.c[column].in_(parent_ids)).order_by(table.c.id)
    return [_dump_columns(row, exclude=MUTABLE_COLUMNS) for row in session.scalars(query)]


def _dump_columns(row: Record, *, exclude: frozenset[str]) -> dict[str, Any]:
    return {
        column.name: to_journal_value(getattr(row, column.name))
        for column in row.__table__.columns
        if column.name not in exclude
    }
