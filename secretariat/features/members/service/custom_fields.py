"""Manage the association's own member fields."""

from __future__ import annotations

from contextlib import suppress
from datetime import date

from secretariat.core.errors import UserError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import normalize
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.members.commands import SaveCustomField
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.models import CustomField, Party, SavedList
from secretariat.features.members.queries import custom_fields as queries
from secretariat.features.members.rules.errors import NameTakenError
from secretariat.features.members.rules.extra_fields import PROGRAM_FIELDS, ExtraField, format_extra_value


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
