"""Between versions, by mentions, yes or no for each candidate: the arithmetic."""

from __future__ import annotations

from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.association.rules import TieBreak
from secretariat.base.errors import Invalid
from secretariat.meetings.voting.phrases.proposals import mention_steps, other_ranking, outcome_title
from secretariat.meetings.voting.rules.deciding import Scales, decided, uneven
from secretariat.meetings.voting.rules.elections import (
    Contender,
    CountsDisagree,
    RoundCount,
    check_count,
    round_outcome,
)
from secretariat.meetings.voting.rules.figures import Counted, Decision, Ranking
from secretariat.meetings.voting.rules.majority import MajorityRule, Tally
from secretariat.meetings.voting.rules.mentions import majority_mention, parting
from secretariat.meetings.voting.rules.questions import LETTERS, NotOnBallot, Question, Stage, mention_box
from secretariat.meetings.voting.rules.words import ElectionKind, Way

SIMPLE = Scales(rule=MajorityRule())
TWO_THIRDS = Scales(rule=MajorityRule(fraction=Fraction(2, 3), is_strict=False))
HOURS = ((18, 16, 10, 8, 4), (14, 17, 12, 8, 5), (9, 15, 14, 11, 7), (3, 8, 13, 18, 14))


def stage_of(way: Way, count: int, number: int = 1, *, has_final_vote: bool = False) -> Stage:
    question = Question(way=way, proposals=tuple(LETTERS[:count].lower()), has_final_vote=has_final_vote).checked()
    return Stage(question=question, letters=question.letters, number=number)


def versions(*votes: int, **others: int) -> Tally:
    """Votes for A, B, C…"""
    return Tally(boxes=dict(zip(LETTERS, votes, strict=False)), **others)


def mentions(*profiles: tuple[int, ...]) -> Tally:
    """The votes of A, B, C… by mention."""
    rows = zip(LETTERS, profiles, strict=False)
    return Tally(boxes={mention_box(letter, at): votes for letter, row in rows for at, votes in enumerate(row)})


def judge(stage: Stage, tally: Tally, scales: Scales = SIMPLE, settled: str = "") -> tuple[Decision, Ranking]:
    found = decided(stage, [Counted(tally=tally)], scales, settled=settled)
    assert found.ranking is not None
    return found, found.ranking


def plain(text: str) -> str:
    return text.replace("\u00a0", " ").replace("\u202f", " ")


def test_a_version_needs_the_majority_of_the_resolution() -> None:
    stage = stage_of(Way.VERSIONS, 3)
    found, ranking = judge(stage, versions(9, 38, 5, abstention_count=4), TWO_THIRDS)
    assert (found.needed, found.base_count) == (35, 52)
    assert (ranking.retained, ranking.order, ranking.staying) == ("B", "BAC", "")
    found, ranking = judge(stage, versions(13, 34, 5), TWO_THIRDS)
    assert (ranking.retained, ranking.staying) == ("", "AB")
    assert plain(outcome_title(stage, found)) == "Aucune version n’a 35 voix"


def test_whoever_is_level_with_the_second_goes_on_and_rounds_come_to_an_end() -> None:
    assert judge(stage_of(Way.VERSIONS, 4), versions(5, 8, 5, 1))[1].staying == "ABC"
    assert judge(stage_of(Way.VERSIONS, 3, 2), versions(5, 8, 5))[1].staying == ""
    assert judge(stage_of(Way.VERSIONS, 2), versions(30, 22), TWO_THIRDS)[1].staying == ""


def test_a_final_vote_asks_for_the_majority_in_the_place_of_the_last_round() -> None:
    ranking = judge(stage_of(Way.VERSIONS, 2, has_final_vote=True), versions(22, 30), TWO_THIRDS)[1]
    assert (ranking.retained, ranking.staying) == ("B", "B")


def test_equal_versions_are_told_apart_by_the_casting_vote_only() -> None:
    stage, chaired = stage_of(Way.VERSIONS, 2), Scales(rule=MajorityRule(has_casting_vote=True))
    assert not judge(stage, versions(8, 8), settled="B")[0].is_adopted
    assert judge(stage, versions(8, 8), chaired)[0].awaits_casting
    assert judge(stage, versions(8, 8), chaired, "B")[1].retained == "B"
    assert judge(stage, versions(9, 7), chaired, "B")[1].retained == "A"


@given(st.lists(st.integers(0, 9), min_size=2, max_size=8), st.integers(1, 2), st.booleans())
def test_the_order_of_the_list_decides_nothing_between_versions(votes: list[int], number: int, is_final: bool) -> None:
    stage = stage_of(Way.VERSIONS, len(votes), number, has_final_vote=is_final)
    mirror = str.maketrans(stage.letters, stage.letters[::-1])
    one, other = judge(stage, versions(*votes))[1], judge(stage, versions(*votes[::-1]))[1]
    assert (one.retained, set(one.staying)) == (other.retained.translate(mirror), set(other.staying.translate(mirror)))
    assert bool(one.retained) == (2 * max(votes) > sum(votes))


def test_colleges_weigh_versions_and_mentions() -> None:
    scales = Scales(rule=MajorityRule(), weights={"big": Fraction(2, 3), "many": Fraction(1, 3)})
    counted = [Counted(college="big", tally=versions(1, 4, 0)), Counted(college="many", tally=versions(90, 0, 10))]
    found = decided(stage_of(Way.VERSIONS, 3), counted, scales)
    assert found.ranking is not None
    assert (found.ranking.retained, found.score) == ("B", Fraction(8, 15))
    best, worst = (1, 0, 0, 0, 0), (0, 0, 0, 0, 1)
    many = mentions((50, 0, 0, 0, 0), (0, 0, 0, 0, 50), (0, 0, 0, 0, 50))
    counted = [Counted(college="big", tally=mentions(worst, best, worst)), Counted(college="many", tally=many)]
    found = decided(stage_of(Way.MENTIONS, 3), counted, scales)
    assert found.ranking is not None
    assert found.ranking.order == "BAC"
    assert "66,7 %" in plain(mention_steps(stage_of(Way.MENTIONS, 3), found)[0])


def test_the_least_criticised_of_two_good_proposals_wins() -> None:
    stage = stage_of(Way.MENTIONS, 4)
    found, ranking = judge(stage, mentions(*HOURS))
    assert (ranking.order, [majority_mention(each) for each in HOURS]) == ("ABCD", [1, 1, 2, 3])
    assert [plain(each) for each in mention_steps(stage, found)] == [
        "Plus de la moitié des voix jugent A et B « Bien » ou mieux : 34 et 31 sur 56.",
        "À égalité, la moins critiquée l’emporte. Voix en dessous de « Bien » : 22 pour A, 25 pour B.",
    ]
    found, _ranking = judge(stage, mentions((2, 7, 1, 0, 0), (4, 5, 1, 0, 0), *[(0, 0, 0, 0, 10)] * 2))
    assert plain(mention_steps(stage, found)[1]).endswith("Voix au-dessus de « Bien » : 4 pour B, 2 pour A.")


def one_by_one(grades: list[int], *, takes_higher: bool) -> list[int]:
    """The mentions in the middle, as Balinski and Laraki take them away."""
    left = sorted(grades)
    return [left.pop((len(left) - takes_higher) // 2) for _each in grades]


@given(st.lists(st.tuples(st.integers(0, 4), st.integers(0, 4)), min_size=1, max_size=30), st.booleans())
def test_profiles_part_where_taking_voters_away_one_by_one_does(ballots: list[tuple[int, int]], higher: bool) -> None:
    grades = [[ballot[at] for ballot in ballots] for at in (0, 1)]
    first, second = ([each.count(mention) for mention in range(5)] for each in grades)
    taken = zip(*(one_by_one(each, takes_higher=higher) for each in grades), strict=True)
    found = parting(first, second, takes_higher=higher)
    assert (found and (found.first, found.second)) == next((pair for pair in taken if pair[0] != pair[1]), None)
    assert majority_mention(first) == one_by_one(grades[0], takes_higher=False)[0]


def test_the_ranking_of_belenios_is_named_where_it_is_another() -> None:
    found, ranking = judge(stage_of(Way.MENTIONS, 3), mentions((1, 0, 0, 1, 0), (0, 1, 1, 0, 0), (0, 0, 0, 0, 2)))
    assert ranking.order == "BAC"
    assert other_ranking(found).endswith("A, B, C.")
    assert not other_ranking(judge(stage_of(Way.MENTIONS, 3), mentions(*[(3 - at, at, 0, 0, 0) for at in range(3)]))[0])


def test_perfect_equals_wait_for_the_tie_rule_and_uneven_rows_are_named() -> None:
    stage, tally = stage_of(Way.MENTIONS, 3), mentions(HOURS[3], HOURS[0], HOURS[0])
    found, ranking = judge(stage, tally, settled="A")
    assert (found.awaits_casting, ranking.retained) == (True, "")
    assert outcome_title(stage, found) == "B et C sont à égalité parfaite"
    assert judge(stage, tally, settled="C")[1].order == "CBA"
    short = uneven(stage, [Counted(tally=tally.having("B1", 16))])
    assert short is not None
    assert short[1] == {"letter": "B", "missing": 2}


@pytest.mark.parametrize(
    ("question", "field"),
    [
        (Question(way=Way.VERSIONS, proposals=("a", " ")), "proposals"),
        (Question(way=Way.VERSIONS, proposals=("a", "a ")), "proposals"),
        (Question(way=Way.VERSIONS, proposals=tuple("abcdefghi")), "proposals"),
        (Question(way=Way.MENTIONS, proposals=("oui", "non")), "proposals"),
        (Question(way=Way.MENTIONS, proposals=tuple("abc"), mentions=("Bien", "bien", "c", "d", "e")), "mentions"),
    ],
)
def test_a_question_that_cannot_be_voted_is_refused_on_its_field(question: Question, field: str) -> None:
    with pytest.raises(Invalid) as refusal:
        question.checked()
    assert list(refusal.value.errors) == [field]


@pytest.mark.parametrize("tally", [Tally(against_count=1), versions(0, 0, 0, 1), Tally(boxes={"A1": 1})])
def test_what_is_not_on_the_ballot_is_not_counted(tally: Tally) -> None:
    with pytest.raises(NotOnBallot):
        stage_of(Way.VERSIONS, 3).check(tally)


def test_the_first_by_yes_among_those_approved_take_the_seats() -> None:
    yes, no = dict(enumerate((49, 46, 41, 33, 31, 22, 27))), dict(enumerate((4, 6, 11, 17, 20, 29, 27)))
    count = RoundCount(ballot_count=56, blank_count=1, null_count=0, votes=yes, against=no)
    check_count(count, ElectionKind.APPROVAL, 4, 56)
    for seats, elected in ((4, (0, 1, 2, 3)), (7, (0, 1, 2, 3, 4))):
        outcome = round_outcome(
            [Contender(id=each, name=str(each)) for each in yes],
            count,
            kind=ElectionKind.APPROVAL,
            seats=seats,
            number=1,
            rounds=2,
            is_first_absolute=True,
            tie_break=TieBreak.LOT,
        )
        assert (outcome.elected, outcome.needs_next) == (elected, seats == 7)
    with pytest.raises(CountsDisagree):
        check_count(count, ElectionKind.SEVERAL, 7)
    with pytest.raises(CountsDisagree):
        check_count(
            RoundCount(ballot_count=56, blank_count=4, null_count=0, votes=yes, against=no), ElectionKind.APPROVAL, 4
        )
