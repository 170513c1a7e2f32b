"""The rules that a meeting keeps: its own, and those of the extraordinary part of a mixed assembly."""

from __future__ import annotations

from datetime import date
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association import reads as association_reads
from secretariat.association.rules import ASSEMBLIES, MeetingKind, Statutes
from secretariat.meetings import reads
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import MeetingState, Part

_OF_PART = "extraordinary_part"


def next_vote_on(session: Session, on: date) -> date | None:
    """The day of the next assembly at which only members up to date with their dues vote."""
    query = select(Meeting).where(
        Meeting.kind.in_(ASSEMBLIES), Meeting.held_on > on, Meeting.state != MeetingState.CANCELLED
    )
    coming = session.scalars(query.order_by(Meeting.held_on))
    return next((each.held_on for each in coming if reads.statutes_of(session, each).requires_up_to_date), None)


def asks_approval(session: Session, meeting: Meeting, on: date) -> bool:
    """Whether a later meeting approves its minutes, by the rules of a day; nobody approves that there was no quorum."""
    if meeting.state is MeetingState.QUORUM_FAILED:
        return False
    return association_reads.statutes_on(session, meeting.kind, max(on, meeting.held_on)).minutes_approved


def rules_to_keep(session: Session, meeting: Meeting) -> dict[str, Any]:
    """The copy that a meeting keeps from its convocation on, so that no later correction rewrites it."""
    kept = reads.statutes_of(session, meeting).to_json()
    if meeting.kind is MeetingKind.MIXED:
        kept[_OF_PART] = statutes_of_part(session, meeting, Part.EXTRAORDINARY).to_json()
    return kept


def statutes_of_part(session: Session, meeting: Meeting, part: Part) -> Statutes:
    """The rules of one part of a meeting: the extraordinary part of a mixed one follows those of its kind (AG-4)."""
    if meeting.kind is not MeetingKind.MIXED or part is Part.ORDINARY:
        return reads.statutes_of(session, meeting)
    if meeting.statutes is not None and _OF_PART in meeting.statutes:
        return Statutes.from_json(meeting.statutes[_OF_PART])
    other = association_reads.statutes_on(session, MeetingKind.EXTRAORDINARY, meeting.held_on)
    return other.on_second_call() if meeting.rank == 2 else other
