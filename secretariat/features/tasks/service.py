"""Provide the service that edits tasks, objectives, notes and attached files."""

from __future__ import annotations

from collections.abc import Sequence
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.file_names import guess_media_type
from secretariat.core.i18n import N_, _
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import name_key
from secretariat.db.attachments import (
    check_attachment_file_size,
    load_attachment_content,
    store_attachment,
)
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.paper_files import read_paper_file
from secretariat.features.members.models import Party
from secretariat.features.members.queries.contacts import load_contacts
from secretariat.features.tasks import queries
from secretariat.features.tasks.commands import AddNote, EditNote, EditObjective, SaveTask
from secretariat.features.tasks.models import Note, Objective, PartyFile, Task
from secretariat.features.tasks.mutations import load_writable_party
from secretariat.features.tasks.rules.tasks import MAX_NOTE_LENGTH, NoteKind, TaskState, find_colleague

if TYPE_CHECKING:
    from secretariat.formats.eml_reader import ParsedEmail

MAX_FILES_AT_ONCE = 30
_FIRST_YEAR = 1990  # an e-mail dated before this year is treated as undated


class FileAlreadyAttachedError(UserError):
    """Raised when the party already has a file with the same content."""


class _ReadFile(NamedTuple):
    name: str
    content: bytes
    email: ParsedEmail | None


class PartyFileActions(BaseService):
    """Attach, read and remove the files of parties."""

    def attach_files(self, party_id: int, paths: Sequence[Path], progress: Progress | None = None) -> list[int]:
        """Attach files to a party atomically, skipping duplicates, and return the new ids.

        A saved e-mail (.eml) also becomes a note, with its attachments as files. Sizes are checked before anything is
        read, and reading can be cancelled through ``progress``.
        Raises ``FileAlreadyAttachedError`` if no file is new, ``ArchivedPartyError``, ``UserError`` for too many or too
        large files, and ``InfrastructureError`` for an unreadable file.
        """
        from secretariat.formats.eml_reader import read_email

        if len(paths) > MAX_FILES_AT_ONCE:
            raise UserError(
                N_("You dropped {count} files. Drop at most {most} at a time."),
                count=len(paths),
                most=MAX_FILES_AT_ONCE,
            )
        for path in paths:
            check_attachment_file_size(path)

        files_by_digest = {}
        for path in paths:
            content = read_paper_file(path, progress)
            is_email = path.suffix.casefold() == ".eml"
            email = read_email(content, longest=MAX_NOTE_LENGTH, progress=progress) if is_email else None
            files_by_digest[sha256(content).hexdigest()] = _ReadFile(path.name, content, email)

        with self._store.write() as unit:
            party = load_writable_party(unit, party_id)
            existing_digests = set(unit.session.scalars(select(PartyFile.digest).where(PartyFile.party_id == party.id)))
            new_files = [file for digest, file in files_by_digest.items() if digest not in existing_digests]
            if paths and not new_files:
                raise FileAlreadyAttachedError(
                    N_("“{file}” is already attached to the record of {name}."), file=paths[0].name, name=party.name
                )

            ids = []
            for name, content, email in new_files:
                note_id = None if email is None else self._add_email_note(unit, party, email)
                ids.append(_add_party_file(unit, party, note_id, name, content))
                if email:
                    for attachment_name, attachment_content in email.files:
                        _add_party_file(unit, party, note_id, attachment_name, attachment_content)

            if len(new_files) == 1:
                unit.label(N_("“{file}” attached to the record of {name}"), file=new_files[0].name, name=party.name)
            else:
                unit.label(N_("{count} files attached to the record of {name}"), count=len(new_files), name=party.name)
            return ids

    def _add_email_note(self, unit: WriteUnit, party: Party, email: ParsedEmail) -> int:
        """Add a note dated when the e-mail was sent, and return its id.

        A sender who is not a contact of the party is named above the text.
        """
        party_contacts = load_contacts(unit.session, self._today(unit), organisation_ids=[party.id])
        address = email.address.casefold()
        person_id = next(
            (contact.person_id for contact in party_contacts if address and contact.email.casefold() == address), None
        )

        sender = f"{email.sender} <{email.address}>" if email.sender else email.address
        text = email.text if person_id else "\n\n".join((_("Written by {sender}", sender=sender), email.text))
        sent_at = min(email.at, unit.now) if email.at and email.at.year >= _FIRST_YEAR else unit.now

        return unit.add(
            Note(
                party_id=party.id,
                person_id=person_id,
                kind=NoteKind.EMAIL,
                at=sent_at,
                author=unit.actor,
                subject=email.subject,
                text=text,
            )
        ).id

    def file_content(self, file_id: int) -> bytes:
        """Return the content of an attached file. Raises ``UserError`` if it does not exist."""
        with self._store.read() as unit:
            return load_attachment_content(unit.session, unit.get(PartyFile, file_id).digest)

    def remove_file(self, file_id: int) -> None:
        """Detach a file from its party; the content stays in the database for undo.

        Raises ``NotFoundError`` if the file is gone.
        """
        with self._store.write() as unit:
            file = unit.get(PartyFile, file_id)
            unit.label(N_("“{file}” removed from the record"), file=file.name)
            unit.delete(file)


def _add_party_file(unit: WriteUnit, party: Party, note_id: int | None, name: str, content: bytes) -> int:
    digest = store_attachment(unit.session, content, file_name=name, media_type=guess_media_type(name))
    return unit.add(
        PartyFile(party_id=party.id, note_id=note_id, digest=digest, name=name, added_at=unit.now, author=unit.actor)
    ).id


class TasksService(PartyFileActions):
    """Manage notes about members, tasks and attached files."""

    notes_of = query_method(queries.load_party_notes)
    tasks = query_method(queries.load_tasks)
    objectives = query_method(queries.load_objectives)
    colleagues = query_method(queries.load_colleagues)

    def add_note(self, command: AddNote) -> int:
        """Add a note dated now, with its tasks, and return its id.

        Raises ``UserError`` if the party is missing or archived.
        """
        with self._store.write() as unit:
            party = load_writable_party(unit, command.party_id)
            label = N_("Note and task saved for {name}") if command.tasks else N_("Note saved for {name}")
            unit.label(label, name=party.name)

            if command.person_id is not None:
                unit.get(Party, command.person_id)  # raises if the person is gone
            note = unit.save(Note, None, command, party_id=party.id, at=unit.now, author=unit.actor, skipped=("tasks",))
            for task in command.tasks:
                unit.save(
                    Task,
                    None,
                    task,
                    party_id=party.id,
                    note_id=note.id,
                    author=unit.actor,
                    skipped=("objective", "state"),
                )
            return note.id

    def edit_note(self, command: EditNote) -> None:
        """Correct a note. Raises ``UserError`` if it was deleted or changed meanwhile."""
        with self._store.write() as unit:
            note = unit.save(Note, command.id, command)
            unit.label(N_("Note of {name} changed"), name=unit.get(Party, note.party_id).name)

    def pin_note(self, note_id: int, *, pinned: bool = True) -> None:
        """Pin or unpin a note on its party's record, unpinning any other note.

        Raises ``NotFoundError`` if the note is gone.
        """
        with self._store.write() as unit:
            note = unit.get(Note, note_id)
            label = N_("Note of {name} pinned") if pinned else N_("Note of {name} unpinned")
            unit.label(label, name=unit.get(Party, note.party_id).name)
            for other in unit.session.scalars(select(Note).where(Note.party_id == note.party_id, Note.is_pinned)).all():
                other.is_pinned = False
            note.is_pinned = pinned

    def remove_note(self, note_id: int) -> None:
        """Delete a note and its e-mail files; tasks created from the note are kept.

        Raises ``NotFoundError`` if the note is gone.
        """
        with self._store.write() as unit:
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
        with self._store.write() as unit:
            name = find_colleague(command.assignee, queries.load_colleagues(unit.session)) or command.assignee
            unit.label(N_("Task recorded") if name in ("", unit.actor) else N_("Task recorded for {name}"), name=name)

            if command.id is None:
                party_id = None if command.party_id is None else load_writable_party(unit, command.party_id).id
                old_progress = ""
                author = unit.actor
            else:  # an existing task never changes party
                old = unit.get(Task, command.id)
                party_id = old.party_id
                old_progress = old.progress
                author = old.author

            objective = _find_objective(unit, command.objective)
            if objective is None and command.objective:
                objective = unit.add(Objective(title=command.objective))
            objective_id = objective.id if objective else None
            task = unit.save(
                Task,
                command.id,
                command,
                assignee=name,
                party_id=party_id,
                author=author,
                objective_id=objective_id,
                skipped=("objective", "state"),
            )

            if task.progress != old_progress:
                task.progress_on = self._today(unit)
            if command.state not in (None, task.state):
                task.is_started = command.state is TaskState.IN_PROGRESS
                task.is_dropped = command.state is TaskState.DROPPED
                task.done_at = unit.now if command.state in (TaskState.DONE, TaskState.DROPPED) else None
            return task.id

    def finish_task(self, task_id: int, *, done: bool = True) -> None:
        """Mark a task as done, or reopen it. A task already done keeps its completion time.

        Raises ``NotFoundError`` if the task is gone.
        """
        with self._store.write() as unit:
            task = unit.get(Task, task_id)
            unit.label(N_("Done: {task}") if done else N_("To do again: {task}"), task=task.text)
            task.done_at = (task.done_at or unit.now) if done else None
            task.is_dropped = False

    def remove_task(self, task_id: int) -> None:
        """Delete a task. Raises ``NotFoundError`` if it is gone."""
        with self._store.write(N_("Task removed")) as unit:
            unit.delete(unit.get(Task, task_id))

    def edit_objective(self, command: EditObjective) -> None:
        """Change an objective. Raises ``ValidationError`` if another one has the same title."""
        with self._store.write(N_("Objective “{title}” changed"), title=command.title) as unit:
            namesake = _find_objective(unit, command.title)
            if namesake is not None and namesake.id != command.id:
                raise ValidationError({"title": UserError(N_("Another objective already has this name."))})
            unit.save(Objective, command.id, command)

    def remove_objective(self, objective_id: int) -> None:
        """Delete an objective; its tasks are kept. Raises ``NotFoundError`` if it is gone."""
        with self._store.write() as unit:
            objective = unit.get(Objective, objective_id)
            unit.label(N_("Objective “{title}” removed"), title=objective.title)
            for task in unit.session.scalars(select(Task).filter_by(objective_id=objective_id)).all():
                task.objective_id = None
            unit.session.flush()
            unit.delete(objective)


def _find_objective(unit: WriteUnit, title: str) -> Objective | None:
    objectives = unit.session.scalars(select(Objective).order_by(Objective.id)).all() if title else ()
    return next((objective for objective in objectives if name_key(objective.title) == name_key(title)), None)
