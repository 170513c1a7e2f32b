"""Add and update tasks inside a unit of work, and react to the changes of members."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_list
from secretariat.core.name_comparison import is_named_in
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Contact, Membership, Party
from secretariat.features.members.queries.merges import resolve_merged_party_id
from secretariat.features.members.rules.members import State
from secretariat.features.tasks.commands import SaveTask
from secretariat.features.tasks.models import Note, PartyFile, Task


class ArchivedPartyError(UserError):
    """Raised when something is added to an archived party."""


def load_writable_party(unit: WriteUnit, party_id: int) -> Party:
    """Load a party to add to, or the party that it was merged into.

    Raises ``ArchivedPartyError`` if it is archived, and ``NotFoundError`` if it does not exist.
    """
    party = unit.get(Party, resolve_merged_party_id(unit.session, party_id))
    if party.is_archived:
        raise ArchivedPartyError(N_("“{name}” is archived. Unarchive it first."), name=party.name)
    return party


def add_tasks(unit: WriteUnit, party_id: int, tasks: Sequence[tuple[str, date | None]]) -> None:
    """Add tasks about a party, given as (text, due date), and assign them to the current user.

    Raises ``ValidationError`` if a task is invalid.
    """
    for text, due_on in tasks:
        checked = SaveTask(text=text, due_on=due_on, assignee=unit.actor)
        unit.add(
            Task(party_id=party_id, text=checked.text, due_on=due_on, assignee=checked.assignee, author=unit.actor)
        )


def flag_tasks_of_deceased(unit: WriteUnit, person_id: int) -> None:
    """Prefix the open tasks about a deceased person with a request to reconsider them.

    Covers the person's own tasks and those of their organisations that name them. No task is deleted: money may be owed
    to the heirs, or an answer to the organisation.
    """
    name = unit.get(Party, person_id).name
    prefix = _("To reconsider after the death:")
    firms = select(Contact.organisation_id).filter_by(person_id=person_id)
    open_tasks = select(Task).where(Task.done_at.is_(None), (Task.party_id == person_id) | Task.party_id.in_(firms))

    for task in unit.session.scalars(open_tasks).all():
        concerns_person = task.party_id == person_id or is_named_in(name, task.text)
        if concerns_person and not task.text.startswith(prefix) and task.id not in unit.find_changed_rows(Task, "text"):
            task.text = f"{prefix} {task.text}"
    unit.session.flush()


def flag_tasks_on_death(unit: WriteUnit) -> None:
    """Flag the open tasks of every member whose membership this unit of work marks as deceased."""
    if unit.kind != "do":
        return
    for id_, (before, after) in unit.find_changed_rows(Membership, "state").items():
        if before and after["state"] == State.DECEASED:
            flag_tasks_of_deceased(unit, unit.get(Membership, id_).party_id)


def build_notes_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice counting the notes, tasks and files deleted along with a party."""
    note_count = len(unit.find_deleted_rows(Note))
    task_count = len(unit.find_deleted_rows(Task))
    file_count = len(unit.find_deleted_rows(PartyFile))

    count_texts = []
    if note_count:
        count_texts.append(ngettext("{count} note", "{count} notes", note_count))
    if task_count:
        count_texts.append(ngettext("{count} task", "{count} tasks", task_count))
    if file_count:
        count_texts.append(ngettext("{count} file", "{count} files", file_count))

    if count_texts and unit.find_deleted_rows(Party):
        yield _("Deleted with the record: {things}.", things=format_list(count_texts))
