"""Actions on what members are sorted by: categories, colleges, domains of competence."""

from __future__ import annotations

from fractions import Fraction

from secretariat.association.actions import Actions
from secretariat.base.i18n import N_
from secretariat.base.text import fold
from secretariat.members.commands import SaveCategory, SaveCollege
from secretariat.members.records import Category, College
from secretariat.members.rules.refusals import NameTaken, WeightsExceed
from secretariat.members.service.removal import refuse_if_used
from secretariat.store.units import WriteUnit


class GroupActions(Actions):
    """Adds, changes and removes categories, colleges and domains."""

    def save_category(self, command: SaveCategory) -> int:
        """Add or change a category; its id. Raises ``NameTaken``."""
        with self._store.write(N_("Category {name} recorded"), name=command.name) as unit:
            _refuse_name(unit, Category, command.name, command.id)
            return unit.save(Category, command.id, command).id

    def remove_category(self, category_id: int) -> None:
        """Remove a category that nobody is in. Raises ``InUse``."""
        with self._store.write("") as unit:
            row = unit.load(Category, category_id)
            unit.label(N_("Category {name} removed"), name=row.name)
            refuse_if_used(unit, Category, row.id, row.name)
            unit.delete(row)

    def save_college(self, command: SaveCollege) -> int:
        """Add or change a college; its id. Raises ``NameTaken``."""
        with self._store.write(N_("College {name} recorded"), name=command.name) as unit:
            _refuse_name(unit, College, command.name, command.id)
            _refuse_weights(unit, command)
            return unit.save(College, command.id, command).id

    def remove_college(self, college_id: int) -> None:
        """Remove a college that nobody is in. Raises ``InUse``."""
        with self._store.write("") as unit:
            row = unit.load(College, college_id)
            unit.label(N_("College {name} removed"), name=row.name)
            refuse_if_used(unit, College, row.id, row.name)
            unit.delete(row)


def _refuse_weights(unit: WriteUnit, command: SaveCollege) -> None:
    """The colleges share one whole; less than it is said on screen while they are typed one after the other."""
    if not command.weight:
        return
    others = unit.session.query(College.weight).filter(College.id != (command.id or 0), College.weight != "")
    total = sum((Fraction(weight) for (weight,) in others), Fraction(command.weight))
    if total > 1:
        raise WeightsExceed(
            N_("The weights of the colleges would make {total}, more than the whole: lower another one first."),
            total=total,
        )


def _refuse_name(unit: WriteUnit, kind: type[Category] | type[College], name: str, except_id: int | None) -> None:
    for row_id, known in unit.session.query(kind.id, kind.name):
        if row_id != except_id and fold(known) == fold(name):
            raise NameTaken(N_("“{name}” exists already. Choose another name."), name=name)
