"""Test that a change made after an import of votes never silently alters what those votes mean."""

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

FIRST_RESOLUTION_HEADER = "Numéro;Rapport moral"
ELECTION_HEADER = "Numéro;Élection du conseil"
NAMES = ("Lucie Vannier", "Hugo Pelletan", "Omar Sablier")


@pytest.fixture
def sample(app: Application, clock: FixedClock) -> EvotingSample:
    return prepare_evoting(app, clock, first_round_is_absolute=True)


def collect_notices(sample: EvotingSample, action: Callable[[], object]) -> str:
    """Run the action and return the notices of its last change as one string."""
    changes_seen: list[Changes] = []
    sample.app.changes.subscribe(changes_seen.append)
    action()
    return " ".join(" ".join(changes_seen[-1].notices).split())


def add_item(sample: EvotingSample, title: str, ballot: Ballot) -> SaveAgendaItem:
    item = SaveAgendaItem(meeting_id=sample.meeting, title=title, ballot=ballot)
    return replace(item, item_id=sample.app.meetings.save_agenda_item(item))


def list_secret_flags(sample: EvotingSample) -> list[bool]:
    return [poll.is_secret for poll in sample.app.service(EvotingService).load_import_context(sample.meeting).polls]


def test_a_vote_imported_as_open_cannot_become_secret(sample: EvotingSample) -> None:
    voting = sample.app.voting
    election, _ids = sample.add_election(*NAMES, is_secret=False)
    sample.import_votes(
        build_vote_file(
            f"{FIRST_RESOLUTION_HEADER};Élection du conseil", "1;Pour;Lucie Vannier", "2;Contre;Omar Sablier"
        )
    )

    with pytest.raises(VoteStateError, match="secret"):
        voting.set_method(sample.first, VoteProcedure.SECRET)

    body = sample.app.meetings.detail(sample.meeting).body_id
    same = SaveElection(meeting_id=sample.meeting, body_id=body, seats=2, election_id=election, is_secret=False)
    with pytest.raises(VoteStateError, match="devenir secret"):
        voting.save_election(replace(same, is_secret=True))
    voting.save_election(same)
    assert not any(list_secret_flags(sample))


def add_open_item_with_two_votes(sample: EvotingSample) -> SaveAgendaItem:
    """Add an item with an election and a resolution, whose votes come after the two resolutions of the sample."""
    item = add_item(sample, "Renouvellement", Ballot.OPEN)
    sample.add_election(*NAMES, agenda_item_id=item.item_id, is_secret=False)
    add_resolution(sample.app, sample.meeting, "Exclusion", agenda_item_id=item.item_id)
    return item


def test_the_votes_of_an_item_become_secret_with_it(sample: EvotingSample) -> None:
    item = add_open_item_with_two_votes(sample)

    notices = collect_notices(sample, lambda: sample.app.meetings.save_agenda_item(replace(item, ballot=Ballot.SECRET)))

    assert list_secret_flags(sample)[2:] == [True, True]
    assert "ne peut plus devenir secret" not in notices


def test_imported_votes_stay_open_with_a_notice_when_their_item_becomes_secret(sample: EvotingSample) -> None:
    item = add_open_item_with_two_votes(sample)
    sample.import_votes(
        build_vote_file(f"{ELECTION_HEADER};Exclusion", "1;Lucie Vannier;Pour", "2;Omar Sablier;Contre")
    )

    notices = collect_notices(sample, lambda: sample.app.meetings.save_agenda_item(replace(item, ballot=Ballot.SECRET)))

    assert list_secret_flags(sample)[2:] == [False, False]
    assert notices.count("ne peut plus devenir secret") == 2


def test_the_stored_file_omits_the_column_of_a_secret_item_that_has_no_vote_yet(sample: EvotingSample) -> None:
    add_item(sample, "Élection du conseil", Ballot.SECRET)
    sample.import_votes(
        build_vote_file(f"{FIRST_RESOLUTION_HEADER};Élection du conseil", "1;Pour;Personne"), meanings={"column|2": ""}
    )

    service = sample.app.service(EvotingService)
    imported = service.load_import_context(sample.meeting).imports[0]
    assert b"Personne" not in service.load_imported_file(imported.id)


def test_importing_into_a_later_round_needs_confirmation(sample: EvotingSample) -> None:
    election, _ids = sample.add_election(*NAMES, rounds=2, seats=1)
    file = build_vote_file(ELECTION_HEADER, *(f"{number};{name}" for number, name in enumerate((*NAMES, NAMES[0]), 1)))
    sample.open_meeting(5, 6)
    sample.app.live_meeting.close_meeting(sample.meeting)
    sample.clock.instant += timedelta(days=1)

    sample.import_votes(file)
    assert sample.examine(file).blocker is VoteImportBlocker.ROUND
    sample.import_votes(file, is_confirmed=True)
    assert len(sample.app.voting.election(election).round_rows) == 2


def save_first_text(sample: EvotingSample, text: str) -> None:
    command = SaveResolution(meeting_id=sample.meeting, resolution_id=sample.first, title="Rapport moral", text=text)
    sample.app.voting.save_resolution(command)


def adopt_first_resolution(sample: EvotingSample) -> str:
    """Count every doubtful advance vote, adopt the first resolution, and return the minutes."""
    voting = sample.app.voting
    for doubt in voting.advance_vote_issues(sample.meeting):
        voting.record_chair_ruling(sample.meeting, doubt, are_counted=True)
    voting.open_vote(sample.first)
    vote_all_for(sample.app, sample.first)
    voting.proclaim(sample.first)
    return " ".join(read_rendered_minutes(sample.app, sample.meeting).split())


def test_changing_a_text_after_its_votes_were_imported_gives_a_notice_and_a_line_in_the_minutes(
    sample: EvotingSample,
) -> None:
    save_first_text(sample, "10 €.")
    sample.import_votes(build_vote_file(FIRST_RESOLUTION_HEADER, "1;Pour", "2;Pour"))
    sample.open_meeting(3)

    notices = collect_notices(sample, lambda: save_first_text(sample, "500 €."))
    minutes = adopt_first_resolution(sample)

    assert "ancien texte" in notices
    assert "2 voix ont été exprimées avant la séance" in minutes


def test_changing_a_text_before_its_votes_are_imported_gives_no_notice_and_no_line_in_the_minutes(
    sample: EvotingSample,
) -> None:
    save_first_text(sample, "10 €.")
    sample.open_meeting(3)

    notices = collect_notices(sample, lambda: save_first_text(sample, "500 €."))
    sample.import_votes(build_vote_file(FIRST_RESOLUTION_HEADER, "1;Pour", "2;Pour"))
    minutes = adopt_first_resolution(sample)

    assert "ancien texte" not in notices
    assert "2 voix ont été exprimées avant la séance" not in minutes


def test_adding_a_candidate_after_an_import_gives_a_notice(sample: EvotingSample) -> None:
    election, _ids = sample.add_election(*NAMES)
    sample.import_votes(build_vote_file(ELECTION_HEADER, "1;Lucie Vannier"))
    late = SaveCandidate(election_id=election, name="Zoé Tard")
    assert "Zoé Tard" in collect_notices(sample, lambda: sample.app.voting.save_candidate(late))


def withdraw_proxy(sample: EvotingSample, proxy_id: int) -> None:
    sample.app.proxies.withdraw(proxy_id)


def remove_proxy(sample: EvotingSample, proxy_id: int) -> None:
    sample.app.proxies.remove(proxy_id)


def name_another_holder(sample: EvotingSample, _proxy_id: int) -> None:
    another = RecordProxy(meeting_id=sample.meeting, giver_id=sample.members[1], holder_id=sample.members[3])
    sample.app.proxies.record(another)


@pytest.mark.parametrize("end_proxy", [withdraw_proxy, remove_proxy, name_another_holder])
def test_ending_a_proxy_gives_a_notice_only_if_it_has_voted_and_importing_again_corrects_the_count(
    sample: EvotingSample, end_proxy: Callable[[EvotingSample, int], None]
) -> None:
    proxies = sample.app.proxies
    file = build_vote_file(FIRST_RESOLUTION_HEADER, "2;Pour")
    sample.give_proxy(1, 2)
    sample.give_proxy(4, 5)
    sample.import_votes(file)
    used_proxy, unused_proxy = (row.id for row in proxies.detail(sample.meeting).rows)

    assert collect_notices(sample, lambda: proxies.withdraw(unused_proxy)) == ""

    sample.clock.instant += timedelta(days=1)
    assert "pour le remplacer" in collect_notices(sample, lambda: end_proxy(sample, used_proxy))
    assert counts(sample.import_votes(file, replaces=True)) == [(1, 0, 0)]


def test_a_giver_whose_holder_has_already_voted_is_counted_only_by_replacing_the_import(sample: EvotingSample) -> None:
    sample.give_proxy(1, 2)
    sample.import_votes(build_vote_file(FIRST_RESOLUTION_HEADER, "2;Pour"))
    giver, holder = sample.examine(build_vote_file(FIRST_RESOLUTION_HEADER, "1;Contre", "2;Pour")).lines
    assert "by proxy" in giver.reasons[0][0]
    assert holder.reasons[0][0] == "has already voted"

    assert counts(
        sample.import_votes(build_vote_file(FIRST_RESOLUTION_HEADER, "1;Contre", "2;Pour"), replaces=True)
    ) == [(1, 1, 0)]


def test_importing_totals_after_named_votes_needs_confirmation(sample: EvotingSample) -> None:
    sample.import_votes(build_vote_file(FIRST_RESOLUTION_HEADER, "1;Pour", "2;Pour"))
    sample.open_meeting(3, 4)
    totals = build_vote_file("Résolution;Pour;Contre;Abstention", "Résolution 1;2;0;0")
    assert sample.examine(totals).blocker == VoteImportBlocker.ROOM
    assert sample.examine(totals, is_confirmed=True).blocker is None


def test_a_list_keeps_its_votes_when_its_head_withdraws(sample: EvotingSample) -> None:
    voting = sample.app.voting
    election, _none = sample.add_election(kind=ElectionKind.LIST)
    names = (("Anne A", "Bleue"), ("Bob B", "Bleue"), ("Carl C", "Rouge"))
    commands = (SaveCandidate(election_id=election, name=name, list_name=list_name) for name, list_name in names)
    anne, bob, carl = map(voting.save_candidate, commands)
    sample.import_votes(build_vote_file(ELECTION_HEADER, "1;Bleue", "2;Bleue", "3;Rouge"))

    voting.withdraw_candidate(anne)
    sample.open_meeting(5)
    voting.open_round(election)
    assert voting.election(election).round_rows[0].votes == {bob: 2, carl: 1}


def test_a_candidate_with_imported_votes_cannot_be_replaced_by_renaming(sample: EvotingSample) -> None:
    election, (lucie, *_others) = sample.add_election(*NAMES)
    sample.import_votes(build_vote_file(ELECTION_HEADER, "1;Lucie Vannier"))
    with pytest.raises(VotesAlreadyCountedError):
        sample.app.voting.save_candidate(SaveCandidate(election_id=election, candidate_id=lucie, name="Tout Autre"))


def test_a_roll_call_leaves_totals_cast_online_as_they_are(sample: EvotingSample) -> None:
    voting = sample.app.voting
    totals = build_vote_file("Résolution;Pour;Contre;Abstention", "Résolution 1;2;0;0")
    sample.import_votes(build_vote_file("Numéro;A voté", "1;Oui", "2;Oui"), totals)
    sample.import_votes(build_vote_file(FIRST_RESOLUTION_HEADER, "6;Contre"))
    sample.open_meeting(3)

    voting.set_method(sample.first, VoteProcedure.ROLL_CALL)
    voting.open_vote(sample.first)
    vote_all_for(sample.app, sample.first)
    assert voting.proclaim(sample.first).by_way[VoteChannel.ELECTRONIC] == VoteTally(for_count=2, against_count=1)


def test_the_vote_of_a_member_struck_from_the_roll_is_removed_by_importing_again(sample: EvotingSample) -> None:
    voting = sample.app.voting
    file = build_vote_file(FIRST_RESOLUTION_HEADER, "1;Pour", "2;Pour")
    sample.import_votes(file)

    struck = CorrectRoll(meeting_id=sample.meeting, party_id=sample.members[1], may_vote=False, reason="Radié")
    sample.app.live_meeting.correct_roll(struck)
    sample.open_meeting(3)
    voting.open_vote(sample.first)
    vote_all_for(sample.app, sample.first)

    with pytest.raises(TooManyVotesError, match="pour refaire le décompte"):
        voting.proclaim(sample.first)

    sample.import_votes(file, replaces=True)
    assert voting.proclaim(sample.first).tally == VoteTally(for_count=2)


@pytest.mark.parametrize("tool", [VotingTool.BALOTILO, VotingTool.LIMESURVEY, VotingTool.TABLE])
def test_the_voter_list_escapes_a_name_that_looks_like_a_formula(sample: EvotingSample, tool: VotingTool) -> None:
    row = build_invited_voters(sample.app.service(EvotingService).load_import_context(sample.meeting))[0]
    text = format_voter_list(tool, [replace(row, name="=1|a", contact=replace(row.contact, first_name="=1|a"))])
    assert text.count("=1|a") == text.count("'=1|a") > 0
