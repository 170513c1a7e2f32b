"""Writes who takes no part in the vote on a project, inside an action (NET-35)."""

from __future__ import annotations

from collections.abc import Collection

from secretariat.meetings.reads.seats import seats_at
from secretariat.meetings.records import Meeting
from secretariat.meetings.voting.reads import recusal_record
from secretariat.meetings.voting.records import Recusal, Resolution
from secretariat.projects import phrases
from secretariat.projects.reads.ties import tied_people
from secretariat.projects.records import Project
from secretariat.store.units import WriteUnit


def step_aside(unit: WriteUnit, project_id: int, vote: Resolution, only: Collection[int] | None = None) -> None:
    """Recuse those who sit and are tied to a project, or ``only`` some of them."""
    meeting = unit.get(Meeting, vote.meeting_id)
    tied = tied_people(unit.session, unit.get(Project, project_id), meeting.held_on)
    for person_id in sorted({seat.person_id for seat in seats_at(unit.session, meeting)} & tied.keys()):
        if (only is None or person_id in only) and recusal_record(unit.session, vote.id, person_id) is None:
            unit.add(Recusal(resolution_id=vote.id, party_id=person_id, reason=phrases.tie_text(*tied[person_id])))
