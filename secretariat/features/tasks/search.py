"""Give the global search the notes, tasks and objectives, and the files kept with members' records."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.routes import (
    AllTasksRoute,
    MemberJournalRoute,
    MemberRoute,
)
from secretariat.features.association.queries import load_time_zone
from secretariat.features.members.models import (
    Party,
)
from secretariat.features.tasks import FEATURE
from secretariat.features.tasks.models import Note, Objective, PartyFile, Task
from secretariat.features.tasks.queries import IS_PLANNED
from secretariat.hookspecs.search import (
    SEARCH_SOURCES,
    STORED_FILES,
    SearchEntry,
    StoredFile,
    StoredFilePage,
    build_note_entry,
    build_work_entry,
)


@SEARCH_SOURCES.implement(FEATURE, order=40)
def iter_note_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each note and task."""
    zone = ZoneInfo(load_time_zone(session))
    notes_query = select(Note.id, Note.party_id, Party.name, Note.kind, Note.at, Note.author, Note.subject, Note.text)
    notes_query = notes_query.join(Party, Party.id == Note.party_id)
    for id_, party_id, name, kind, at, author, subject, text in session.execute(notes_query):
        route = MemberJournalRoute(party_id, note_id=id_)
        yield build_note_entry(route, name, _(kind.label), f"{subject}\n{text}", at.astimezone(zone).date(), author)

    # Planned tasks that are not about a member are listed with the objectives.
    tasks = select(Task.party_id, Party.name, Task.text, Task.progress, Task.due_on, Task.done_at).outerjoin(Party)
    tasks = tasks.where(Task.party_id.is_not(None) | ~IS_PLANNED)
    for owner_id, name, text, progress, due_on, done_at in session.execute(tasks):
        category = _("Task done") if done_at else _("To do")
        yield build_note_entry(
            MemberRoute(owner_id) if owner_id else AllTasksRoute(),
            name or "",
            category,
            f"{text}\n{progress}".strip(),
            due_on,
        )


@SEARCH_SOURCES.implement(FEATURE, order=70)
def iter_objective_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each objective, and for each planned task that is not about a member."""
    for title, details in session.execute(select(Objective.title, Objective.details)):
        yield build_work_entry(AllTasksRoute(), title, _("Objective"), text=details)

    planned = select(Task.text, Task.progress, Objective.title).outerjoin(Objective).order_by(Task.id.desc())
    for text, progress, objective in session.execute(planned.where(Task.party_id.is_(None), IS_PLANNED)):
        yield build_work_entry(AllTasksRoute(), text, _("Task"), objective or "", progress)


@STORED_FILES.implement(FEATURE)
def iter_member_files(session: Session) -> Iterator[StoredFile]:
    """Yield the files kept with members' records."""
    zone = ZoneInfo(load_time_zone(session))
    party_files = select(PartyFile, Party.name).join(Party, Party.id == PartyFile.party_id)
    for file, owner in session.execute(party_files):
        route = MemberJournalRoute(file.party_id, file_id=file.id)
        yield StoredFile(
            StoredFilePage(file.digest, file.name), file.name, route, owner, file.added_at.astimezone(zone).date()
        )
