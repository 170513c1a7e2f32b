"""Define the rows of event kinds and venues."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.features.events.rules import EventGroup, EventKind


@dataclass(frozen=True, slots=True, kw_only=True)
class EventKindRow:
    """Hold an event kind, under the name that the association gave it.

    ``id`` is the key from ``build_kind_key``; ``used_count`` is the number of events of this kind. ``kind_id`` is None
    for a built-in kind, and ``version`` is None for a kind that was never edited.
    """

    id: str
    version: int | None
    position: int
    name: str
    kind: EventKind
    kind_id: int | None
    family: EventGroup
    is_offered: bool
    used_count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class VenueRow:
    """Hold a venue, with the address from the latest event held there.

    ``capacity`` is the largest capacity of its events, or None if none was limited; ``used_count`` is their number.
    """

    name: str
    address: str
    postcode: str
    city: str
    capacity: int | None
    used_count: int
