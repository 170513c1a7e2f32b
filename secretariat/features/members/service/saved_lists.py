"""Manage the saved lists of members."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.core.errors import ValidationError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import normalize
from secretariat.features.association.base_service import BaseService
from secretariat.features.members.commands import SaveList
from secretariat.features.members.models import SavedList
from secretariat.features.members.rows import SavedListRow
from secretariat.features.members.rules.errors import NameTakenError
from secretariat.features.members.rules.filter_criteria import Criterion, CriterionOperator


class SavedListActions(BaseService):
    """Store named member filters, shared by all workstations."""

    def saved_lists(self) -> tuple[SavedListRow, ...]:
        """Return all saved member lists, sorted by name."""
        with self._store.read() as unit:
            rows = sorted(unit.session.scalars(select(SavedList)), key=lambda row: normalize(row.name))
            return tuple(copy_fields(SavedListRow, row, criteria=_parse_criteria(row)) for row in rows)

    def save_list(self, command: SaveList) -> int:
        """Add or change a saved list and return its id.

        Raises ``ValidationError`` if the name is taken, or ``UserError`` if the list changed meanwhile.
        """
        with self._store.write(N_("List “{name}” saved"), name=command.name) as unit:
            others = (row for row in unit.session.query(SavedList) if row.id != command.id)
            if any(normalize(row.name) == normalize(command.name) for row in others):
                message = N_("“{name}” exists already. Choose another name.")
                raise ValidationError({"name": NameTakenError(message, name=command.name)})

            criteria = [list(criterion) for criterion in command.criteria]
            return unit.save(SavedList, command.id, command, criteria=criteria).id

    def remove_saved_list(self, list_id: int) -> None:
        """Delete a saved list without changing any member."""
        with self._store.write() as unit:
            row = unit.load(SavedList, list_id)
            unit.label(N_("List “{name}” removed"), name=row.name)
            unit.delete(row)


def _parse_criteria(row: SavedList) -> tuple[Criterion, ...]:
    return tuple(Criterion(field, CriterionOperator(test), value) for field, test, value in row.criteria)
