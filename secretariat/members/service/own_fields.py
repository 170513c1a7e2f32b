"""Actions on the fields that the association adds to those of its members."""

from __future__ import annotations

from contextlib import suppress
from datetime import date

from secretariat.association.actions import Actions, reading
from secretariat.base.errors import Refusal
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_
from secretariat.base.text import fold
from secretariat.members.commands import SaveOwnField
from secretariat.members.reads import own_fields as reads
from secretariat.members.records import OwnField, Party, SavedList
from secretariat.members.rules.extra import PROGRAM_FIELDS, ExtraField, extra_text
from secretariat.members.rules.refusals import NameTaken
from secretariat.members.transfer.fields import BY_KEY
from secretariat.store.units import WriteUnit


class OwnFieldActions(Actions):
    """Adds, changes and removes fields; what the records hold follows their names and kinds."""

    own_fields = reading(reads.own_fields)
    extra_fields = reading(reads.extra_fields)

    def save_own_field(self, command: SaveOwnField) -> int:
        """Add or change a field; its id. What lists brought under its name is read by it. Raises ``NameTaken``."""
        with self._store.write(N_("Field {name} recorded"), name=command.name) as unit:
            _refuse_name(unit, command)
            before = command.name if command.id is None else unit.get(OwnField, command.id).name
            row = unit.save(OwnField, command.id, command, choices=list(command.choices))
            field = made_from(ExtraField, command)
            _read_again(unit, before, field, self._today(unit))
            for saved in unit.session.query(SavedList):
                saved.criteria = [
                    [f"extra.{field.name}" if key == f"extra.{before}" else key, *rest] for key, *rest in saved.criteria
                ]
            return row.id

    def remove_own_field(self, field_id: int) -> None:
        """Offer a field no longer; what the records hold under its name stays among their notes."""
        with self._store.write("") as unit:
            row = unit.load(OwnField, field_id)
            unit.label(N_("Field {name} removed"), name=row.name)
            unit.delete(row)


def _read_again(unit: WriteUnit, before: str, field: ExtraField, today: date) -> None:
    """Put the values of a field under its new name, as what it holds now; what cannot be read stays as it is."""
    for party in unit.session.query(Party).filter(Party.extra != {}):
        held = next((name for name in party.extra if fold(name) in (fold(before), fold(field.name))), None)
        if held is None:
            continue
        value = party.extra[held]
        with suppress(Refusal):
            value = field.read(value if isinstance(value, str) else extra_text(value), today)
        party.extra = {name: each for name, each in party.extra.items() if name != held} | {field.name: value}


def _refuse_name(unit: WriteUnit, command: SaveOwnField) -> None:
    """Two fields of one name could not be told apart in a list, nor in a file that comes back."""
    taken = {fold(row.name) for row in unit.session.query(OwnField) if row.id != command.id}
    taken |= {fold(text) for each in PROGRAM_FIELDS for text in (each.name, each.title)}
    taken |= {fold(each.label) for each in BY_KEY.values()}
    if fold(command.name) in taken:
        raise NameTaken(N_("“{name}” exists already. Choose another name."), name=command.name)
