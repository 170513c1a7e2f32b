"""A place as it is known outside of its event."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.events.rules.tickets import Money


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
