"""Copy or repeat events and meetings in one undoable step. The copies are independent."""

from __future__ import annotations

import uuid
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from typing import Any

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.progress import Progress
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.models import Association
from secretariat.features.events import queries as event_queries
from secretariat.features.events.models import Event, OfficeClosure
from secretariat.features.events.queries.event_duplication import load_event_child_records
from secretariat.features.events.rules import EventState, local_time_to_utc
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.queries.convening_authority import load_convener_label
from secretariat.features.meetings.rules import SERIES, format_meeting_reference
from secretariat.features.recurrence import queries
from secretariat.features.recurrence.commands import OccasionCopy, RepeatOccasions, SaveOfficeClosure
from secretariat.features.recurrence.rules import DAY, AssociationCalendar
from secretariat.features.recurrence.rules.date_conflicts import RecurrenceContext
from secretariat.features.recurrence.rules.monthly_pattern_detection import (
    EVENT_KEY_PREFIX,
    MEETING_KEY_PREFIX,
    ScheduledOccasion,
)


class NotRepeatableError(UserError):
    """Raised on copying a general assembly, whose date the board must set."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RepeatResult:
    """Hold the ``created`` occasions by start, and the ids of the copies skipped due to concurrent changes."""

    created: tuple[ScheduledOccasion, ...]
    conflicting_ids: tuple[str, ...]


class RecurrenceService(BaseService):
    """Repeat events and meetings, and manage the season start and office closures."""

    def calendar(self) -> AssociationCalendar:
        """Return the association's calendar, with the season's first month and the office closures."""
        with self._store.read() as unit:
            return queries.load_association_calendar(unit.session, self._today(unit))

    def load_context(
        self, keys: Sequence[str] = (), since: date | None = None
    ) -> tuple[RecurrenceContext, tuple[ScheduledOccasion, ...]]:
        """Return (planning context, occasions for ``keys``), even if these were cancelled.

        The context reaches back to ``since`` and to those occasions. Raises ``NotFoundError`` for an unknown key.
        """
        with self._store.read() as unit:
            today, now = self._today(unit), self._store.clock.now()
            models = tuple(_load_occasion(unit, key, now) for key in keys)
            first = min([since or today, *(occasion.day for occasion in models)])
            return queries.load_recurrence_context(unit.session, first, today, now=now), models

    def repeat(self, command: RepeatOccasions, progress: Progress | None = None) -> RepeatResult:
        """Create the copies, skipping those whose room was taken or that were created meanwhile.

        No mail is sent, and cancelling creates nothing. Raises ``NotRepeatableError``, or a ``UserError`` for a missing
        original or an impossible local time.
        """
        copies = sorted(command.copies, key=lambda copy: (copy.day, copy.hour))
        created: list[ScheduledOccasion] = []
        conflicting_ids = []
        with self._store.write("") as unit:
            existing = queries.load_occasions(unit.session, copies[0].day - DAY, now=unit.now)
            for index, copy in enumerate(copies):
                (progress or Progress()).update(index, len(copies))
                model = _load_occasion(unit, copy.model, unit.now)
                planned = _build_planned_occasion(model, copy)
                if copy.completes and (draft := _load_occasion(unit, copy.completes, unit.now)).is_draft:
                    event = unit.get(Event, _parse_key_id(draft.key))
                    event.title, event.state, event.changed_at = copy.title, EventState.OPEN, unit.now
                    created.append(replace(draft, title=copy.title))
                elif copy.completes or (
                    not copy.is_forced and any(_conflicts_with(occasion, planned) for occasion in existing)
                ):
                    conflicting_ids.append(copy.id)
                elif model.is_meeting:
                    created.append(
                        replace(planned, key=f"{MEETING_KEY_PREFIX}:{_copy_meeting(unit, model, copy, planned).id}")
                    )
                else:
                    created.append(
                        replace(planned, key=f"{EVENT_KEY_PREFIX}:{_copy_event(unit, model, copy, planned).id}")
                    )
            completed_count = sum(bool(copy.completes) and copy.id not in conflicting_ids for copy in copies)
            if 0 < completed_count < len(created):
                unit.label(N_("{count} events created or named"), count=len(created))
            elif completed_count > 1:
                unit.label(N_("{count} events named"), count=completed_count)
            elif completed_count:
                unit.label(N_("Event “{title}” named"), title=created[0].title)
            elif len(created) == 1:
                unit.label(N_("Event “{title}” created"), title=created[0].title)
            else:
                unit.label(N_("{count} events created"), count=len(created))
        return RepeatResult(created=tuple(created), conflicting_ids=tuple(conflicting_ids))

    def set_first_month(self, month: int) -> None:
        """Set the month in which seasons start (1 to 12). Raises ``UserError`` for another number."""
        if not 1 <= month <= 12:
            raise UserError(N_("Type a number between {low} and {high}."), low=1, high=12)
        with self._store.write(N_("First month of the season changed")) as unit:
            unit.get(Association, 1).season_start_month = month

    def save_closing(self, command: SaveOfficeClosure) -> int:
        """Add or change a yearly office closure and return its id."""
        with self._store.write(N_("Closing of the office recorded")) as unit:
            return unit.save(OfficeClosure, command.id, command).id

    def remove_closing(self, closing_id: int) -> None:
        """Delete an office closure. Raises ``NotFoundError`` for an unknown id."""
        with self._store.write(N_("Closing of the office removed")) as unit:
            unit.delete(unit.get(OfficeClosure, closing_id))


def _parse_key_id(key: str) -> int:
    return int(key.partition(":")[2])


def _load_occasion(unit: ReadUnit, key: str, now: datetime) -> ScheduledOccasion:
    if key.startswith(MEETING_KEY_PREFIX):
        return queries.meeting_to_occasion(unit.get(Meeting, _parse_key_id(key)))
    return queries.event_to_occasion(event_queries.load_event_row(unit.session, _parse_key_id(key), now=now))


def _build_planned_occasion(model: ScheduledOccasion, copy: OccasionCopy) -> ScheduledOccasion:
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


def _conflicts_with(other: ScheduledOccasion, planned: ScheduledOccasion) -> bool:
    is_same = other.copied_from == planned.copied_from or (other.sort, other.title) == (planned.sort, planned.title)
    return (is_same and other.starts == planned.starts) or other.shares_room(planned)


def _copy_event(unit: WriteUnit, model: ScheduledOccasion, copy: OccasionCopy, planned: ScheduledOccasion) -> Event:
    """Copy an event with its details and child rows, but not its registrations or video link."""
    source = unit.get(Event, _parse_key_id(model.key))
    event = Event(**Event.column_values(source))
    event.uid, event.sequence, event.changed_at = f"{uuid.uuid4()}@secretariat", 0, unit.now
    event.title, event.link, event.copied_from_id = copy.title, "", source.id
    event.state = EventState.DRAFT if copy.is_draft else EventState.OPEN
    event.starts_at, event.ends_at = (
        local_time_to_utc(moment.date(), moment.time(), source.time_zone) for moment in (planned.starts, planned.ends)
    )
    if copy.room is not None:
        event.place, event.address, event.postcode = copy.room.name, copy.room.address, copy.room.postcode
    unit.add(event)
    offset = planned.starts - datetime.combine(copy.day, model.starts.time())
    for part in load_event_child_records(unit.session, source.id):
        values = {name: _shift_time(value, offset) for name, value in part.column_values(part).items()}
        unit.add(type(part)(**values | {"event_id": event.id}))
    return event


def _shift_time(value: Any, offset: timedelta) -> Any:
    """Shift a session's time by an offset, within the same day; other values are unchanged."""
    if not isinstance(value, time):
        return value
    midnight = datetime(2000, 1, 2)
    return min(max(datetime.combine(midnight, value) + offset, midnight), midnight.replace(hour=23, minute=59)).time()


def _copy_meeting(unit: WriteUnit, model: ScheduledOccasion, copy: OccasionCopy, planned: ScheduledOccasion) -> Meeting:
    """Create a new meeting of the same committee at the same venue; undoing releases its number."""
    if model.is_assembly:
        raise NotRepeatableError(N_("The board sets the date of an assembly: it is created among the meetings."))
    source, room, year = unit.get(Meeting, _parse_key_id(model.key)), copy.room, copy.day.year
    series = f"meeting-{year}-{SERIES[source.kind]}"
    number = unit.take_number(series)
    unit.reserve_undoable_numbers(series, number, number)
    rules = association_queries.load_statutes_on(unit.session, source.kind, copy.day)
    meeting = Meeting(
        reference=format_meeting_reference(source.kind, year, number),
        body_id=source.body_id,
        kind=source.kind,
        title=copy.title,
        held_on=copy.day,
        starts=copy.hour,
        ends=planned.ends.time() if source.ends else None,
        time_zone=source.time_zone,
        room=planned.place,
        city=source.city,
        street=room.address if room else source.street,
        postcode=room.postcode if room else source.postcode,
        convened_by=load_convener_label(unit.session, rules, copy.day),
    )
    return unit.add(meeting)
