"""What changes once a file of votes was taken in never makes those votes say something else in silence."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.change_feed import Changes
from secretariat.features.evoting.rules.import_preview import VoteImportBlocker
from secretariat.features.evoting.rules.voter_list_export import VotingTool, build_invited_voters, format_voter_list
from secretariat.features.evoting.service import EvotingService
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.live_meeting.commands import CorrectRoll
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.meetings.rules.vote_enums import ElectionKind, VoteChannel, VoteProcedure
from secretariat.features.meetings.voting.commands import SaveCandidate, SaveElection, SaveResolution
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.service.resolution_vote_lifecycle import TooManyVotesError
from secretariat.features.meetings.voting.service.service_base import VoteStateError
from secretariat.features.meetings.voting.service.vote_reset import VotesAlreadyCountedError
from tests.helpers.meetings import read_rendered_minutes, vote_all_for
from tests.helpers.services.evoting_sample import EvotingSample, build_vote_file, counts, prepare_evoting
from tests.helpers.services.voting_sample import add_resolution

pytestmark = pytest.mark.release  # imports of whole files

FIRST = "Numéro;Rapport moral"
BOARD = "Numéro;Élection du conseil"
NAMES = ("Lucie Vannier", "Hugo Pelletan", "Omar Sablier")


@pytest.fixture
def held(app: Application, clock: FixedClock) -> EvotingSample:
    return prepare_evoting(app, clock, first_round_is_absolute=True)


def collect_notices(held: EvotingSample, action: Callable[[], object]) -> str:
    """Run the action and return the notices of its last change as one string."""
    heard: list[Changes] = []
    held.app.changes.subscribe(heard.append)
    action()
    return " ".join(" ".join(heard[-1].notices).split())


def add_item(held: EvotingSample, title: str, ballot: Ballot) -> SaveAgendaItem:
    item = SaveAgendaItem(meeting_id=held.meeting, title=title, ballot=ballot)
    return replace(item, item_id=held.app.meetings.save_agenda_item(item))


def secrets(held: EvotingSample) -> list[bool]:
    return [poll.is_secret for poll in held.app.service(EvotingService).load_import_context(held.meeting).polls]


def test_a_vote_whose_file_was_taken_openly_never_becomes_secret(held: EvotingSample) -> None:
    voting = held.app.voting
    election, _ids = held.add_election(*NAMES, is_secret=False)
    held.import_votes(build_vote_file(f"{FIRST};Élection du conseil", "1;Pour;Lucie Vannier", "2;Contre;Omar Sablier"))
    with pytest.raises(VoteStateError, match="secret"):
        voting.set_method(held.first, VoteProcedure.SECRET)
    body = held.app.meetings.detail(held.meeting).body_id
    same = SaveElection(meeting_id=held.meeting, body_id=body, seats=2, election_id=election, is_secret=False)
    with pytest.raises(VoteStateError, match="devenir secret"):
        voting.save_election(replace(same, is_secret=True))
    voting.save_election(same)
    assert not any(secrets(held))


@pytest.mark.parametrize("is_taken", [False, True])
def test_the_votes_of_an_item_become_secret_with_it_unless_their_choices_are_known(
    held: EvotingSample, is_taken: bool
) -> None:
    item = add_item(held, "Renouvellement", Ballot.OPEN)
    held.add_election(*NAMES, agenda_item_id=item.item_id, is_secret=False)
    add_resolution(held.app, held.meeting, "Exclusion", agenda_item_id=item.item_id)
    if is_taken:
        held.import_votes(build_vote_file(f"{BOARD};Exclusion", "1;Lucie Vannier;Pour", "2;Omar Sablier;Contre"))
    notices = collect_notices(held, lambda: held.app.meetings.save_agenda_item(replace(item, ballot=Ballot.SECRET)))
    assert (secrets(held)[2:], notices.count("ne peut plus devenir secret")) == ([not is_taken] * 2, 2 * is_taken)


def test_a_file_is_not_attached_when_a_secret_item_has_no_vote_yet(held: EvotingSample) -> None:
    add_item(held, "Élection du conseil", Ballot.SECRET)
    held.import_votes(build_vote_file(f"{FIRST};Élection du conseil", "1;Pour;Personne"), meanings={"column|2": ""})
    assert b"Personne" not in held.app.service(EvotingService).load_imported_file(
        held.app.service(EvotingService).load_import_context(held.meeting).imports[0].id
    )


def test_a_file_enters_a_later_round_on_the_users_word_only(held: EvotingSample) -> None:
    election, _ids = held.add_election(*NAMES, rounds=2, seats=1)
    file = build_vote_file(BOARD, *(f"{at};{name}" for at, name in enumerate((*NAMES, NAMES[0]), 1)))
    held.open_meeting(5, 6)
    held.app.live_meeting.close_meeting(held.meeting)
    held.clock.instant += timedelta(days=1)
    held.import_votes(file)
    assert held.examine(file).blocker is VoteImportBlocker.ROUND
    held.import_votes(file, is_confirmed=True)
    assert len(held.app.voting.election(election).round_rows) == 2


@pytest.mark.parametrize("is_early", [True, False])
def test_votes_cast_on_a_text_that_changes_are_told_so(held: EvotingSample, is_early: bool) -> None:
    app = held.app
    file = build_vote_file(FIRST, "1;Pour", "2;Pour")
    text = SaveResolution(meeting_id=held.meeting, resolution_id=held.first, title="Rapport moral", text="10 €.")
    app.voting.save_resolution(text)
    if is_early:
        held.import_votes(file)
    held.open_meeting(3)
    notices = collect_notices(held, lambda: app.voting.save_resolution(replace(text, text="500 €.")))
    if not is_early:
        held.import_votes(file)
    for doubt in app.voting.advance_vote_issues(held.meeting):
        app.voting.record_chair_ruling(held.meeting, doubt, are_counted=True)
    app.voting.open_vote(held.first)
    vote_all_for(held.app, held.first)
    app.voting.proclaim(held.first)
    minutes = " ".join(read_rendered_minutes(app, held.meeting).split())
    assert ("ancien texte" in notices, "2 voix ont été exprimées avant la séance" in minutes) == (is_early, is_early)


def test_a_candidate_who_comes_after_the_votes_is_told_so(held: EvotingSample) -> None:
    election, _ids = held.add_election(*NAMES)
    held.import_votes(build_vote_file(BOARD, "1;Lucie Vannier"))
    late = SaveCandidate(election_id=election, name="Zoé Tard")
    assert "Zoé Tard" in collect_notices(held, lambda: held.app.voting.save_candidate(late))


@pytest.mark.parametrize("how", ["withdraw", "remove", "another"])
def test_a_pouvoir_that_falls_after_it_voted_is_told_and_the_file_puts_it_right(held: EvotingSample, how: str) -> None:
    proxies = held.app.proxies
    file = build_vote_file(FIRST, "2;Pour")
    held.give_proxy(1, 2)
    held.give_proxy(4, 5)
    held.import_votes(file)
    carried, idle = (row.id for row in proxies.detail(held.meeting).rows)
    assert collect_notices(held, lambda: proxies.withdraw(idle)) == ""
    held.clock.instant += timedelta(days=1)
    another = RecordProxy(meeting_id=held.meeting, giver_id=held.members[1], holder_id=held.members[3])
    action = (lambda: proxies.record(another)) if how == "another" else (lambda: getattr(proxies, how)(carried))
    assert "pour le remplacer" in collect_notices(held, action)
    assert counts(held.import_votes(file, replaces=True)) == [(1, 0, 0)]


def test_a_giver_who_votes_in_a_later_file_is_told_that_the_holder_did(held: EvotingSample) -> None:
    held.give_proxy(1, 2)
    held.import_votes(build_vote_file(FIRST, "2;Pour"))
    giver, holder = held.examine(build_vote_file(FIRST, "1;Contre", "2;Pour")).lines
    assert ("by proxy" in giver.reasons[0][0], holder.reasons[0][0]) == (True, "has already voted")
    assert counts(held.import_votes(build_vote_file(FIRST, "1;Contre", "2;Pour"), replaces=True)) == [(1, 1, 0)]


def test_the_totals_of_a_tool_are_not_taken_for_the_room_beside_its_votes(held: EvotingSample) -> None:
    held.import_votes(build_vote_file(FIRST, "1;Pour", "2;Pour"))
    held.open_meeting(3, 4)
    totals = build_vote_file("Résolution;Pour;Contre;Abstention", "Résolution 1;2;0;0")
    assert (held.examine(totals).blocker, held.examine(totals, is_confirmed=True).blocker) == (
        VoteImportBlocker.ROOM,
        None,
    )


def test_a_list_keeps_its_votes_when_its_head_withdraws(held: EvotingSample) -> None:
    voting = held.app.voting
    election, _none = held.add_election(kind=ElectionKind.LIST)
    names = (("Anne A", "Bleue"), ("Bob B", "Bleue"), ("Carl C", "Rouge"))
    commands = (SaveCandidate(election_id=election, name=name, list_name=on) for name, on in names)
    anne, bob, carl = map(voting.save_candidate, commands)
    held.import_votes(build_vote_file(BOARD, "1;Bleue", "2;Bleue", "3;Rouge"))
    voting.withdraw_candidate(anne)
    held.open_meeting(5)
    voting.open_round(election)
    assert voting.election(election).round_rows[0].votes == {bob: 2, carl: 1}


def test_nobody_takes_the_place_of_a_candidate_with_the_votes(held: EvotingSample) -> None:
    election, (lucie, *_others) = held.add_election(*NAMES)
    held.import_votes(build_vote_file(BOARD, "1;Lucie Vannier"))
    with pytest.raises(VotesAlreadyCountedError):
        held.app.voting.save_candidate(SaveCandidate(election_id=election, candidate_id=lucie, name="Tout Autre"))


def test_a_roll_call_leaves_totals_cast_online_as_they_are(held: EvotingSample) -> None:
    voting = held.app.voting
    totals = build_vote_file("Résolution;Pour;Contre;Abstention", "Résolution 1;2;0;0")
    held.import_votes(build_vote_file("Numéro;A voté", "1;Oui", "2;Oui"), totals)
    held.import_votes(build_vote_file(FIRST, "6;Contre"))
    held.open_meeting(3)
    voting.set_method(held.first, VoteProcedure.ROLL_CALL)
    voting.open_vote(held.first)
    vote_all_for(held.app, held.first)
    assert voting.proclaim(held.first).by_way[VoteChannel.ELECTRONIC] == VoteTally(for_count=2, against_count=1)


def test_who_loses_the_vote_after_casting_it_online_is_taken_out_by_the_file(held: EvotingSample) -> None:
    voting = held.app.voting
    file = build_vote_file(FIRST, "1;Pour", "2;Pour")
    held.import_votes(file)
    struck = CorrectRoll(meeting_id=held.meeting, party_id=held.members[1], may_vote=False, reason="Radié")
    held.app.live_meeting.correct_roll(struck)
    held.open_meeting(3)
    voting.open_vote(held.first)
    vote_all_for(held.app, held.first)
    with pytest.raises(TooManyVotesError, match="pour refaire le décompte"):
        voting.proclaim(held.first)
    held.import_votes(file, replaces=True)
    assert voting.proclaim(held.first).tally == VoteTally(for_count=2)


@pytest.mark.parametrize("tool", [VotingTool.BALOTILO, VotingTool.LIMESURVEY, VotingTool.TABLE])
def test_no_name_leaves_as_a_formula(held: EvotingSample, tool: VotingTool) -> None:
    row = build_invited_voters(held.app.service(EvotingService).load_import_context(held.meeting))[0]
    text = format_voter_list(tool, [replace(row, name="=1|a", contact=replace(row.contact, first_name="=1|a"))])
    assert text.count("=1|a") == text.count("'=1|a") > 0
