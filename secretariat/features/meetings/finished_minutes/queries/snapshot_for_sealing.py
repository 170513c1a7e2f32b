"""Load the snapshot of a meeting's records that a seal covers."""

from __future__ import annotations

from typing import Any, NamedTuple

from sqlalchemy import Table, select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import to_journal_value
from secretariat.db.model_base import Record
from secretariat.db.statement_cache import find_record_by
from secretariat.features.mail.models import Message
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
    MeetingMinutes,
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
from secretariat.features.meetings.queries.convocation_send_log import select_all_convocations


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
)

# Columns that still change after the meeting.
MUTABLE_COLUMNS = frozenset({"version", "mandate_id", Election.mandate_changes.key})


def build_meeting_snapshot(session: Session, meeting: Meeting) -> dict[str, Any]:
    """Return all records of a meeting as plain values by table name; convocations are only counted."""
    facts: dict[str, Any] = {
        "meeting": _dump_columns(meeting, exclude=frozenset({"version", "minutes_state"})),
        "minutes": _dump_minutes(session, meeting.id),
        "convocations": len(list(session.scalars(select_all_convocations(meeting.id, Message.id)))),
    }

    ids: dict[type[Record], list[int]] = {}
    for model, column, parent in MEETING_TABLES:
        parent_ids = [meeting.id] if parent is None else ids.get(parent, [])
        rows = _dump_rows(session, model, column, parent_ids)
        ids[model] = [row["id"] for row in rows]
        facts[model.__tablename__] = rows

    # Older seals cover tables and columns that have moved since, so the snapshot gives them too.
    _add_last_holders(facts[Proxy.__tablename__], facts[ProxyAssignment.__tablename__])
    _add_former_vote_columns(facts[Resolution.__tablename__], facts[VoteCount.__tablename__])
    _restore_office_elections(session, facts)

    round_ids = ids[ElectionRound]
    facts[CandidateVotes.__tablename__] = _dump_rows(session, CandidateVotes, "round_id", round_ids)
    marks = _dump_rows(session, BallotMark, "resolution_id", ids[Resolution])
    marks += _dump_rows(session, BallotMark, "round_id", round_ids)
    facts[BallotMark.__tablename__] = sorted(marks, key=lambda row: int(row["id"]))
    return facts


def _restore_office_elections(session: Session, facts: dict[str, Any]) -> None:
    """Move the elections of officers made by version 1.0 to the tables in which its seals stored them."""
    facts["office_election"] = []
    facts["elected_officer"] = []
    for row in list(facts["election"]):
        election = session.get_one(Election, row["id"])
        former_ids = election.former_ids
        if former_ids is None:
            continue

        facts["election"].remove(row)
        is_unanimous = (election.stated or {}).get("is_unanimous")
        facts["office_election"].append(row | {"id": former_ids["election"], "is_unanimous": is_unanimous})

        # An elected candidate had one row for each of her offices.
        officer_ids = iter(former_ids["officers"])
        for candidate in list(facts["candidate"]):
            offices = session.get_one(Candidate, candidate["id"]).functions
            if candidate["election_id"] == election.id and candidate["elected_in"] and offices:
                facts["candidate"].remove(candidate)
                for office in offices:
                    officer = {
                        "id": next(officer_ids, 0),
                        "office_election_id": former_ids["election"],
                        "function": office,
                    }
                    facts["elected_officer"].append(candidate | officer)

    facts["elected_officer"].sort(key=lambda officer: officer["id"])


def _add_last_holders(proxies: list[dict[str, Any]], assignments: list[dict[str, Any]]) -> None:
    """Copy the last assignment into each proxy row, where older seals stored it."""
    for row in proxies:
        last = max(
            (assignment for assignment in assignments if assignment["proxy_id"] == row["id"]),
            key=lambda assignment: (assignment["at"], assignment["id"]),
            default={"holder_id": None, "at": None},
        )
        row["assigned_id"] = last["holder_id"]
        row["assigned_at"] = last["at"]


def _add_former_vote_columns(resolutions: list[dict[str, Any]], counts: list[dict[str, Any]]) -> None:
    """Add the columns of votes between several texts, which older seals cover."""
    boxes: dict[str, Any] = {}
    for row in resolutions:
        former = row["former_columns"] or {}
        row.update(question=former.get("question"), earlier=former.get("earlier"), settled=former.get("settled", ""))
        boxes |= former.get("boxes", {})
    for row in counts:
        row["boxes"] = boxes.get(str(row["id"]))


def _dump_minutes(session: Session, meeting_id: int) -> dict[str, Any] | None:
    record = find_record_by(session, MeetingMinutes.meeting_id, meeting_id)
    temporary = {MeetingMinutes.correction_identity.key, MeetingMinutes.correction_hash.key}
    return None if record is None else _dump_columns(record, exclude=MUTABLE_COLUMNS | temporary)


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
