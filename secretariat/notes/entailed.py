"""What an action means for what was noted."""

from __future__ import annotations

from collections.abc import Iterator

from secretariat.base.formats import enumeration
from secretariat.base.i18n import _, ngettext
from secretariat.members.records import Membership, Party
from secretariat.members.rules import State
from secretariat.notes.records import Note, PartyFile, Task
from secretariat.store.units import WriteUnit


def follow_deaths(unit: WriteUnit) -> None:
    """However the death of a member is recorded, their tasks say so."""
    for id_, (before, after) in unit.changed(Membership, "state").items() if unit.kind == "do" else ():
        if before and after["state"] == State.DECEASED:
            from secretariat.notes.changes import mark_tasks_of_dead

            mark_tasks_of_dead(unit, unit.get(Membership, id_).party_id)


def notes_entailed(unit: WriteUnit) -> Iterator[str]:
    """The notes, tasks and files that are deleted with their record."""
    notes, tasks, files = (len(unit.deleted(kind)) for kind in (Note, Task, PartyFile))
    if (notes or tasks or files) and unit.deleted(Party):
        gone = (
            notes and ngettext("{count} note", "{count} notes", notes),
            tasks and ngettext("{count} task", "{count} tasks", tasks),
            files and ngettext("{count} file", "{count} files", files),
        )
        yield _("Deleted with the record: {things}.", things=enumeration([each for each in gone if each]))
