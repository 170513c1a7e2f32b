"""Manage the association's event kinds and list its venues."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.core.errors import NotFoundError, UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.text_normalization import group_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.events.commands.event_kinds import SaveEventKind
from secretariat.features.events.models import CustomEventKind, Event
from secretariat.features.events.queries import kinds_and_venues as queries
from secretariat.features.events.rows.kinds_and_venues import VenueRow
from secretariat.features.events.rules import EventKind, get_event_group
from secretariat.features.events.rules.kind_keys_and_labels import (
    DEFAULT_KIND_BY_GROUP,
    build_kind_key,
    parse_custom_kind_id,
)


class EventKindInUseError(UserError):
    """Raised when removing an event kind that is built in or in use; it can only be hidden."""


class EventKindActions(BaseService):
    """Provide the methods of the events service for event kinds and venues."""

    kinds = query_method(queries.load_event_kinds)

    def venues(self) -> tuple[VenueRow, ...]:
        """Return the venues of events, most used first."""
        with self._store.read() as unit:
            return queries.load_venues(unit.session, now=self._store.clock.now())

    def save_kind(self, command: SaveEventKind) -> str:
        """Add, rename or hide an event kind, update its events and return its key.

        Raises ``ValidationError`` if the name is in use.
        """
        with self._store.write(N_("Kind of event “{name}” recorded"), name=command.name) as unit:
            kinds = queries.load_event_kinds(unit.session)
            if command.key not in (None, *(kind.id for kind in kinds)):
                raise NotFoundError(N_("This record no longer exists: it was deleted elsewhere."))
            if any(kind.id != command.key and group_key(kind.name) == group_key(command.name) for kind in kinds):
                message = N_("There is already a kind of event named “{name}”: choose another name.")
                raise ValidationError({"name": UserError(message, name=command.name)})
            kind_id = None if command.key is None else parse_custom_kind_id(command.key)
            if command.key is not None and kind_id is None:
                _save_built_in_kind(unit, EventKind(command.key), command)
                return command.key
            row = unit.save(CustomEventKind, kind_id, command)
            for event in unit.session.scalars(select(Event).where(Event.kind_id == row.id)):
                event.kind = DEFAULT_KIND_BY_GROUP[row.family]
            return build_kind_key(DEFAULT_KIND_BY_GROUP[row.family], row.id)

    def remove_kind(self, key: str) -> None:
        """Remove an unused custom event kind. Raises ``EventKindInUseError`` for any other kind."""
        with self._store.write("") as unit:
            kind_id = parse_custom_kind_id(key)
            if kind_id is None:
                raise EventKindInUseError(N_("This kind comes with the program: untick “offered” to see it no more."))
            row = unit.get(CustomEventKind, kind_id)
            unit.label(N_("Kind of event “{name}” removed"), name=row.name)
            message = N_("Events are of the kind “{name}”: untick “offered” to give it to no other.")
            unit.delete(row, while_used=EventKindInUseError(message, name=row.name))


def _save_built_in_kind(unit: WriteUnit, kind: EventKind, command: SaveEventKind) -> None:
    row_id = unit.session.scalar(select(CustomEventKind.id).where(CustomEventKind.delivered == kind))
    # an empty name keeps the translated default
    name = "" if command.name == _(kind.label) else command.name
    unit.save(CustomEventKind, row_id, command, name=name, delivered=kind, family=get_event_group(kind))


def resolve_built_in_kind(unit: WriteUnit, kind: EventKind, kind_id: int | None) -> EventKind:
    """Return ``kind``, or the built-in kind for the family of a custom one. Raises ``NotFoundError``."""
    return kind if kind_id is None else DEFAULT_KIND_BY_GROUP[unit.get(CustomEventKind, kind_id).family]
