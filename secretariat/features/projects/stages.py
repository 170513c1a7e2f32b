"""Load and lock a project, and check that it is at the stage that an action requires."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.projects.models import Project
from secretariat.features.projects.queries import load_projects
from secretariat.features.projects.rows import OpinionRow, ProjectRow
from secretariat.features.projects.rules import Opinion


class ProjectStageError(UserError):
    """Raised when a project is not at the stage that an action requires."""


def load_project(unit: ReadUnit, project_id: int) -> ProjectRow:
    """Load one project. Raises ``NotFoundError``."""
    unit.get(Project, project_id)
    (row,) = load_projects(unit.session, project_id)
    return row


def lock_active_project(unit: WriteUnit, project_id: int, message: str) -> tuple[Project, ProjectRow]:
    """Lock a project, label the action with ``message`` and its title; return its record and row.

    Raises ``ProjectStageError`` if the project was ended.
    """
    unit.session.execute(select(Project.id).where(Project.id == project_id).with_for_update())
    row = load_project(unit, project_id)
    unit.label(message, title=row.title)
    if row.stop is not None:
        raise ProjectStageError(N_("“{title}” was stopped. Resume it first."), title=row.title)
    return unit.get(Project, project_id), row


def check_project_undecided(row: ProjectRow) -> None:
    """Raise ``ProjectStageError`` if the committee has voted an opinion other than adjournment."""
    opinion = row.current_opinion
    is_adjourned = opinion is not None and opinion.is_given and opinion.opinion is Opinion.ADJOURNED
    if row.granted_on is not None or (opinion is not None and opinion.is_voted and not is_adjourned):
        raise ProjectStageError(
            N_("The committee has already given its opinion on “{title}”. Submit it again for another call."),
            title=row.title,
        )


def require_awaited_opinion(row: ProjectRow) -> OpinionRow:
    """Return the opinion that awaits its vote. Raises ``ProjectStageError`` without one, or during the vote."""
    opinion = row.current_opinion
    if opinion is None or not opinion.is_awaited:
        raise ProjectStageError(
            N_("“{title}” is not on any agenda. Submit it to the committee first."), title=row.title
        )
    if opinion.state is ResolutionState.OPEN:
        raise ProjectStageError(N_("The vote on “{title}” is in progress. Announce its result first."), title=row.title)
    return opinion


def check_project_admitted(row: ProjectRow) -> None:
    """Raise ``ProjectStageError`` unless the project's application was declared admissible."""
    if row.admitted_on is None:
        raise ProjectStageError(
            N_("First decide whether the application for “{title}” is admissible."), title=row.title
        )
