"""Load the events and meetings that a member or a person took part in."""

from __future__ import annotations

from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.features.association.queries import load_time_zone
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.rules.states import MinutesState
from secretariat.features.members.queries.merges import load_ids_with_absorbed
from secretariat.features.members_tab.member_display_status import REGISTRATION_LABELS
from secretariat.features.members_tab.rows import (
    AttendedRow,
    GatheringKind,
)


def load_party_attendance(session: Session, party_id: int) -> tuple[AttendedRow, ...]:
    """Load the events and meetings of a member or a person, newest first."""
    rows = [*_load_event_attendance(session, party_id), *_load_meeting_attendance(session, party_id)]
    return tuple(sorted(rows, key=lambda row: row.held_on, reverse=True))


def _load_event_attendance(session: Session, party_id: int) -> list[AttendedRow]:
    zone = ZoneInfo(load_time_zone(session))
    registrations = (
        select(
            Event.id,
            Event.title,
            Event.starts_at,
            Registration.name,
            Registration.state,
            Registration.registered_at,
            Registration.arrived_at,
        )
        .join(Event, Event.id == Registration.event_id)
        .where((Registration.organisation_id == party_id) | (Registration.person_id == party_id))
        .where(~Registration.is_walk_in | (Registration.state != RegistrationState.CANCELLED))  # ticked by mistake
        .order_by(Event.starts_at.desc(), Registration.id)
    )

    return [
        AttendedRow(
            occasion=GatheringKind.EVENT,
            id=id_,
            title=title,
            held_on=starts_at.astimezone(zone).date(),
            person=name,
            presence=_(REGISTRATION_LABELS[state]),
            registered_at=registered_at,
            arrived_at=arrived_at,
        )
        for id_, title, starts_at, name, state, registered_at, arrived_at in session.execute(registrations)
    ]


def _load_meeting_attendance(session: Session, party_id: int) -> list[AttendedRow]:
    attendances = (
        select(Meeting.id, Meeting.title, Meeting.held_on, Meeting.minutes_state, Attendance.name, Attendance.presence)
        .join(Meeting, Meeting.id == Attendance.meeting_id)
        .where(Attendance.party_id.in_(load_ids_with_absorbed(session, party_id)))
        .order_by(Meeting.held_on.desc(), Attendance.id)
    )

    return [
        AttendedRow(
            occasion=GatheringKind.MEETING,
            id=id_,
            title=title,
            held_on=held_on,
            person=name,
            presence=_(presence.label),
            has_minutes=minutes is not MinutesState.NONE,
        )
        for id_, title, held_on, minutes, name, presence in session.execute(attendances)
    ]
