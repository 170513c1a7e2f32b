"""Test that the attendance list cannot contradict the check-ins of a closed meeting."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, OpenLiveMeeting
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.states import AttendanceStatus
from tests.helpers.services.meetings_sample import MeetingSample, prepare


@pytest.fixture
def sample(app: Application, clock: FixedClock) -> MeetingSample:
    """Hold and close a meeting at which Abeille holds Tramontane's proxy."""
    sample = prepare(app)
    meeting_id = sample.meeting_id
    holder_id = sample.members["Abeille"]
    app.proxies.record(RecordProxy(meeting_id=meeting_id, giver_id=sample.members["Tramontane"], holder_id=holder_id))

    clock.instant = datetime(2027, 6, 17, 16, 30, tzinfo=UTC)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting_id, party_id=holder_id))
    app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=meeting_id))
    app.live_meeting.close_meeting(meeting_id)
    return sample


@pytest.mark.parametrize("name", ["Abeille", "Tramontane"])
def test_attendance_recorded_during_the_live_meeting_cannot_be_cleared(
    app: Application, sample: MeetingSample, name: str
) -> None:
    (row,) = (row for row in app.meetings.attendance(sample.meeting_id) if row.party_id == sample.members[name])
    with pytest.raises(UserError, match="Arrivée ou départ"):
        app.meetings.remove_presence(row.attendance_id or 0)


@pytest.mark.parametrize(
    ("name", "presence"), [("Abeille", AttendanceStatus.ABSENT), ("Perdue", AttendanceStatus.PRESENT)]
)
def test_typed_attendance_cannot_contradict_the_check_ins(
    app: Application, sample: MeetingSample, name: str, presence: AttendanceStatus
) -> None:
    command = RecordPresence(meeting_id=sample.meeting_id, party_id=sample.members[name], presence=presence)
    with pytest.raises(UserError, match="Arrivée ou départ"):
        app.meetings.record_presence(command)
    with pytest.raises(UserError, match="Arrivée ou départ"):
        app.meetings.record_presences([sample.members[name]], command)


def test_guests_and_apologies_can_still_be_typed_and_cleared(app: Application, sample: MeetingSample) -> None:
    before = app.meetings.attendance(sample.meeting_id)
    for command in (
        RecordPresence(meeting_id=sample.meeting_id, name="Zoé", presence=AttendanceStatus.PRESENT),
        RecordPresence(
            meeting_id=sample.meeting_id, party_id=sample.members["Perdue"], presence=AttendanceStatus.EXCUSED
        ),
    ):
        app.meetings.remove_presence(app.meetings.record_presence(command))
    assert app.meetings.attendance(sample.meeting_id) == before
