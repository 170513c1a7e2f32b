"""Find the meetings and events whose attendance is not yet recorded as volunteer hours (NET-53)."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Hashable, Iterator, Mapping
from dataclasses import replace
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.date_arithmetic import compute_end_datetime
from secretariat.features.association.queries import load_time_zone, load_year_starting_in
from secretariat.features.association.rules import ASSEMBLIES, MembershipPeriod
from secretariat.features.committees.models import Committee
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules.events import NOT_COUNTED, RegistrationState
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.rules.states import AttendanceStatus, MeetingState
from secretariat.features.members.models import PartyMerge
from secretariat.features.volunteering.models import VolunteerHours
from secretariat.features.volunteering.rows import VolunteerOccasion
from secretariat.features.volunteering.rules import round_to_quarter_hour

_MAX_DURATION = timedelta(hours=12)


def load_unrecorded_occasions(
    session: Session, year: int, now: datetime, durations: Mapping[int, timedelta]
) -> tuple[VolunteerOccasion, ...]:
    """Load the meetings and events of the season that starts in ``year`` whose hours are not recorded, earliest first.

    Hours count for attendees of committee meetings and committee events, and for leaders at club events; not for
    assemblies or guests. People who already have an entry are skipped, and so is an occasion already recorded from its
    attendance. ``durations`` gives the actual length by meeting id; the default is the planned length.
    """
    period = load_year_starting_in(session, year)
    query = select(VolunteerHours).where(VolunteerHours.given_on.between(period.starts_on, period.ends_on))
    entries_by_occasion = defaultdict(list)
    for entry in session.scalars(query):
        entries_by_occasion[_identify_occasion(entry.event_id, entry.body_id, entry.given_on)].append(entry)

    mandates = defaultdict(list)
    for mandate in load_mandate_rows(session, period.ends_on):
        mandates[mandate.body_id, mandate.person_id].append(mandate)

    unrecorded = []
    for occasion in (
        *_iter_meeting_occasions(session, period, mandates, durations),
        *_iter_event_occasions(session, period, now, mandates),
    ):
        entries = entries_by_occasion[_identify_occasion(occasion.event_id, occasion.body_id, occasion.on)]
        recorded_ids = {entry.person_id for entry in entries}
        people = tuple(
            (person_id, member_id) for person_id, member_id in occasion.people if person_id not in recorded_ids
        )
        if people and not any(entry.is_from_presence for entry in entries):
            unrecorded.append(replace(occasion, people=people))
    return tuple(sorted(unrecorded, key=lambda occasion: (occasion.on, occasion.key)))


def _identify_occasion(event_id: int | None, body_id: int | None, on: date) -> Hashable:
    """Identify an event by its id. An entry does not name its meeting, which is known by its committee and date."""
    return event_id or (body_id, on)


def _filter_in_office(mandates: list[MandateRow], on: date) -> list[MandateRow]:
    return [mandate for mandate in mandates if mandate.is_in_office(on)]


def _to_rounded_minutes(length: timedelta) -> int:
    """Round a duration to a quarter of an hour, in minutes.

    Returns 0, which stands for an unknown duration, if it is empty or over 12 hours: nights are not volunteer time.
    """
    if not timedelta() < length <= _MAX_DURATION:
        return 0
    return round_to_quarter_hour(length // timedelta(minutes=1))


def _iter_meeting_occasions(
    session: Session,
    period: MembershipPeriod,
    mandates: dict[tuple[int, int], list[MandateRow]],
    durations: Mapping[int, timedelta],
) -> Iterator[VolunteerOccasion]:
    merged_into = {merge.absorbed_id: merge.kept_id for merge in session.scalars(select(PartyMerge))}
    query = (
        select(Meeting, Attendance.party_id)
        .join(Attendance, Attendance.meeting_id == Meeting.id)
        .where(
            Meeting.held_on.between(period.starts_on, period.ends_on),
            Meeting.kind.not_in(ASSEMBLIES),
            Meeting.state == MeetingState.CLOSED,
            Attendance.party_id.is_not(None),
            Attendance.presence.in_((AttendanceStatus.PRESENT, AttendanceStatus.REMOTE)),
        )
        .order_by(Attendance.id)
    )

    attendees: dict[Meeting, list[int]] = defaultdict(list)
    for meeting, person_id in session.execute(query):
        assert person_id is not None
        while person_id in merged_into:
            person_id = merged_into[person_id]
        attendees[meeting].append(person_id)

    for meeting, people in attendees.items():
        on = meeting.held_on
        planned = timedelta()
        if meeting.starts and meeting.ends:
            planned = compute_end_datetime(on, meeting.starts, meeting.ends) - datetime.combine(on, meeting.starts)

        mandates_by_person = {
            attendee_id: _filter_in_office(mandates[meeting.body_id, attendee_id], on) for attendee_id in people
        }
        yield VolunteerOccasion(
            key=f"meeting:{meeting.id}",
            title=meeting.title,
            on=on,
            body_id=meeting.body_id,
            event_id=None,
            minutes=_to_rounded_minutes(durations.get(meeting.id, planned)),
            people=tuple(
                (attendee_id, held[0].organisation_id if held else None)
                for attendee_id, held in mandates_by_person.items()
            ),
        )


def _iter_event_occasions(
    session: Session, period: MembershipPeriod, now: datetime, mandates: dict[tuple[int, int], list[MandateRow]]
) -> Iterator[VolunteerOccasion]:
    zone = ZoneInfo(load_time_zone(session))
    first = datetime.combine(period.starts_on, time(), zone)
    after = datetime.combine(period.ends_on + timedelta(days=1), time(), zone)
    query = (
        select(Event, Committee.kind, Registration.person_id, Registration.organisation_id)
        .join(Committee, Committee.id == Event.body_id)
        .join(Registration, Registration.event_id == Event.id)
        .where(
            Event.starts_at >= first,
            Event.starts_at < after,
            Event.ends_at <= now,
            Event.state.not_in(NOT_COUNTED),
            Registration.state == RegistrationState.PRESENT,
            Registration.person_id.is_not(None),
        )
        .order_by(Registration.id)
    )

    attendees: dict[Event, dict[int, int | None]] = defaultdict(dict)
    for event, kind, person_id, organisation_id in session.execute(query):
        assert event.body_id is not None
        assert person_id is not None
        held = _filter_in_office(mandates[event.body_id, person_id], event.starts_at.astimezone(zone).date())
        if kind is not CommitteeKind.CLUB or any(mandate.function is MandateFunction.LEADER for mandate in held):
            attendees[event][person_id] = organisation_id

    for event, people in attendees.items():
        yield VolunteerOccasion(
            key=f"event:{event.id}",
            title=event.title,
            on=event.starts_at.astimezone(zone).date(),
            body_id=event.body_id,
            event_id=event.id,
            minutes=_to_rounded_minutes(event.ends_at - event.starts_at),
            people=tuple(people.items()),
        )
