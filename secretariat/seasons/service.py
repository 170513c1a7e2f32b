"""Doing again: many events and meetings in one action, each an ordinary one from then on."""

from __future__ import annotations

import uuid
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from typing import Any

from secretariat.association import reads as association_reads
from secretariat.association.actions import Actions
from secretariat.association.records import Association
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.base.progress import Progress
from secretariat.events import reads as event_reads
from secretariat.events.reads.parts import parts_of
from secretariat.events.records import Closing, Event
from secretariat.events.rules import EventState, instant
from secretariat.meetings.reads.conveners import convener
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import SERIES, reference_of
from secretariat.seasons import reads
from secretariat.seasons.commands import Copy, Repeat, SaveClosing
from secretariat.seasons.rules import DAY, Calendar
from secretariat.seasons.rules.judging import Ground
from secretariat.seasons.rules.occasions import EVENT, MEETING, Occasion
from secretariat.store.units import ReadUnit, WriteUnit


class NotRepeated(Refusal):
    """An assembly is not made from another: the board sets its date."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Repeated:
    """What was ``made``, in order of start; and the ids of the copies that were not: ``overtaken`` by somebody else."""

    made: tuple[Occasion, ...]
    overtaken: tuple[str, ...]


class SeasonsService(Actions):
    """One method per action."""

    def calendar(self) -> Calendar:
        """The first month of a season, and the days on which the office is closed."""
        with self._store.read() as unit:
            return reads.calendar(unit.session, self._today(unit))

    def ground(self, keys: Sequence[str] = (), since: date | None = None) -> tuple[Ground, tuple[Occasion, ...]]:
        """What a plan is made on, reaching back to a day and to the occasions of some keys; and these occasions, even
        cancelled ones. Raises ``NotFound``."""
        with self._store.read() as unit:
            today, now = self._today(unit), self._store.clock.now()
            models = tuple(_model(unit, key, now) for key in keys)
            first = min([since or today, *(each.day for each in models)])
            return reads.ground(unit.session, first, today, now=now), models

    def repeat(self, command: Repeat, progress: Progress | None = None) -> Repeated:
        """Make the copies, but those whose room was taken or that somebody made meanwhile. Nobody is told.

        Stopped, it leaves nothing. Raises ``NotFound``, ``ImpossibleTime`` and :class:`NotRepeated`.
        """
        copies = sorted(command.copies, key=lambda copy: (copy.day, copy.hour))
        made: list[Occasion] = []
        overtaken = []
        with self._store.write("") as unit:
            there = reads.occasions(unit.session, copies[0].day - DAY, now=unit.now)
            for at, copy in enumerate(copies):
                (progress or Progress()).update(at, len(copies))
                model = _model(unit, copy.model, unit.now)
                wanted = _as_asked(model, copy)
                if copy.completes and (draft := _model(unit, copy.completes, unit.now)).is_draft:
                    event = unit.get(Event, _id(draft.key))
                    event.title, event.state, event.changed_at = copy.title, EventState.OPEN, unit.now
                    made.append(replace(draft, title=copy.title))
                elif copy.completes or (not copy.is_forced and any(_is_in_the_way(each, wanted) for each in there)):
                    overtaken.append(copy.id)
                elif model.is_meeting:
                    made.append(replace(wanted, key=f"{MEETING}:{_copy_meeting(unit, model, copy, wanted).id}"))
                else:
                    made.append(replace(wanted, key=f"{EVENT}:{_copy_event(unit, model, copy, wanted).id}"))
            named = sum(bool(copy.completes) and copy.id not in overtaken for copy in copies)
            if 0 < named < len(made):
                unit.label(N_("{count} events created or named"), count=len(made))
            elif named > 1:
                unit.label(N_("{count} events named"), count=named)
            elif named:
                unit.label(N_("Event “{title}” named"), title=made[0].title)
            elif len(made) == 1:
                unit.label(N_("Event “{title}” created"), title=made[0].title)
            else:
                unit.label(N_("{count} events created"), count=len(made))
        return Repeated(made=tuple(made), overtaken=tuple(overtaken))

    def set_first_month(self, month: int) -> None:
        """Have seasons begin with a month, from 1 for January. Raises ``Refusal`` for another number."""
        if not 1 <= month <= 12:
            raise Refusal(N_("Type a number between {low} and {high}."), low=1, high=12)
        with self._store.write(N_("First month of the season changed")) as unit:
            unit.get(Association, 1).season_start_month = month

    def save_closing(self, command: SaveClosing) -> int:
        """Add or change days on which the office is closed; their id."""
        with self._store.write(N_("Closing of the office recorded")) as unit:
            return unit.save(Closing, command.id, command).id

    def remove_closing(self, closing_id: int) -> None:
        """The office is open on those days again. Raises ``NotFound``."""
        with self._store.write(N_("Closing of the office removed")) as unit:
            unit.delete(unit.get(Closing, closing_id))


def _id(key: str) -> int:
    return int(key.partition(":")[2])


def _model(unit: ReadUnit, key: str, now: datetime) -> Occasion:
    if key.startswith(MEETING):
        return reads.of_meeting(unit.get(Meeting, _id(key)))
    return reads.of_event(event_reads.event_row(unit.session, _id(key), now=now))


def _as_asked(model: Occasion, copy: Copy) -> Occasion:
    starts = datetime.combine(copy.day, copy.hour)
    return replace(
        model,
        title=copy.title,
        starts=starts,
        ends=starts + (model.ends - model.starts),
        place=copy.room.name if copy.room else model.place,
        present_count=0,
        copied_from=model.key,
    )


def _is_in_the_way(other: Occasion, wanted: Occasion) -> bool:
    is_same = other.copied_from == wanted.copied_from or (other.sort, other.title) == (wanted.sort, wanted.title)
    return (is_same and other.starts == wanted.starts) or other.shares_room(wanted)


def _copy_event(unit: WriteUnit, model: Occasion, copy: Copy, wanted: Occasion) -> Event:
    """All that the event is and offers; neither its people nor the link of its video meeting."""
    source = unit.get(Event, _id(model.key))
    event = Event(**Event.told_by(source))
    event.uid, event.sequence, event.changed_at = f"{uuid.uuid4()}@secretariat", 0, unit.now
    event.title, event.link, event.copied_from_id = copy.title, "", source.id
    event.state = EventState.DRAFT if copy.is_draft else EventState.OPEN
    event.starts_at, event.ends_at = (
        instant(each.date(), each.time(), source.time_zone) for each in (wanted.starts, wanted.ends)
    )
    if copy.room is not None:
        event.place, event.address, event.postcode = copy.room.name, copy.room.address, copy.room.postcode
    unit.add(event)
    later = wanted.starts - datetime.combine(copy.day, model.starts.time())
    for part in parts_of(unit.session, source.id):
        values = {name: _shifted(value, later) for name, value in part.told_by(part).items()}
        unit.add(type(part)(**values | {"event_id": event.id}))
    return event


def _shifted(value: Any, later: timedelta) -> Any:
    """The hours of its sessions move with the hour of an event, within their day."""
    if not isinstance(value, time):
        return value
    midnight = datetime(2000, 1, 2)
    return min(max(datetime.combine(midnight, value) + later, midnight), midnight.replace(hour=23, minute=59)).time()


def _copy_meeting(unit: WriteUnit, model: Occasion, copy: Copy, wanted: Occasion) -> Meeting:
    """A meeting to prepare, of the same body, at the same place; undone, it gives its number back."""
    if model.is_assembly:
        raise NotRepeated(N_("The board sets the date of an assembly: it is created among the meetings."))
    source, room, year = unit.get(Meeting, _id(model.key)), copy.room, copy.day.year
    series = f"meeting-{year}-{SERIES[source.kind]}"
    number = unit.take_number(series)
    unit.lend_numbers(series, number, number)
    rules = association_reads.statutes_on(unit.session, source.kind, copy.day)
    meeting = Meeting(
        reference=reference_of(source.kind, year, number),
        body_id=source.body_id,
        kind=source.kind,
        title=copy.title,
        held_on=copy.day,
        starts=copy.hour,
        ends=wanted.ends.time() if source.ends else None,
        time_zone=source.time_zone,
        room=wanted.place,
        city=source.city,
        street=room.address if room else source.street,
        postcode=room.postcode if room else source.postcode,
        convened_by=convener(unit.session, rules, copy.day),
    )
    return unit.add(meeting)
