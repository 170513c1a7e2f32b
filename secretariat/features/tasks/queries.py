"""Load notes, tasks and attached files as rows."""

from __future__ import annotations

from sqlalchemy import ColumnElement, select, union
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.name_comparison import NamesakeGroups
from secretariat.core.text_normalization import normalize
from secretariat.db.attachments import attachment
from secretariat.db.change_journal import journal_entry
from secretariat.features.members.models import Party
from secretariat.features.tasks.models import Note, Objective, PartyFile, Task
from secretariat.features.tasks.rows import ObjectiveRow, PartyFileRow, PartyNoteRow, TaskRow

_RECENT_JOURNAL_ENTRIES = 5_000  # only the authors of this many latest actions are suggested as colleagues

IS_PLANNED = Task.objective_id.is_not(None) | Task.term.is_not(None)
"""Selects the tasks that have an objective or a term."""


def load_notes_where(session: Session, *conditions: ColumnElement[bool]) -> tuple[PartyNoteRow, ...]:
    """Load the notes that meet the SQL conditions, newest first."""
    query = select(Note, Party.name).outerjoin(Party, Party.id == Note.person_id).where(*conditions)
    rows = session.execute(query.order_by(Note.at.desc(), Note.id.desc()))
    return tuple(copy_fields(PartyNoteRow, note, person=name or "") for note, name in rows)


def load_party_notes(session: Session, party_id: int) -> tuple[PartyNoteRow, ...]:
    """Load the notes of a party, newest first."""
    return load_notes_where(session, Note.party_id == party_id)


def load_tasks(session: Session, party_id: int | None = None, *, done: bool = False) -> tuple[TaskRow, ...]:
    """Load the open (or ``done``) tasks of one party or of all, by due date, undated ones last."""
    query = select(Task, Party.name, Objective.title).select_from(Task).outerjoin(Party).outerjoin(Objective)
    query = query.where(Task.done_at.is_not(None) if done else Task.done_at.is_(None))
    if party_id is not None:
        query = query.where(Task.party_id == party_id)
    rows = session.execute(query.order_by(Task.due_on.is_(None), Task.due_on, Task.id))
    return tuple(copy_fields(TaskRow, task, party=name or "", objective=title or "") for task, name, title in rows)


def load_objectives(session: Session) -> tuple[ObjectiveRow, ...]:
    """Load the objectives, oldest first."""
    objectives = session.scalars(select(Objective).order_by(Objective.id))
    return tuple(copy_fields(ObjectiveRow, objective) for objective in objectives)


def load_party_files(session: Session, party_id: int) -> tuple[PartyFileRow, ...]:
    """Load the metadata of the files attached to a party, oldest first."""
    query = select(PartyFile, attachment.c.size).outerjoin(attachment, attachment.c.digest == PartyFile.digest)
    rows = session.execute(query.where(PartyFile.party_id == party_id).order_by(PartyFile.id))
    return tuple(copy_fields(PartyFileRow, file, size=size or 0) for file, size in rows)


def load_colleagues(session: Session) -> tuple[str, ...]:
    """Load the sorted names of possible assignees: recent users and assignees of open tasks."""
    recent_actors = (
        select(journal_entry.c.actor).order_by(journal_entry.c.id.desc()).limit(_RECENT_JOURNAL_ENTRIES).subquery()
    )
    names = session.scalars(union(select(recent_actors.c.actor), select(Task.assignee).where(Task.done_at.is_(None))))

    # A name that is spelt in several ways is offered once.
    spellings = NamesakeGroups[str]()
    for name in names:
        if name:
            spellings[name].append(name)
    return tuple(sorted((max(group) for group in spellings), key=normalize))
