"""Test counted elections: candidates and their warnings, rounds, ties, kinds of ballot, and the resulting mandates."""

import io
from dataclasses import replace
from datetime import date, timedelta

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import ValidationError
from secretariat.features.association.rules import MeetingKind, TieBreak
from secretariat.features.committees.commands import SaveCommittee, SaveMandate
from secretariat.features.committees.mutations import add_person_by_name
from secretariat.features.committees.rules import CommitteeKind, MandateFunction, MandateOrigin
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from secretariat.features.meetings.voting.commands import RecordElection, StatedBallots, StatedCandidate
from secretariat.features.meetings.voting.rules.election_winners import InconsistentCountsError
from secretariat.features.meetings.voting.seat_checks import IneligibleCandidateError, SeatNotAllowedError
from secretariat.features.members.models import Party
from secretariat.features.members.rules.members import PartyKind
from tests.helpers.pdf.pdf_samples import texts
from tests.helpers.services.holding import read_minutes
from tests.helpers.services.meetings_sample import HELD_ON, prepare
from tests.helpers.services.voting_elections import add_bureau, add_election, elect
from tests.helpers.services.voting_sample import VotingSample, board_in_session, set_rule
from tests.helpers.tables import assert_undoable

pytestmark = [pytest.mark.gate, pytest.mark.both_databases]


def list_in_office(board: VotingSample, election: int) -> set[str]:
    body = board.app.voting.election(election).committee_id
    return {mandate.person for mandate in board.app.committees.mandates(body, HELD_ON) if mandate.is_sitting}


def read_first_ballot_page(board: VotingSample, election: int) -> str:
    file = io.BytesIO()
    board.app.minutes.print_vote_ballots(board.meeting, f"election {election}", file)
    return " ".join(texts(file.getvalue())[0].split())


def test_two_rounds_elect_and_give_mandates_and_each_step_is_undone(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    add_bureau(board)
    election = assert_undoable(app, lambda: add_election(board, "Hugo", "Léa", "Noé"))

    scores = {"Hugo": (12,), "Léa": (7, 6), "Noé": (6, 9)}
    rounds = (StatedBallots(ballot_count=17, blank_count=1, null_count=1), StatedBallots(ballot_count=17))
    ends_on = date(2029, 6, 1)
    assert_undoable(app, lambda: elect(board, scores, election_id=election, rounds=rounds, ends_on=ends_on, lot=2))

    # The first round needs an absolute majority and fills one seat; the second fills the other by a relative one.
    row = app.voting.election(election)
    first, second = (round_.figures for round_ in row.round_rows)
    assert (first.is_absolute, first.expressed, first.needed, first.vacant) == (True, 15, 8, 1)
    assert not second.is_absolute
    assert [candidate.elected_in for candidate in row.candidates] == [1, None, 2]

    mandates = [mandate for mandate in app.committees.mandates(row.committee_id, HELD_ON) if mandate.is_sitting]
    assert {mandate.person for mandate in mandates} == {"Hugo Delmas", "Noé Prigent"}
    assert {(mandate.origin, mandate.starts_on, mandate.planned_end_on, mandate.lot) for mandate in mandates} == {
        (MandateOrigin.ELECTED, HELD_ON, ends_on, 2)
    }


def test_the_ballots_of_a_second_round_offer_the_seats_and_candidates_left(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = elect(board, {"Hugo": (12,), "Léa": (7,), "Noé": (6,)})

    page = read_first_ballot_page(board, election)
    assert "Léa Guérin" in page
    assert "Hugo" not in page
    assert "Un poste reste vacant." in read_minutes(app, board.meeting)


def test_an_election_that_elects_nobody_leaves_all_its_seats_vacant(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    elect(board, {"Hugo": (7,), "Léa": (6,)})

    assert "Personne n’est élu. 2 postes restent vacants." in read_minutes(app, board.meeting)


def test_a_round_cannot_have_more_ballots_than_votes_present(app: Application, clock: FixedClock) -> None:
    with pytest.raises(InconsistentCountsError):
        elect(board_in_session(app, clock), {"Hugo": (17,)}, rounds=(StatedBallots(ballot_count=18),))


@pytest.mark.parametrize(
    ("scores", "ballots"),
    [
        pytest.param({"Hugo": (16,)}, StatedBallots(ballot_count=17, blank_count=2), id="one above the votes cast"),
        pytest.param({"Hugo": (0,)}, StatedBallots(ballot_count=5, null_count=6), id="more spoilt than ballots"),
        pytest.param({"Hugo": (15,), "Léa": (15,), "Noé": (5,)}, StatedBallots(ballot_count=17), id="too many in all"),
    ],
)
def test_scores_that_the_ballots_cannot_give_are_refused(
    app: Application, clock: FixedClock, scores: dict[str, tuple[int]], ballots: StatedBallots
) -> None:
    with pytest.raises(InconsistentCountsError):
        elect(board_in_session(app, clock), scores, rounds=(ballots,))


def test_ballots_of_one_name_cannot_give_more_votes_than_there_are_ballots(app: Application, clock: FixedClock) -> None:
    with pytest.raises(InconsistentCountsError):
        elect(board_in_session(app, clock), {"Hugo": (10,), "Léa": (8,)}, kind=ElectionKind.SINGLE)


def test_a_tie_that_no_date_settles_needs_the_name_of_its_winner(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, first_round_is_absolute=False)
    hugo, léa = (StatedCandidate(person=board.people[name], votes=(8,)) for name in ("Hugo", "Léa"))

    with pytest.raises(InconsistentCountsError, match="égalité"):
        add_election(board, is_held=True, seats=1, candidates=(hugo, léa))
    election = add_election(board, is_held=True, seats=1, candidates=(replace(hugo, is_elected=False), léa))

    assert list_in_office(board, election) == {"Léa Guérin"}


def test_the_eldest_wins_a_tie(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, first_round_is_absolute=False, tie_break="oldest")
    with app.store.write("Births") as unit:
        unit.get(Party, board.people["Hugo"]).born_on = date(1980, 1, 1)
        unit.get(Party, board.people["Léa"]).born_on = date(1970, 1, 1)

    election = elect(board, {"Hugo": (8,), "Léa": (8,)}, seats=1)

    assert list_in_office(board, election) == {"Léa Guérin"}
    assert "À égalité de voix" in read_minutes(app, board.meeting)


def test_correcting_the_scores_corrects_the_mandates(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = elect(board, {"Hugo": (12,), "Léa": (5,)}, seats=1)

    elect(board, {"Hugo": (5,), "Léa": (12,)}, seats=1, election_id=election)

    assert list_in_office(board, election) == {"Léa Guérin"}


def test_removing_an_election_names_and_undoes_its_mandates(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    bureau = add_bureau(board)
    key = f"election {elect(board, {'Hugo': (12,), 'Léa': (5,)})}"

    assert app.voting.undone_mandates(key) == ("Hugo Delmas",)
    assert_undoable(app, lambda: app.voting.remove_vote(board.meeting, key))

    assert app.voting.elections(board.meeting) == ()
    assert not app.committees.mandates(bureau)


def test_the_winning_list_takes_the_seats(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    with pytest.raises(ValidationError):
        add_election(board, "Hugo", kind=ElectionKind.LIST)

    candidates = tuple(
        StatedCandidate(person=board.people[name], list_name=list_name, votes=(votes,))
        for name, list_name, votes in (("Hugo", "Élan", 5), ("Léa", "Cap", 12), ("Noé", "Cap", None))
    )
    election = elect(board, {"Hugo": (5,)}, kind=ElectionKind.LIST, candidates=candidates)

    assert list_in_office(board, election) == {"Léa Guérin", "Noé Prigent"}
    text = read_minutes(app, board.meeting)
    assert "Liste « Cap » : " in text
    assert "| Cap | 12 |" in text


def test_approval_election_counts_votes_for_and_against_each_candidate(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, candidates_approved=True)
    election = add_election(board, "Hugo", "Léa", "Noé", seats=3)
    assert read_first_ballot_page(board, election).count("Oui Non") == 12  # four ballots of three candidates

    candidates = tuple(
        StatedCandidate(person=board.people[name], votes=(votes,), against=against)
        for name, votes, against in (("Hugo", 8, 2), ("Léa", 15, 0), ("Noé", 7, 10))
    )
    add_election(board, election_id=election, is_held=True, seats=3, candidates=candidates)

    assert list_in_office(board, election) == {"Hugo Delmas", "Léa Guérin"}
    assert "| 7 | 10 |  | non élu |" in read_minutes(app, board.meeting)


def test_officers_elected_one_by_one_are_printed_in_the_order_of_their_offices(
    app: Application, clock: FixedClock
) -> None:
    board = board_in_session(app, clock)
    candidates = (
        StatedCandidate(person=board.people["Hugo"], offices=(MandateFunction.TREASURER,), votes=(17,)),
        StatedCandidate(
            person=board.people["Léa"], offices=(MandateFunction.VICE_PRESIDENT,), votes=(14,), against=1, abstentions=2
        ),
    )
    add_election(board, is_held=True, candidates=candidates)

    text = read_minutes(app, board.meeting)
    assert text.index("| 14 | 1 | 2 |") < text.index("| 17 |  |  |")


def test_a_whole_list_is_elected_by_one_vote(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board, "Hugo", "Léa", kind=ElectionKind.TOGETHER)
    assert "Un seul vote pour tous" in read_first_ballot_page(board, election)

    votes = {"for_count": 13, "against_count": 2, "abstention_count": 2}
    add_election(board, "Hugo", "Léa", election_id=election, is_held=True, **votes)

    assert list_in_office(board, election) == {"Hugo Delmas", "Léa Guérin"}
    assert "par 13 voix pour, 2 contre et 2 abstentions" in read_minutes(app, board.meeting)


def test_one_organisation_takes_no_more_seats_than_the_statutes_give(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    with app.store.write("Company") as unit:
        company = unit.add(Party(name="Abeille Data", sort_key="abeille data", folded_name="abeille data")).id
    candidates = tuple(StatedCandidate(person=board.people[name], organisation_id=company) for name in ("Hugo", "Léa"))

    election = add_election(board, candidates=candidates)
    for candidate in app.voting.election(election).candidates:
        assert any("per organisation" in message for message, _values in candidate.warnings)

    with pytest.raises(SeatNotAllowedError):
        add_election(board, election_id=election, is_held=True, candidates=candidates)


def prepare_candidacy(app: Application, **rules: object) -> RecordElection:
    """Return the command that makes Pauline stand for Atelier Brume, which has not paid, after one mandate."""
    sample = prepare(app)
    for name, value in rules.items():
        set_rule(app, name, value, MeetingKind.ORDINARY)
    body = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD, seats=4))
    with app.store.write("Person") as unit:
        person = unit.add(Party(kind=PartyKind.PERSON, name="Pauline", sort_key="p", folded_name="p")).id
    app.committees.save_mandate(
        SaveMandate(committee_id=body, person_id=person, starts_on=date(2025, 6, 17), planned_end_on=date(2027, 6, 17))
    )

    candidate = StatedCandidate(person=person, organisation_id=sample.members["Brume"])
    return RecordElection(
        meeting_id=sample.meeting_id, committee_id=body, seats=4, is_held=False, candidates=(candidate,)
    )


def test_warnings_say_what_the_statutes_have_against_a_candidate(app: Application) -> None:
    command = prepare_candidacy(app, standing_seniority_months=120, max_successive_mandates=1)
    command = replace(command, candidates=(*command.candidates, StatedCandidate(person="Zoé Zinconnue")))

    pauline, stranger = app.voting.election(app.voting.record_election(command)).candidates

    assert [message for message, _values in pauline.warnings] == [
        "member since {since}, eligible from {day} ({months} months of membership required){article}",
        "dues not paid",
        "{held} consecutive mandates (maximum: {limit})",
    ]
    assert pauline.warnings[0][1] == {"since": "01/03/2020", "day": "01/03/2030", "months": 120, "article": " (art. 9)"}
    assert [message for message, _values in stranger.warnings] == ["not a member"]


def test_candidate_without_the_required_seniority_is_refused_if_the_statutes_say_so(app: Application) -> None:
    command = prepare_candidacy(app, standing_seniority_months=120, barred_candidates_refused=True)

    with pytest.raises(IneligibleCandidateError, match="éligible à partir du 01/03/2030"):
        app.voting.record_election(command)

    set_rule(app, "standing_seniority_months", 12, MeetingKind.ORDINARY)
    (candidate,) = app.voting.election(app.voting.record_election(command)).candidates
    assert [message for message, _values in candidate.warnings] == ["dues not paid"]


def test_a_prepared_election_follows_the_statutes_of_the_meeting(app: Application) -> None:
    row = app.voting.election(app.voting.record_election(prepare_candidacy(app, tie_break="lot")))

    assert (row.title, row.tie_break, row.is_secret, row.is_closed) == ("Conseil", TieBreak.LOT, True, False)


def test_a_prepared_election_needs_a_seat_or_a_candidate() -> None:
    with pytest.raises(ValidationError):
        RecordElection(meeting_id=1, committee_id=1, is_held=False, candidates=())


def test_early_reelection_ends_the_former_mandate(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    body = add_bureau(board)
    day = app.today
    ends_on = day + timedelta(days=20)
    app.committees.save_mandate(
        SaveMandate(
            committee_id=body, person_id=board.people["Hugo"], starts_on=date(2025, 1, 1), planned_end_on=ends_on
        )
    )

    elect(board, {"Hugo": (17,)}, ends_on=date(2029, 6, 1))

    periods = {(row.starts_on, row.ended_on) for row in app.committees.mandates(body)}
    assert periods == {(date(2025, 1, 1), day), (day, None)}


@pytest.mark.parametrize("days_late", [-5, 5])
def test_the_minutes_name_who_is_not_re_elected(app: Application, clock: FixedClock, days_late: int) -> None:
    board = board_in_session(app, clock)
    with app.store.write("Person added") as unit:
        person_id = add_person_by_name(unit, "Yves Briand").id
    seat = SaveMandate(
        committee_id=add_bureau(board),
        person_id=person_id,
        starts_on=HELD_ON - timedelta(days=365),
        planned_end_on=HELD_ON - timedelta(days=days_late),
    )
    app.committees.save_mandate(seat)

    elect(board, {"Hugo": (12,), "Léa": (10,)}, board_seats={person_id: False})

    assert "Yves Briand quitte ses fonctions." in read_minutes(app, board.meeting)


def test_an_officer_who_stays_on_the_board_only_leaves_the_bureau(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    president = StatedCandidate(person=board.people["Léa"], offices=(MandateFunction.PRESIDENT,))

    add_election(board, is_held=True, seats=1, candidates=(president,), leaving_ids=frozenset([board.people["Alix"]]))

    text = read_minutes(app, board.meeting)
    assert "Mme Alix Renard (présidente) quitte le bureau." in text
    assert "quitte ses fonctions" not in text


def test_a_contested_election_repeats_its_quorum(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, quorum="1/2")
    scores = {"Hugo": 12, "Léa": 5}
    candidates = tuple(StatedCandidate(person=board.people[name], votes=(votes,)) for name, votes in scores.items())
    election_id = add_election(board, is_held=True, seats=1, candidates=candidates)

    assert "Le quorum est atteint" in app.minutes.page(board.meeting).blocks[f"election {election_id}"].text
