"""The figures of the bodies: their sittings, presence at the board, what was adopted (domain 10.1)."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from sqlalchemy import select

from secretariat.association.rules import MeetingKind
from secretariat.bodies.records import Body
from secretariat.books.rules.periods import Span
from secretariat.meetings.records import Attendance, Meeting, Roll, RollLine
from secretariat.meetings.rules import HELD, Presence
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.reports.reads.counting import Count, Ground, counted, grouped, summed
from secretariat.reports.rows import Line
from secretariat.reports.rules import Lead


def count_bodies(ground: Ground, span: Span) -> Iterator[Count]:
    """For the meetings that were held in a period."""
    held = (Meeting.state.in_(HELD), Meeting.held_on.between(*span))
    query = select(Meeting.id, Meeting.title, Meeting.held_on, Meeting.kind, Meeting.body_id, Body.name).join(Body)
    meetings = ground.session.execute(query.where(*held).order_by(Meeting.held_on, Meeting.id)).all()
    lines = {row.id: Line(row.title, Lead.MEETING, row.id, row.held_on) for row in meetings}
    yield counted("sittings", lines.values())
    for (id_, name), rows in grouped(meetings, lambda row: (row.body_id, row.name)).items():
        yield counted(f"sitting:{id_}", (lines[row.id] for row in rows), name=name)
    boards = [lines[row.id] for row in meetings if row.kind is MeetingKind.BOARD]
    yield summed("board", _presences(ground, boards))
    adopted = select(Resolution.meeting_id, Resolution.title).join(Meeting, Meeting.id == Resolution.meeting_id)
    adopted = adopted.where(*held, Resolution.state == ResolutionState.ADOPTED)
    found = ground.session.execute(adopted.order_by(Meeting.held_on, Meeting.id, Resolution.number))
    yield counted("resolutions", (lines[id_]._replace(label=title) for id_, title in found))


def _presences(ground: Ground, boards: list[Line]) -> Iterator[Line]:
    """A board whose attendance nobody noted says nothing of the rate."""
    ids = [line.lead_id for line in boards]
    rolls = select(Roll.meeting_id, RollLine.party_id).join(RollLine).where(Roll.meeting_id.in_(ids))
    noted = select(Attendance.meeting_id, Attendance.party_id, Attendance.presence)
    noted = noted.where(Attendance.meeting_id.in_(ids), Attendance.party_id.is_not(None))
    seats: dict[Any, list[Any]] = grouped(ground.session.execute(rolls), lambda row: row.meeting_id)
    attendances: dict[Any, list[Any]] = grouped(ground.session.execute(noted), lambda row: row.meeting_id)
    for line in boards:
        if rows := attendances.get(line.lead_id):
            seated = {row.party_id for row in seats.get(line.lead_id, rows)}
            there = {row.party_id for row in rows if row.presence in (Presence.PRESENT, Presence.REMOTE)}
            yield line._replace(amount=len(there & seated), whole=len(seated))
