"""A place as it is known outside of its event."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.events.rules.tickets import ZERO, Money


@dataclass(frozen=True, slots=True, kw_only=True)
class PlaceRow:
    """``moneys`` holds each sum once; ``left`` is still to pay, or to give back when it is negative."""

    id: int
    name: str
    organisation_name: str
    party_ids: tuple[int, ...]
    event_id: int
    title: str
    held_on: date
    moneys: tuple[Money, ...]
    left: Decimal
    currency: str


def sums(places: Iterable[PlaceRow]) -> list[tuple[Money, list[PlaceRow]]]:
    """As who paid remembers it: what one firm gave for one event on one day by one means, or got back, is one sum."""
    found: defaultdict[object, list[tuple[Money, PlaceRow]]] = defaultdict(list)
    for place in places:
        payer = place.organisation_name or place.id
        for each in place.moneys:
            found[place.event_id, payer, each.on, each.method, each.amount > 0].append((each, place))
    return [
        (
            parts[0][0]._replace(amount=sum((each.amount for each, _place in parts), ZERO)),
            list({place.id: place for _each, place in parts}.values()),
        )
        for parts in found.values()
    ]
