"""Manage member categories, voting colleges, custom fields and saved lists."""

from __future__ import annotations

from contextlib import suppress
from datetime import date
from fractions import Fraction

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import normalize
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.members.commands import SaveCategory, SaveCollege, SaveCustomField, SaveList
from secretariat.features.members.importing.importable_fields import BY_KEY
from secretariat.features.members.models import Category, College, CustomField, Party, SavedList
from secretariat.features.members.queries import custom_fields as queries
from secretariat.features.members.rows import SavedListRow
from secretariat.features.members.rules.errors import CollegeWeightsExceededError, NameTakenError
from secretariat.features.members.rules.extra_fields import PROGRAM_FIELDS, ExtraField, format_extra_value
from secretariat.features.members.rules.filter_criteria import Criterion, CriterionOperator
from secretariat.features.members.service.deletion import check_row_unreferenced


class CategoryAndCollegeActions(BaseService):
    """Add, change and remove categories and colleges."""

    def save_category(self, command: SaveCategory) -> int:
        """Add or change a category and return its id. Raises ``NameTakenError``."""
        with self._store.write(N_("Category {name} recorded"), name=command.name) as unit:
            _check_name_free(unit, Category, command.name, command.id)
            return unit.save(Category, command.id, command).id

    def remove_category(self, category_id: int) -> None:
        """Remove an unused category. Raises ``InUseError`` if it is in use."""
        with self._store.write("") as unit:
            row = unit.load(Category, category_id)
            unit.label(N_("Category {name} removed"), name=row.name)
            check_row_unreferenced(unit, Category, row.id, row.name)
            unit.delete(row)

    def save_college(self, command: SaveCollege) -> int:
        """Add or change a college and return its id. Raises ``NameTakenError`` or ``CollegeWeightsExceededError``."""
        with self._store.write(N_("College {name} recorded"), name=command.name) as unit:
            _check_name_free(unit, College, command.name, command.id)
            _check_weights(unit, command)
            return unit.save(College, command.id, command).id

    def remove_college(self, college_id: int) -> None:
        """Remove an unused college. Raises ``InUseError`` if it is in use."""
        with self._store.write("") as unit:
            row = unit.load(College, college_id)
            unit.label(N_("College {name} removed"), name=row.name)
            check_row_unreferenced(unit, College, row.id, row.name)
            unit.delete(row)


def _check_weights(unit: WriteUnit, command: SaveCollege) -> None:
    """Raise ``CollegeWeightsExceededError`` if the weights would add up to more than 1.

    A smaller total is only reported on screen, because colleges are entered one by one.
    """
    if not command.weight:
        return
    others = unit.session.query(College.weight).filter(College.id != (command.id or 0), College.weight != "")
    total = sum((Fraction(weight) for (weight,) in others), Fraction(command.weight))
    if total > 1:
        raise CollegeWeightsExceededError(
            N_("The college weights would total {total}, which is over 100 %. Lower another weight first."),
            total=total,
        )


def _check_name_free(unit: WriteUnit, kind: type[Category] | type[College], name: str, except_id: int | None) -> None:
    for row_id, existing_name in unit.session.query(kind.id, kind.name):
        if row_id != except_id and normalize(existing_name) == normalize(name):
            raise NameTakenError(N_("“{name}” exists already. Choose another name."), name=name)


class CustomFieldActions(BaseService):
    """Add, change and remove custom fields, converting stored values when a name or type changes."""

    custom_fields = query_method(queries.load_custom_fields)
    extra_fields = query_method(queries.load_extra_fields)

    def save_custom_field(self, command: SaveCustomField) -> int:
        """Add or change a custom field and return its id. Raises ``NameTakenError``.

        Existing values follow its new name and are parsed as its new type.
        """
        with self._store.write(N_("Field {name} recorded"), name=command.name) as unit:
            _check_field_name_free(unit, command)
            old_name = command.name if command.id is None else unit.get(CustomField, command.id).name
            row = unit.save(CustomField, command.id, command, choices=list(command.choices))
            field = copy_fields(ExtraField, command)
            _convert_values(unit, old_name, field, self._today(unit))
            for saved in unit.session.query(SavedList):
                saved.criteria = [
                    [f"extra.{field.name}" if key == f"extra.{old_name}" else key, *rest]
                    for key, *rest in saved.criteria
                ]
            return row.id

    def remove_custom_field(self, field_id: int) -> None:
        """Remove a custom field and its values."""
        with self._store.write("") as unit:
            row = unit.load(CustomField, field_id)
            unit.label(N_("Field {name} removed"), name=row.name)
            for party in unit.session.query(Party).filter(Party.extra != {}):
                if row.name in party.extra:
                    party.extra = {name: value for name, value in party.extra.items() if name != row.name}
            unit.delete(row)


def _convert_values(unit: WriteUnit, old_name: str, field: ExtraField, today: date) -> None:
    """Move a field's values to its new name and parse them as its new type, keeping unparsable ones as is."""
    for party in unit.session.query(Party).filter(Party.extra != {}):
        stored_name = next(
            (name for name in party.extra if normalize(name) in (normalize(old_name), normalize(field.name))), None
        )
        if stored_name is None:
            continue
        value = party.extra[stored_name]
        with suppress(UserError):
            value = field.parse(value if isinstance(value, str) else format_extra_value(value), today)
        party.extra = {name: other_value for name, other_value in party.extra.items() if name != stored_name} | {
            field.name: value
        }


def _check_field_name_free(unit: WriteUnit, command: SaveCustomField) -> None:
    """Raise ``NameTakenError`` if any field has the name, which would be ambiguous in lists and re-imports."""
    taken = {normalize(row.name) for row in unit.session.query(CustomField) if row.id != command.id}
    taken |= {normalize(text) for field in PROGRAM_FIELDS for text in (field.name, field.title)}
    taken |= {normalize(field.label) for field in BY_KEY.values()}
    # An import may have created a field with the name of a built-in one; it can keep that name.
    is_unchanged = command.id is not None and unit.get(CustomField, command.id).name == command.name
    if normalize(command.name) in taken and not is_unchanged:
        raise NameTakenError(N_("“{name}” exists already. Choose another name."), name=command.name)


class SavedListServiceMixin(BaseService):
    """Store named member filters, shared by all workstations."""

    def saved_lists(self) -> tuple[SavedListRow, ...]:
        """Return all saved member lists, sorted by name."""
        with self._store.read() as unit:
            rows = sorted(unit.session.scalars(select(SavedList)), key=lambda row: normalize(row.name))
            return tuple(
                copy_fields(
                    SavedListRow,
                    row,
                    criteria=tuple(
                        Criterion(field, CriterionOperator(test), value) for field, test, value in row.criteria
                    ),
                )
                for row in rows
            )

    def save_list(self, command: SaveList) -> int:
        """Add or change a saved list and return its id.

        Raises ``ValidationError`` if the name is taken, or ``UserError`` if the list changed meanwhile.
        """
        with self._store.write(N_("List “{name}” saved"), name=command.name) as unit:
            others = (row for row in unit.session.query(SavedList) if row.id != command.id)
            if any(normalize(row.name) == normalize(command.name) for row in others):
                message = N_("“{name}” exists already. Choose another name.")
                raise ValidationError({"name": NameTakenError(message, name=command.name)})
            return unit.save(
                SavedList, command.id, command, criteria=[[*criterion] for criterion in command.criteria]
            ).id

    def remove_saved_list(self, list_id: int) -> None:
        """Delete a saved list without changing any member."""
        with self._store.write("") as unit:
            row = unit.load(SavedList, list_id)
            unit.label(N_("List “{name}” removed"), name=row.name)
            unit.delete(row)
