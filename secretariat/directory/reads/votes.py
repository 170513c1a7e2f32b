"""Where the vote of a scale stands: dues know a resolution by its id only."""

from __future__ import annotations

from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.association.rules import ASSEMBLIES
from secretariat.directory.rows import AssemblyVotes, PutToVote
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import MeetingState
from secretariat.meetings.voting.records import Resolution


def assembly_votes(session: Session, on: date) -> AssemblyVotes:
    """The resolutions of general meetings, the latest meeting first, and the day of the next one from a day on."""
    held = (Meeting.kind.in_(ASSEMBLIES), Meeting.state != MeetingState.CANCELLED)
    query = (
        select(Resolution.id, Resolution.number, Resolution.title, Resolution.state, Meeting.held_on)
        .join(Meeting, Meeting.id == Resolution.meeting_id)
        .where(*held)
        .order_by(Meeting.held_on.desc(), Resolution.number)
    )
    to_come = (Meeting.held_on >= on, Meeting.state.in_((MeetingState.DRAFT, MeetingState.CONVENED)))
    return AssemblyVotes(
        resolutions=tuple(PutToVote(**row._asdict()) for row in session.execute(query)),
        next_on=session.scalar(select(func.min(Meeting.held_on)).where(*held, *to_come)),
    )
