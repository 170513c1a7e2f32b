"""Define the commit hooks for notes, tasks and files."""

from __future__ import annotations

from collections.abc import Iterator

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.rules import State
from secretariat.features.tasks.models import Note, PartyFile, Task


def flag_tasks_on_death(unit: WriteUnit) -> None:
    """Flag the open tasks of every member whose membership this unit of work marks as deceased."""
    for id_, (before, after) in unit.find_changed_rows(Membership, "state").items() if unit.kind == "do" else ():
        if before and after["state"] == State.DECEASED:
            from secretariat.features.tasks.task_mutations import flag_tasks_of_deceased

            flag_tasks_of_deceased(unit, unit.get(Membership, id_).party_id)


def build_notes_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice counting the notes, tasks and files deleted along with a party."""
    notes, tasks, files = (len(unit.find_deleted_rows(kind)) for kind in (Note, Task, PartyFile))
    if (notes or tasks or files) and unit.find_deleted_rows(Party):
        count_texts = (
            notes and ngettext("{count} note", "{count} notes", notes),
            tasks and ngettext("{count} task", "{count} tasks", tasks),
            files and ngettext("{count} file", "{count} files", files),
        )
        yield _(
            "Deleted with the record: {things}.",
            things=format_list([count_text for count_text in count_texts if count_text]),
        )
