"""Between versions, by mentions, yes or no for each candidate: the arithmetic."""

from __future__ import annotations

from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.errors import ValidationError
from secretariat.features.association.rules import TieBreak
from secretariat.features.meetings.voting.rules.election_winners import (
    Contender,
    InconsistentCountsError,
    RoundCount,
    check_round_count,
    compute_round_outcome,
)
from secretariat.features.meetings.voting.rules.enums import ElectionKind, VotingMethod
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule, VoteTally
from secretariat.features.meetings.voting.rules.majority_judgment import compute_majority_grade, find_grade_difference
from secretariat.features.meetings.voting.rules.resolution_outcome import (
    CountingRules,
    decide_stage,
    find_missing_grades,
)
from secretariat.features.meetings.voting.rules.resolution_question_types import (
    PROPOSAL_LETTERS,
    NotOnBallotError,
    VoteQuestion,
    VoteStage,
)
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally, ProposalRanking, VoteDecision
from secretariat.features.meetings.voting.text import (
    explain_majority_judgment,
    format_belenios_ranking,
    format_outcome_title,
)
from tests.helpers.rules.voting_methods import mentions, versions

SIMPLE = CountingRules(rule=MajorityRule())
TWO_THIRDS = CountingRules(rule=MajorityRule(fraction=Fraction(2, 3), is_strict=False))
HOURS = ((18, 16, 10, 8, 4), (14, 17, 12, 8, 5), (9, 15, 14, 11, 7), (3, 8, 13, 18, 14))


def stage_of(way: VotingMethod, count: int, number: int = 1, *, has_final_vote: bool = False) -> VoteStage:
    question = VoteQuestion(
        way=way, proposals=tuple(PROPOSAL_LETTERS[:count].lower()), has_final_vote=has_final_vote
    ).validate()
    return VoteStage(question=question, letters=question.letters, number=number)


def judge(
    stage: VoteStage, tally: VoteTally, scales: CountingRules = SIMPLE, settled: str = ""
) -> tuple[VoteDecision, ProposalRanking]:
    result = decide_stage(stage, [GroupTally(tally=tally)], scales, settled=settled)
    assert result.ranking is not None
    return result, result.ranking


def plain(text: str) -> str:
    return text.replace("\u00a0", " ").replace("\u202f", " ")


def test_a_version_needs_the_majority_of_the_resolution() -> None:
    stage = stage_of(VotingMethod.VERSIONS, 3)
    result, ranking = judge(stage, versions(9, 38, 5, abstention_count=4), TWO_THIRDS)
    assert (result.needed, result.base_count) == (35, 52)
    assert (ranking.retained, ranking.order, ranking.staying) == ("B", "BAC", "")
    result, ranking = judge(stage, versions(13, 34, 5), TWO_THIRDS)
    assert (ranking.retained, ranking.staying) == ("", "AB")
    assert plain(format_outcome_title(stage, result)) == "Aucun texte n’obtient 35 voix"


def test_whoever_is_level_with_the_second_goes_on_and_rounds_come_to_an_end() -> None:
    assert judge(stage_of(VotingMethod.VERSIONS, 4), versions(5, 8, 5, 1))[1].staying == "ABC"
    assert judge(stage_of(VotingMethod.VERSIONS, 3, 2), versions(5, 8, 5))[1].staying == ""
    assert judge(stage_of(VotingMethod.VERSIONS, 2), versions(30, 22), TWO_THIRDS)[1].staying == ""


def test_a_final_vote_asks_for_the_majority_in_the_place_of_the_last_round() -> None:
    ranking = judge(stage_of(VotingMethod.VERSIONS, 2, has_final_vote=True), versions(22, 30), TWO_THIRDS)[1]
    assert (ranking.retained, ranking.staying) == ("B", "B")


def test_equal_versions_are_told_apart_by_the_casting_vote_only() -> None:
    stage, chaired = stage_of(VotingMethod.VERSIONS, 2), CountingRules(rule=MajorityRule(has_casting_vote=True))
    assert not judge(stage, versions(8, 8), settled="B")[0].is_adopted
    assert judge(stage, versions(8, 8), chaired)[0].awaits_casting
    assert judge(stage, versions(8, 8), chaired, "B")[1].retained == "B"
    assert judge(stage, versions(9, 7), chaired, "B")[1].retained == "A"


@given(st.lists(st.integers(0, 9), min_size=2, max_size=8), st.integers(1, 2), st.booleans())
def test_the_order_of_the_list_decides_nothing_between_versions(votes: list[int], number: int, is_final: bool) -> None:
    stage = stage_of(VotingMethod.VERSIONS, len(votes), number, has_final_vote=is_final)
    mirror = str.maketrans(stage.letters, stage.letters[::-1])
    one, other = judge(stage, versions(*votes))[1], judge(stage, versions(*votes[::-1]))[1]
    assert (one.retained, set(one.staying)) == (other.retained.translate(mirror), set(other.staying.translate(mirror)))
    assert bool(one.retained) == (2 * max(votes) > sum(votes))


def test_colleges_weigh_versions_and_mentions() -> None:
    scales = CountingRules(rule=MajorityRule(), weights={"big": Fraction(2, 3), "many": Fraction(1, 3)})
    counted = [
        GroupTally(college="big", tally=versions(1, 4, 0)),
        GroupTally(college="many", tally=versions(90, 0, 10)),
    ]
    result = decide_stage(stage_of(VotingMethod.VERSIONS, 3), counted, scales)
    assert result.ranking is not None
    assert (result.ranking.retained, result.score) == ("B", Fraction(8, 15))
    best, worst = (1, 0, 0, 0, 0), (0, 0, 0, 0, 1)
    many = mentions((50, 0, 0, 0, 0), (0, 0, 0, 0, 50), (0, 0, 0, 0, 50))
    counted = [GroupTally(college="big", tally=mentions(worst, best, worst)), GroupTally(college="many", tally=many)]
    result = decide_stage(stage_of(VotingMethod.MENTIONS, 3), counted, scales)
    assert result.ranking is not None
    assert result.ranking.order == "BAC"
    assert "66,7 %" in plain(explain_majority_judgment(stage_of(VotingMethod.MENTIONS, 3), result)[0])


def test_the_least_criticised_of_two_good_proposals_wins() -> None:
    stage = stage_of(VotingMethod.MENTIONS, 4)
    result, ranking = judge(stage, mentions(*HOURS))
    assert (ranking.order, [compute_majority_grade(counts) for counts in HOURS]) == ("ABCD", [1, 1, 2, 3])
    assert [plain(step) for step in explain_majority_judgment(stage, result)] == [
        "Plus de la moitié des voix jugent A et B « Bien » ou mieux : 34 et 31 sur 56.",
        "En cas d’égalité, la proposition la moins mal notée l’emporte."
        " Voix en dessous de « Bien » : 22 pour A, 25 pour B.",
    ]
    result, _ranking = judge(stage, mentions((2, 7, 1, 0, 0), (4, 5, 1, 0, 0), *[(0, 0, 0, 0, 10)] * 2))
    assert plain(explain_majority_judgment(stage, result)[1]).endswith(
        "Voix au-dessus de « Bien » : 4 pour B, 2 pour A."
    )


def one_by_one(grades: list[int], *, takes_higher: bool) -> list[int]:
    """Return the grades in the order given by repeatedly removing the median (Balinski and Laraki)."""
    left = sorted(grades)
    return [left.pop((len(left) - takes_higher) // 2) for _grade in grades]


@given(st.lists(st.tuples(st.integers(0, 4), st.integers(0, 4)), min_size=1, max_size=30), st.booleans())
def test_profiles_part_where_taking_voters_away_one_by_one_does(ballots: list[tuple[int, int]], higher: bool) -> None:
    grades = [[ballot[at] for ballot in ballots] for at in (0, 1)]
    first, second = ([option_grades.count(mention) for mention in range(5)] for option_grades in grades)
    taken = zip(*(one_by_one(option_grades, takes_higher=higher) for option_grades in grades), strict=True)
    result = find_grade_difference(first, second, takes_higher=higher)
    assert (result and (result.first, result.second)) == next((pair for pair in taken if pair[0] != pair[1]), None)
    assert compute_majority_grade(first) == one_by_one(grades[0], takes_higher=False)[0]


def test_the_ranking_of_belenios_is_named_where_it_is_another() -> None:
    result, ranking = judge(
        stage_of(VotingMethod.MENTIONS, 3), mentions((1, 0, 0, 1, 0), (0, 1, 1, 0, 0), (0, 0, 0, 0, 2))
    )
    assert ranking.order == "BAC"
    assert format_belenios_ranking(result).endswith("A, B, C.")
    assert not format_belenios_ranking(
        judge(stage_of(VotingMethod.MENTIONS, 3), mentions(*[(3 - at, at, 0, 0, 0) for at in range(3)]))[0]
    )


def test_perfect_equals_wait_for_the_tie_rule_and_uneven_rows_are_named() -> None:
    stage, tally = stage_of(VotingMethod.MENTIONS, 3), mentions(HOURS[3], HOURS[0], HOURS[0])
    result, ranking = judge(stage, tally, settled="A")
    assert (result.awaits_casting, ranking.retained) == (True, "")
    assert format_outcome_title(stage, result) == "Les propositions B et C sont à égalité parfaite"
    assert judge(stage, tally, settled="C")[1].order == "CBA"
    short = find_missing_grades(stage, [GroupTally(tally=tally.with_votes("B1", 16))])
    assert short is not None
    assert short[1] == {"letter": "B", "missing": 2}


@pytest.mark.parametrize(
    ("question", "field"),
    [
        (VoteQuestion(way=VotingMethod.VERSIONS, proposals=("a", " ")), "proposals"),
        (VoteQuestion(way=VotingMethod.VERSIONS, proposals=("a", "a ")), "proposals"),
        (VoteQuestion(way=VotingMethod.VERSIONS, proposals=tuple("abcdefghi")), "proposals"),
        (VoteQuestion(way=VotingMethod.MENTIONS, proposals=("oui", "non")), "proposals"),
        (
            VoteQuestion(way=VotingMethod.MENTIONS, proposals=tuple("abc"), mentions=("Bien", "bien", "c", "d", "e")),
            "mentions",
        ),
    ],
)
def test_a_question_that_cannot_be_voted_is_refused_on_its_field(question: VoteQuestion, field: str) -> None:
    with pytest.raises(ValidationError) as raised:
        question.validate()
    assert list(raised.value.errors) == [field]


@pytest.mark.parametrize("tally", [VoteTally(against_count=1), versions(0, 0, 0, 1), VoteTally(boxes={"A1": 1})])
def test_what_is_not_on_the_ballot_is_not_counted(tally: VoteTally) -> None:
    with pytest.raises(NotOnBallotError):
        stage_of(VotingMethod.VERSIONS, 3).check_tally(tally)


def test_the_first_by_yes_among_those_approved_take_the_seats() -> None:
    yes, no = dict(enumerate((49, 46, 41, 33, 31, 22, 27))), dict(enumerate((4, 6, 11, 17, 20, 29, 27)))
    count = RoundCount(ballot_count=56, blank_count=1, null_count=0, votes=yes, against=no)
    check_round_count(count, ElectionKind.APPROVAL, 4, 56)
    for seats, elected in ((4, (0, 1, 2, 3)), (7, (0, 1, 2, 3, 4))):
        outcome = compute_round_outcome(
            [Contender(id=candidate_id, name=str(candidate_id)) for candidate_id in yes],
            count,
            kind=ElectionKind.APPROVAL,
            seats=seats,
            number=1,
            rounds=2,
            is_first_absolute=True,
            tie_break=TieBreak.LOT,
        )
        assert (outcome.elected, outcome.needs_next) == (elected, seats == 7)
    with pytest.raises(InconsistentCountsError):
        check_round_count(count, ElectionKind.SEVERAL, 7)
    with pytest.raises(InconsistentCountsError):
        check_round_count(
            RoundCount(ballot_count=56, blank_count=4, null_count=0, votes=yes, against=no), ElectionKind.APPROVAL, 4
        )
