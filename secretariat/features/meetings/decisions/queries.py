"""Load the decisions of meetings as rows."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.features.committees.models import Committee
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.decisions.rows import DecisionRow
from secretariat.features.meetings.decisions.rules import OPEN_STATES, decision_sort_key, is_late
from secretariat.features.meetings.models import Meeting
from secretariat.features.members.models import Party


def load_decision_rows(
    session: Session,
    on: date,
    *,
    open_only: bool = False,
    body_id: int | None = None,
    meeting_id: int | None = None,
    decision_id: int | None = None,
) -> tuple[DecisionRow, ...]:
    """Load the matching decisions: those overdue at the date ``on`` first, then by due date."""
    query = (
        select(MeetingDecision, Meeting.title, Meeting.held_on, Committee.name, Party.name)
        .join(Meeting, Meeting.id == MeetingDecision.meeting_id)
        .outerjoin(Committee, Committee.id == MeetingDecision.body_id)
        .outerjoin(Party, Party.id == MeetingDecision.person_id)
    )
    if open_only:
        query = query.where(MeetingDecision.state.in_(sorted(OPEN_STATES)))
    if body_id is not None:
        query = query.where(MeetingDecision.body_id == body_id)
    if meeting_id is not None:
        query = query.where(MeetingDecision.meeting_id == meeting_id)
    if decision_id is not None:
        query = query.where(MeetingDecision.id == decision_id)
    rows = [
        copy_fields(
            DecisionRow,
            decision,
            meeting=meeting,
            held_on=held_on,
            body=body or "",
            responsible=decision.responsible or person or "",
            is_late=is_late(decision.state, decision.due_on, on),
        )
        for decision, meeting, held_on, body, person in session.execute(query)
    ]
    return tuple(sorted(rows, key=lambda row: decision_sort_key(row.state, row.due_on, row.reference, on)))


def load_earlier_open_decisions(session: Session, meeting: Meeting) -> list[DecisionRow]:
    """Load the open decisions of a meeting's committee from earlier meetings, overdue ones first."""
    rows = load_decision_rows(session, meeting.held_on, open_only=True, body_id=meeting.body_id)
    return [row for row in rows if row.meeting_id != meeting.id and row.held_on <= meeting.held_on]
