"""What the parts of the service share: a project in hand, and its resolution kept as its file says."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.base.errors import Refusal
from secretariat.base.formats import enumeration
from secretariat.base.i18n import N_, _
from secretariat.meetings.records import AgendaItem
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.projects import phrases
from secretariat.projects.changes import step_aside
from secretariat.projects.reads import project_rows
from secretariat.projects.records import Examination, Project
from secretariat.projects.rows import ProjectRow
from secretariat.projects.rules import Opinion
from secretariat.store.units import ReadUnit, WriteUnit


class ProjectStep(Refusal):
    """The project is not at the step that the action needs."""


def row_of(unit: ReadUnit, project_id: int) -> ProjectRow:
    """One project as it stands. Raises ``NotFound``."""
    unit.get(Project, project_id)
    (row,) = project_rows(unit.session, project_id)
    return row


def in_hand(unit: WriteUnit, project_id: int, message: str) -> tuple[Project, ProjectRow]:
    """A project that goes on, held against other seats; the action is named by ``message``, with its title."""
    unit.session.execute(select(Project.id).where(Project.id == project_id).with_for_update())
    row = row_of(unit, project_id)
    unit.label(message, title=row.title)
    if row.stop is not None:
        raise ProjectStep(N_("“{title}” was ended: take it up again first."), title=row.title)
    return unit.get(Project, project_id), row


def refuse_decided(row: ProjectRow) -> None:
    """Raise :class:`ProjectStep` once the committee has had its last word on it."""
    current = row.current
    if current is not None and current.is_voted and not (current.is_given and current.opinion is Opinion.ADJOURNED):
        raise ProjectStep(
            N_("The committee has given its opinion on “{title}”: for another call, present it again."), title=row.title
        )


def item_title(row: ProjectRow) -> str:
    return _("Project “{title}”", title=row.title)


def follow_file(unit: WriteUnit, project_id: int) -> None:
    """Have a resolution that is still to be voted say what the file says now, and those tied to it step aside.

    Until somebody writes reasons the opinion is what the grid proposes. A text that was amended in the meeting stays.
    """
    unit.session.flush()
    row = row_of(unit, project_id)
    current = row.current
    if current is None or current.state is not ResolutionState.PENDING:
        return
    put, vote = unit.get(Examination, current.id), unit.get(Resolution, current.resolution_id)
    if not current.is_amended:
        put.opinion = put.opinion if put.reasons else row.proposal
        put.text = vote.text = phrases.resolution_text(row, put.opinion, put.reasons, put.advice)
        vote.title = item_title(row)
        if vote.agenda_item_id is not None:
            item = unit.get(AgendaItem, vote.agenda_item_id)
            item.title, item.presenter = vote.title, enumeration([each.name for each in row.reviews])
    step_aside(unit, project_id, vote)
