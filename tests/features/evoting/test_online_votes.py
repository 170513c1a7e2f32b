"""Test how imported votes are weighted, stored and added to those of the room."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import replace

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.core.questions import answering
from secretariat.db.change_feed import Changes
from secretariat.db.change_journal import journal_change, unpack_row_values
from secretariat.features.evoting.service import EvotingService
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import OnlineBox, OnlineVote, Resolution
from secretariat.features.meetings.queries.attendance_at_vote import load_attendance_at_vote
from secretariat.features.meetings.rules.vote_enums import ElectionKind, VoteChannel, VoteProcedure
from secretariat.features.meetings.voting.commands import RecordElection, RecordVote, StatedBallots
from secretariat.features.meetings.voting.queries.elections import load_candidates
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally, VoteFigures
from tests.helpers.services.evoting_sample import EvotingSample, prepare_evoting
from tests.helpers.services.holding import read_minutes
from tests.helpers.tables import assert_undoable, dump_tables

HEADERS = "Numéro;Rapport moral"


@pytest.fixture
def sample(app: Application, clock: FixedClock) -> EvotingSample:
    return prepare_evoting(app, clock)


def record_first(sample: EvotingSample, **changes: object) -> None:
    sample.app.voting.record_vote(RecordVote(meeting_id=sample.meeting, resolution_id=sample.first, **changes))  # type: ignore[arg-type]


def vote_in_room(sample: EvotingSample, for_count: int, against: int = 0) -> VoteFigures:
    record_first(sample, counts=(GroupTally(tally=VoteTally(for_count=for_count, against_count=against)),))
    return read_figures(sample)


def read_figures(sample: EvotingSample) -> VoteFigures:
    with sample.app.store.read() as unit:
        return VoteFigures.from_json(unit.get(Resolution, sample.first).figures or {})


def elect(sample: EvotingSample, election: RecordElection, *rounds: tuple[int, tuple[int | None, ...]]) -> None:
    """Record an election from (ballots, the votes of each candidate) for each round in the room."""
    candidates = tuple(
        replace(candidate, votes=tuple(votes[index] for _ballots, votes in rounds), is_elected=False)
        for index, candidate in enumerate(election.candidates)
    )
    ballots = tuple(StatedBallots(ballot_count=count) for count, _votes in rounds)
    sample.app.voting.record_election(replace(election, candidates=candidates, rounds=ballots, is_held=True))


def read_winners(sample: EvotingSample, election: RecordElection) -> list[str]:
    with sample.app.store.read() as unit:
        return [row.name for row in load_candidates(unit.session, election.election_id or 0) if row.elected_in]


@pytest.fixture
def read_notices(app: Application) -> Callable[[], str]:
    """Return a function that gives the notices of the last action."""
    changes: list[Changes] = []
    app.changes.subscribe(changes.append)
    return lambda: " ".join(" ".join(changes[-1].notices).split())


def test_online_votes_are_added_to_those_of_the_room_and_leave_the_attendance_alone(sample: EvotingSample) -> None:
    sample.attend(1, 2, 3)
    attendance = sample.app.meetings.attendance(sample.meeting)

    assert_undoable(sample.app, lambda: sample.import_votes(HEADERS, "1;Pour", "4;Contre", "5;Pour"))
    figures = vote_in_room(sample, 1, 1)

    assert (figures.tally.for_count, figures.tally.against_count, figures.votes_present) == (3, 2, 5)
    assert sample.app.meetings.attendance(sample.meeting) == attendance


def test_a_present_member_who_voted_online_does_not_vote_in_the_room(sample: EvotingSample) -> None:
    sample.import_votes(HEADERS, "1;Pour")
    sample.attend(1, 2)

    with pytest.raises(UserError, match="3 voix"):
        vote_in_room(sample, 2)


@pytest.mark.parametrize(("is_counted", "expected"), [(True, 4), (False, 2)])
def test_absent_online_voters_count_in_the_quorum_only_if_the_statutes_say_so(
    app: Application, clock: FixedClock, is_counted: bool, expected: int
) -> None:
    sample = prepare_evoting(app, clock, quorum="1/2", quorum_counts_advance=is_counted)
    sample.import_votes("Numéro;Rapport moral;Comptes 2025", "1;Pour;", "3;Pour;", "4;Pour;", "5;;Pour")
    sample.attend(1, 2)

    assert vote_in_room(sample, 1).quorum.counted == expected
    with app.store.read() as unit:
        assert load_attendance_at_vote(unit.session, unit.get(Meeting, sample.meeting), None).quorum.counted == 2


@pytest.mark.parametrize("is_late", [False, True])
def test_an_absent_holder_votes_with_her_proxies(sample: EvotingSample, is_late: bool) -> None:
    sample.give_proxy(2, 1)
    if is_late:
        sample.attend(3)
        sample.clock.instant = sample.clock.instant.replace(day=25)

    sample.import_votes("Numéro;Poids;Rapport moral", "1;7;Pour")
    sample.attend(3)

    assert sample.read_totals() == [(2, 0, 0)]
    assert vote_in_room(sample, 0, 1).votes_present == 3


@pytest.mark.parametrize(("own_vote_prevails", "totals"), [(True, (1, 1, 0)), (False, (2, 0, 0))])
def test_the_statutes_choose_between_a_givers_own_vote_and_her_proxy(
    app: Application, clock: FixedClock, own_vote_prevails: bool, totals: tuple[int, int, int]
) -> None:
    sample = prepare_evoting(app, clock, advance_vote_prevails=own_vote_prevails)
    sample.give_proxy(2, 1)

    count = sample.import_votes(HEADERS, "1;Pour", "2;Contre")

    assert sample.read_totals() == [totals]
    assert len(count.uncounted) == (0 if own_vote_prevails else 1)


def test_a_holder_in_the_room_does_not_vote_for_a_giver_who_voted_online(sample: EvotingSample) -> None:
    sample.give_proxy(2, 1)
    sample.import_votes(HEADERS, "2;Contre")
    sample.attend(1)

    assert vote_in_room(sample, 1).votes_present == 2


def test_a_giver_whose_holder_is_represented_votes_herself(sample: EvotingSample) -> None:
    sample.give_proxy(3, 2)
    sample.give_proxy(2, 1)

    sample.import_votes(HEADERS, "1;Pour", "3;Contre")

    assert sample.read_totals() == [(2, 1, 0)]


def test_a_recused_voter_is_listed_and_not_counted(sample: EvotingSample) -> None:
    record_first(sample, recusals={sample.members[1]: ""})

    (uncounted,) = sample.import_votes(HEADERS, "1;Pour", "2;Pour").uncounted

    assert "ne prend pas part" in uncounted
    assert sample.read_totals() == [(1, 0, 0)]


def test_importing_again_replaces_only_the_votes_of_that_file(sample: EvotingSample) -> None:
    sample.import_votes("Numéro;Rapport moral;Comptes 2025", "1;Pour;Pour", "2;Pour;Pour")
    sample.import_votes(HEADERS, "3;Contre")

    assert sample.read_totals() == [(0, 1, 0), (2, 0, 0)]


def test_postal_votes_are_added_to_online_votes_and_nobody_counts_twice(app: Application, clock: FixedClock) -> None:
    sample = prepare_evoting(app, clock, postal_vote_allowed=True)
    sample.import_votes(HEADERS, "1;Pour")

    (uncounted,) = sample.import_votes(HEADERS, "1;Contre", "2;Contre", channel=VoteChannel.POSTAL).uncounted
    sample.attend(3)

    assert "a déjà voté" in uncounted
    assert vote_in_room(sample, 1).by_way[VoteChannel.POSTAL] == VoteTally(against_count=1)


def test_an_import_after_the_rooms_figures_decides_the_vote_again_and_so_does_its_removal(
    sample: EvotingSample, read_notices: Callable[[], str]
) -> None:
    sample.attend(1)
    vote_in_room(sample, 1)

    sample.import_votes(HEADERS, "2;Contre", "3;Contre")
    assert not read_figures(sample).is_adopted
    assert "recompté" in read_notices()
    assert "rejetée" in read_notices().lower()

    sample.app.service(EvotingService).remove_votes(sample.meeting, f"vote {sample.first}")
    assert read_figures(sample).is_adopted


def test_an_import_is_refused_for_a_result_without_figures(sample: EvotingSample) -> None:
    sample.attend(1)
    record_first(sample, is_unanimous=True)

    with pytest.raises(UserError, match="n’a pas de chiffres"):
        sample.import_votes(HEADERS, "2;Contre")


def test_an_import_after_the_rooms_figures_changes_who_is_elected(
    sample: EvotingSample, read_notices: Callable[[], str]
) -> None:
    election = sample.add_election("Lucie Vannier", "Hugo Pelletan", seats=1)
    sample.attend(1)
    elect(sample, election, (1, (1, 0)))

    sample.import_votes("Numéro;Hugo Pelletan", "2;x", "3;x")

    assert read_winners(sample, election) == ["Hugo Pelletan"]
    assert "Hugo Pelletan" in read_notices()


def test_the_round_of_a_file_is_chosen_once_there_are_two(sample: EvotingSample) -> None:
    election = sample.add_election("Lucie Vannier", "Hugo Pelletan", "Omar Sablier", seats=1)
    sample.attend(1, 2, 3)
    elect(sample, election, (3, (1, 1, 1)))
    first_round, second_round = sample.polls[-2:]
    lines = (f"Numéro;{first_round.title}", "4;Omar Sablier", "5;Omar Sablier")

    with pytest.raises(UserError, match="indique seulement qui a voté"):
        sample.import_votes(*lines)
    sample.import_votes(*lines, pointed={"2": second_round.key})
    elect(sample, election, (3, (1, 1, 1)), (3, (2, 0, 1)))

    assert read_winners(sample, election) == ["Omar Sablier"]


def test_online_votes_can_reject_a_whole_list(sample: EvotingSample) -> None:
    election = sample.add_election("Lucie Vannier", kind=ElectionKind.TOGETHER)
    sample.import_votes(f"Numéro;{sample.polls[-1].title}", "2;Contre", "3;Contre")
    sample.attend(1)

    sample.app.voting.record_election(replace(election, is_held=True, for_count=1, against_count=0))

    assert read_winners(sample, election) == []


def test_totals_typed_for_a_list_of_voters_must_fit_their_votes(sample: EvotingSample) -> None:
    sample.give_proxy(2, 1)
    lines = ("Numéro;A voté", "1;Oui", "3;Oui", "4;Non")
    key = sample.polls[1].key

    with pytest.raises(UserError, match=r"2 voix, mais ses votants en ont 3"):
        sample.import_votes(*lines, totals={key: {"": {"for_count": 2}}})
    sample.import_votes(*lines, totals={key: {"": {"for_count": 2, "against_count": 1}}})

    assert [poll.imported.votes for poll in sample.polls] == [0, 3]
    assert sample.read_totals() == [(2, 1, 0)]


def test_an_import_stores_the_same_rows_whoever_chose_what(sample: EvotingSample) -> None:
    sample.attend(3)
    before = dump_tables(sample.app.store)
    boxes = set()
    for lines in (("1;Pour", "2;Contre"), ("1;Contre", "2;Pour"), ("2;Contre", "1;Pour")):
        sample.import_votes(HEADERS, *lines)
        with sample.app.store.read() as unit:
            box = unit.session.query(OnlineBox).one()
            boxes.add(repr((box.counts, box.voters, unit.get(OnlineVote, box.online_vote_id).digest)))

    after = dump_tables(sample.app.store)
    assert len(boxes) == 1
    assert {name for name in after if after[name] != before[name]} == {"online_vote", "online_box"}


def test_only_the_ways_of_voting_that_the_statutes_allow_are_imported(sample: EvotingSample) -> None:
    with pytest.raises(UserError, match="correspondance"):
        sample.import_votes(HEADERS, "1;Pour", channel=VoteChannel.POSTAL)


def test_resolutions_are_not_offered_where_only_elections_are_voted_online(app: Application, clock: FixedClock) -> None:
    assert not prepare_evoting(app, clock, advance_for_elections_only=True).polls


def test_a_text_that_was_voted_online_changes_only_if_the_user_keeps_the_votes(sample: EvotingSample) -> None:
    record_first(sample, text="Le rapport est aprouvé.")
    sample.import_votes(HEADERS, "1;Pour")

    with pytest.raises(UserError, match="Retirez"):
        record_first(sample, text="Le rapport est rejeté.")
    with answering(lambda _question: False):
        record_first(sample, text="Le rapport est approuvé.")

    assert sample.read_totals()[0] == (1, 0, 0)


@pytest.mark.parametrize("is_added", [True, False], ids=["added", "withdrawn"])
def test_the_candidates_of_an_online_vote_change_only_if_the_user_keeps_the_votes(
    sample: EvotingSample, is_added: bool
) -> None:
    election = sample.add_election("Lucie Vannier", "Hugo Pelletan")
    sample.import_votes("Numéro;Hugo Pelletan", "1;x")
    lucie, hugo = election.candidates
    changed = replace(election, candidates=(lucie, hugo, replace(hugo, person="Zoé Neuve")) if is_added else (lucie,))
    asked: list[str] = []

    with pytest.raises(UserError, match="Retirez"), answering(lambda _question: True):
        sample.app.voting.record_election(changed)
    with answering(lambda question: bool(asked.append(question.text))):
        sample.app.voting.record_election(changed)

    expected = "avant la candidature de Zoé Neuve" if is_added else "pour Hugo Pelletan ne sont plus comptés"
    assert expected in asked[0]


def read_journal_values(app: Application) -> str:
    """Return the values that the journal holds, without the members' records."""
    query = journal_change.select().where(journal_change.c.table_name.not_in(("party", "membership")))
    with app.store.read() as unit:
        rows = unit.session.execute(query).all()
    return repr([(row.table_name, unpack_row_values(row.before), unpack_row_values(row.after)) for row in rows])


@pytest.mark.parametrize("way", ["replaced", "removed", "undone"])
@pytest.mark.parametrize("is_election", [False, True], ids=["resolution", "election"])
def test_the_journal_does_not_tell_what_a_replaced_import_counted(
    sample: EvotingSample, way: str, is_election: bool
) -> None:
    sample.attend(1)
    if is_election:
        election = sample.add_election("Lucie Vannier", "Hugo Pelletan", seats=1)
        elect(sample, election, (1, (1, 0)))
        key = f"election {election.election_id}"
        headers = "Numéro;Hugo Pelletan"
        answer = "x"
    else:
        vote_in_room(sample, 1)
        key = f"vote {sample.first}"
        headers = HEADERS
        answer = "Contre"
    lines = [f"{number};{answer}" for number in (2, 3, 4)]
    sample.import_votes(headers, *lines)
    former_total = re.compile(r"'(against\w*|votes|\d+)': 3\b")
    assert former_total.search(read_journal_values(sample.app))

    if way == "removed":
        sample.app.service(EvotingService).remove_votes(sample.meeting, key)
    elif way == "undone":
        sample.app.undo()
    sample.import_votes(headers, lines[0])

    assert not former_total.search(read_journal_values(sample.app))
    with pytest.raises(UserError):
        sample.app.undo()


def test_withdrawing_a_proxy_that_voted_gives_a_warning_and_importing_again_corrects_it(
    sample: EvotingSample, read_notices: Callable[[], str]
) -> None:
    proxy_id = sample.give_proxy(2, 1)
    sample.import_votes(HEADERS, "1;Pour")

    sample.app.proxies.withdraw(proxy_id)
    assert "Brasserie du Gué" in read_notices()

    sample.import_votes(HEADERS, "1;Pour")
    assert sample.read_totals() == [(1, 0, 0)]


def test_recusing_an_online_voter_gives_a_warning(sample: EvotingSample, read_notices: Callable[[], str]) -> None:
    sample.import_votes(HEADERS, "1;Pour")

    record_first(sample, recusals={sample.members[1]: ""})

    assert "Atelier Marjolaine" in read_notices()


def test_the_minutes_say_that_only_the_room_voted_by_a_show_of_hands(sample: EvotingSample) -> None:
    sample.attend(1)
    sample.import_votes(HEADERS, "2;Pour", "3;Pour")
    record_first(sample, counts=(GroupTally(tally=VoteTally(for_count=1)),), method=VoteProcedure.SHOW_OF_HANDS)

    minutes = " ".join(read_minutes(sample.app, sample.meeting).split())

    assert "Vote à main levée dans la salle. 2 voix ont été exprimées en ligne." in minutes
    assert "à l’avance" not in minutes


def test_a_vote_held_wholly_online_is_decided_with_no_votes_in_the_room(sample: EvotingSample) -> None:
    sample.attend(1)
    sample.import_votes(HEADERS, "1;Pour", "2;Pour", "3;Contre")

    figures = vote_in_room(sample, 0)

    assert (figures.is_adopted, figures.votes_present) == (True, 3)


def test_the_minutes_do_not_give_the_online_ballots_as_all_those_of_a_list_vote(sample: EvotingSample) -> None:
    election = sample.add_election("Lucie Vannier", "Hugo Pelletan", kind=ElectionKind.TOGETHER)
    sample.import_votes(f"Numéro;{sample.polls[-1].title}", "2;Pour", "3;Pour")
    sample.attend(1)
    sample.app.voting.record_election(replace(election, is_held=True, for_count=1, against_count=0))

    minutes = " ".join(read_minutes(sample.app, sample.meeting).split())

    assert "par 3 voix pour" in minutes
    assert "bulletins" not in minutes
    assert "2 voix ont été exprimées en ligne" in minutes


def test_the_arrival_of_a_giver_whose_proxy_voted_online_gives_a_warning(
    sample: EvotingSample, read_notices: Callable[[], str]
) -> None:
    sample.give_proxy(2, 1)
    sample.import_votes(HEADERS, "1;Pour")

    sample.attend(2)

    assert "comptent encore les voix de Brasserie du Gué" in read_notices()


@pytest.mark.parametrize("change", ["arrival", "recusal"])
def test_minutes_cannot_be_finished_while_they_count_an_online_vote_that_lapsed(
    sample: EvotingSample, change: str
) -> None:
    def list_obstacles() -> str:
        return " ".join(issue.text for issue in sample.app.minutes.page(sample.meeting).issues if issue.is_blocking)

    sample.give_proxy(2, 1)
    sample.import_votes(HEADERS, "1;Pour")
    assert "en ligne" not in list_obstacles()

    if change == "arrival":
        sample.attend(2)
    else:
        record_first(sample, recusals={sample.members[2]: ""})
    assert "comptent encore les voix de Brasserie du Gué" in list_obstacles()

    sample.import_votes(HEADERS, "1;Pour")
    assert "en ligne" not in list_obstacles()
