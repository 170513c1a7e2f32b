"""Load the quorum that a meeting's page, the home page and its papers show."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import date, datetime

from sqlalchemy.orm import Session

from secretariat.core.text_normalization import name_key
from secretariat.features.meetings import queries
from secretariat.features.meetings.live_meeting.queries import load_live_meeting_detail, load_live_meeting_record
from secretariat.features.meetings.live_meeting.rows import LiveMeetingDetail
from secretariat.features.meetings.live_meeting.rules import ATTENDANCE_BY_MODE, QuorumCount, count_quorum
from secretariat.features.meetings.models import Attendance, Meeting
from secretariat.features.meetings.proxies.queries import load_proxy_records
from secretariat.features.meetings.proxies.rules import VALID_PROXY_STATUSES
from secretariat.features.meetings.rows import RollDetail
from secretariat.features.meetings.rules import AttendanceStatus, MeetingState, MinutesState, QuorumFigures
from secretariat.features.meetings.voting.queries import add_advance_voters
from secretariat.features.meetings.voting.queries.imported_ballots import load_voters_imported_after


def load_meeting_quorum(
    session: Session, meeting: Meeting, roll: RollDetail, today: date, now: datetime | None = None
) -> QuorumCount:
    """Count the quorum at the opening or, without check-ins, from the attendance list.

    Given ``now``, a meeting in progress is counted as it stands, and a coming one includes the proxies received.
    """
    is_coming = (
        now is not None
        and meeting.held_on >= today
        and meeting.state in (MeetingState.DRAFT, MeetingState.CONVENED)
        and meeting.minutes_state is MinutesState.NONE
    )
    expected: dict[int, int | None] = {}
    record = load_live_meeting_record(session, meeting.id)
    at = now or (record.opened_at if record else None)
    if at is not None and (record is not None or (is_coming and load_proxy_records(session, meeting.id))):
        detail = load_live_meeting_detail(session, meeting, now=at, today=today, reads_codes=False)
        detail = add_advance_voters(session, detail)
        if detail.movements and now is not None and (is_coming or meeting.state is MeetingState.OPEN):
            return detail.snapshot().quorum
        if detail.movements and detail.opened_at is not None:
            return rewind_to_opening(session, detail).snapshot(detail.opened_at).quorum
        if is_coming:
            proxies = detail.snapshot().evaluated_proxies
            expected = {proxy.giver_id: proxy.holder_id for proxy in proxies if proxy.standing in VALID_PROXY_STATUSES}
    votes = {entry.party_id: entry.votes for entry in roll.entries if entry.party_id in expected}
    return count_listed_quorum(roll.quorum, queries.load_attendance_records(session, meeting.id), expected, votes)


def rewind_to_opening(session: Session, detail: LiveMeetingDetail) -> LiveMeetingDetail:
    """Return a meeting's detail without the roll corrections and the imported votes that came after its opening."""
    if detail.opened_at is None:
        return detail
    late_voter_ids = load_voters_imported_after(session, detail.meeting.id, detail.opened_at)
    return replace(detail.with_roll_at(detail.opened_at), advance=detail.advance - late_voter_ids)


def count_listed_quorum(
    figures: QuorumFigures,
    attended: Iterable[Attendance],
    expected: Mapping[int, int | None] | None = None,
    expected_votes: Mapping[int, int] | None = None,
) -> QuorumCount:
    """Count the quorum from an attendance list; ``expected`` maps the givers of further proxies to their holders."""
    rows = {row.party_id or -row.id: row for row in attended}  # A guest has no party id, but may hold a proxy.
    modes = {presence: mode for mode, presence in ATTENDANCE_BY_MODE.items()}
    present = {key: modes[row.presence] for key, row in rows.items() if row.presence in modes}
    by_name = {name_key(name): key for key in present for name in (rows[key].organisation, rows[key].name) if name}
    holders = {giver: holder for giver, holder in (expected or {}).items() if giver not in present}
    for key, row in rows.items():
        if row.presence is AttendanceStatus.REPRESENTED:
            holders[key] = by_name.get(name_key(row.represented_by))
    votes = {**(expected_votes or {}), **{key: row.votes for key, row in rows.items()}}
    return count_quorum(figures, votes, present, holders)
