"""Derive the attendance list of a meeting from its check-ins and proxies."""

from __future__ import annotations

from datetime import datetime

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.queries.meetings import load_attendance_records
from secretariat.features.meetings.rows import LiveMeetingDetail
from secretariat.features.meetings.rules.presence import (
    ATTENDANCE_BY_MODE,
    MovementKind,
)
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.members.models import Party


def save_final_attendance(
    unit: WriteUnit, meeting: Meeting, detail: LiveMeetingDetail, *, opened_at: datetime, closed_at: datetime
) -> None:
    """Save an attendance record for each party that checked in or was represented.

    Other excused members stay excused. A voter marked present who never checked in becomes absent, as in the minutes.
    """
    existing = {row.party_id: row for row in load_attendance_records(unit.session, meeting.id)}
    electors = {member.party_id: member for member in detail.electors}
    arrivals = {row.party_id: row for row in reversed(detail.movements) if row.kind is MovementKind.ARRIVED}

    # By party: (presence, name of the proxy holder). The holder at the opening wins over the one at the closing.
    statuses = {party_id: (ATTENDANCE_BY_MODE[row.mode], "") for party_id, row in arrivals.items()}
    for at in (closed_at, opened_at):
        for giver_id, holder_id in detail.snapshot(at).all_represented.items():
            if giver_id not in arrivals:
                holder = electors.get(holder_id)
                holder_name = holder.name if holder else unit.get(Party, holder_id).name
                statuses[giver_id] = (AttendanceStatus.REPRESENTED, holder_name)

    for member in detail.electors:
        recorded = existing.get(member.party_id)
        is_missing = detail.is_counted(member) and member.party_id not in statuses
        if is_missing and recorded and recorded.presence is not AttendanceStatus.EXCUSED:
            recorded.presence = AttendanceStatus.ABSENT
            recorded.represented_by = ""

    for party_id, (presence, represented_by) in statuses.items():
        elector = electors.get(party_id)
        row = existing.get(party_id) or Attendance(
            meeting_id=meeting.id,
            party_id=party_id,
            name=elector.name if elector else unit.get(Party, party_id).name,
            organisation=elector.representative if elector else "",
            presence=presence,
            votes=elector.votes if elector else 0,
        )
        row.presence = presence
        row.represented_by = represented_by
        if presence is not AttendanceStatus.REPRESENTED and arrivals[party_id].person and meeting.kind in ASSEMBLIES:
            row.organisation = arrivals[party_id].person
        unit.add(row)
