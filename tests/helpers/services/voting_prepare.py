"""Open the assembly of the meetings sample."""

from __future__ import annotations

from datetime import timedelta

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, OpenLiveMeeting
from tests.helpers.services.meetings_sample import HELD_ON


def in_session(app: Application, clock: FixedClock, meeting: int, *party_ids: int) -> None:
    """Move the clock to the day of the assembly, check in some members and open it."""
    clock.instant += HELD_ON - clock.instant.date() + timedelta(hours=7)
    for party_id in party_ids:
        app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=party_id))
    app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=meeting))
