"""Load the events and meetings that an issue announces."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from datetime import date, datetime, time, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import load_journal_history
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.events import load_event_rows
from secretariat.features.events.rules.events import OCCUPYING_STATES, EventState, EventStatus, RegistrationState
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.members_to_convene import load_convened_ids
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.newsletter.rows import NewsletterProgrammeLine
from secretariat.features.newsletter.rules import (
    PROGRAMME_HORIZON,
)

_ANNOUNCED_EVENT_STATUSES = frozenset({EventStatus.OPEN, EventStatus.FULL})

_UPCOMING_MEETING_STATES = (MeetingState.DRAFT, MeetingState.CONVENED)

_CALLED_OFF_STATES = (EventState.CANCELLED, EventState.POSTPONED)

_YEAR = timedelta(days=365)


def load_programme(
    session: Session, first: date, now: datetime, left_out: Collection[str], ahead: timedelta = PROGRAMME_HORIZON
) -> tuple[NewsletterProgrammeLine, ...]:
    """Load the events and meetings from ``first`` to ``first + ahead``, earliest first.

    Lines whose key is in ``left_out`` are marked as not chosen.
    """
    last = first + ahead
    lines = []
    for event in load_event_rows(session, first, last, now=now):
        if event.status in _ANNOUNCED_EVENT_STATUSES and event.starts_on >= first:
            key = _build_event_key(event.id)
            line = NewsletterProgrammeLine(
                key=key,
                event_id=event.id,
                on=event.starts_on,
                at=event.starts_at.time(),
                title=event.title,
                is_chosen=key not in left_out,
            )
            lines.append(line)

    coming = select(Meeting).where(Meeting.held_on.between(first, last), Meeting.state.in_(_UPCOMING_MEETING_STATES))
    for meeting in session.scalars(coming):
        key = _build_meeting_key(meeting.id)
        line = NewsletterProgrammeLine(
            key=key,
            meeting_id=meeting.id,
            on=meeting.held_on,
            at=meeting.starts,
            title=meeting.title,
            is_chosen=key not in left_out,
            is_for_all=meeting.kind in ASSEMBLIES,
        )
        lines.append(line)

    return tuple(sorted(lines, key=lambda line: (line.on, line.at or time.min, line.title)))


def _build_event_key(event_id: int) -> str:
    return f"event:{event_id}"


def _build_meeting_key(meeting_id: int) -> str:
    return f"meeting:{meeting_id}"


def find_next_public_date(session: Session, after: date, now: datetime) -> date | None:
    """Return the date of the first event or general assembly in the year from ``after``, or None."""
    return next((line.on for line in load_programme(session, after, now, (), _YEAR) if line.is_for_all), None)


def iter_cancelled_titles(session: Session, first: date, since: datetime) -> Iterator[str]:
    """Yield the titles of upcoming events and meetings that were cancelled or postponed since an instant."""
    last = first + PROGRAMME_HORIZON
    events = select(Event.title, Event.starts_at).where(Event.state.in_(_CALLED_OFF_STATES), Event.changed_at >= since)
    yield from (
        title
        for title, starts_at in session.execute(events.order_by(Event.starts_at))
        if first <= starts_at.date() <= last
    )

    cancelled = select(Meeting).where(Meeting.state == MeetingState.CANCELLED, Meeting.held_on.between(first, last))
    for meeting in session.scalars(cancelled.order_by(Meeting.held_on)).all():
        changes = load_journal_history(session, table=Meeting.__tablename__, row_id=meeting.id)
        if any(change.at >= since and Meeting.state.key in change.changed for change in changes):
            yield meeting.title


def load_convened_by_meeting(
    session: Session, lines: Collection[NewsletterProgrammeLine]
) -> Mapping[str, frozenset[int]]:
    """Load the ids of the parties convened to each meeting of the programme, by line key."""
    ids = [line.meeting_id for line in lines if line.meeting_id is not None]
    meetings = session.scalars(select(Meeting).where(Meeting.id.in_(ids))).all()
    return {_build_meeting_key(meeting.id): load_convened_ids(session, meeting) for meeting in meetings}


def load_programme_registrations(
    session: Session, lines: Collection[NewsletterProgrammeLine]
) -> Mapping[int, Mapping[str, Mapping[str, bool]]]:
    """Load the registrations for the programme's events as ``{party id: {line key: {name: has place}}}``.

    The flag is False for a person on the waiting list.
    """
    ids = [line.event_id for line in lines if line.event_id is not None]
    states = OCCUPYING_STATES | {RegistrationState.WAITING}
    query = select(Registration).where(Registration.event_id.in_(ids), Registration.state.in_(states))

    registrations: dict[int, dict[str, dict[str, bool]]] = defaultdict(lambda: defaultdict(dict))
    for row in session.scalars(query.order_by(Registration.id)):
        key = _build_event_key(row.event_id)
        for party_id in filter(None, (row.organisation_id, row.person_id)):
            registrations[party_id][key][row.name] = row.state is not RegistrationState.WAITING
    return registrations
