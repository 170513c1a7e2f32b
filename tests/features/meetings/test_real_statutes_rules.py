"""Test the quorums, majorities and deadlines that real statutes give."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import date
from fractions import Fraction
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.i18n import set_language
from secretariat.features.association.rules import (
    MeetingKind,
    Statutes,
    Territory,
    clamp_quorum,
    resolve_statutes,
)
from secretariat.features.meetings.rules.convocation import compute_convocation_deadline
from secretariat.features.meetings.rules.electoral_roll import Voter, build_electoral_roll, compute_roll_reference_date
from secretariat.features.meetings.rules.quorum import compute_quorum_figures
from secretariat.features.meetings.text.notice_periods import explain_sending_deadline, format_sending_deadline
from secretariat.features.meetings.voting.queries.resolutions import build_majority_rule
from secretariat.features.meetings.voting.rules.for_against_majority import (
    MajorityBaseTotals,
    VoteTally,
    decide_by_majority,
)
from tests.helpers.real_statutes import SINCE, TEXTS, parse_rules

pytestmark = pytest.mark.quick

AGO = MeetingKind.ORDINARY
AGE = MeetingKind.EXTRAORDINARY
DAY = date(2027, 6, 17)


@pytest.fixture(autouse=True)
def _french() -> None:
    set_language("fr")


def rules_of(text: str, kind: MeetingKind = AGO) -> Statutes:
    return resolve_statutes(parse_rules(TEXTS.get(text, text)), kind, DAY)


def build_voters(count: int) -> list[Voter]:
    return [
        Voter(
            membership_id=index, party_id=index, number="", name="", sort_key="", category="", is_voting_category=True
        )
        for index in range(count)
    ]


def compute_threshold(rules: Statutes, count: int) -> int | None:
    return compute_quorum_figures(
        build_electoral_roll(build_voters(count), reference_on=DAY, requires_up_to_date=False), rules
    ).threshold


def test_extraordinary_assembly_uses_the_ordinary_quorum_bounds_only_without_its_own_quorum() -> None:
    ordinary = """
ordinary | 1 | quorum=1/10 ; quorum_is_strict=False ; quorum_plus_one=False ; quorum_base=roll
ordinary | 1 | quorum_counts_represented=True ; quorum_counts_advance=False ; quorum_floor=10
ordinary | 1 | quorum_cap=100
"""
    assert compute_threshold(rules_of(ordinary, AGE), 20) == 10
    assert compute_threshold(rules_of(f"{ordinary}extraordinary | 2 | quorum=1/4", AGE), 20) == 5


def test_rules_stored_in_the_earlier_format_count_as_stated() -> None:
    stored = Statutes.from_json({"max_proxies": 2, "majority": "1/2", "articles": {}})
    assert stored.max_proxies == 2
    assert stored.specifies("majority")
    assert not stored.specifies("quorum_floor")


@pytest.mark.parametrize(
    ("text", "kind", "members", "expected", "with_proxies"),
    [
        ("S-01", AGE, 13, 9, False),
        ("S-02", AGO, 101, 11, True),
        ("S-02", AGE, 101, 26, False),
        ("S-03", AGO, 60, 10, True),
        ("S-03", AGO, 450, 45, True),
        ("S-03", AGO, 2000, 100, True),
        ("S-03", AGO, 15, 8, True),
        ("S-03", AGE, 30, 15, True),
        ("S-03", AGE, 60, 20, True),
        ("S-03", AGE, 2000, 200, True),
        ("S-04", AGE, 10, 7, True),
        ("S-11", AGE, 90, 30, False),
    ],
)
def test_real_statutes_give_the_expected_quorum(
    text: str, kind: MeetingKind, members: int, expected: int, with_proxies: bool
) -> None:
    rules = rules_of(text, kind)
    assert compute_threshold(rules, members) == expected
    assert rules.quorum_counts_represented == with_proxies


def test_real_statutes_give_the_quorum_of_a_dissolution_and_of_a_second_meeting() -> None:
    assert compute_threshold(rules_of("S-02", AGE).for_dissolution(), 500) == 251
    assert compute_threshold(rules_of("S-02", AGE).for_second_meeting().for_dissolution(), 500) is None
    assert compute_threshold(rules_of("S-03", AGE).for_second_meeting(), 60) == 10
    assert compute_threshold(rules_of("S-03").for_second_meeting(), 60) is None
    assert compute_threshold(rules_of("S-11", AGE).for_second_meeting(), 90) is None
    assert compute_threshold(rules_of("S-04", AGE).for_second_meeting(), 10) == 7, "silence: the same quorum"


def test_majority_of_those_present_ignores_represented_members() -> None:
    rule = build_majority_rule(rules_of("S-06", AGE))
    outcome = decide_by_majority(VoteTally(for_count=7), rule, MajorityBaseTotals(present=12, represented=8))
    assert outcome.needed == 7


@pytest.mark.parametrize(
    ("tally", "is_adopted"),
    [
        (VoteTally(for_count=6, against_count=4, abstention_count=10), True),
        (VoteTally(for_count=6, against_count=5, abstention_count=9), False),
        (VoteTally(for_count=4, abstention_count=16), False),
    ],
)
def test_decision_by_consent_needs_enough_support_and_little_opposition(tally: VoteTally, is_adopted: bool) -> None:
    consent = build_majority_rule(rules_of("S-08"))
    assert decide_by_majority(tally, consent, MajorityBaseTotals()).is_adopted is is_adopted


def test_amendment_and_dissolution_have_their_own_majorities() -> None:
    rules = rules_of("S-03", AGE)
    assert rules.for_statute_amendment().majority == Fraction(2, 3)
    assert rules.for_dissolution().majority == Fraction(3, 4)


@given(st.integers(0, 3000), st.integers(0, 3000), st.integers(1, 200), st.integers(0, 200), st.booleans())
def test_a_bounded_quorum_stays_between_its_bounds(share: int, base: int, floor: int, more: int, halved: bool) -> None:
    threshold = clamp_quorum(share, base, floor, floor + more, halved)
    assert min(floor, (base + 1) // 2 if halved else floor) <= threshold <= floor + more
    if floor <= share <= floor + more:
        assert threshold == share


def test_a_notice_in_months_uses_calendar_months() -> None:
    rules = rules_of("ordinary | 9 | notice_days=0 ; notice_months=1 ; notice_mode=calendar")
    last = [
        compute_convocation_deadline(day, rules, Territory.METROPOLE, DAY).raw_on for day in (DAY, date(2027, 3, 31))
    ]
    assert last == [date(2027, 5, 17), date(2027, 2, 28)]


def test_the_reference_day_of_the_roll_is_counted_in_calendar_months() -> None:
    assert compute_roll_reference_date(
        rules_of("S-02"), held_on=DAY, convened_on=None, fixed_on=None, today=DAY
    ) == date(2027, 5, 16)


def test_organisations_and_members_who_did_not_attend_can_be_denied_a_vote() -> None:
    first, second, third = build_voters(3)
    roll = build_electoral_roll(
        (replace(first, is_organisation=True), second, third),
        reference_on=DAY,
        requires_up_to_date=False,
        organisations_vote=False,
        attended={0, 1},
    )
    assert [voter.may_vote for voter in roll] == [False, True, False]
    assert compute_quorum_figures(roll, Statutes()).base == 1


SHOW_OF_HANDS = "Les délibérations sont prises à main levée, excepté l’élection des membres du conseil."
YES = "est autorisé"
NO = "n’est pas autorisé"


def test_days_are_not_called_clear_unless_the_statutes_do() -> None:
    statutes = rules_of("ordinary | 8 | notice_days=15 ; notice_months=0", AGO)
    limit = compute_convocation_deadline(DAY, statutes, Territory.METROPOLE, SINCE)
    sentence = " ".join(format_sending_deadline(limit, DAY).split())
    assert sentence == (
        "Le délai de convocation est de quinze jours (plus un jour par prudence) avant le 17 juin."
        " La date limite d’envoi est le mardi 1er juin."
    )
    assert explain_sending_deadline(limit, DAY)[1].startswith("Par prudence")


def test_the_board_and_the_bureau_have_their_own_quorum_proxies_and_casting_vote() -> None:
    text = "board | 9 | proxies_allowed=True ; max_proxies=2 ; casting_vote=True\nbureau | 10 | quorum=1/2"
    board = rules_of(text, MeetingKind.BOARD)
    bureau = rules_of(text, MeetingKind.BUREAU)
    assert not board.sets_quorum
    assert board.sets_proxies
    assert board.max_proxies == 2
    assert board.casting_vote
    assert bureau.sets_quorum
    assert not bureau.sets_proxies
    assert not bureau.casting_vote
    assert rules_of(text, MeetingKind.COMMISSION).leaves_informal(MeetingKind.COMMISSION)


def test_statutes_documentation_states_the_total_of_the_listed_clauses() -> None:
    root = Path(__file__).parents[3]
    note = (root / "docs" / "statutes.md").read_text(encoding="utf-8")
    clauses = (root / "tests" / "data" / "real_statutes.md").read_text(encoding="utf-8")
    marks = re.findall(r"^\| .* \| (rule|program|no) \| .*\|$", clauses, re.MULTILINE)
    expressed = len(marks) - marks.count("no")
    assert f"**{expressed} of {len(marks)}" in note
    assert note.count("\n| S-") == marks.count("no")
    assert expressed >= 0.9 * len(marks)
