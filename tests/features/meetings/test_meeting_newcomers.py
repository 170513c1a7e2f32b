"""Who counts in a sitting, who joined that evening included; and a sitting ends by its closing only."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn
from secretariat.features.meetings.live_meeting.service.check_in import NotOnRollError
from secretariat.features.meetings.rules.presence import ParticipationMode
from secretariat.features.meetings.rules.states import ENDED_MEETING_STATES, MeetingState
from secretariat.features.meetings.service.meetings import MeetingStateError
from tests.helpers.services.board_sample import at
from tests.helpers.services.meeting_newcomers import join
from tests.helpers.services.meetings_sample import prepare
from tests.helpers.services.voting_sample import board_in_session
from tests.helpers.tables import assert_undoable


def test_a_member_whom_the_frozen_roll_lacks_is_added_and_comes_in(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    meeting = sample.meeting_id
    clock.instant = at(18, 30)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=sample.members["Abeille"]))
    before = app.meetings.roll(meeting)
    late = join(app, "Tardive", date(2027, 6, 17))
    with pytest.raises(NotOnRollError):
        app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=late))
    assert assert_undoable(app, lambda: app.live_meeting.add_newcomers(meeting)) == ("Tardive",)
    after = app.meetings.roll(meeting)
    assert tuple(entry for entry in after.entries if entry.party_id != late) == before.entries
    assert after.quorum.voter_count == before.quorum.voter_count + 1
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=late))
    assert late in app.live_meeting.snapshot(meeting).present


def test_who_joined_after_the_reference_day_is_added_without_a_vote(app: Application, clock: FixedClock) -> None:
    meeting = prepare(app).meeting_id
    app.association.set_statute(
        SetStatute(
            meeting_kind=MeetingKind.ORDINARY, name="reference_day", value="convocation", effective_on=date(2021, 1, 1)
        )
    )
    app.meetings.convene(meeting)
    app.meetings.freeze_roll(meeting)
    clock.instant = at(18, 30)
    late = join(app, "Tardive", date(2027, 6, 17))
    app.live_meeting.add_newcomers(meeting)
    assert [entry.may_vote for entry in app.meetings.roll(meeting).entries if entry.party_id == late] == [False]


def test_a_roll_that_lacks_nobody_says_so(app: Application) -> None:
    meeting = prepare(app).meeting_id
    app.meetings.freeze_roll(meeting)
    with pytest.raises(NotOnRollError):
        app.live_meeting.add_newcomers(meeting)


@pytest.mark.parametrize("state", sorted(ENDED_MEETING_STATES))
def test_an_open_sitting_is_not_ended_from_outside(app: Application, clock: FixedClock, state: MeetingState) -> None:
    """« Quorum non atteint » stood over resolutions that were adopted, and the sitting stayed open for ever."""
    board = board_in_session(app, clock)
    with pytest.raises(MeetingStateError):
        app.meetings.end_meeting(board.meeting, state)


def test_without_a_quorum_whoever_takes_part_is_counted(app: Application, clock: FixedClock) -> None:
    """An assembly held by video showed « 0 » above everybody who was there."""
    sample = prepare(app)
    for name, value in (("quorum", None), ("quorum_counts_remote", False)):
        rule = SetStatute(meeting_kind=MeetingKind.ORDINARY, name=name, value=value, effective_on=date(2021, 1, 1))
        app.association.set_statute(rule)
    clock.instant = at(18, 30)
    app.live_meeting.check_in(
        MeetingCheckIn(meeting_id=sample.meeting_id, party_id=sample.members["Abeille"], mode=ParticipationMode.REMOTE)
    )
    assert app.live_meeting.snapshot(sample.meeting_id).quorum.counted == 1
