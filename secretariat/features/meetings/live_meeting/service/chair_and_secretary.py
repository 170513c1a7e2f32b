"""Record the chair and secretary of a meeting, as a correction or as a timed handover."""

from __future__ import annotations

from datetime import datetime

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.live_meeting import queries
from secretariat.features.meetings.live_meeting.commands import OpenLiveMeeting
from secretariat.features.meetings.live_meeting.models import LiveMeeting, OfficerHandover
from secretariat.features.meetings.live_meeting.rules import MeetingOfficers, MovementKind


def set_opening_officers(live_meeting: LiveMeeting, command: OpenLiveMeeting) -> None:
    """Set the chair, secretary and tellers with which a meeting opens."""
    _write_officers(live_meeting, _build_officers(command))
    live_meeting.tellers = command.tellers.strip()


def change_officers(
    unit: WriteUnit, live_meeting: LiveMeeting, command: OpenLiveMeeting, *, at: datetime, voted_at: datetime | None
) -> bool:
    """Correct or replace the officers of an open meeting; return whether a handover was recorded.

    Names are only corrected until the chair leaves or a vote is opened under these officers; ``voted_at`` is when the
    last vote was opened.
    """
    live_meeting.tellers = command.tellers.strip()
    former, requested = queries.load_meeting_officers(unit.session, live_meeting)[-1], _build_officers(command)
    record = next(reversed(queries.load_officer_handovers(unit.session, live_meeting.meeting_id)), live_meeting)
    assert former.since is not None
    is_used = voted_at is not None and voted_at >= former.since
    if not is_used and not _has_chair_left(unit, live_meeting.meeting_id, former):
        _write_officers(record, requested)
        return False
    takes_chair = former.is_chair_replaced_by(requested)
    takes_minutes = is_used and former.is_secretary_replaced_by(requested)
    updated = former.updated_with(requested)
    if takes_chair or takes_minutes:
        change = OfficerHandover(meeting_id=live_meeting.meeting_id, at=at)
        _write_officers(change, updated)
        unit.add(change)
        unit.touch(live_meeting)
    _write_officers(
        record,
        MeetingOfficers(
            chair_id=former.chair_id if takes_chair else updated.chair_id,
            chaired_by=former.chaired_by if takes_chair else updated.chaired_by,
            secretary=former.secretary if takes_minutes else updated.secretary,
        ),
    )
    return takes_chair or takes_minutes


def _has_chair_left(unit: WriteUnit, meeting_id: int, officers: MeetingOfficers) -> bool:
    if officers.chair_id is None or officers.since is None:
        return False
    last = queries.find_last_movement(unit.session, meeting_id, officers.chair_id)
    return last is not None and last.kind is MovementKind.LEFT and last.at >= officers.since


def _build_officers(command: OpenLiveMeeting) -> MeetingOfficers:
    return MeetingOfficers(
        chair_id=command.chair_id, chaired_by=command.chaired_by.strip(), secretary=command.secretary.strip()
    )


def _write_officers(record: LiveMeeting | OfficerHandover, officers: MeetingOfficers) -> None:
    record.chair_id, record.chaired_by = officers.chair_id, officers.chaired_by
    record.secretary = officers.secretary
