"""Provide the service that edits notes and tasks."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import query_method
from secretariat.features.members.models import Party
from secretariat.features.tasks import queries
from secretariat.features.tasks.commands import AddNote, EditNote, EditObjective, SaveTask
from secretariat.features.tasks.models import Note, Objective, PartyFile, Task
from secretariat.features.tasks.rules import TaskState, find_colleague
from secretariat.features.tasks.service.party_attachments import PartyFileActions
from secretariat.features.tasks.task_mutations import load_writable_party


class NotesService(PartyFileActions):
    """Manage notes about members, tasks and attached files."""

    notes_of = query_method(queries.load_party_notes)
    tasks = query_method(queries.load_tasks)
    objectives = query_method(queries.load_objectives)
    colleagues = query_method(queries.load_colleagues)

    def add_note(self, command: AddNote) -> int:
        """Add a note dated now, with its tasks, and return its id.

        Raises ``UserError`` if the party is missing or archived.
        """
        with self._store.write("") as unit:
            party = load_writable_party(unit, command.party_id)
            label = N_("Noted for {name}, with what is to do") if command.tasks else N_("Noted for {name}")
            unit.label(label, name=party.name)
            if command.person_id is not None:
                unit.get(Party, command.person_id)
            note = unit.save(Note, None, command, party_id=party.id, at=unit.now, author=unit.actor)
            for task in command.tasks:
                unit.save(Task, None, task, party_id=party.id, note_id=note.id, author=unit.actor)
            return note.id

    def edit_note(self, command: EditNote) -> None:
        """Correct a note. Raises ``UserError`` if it was deleted or changed meanwhile."""
        with self._store.write("") as unit:
            note = unit.save(Note, command.id, command)
            unit.label(N_("Note of {name} changed"), name=unit.get(Party, note.party_id).name)

    def pin_note(self, note_id: int, *, pinned: bool = True) -> None:
        """Pin or unpin a note on its party's record, unpinning any other note."""
        with self._store.write("") as unit:
            note = unit.get(Note, note_id)
            label = N_("Note of {name} pinned") if pinned else N_("Note of {name} unpinned")
            unit.label(label, name=unit.get(Party, note.party_id).name)
            for other in unit.session.scalars(select(Note).where(Note.party_id == note.party_id, Note.is_pinned)).all():
                other.is_pinned = False
            note.is_pinned = pinned

    def remove_note(self, note_id: int) -> None:
        """Delete a note and its e-mail files; tasks created from the note are kept."""
        with self._store.write("") as unit:
            note = unit.get(Note, note_id)
            unit.label(N_("Note of {name} removed"), name=unit.get(Party, note.party_id).name)
            for task in unit.session.scalars(select(Task).where(Task.note_id == note_id)).all():
                task.note_id = None
            for file in unit.session.scalars(select(PartyFile).where(PartyFile.note_id == note_id)).all():
                unit.delete(file)
            unit.session.flush()
            unit.delete(note)

    def save_task(self, command: SaveTask) -> int:
        """Add or update a task and return its id.

        Raises ``UserError`` if the party is missing or archived, or the task was changed meanwhile.
        """
        with self._store.write("") as unit:
            name = find_colleague(command.assignee, queries.load_colleagues(unit.session)) or command.assignee
            unit.label(N_("Task recorded") if name in ("", unit.actor) else N_("Task recorded for {name}"), name=name)
            if command.id is None:
                party_id = None if command.party_id is None else load_writable_party(unit, command.party_id).id
                old_progress, author = "", unit.actor
            else:  # an existing task never changes party
                old = unit.get(Task, command.id)
                party_id, old_progress, author = old.party_id, old.progress, old.author
            objective = _find_objective(unit, command.objective)
            if objective is None and command.objective:
                objective = unit.add(Objective(title=command.objective))
            objective_id = objective.id if objective else None
            task = unit.save(
                Task, command.id, command, assignee=name, party_id=party_id, author=author, objective_id=objective_id
            )
            if task.progress != old_progress:
                task.progress_on = self._today(unit)
            if command.state not in (None, task.state):
                task.is_started = command.state is TaskState.IN_PROGRESS
                task.is_dropped = command.state is TaskState.DROPPED
                task.done_at = unit.now if command.state in (TaskState.DONE, TaskState.DROPPED) else None
            return task.id

    def finish_task(self, task_id: int, *, done: bool = True) -> None:
        """Mark a task as done, or reopen it. A task already done keeps its completion time."""
        with self._store.write("") as unit:
            task = unit.get(Task, task_id)
            unit.label(N_("Done: {task}") if done else N_("To do again: {task}"), task=task.text)
            task.done_at, task.is_dropped = (task.done_at or unit.now) if done else None, False

    def remove_task(self, task_id: int) -> None:
        """Delete a task. Raises ``UserError`` if it does not exist, or if a grant funds it."""
        with self._store.write(N_("Task removed")) as unit:
            task = unit.get(Task, task_id)
            message = N_("“{name}” has subsidies or expenses: it is kept. Mark it as dropped instead.")
            unit.delete(task, while_used=UserError(message, name=task.text))

    def edit_objective(self, command: EditObjective) -> None:
        """Change an objective. Raises ``ValidationError`` if another one has the same title."""
        with self._store.write(N_("Objective “{title}” changed"), title=command.title) as unit:
            namesake = _find_objective(unit, command.title)
            if namesake is not None and namesake.id != command.id:
                raise ValidationError({"title": UserError(N_("Another objective already has this name."))})
            unit.save(Objective, command.id, command)

    def remove_objective(self, objective_id: int) -> None:
        """Delete an objective; its tasks are kept."""
        with self._store.write("") as unit:
            objective = unit.get(Objective, objective_id)
            unit.label(N_("Objective “{title}” removed"), title=objective.title)
            for task in unit.session.scalars(select(Task).filter_by(objective_id=objective_id)).all():
                task.objective_id = None
            unit.session.flush()
            unit.delete(objective)


def _find_objective(unit: WriteUnit, title: str) -> Objective | None:
    objectives = unit.session.scalars(select(Objective).order_by(Objective.id)).all() if title else ()
    return next((objective for objective in objectives if name_key(objective.title) == name_key(title)), None)
