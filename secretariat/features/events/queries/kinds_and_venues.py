"""Load the event kinds, and the venues derived from past events; there is no separate venue table."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.text_normalization import name_key, normalize
from secretariat.features.events.models import CustomEventKind, Event
from secretariat.features.events.rows.kinds_and_venues import EventKindRow, VenueRow
from secretariat.features.events.rules import EventKind, EventMode, EventState, get_event_group
from secretariat.features.events.rules.kind_keys_and_labels import DEFAULT_KIND_BY_GROUP, build_kind_key

_VENUE_HISTORY = timedelta(days=3 * 365)


def load_event_kinds(session: Session) -> tuple[EventKindRow, ...]:
    """Load all event kinds, offered or not: custom ones by name, then the built-in ones."""
    used = select(Event.kind, Event.kind_id, func.count()).group_by(Event.kind, Event.kind_id)
    counts = {build_kind_key(kind, kind_id): count for kind, kind_id, count in session.execute(used)}
    records = session.scalars(select(CustomEventKind)).all()
    renamed = {record.delivered: record for record in records}
    custom = sorted(
        (record for record in records if record.delivered is None), key=lambda record: normalize(record.name)
    )
    entries: list[tuple[EventKind, int | None, CustomEventKind | None]] = [
        *((DEFAULT_KIND_BY_GROUP[record.family], record.id, record) for record in custom),
        *((kind, None, renamed.get(kind)) for kind in EventKind),
    ]
    return tuple(
        EventKindRow(
            id=build_kind_key(kind, kind_id),
            version=row.version if row else None,
            position=0,
            name=(row.name if row else "") or _(kind.label),
            kind=kind,
            kind_id=kind_id,
            family=get_event_group(kind),
            is_offered=row is None or row.is_offered,
            used_count=counts.get(build_kind_key(kind, kind_id), 0),
        )
        for kind, kind_id, row in entries
    )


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
