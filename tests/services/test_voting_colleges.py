"""Votes by college in an assembly: counted by college, weighed exactly, kept with their shares (AG-28)."""

from __future__ import annotations

from datetime import timedelta

import pytest

from secretariat.application import Application
from secretariat.association.rules import MeetingKind
from secretariat.base.clock import FixedClock
from secretariat.meetings.records import RollLine
from secretariat.meetings.sitting.commands import CheckIn, OpenSitting
from secretariat.meetings.voting.commands import RecordCounts, TakeOnlineVotes
from secretariat.meetings.voting.rules.colleges import WrongWeights
from secretariat.meetings.voting.rules.figures import CollegeThen, Counted
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.online.reading import Answers, Reading, examine
from secretariat.meetings.voting.rules.words import CountedAs, VoteMethod
from secretariat.meetings.voting.service.base import WrongStep
from secretariat.meetings.voting.service.online import FileRefused
from secretariat.meetings.voting.service.votes import TooManyVotes
from secretariat.members.records import College, Membership
from tests.helpers.meetings import vote_all_for
from tests.helpers.remembered import remembered
from tests.helpers.tables import assert_undoable, tables_of
from tests.services.meetings_sample import HELD_ON, prepare
from tests.services.online_sample import file_of
from tests.services.voting_sample import add_resolution, set_rule

PLACES = {"Abeille": "Entreprises", "Tramontane": "Entreprises", "Perdue": "Écoles", "Doyenne": "Écoles"}


@remembered
def by_college(app: Application, clock: FixedClock, *, weights: tuple[str, str] = ("2/3", "1/3")) -> int:
    """Two companies and two schools in session, a vote open: its id."""
    sample = prepare(app)
    set_rule(app, "votes_by_college", True, MeetingKind.ORDINARY)
    set_rule(app, "majority", "2/3", MeetingKind.ORDINARY)
    set_rule(app, "majority_is_strict", False, MeetingKind.ORDINARY)
    with app.store.write("Colleges") as unit:
        ids = {
            name: unit.add(College(name=name, weight=weight)).id
            for name, weight in zip(("Entreprises", "Écoles"), weights, strict=True)
        }
        for membership in unit.session.query(Membership):
            for name, college in PLACES.items():
                if membership.party_id == sample.members[name]:
                    membership.college_id = ids[college]
    resolution = add_resolution(app, sample.meeting_id)
    clock.instant += HELD_ON - clock.instant.date() + timedelta(hours=7)
    for name in PLACES:
        app.sitting.check_in(CheckIn(meeting_id=sample.meeting_id, party_id=sample.members[name]))
    app.sitting.open_sitting(OpenSitting(meeting_id=sample.meeting_id))
    app.voting.open_vote(resolution)
    return resolution


def count(app: Application, resolution: int, **tallies: Tally) -> None:
    app.voting.record_counts(
        RecordCounts(
            resolution_id=resolution,
            counts=tuple(Counted(college=college, tally=tally) for college, tally in tallies.items()),
        )
    )


def test_two_thirds_exactly_are_enough(app: Application, clock: FixedClock) -> None:
    resolution = by_college(app, clock)
    count(app, resolution, Entreprises=Tally(for_count=2), Écoles=Tally(against_count=2))
    sheet = app.voting.vote_sheet(resolution)
    assert dict(sheet.colleges) == {"Entreprises": 2, "Écoles": 2}
    figures = app.voting.proclaim(resolution)
    assert (figures.score, figures.is_adopted, figures.has_colleges) == ("2/3", True, True)
    assert figures.by_college[0] == CollegeThen(
        college="Entreprises", weight="2/3", share="1/1", tally=Tally(for_count=2)
    )


def test_everybody_for_is_unanimous_in_each_college(app: Application, clock: FixedClock) -> None:
    resolution = by_college(app, clock)
    vote_all_for(app, resolution)
    assert {
        (each.college, each.counted_as, each.tally.for_count) for each in app.voting.vote_sheet(resolution).counts
    } == {
        ("Entreprises", CountedAs.ROOM, 2),
        ("Écoles", CountedAs.ROOM, 2),
    }
    assert app.voting.proclaim(resolution).is_unanimous


def test_counts_say_of_which_college_they_are(app: Application, clock: FixedClock) -> None:
    resolution = by_college(app, clock)
    with pytest.raises(WrongStep):
        app.voting.record_counts(RecordCounts(resolution_id=resolution, counts=(Counted(tally=Tally(for_count=4)),)))


def test_a_college_never_has_more_votes_than_it_has_present(app: Application, clock: FixedClock) -> None:
    resolution = by_college(app, clock)
    count(app, resolution, Entreprises=Tally(for_count=3), Écoles=Tally(for_count=1))
    with pytest.raises(TooManyVotes):
        app.voting.proclaim(resolution)


def test_weights_that_make_no_whole_are_said_before_the_proclamation(app: Application, clock: FixedClock) -> None:
    resolution = by_college(app, clock, weights=("2/3", "2/3"))
    vote_all_for(app, resolution)
    assert app.voting.vote_sheet(resolution).obstacle is not None
    with pytest.raises(WrongWeights):
        app.voting.proclaim(resolution)


def secret_online(app: Application, clock: FixedClock) -> tuple[int, dict[str, str]]:
    """A secret vote by college that is open, Abeille alone in the room; the numbers of the others by name."""
    sample = prepare(app)
    for name, value in {"votes_by_college": True, "electronic_vote_allowed": True, "quorum": "1/10"}.items():
        set_rule(app, name, value, MeetingKind.ORDINARY)
    with app.store.write("Colleges") as unit:
        ids = {
            name: unit.add(College(name=name, weight=weight)).id
            for name, weight in (("Entreprises", "2/3"), ("Écoles", "1/3"))
        }
        for membership in unit.session.query(Membership):
            for name, college in PLACES.items():
                if membership.party_id == sample.members[name]:
                    membership.college_id = ids[college]
    resolution = add_resolution(app, sample.meeting_id)
    app.voting.set_method(resolution, VoteMethod.SECRET)
    clock.instant += HELD_ON - clock.instant.date() + timedelta(hours=7)
    app.sitting.check_in(CheckIn(meeting_id=sample.meeting_id, party_id=sample.members["Abeille"]))
    app.sitting.open_sitting(OpenSitting(meeting_id=sample.meeting_id))
    app.voting.open_vote(resolution)
    by_party = {each.party_id: each.number for each in app.sitting.sheet(sample.meeting_id).electors}
    return resolution, {name: by_party[sample.members[name]] for name in PLACES}


def taking(app: Application, resolution: int, *numbers: str, **totals: Tally) -> TakeOnlineVotes:
    meeting = app.voting.vote_sheet(resolution).resolution.meeting_id
    typed = {f"r{resolution}": {college.strip("_"): tally.to_json() for college, tally in totals.items()}}
    return TakeOnlineVotes(meeting_id=meeting, files=(file_of("Numéro", *numbers),), answers=Answers(totals=typed))


def examined(app: Application, command: TakeOnlineVotes) -> Reading:
    return examine(app.voting.online_ground(command.meeting_id), command.files, command.answers)


def test_a_secret_result_file_says_how_many_votes_each_college_brings(app: Application, clock: FixedClock) -> None:
    resolution, numbers = secret_online(app, clock)
    totals = {"Entreprises": Tally(for_count=1), "Écoles": Tally(for_count=1, blank_count=1)}
    command = taking(app, resolution, *(numbers[name] for name in ("Tramontane", "Perdue", "Doyenne")), **totals)
    assert examined(app, command).filled[0].votes == {"Entreprises": 1, "Écoles": 2}
    assert_undoable(app, lambda: app.voting.take_online_votes(command))
    sheet = app.voting.vote_sheet(resolution)
    assert {each.college: each.tally for each in sheet.counts} == totals
    count(app, resolution, Entreprises=Tally(against_count=1))
    figures = app.voting.proclaim(resolution)
    assert [(each.college, each.share) for each in figures.by_college] == [("Entreprises", "1/2"), ("Écoles", "1/1")]
    assert figures.score == "2/3"


def test_the_totals_of_a_college_are_the_votes_of_its_voters(app: Application, clock: FixedClock) -> None:
    resolution, numbers = secret_online(app, clock)
    for totals, college in (
        ({"Entreprises": Tally(for_count=2), "Écoles": Tally(for_count=1)}, "Entreprises"),
        ({"Entreprises": Tally(for_count=1), "Écoles": Tally(null_count=2)}, "Écoles"),
        ({"_": Tally(for_count=2)}, "Entreprises|Écoles"),
        ({"Entreprises": Tally(for_count=1), "Écoles": Tally(for_count=1), "Élus": Tally(for_count=1)}, "Élus"),
    ):
        before = tables_of(app.store)
        with pytest.raises(FileRefused, match=college):
            app.voting.take_online_votes(taking(app, resolution, numbers["Tramontane"], numbers["Perdue"], **totals))
        assert tables_of(app.store) == before


def test_a_voter_of_no_college_is_left_out_with_the_reason(app: Application, clock: FixedClock) -> None:
    resolution, numbers = secret_online(app, clock)
    with app.store.write("Left") as unit:
        for line in unit.session.query(RollLine):
            if line.number == numbers["Doyenne"]:
                line.college = ""
    lines = examined(app, taking(app, resolution, numbers["Doyenne"], numbers["Perdue"])).lines
    assert [line.reasons for line in lines] == [(("in no college that votes", {}),), ()]
