"""Find the later meeting and agenda item that approve the minutes of a meeting."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.features.meetings.minute_book.queries.seals import load_signed_document_rows
from secretariat.features.meetings.minute_book.rows import ApprovalRow, ApprovingMeeting
from secretariat.features.meetings.models import Meeting, MeetingAgendaItem
from secretariat.features.meetings.planning.rules import AgendaSuggestionKind
from secretariat.features.meetings.queries.applicable_statutes import requires_minutes_approval
from secretariat.features.meetings.queries.meetings import load_minutes_record
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.voting.models import Resolution
from secretariat.features.meetings.voting.rules.enums import ResolutionState

_NO_DECISION_STATES = (MeetingState.CANCELLED, MeetingState.QUORUM_FAILED)


def find_meeting_approved_by(session: Session, item: MeetingAgendaItem) -> Meeting | None:
    """Return the meeting whose minutes an agenda item puts to the vote, or None.

    This is the meeting that the item was suggested for, else the committee's previous one.
    """
    kind, _colon, meeting_id = item.about.partition(":")
    if kind == AgendaSuggestionKind.APPROVAL.value:
        return session.get(Meeting, int(meeting_id))
    if item.subject is not AgendaSubject.MINUTES:
        return None
    voting = session.get_one(Meeting, item.meeting_id)
    query = select(Meeting).where(
        Meeting.body_id == voting.body_id, Meeting.held_on < voting.held_on, Meeting.state.not_in(_NO_DECISION_STATES)
    )
    return session.scalar(query.order_by(Meeting.held_on.desc(), Meeting.starts.desc(), Meeting.id.desc()).limit(1))


def load_approving_items(session: Session, meeting: Meeting) -> list[MeetingAgendaItem]:
    """Load the later agenda items that put a meeting's minutes to the vote, earliest first."""
    query = (
        select(MeetingAgendaItem)
        .join(Meeting, Meeting.id == MeetingAgendaItem.meeting_id)
        .where(Meeting.body_id == meeting.body_id, Meeting.held_on > meeting.held_on)
        .where(Meeting.state.not_in(_NO_DECISION_STATES), MeetingAgendaItem.subject == AgendaSubject.MINUTES)
    )
    items = session.scalars(query.order_by(Meeting.held_on, MeetingAgendaItem.position)).all()
    return [item for item in items if find_meeting_approved_by(session, item) is meeting]


def find_approving_meeting(session: Session, meeting: Meeting) -> Meeting | None:
    """Return the later meeting that voted to approve a meeting's minutes, or None."""
    for item in load_approving_items(session, meeting):
        adopted = (Resolution.agenda_item_id == item.id, Resolution.state == ResolutionState.ADOPTED)
        if session.scalar(select(Resolution.id).where(*adopted).limit(1)) is not None:
            return session.get(Meeting, item.meeting_id)
    return None


def load_approval_row(session: Session, meeting: Meeting, today: date) -> ApprovalRow:
    """Load the state, versions and later approval of the minutes of a meeting."""
    minutes = load_minutes_record(session, meeting.id)
    approved_on = minutes.approved_on if minutes else None
    positions = {item.meeting_id: item.position for item in load_approving_items(session, meeting)}
    if minutes is not None and approved_on is not None:
        later = session.get(Meeting, minutes.approved_in_id) if minutes.approved_in_id is not None else None
    elif (later := find_approving_meeting(session, meeting)) is not None:
        approved_on = later.held_on
    else:
        later = session.get(Meeting, list(positions)[-1]) if positions else _find_next_meeting(session, meeting)
    return ApprovalRow(
        meeting_id=meeting.id,
        state=meeting.minutes_state,
        asks_approval=approved_on is not None or requires_minutes_approval(session, meeting, today),
        approved_on=approved_on,
        approving=copy_fields(ApprovingMeeting, later, position=positions.get(later.id)) if later else None,
        documents=load_signed_document_rows(session, meeting),
    )


def _find_next_meeting(session: Session, meeting: Meeting) -> Meeting | None:
    query = select(Meeting).where(
        Meeting.body_id == meeting.body_id, Meeting.held_on > meeting.held_on, Meeting.state.not_in(_NO_DECISION_STATES)
    )
    return session.scalar(query.order_by(Meeting.held_on, Meeting.starts, Meeting.id).limit(1))
