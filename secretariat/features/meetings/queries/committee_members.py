"""Load the members of the committee that holds a meeting."""

from __future__ import annotations

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.committees.queries import load_mandate_rows
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import select_in_office
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.rules import MeetingState

# The kinds of meeting that elect each committee, most likely first.
_RENEWED_BY = {MeetingKind.BOARD: (ASSEMBLIES,), MeetingKind.BUREAU: ({MeetingKind.BOARD}, ASSEMBLIES)}


def load_meeting_mandates(session: Session, meeting: Meeting) -> list[MandateRow]:
    """Load the mandates in force at a committee meeting, in order of precedence.

    If the committee is renewed later the same day, the outgoing mandates are returned.
    """
    day = meeting.held_on
    mandates = load_mandate_rows(session, day, meeting.body_id)
    is_renewed = any(mandate.starts_on == day for mandate in mandates)
    return select_in_office(mandates, day, before_renewal=is_renewed and _precedes_renewal(session, meeting))


def _precedes_renewal(session: Session, meeting: Meeting) -> bool:
    """Return whether a meeting starts before the first one that day that may elect its committee."""
    that_day = (Meeting.held_on == meeting.held_on, Meeting.state != MeetingState.CANCELLED)
    for kinds in _RENEWED_BY.get(meeting.kind, ()):
        if first := session.scalar(select(func.min(Meeting.starts)).where(*that_day, Meeting.kind.in_(kinds))):
            return bool(meeting.starts < first)
    return False
