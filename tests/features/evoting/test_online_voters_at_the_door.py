"""Test what the attendance list, its sheet and the opening of the minutes say of those who voted online."""

from __future__ import annotations

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.meetings.rules.proxies import ProxyStatus
from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.features.meetings.text.quorum import format_quorum_count
from secretariat.features.meetings.voting.commands import RecordVote
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from tests.helpers.services.evoting_sample import EvotingSample, prepare_evoting
from tests.helpers.services.holding import list_issues, read_minutes

HEADERS = "Numéro;Rapport moral;Comptes 2025"


@pytest.fixture
def sample(app: Application, clock: FixedClock) -> EvotingSample:
    return prepare_evoting(app, clock, quorum="1/2", quorum_counts_advance=True, postal_vote_allowed=True)


def read_quorum(sample: EvotingSample) -> str:
    return " ".join(format_quorum_count(sample.app.meetings.quorum(sample.meeting)).split())


def hold_votes(sample: EvotingSample) -> str:
    """Record one vote for each resolution in the room, and return the minutes."""
    counts = (GroupTally(tally=VoteTally(for_count=1)),)
    for resolution_id in (sample.first, sample.second):
        sample.app.voting.record_vote(RecordVote(meeting_id=sample.meeting, resolution_id=resolution_id, counts=counts))
    return " ".join(read_minutes(sample.app, sample.meeting).split())


@pytest.mark.parametrize(
    ("channel", "way"), [(VoteChannel.ELECTRONIC, "en ligne"), (VoteChannel.POSTAL, "par correspondance")]
)
def test_the_quorum_and_the_opening_add_the_absent_online_voters(
    sample: EvotingSample, channel: VoteChannel, way: str
) -> None:
    sample.import_votes(HEADERS, "1;Pour;Pour", "5;Pour;Pour", "6;Pour;", channel=channel)
    sample.attend(1, 2, 3, 4)

    assert read_quorum(sample) == f"Le quorum est atteint : 4 sur 8 (minimum : 4). 2 autres membres ont voté {way}."
    assert f"4 membres présents. 2 autres membres ont voté {way}." in hold_votes(sample)
    remarks = {row.number.lstrip("0"): row.stay for row in sample.app.meetings.attendance_sheet(sample.meeting).rows}
    assert {number for number, remark in remarks.items() if remark == f"A voté {way}"} == {"1", "5", "6"}

    sample.app.meetings.set_attendees_listed(sample.meeting, True)
    names = [entry.name for entry in sample.app.meetings.roll(sample.meeting).entries if int(entry.number) in (5, 6)]
    (line,) = (line for line in read_minutes(sample.app, sample.meeting).splitlines() if f"**Vote {way}** (2)" in line)
    assert [name in line for name in names] == [True, True]


def test_a_quorum_that_needs_the_online_voters_is_never_called_missed(sample: EvotingSample) -> None:
    sample.import_votes(HEADERS, "5;Pour;Pour", "6;Pour;Pour", "7;Pour;Pour")
    sample.attend(1, 2)

    assert read_quorum(sample) == "Le quorum est atteint : 5 sur 8 (minimum : 4), dont 3 en ligne."
    assert not sample.app.meetings.settle_quorum(sample.meeting)
    minutes = hold_votes(sample)
    assert "3 autres membres ont voté en ligne. Le quorum est atteint : 5 participants sur 8" in minutes
    assert "pas atteint" not in minutes
    assert not [issue for issue in list_issues(sample.app, sample.meeting) if "quorum" in issue]


def test_a_vote_with_too_few_online_voters_still_lacks_its_quorum(sample: EvotingSample) -> None:
    sample.import_votes(HEADERS, "5;Pour;Pour", "6;Pour;")
    sample.attend(1, 2)
    hold_votes(sample)

    (issue,) = [issue for issue in list_issues(sample.app, sample.meeting) if "quorum" in issue]
    assert "Comptes 2025" in issue


def test_voters_of_different_votes_do_not_make_a_quorum_together(sample: EvotingSample) -> None:
    sample.import_votes(HEADERS, "5;Pour;", "6;;Pour")
    sample.attend(1, 2)

    assert not sample.app.meetings.quorum(sample.meeting).is_reached


def test_online_voters_make_no_quorum_unless_the_statutes_count_them(app: Application, clock: FixedClock) -> None:
    sample = prepare_evoting(app, clock, quorum="1/2", quorum_counts_advance=False)
    sample.import_votes(HEADERS, "5;Pour;Pour", "6;Pour;Pour")
    sample.attend(1, 2)

    assert not app.meetings.quorum(sample.meeting).is_reached


def test_the_proxy_of_an_absent_holder_who_voted_online_is_valid(sample: EvotingSample) -> None:
    sample.give_proxy(2, 1)
    count = sample.import_votes(HEADERS, "1;Pour;Pour")
    sample.attend(3)
    hold_votes(sample)

    proxies = sample.app.proxies.detail(sample.meeting)
    assert ([row.standing for row in proxies.rows], proxies.refused) == ([ProxyStatus.USED_ONLINE], 0)
    assert sample.app.meetings.quorum(sample.meeting).represented == 0
    assert " ".join(count.boxes[0].summary.split()).endswith("2 votants, 2 voix (dont 1 pouvoir)")
