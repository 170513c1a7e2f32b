"""What changes once a file of votes was taken in never makes those votes say something else in silence."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta

import pytest

from secretariat.application import Application
from secretariat.base.clock import FixedClock
from secretariat.meetings.commands import SaveAgendaItem
from secretariat.meetings.proxies.commands import RecordProxy
from secretariat.meetings.rules import Ballot
from secretariat.meetings.sitting.commands import CorrectRoll
from secretariat.meetings.voting.commands import SaveCandidate, SaveElection, SaveResolution
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.online.reading import Hitch
from secretariat.meetings.voting.rules.online.sending import Tool, invited, voters_text
from secretariat.meetings.voting.rules.questions import Question
from secretariat.meetings.voting.rules.words import CountedAs, ElectionKind, VoteMethod, Way
from secretariat.meetings.voting.service.base import WrongStep
from secretariat.meetings.voting.service.votes import TooManyVotes
from secretariat.meetings.voting.service.wiping import VotesCounted
from secretariat.store.changes import Changes
from tests.helpers.meetings import vote_all_for
from tests.services.online_sample import Online, counts, file_of, online
from tests.services.voting_sample import add_resolution

FIRST, BOARD = "Numéro;Rapport moral", "Numéro;Élection du conseil"
NAMES = ("Lucie Vannier", "Hugo Pelletan", "Omar Sablier")


@pytest.fixture
def held(app: Application, clock: FixedClock) -> Online:
    return online(app, clock, first_round_is_absolute=True)


def told(held: Online, action: Callable[[], object]) -> str:
    """What an action is said to entail."""
    heard: list[Changes] = []
    held.app.changes.subscribe(heard.append)
    action()
    return " ".join(" ".join(heard[-1].entailed).split())


def add_item(held: Online, title: str, ballot: Ballot) -> SaveAgendaItem:
    item = SaveAgendaItem(meeting_id=held.meeting, title=title, ballot=ballot)
    return replace(item, item_id=held.app.meetings.save_agenda_item(item))


def secrets(held: Online) -> list[bool]:
    return [poll.is_secret for poll in held.app.voting.online_ground(held.meeting).polls]


def test_a_vote_whose_file_was_taken_openly_never_becomes_secret(held: Online) -> None:
    voting = held.app.voting
    voting.set_question(held.first, Question(way=Way.VERSIONS, proposals=("Rouge", "Vert")))
    election, _ids = held.election(*NAMES, is_secret=False)
    held.take(file_of(f"{FIRST};Élection du conseil", "1;Rouge;Lucie Vannier", "2;Vert;Omar Sablier"))
    with pytest.raises(WrongStep, match="pas secret"):
        voting.set_method(held.first, VoteMethod.SECRET)
    body = held.app.meetings.sheet(held.meeting).body_id
    same = SaveElection(meeting_id=held.meeting, body_id=body, seats=2, election_id=election, is_secret=False)
    with pytest.raises(WrongStep, match="pas secret"):
        voting.save_election(replace(same, is_secret=True))
    voting.save_election(same)
    assert not any(secrets(held))


@pytest.mark.parametrize("is_taken", [False, True])
def test_the_votes_of_an_item_become_secret_with_it_unless_their_choices_are_known(
    held: Online, is_taken: bool
) -> None:
    item = add_item(held, "Renouvellement", Ballot.OPEN)
    held.election(*NAMES, agenda_item_id=item.item_id, is_secret=False)
    add_resolution(held.app, held.meeting, "Exclusion", agenda_item_id=item.item_id)
    if is_taken:
        held.take(file_of(f"{BOARD};Exclusion", "1;Lucie Vannier;Pour", "2;Omar Sablier;Contre"))
    said = told(held, lambda: held.app.meetings.save_agenda_item(replace(item, ballot=Ballot.SECRET)))
    assert (secrets(held)[2:], said.count("ne devient pas secret")) == ([not is_taken] * 2, 2 * is_taken)


def test_a_file_is_not_attached_when_a_secret_item_has_no_vote_yet(held: Online) -> None:
    add_item(held, "Élection du conseil", Ballot.SECRET)
    held.take(file_of(f"{FIRST};Élection du conseil", "1;Pour;Personne"), meanings={"column|2": ""})
    assert b"Personne" not in held.app.voting.online_file(held.app.voting.online_ground(held.meeting).taken[0].id)


def test_a_file_enters_a_later_round_on_the_users_word_only(held: Online) -> None:
    election, _ids = held.election(*NAMES, rounds=2, seats=1)
    file = file_of(BOARD, *(f"{at};{name}" for at, name in enumerate((*NAMES, NAMES[0]), 1)))
    held.sit(5, 6)
    held.app.sitting.close_sitting(held.meeting)
    held.clock.instant += timedelta(days=1)
    held.take(file)
    assert held.examine(file).hitch is Hitch.ROUND
    held.take(file, is_confirmed=True)
    assert len(held.app.voting.election(election).round_rows) == 2


@pytest.mark.parametrize("is_early", [True, False])
def test_votes_cast_on_a_text_that_changes_are_told_so(held: Online, is_early: bool) -> None:
    app, file = held.app, file_of(FIRST, "1;Pour", "2;Pour")
    text = SaveResolution(meeting_id=held.meeting, resolution_id=held.first, title="Rapport moral", text="10 €.")
    app.voting.save_resolution(text)
    if is_early:
        held.take(file)
    held.sit(3)
    said = told(held, lambda: app.voting.save_resolution(replace(text, text="500 €.")))
    if not is_early:
        held.take(file)
    for doubt in app.voting.doubts(held.meeting):
        app.voting.settle_doubt(held.meeting, doubt, are_counted=True)
    app.voting.open_vote(held.first)
    vote_all_for(held.app, held.first)
    app.voting.proclaim(held.first)
    minutes = " ".join(app.writing.plain_minutes(held.meeting).split())
    assert ("ancien texte" in said, "2 voix ont été exprimées avant la séance" in minutes) == (is_early, is_early)


def test_a_candidate_who_comes_after_the_votes_is_told_so(held: Online) -> None:
    election, _ids = held.election(*NAMES)
    held.take(file_of(BOARD, "1;Lucie Vannier"))
    late = SaveCandidate(election_id=election, name="Zoé Tard")
    assert "Zoé Tard" in told(held, lambda: held.app.voting.save_candidate(late))


@pytest.mark.parametrize("how", ["withdraw", "remove", "another"])
def test_a_pouvoir_that_falls_after_it_voted_is_told_and_the_file_puts_it_right(held: Online, how: str) -> None:
    proxies, file = held.app.proxies, file_of(FIRST, "2;Pour")
    held.give(1, 2)
    held.give(4, 5)
    held.take(file)
    carried, idle = (row.id for row in proxies.desk(held.meeting).rows)
    assert told(held, lambda: proxies.withdraw(idle)) == ""
    held.clock.instant += timedelta(days=1)
    another = RecordProxy(meeting_id=held.meeting, giver_id=held.members[1], holder_id=held.members[3])
    action = (lambda: proxies.record(another)) if how == "another" else (lambda: getattr(proxies, how)(carried))
    assert "Remplacer" in told(held, action)
    assert counts(held.take(file, replaces=True)) == [(1, 0, 0)]


def test_a_giver_who_votes_in_a_later_file_is_told_that_the_holder_did(held: Online) -> None:
    held.give(1, 2)
    held.take(file_of(FIRST, "2;Pour"))
    giver, holder = held.examine(file_of(FIRST, "1;Contre", "2;Pour")).lines
    assert ("by proxy" in giver.reasons[0][0], holder.reasons[0][0]) == (True, "has voted already")
    assert counts(held.take(file_of(FIRST, "1;Contre", "2;Pour"), replaces=True)) == [(1, 1, 0)]


def test_the_totals_of_a_tool_are_not_taken_for_the_room_beside_its_votes(held: Online) -> None:
    held.take(file_of(FIRST, "1;Pour", "2;Pour"))
    held.sit(3, 4)
    totals = file_of("Résolution;Pour;Contre;Abstention", "Résolution 1;2;0;0")
    assert (held.examine(totals).hitch, held.examine(totals, is_confirmed=True).hitch) == (Hitch.ROOM, None)


def test_a_list_keeps_its_votes_when_its_head_withdraws(held: Online) -> None:
    voting, (election, _none) = held.app.voting, held.election(kind=ElectionKind.LIST)
    names = (("Anne A", "Bleue"), ("Bob B", "Bleue"), ("Carl C", "Rouge"))
    commands = (SaveCandidate(election_id=election, name=name, list_name=on) for name, on in names)
    anne, bob, carl = map(voting.save_candidate, commands)
    held.take(file_of(BOARD, "1;Bleue", "2;Bleue", "3;Rouge"))
    voting.withdraw_candidate(anne)
    held.sit(5)
    voting.open_round(election)
    assert voting.election(election).round_rows[0].votes == {bob: 2, carl: 1}


def test_nobody_takes_the_place_of_a_candidate_with_the_votes(held: Online) -> None:
    election, (lucie, *_others) = held.election(*NAMES)
    held.take(file_of(BOARD, "1;Lucie Vannier"))
    with pytest.raises(VotesCounted):
        held.app.voting.save_candidate(SaveCandidate(election_id=election, candidate_id=lucie, name="Tout Autre"))


def test_a_roll_call_leaves_totals_cast_online_as_they_are(held: Online) -> None:
    voting, totals = held.app.voting, file_of("Résolution;Pour;Contre;Abstention", "Résolution 1;2;0;0")
    held.take(file_of("Numéro;A voté", "1;Oui", "2;Oui"), totals)
    held.take(file_of(FIRST, "6;Contre"))
    held.sit(3)
    voting.set_method(held.first, VoteMethod.ROLL_CALL)
    voting.open_vote(held.first)
    vote_all_for(held.app, held.first)
    assert voting.proclaim(held.first).by_way[CountedAs.ELECTRONIC] == Tally(for_count=2, against_count=1)


def test_who_loses_the_vote_after_casting_it_online_is_taken_out_by_the_file(held: Online) -> None:
    voting, file = held.app.voting, file_of(FIRST, "1;Pour", "2;Pour")
    held.take(file)
    struck = CorrectRoll(meeting_id=held.meeting, party_id=held.members[1], may_vote=False, reason="Radié")
    held.app.sitting.correct_roll(struck)
    held.sit(3)
    voting.open_vote(held.first)
    vote_all_for(held.app, held.first)
    with pytest.raises(TooManyVotes, match="Remplacer"):
        voting.proclaim(held.first)
    held.take(file, replaces=True)
    assert voting.proclaim(held.first).tally == Tally(for_count=2)


@pytest.mark.parametrize("tool", [Tool.BALOTILO, Tool.LIMESURVEY, Tool.TABLE])
def test_no_name_leaves_as_a_formula(held: Online, tool: Tool) -> None:
    row = invited(held.app.voting.online_ground(held.meeting))[0]
    text = voters_text(tool, [replace(row, name="=1|a", reached=replace(row.reached, first_name="=1|a"))])
    assert text.count("=1|a") == text.count("'=1|a") > 0
