"""The attendance list of a meeting: everybody expected, with what was recorded."""

from __future__ import annotations

from sqlalchemy.orm import Session

from secretariat.association.rules import ASSEMBLIES
from secretariat.base.fields import made_from
from secretariat.meetings import reads
from secretariat.meetings.records import Attendance, Meeting
from secretariat.meetings.rows import AttendanceRow, RollSheet
from secretariat.meetings.rules import RollEntry


def attendance_rows(session: Session, meeting: Meeting, roll: RollSheet) -> tuple[AttendanceRow, ...]:
    """Everybody expected (on the roll, or sitting), with what was recorded; then guests and late comers."""
    recorded: dict[int, Attendance] = {}
    guests: list[Attendance] = []
    for attendance in reads.attendance_records(session, meeting.id):
        if attendance.party_id is None:
            guests.append(attendance)
        else:
            recorded[attendance.party_id] = attendance
    is_assembly = meeting.kind in ASSEMBLIES
    rows = [_expected(entry, recorded.pop(entry.party_id, None), is_assembly) for entry in roll.entries]
    for attendance in (*recorded.values(), *guests):
        rows.append(
            made_from(
                AttendanceRow,
                attendance,
                key=f"a{attendance.id}",
                attendance_id=attendance.id,
                number="",
                sort_key=attendance.name.casefold(),
            )
        )
    return tuple(rows)


def _expected(entry: RollEntry, attendance: Attendance | None, is_assembly: bool) -> AttendanceRow:
    came = attendance.organisation if attendance is not None and attendance.organisation != entry.name else ""
    person = came or entry.representative  # the alternate who came is named, not the one who was expected
    return made_from(
        AttendanceRow,
        entry,
        key=f"p{entry.party_id}",
        attendance_id=attendance.id if attendance else None,
        name=(person or entry.name) if is_assembly else entry.name,
        organisation=entry.name if is_assembly and person else entry.representative,
        title="" if is_assembly else entry.college,
        presence=attendance.presence if attendance else None,
        represented_by=attendance.represented_by if attendance else "",
    )
