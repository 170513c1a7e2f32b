"""Notes and tasks: one method per action."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.association.actions import reading
from secretariat.base.i18n import N_
from secretariat.members.records import Party
from secretariat.notes import reads
from secretariat.notes.changes import open_record
from secretariat.notes.commands import AddNote, EditNote, SaveTask
from secretariat.notes.records import Note, PartyFile, Task
from secretariat.notes.rules import colleague_named
from secretariat.notes.service.files import FileActions


class NotesService(FileActions):
    """Keeps what was said with members, and what is left to do."""

    notes_of = reading(reads.notes_of)
    tasks = reading(reads.tasks)
    colleagues = reading(reads.colleagues)

    def add_note(self, command: AddNote) -> int:
        """Note something now, with the tasks that it speaks of; the note's id. Raises ``NotFound``, ``Archived``."""
        with self._store.write("") as unit:
            party = open_record(unit, command.party_id)
            said = N_("Noted for {name}, with what is to do") if command.tasks else N_("Noted for {name}")
            unit.label(said, name=party.name)
            if command.person_id is not None:
                unit.get(Party, command.person_id)
            note = unit.save(Note, None, command, party_id=party.id, at=unit.now, author=unit.actor)
            for task in command.tasks:
                unit.save(Task, None, task, party_id=party.id, note_id=note.id, author=unit.actor)
            return note.id

    def edit_note(self, command: EditNote) -> None:
        """Correct a note. Raises ``NotFound``, ``StaleRecord``."""
        with self._store.write("") as unit:
            note = unit.save(Note, command.id, command)
            unit.label(N_("Note of {name} changed"), name=unit.get(Party, note.party_id).name)

    def pin_note(self, note_id: int, *, pinned: bool = True) -> None:
        """Make a note the one that its record shows at once, in the place of any other; or no longer."""
        with self._store.write("") as unit:
            note = unit.get(Note, note_id)
            said = N_("Note of {name} pinned") if pinned else N_("Note of {name} unpinned")
            unit.label(said, name=unit.get(Party, note.party_id).name)
            for other in unit.session.scalars(select(Note).where(Note.party_id == note.party_id, Note.is_pinned)).all():
                other.is_pinned = False
            note.is_pinned = pinned

    def remove_note(self, note_id: int) -> None:
        """Remove a note, and an e-mail with its files; the tasks that it spoke of stay."""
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
        """Add or change a task; its id. Raises ``NotFound``, ``Archived``, ``StaleRecord``."""
        with self._store.write("") as unit:
            name = colleague_named(command.assignee, reads.colleagues(unit.session)) or command.assignee
            unit.label(N_("Task recorded") if name in ("", unit.actor) else N_("Task recorded for {name}"), name=name)
            if command.id is not None:  # it stays with its record
                party_id = unit.get(Task, command.id).party_id
                return unit.save(Task, command.id, command, assignee=name, party_id=party_id).id
            party_id = None if command.party_id is None else open_record(unit, command.party_id).id
            return unit.save(Task, None, command, assignee=name, party_id=party_id, author=unit.actor).id

    def finish_task(self, task_id: int, *, done: bool = True) -> None:
        """Tick a task, or open it again; one that is so already stays as it is. Raises ``NotFound``."""
        with self._store.write("") as unit:
            task = unit.get(Task, task_id)
            unit.label(N_("Done: {task}") if done else N_("To do again: {task}"), task=task.text)
            task.done_at = (task.done_at or unit.now) if done else None

    def remove_task(self, task_id: int) -> None:
        """Remove a task that need not be done. Raises ``NotFound``."""
        with self._store.write(N_("Task removed")) as unit:
            unit.delete(unit.get(Task, task_id))
