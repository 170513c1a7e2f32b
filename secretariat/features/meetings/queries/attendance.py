"""Load the attendance list of a meeting."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.queries.attendance_list import load_attendance_list
from secretariat.features.meetings.queries.meetings import load_attendance_records
from secretariat.features.meetings.queries.proxies import load_proxy_records
from secretariat.features.meetings.rows import MeetingAttendanceRow, RollDetail
from secretariat.features.meetings.rules.electoral_roll import RollEntry, find_guardian_note
from secretariat.features.meetings.rules.proxies import MOOT_STATUSES, EvaluatedProxy
from secretariat.features.meetings.rules.states import ATTENDING_STATUSES, AttendanceStatus
from secretariat.features.meetings.text.meeting_phrases import format_reasons
from secretariat.features.members.rules.name_parsing import build_name_sort_key


def load_attendance_rows(
    session: Session, meeting: Meeting, roll: RollDetail, today: date
) -> tuple[MeetingAttendanceRow, ...]:
    """Load the attendance of everyone on the roll, followed by other attendees and guests."""
    recorded: dict[int, Attendance] = {}
    guests: list[Attendance] = []
    for attendance in load_attendance_records(session, meeting.id):
        if attendance.party_id is None:
            guests.append(attendance)
        else:
            recorded[attendance.party_id] = attendance

    is_assembly = meeting.kind in ASSEMBLIES
    rows = [_build_roll_row(entry, recorded.pop(entry.party_id, None), is_assembly) for entry in roll.entries]

    # Those who remain in ``recorded`` are not on the roll.
    for attendance in sorted((*recorded.values(), *guests), key=lambda row: build_name_sort_key(row.name)):
        rows.append(
            MeetingAttendanceRow(
                key=f"a{attendance.id}",
                attendance_id=attendance.id,
                party_id=attendance.party_id,
                number="",
                name=attendance.name,
                organisation=attendance.organisation,
                title=attendance.title,
                sort_key=build_name_sort_key(attendance.name),
                presence=attendance.presence,
                represented_by=attendance.represented_by,
                votes=attendance.votes,
                arrived_after=attendance.arrived_after,
                left_after=attendance.left_after,
            )
        )
    return tuple(_add_proxies(session, meeting, roll, rows, today))


def _add_proxies(
    session: Session, meeting: Meeting, roll: RollDetail, rows: list[MeetingAttendanceRow], today: date
) -> list[MeetingAttendanceRow]:
    """Show each proxy on its giver's line: as it first counted, or else as it stands."""
    records = load_proxy_records(session, meeting.id)
    if not records:
        return rows

    proxies: dict[int | None, EvaluatedProxy] = {}
    for state in load_attendance_list(session, meeting, today, roll=roll).list_states():
        for proxy in state.evaluated_proxies:
            has_counted = proxy.giver_id in proxies and proxies[proxy.giver_id].counts
            if proxy.standing not in MOOT_STATUSES and not has_counted:
                proxies[proxy.giver_id] = proxy

    departure_holders = {record.giver_id: record.holder_id for record in records if record.is_given_in_session}
    names = {row.party_id: row.name for row in rows} | {entry.party_id: entry.name for entry in roll.entries}

    def add_proxy(row: MeetingAttendanceRow) -> MeetingAttendanceRow:
        if row.left_after and row.party_id in departure_holders:
            return replace(row, departure_holder_id=departure_holders[row.party_id])
        proxy = proxies.get(row.party_id)
        if proxy is None or row.presence in ATTENDING_STATUSES:
            return row

        holder = row.represented_by
        if proxy.holder_id not in (None, proxy.giver_id):
            holder = names.get(proxy.holder_id, holder)

        presence = row.presence
        if proxy.counts:
            presence = AttendanceStatus.REPRESENTED
        elif presence is AttendanceStatus.REPRESENTED:
            presence = None
        return replace(row, proxy=proxy, represented_by=holder, presence=presence)

    return [add_proxy(row) for row in rows]


def _build_roll_row(entry: RollEntry, attendance: Attendance | None, is_assembly: bool) -> MeetingAttendanceRow:
    attendee = attendance.organisation if attendance is not None and attendance.organisation != entry.name else ""
    person = attendee or entry.representative  # Name the alternate who came, not the expected representative.

    note = find_guardian_note(entry.reasons)
    if note is not None:
        name = entry.name
        _message, values = note
        detail = _("Tick if {name} votes for this child", name=values.get("name") or _("a parent"))
    elif is_assembly and person:
        name = person
        detail = entry.name
    else:
        name = entry.name
        detail = entry.representative

    return MeetingAttendanceRow(
        key=f"p{entry.party_id}",
        attendance_id=attendance.id if attendance else None,
        party_id=entry.party_id,
        number=entry.number,
        name=name,
        organisation=detail,
        has_guardian=note is not None,
        title="" if is_assembly else entry.college,
        sort_key=entry.sort_key,
        presence=attendance.presence if attendance else None,
        represented_by=attendance.represented_by if attendance else "",
        votes=entry.votes,
        is_on_roll=True,
        arrived_after=attendance.arrived_after if attendance else None,
        left_after=attendance.left_after if attendance else None,
        no_vote_reason="" if entry.may_vote else format_reasons(entry.reasons[:1]),
    )
