"""Load the resolutions that may adopt a dues scale; the dues feature stores only a resolution's id."""

from __future__ import annotations

from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.rules import MeetingState
from secretariat.features.meetings.voting.models import Resolution
from secretariat.features.member_directory.rows import AssemblyResolution, AssemblyVotes


def load_assembly_votes(session: Session, on: date) -> AssemblyVotes:
    """Load the general assemblies' resolutions, newest meeting first, and the next assembly's date."""
    assembly_filter = (Meeting.kind.in_(ASSEMBLIES), Meeting.state != MeetingState.CANCELLED)
    query = (
        select(Resolution.id, Resolution.number, Resolution.title, Resolution.state, Meeting.held_on)
        .join(Meeting, Meeting.id == Resolution.meeting_id)
        .where(*assembly_filter)
        .order_by(Meeting.held_on.desc(), Resolution.number)
    )
    upcoming_filter = (Meeting.held_on >= on, Meeting.state.in_((MeetingState.DRAFT, MeetingState.CONVENED)))
    return AssemblyVotes(
        resolutions=tuple(AssemblyResolution(**row._asdict()) for row in session.execute(query)),
        next_on=session.scalar(select(func.min(Meeting.held_on)).where(*assembly_filter, *upcoming_filter)),
    )
