"""Load the attendance list of a meeting."""

from __future__ import annotations

from sqlalchemy.orm import Session

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings import queries
from secretariat.features.meetings.models import Attendance, Meeting
from secretariat.features.meetings.rows import MeetingAttendanceRow, RollDetail
from secretariat.features.meetings.rules import RollEntry


def load_attendance_rows(session: Session, meeting: Meeting, roll: RollDetail) -> tuple[MeetingAttendanceRow, ...]:
    """Load the attendance of everyone on the roll, followed by other attendees and guests."""
    recorded: dict[int, Attendance] = {}
    guests: list[Attendance] = []
    for attendance in queries.load_attendance_records(session, meeting.id):
        if attendance.party_id is None:
            guests.append(attendance)
        else:
            recorded[attendance.party_id] = attendance
    is_assembly = meeting.kind in ASSEMBLIES
    rows = [_build_roll_row(entry, recorded.pop(entry.party_id, None), is_assembly) for entry in roll.entries]
    for attendance in (*recorded.values(), *guests):
        rows.append(
            copy_fields(
                MeetingAttendanceRow,
                attendance,
                key=f"a{attendance.id}",
                attendance_id=attendance.id,
                number="",
                sort_key=attendance.name.casefold(),
            )
        )
    return tuple(rows)


def _build_roll_row(entry: RollEntry, attendance: Attendance | None, is_assembly: bool) -> MeetingAttendanceRow:
    attendee = attendance.organisation if attendance is not None and attendance.organisation != entry.name else ""
    person = attendee or entry.representative  # Name the alternate who came, not the expected representative.
    return copy_fields(
        MeetingAttendanceRow,
        entry,
        key=f"p{entry.party_id}",
        attendance_id=attendance.id if attendance else None,
        name=(person or entry.name) if is_assembly else entry.name,
        organisation=entry.name if is_assembly and person else entry.representative,
        title="" if is_assembly else entry.college,
        presence=attendance.presence if attendance else None,
        represented_by=attendance.represented_by if attendance else "",
    )
