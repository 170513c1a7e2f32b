"""Which later meeting approves the minutes of a meeting, and by which item of its agenda."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.fields import made_from
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.preparing.rules.templates import OfferKind
from secretariat.meetings.reads.ruling import asks_approval
from secretariat.meetings.records import AgendaItem, Meeting
from secretariat.meetings.register.reads import paper_rows, seal_rows
from secretariat.meetings.register.rows import ApprovalRow, LaterMeeting
from secretariat.meetings.rules import MeetingState
from secretariat.meetings.rules.subjects import Subject
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.words import ResolutionState

_DECIDES_NOTHING = (MeetingState.CANCELLED, MeetingState.QUORUM_FAILED)


def approved_by(session: Session, item: AgendaItem) -> Meeting | None:
    """The meeting whose minutes an item puts to the vote: the one it was offered for, else the last of the body."""
    kind, _colon, meeting_id = item.about.partition(":")
    if kind == OfferKind.APPROVAL.value:
        return session.get(Meeting, int(meeting_id))
    if item.subject is not Subject.MINUTES:
        return None
    voting = session.get_one(Meeting, item.meeting_id)
    query = select(Meeting).where(
        Meeting.body_id == voting.body_id, Meeting.held_on < voting.held_on, Meeting.state.not_in(_DECIDES_NOTHING)
    )
    return session.scalar(query.order_by(Meeting.held_on.desc(), Meeting.starts.desc(), Meeting.id.desc()).limit(1))


def approving_items(session: Session, meeting: Meeting) -> list[AgendaItem]:
    """The items of later meetings that put the minutes of this one to the vote, the earliest first."""
    query = (
        select(AgendaItem)
        .join(Meeting, Meeting.id == AgendaItem.meeting_id)
        .where(Meeting.body_id == meeting.body_id, Meeting.held_on > meeting.held_on)
        .where(Meeting.state.not_in(_DECIDES_NOTHING), AgendaItem.subject == Subject.MINUTES)
    )
    items = session.scalars(query.order_by(Meeting.held_on, AgendaItem.position)).all()
    return [each for each in items if approved_by(session, each) is meeting]


def adopted_in(session: Session, meeting: Meeting) -> Meeting | None:
    """The later meeting that adopted a resolution approving these minutes."""
    for item in approving_items(session, meeting):
        adopted = (Resolution.agenda_item_id == item.id, Resolution.state == ResolutionState.ADOPTED)
        if session.scalar(select(Resolution.id).where(*adopted).limit(1)) is not None:
            return session.get(Meeting, item.meeting_id)
    return None


def approval_row(session: Session, meeting: Meeting, today: date) -> ApprovalRow:
    """Where the minutes of a meeting stand."""
    minutes = meeting_reads.minutes_record(session, meeting.id)
    approved_on = minutes.approved_on if minutes else None
    positions = {each.meeting_id: each.position for each in approving_items(session, meeting)}
    if minutes is not None and approved_on is not None:
        later = session.get(Meeting, minutes.approved_in_id) if minutes.approved_in_id is not None else None
    else:
        later = session.get(Meeting, list(positions)[-1]) if positions else _following(session, meeting)
    return ApprovalRow(
        meeting_id=meeting.id,
        state=meeting.minutes_state,
        asks_approval=approved_on is not None or asks_approval(session, meeting, today),
        signed_on=minutes.signed_on if minutes else None,
        approved_on=approved_on,
        approving=made_from(LaterMeeting, later, position=positions.get(later.id)) if later else None,
        papers=paper_rows(session, meeting),
        seals=seal_rows(session, meeting.id),
    )


def _following(session: Session, meeting: Meeting) -> Meeting | None:
    query = select(Meeting).where(
        Meeting.body_id == meeting.body_id, Meeting.held_on > meeting.held_on, Meeting.state.not_in(_DECIDES_NOTHING)
    )
    return session.scalar(query.order_by(Meeting.held_on, Meeting.starts, Meeting.id).limit(1))
