"""Test who counts in the quorum of a committee of nine."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import RecordPresence, SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, OpenLiveMeeting
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.voting.commands import RecordCounts, SaveResolution
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally, VoteFigures
from secretariat.features.meetings.voting.service.service_base import NoQuorumError
from tests.helpers.services.board_sample import NAMES, PARIS
from tests.helpers.services.committee_sample import FIRMS, CommitteeSample

HELD_ON = date(2027, 6, 4)


@pytest.fixture
def committee(app: Application, clock: FixedClock) -> CommitteeSample:
    return CommitteeSample.create(app, clock)


@pytest.fixture
def meeting_id(app: Application, committee: CommitteeSample) -> int:
    return app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.COMMISSION, body_id=committee.body, held_on=HELD_ON, starts=time(10))
    )


def add_resolution(app: Application, meeting_id: int, title: str) -> int:
    item_id = app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title=title))
    return app.voting.save_resolution(SaveResolution(meeting_id=meeting_id, title=title, agenda_item_id=item_id))


def open_meeting(committee: CommitteeSample, meeting_id: int, present_count: int) -> None:
    live_meeting = committee.app.live_meeting
    committee.clock.instant = datetime.combine(HELD_ON, time(10), PARIS)
    for firm in FIRMS[:present_count]:
        live_meeting.check_in(MeetingCheckIn(meeting_id=meeting_id, party_id=committee.people[firm]))
    live_meeting.open_meeting(
        OpenLiveMeeting(
            meeting_id=meeting_id, chair_id=committee.people["Alizé"], chaired_by=NAMES[0], secretary="Camille Morel"
        )
    )


def vote(committee: CommitteeSample, resolution_id: int, tally: VoteTally, *recused_firms: str) -> VoteFigures:
    voting = committee.app.voting
    for firm in recused_firms:
        voting.recuse(resolution_id, committee.people[firm])

    committee.clock.instant += timedelta(minutes=10)
    voting.open_vote(resolution_id)
    voting.record_counts(RecordCounts(resolution_id=resolution_id, counts=(GroupTally(tally=tally),)))
    return voting.proclaim(resolution_id)


def test_recused_members_leave_the_quorum_of_that_item_only(
    app: Application, committee: CommitteeSample, meeting_id: int
) -> None:
    first_id = add_resolution(app, meeting_id, "Hydra")
    second_id = add_resolution(app, meeting_id, "Ibis")
    open_meeting(committee, meeting_id, 7)

    figures = vote(committee, first_id, VoteTally(for_count=3, against_count=2), "Cierzo", "Duna")
    assert (figures.quorum.base, figures.quorum.threshold, figures.quorum.counted) == (7, 4, 5)
    assert figures.is_adopted

    quorum = vote(committee, second_id, VoteTally(for_count=7)).quorum
    assert (quorum.base, quorum.threshold, quorum.counted) == (9, 5, 7)


def test_an_item_cannot_be_voted_when_recusals_break_the_quorum(
    app: Application, committee: CommitteeSample, meeting_id: int
) -> None:
    resolution_id = add_resolution(app, meeting_id, "Hydra")
    open_meeting(committee, meeting_id, 5)

    with pytest.raises(NoQuorumError, match=r"\b3\b.*\b4\b"):
        vote(committee, resolution_id, VoteTally(for_count=3), "Cierzo", "Duna")


def test_a_member_marked_present_beforehand_who_never_checks_in_is_absent(
    app: Application, committee: CommitteeSample, meeting_id: int
) -> None:
    noted = [committee.people[firm] for firm in ("Alizé", "Inverna")]
    app.meetings.record_presences(
        noted, RecordPresence(meeting_id=meeting_id, party_id=1, presence=AttendanceStatus.PRESENT)
    )
    assert [entry[0] for entry in app.live_meeting.detail(meeting_id).premarked] == noted

    open_meeting(committee, meeting_id, 7)
    app.live_meeting.close_meeting(meeting_id)
    presences = {row.party_id: row.presence for row in app.meetings.attendance(meeting_id)}
    assert [presences[party_id] for party_id in noted] == [AttendanceStatus.PRESENT, AttendanceStatus.ABSENT]
