"""Test the agenda of a meeting whose resolutions will only be created when it opens."""

from __future__ import annotations

from datetime import time

from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.routes import LiveMeetingRoute
from secretariat.features.meetings.ui.live_meeting.view import LiveMeetingView
from secretariat.features.meetings.voting.commands import SaveElection
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.ui.windows import settle


def test_a_prepared_election_is_not_taken_for_the_only_vote(demo_window: MainWindow) -> None:
    app = demo_window.context.opened
    meeting_id = app.meetings.save_meeting(
        SaveMeeting(
            kind=MeetingKind.ORDINARY, held_on=app.today, starts=time(19), ends=time(21), with_typical_agenda=True
        )
    )
    app.voting.save_election(SaveElection(meeting_id=meeting_id, body_id=CommitteeKind.BOARD, seats=1))

    demo_window.go_to(LiveMeetingRoute(meeting_id))
    settle(demo_window)
    view = demo_window.findChild(LiveMeetingView)
    assert view.current_point().number == 1
    assert not view.agenda.count.text()
