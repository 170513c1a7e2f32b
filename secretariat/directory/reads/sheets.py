"""One member whole: what the inspector shows."""

from __future__ import annotations

from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import time_zone
from secretariat.base.i18n import _
from secretariat.directory.reads.history import history_of
from secretariat.directory.rows import AttendedRow, MemberSheet, Occasion
from secretariat.directory.rules import REGISTRATION_LABELS, status_of
from secretariat.dues.reads import dues_of, standings
from secretariat.events.records import Event, Registration
from secretariat.mailing.reads import to_party as written_to
from secretariat.meetings.records import Attendance, Meeting
from secretariat.meetings.rules import MinutesState
from secretariat.members import reads as members


def member_sheet(session: Session, party_id: int, on: date) -> MemberSheet:
    """Everything of one member on a day, in a constant number of statements. Raises ``NotFound``."""
    detail = members.member(session, party_id, on)
    standing = standings(session, on, [party_id])[party_id]
    membership = detail.membership
    counted = next((each for each in detail.headcounts if each.counted_on <= on), None)
    return MemberSheet(
        detail=detail,
        standing=standing,
        status=status_of(membership.state, standing.standing) if membership else None,
        headcount=counted.count if counted else None,
        headcount_on=counted.counted_on if counted else None,
        dues=dues_of(session, party_id, on),
        attended=attended(session, party_id),
        written=written_to(session, party_id, on),
        history=history_of(session, party_id),
    )


def attended(session: Session, party_id: int) -> tuple[AttendedRow, ...]:
    """The events and meetings of a member or of a person, latest first."""
    zone = ZoneInfo(time_zone(session))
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
        .order_by(Event.starts_at.desc(), Registration.id)
    )
    rows = [
        AttendedRow(
            occasion=Occasion.EVENT,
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
    attendances = (
        select(Meeting.id, Meeting.title, Meeting.held_on, Meeting.minutes_state, Attendance.name, Attendance.presence)
        .join(Meeting, Meeting.id == Attendance.meeting_id)
        .where(Attendance.party_id.in_(members.with_absorbed(session, party_id)))
        .order_by(Meeting.held_on.desc(), Attendance.id)
    )
    rows += [
        AttendedRow(
            occasion=Occasion.MEETING,
            id=id_,
            title=title,
            held_on=held_on,
            person=name,
            presence=_(presence.label),
            has_minutes=minutes is not MinutesState.NONE,
        )
        for id_, title, held_on, minutes, name, presence in session.execute(attendances)
    ]
    rows.sort(key=lambda row: row.held_on, reverse=True)
    return tuple(rows)
