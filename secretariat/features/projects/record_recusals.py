"""Record recusals from the vote on a project, inside a unit of work (NET-35)."""

from __future__ import annotations

from collections.abc import Collection

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.queries.committee_members import load_meeting_mandates
from secretariat.features.meetings.voting.models import Recusal, Resolution
from secretariat.features.meetings.voting.queries import find_recusal
from secretariat.features.projects import text as projects_text
from secretariat.features.projects.models import Project
from secretariat.features.projects.queries.interest_conflicts_and_meetings import load_conflicted_people


def recuse_conflicted_members(
    unit: WriteUnit, project_id: int, vote: Resolution, only: Collection[int] | None = None
) -> None:
    """Recuse from a vote the committee members linked to the project, or ``only`` some of them."""
    meeting = unit.get(Meeting, vote.meeting_id)
    conflicts = load_conflicted_people(unit.session, unit.get(Project, project_id), meeting.held_on)
    for person_id in sorted(
        {seat.person_id for seat in load_meeting_mandates(unit.session, meeting)} & conflicts.keys()
    ):
        if (only is None or person_id in only) and find_recusal(unit.session, vote.id, person_id) is None:
            unit.add(
                Recusal(
                    resolution_id=vote.id,
                    party_id=person_id,
                    reason=projects_text.format_conflict_reason(*conflicts[person_id]),
                )
            )
