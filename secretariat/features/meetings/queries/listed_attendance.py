"""Read a ticked attendance list as arrivals at the opening, so that the rules of the sitting apply to it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from sqlalchemy.orm import Session

from secretariat.core.name_comparison import is_same_name
from secretariat.core.text_normalization import name_key
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.queries.meetings import is_short_minutes_started, load_attendance_records
from secretariat.features.meetings.rows import LiveMeetingDetail, MovementRow
from secretariat.features.meetings.rules.presence import (
    MODE_BY_ATTENDANCE,
    Elector,
    MovementKind,
    PresenceSnapshot,
    QuorumCount,
    count_quorum,
)
from secretariat.features.meetings.rules.states import HELD_MEETING_STATES, AttendanceStatus, MinutesState

_UNSTORED_MOVEMENT_ID = 0  # an arrival read from the list has no record


def load_listed_snapshot(session: Session, meeting: Meeting, detail: LiveMeetingDetail) -> PresenceSnapshot:
    """Compute the attendees, valid proxies and quorum of a meeting from its attendance list or its totals."""
    if (totals := meeting.totals) is not None:
        # Nobody knows which holders came, so the recorded proxies are not judged.
        nobody = replace(detail, movements=(), proxies=()).snapshot()
        return replace(nobody, totals=totals, quorum=count_quorum(detail.figures, {}, {}, {}, totals=totals))

    rows = load_attendance_records(session, meeting.id)

    # A list has no hours: whatever was entered, and whenever, holds for the whole meeting.
    times = [detail.now]
    for proxy in detail.proxies:
        times += filter(None, (proxy.received_at, proxy.withdrawn_at, proxy.overruled_at))
        times += (assignment.at for assignment in proxy.assignments)
    at = max(times)

    arrivals = _list_arrivals(rows, at)
    is_over = bool(arrivals) and (
        meeting.held_on < detail.meeting.today
        or meeting.state in HELD_MEETING_STATES
        or meeting.minutes_state is not MinutesState.NONE
    )

    listed = replace(
        detail,
        electors=_list_electors(session, detail, rows),
        movements=arrivals,
        opened_at=at if is_over else None,
        closed_at=None,
        president_id=_find_chair_id(detail),
    )
    snapshot = listed.snapshot(at, is_over=is_over)

    if not meeting.quorum_counts_list_only:
        return snapshot

    holders = match_listed_holders(rows)
    return replace(
        snapshot,
        evaluated_proxies=(),
        all_represented=holders,
        represented={giver: holder for giver, holder in holders.items() if giver in snapshot.electors},
        quorum=count_quorum_as_listed(detail, rows),
    )


def _list_arrivals(rows: Sequence[Attendance], at: datetime) -> tuple[MovementRow, ...]:
    return tuple(
        MovementRow(
            id=_UNSTORED_MOVEMENT_ID,
            party_id=row.party_id,
            name=row.name,
            person="",
            kind=MovementKind.ARRIVED,
            mode=MODE_BY_ATTENDANCE[row.presence],
            at=at,
        )
        for row in rows
        if row.party_id is not None and row.presence in MODE_BY_ATTENDANCE
    )


def count_quorum_as_listed(detail: LiveMeetingDetail, rows: Sequence[Attendance]) -> QuorumCount:
    """Count the quorum of an attendance list without checking its proxies, as version 1.0.0 did."""
    present = {
        _get_attendee_key(row): MODE_BY_ATTENDANCE[row.presence] for row in rows if row.presence in MODE_BY_ATTENDANCE
    }
    votes = {_get_attendee_key(row): row.votes for row in rows}
    return count_quorum(detail.figures, votes, present, match_listed_holders(rows))


def _list_electors(session: Session, detail: LiveMeetingDetail, rows: Sequence[Attendance]) -> tuple[Elector, ...]:
    """Return the roll, with the members that short minutes list although they hold no mandate."""
    known_ids = {elector.party_id for elector in detail.electors}
    others = tuple(
        Elector(
            party_id=row.party_id,
            number="",
            name=row.name,
            sort_key="",
            representative="",
            college=row.title,
            votes=row.votes,
            may_vote=True,
        )
        for row in rows
        if row.votes and row.party_id is not None and row.party_id not in known_ids
    )

    if others and is_short_minutes_started(session, detail.meeting.id):
        return detail.electors + others
    return detail.electors


def match_listed_holders(rows: Sequence[Attendance]) -> dict[int, int]:
    """Map each party listed as represented to the attendee named as holder, or else to itself."""
    present = [row for row in rows if row.presence in MODE_BY_ATTENDANCE]
    keys = {}
    for row in present:
        for name in filter(None, (row.organisation, row.name)):
            keys[name_key(name)] = _get_attendee_key(row)

    return {
        row.party_id: keys.get(name_key(row.represented_by), row.party_id)
        for row in rows
        if row.party_id is not None and row.presence is AttendanceStatus.REPRESENTED
    }


def _get_attendee_key(row: Attendance) -> int:
    """Return the key under which the quorum counts an attendee.

    A guest has no party id. The negated id of the attendance record stands in, since it cannot equal one.
    """
    return row.party_id or -row.id


def _find_chair_id(detail: LiveMeetingDetail) -> int | None:
    """Find who receives the blank proxies: the chair named in the minutes, else the president."""
    chair = detail.meeting.minutes.chaired_by
    if not (chair and detail.proxies):
        return detail.president_id
    matches = [elector for elector in detail.electors if is_same_name(chair, elector.name)]
    matches += [elector for elector in detail.electors if is_same_name(chair, elector.representative)]
    return matches[0].party_id if matches else detail.president_id
