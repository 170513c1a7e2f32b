"""The kinds of event that the association names, and the rooms that it uses."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.association.actions import Actions, reading
from secretariat.base.errors import Invalid, NotFound, Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.text import group_key
from secretariat.events.commands.kinds import SaveKind
from secretariat.events.reads import kinds as reads
from secretariat.events.records import Event, NamedKind
from secretariat.events.rows.kinds import RoomRow
from secretariat.events.rules import EventKind, group_of
from secretariat.events.rules.kinds import PLAIN_KINDS, kind_key, own_id
from secretariat.store.units import WriteUnit


class KindInUse(Refusal):
    """Events are of this kind, or the program came with it: it is no longer offered, not removed."""


class KindActions(Actions):
    """Kinds and rooms."""

    kinds = reading(reads.kinds)

    def rooms(self) -> tuple[RoomRow, ...]:
        """Where events are held, the most used first."""
        with self._store.read() as unit:
            return reads.rooms(unit.session, now=self._store.clock.now())

    def save_kind(self, command: SaveKind) -> str:
        """Add, rename or put away a kind of event; its key. Its events follow. Raises ``Invalid`` for a name in use."""
        with self._store.write(N_("Kind of event “{name}” recorded"), name=command.name) as unit:
            known = reads.kinds(unit.session)
            if command.key not in (None, *(each.id for each in known)):
                raise NotFound(N_("This record no longer exists: it was deleted elsewhere."))
            if any(each.id != command.key and group_key(each.name) == group_key(command.name) for each in known):
                taken = N_("There is already a kind of event named “{name}”: choose another name.")
                raise Invalid({"name": Refusal(taken, name=command.name)})
            kind_id = None if command.key is None else own_id(command.key)
            if command.key is not None and kind_id is None:
                _rename_delivered(unit, EventKind(command.key), command)
                return command.key
            row = unit.save(NamedKind, kind_id, command)
            for event in unit.session.scalars(select(Event).where(Event.kind_id == row.id)):
                event.kind = PLAIN_KINDS[row.family]
            return kind_key(PLAIN_KINDS[row.family], row.id)

    def remove_kind(self, key: str) -> None:
        """Remove a kind of the association that no event has. Raises :class:`KindInUse`."""
        with self._store.write("") as unit:
            kind_id = own_id(key)
            if kind_id is None:
                raise KindInUse(N_("This kind comes with the program: untick “offered” to see it no more."))
            row = unit.get(NamedKind, kind_id)
            unit.label(N_("Kind of event “{name}” removed"), name=row.name)
            used = N_("Events are of the kind “{name}”: untick “offered” to give it to no other.")
            unit.delete(row, while_used=KindInUse(used, name=row.name))


def _rename_delivered(unit: WriteUnit, kind: EventKind, command: SaveKind) -> None:
    row_id = unit.session.scalar(select(NamedKind.id).where(NamedKind.delivered == kind))
    name = "" if command.name == _(kind.label) else command.name  # the delivered word follows the language
    unit.save(NamedKind, row_id, command, name=name, delivered=kind, family=group_of(kind))


def plain_kind(unit: WriteUnit, kind: EventKind, kind_id: int | None) -> EventKind:
    """What an event of a kind is to the program. Raises ``NotFound``."""
    return kind if kind_id is None else PLAIN_KINDS[unit.get(NamedKind, kind_id).family]
