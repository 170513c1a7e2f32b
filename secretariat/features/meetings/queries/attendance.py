"""Load the attendance list of a meeting, and find who reached the limit of unexcused absences (CA-6)."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import date, timedelta

from sqlalchemy import and_, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import Reason
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.committees.queries.composition import MEETING_KIND_BY_COMMITTEE, load_committee_statutes
from secretariat.features.committees.queries.mandates import load_committee_rows, load_mandates_in_office
from secretariat.features.committees.rows import CommitteeWarning, CommitteeWarningKind, MandateRow
from secretariat.features.meetings.models.meetings import Attendance, Meeting, Roll, RollLine
from secretariat.features.meetings.queries.meetings import load_attendance_records, load_meeting_statutes
from secretariat.features.meetings.queries.members_to_convene import load_meeting_mandates
from secretariat.features.meetings.queries.proxies import load_proxy_records
from secretariat.features.meetings.rows import AbsenceRow, MeetingAttendanceRow, RollDetail
from secretariat.features.meetings.rules.electoral_roll import RollEntry, find_guardian_note
from secretariat.features.meetings.rules.proxies import MOOT_STATUSES
from secretariat.features.meetings.rules.states import AttendanceStatus, MeetingState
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
            )
        )
    return tuple(_add_proxies(session, meeting, rows, today))


def _add_proxies(
    session: Session, meeting: Meeting, rows: list[MeetingAttendanceRow], today: date
) -> list[MeetingAttendanceRow]:
    """Show each proxy on its giver's line, as the rules judge it now."""
    # Imported here so that the committees' warnings do not load the votes.
    from secretariat.features.meetings.queries.quorum import load_counting_detail, load_opening_snapshot

    records = {record.id: record for record in load_proxy_records(session, meeting.id)}
    if not records:
        return rows
    detail = load_counting_detail(session, meeting, today)
    if detail.has_check_ins:
        return rows

    evaluated = load_opening_snapshot(session, meeting, detail).evaluated_proxies
    proxies = {proxy.giver_id: proxy for proxy in evaluated if proxy.standing not in MOOT_STATUSES}
    names = {row.party_id: row.name for row in rows}
    names |= {elector.party_id: elector.name for elector in detail.electors}

    def add_proxy(row: MeetingAttendanceRow) -> MeetingAttendanceRow:
        proxy = None if row.party_id is None else proxies.get(row.party_id)
        if proxy is None or row.presence in (AttendanceStatus.PRESENT, AttendanceStatus.REMOTE):
            return row

        known_name = row.represented_by
        if proxy.holder_id is not None:
            known_name = names.get(proxy.holder_id, known_name)
        holder = records[proxy.proxy_id].holder_name or known_name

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
        detail = format_reasons((note,))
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
        no_vote_reason="" if entry.may_vote else format_reasons(entry.reasons[:1]),
    )


def load_absence_warnings(session: Session, meeting: Meeting) -> tuple[Reason, ...]:
    """Return a warning for each committee member who reached the limit of unexcused absences.

    Only recorded meetings within the current mandate count. The warning has no effect on the mandate.
    """
    statutes = load_meeting_statutes(session, meeting)
    if statutes.absences_limit is None:
        return ()

    mandates = {mandate.person_id: mandate for mandate in load_meeting_mandates(session, meeting)}
    absences = _load_absences(
        session,
        mandates,
        body_id=meeting.body_id,
        kind=meeting.kind,
        before=meeting.held_on,
        limit=statutes.absences_limit,
        article=statutes.articles.get("absences_limit", ""),
    )
    return tuple(absence.reason for absence in absences)


def load_absence_rows(session: Session, on: date) -> tuple[AbsenceRow, ...]:
    """Load the board and bureau members who have reached the absence limit on a date."""
    absences: list[AbsenceRow] = []
    for body in load_committee_rows(session, on):
        kind = MEETING_KIND_BY_COMMITTEE.get(body.kind)
        if kind is None:
            continue
        statutes = load_committee_statutes(session, body.kind, on)
        if statutes.absences_limit is None:
            continue

        mandates = {mandate.person_id: mandate for mandate in load_mandates_in_office(session, body.id, on)}
        absences += _load_absences(
            session,
            mandates,
            body_id=body.id,
            kind=kind,
            before=on + timedelta(days=1),
            limit=statutes.absences_limit,
            article=statutes.articles.get("absences_limit", ""),
        )
    return tuple(absences)


def iter_committee_warnings(session: Session, on: date) -> Iterator[tuple[int, CommitteeWarning]]:
    """Yield (committee id, warning) for each member who has reached the absence limit on a date."""
    for absence in load_absence_rows(session, on):
        message, values = absence.reason
        kind = CommitteeWarningKind.ABSENCES
        yield (
            absence.body_id,
            CommitteeWarning(kind=kind, message=message, values=values, mandate_id=absence.mandate_id),
        )


def _load_absences(
    session: Session,
    mandates: Mapping[int, MandateRow],
    *,
    body_id: int,
    kind: MeetingKind,
    before: date,
    limit: int,
    article: str,
) -> list[AbsenceRow]:
    query = (
        select(RollLine.party_id, Meeting.held_on, Attendance.presence)
        .join(Roll, Roll.id == RollLine.roll_id)
        .join(Meeting, Meeting.id == Roll.meeting_id)
        .outerjoin(Attendance, and_(Attendance.meeting_id == Meeting.id, Attendance.party_id == RollLine.party_id))
        .where(
            Meeting.body_id == body_id,
            Meeting.kind == kind,
            Meeting.state == MeetingState.CLOSED,
            Meeting.held_on < before,
        )
        .order_by(Meeting.held_on, Meeting.id)
    )

    held_counts: dict[int, int] = defaultdict(int)
    missed: dict[int, list[date]] = defaultdict(list)
    for party_id, held_on, presence in session.execute(query):
        if party_id in mandates and held_on >= mandates[party_id].starts_on:
            held_counts[party_id] += 1
            if presence in (None, AttendanceStatus.ABSENT):
                missed[party_id].append(held_on)

    return [
        AbsenceRow(
            body_id=body_id,
            mandate_id=mandates[party_id].id,
            person=mandates[party_id].person,
            missed_on=tuple(missed[party_id]),
            held_count=held_counts[party_id],
            limit=limit,
            article=article,
        )
        for party_id in sorted(missed, key=lambda party_id: mandates[party_id].sort_key)
        if len(missed[party_id]) >= limit
    ]
