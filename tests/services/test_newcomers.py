"""Who counts in a sitting, who joined that evening included; and a sitting ends by its closing only."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.association.commands import SetStatute
from secretariat.association.rules import MeetingKind
from secretariat.base.clock import FixedClock
from secretariat.meetings.rules import ENDINGS, MeetingState
from secretariat.meetings.service import WrongStep
from secretariat.meetings.sitting.commands import CheckIn
from secretariat.meetings.sitting.rules import Mode
from secretariat.meetings.sitting.service.base import VoteDecided
from secretariat.meetings.sitting.service.door import NotExpected
from secretariat.members.commands import AddMember
from tests.helpers.tables import assert_undoable
from tests.services.board_sample import at
from tests.services.meetings_sample import HONORARY, prepare
from tests.services.test_voting_course import decide
from tests.services.voting_sample import board_in_session


def join(app: Application, name: str, on: date) -> int:
    return app.members.add_member(AddMember(name=name, category_id=HONORARY, joined_on=on))


def test_a_member_whom_the_frozen_roll_lacks_is_added_and_comes_in(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    meeting, clock.instant = sample.meeting_id, at(18, 30)
    app.sitting.check_in(CheckIn(meeting_id=meeting, party_id=sample.members["Abeille"]))
    before = app.meetings.roll(meeting)
    late = join(app, "Tardive", date(2027, 6, 17))
    with pytest.raises(NotExpected):
        app.sitting.check_in(CheckIn(meeting_id=meeting, party_id=late))
    assert assert_undoable(app, lambda: app.sitting.add_newcomers(meeting)) == ("Tardive",)
    after = app.meetings.roll(meeting)
    assert tuple(each for each in after.entries if each.party_id != late) == before.entries
    assert after.quorum.voter_count == before.quorum.voter_count + 1
    app.sitting.check_in(CheckIn(meeting_id=meeting, party_id=late))
    assert late in app.sitting.moment(meeting).present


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
    app.sitting.add_newcomers(meeting)
    assert [each.may_vote for each in app.meetings.roll(meeting).entries if each.party_id == late] == [False]


def test_a_roll_that_lacks_nobody_says_so(app: Application) -> None:
    meeting = prepare(app).meeting_id
    app.meetings.freeze_roll(meeting)
    with pytest.raises(NotExpected):
        app.sitting.add_newcomers(meeting)


def test_nobody_is_added_to_the_roll_on_which_a_vote_was_decided(app: Application, clock: FixedClock) -> None:
    room = board_in_session(app, clock)
    decide(room, clock, at(15, 30))
    with pytest.raises(VoteDecided):
        app.sitting.add_newcomers(room.meeting)


@pytest.mark.parametrize("state", sorted(ENDINGS))
def test_an_open_sitting_is_not_ended_from_outside(app: Application, clock: FixedClock, state: MeetingState) -> None:
    """« Quorum non atteint » stood over resolutions that were adopted, and the sitting stayed open for ever."""
    room = board_in_session(app, clock)
    with pytest.raises(WrongStep):
        app.meetings.end_meeting(room.meeting, state)


def test_without_a_quorum_whoever_takes_part_is_counted(app: Application, clock: FixedClock) -> None:
    """An assembly held by video showed « 0 » above everybody who was there."""
    sample = prepare(app)
    for name, value in (("quorum", None), ("quorum_counts_remote", False)):
        rule = SetStatute(meeting_kind=MeetingKind.ORDINARY, name=name, value=value, effective_on=date(2021, 1, 1))
        app.association.set_statute(rule)
    clock.instant = at(18, 30)
    app.sitting.check_in(CheckIn(meeting_id=sample.meeting_id, party_id=sample.members["Abeille"], mode=Mode.REMOTE))
    assert app.sitting.moment(sample.meeting_id).quorum.counted == 1
