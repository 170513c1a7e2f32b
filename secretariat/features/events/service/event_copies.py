"""Copy an event to other dates."""

from __future__ import annotations

import uuid
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import select

from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.events.commands.events import (
    EventFields,
)
from secretariat.features.events.models import (
    Event,
    EventOption,
    HalfDay,
)
from secretariat.features.events.rules.events import (
    EventState,
    local_time_to_utc,
)


def repeat_event(unit: WriteUnit, event: Event, details: EventFields) -> int:
    """Create the rest of an event's series and return the number of copies; those of a draft are drafts."""
    if details.frequency and event.series_uid is None:
        event.series_uid = event.uid

    copies = []
    for day in details.list_repeat_dates():
        copy = copy_event(unit, event, day)
        if copy is not None:
            copies.append(copy)

    for copy in copies:
        copy.link = event.link
        if event.state is EventState.DRAFT:
            copy.state = EventState.DRAFT
    return len(copies)


def copy_event(unit: WriteUnit, source: Event, day: date, *, title: str = "") -> Event | None:
    """Copy an event, its options and its half-days to a date, at the same local hours; None if it is already there."""
    zone = ZoneInfo(source.time_zone)
    starts = source.starts_at.astimezone(zone)
    ends = source.ends_at.astimezone(zone)
    copy = Event(
        uid=f"{uuid.uuid4()}@secretariat",
        sequence=0,
        title=title or source.title,
        kind=source.kind,
        starts_at=local_time_to_utc(day, starts.time(), source.time_zone),
        ends_at=local_time_to_utc(day + (ends.date() - starts.date()), ends.time(), source.time_zone),
        time_zone=source.time_zone,
        mode=source.mode,
        place=collapse_spaces(source.place),
        address=collapse_spaces(source.address),
        postcode=collapse_spaces(source.postcode),
        city=collapse_spaces(source.city),
        link="",
        host=collapse_spaces(source.host),
        capacity=source.capacity,
        member_price=source.member_price,
        guest_price=source.guest_price,
        taxation=source.taxation,
        state=EventState.OPEN,
        description=source.description.strip(),
        changed_at=unit.now,
        kind_id=source.kind_id,
        committee_id=source.committee_id,
        series_uid=source.series_uid,
        activity_id=source.activity_id,
    )

    namesakes = select(Event.id).filter_by(title=copy.title, starts_at=copy.starts_at, place=copy.place)
    if unit.session.scalar(namesakes.where(Event.state != EventState.CANCELLED).limit(1)) is not None:
        return None
    unit.add(copy)

    for part in load_event_parts(unit, source.id):
        values = part.column_values(part) | {"event_id": copy.id}
        unit.add(type(part)(**values))
    return copy


def load_event_parts(unit: WriteUnit, event_id: int) -> list[EventOption | HalfDay]:
    """Load the rows that are copied and deleted with an event."""
    options = unit.session.scalars(select(EventOption).filter_by(event_id=event_id).order_by(EventOption.id)).all()
    return [*options, *unit.session.scalars(select(HalfDay).filter_by(event_id=event_id).order_by(HalfDay.id))]
