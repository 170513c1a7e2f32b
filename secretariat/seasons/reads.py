"""Reads what a plan is made on: the days of the association, and the events and meetings that take them."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.records import Association
from secretariat.association.rules import ASSEMBLIES
from secretariat.base import formats
from secretariat.base.dates import next_hour
from secretariat.base.fields import made_from
from secretariat.base.i18n import _
from secretariat.events import reads as event_reads
from secretariat.events.reads.kinds import rooms
from secretariat.events.records import Closing, Event
from secretariat.events.rows import EventRow
from secretariat.events.rules import EventGroup, EventMode, EventState
from secretariat.events.rules.kinds import kind_key
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import MeetingState
from secretariat.seasons.rules import Calendar, ClosingRow
from secretariat.seasons.rules.judging import Ground
from secretariat.seasons.rules.occasions import EVENT, MEETING, Occasion

_GIVEN_UP = (EventState.CANCELLED, EventState.POSTPONED)
_USUAL_MEETING = timedelta(hours=2)
_FAR = date(2199, 1, 1)


def calendar(session: Session, today: date) -> Calendar:
    """The association's days; those of mainland France before it is described."""
    closings = tuple(
        made_from(ClosingRow, each, name=f"{formats.day_month(each.starts_on)} – {formats.day_month(each.ends_on)}")
        for each in session.scalars(select(Closing).order_by(Closing.id))
    )
    association = session.scalar(select(Association).limit(1))
    if association is None:
        return Calendar(today=today, closings=closings)
    return made_from(Calendar, association, today=today, first_month=association.season_start_month, closings=closings)


def ground(session: Session, since: date, today: date, *, now: datetime) -> Ground:
    """The days, the rooms, and all that was not given up from the season before that of ``since`` on."""
    days = calendar(session, today)
    first = days.season(min(since, today)).after(-1).starts_on
    return Ground(calendar=days, occasions=occasions(session, first, now=now), rooms=rooms(session, now=now))


def occasions(session: Session, first: date, *, now: datetime) -> tuple[Occasion, ...]:
    """The events and meetings from a day on, in order of start; none that was cancelled, or waits for a date."""
    start = datetime.combine(first, time(), ZoneInfo(event_reads.zone_and_currency(session)[0]))
    copies = select(Event.id, Event.copied_from_id).where(Event.copied_from_id.is_not(None), Event.ends_at > start)
    models = {row.id: f"{EVENT}:{row.copied_from_id}" for row in session.execute(copies)}
    events = (
        of_event(row, models.get(row.id, ""))
        for row in event_reads.event_rows(session, first, _FAR, now=now)
        if row.state not in _GIVEN_UP
    )
    return tuple(sorted((*events, *_meetings(session, first)), key=lambda each: (each.starts, each.key)))


def of_event(row: EventRow, copied_from: str = "") -> Occasion:
    """An event, whatever became of it."""
    return made_from(
        Occasion,
        row,
        key=f"{EVENT}:{row.id}",
        sort=kind_key(row.kind, row.kind_id),
        family=row.group,
        starts=row.starts_at.replace(tzinfo=None),
        ends=row.ends_at.replace(tzinfo=None),
        place="" if row.mode is EventMode.REMOTE else row.place,
        is_online=row.mode is not EventMode.ON_SITE,
        is_draft=row.state is EventState.DRAFT,
        present_count=row.counts.present,
        copied_from=copied_from,
    )


def of_meeting(meeting: Meeting) -> Occasion:
    """A meeting; without an end it is taken to last two hours."""
    starts = datetime.combine(meeting.held_on, meeting.starts)
    return made_from(
        Occasion,
        meeting,
        key=f"{MEETING}:{meeting.id}",
        sort=f"{MEETING}-{meeting.kind.value}",
        kind_name=_(meeting.kind.label),
        family=EventGroup.BODY,
        starts=starts,
        ends=next_hour(meeting.held_on, meeting.starts, meeting.ends) if meeting.ends else starts + _USUAL_MEETING,
        place=meeting.room,
        is_online=bool(meeting.video_link),
        is_assembly=meeting.kind in ASSEMBLIES,
    )


def _meetings(session: Session, first: date) -> Iterator[Occasion]:
    """Of a meeting that lacked its quorum, the second call is the one that was held."""
    not_held = (MeetingState.CANCELLED, MeetingState.QUORUM_FAILED)
    query = select(Meeting).where(Meeting.held_on >= first, Meeting.state.not_in(not_held))
    return map(of_meeting, session.scalars(query))
