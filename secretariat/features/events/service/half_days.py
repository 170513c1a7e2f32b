"""Store an event's half-days, and the attendance that a check-in gives at one of them."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.events.models import Event, HalfDay, HalfDayAttendance, Registration
from secretariat.features.events.queries.half_days import (
    find_checkin_half_day,
    load_half_day_attendances,
    load_half_days,
    load_half_days_detail,
)
from secretariat.features.events.rows.events import (
    HalfDaysDetail,
)
from secretariat.features.events.rules.half_days import HalfDayHours


class HalfDayCheckIn:
    """Mark attendance at the current half-day. Create it before changing any registration."""

    def __init__(self, unit: WriteUnit, detail: HalfDaysDetail, hours: HalfDayHours, row: HalfDay) -> None:
        self._unit = unit
        self._attended = detail.attended
        self._hours = hours
        self._id = row.id

    def has_attended(self, person: Registration) -> bool:
        return self._hours in self._attended.get(person.id, ())

    def has_attended_another(self, person: Registration) -> bool:
        return any(hours != self._hours for hours in self._attended.get(person.id, ()))

    def mark_present(self, person: Registration) -> None:
        self._unit.add(HalfDayAttendance(registration_id=person.id, half_day_id=self._id))

    def unmark_present(self, person: Registration) -> None:
        """Delete the participant's attendance record for this half-day."""
        query = select(HalfDayAttendance).filter_by(registration_id=person.id, half_day_id=self._id)
        for attendance in self._unit.session.scalars(query).all():
            self._unit.delete(attendance)


def start_half_day_check_in(unit: WriteUnit, event: Event) -> HalfDayCheckIn | None:
    """Return the attendance recorder for the current half-day.

    Returns None if the event has fewer than two half-days to sign for, or those of the day are over.
    """
    if (hours := find_checkin_half_day(unit.session, event, unit.now)) is None:
        return None
    detail, rows = persist_half_days(unit, event.id)
    return HalfDayCheckIn(unit, detail, hours, rows[hours])


def persist_half_days(unit: WriteUnit, event_id: int) -> tuple[HalfDaysDetail, dict[HalfDayHours, HalfDay]]:
    """Lock an event and store its guessed half-days and implied attendance.

    Attendance rows that no longer count are deleted. Returns the detail and the half-day records by hours.
    """
    unit.session.get(Event, event_id, with_for_update=True)
    detail = load_half_days_detail(unit.session, event_id, now=unit.now)
    rows = load_half_days(unit.session, event_id)
    if not rows:
        for hours in detail.half_days:
            half_day = HalfDay(event_id=event_id, days_after=hours.day, starts=hours.starts, ends=hours.ends)
            rows[hours] = unit.add(half_day)

    missing: set[tuple[int, int]] = set()
    for registration_id, attended in detail.attended.items():
        missing.update((registration_id, rows[hours].id) for hours in attended)

    for attendance in load_half_day_attendances(unit.session, event_id):
        key = (attendance.registration_id, attendance.half_day_id)
        if key in missing:
            missing.remove(key)
        else:
            unit.delete(attendance)
    for registration_id, half_day_id in sorted(missing):
        unit.add(HalfDayAttendance(registration_id=registration_id, half_day_id=half_day_id))
    return detail, rows
