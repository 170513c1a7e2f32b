"""Notes, tasks and files as rows."""

from __future__ import annotations

from sqlalchemy import ColumnElement, select, union
from sqlalchemy.orm import Session

from secretariat.base.fields import made_from
from secretariat.base.text import Namesakes, fold
from secretariat.members.records import Party
from secretariat.notes.records import Note, PartyFile, Task
from secretariat.notes.rows import FileRow, NoteRow, TaskRow
from secretariat.store.attachments import attachment
from secretariat.store.journal import journal_entry

_LATELY = 5_000  # actions: who did none of them is no longer proposed as a colleague


def notes_where(session: Session, *conditions: ColumnElement[bool], limit: int | None = None) -> tuple[NoteRow, ...]:
    """The notes that meet the conditions, the latest first."""
    query = select(Note, Party.name).outerjoin(Party, Party.id == Note.person_id).where(*conditions)
    found = session.execute(query.order_by(Note.at.desc(), Note.id.desc()).limit(limit))
    return tuple(made_from(NoteRow, note, person=name or "") for note, name in found)


def notes_of(session: Session, party_id: int) -> tuple[NoteRow, ...]:
    """The notes of a record, the latest first."""
    return notes_where(session, Note.party_id == party_id)


def tasks(session: Session, party_id: int | None = None, *, done: bool = False) -> tuple[TaskRow, ...]:
    """What is left to do, or what is ``done``, of one record or of all: the earliest day first, those without last."""
    query = select(Task, Party.name).outerjoin(Party, Party.id == Task.party_id)
    query = query.where(Task.done_at.is_not(None) if done else Task.done_at.is_(None))
    if party_id is not None:
        query = query.where(Task.party_id == party_id)
    found = session.execute(query.order_by(Task.due_on.is_(None), Task.due_on, Task.id))
    return tuple(made_from(TaskRow, task, party=name or "") for task, name in found)


def files_of(session: Session, party_id: int) -> tuple[FileRow, ...]:
    """The files of a record, in the order in which they came; their contents are not read."""
    query = select(PartyFile, attachment.c.size).outerjoin(attachment, attachment.c.digest == PartyFile.digest)
    found = session.execute(query.where(PartyFile.party_id == party_id).order_by(PartyFile.id))
    return tuple(made_from(FileRow, file, size=size or 0) for file, size in found)


def colleagues(session: Session) -> tuple[str, ...]:
    """Who may be given a task, by name: those who worked in the file lately, and those who have one."""
    lately = select(journal_entry.c.actor).order_by(journal_entry.c.id.desc()).limit(_LATELY).subquery()
    names = session.scalars(union(select(lately.c.actor), select(Task.assignee).where(Task.done_at.is_(None))))
    spellings = Namesakes[str]()
    for name in filter(None, names):
        spellings[name].append(name)
    return tuple(sorted(map(max, spellings), key=fold))
