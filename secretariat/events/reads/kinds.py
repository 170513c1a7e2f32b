"""Reads the kinds of event, and the rooms that events were given: no list of rooms is kept beside them."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.base.i18n import _
from secretariat.base.text import bare, fold
from secretariat.events.records import Event, NamedKind
from secretariat.events.rows.kinds import KindRow, RoomRow
from secretariat.events.rules import EventKind, EventMode, EventState, group_of
from secretariat.events.rules.kinds import PLAIN_KINDS, kind_key

_ROOMS_ARE_KEPT = timedelta(days=3 * 365)


def kinds(session: Session) -> tuple[KindRow, ...]:
    """Every kind of event, offered or not: those of the association in order of name, then the delivered ones."""
    used = select(Event.kind, Event.kind_id, func.count()).group_by(Event.kind, Event.kind_id)
    counts = {kind_key(kind, kind_id): count for kind, kind_id, count in session.execute(used)}
    named = session.scalars(select(NamedKind)).all()
    renamed = {each.delivered: each for each in named}
    own = sorted((each for each in named if each.delivered is None), key=lambda each: fold(each.name))
    found: list[tuple[EventKind, int | None, NamedKind | None]] = [
        *((PLAIN_KINDS[each.family], each.id, each) for each in own),
        *((kind, None, renamed.get(kind)) for kind in EventKind),
    ]
    return tuple(
        KindRow(
            id=kind_key(kind, kind_id),
            version=row.version if row else None,
            position=0,
            name=(row.name if row else "") or _(kind.label),
            kind=kind,
            kind_id=kind_id,
            family=group_of(kind),
            is_offered=row is None or row.is_offered,
            used_count=counts.get(kind_key(kind, kind_id), 0),
        )
        for kind, kind_id, row in found
    )


def rooms(session: Session, *, now: datetime) -> tuple[RoomRow, ...]:
    """The places of the events of three years and of those to come, the most used first; spelling tells none apart."""
    query = select(Event.place, Event.address, Event.postcode, Event.city, Event.capacity, Event.mode).where(
        Event.place != "",
        Event.mode != EventMode.REMOTE,
        Event.state != EventState.CANCELLED,
        Event.starts_at >= now - _ROOMS_ARE_KEPT,
    )
    found: dict[tuple[str, str], RoomRow] = {}
    for place, address, postcode, city, capacity, mode in session.execute(query.order_by(Event.changed_at, Event.id)):
        key = bare(place), bare(city)
        room = found.get(key) or RoomRow(name=place, address="", postcode="", city=city, places=None, used_count=0)
        seated = capacity if mode is EventMode.ON_SITE else None  # who follows from afar takes no seat
        found[key] = replace(
            room,
            name=place,
            address=address or room.address,
            postcode=postcode or room.postcode,
            places=max(filter(None, (seated, room.places)), default=None),
            used_count=room.used_count + 1,
        )
    return tuple(sorted(found.values(), key=lambda room: (-room.used_count, fold(room.name))))
