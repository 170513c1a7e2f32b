"""What an action means for those who registered for events, and do not know it."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import time
from zoneinfo import ZoneInfo

from sqlalchemy import func, or_, select, tuple_

from secretariat.association import reads as association_reads
from secretariat.association.phrases import doubt_of_day
from secretariat.base.i18n import ngettext
from secretariat.books.entailed import refuse_noted
from secretariat.events import reads
from secretariat.events.records import Event, Registration, RegistrationPayment
from secretariat.events.rules import EXPECTED, TAKES_A_PLACE, EventState, RegistrationState, instant
from secretariat.members.entailed import who_leaves
from secretariat.store.units import WriteUnit

_GIVEN_UP = frozenset({EventState.CANCELLED, EventState.POSTPONED})
_TO_TELL = EXPECTED | {RegistrationState.WAITING}


def refuse_locked_places(unit: WriteUnit) -> None:
    """Raise ``Locked`` when a unit changes what was paid for places on a locked day."""
    refuse_noted(unit, RegistrationPayment)


def events_entailed(unit: WriteUnit) -> Iterator[str]:
    """Doubtful days, people to tell, places given twice, and members who leave but remain expected."""
    yield from _doubts(unit)
    moved = {id_ for id_, (before, _after) in unit.changed(Event, *Event.announced()).items() if before}
    moved |= {
        id_
        for id_, (before, after) in unit.changed(Event, "state").items()
        if before and not _GIVEN_UP.isdisjoint((before["state"], after["state"]))
    }
    for event_id in sorted(moved):
        count = sum(state in _TO_TELL for state in reads.states_of(unit.session, event_id))
        if count and unit.get(Event, event_id).ends_at > unit.now:
            yield ngettext(
                "{count} registered person does not know it yet: tell them.",
                "{count} registered people do not know it yet: tell them.",
                count,
            )
    for event_id in unit.changed(Event, "capacity"):
        capacity = unit.get(Event, event_id).capacity
        count = sum(state in TAKES_A_PLACE for state in reads.states_of(unit.session, event_id))
        if capacity is not None and count > capacity:
            yield ngettext(
                "{count} person is registered for {places}.",
                "{count} people are registered for {places}.",
                count,
                places=ngettext("{count} place", "{count} places", capacity),
            )
    yield from _still_expected(unit)


def _doubts(unit: WriteUnit) -> Iterator[str]:
    for event_id in unit.changed(Event, "starts_at"):
        event = unit.get(Event, event_id)
        zone = ZoneInfo(event.time_zone)
        day, today = event.starts_at.astimezone(zone).date(), unit.now.astimezone(zone).date()
        if doubt := doubt_of_day(day, today, association_reads.territory(unit.session)):
            yield doubt


def _still_expected(unit: WriteUnit) -> Iterator[str]:
    leaving = who_leaves(unit)
    if leaving is None:
        return
    since = instant(leaving.on, time(), association_reads.time_zone(unit.session))
    query = (
        select(func.count())
        .select_from(Registration)
        .join(Event, Event.id == Registration.event_id)
        .where(
            Event.starts_at >= max(since, unit.now),
            Event.state != EventState.CANCELLED,
            Registration.state.in_(_TO_TELL),
            or_(
                Registration.organisation_id.in_(leaving.members),
                Registration.person_id.in_(leaving.members),
                tuple_(Registration.person_id, Registration.organisation_id).in_(leaving.contacts),
            ),
        )
    )
    if count := unit.session.scalar(query):
        yield ngettext(
            "{count} registration for a coming event remains.", "{count} registrations for coming events remain.", count
        )
