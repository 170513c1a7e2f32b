"""Load the calendar, events and meetings that recurrence plans are based on."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core import locale_formatting
from secretariat.core.date_parsing_and_holidays import compute_end_datetime
from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import _
from secretariat.features.association.models import Association
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.events import queries as event_queries
from secretariat.features.events.models import Event, OfficeClosure
from secretariat.features.events.queries.kinds_and_venues import load_venues
from secretariat.features.events.rows import EventRow
from secretariat.features.events.rules import EventGroup, EventMode, EventState
from secretariat.features.events.rules.kind_keys_and_labels import build_kind_key
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.rules import MeetingState
from secretariat.features.recurrence.rules import AssociationCalendar, OfficeClosureRow
from secretariat.features.recurrence.rules.date_conflicts import RecurrenceContext
from secretariat.features.recurrence.rules.monthly_pattern_detection import (
    EVENT_KEY_PREFIX,
    MEETING_KEY_PREFIX,
    ScheduledOccasion,
)

_UNSCHEDULED_STATES = (EventState.CANCELLED, EventState.POSTPONED)
_DEFAULT_MEETING_DURATION = timedelta(hours=2)
_FAR_FUTURE = date(2199, 1, 1)


def load_association_calendar(session: Session, today: date) -> AssociationCalendar:
    """Load the season start, territory and office closures; mainland France if not set up yet."""
    closings = tuple(
        copy_fields(
            OfficeClosureRow,
            closing,
            name=(
                f"{locale_formatting.format_short_day_month(closing.starts_on)} "
                f"– {locale_formatting.format_short_day_month(closing.ends_on)}"
            ),
        )
        for closing in session.scalars(select(OfficeClosure).order_by(OfficeClosure.id))
    )
    association = session.scalar(select(Association).limit(1))
    if association is None:
        return AssociationCalendar(today=today, closings=closings)
    return copy_fields(
        AssociationCalendar, association, today=today, first_month=association.season_start_month, closings=closings
    )


def load_recurrence_context(session: Session, since: date, today: date, *, now: datetime) -> RecurrenceContext:
    """Load the calendar, rooms, events and meetings, from the season before that of ``since``."""
    association_calendar = load_association_calendar(session, today)
    first = association_calendar.season(min(since, today)).shift(-1).starts_on
    return RecurrenceContext(
        calendar=association_calendar,
        occasions=load_occasions(session, first, now=now),
        rooms=load_venues(session, now=now),
    )


def load_occasions(session: Session, since: date, *, now: datetime) -> tuple[ScheduledOccasion, ...]:
    """Load the events and meetings from a date on, by start, except cancelled or postponed ones."""
    start = datetime.combine(since, time(), ZoneInfo(event_queries.load_zone_and_currency(session)[0]))
    copies = select(Event.id, Event.copied_from_id).where(Event.copied_from_id.is_not(None), Event.ends_at > start)
    models = {row.id: f"{EVENT_KEY_PREFIX}:{row.copied_from_id}" for row in session.execute(copies)}
    events = (
        event_to_occasion(row, models.get(row.id, ""))
        for row in event_queries.load_event_rows(session, since, _FAR_FUTURE, now=now)
        if row.state not in _UNSCHEDULED_STATES
    )
    return tuple(
        sorted((*events, *_load_meetings(session, since)), key=lambda occasion: (occasion.starts, occasion.key))
    )


def event_to_occasion(row: EventRow, copied_from: str = "") -> ScheduledOccasion:
    """Convert an event in any state to a ``ScheduledOccasion``."""
    return copy_fields(
        ScheduledOccasion,
        row,
        key=f"{EVENT_KEY_PREFIX}:{row.id}",
        sort=build_kind_key(row.kind, row.kind_id),
        family=row.group,
        starts=row.starts_at.replace(tzinfo=None),
        ends=row.ends_at.replace(tzinfo=None),
        place="" if row.mode is EventMode.REMOTE else row.place,
        is_online=row.mode is not EventMode.ON_SITE,
        is_draft=row.state is EventState.DRAFT,
        present_count=row.counts.present,
        copied_from=copied_from,
    )


def meeting_to_occasion(meeting: Meeting) -> ScheduledOccasion:
    """Convert a meeting to a ``ScheduledOccasion``; without an end time it lasts two hours."""
    starts = datetime.combine(meeting.held_on, meeting.starts)
    return copy_fields(
        ScheduledOccasion,
        meeting,
        key=f"{MEETING_KEY_PREFIX}:{meeting.id}",
        sort=f"{MEETING_KEY_PREFIX}-{meeting.kind.value}",
        kind_name=_(meeting.kind.label),
        family=EventGroup.BODY,
        starts=starts,
        ends=compute_end_datetime(meeting.held_on, meeting.starts, meeting.ends)
        if meeting.ends
        else starts + _DEFAULT_MEETING_DURATION,
        place=meeting.room,
        is_online=bool(meeting.video_link),
        is_assembly=meeting.kind in ASSEMBLIES,
    )


def _load_meetings(session: Session, since: date) -> Iterator[ScheduledOccasion]:
    """Load the meetings, skipping cancelled ones and those replaced by a second call for lack of quorum."""
    not_held = (MeetingState.CANCELLED, MeetingState.QUORUM_FAILED)
    query = select(Meeting).where(Meeting.held_on >= since, Meeting.state.not_in(not_held))
    return map(meeting_to_occasion, session.scalars(query))
