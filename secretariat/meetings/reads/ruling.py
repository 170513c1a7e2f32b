"""The rules that a meeting keeps: its own, and those of the extraordinary part of a mixed assembly."""

from __future__ import annotations

from datetime import date
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association import reads as association_reads
from secretariat.association.rules import ASSEMBLIES, MeetingKind, Statutes
from secretariat.meetings import reads
from secretariat.meetings.records import AgendaItem, Meeting
from secretariat.meetings.rules import MeetingState, Part
from secretariat.meetings.rules.subjects import GRAVE, Subject, for_subject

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
    if meeting.kind in (MeetingKind.ORDINARY, MeetingKind.MIXED):
        kept[_OF_PART] = _extraordinary(session, meeting).to_json()
    return kept


def statutes_of_part(session: Session, meeting: Meeting, part: Part, item_id: int | None = None) -> Statutes:
    """The rules of one part of a meeting, or of a vote on one of its items.

    The extraordinary part of a mixed assembly follows the rules of its kind (AG-4); so does a change of the statutes
    or a dissolution wherever it is voted, with the quorum and the majority of its own subject.
    """
    item = session.get(AgendaItem, item_id) if item_id is not None and meeting.kind in ASSEMBLIES else None
    return statutes_of_subject(session, meeting, part, Subject.OTHER if item is None else item.subject)


def statutes_of_subject(session: Session, meeting: Meeting, part: Part, subject: Subject) -> Statutes:
    """The rules of a vote on a subject; only an assembly has some of its own for it."""
    subject = subject if meeting.kind in ASSEMBLIES else Subject.OTHER
    is_extraordinary = subject in GRAVE or (meeting.kind is MeetingKind.MIXED and part is Part.EXTRAORDINARY)
    rules = _extraordinary(session, meeting) if is_extraordinary else reads.statutes_of(session, meeting)
    return for_subject(rules, subject)


def list_vote_statutes(session: Session, meeting: Meeting) -> list[Statutes]:
    """Return the rules that a vote may follow besides the meeting's own: by part, and by subject on the agenda."""
    subjects = {item.subject for item in reads.agenda_records(session, meeting.id)} & GRAVE
    if meeting.kind is MeetingKind.MIXED:
        subjects.add(Subject.OTHER)
    return [statutes_of_subject(session, meeting, Part.EXTRAORDINARY, subject) for subject in subjects]


def _extraordinary(session: Session, meeting: Meeting) -> Statutes:
    if meeting.statutes is not None and _OF_PART in meeting.statutes:
        return Statutes.from_json(meeting.statutes[_OF_PART])
    if meeting.kind is MeetingKind.EXTRAORDINARY or (meeting.kind is MeetingKind.ORDINARY and meeting.statutes):
        return reads.statutes_of(session, meeting)
    other = association_reads.statutes_on(session, MeetingKind.EXTRAORDINARY, meeting.held_on)
    return other.on_second_call() if meeting.rank == 2 else other
