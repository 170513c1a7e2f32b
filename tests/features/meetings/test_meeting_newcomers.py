"""Test adding new members to the roll of a live meeting, and how such a meeting is counted and ended."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.service.roll import NoRollError
from tests.helpers.services.board_sample import at
from tests.helpers.services.holding import tick
from tests.helpers.services.meeting_newcomers import join
from tests.helpers.services.meetings_sample import prepare
from tests.helpers.tables import assert_undoable


def test_newcomer_can_check_in_once_added_to_the_frozen_roll(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    meeting = sample.meeting_id
    clock.instant = at(18, 30)
    tick(app, meeting, [sample.members["Abeille"]])
    before = app.meetings.roll(meeting)

    newcomer_id = join(app, "Tardive", date(2027, 6, 17))
    assert assert_undoable(app, lambda: app.meetings.add_newcomers(meeting)) == ("Tardive",)
    after = app.meetings.roll(meeting)
    assert tuple(entry for entry in after.entries if entry.party_id != newcomer_id) == before.entries
    assert after.quorum.voter_count == before.quorum.voter_count + 1

    tick(app, meeting, [newcomer_id])
    assert newcomer_id in app.meetings.attendance_detail(meeting).counting.at_end().present


def test_member_who_joined_after_the_reference_day_is_added_without_a_vote(app: Application, clock: FixedClock) -> None:
    meeting = prepare(app).meeting_id
    app.association.set_statute(
        SetStatute(
            meeting_kind=MeetingKind.ORDINARY, name="reference_day", value="convocation", effective_on=date(2021, 1, 1)
        )
    )
    app.meetings.convene(meeting)
    app.meetings.freeze_roll(meeting)

    clock.instant = at(18, 30)
    newcomer_id = join(app, "Tardive", date(2027, 6, 17))
    app.meetings.add_newcomers(meeting)
    assert [entry.may_vote for entry in app.meetings.roll(meeting).entries if entry.party_id == newcomer_id] == [False]


def test_adding_newcomers_is_refused_when_there_are_none(app: Application) -> None:
    meeting = prepare(app).meeting_id
    app.meetings.freeze_roll(meeting)
    with pytest.raises(NoRollError):
        app.meetings.add_newcomers(meeting)


def test_remote_member_is_counted_when_there_is_no_quorum_rule(app: Application, clock: FixedClock) -> None:
    """An assembly held by video shows how many are present, even without a quorum."""
    sample = prepare(app)
    for name, value in (("quorum", None), ("quorum_counts_remote", False)):
        rule = SetStatute(meeting_kind=MeetingKind.ORDINARY, name=name, value=value, effective_on=date(2021, 1, 1))
        app.association.set_statute(rule)

    clock.instant = at(18, 30)
    tick(app, sample.meeting_id, [sample.members["Abeille"]], AttendanceStatus.REMOTE)
    assert app.meetings.quorum(sample.meeting_id).counted == 1
