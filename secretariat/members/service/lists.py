"""Actions on saved lists."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.association.actions import Actions
from secretariat.base.errors import Invalid
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_
from secretariat.base.text import fold
from secretariat.members.commands import SaveList
from secretariat.members.records import SavedList
from secretariat.members.rows import SavedListRow
from secretariat.members.rules.criteria import Criterion, Relation
from secretariat.members.rules.refusals import NameTaken


class ListActions(Actions):
    """Keeps questions about the members under their names, for every seat."""

    def saved_lists(self) -> tuple[SavedListRow, ...]:
        """Every saved list, by name."""
        with self._store.read() as unit:
            rows = sorted(unit.session.scalars(select(SavedList)), key=lambda row: fold(row.name))
            return tuple(
                made_from(
                    SavedListRow,
                    row,
                    criteria=tuple(Criterion(field, Relation(test), value) for field, test, value in row.criteria),
                )
                for row in rows
            )

    def save_list(self, command: SaveList) -> int:
        """Add or change a list; its id. Raises ``Invalid`` for a name that another has, ``StaleRecord``."""
        with self._store.write(N_("List “{name}” saved"), name=command.name) as unit:
            others = (row for row in unit.session.query(SavedList) if row.id != command.id)
            if any(fold(row.name) == fold(command.name) for row in others):
                said = N_("“{name}” exists already. Choose another name.")
                raise Invalid({"name": NameTaken(said, name=command.name)})
            return unit.save(SavedList, command.id, command, criteria=[[*each] for each in command.criteria]).id

    def remove_saved_list(self, list_id: int) -> None:
        """Forget a list; no member is touched."""
        with self._store.write("") as unit:
            row = unit.load(SavedList, list_id)
            unit.label(N_("List “{name}” removed"), name=row.name)
            unit.delete(row)
