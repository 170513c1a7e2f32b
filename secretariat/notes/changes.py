"""What every addition to a record begins with."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from sqlalchemy import select

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.text import is_named_in
from secretariat.members.reads import survivor
from secretariat.members.records import Contact, Party
from secretariat.notes.commands import SaveTask
from secretariat.notes.records import Task
from secretariat.store.units import WriteUnit


class Archived(Refusal):
    """Nothing is added to a record that was put away."""


def open_record(unit: WriteUnit, party_id: int) -> Party:
    """The party that something is added to, or the one that absorbed it. Raises ``NotFound``, ``Archived``."""
    party = unit.get(Party, survivor(unit.session, party_id))
    if party.is_archived:
        raise Archived(N_("“{name}” is archived: bring the record back first."), name=party.name)
    return party


def add_tasks(unit: WriteUnit, party_id: int, tasks: Sequence[tuple[str, date | None]]) -> None:
    """Give who is acting things to do for a party, each with its day if it has one. Raises ``Invalid``."""
    for text, due_on in tasks:
        _add_task(unit, SaveTask(party_id=party_id, text=text, due_on=due_on, assignee=unit.actor))


def mark_tasks_of_dead(unit: WriteUnit, person_id: int) -> None:
    """What is left to do on a person's record, or names them on that of their firm, says that they died.

    None is dropped: money may be owed to the heirs, and an answer to the firm.
    """
    name, mark = unit.get(Party, person_id).name, _("To reconsider after the death:")
    firms = select(Contact.organisation_id).filter_by(person_id=person_id)
    near = select(Task).where(Task.done_at.is_(None), (Task.party_id == person_id) | Task.party_id.in_(firms))
    for task in unit.session.scalars(near).all():
        is_theirs = task.party_id == person_id or is_named_in(name, task.text)
        if is_theirs and not task.text.startswith(mark) and task.id not in unit.changed(Task, "text"):
            task.text = f"{mark} {task.text}"
    unit.session.flush()


def _add_task(unit: WriteUnit, command: SaveTask) -> None:
    unit.save(Task, None, command, author=unit.actor)
