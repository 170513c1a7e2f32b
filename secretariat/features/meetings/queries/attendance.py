"""Load the attendance list of a meeting."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.rows import MeetingAttendanceRow
from secretariat.features.meetings.rules.attendance_list import AttendanceList
from secretariat.features.meetings.rules.presence import Elector
from secretariat.features.meetings.rules.proxies import MOOT_STATUSES, EvaluatedProxy
from secretariat.features.meetings.rules.states import ATTENDING_STATUSES, AttendanceStatus
from secretariat.features.meetings.text.meeting_phrases import format_reasons
from secretariat.features.members.models import Contact, Party
from secretariat.features.members.queries.contacts import select_current_contacts
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members.rules.name_parsing import build_name_sort_key


def load_possible_delegates(session: Session, meeting: Meeting, counting: AttendanceList) -> dict[int, list[str]]:
    """Load by party id the known people who may come for each company or child on the roll of an assembly."""
    if meeting.kind not in ASSEMBLIES:
        return {}

    contacts = defaultdict(list)
    query = select_current_contacts(meeting.held_on).with_only_columns(Contact.organisation_id, Party.name)
    for organisation_id, name in session.execute(query):
        contacts[organisation_id].append(name)

    organisation_ids = set(session.scalars(select(Party.id).where(Party.kind == PartyKind.ORGANISATION)))
    return {
        party_id: sorted({elector.representative, *contacts[party_id]} - {""})
        for party_id, elector in counting.electors.items()
        if party_id in organisation_ids or elector.has_guardian
    }


def build_attendance_rows(
    counting: AttendanceList, records: Sequence[Attendance], *, is_assembly: bool
) -> tuple[MeetingAttendanceRow, ...]:
    """Build the line of everyone on the roll, followed by other attendees and guests."""
    recorded = {row.party_id: row for row in records if row.party_id is not None}
    guests = [row for row in records if row.party_id is None]
    rows = [_build_roll_row(row, recorded.pop(id_, None), is_assembly) for id_, row in counting.electors.items()]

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
    return tuple(_add_proxies(counting, rows) if counting.proxies else rows)


def _add_proxies(counting: AttendanceList, rows: list[MeetingAttendanceRow]) -> list[MeetingAttendanceRow]:
    """Show each proxy on its giver's line: as it first counted, or else as it stands."""
    proxies: dict[int | None, EvaluatedProxy] = {}
    for state in counting.list_states():
        for proxy in state.evaluated_proxies:
            has_counted = proxy.giver_id in proxies and proxies[proxy.giver_id].counts
            if proxy.standing not in MOOT_STATUSES and not has_counted:
                proxies[proxy.giver_id] = proxy

    departure_holders = {proxy.giver_id: proxy.holder_id for proxy in counting.proxies if proxy.is_given_on_leaving}
    names = {row.party_id: row.name for row in rows} | {id_: row.holder_name for id_, row in counting.electors.items()}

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


def _build_roll_row(entry: Elector, attendance: Attendance | None, is_assembly: bool) -> MeetingAttendanceRow:
    name = entry.name
    detail = entry.representative
    if entry.has_guardian:
        detail = _("Tick if {name} votes for this child", name=entry.delegate or detail or _("a parent"))
    elif entry.person != entry.name:
        name = entry.person
        detail = entry.name

    return MeetingAttendanceRow(
        key=f"p{entry.party_id}",
        attendance_id=attendance.id if attendance else None,
        party_id=entry.party_id,
        number=entry.number,
        name=name,
        organisation=detail,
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
