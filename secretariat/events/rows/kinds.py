"""What an event may be said to be, and where it may be held."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.events.rules import EventGroup, EventKind


@dataclass(frozen=True, slots=True, kw_only=True)
class KindRow:
    """A kind of event under the association's word; ``id`` is its ``kind_key``, ``used_count`` counts its events.

    ``kind_id`` is nothing for a delivered kind, ``version`` for one that was never changed.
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
class RoomRow:
    """A place where events are held, as the latest of them gave it.

    ``places`` is the most that one was given there, nothing when none was limited; ``used_count`` counts them.
    """

    name: str
    address: str
    postcode: str
    city: str
    places: int | None
    used_count: int
