"""Load the venues at which events were held."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import (
    name_key,
    normalize,
)
from secretariat.features.events.models import Event
from secretariat.features.events.rows.events import (
    VenueRow,
)
from secretariat.features.events.rules.events import (
    EventMode,
    EventState,
)

_VENUE_HISTORY = timedelta(days=3 * 365)


def load_venues(session: Session, *, now: datetime) -> tuple[VenueRow, ...]:
    """Load the venues of future events and those of the last three years, most used first.

    Spelling variants are merged.
    """
    query = select(Event.place, Event.address, Event.postcode, Event.city, Event.capacity, Event.mode).where(
        Event.place != "",
        Event.mode != EventMode.REMOTE,
        Event.state != EventState.CANCELLED,
        Event.starts_at >= now - _VENUE_HISTORY,
    )

    venues: dict[tuple[str, str], VenueRow] = {}
    for name, address, postcode, city, capacity, mode in session.execute(query.order_by(Event.changed_at, Event.id)):
        key = name_key(name), name_key(city)
        venue = venues.get(key) or VenueRow(name=name, address="", postcode="", city=city, capacity=None, used_count=0)
        seated = capacity if mode is EventMode.ON_SITE else None  # remote participants need no seat
        venues[key] = replace(
            venue,
            name=name,
            address=address or venue.address,
            postcode=postcode or venue.postcode,
            capacity=max(filter(None, (seated, venue.capacity)), default=None),
            used_count=venue.used_count + 1,
        )

    return tuple(sorted(venues.values(), key=lambda venue: (-venue.used_count, normalize(venue.name))))
