"""Load the statutory rules that apply to a meeting, to one of its parts or to one vote."""

from __future__ import annotations

from datetime import date
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association import queries as association_queries
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind, Statutes
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.queries.meetings import (
    load_agenda_records,
    load_meeting_statutes,
    load_minutes_kind,
    load_resolutions,
)
from secretariat.features.meetings.rules.agenda_subjects import (
    SPECIAL_RULE_SUBJECTS,
    AgendaSubject,
    adapt_statutes_to_subject,
)
from secretariat.features.meetings.rules.states import SECOND_CONVOCATION, AssemblyPart, MeetingState, MinutesKind

EXTRAORDINARY_PART_KEY = "extraordinary_part"


def find_next_vote_requiring_dues(session: Session, on: date) -> date | None:
    """Return the date of the next assembly at which only paid-up members may vote, or None."""
    query = select(Meeting).where(
        Meeting.kind.in_(ASSEMBLIES), Meeting.held_on > on, Meeting.state != MeetingState.CANCELLED
    )
    for meeting in session.scalars(query.order_by(Meeting.held_on)):
        if load_meeting_statutes(session, meeting).requires_up_to_date:
            return meeting.held_on
    return None


def requires_minutes_approval(session: Session, meeting: Meeting, on: date) -> bool:
    """Return whether the statutes on a date require a later meeting to approve the minutes.

    The minutes of a meeting without a quorum, and a « compte rendu », never need approval.
    """
    if meeting.state is MeetingState.QUORUM_FAILED or load_minutes_kind(session, meeting) is MinutesKind.SHORT:
        return False
    return association_queries.load_statutes_on(session, meeting.kind, max(on, meeting.held_on)).minutes_approved


def build_statutes_snapshot(session: Session, meeting: Meeting) -> dict[str, Any]:
    """Serialise the rules that a meeting stores when convened, so that later edits do not affect it."""
    snapshot = load_meeting_statutes(session, meeting).to_json()
    if meeting.kind in (MeetingKind.ORDINARY, MeetingKind.MIXED):
        snapshot[EXTRAORDINARY_PART_KEY] = _load_extraordinary_statutes(session, meeting).to_json()
    return snapshot


def load_statutes_for_part(
    session: Session, meeting: Meeting, part: AssemblyPart, item_id: int | None = None
) -> Statutes:
    """Load the rules for one part of a meeting, or for the vote on one agenda item.

    The extraordinary part of a mixed assembly follows the extraordinary rules (AG-4). So does any amendment of the
    statutes or dissolution, with the quorum and majority for that subject.
    """
    item = session.get(MeetingAgendaItem, item_id) if item_id is not None and meeting.kind in ASSEMBLIES else None
    return load_statutes_for_subject(session, meeting, part, AgendaSubject.OTHER if item is None else item.subject)


def load_statutes_for_subject(
    session: Session, meeting: Meeting, part: AssemblyPart, subject: AgendaSubject
) -> Statutes:
    """Load the rules for a vote on a subject. Only assemblies have subject-specific rules."""
    if meeting.kind not in ASSEMBLIES:
        subject = AgendaSubject.OTHER

    is_extraordinary_part = meeting.kind is MeetingKind.MIXED and part is AssemblyPart.EXTRAORDINARY
    if subject in SPECIAL_RULE_SUBJECTS or is_extraordinary_part:
        rules = _load_extraordinary_statutes(session, meeting)
    else:
        rules = load_meeting_statutes(session, meeting)
    return adapt_statutes_to_subject(rules, subject)


def list_vote_statutes(session: Session, meeting: Meeting) -> list[Statutes]:
    """Return the rules that a vote may follow besides the meeting's own: by part, and by subject of an item or vote."""
    subjects = {item.subject for item in load_agenda_records(session, meeting.id)}
    subjects.update(vote.subject for vote in load_resolutions(session, meeting.id))
    subjects &= SPECIAL_RULE_SUBJECTS
    if meeting.kind is MeetingKind.MIXED:
        subjects.add(AgendaSubject.OTHER)
    return [load_statutes_for_subject(session, meeting, AssemblyPart.EXTRAORDINARY, subject) for subject in subjects]


def _load_extraordinary_statutes(session: Session, meeting: Meeting) -> Statutes:
    if meeting.statutes is not None and EXTRAORDINARY_PART_KEY in meeting.statutes:
        return Statutes.from_json(meeting.statutes[EXTRAORDINARY_PART_KEY])
    if meeting.kind is MeetingKind.EXTRAORDINARY or (meeting.kind is MeetingKind.ORDINARY and meeting.statutes):
        return load_meeting_statutes(session, meeting)
    other = association_queries.load_statutes_on(session, MeetingKind.EXTRAORDINARY, meeting.held_on)
    return other.for_second_meeting() if meeting.rank == SECOND_CONVOCATION else other
