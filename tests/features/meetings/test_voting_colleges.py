"""Test votes by college in an assembly: counted by college, weighted exactly, and stored with their shares."""

from __future__ import annotations

from datetime import timedelta

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.association.rules import MeetingKind
from secretariat.features.evoting.commands import ImportOnlineVotes
from secretariat.features.evoting.rules.import_analysis import preview_vote_import
from secretariat.features.evoting.rules.import_preview import VoteImportOptions, VoteImportPreview
from secretariat.features.evoting.service import EvotingService, VoteFileRejectedError
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, OpenLiveMeeting
from secretariat.features.meetings.models.meetings import RollLine
from secretariat.features.meetings.rules.vote_enums import VoteChannel, VoteProcedure
from secretariat.features.meetings.voting.commands import RecordCounts
from secretariat.features.meetings.voting.rules.college_weighting import CollegeWeightsError
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import CollegeSnapshot, GroupTally
from secretariat.features.meetings.voting.service.resolution_vote_lifecycle import TooManyVotesError
from secretariat.features.meetings.voting.service.service_base import VoteStateError
from secretariat.features.members.models import College, Membership
from tests.helpers.meetings import vote_all_for
from tests.helpers.services.evoting_sample import build_vote_file
from tests.helpers.services.meetings_sample import HELD_ON, prepare
from tests.helpers.services.voting_colleges import COLLEGE_BY_MEMBER, by_college, count
from tests.helpers.services.voting_sample import add_resolution, set_rule
from tests.helpers.tables import assert_undoable, dump_tables


def test_weighted_score_of_exactly_two_thirds_is_adopted(app: Application, clock: FixedClock) -> None:
    resolution = by_college(app, clock)
    count(app, resolution, Entreprises=VoteTally(for_count=2), Écoles=VoteTally(against_count=2))
    detail = app.voting.vote_detail(resolution)
    assert dict(detail.colleges) == {"Entreprises": 2, "Écoles": 2}

    figures = app.voting.proclaim(resolution)
    assert figures.score == "2/3"
    assert figures.is_adopted
    assert figures.has_colleges
    assert figures.by_college[0] == CollegeSnapshot(
        college="Entreprises", weight="2/3", share="1/1", tally=VoteTally(for_count=2)
    )


def test_vote_is_unanimous_when_every_college_votes_for(app: Application, clock: FixedClock) -> None:
    resolution = by_college(app, clock)
    vote_all_for(app, resolution)
    assert {
        (row.college, row.counted_as, row.tally.for_count) for row in app.voting.vote_detail(resolution).counts
    } == {
        ("Entreprises", VoteChannel.ROOM, 2),
        ("Écoles", VoteChannel.ROOM, 2),
    }
    assert app.voting.proclaim(resolution).is_unanimous


def test_counts_without_a_college_are_refused(app: Application, clock: FixedClock) -> None:
    resolution = by_college(app, clock)
    with pytest.raises(VoteStateError):
        app.voting.record_counts(
            RecordCounts(resolution_id=resolution, counts=(GroupTally(tally=VoteTally(for_count=4)),))
        )


def test_a_college_never_has_more_votes_than_it_has_present(app: Application, clock: FixedClock) -> None:
    resolution = by_college(app, clock)
    count(app, resolution, Entreprises=VoteTally(for_count=3), Écoles=VoteTally(for_count=1))
    with pytest.raises(TooManyVotesError):
        app.voting.proclaim(resolution)


def test_weights_that_do_not_total_one_block_the_proclamation(app: Application, clock: FixedClock) -> None:
    resolution = by_college(app, clock, weights=("2/3", "2/3"))
    vote_all_for(app, resolution)
    assert app.voting.vote_detail(resolution).obstacle is not None
    with pytest.raises(CollegeWeightsError):
        app.voting.proclaim(resolution)


def open_secret_vote_by_college(app: Application, clock: FixedClock) -> tuple[int, dict[str, str]]:
    """Open a secret vote by college with only Abeille present; return its id and the members' numbers by name."""
    sample = prepare(app)
    for name, value in {"votes_by_college": True, "electronic_vote_allowed": True, "quorum": "1/10"}.items():
        set_rule(app, name, value, MeetingKind.ORDINARY)

    with app.store.write("Colleges") as unit:
        ids = {
            name: unit.add(College(name=name, weight=weight)).id
            for name, weight in (("Entreprises", "2/3"), ("Écoles", "1/3"))
        }
        for membership in unit.session.query(Membership):
            for name, college in COLLEGE_BY_MEMBER.items():
                if membership.party_id == sample.members[name]:
                    membership.college_id = ids[college]

    resolution = add_resolution(app, sample.meeting_id)
    app.voting.set_method(resolution, VoteProcedure.SECRET)
    clock.instant += HELD_ON - clock.instant.date() + timedelta(hours=7)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=sample.meeting_id, party_id=sample.members["Abeille"]))
    app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=sample.meeting_id))
    app.voting.open_vote(resolution)

    by_party = {elector.party_id: elector.number for elector in app.live_meeting.detail(sample.meeting_id).electors}
    return resolution, {name: by_party[sample.members[name]] for name in COLLEGE_BY_MEMBER}


def build_import(app: Application, resolution: int, *numbers: str, **totals: VoteTally) -> ImportOnlineVotes:
    """Build an import of the voters with these numbers, and of totals by college; ``_`` stands for no college."""
    meeting = app.voting.vote_detail(resolution).resolution.meeting_id
    typed = {f"r{resolution}": {college.strip("_"): tally.to_json() for college, tally in totals.items()}}
    return ImportOnlineVotes(
        meeting_id=meeting, files=(build_vote_file("Numéro", *numbers),), answers=VoteImportOptions(totals=typed)
    )


def preview_import(app: Application, command: ImportOnlineVotes) -> VoteImportPreview:
    return preview_vote_import(
        app.service(EvotingService).load_import_context(command.meeting_id), command.files, command.answers
    )


def test_secret_online_votes_are_imported_and_weighted_by_college(app: Application, clock: FixedClock) -> None:
    resolution, numbers = open_secret_vote_by_college(app, clock)
    totals = {"Entreprises": VoteTally(for_count=1), "Écoles": VoteTally(for_count=1, blank_count=1)}
    command = build_import(app, resolution, *(numbers[name] for name in ("Tramontane", "Perdue", "Doyenne")), **totals)
    assert preview_import(app, command).boxes_to_record[0].votes == {"Entreprises": 1, "Écoles": 2}

    assert_undoable(app, lambda: app.service(EvotingService).import_online_votes(command))
    detail = app.voting.vote_detail(resolution)
    assert {row.college: row.tally for row in detail.counts} == totals

    count(app, resolution, Entreprises=VoteTally(against_count=1))
    figures = app.voting.proclaim(resolution)
    assert [(row.college, row.share) for row in figures.by_college] == [("Entreprises", "1/2"), ("Écoles", "1/1")]
    assert figures.score == "2/3"


def test_imported_totals_must_match_the_voters_of_each_college(app: Application, clock: FixedClock) -> None:
    resolution, numbers = open_secret_vote_by_college(app, clock)
    for totals, college in (
        ({"Entreprises": VoteTally(for_count=2), "Écoles": VoteTally(for_count=1)}, "Entreprises"),
        ({"Entreprises": VoteTally(for_count=1), "Écoles": VoteTally(null_count=2)}, "Écoles"),
        ({"_": VoteTally(for_count=2)}, "Entreprises|Écoles"),
        (
            {"Entreprises": VoteTally(for_count=1), "Écoles": VoteTally(for_count=1), "Élus": VoteTally(for_count=1)},
            "Élus",
        ),
    ):
        before = dump_tables(app.store)
        with pytest.raises(VoteFileRejectedError, match=college):
            app.service(EvotingService).import_online_votes(
                build_import(app, resolution, numbers["Tramontane"], numbers["Perdue"], **totals)
            )
        assert dump_tables(app.store) == before


def test_a_voter_of_no_college_is_left_out_with_the_reason(app: Application, clock: FixedClock) -> None:
    resolution, numbers = open_secret_vote_by_college(app, clock)
    with app.store.write("Left") as unit:
        for line in unit.session.query(RollLine):
            if line.number == numbers["Doyenne"]:
                line.college = ""

    lines = preview_import(app, build_import(app, resolution, numbers["Doyenne"], numbers["Perdue"])).lines
    assert [line.reasons for line in lines] == [(("not in any voting college", {}),), ()]
