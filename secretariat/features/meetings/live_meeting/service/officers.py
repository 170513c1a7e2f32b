"""Record the chair, secretary and tellers of a meeting, and their handovers."""

from __future__ import annotations

from datetime import datetime

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.live_meeting.commands import OpenLiveMeeting
from secretariat.features.meetings.models.live_meeting import (
    LiveMeeting,
    OfficerHandover,
)
from secretariat.features.meetings.queries import live_meeting as live_meeting_queries
from secretariat.features.meetings.rules.officers import MeetingOfficers
from secretariat.features.meetings.rules.presence import MovementKind


def set_opening_officers(live_meeting: LiveMeeting, command: OpenLiveMeeting) -> None:
    """Set the chair, secretary and tellers with which a meeting opens."""
    _write_officers(live_meeting, _build_officers(command))
    live_meeting.tellers = command.tellers.strip()


def correct_or_replace_officers(
    unit: WriteUnit, live_meeting: LiveMeeting, command: OpenLiveMeeting, *, at: datetime, voted_at: datetime | None
) -> bool:
    """Correct or replace the officers of an open meeting; return whether a handover was recorded.

    Names are only corrected until the chair leaves or a vote is opened under these officers; ``voted_at`` is when the
    last vote was opened.
    """
    live_meeting.tellers = command.tellers.strip()
    former = live_meeting_queries.load_meeting_officers(unit.session, live_meeting)[-1]
    requested = _build_officers(command)
    handovers = live_meeting_queries.load_officer_handovers(unit.session, live_meeting.meeting_id)
    record = handovers[-1] if handovers else live_meeting  # the row that holds the current officers

    assert former.since is not None
    has_held_vote = voted_at is not None and voted_at >= former.since
    if not has_held_vote and not _has_chair_left(unit, live_meeting.meeting_id, former):
        _write_officers(record, requested)
        return False

    takes_chair = former.is_chair_replaced_by(requested)
    takes_minutes = has_held_vote and former.is_secretary_replaced_by(requested)
    updated = former.updated_with(requested)
    if takes_chair or takes_minutes:
        change = OfficerHandover(meeting_id=live_meeting.meeting_id, at=at)
        _write_officers(change, updated)
        unit.add(change)
        unit.touch(live_meeting)

    # The former officers keep the roles that were handed over; the other names are only corrected.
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
    last = live_meeting_queries.find_last_movement(unit.session, meeting_id, officers.chair_id)
    return last is not None and last.kind is MovementKind.LEFT and last.at >= officers.since


def _build_officers(command: OpenLiveMeeting) -> MeetingOfficers:
    return MeetingOfficers(
        chair_id=command.chair_id, chaired_by=command.chaired_by.strip(), secretary=command.secretary.strip()
    )


def _write_officers(record: LiveMeeting | OfficerHandover, officers: MeetingOfficers) -> None:
    record.chair_id = officers.chair_id
    record.chaired_by = officers.chaired_by
    record.secretary = officers.secretary
