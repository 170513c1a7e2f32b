"""Keep a project's resolution in step with it, and record recusals from its vote (NET-35)."""

from __future__ import annotations

from collections.abc import Collection

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Recusal, Resolution
from secretariat.features.meetings.queries.members_to_convene import load_meeting_mandates
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.voting.queries.resolutions import find_recusal
from secretariat.features.projects import text as projects_text
from secretariat.features.projects.conflicts import load_conflicted_people
from secretariat.features.projects.models import Examination, Project
from secretariat.features.projects.rows import ProjectRow
from secretariat.features.projects.stages import load_project


def recuse_conflicted_members(
    unit: WriteUnit, project_id: int, vote: Resolution, only: Collection[int] | None = None
) -> None:
    """Recuse from a vote the committee members linked to the project, or ``only`` some of them."""
    meeting = unit.get(Meeting, vote.meeting_id)
    conflicts = load_conflicted_people(unit.session, unit.get(Project, project_id), meeting.held_on)
    member_ids = {seat.person_id for seat in load_meeting_mandates(unit.session, meeting)}

    for person_id in sorted(member_ids & conflicts.keys()):
        if (only is None or person_id in only) and find_recusal(unit.session, vote.id, person_id) is None:
            conflict = conflicts[person_id]
            reason = projects_text.format_conflict_reason(conflict.party_name, conflict.is_carrier)
            unit.add(Recusal(resolution_id=vote.id, party_id=person_id, reason=reason))


def format_project_agenda_title(row: ProjectRow) -> str:
    return _("Project “{title}”", title=row.title)


def sync_project_resolution(unit: WriteUnit, project_id: int) -> None:
    """Update a project's pending resolution from its data, and recuse conflicted members.

    Until reasons are written, the opinion is the one that the scores suggest. A text amended in the meeting is kept.
    """
    unit.session.flush()
    row = load_project(unit, project_id)
    opinion = row.current_opinion
    if opinion is None or opinion.state is not ResolutionState.PENDING:
        return

    examination = unit.get(Examination, opinion.id)
    vote = unit.get(Resolution, opinion.resolution_id)
    if not opinion.is_amended:
        if not examination.reasons:
            examination.opinion = row.proposal
        vote.text = projects_text.format_opinion_resolution(
            row, examination.opinion, examination.reasons, examination.advice
        )
        examination.text = vote.text

        vote.title = format_project_agenda_title(row)
        if vote.agenda_item_id is not None:
            item = unit.get(MeetingAgendaItem, vote.agenda_item_id)
            item.title = vote.title
            item.presenter = format_list([review.name for review in row.reviews])

    recuse_conflicted_members(unit, project_id, vote)
