"""Test the statutes interview: its sentences, the passages that fill them, and the rules of real statutes."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.errors import ValidationError
from secretariat.core.i18n import set_language
from secretariat.features.association.rules import (
    PARAMETERS_BY_NAME,
    MeetingKind,
    Statutes,
    Territory,
    clamp_quorum,
    resolve_statutes,
)
from secretariat.features.meetings.rules.convocation import compute_convocation_deadline
from secretariat.features.meetings.rules.electoral_roll import Voter, build_electoral_roll, compute_roll_reference_date
from secretariat.features.meetings.rules.quorum import compute_quorum_figures
from secretariat.features.meetings.statutes.commands import AnswerQuestion
from secretariat.features.meetings.statutes.rules.interview import BlankValue, FillInSentence, build_answer
from secretariat.features.meetings.statutes.rules.passage_search import find_statutes_passage
from secretariat.features.meetings.statutes.rules.questions import (
    INTERVIEW_RULE_KEYS,
    QUESTIONS,
    QUESTIONS_BY_KEY,
    list_other_rules,
)
from secretariat.features.meetings.statutes.rules.sentence_splitting import split_statutes_sentences
from secretariat.features.meetings.text.notice_periods import explain_sending_deadline, format_sending_deadline
from secretariat.features.meetings.voting.queries.resolutions import build_majority_rule
from secretariat.features.meetings.voting.rules.for_against_majority import (
    MajorityBaseTotals,
    VoteTally,
    decide_by_majority,
)
from tests.helpers.real_statutes import SINCE, TEXTS, format_sentence, get_default_values, parse_answers
from tests.helpers.statutes_pdf import PAGES

pytestmark = pytest.mark.quick

AGO = MeetingKind.ORDINARY
AGE = MeetingKind.EXTRAORDINARY
DAY = date(2027, 6, 17)


@pytest.fixture(autouse=True)
def _french() -> None:
    set_language("fr")


def rules_of(text: str, kind: MeetingKind = AGO) -> Statutes:
    return resolve_statutes(
        [rule for answer in parse_answers(TEXTS.get(text, text)) for rule in answer.iter_rule_commands()], kind, DAY
    )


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


def test_there_are_twenty_questions() -> None:
    assert len(QUESTIONS) == 20


def test_no_rule_is_asked_twice() -> None:
    assert len(INTERVIEW_RULE_KEYS) == sum(len(line.names) for question in QUESTIONS for line in question.lines)


def _fill_line(line: FillInSentence, key: str, value: BlankValue) -> dict[str, BlankValue]:
    """Fill one blank with ``value`` and the others with their defaults, leaving out the lower bounds."""
    filled = {name: blank.default for name, blank in line.blanks.items()}
    if "floor" in filled:
        filled["floor"] = (None,)
    if key == "most":
        filled["least"] = (None,)
    filled[key] = value
    return filled


def test_options_of_each_blank_have_distinct_labels() -> None:
    for question in QUESTIONS:
        for line in question.lines:
            for key, blank in line.blanks.items():
                labels = {blank.format_value(option) for option in blank.options}
                assert len(labels) == len(blank.options), (line.key, key)


def test_every_choice_of_every_blank_reads_back_as_it_was_chosen() -> None:
    for question in QUESTIONS:
        for line in question.lines:
            for key, blank in line.blanks.items():
                for value in dict.fromkeys((*blank.options[:9], *blank.options[-4:])):
                    filled = _fill_line(line, key, value)
                    command = AnswerQuestion(question=question.key, effective_on=SINCE, lines={line.key: filled})
                    read = build_answer(question, list(command.iter_rule_commands()), DAY, command.board_values())
                    assert format_sentence(line, read.lines[line.key]) == format_sentence(line, filled)


def test_stated_rule_silent_statutes_and_unanswered_question_are_distinguished() -> None:
    quorum = QUESTIONS_BY_KEY["quorum"]
    stated, silent = (list(parse_answers(text)[5].iter_rule_commands()) for text in (TEXTS["S-01"], TEXTS["S-05"]))

    answer = build_answer(quorum, stated, DAY, {})
    assert answer.lines
    assert answer.since == SINCE
    assert resolve_statutes(stated, AGO, DAY).specifies("quorum")

    answer = build_answer(quorum, silent, DAY, {})
    assert not answer.lines
    assert answer.since == SINCE
    assert not resolve_statutes(silent, AGO, DAY).specifies("quorum")

    answer = build_answer(quorum, [], DAY, {})
    assert not answer.lines
    assert answer.since is None
    assert not resolve_statutes([], AGO, DAY).specifies("quorum")


def test_later_answer_that_the_statutes_are_silent_ends_an_earlier_rule() -> None:
    rows = [
        *parse_answers(TEXTS["S-02"])[9].iter_rule_commands(),
        *parse_answers("", date(2026, 1, 1))[9].iter_rule_commands(),
    ]
    assert [resolve_statutes(rows, AGO, day).max_proxies for day in (date(2025, 12, 31), DAY)] == [5, None]


def test_extraordinary_assembly_uses_the_ordinary_quorum_bounds_only_without_its_own_quorum() -> None:
    ordinary = "quorum | 1 | le dixième au moins\nquorum.bounds | 1 | 10 ; 100"
    assert compute_threshold(rules_of(ordinary, AGE), 20) == 10
    assert compute_threshold(rules_of(f"{ordinary}\nextraordinary_quorum | 2 | le quart au moins", AGE), 20) == 5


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


def test_secret_ballot_threshold_follows_the_statutes() -> None:
    assert rules_of("S-06").compute_secret_ballot_threshold(12) == 3


@given(st.integers(0, 3000), st.integers(0, 3000), st.integers(1, 200), st.integers(0, 200), st.booleans())
def test_a_bounded_quorum_stays_between_its_bounds(share: int, base: int, floor: int, more: int, halved: bool) -> None:
    threshold = clamp_quorum(share, base, floor, floor + more, halved)
    assert min(floor, (base + 1) // 2 if halved else floor) <= threshold <= floor + more
    if floor <= share <= floor + more:
        assert threshold == share


def test_a_notice_in_months_uses_calendar_months() -> None:
    rules = rules_of("notice | 9 | 1 mois ; en jours calendaires")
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


def test_a_minimum_above_the_maximum_is_refused() -> None:
    with pytest.raises(ValidationError, match="minimum"):
        parse_answers("quorum.bounds | 1 | 50 ; 20")


def test_each_question_finds_its_passage_and_reads_it() -> None:
    sentences = split_statutes_sentences(PAGES)
    passages = {
        question.key: passage for question in QUESTIONS if (passage := find_statutes_passage(question, sentences))
    }

    read = {}
    for key, excerpt in passages.items():
        blanks = QUESTIONS_BY_KEY[key].main.blanks
        read[key] = (
            excerpt.article,
            " ; ".join(blanks[name].format_value(value) for name, value in excerpt.blanks.items()),
        )

    assert {key: (article, " ".join(words.split())) for key, (article, words) in read.items()} == {
        "convener": ("11", "le ou la secrétaire"),
        "notice": ("11", "15 jours ; en jours francs"),
        "voters": ("7", "les membres à jour de leur cotisation ; le jour de l’assemblée"),
        "seniority": ("7", "6 mois"),
        "votes": ("7", "une voix"),
        "quorum": ("12", "le quart au moins ; membres à jour ; présents ou représentés"),
        "second": ("12", "au moins 8 jours plus tard ; quel que soit le nombre de présents"),
        "holder": ("13", "un autre membre"),
        "cap": ("13", "3 pouvoirs"),
        "majority": ("13", "la majorité ; suffrages exprimés"),
        "secret": ("13", "du quart des présents"),
        "extraordinary_quorum": ("18", "la moitié plus un ; membres ; présents en personne"),
        "change": ("18", "la majorité des deux tiers ; membres présents ou représentés"),
        "board": ("9", "Le conseil compte ; 11 membres au moins ; 16 au plus ; pour 3 ans ; par tiers"),
        "board_meeting": ("10", "la moitié au moins"),
        "vacancy": ("9", "est pourvu par le conseil"),
    }, "the casting vote of the board is not taken for that of the assembly"

    quorum = passages["quorum"]
    assert quorum.page == 2
    assert [quorum.text[start:end] for start, end in quorum.marks] == [
        "le quart au moins",
        "à jour de leur cotisation",
        "présent ou représenté",
    ]


@pytest.mark.parametrize(
    ("key", "expected"),
    [
        ("convener", "le conseil d’administration"),
        ("notice", "15 jours ; sans autre précision"),
        ("quorum", "le dixième au moins ; membres ; présents ou représentés"),
        ("second", "dans les 15 jours ; quel que soit le nombre de présents"),
        ("majority", "la majorité ; membres présents ou représentés"),
        ("extraordinary_quorum", "le quart au moins ; membres ; présents en personne"),
    ],
)
def test_statutes_in_plain_words_fill_the_blanks_without_keeping_former_values(key: str, expected: str) -> None:
    text = (
        "Article 8 - Assemblée générale ordinaire\nLe conseil d’administration convoque l’assemblée. La convocation"
        " part quinze jours avant l’assemblée. Un dixième des membres doit prendre part au vote ou être représenté."
        " Sans quorum, on en convoque une autre dans les quinze jours, sans quorum. Il faut la majorité des membres"
        " participants et représentés.\nArticle 16 - Modification des statuts\nUn quart des membres doit être présent."
        " La seconde assemblée se tient huit jours plus tard au moins, sans quorum."
    )
    line = QUESTIONS_BY_KEY[key].main
    passage = find_statutes_passage(QUESTIONS_BY_KEY[key], split_statutes_sentences([text]))
    assert passage is not None

    values = get_default_values(line)
    if key == "notice":
        values = values | {"mode": ("clear",)}
    filled = passage.fill_blanks(line, values)
    assert " ; ".join(words for words, name in line.iter_pieces(filled) if name).split() == expected.split()


SHOW_OF_HANDS = "Les délibérations sont prises à main levée, excepté l’élection des membres du conseil."
YES = "est autorisé"
NO = "n’est pas autorisé"


@pytest.mark.parametrize(
    ("key", "text", "expected"),
    [
        ("notice", "La convocation part trois semaines avant.", {"delay": "21 jours"}),
        ("second", "Une seconde assemblée se tient dans les deux semaines.", {"gap": "dans les 14 jours"}),
        ("quorum", "Le quorum est du tiers des membres.", {"share": "le tiers au moins", "base": "membres"}),
        ("quorum", "Le quorum se compte à partir des membres actifs à jour.", {"base": "membres à jour"}),
        ("quorum", "Le quorum est du tiers des membres fondateurs.", {"share": "le tiers au moins"}),
        ("advance", "Le vote par correspondance est interdit.", {"postal": NO}),
        ("advance", "Il n’y a pas de vote par correspondance.", {"postal": NO}),
        ("advance", "Nul ne peut voter en ligne.", {"online": NO}),
        ("advance", "Le vote par correspondance est interdit, sauf pour les élections.", {}),
        ("advance", "Les votes en ligne et par correspondance ne sont pas permis.", {"online": NO, "postal": NO}),
        ("advance", "Le vote en ligne est admis, le vote par correspondance est exclu.", {"online": YES, "postal": NO}),
        ("advance", "On peut voter en ligne. Le vote par correspondance est interdit.", {"online": YES, "postal": NO}),
        ("holder", "Le vote par procuration est admis, le vote par correspondance est interdit.", {}),
        ("holder", "Le vote par procuration n’est pas admis.", {"holder": "personne (pouvoirs interdits)"}),
        ("secret", SHOW_OF_HANDS, {"who": "de l’assemblée elle-même", "how": "au scrutin secret"}),
        (
            "secret",
            f"{SHOW_OF_HANDS} Un membre peut demander le secret.",
            {"who": "d’un membre", "how": "au scrutin secret"},
        ),
        ("secret", f"{SHOW_OF_HANDS} Le président peut demander le secret.", {"how": "au scrutin secret"}),
        (
            "secret",
            "On vote à main levée, excepté si le quart des présents s’y oppose.",
            {"who": "du quart des présents"},
        ),
        ("secret", "On vote à main levée, excepté pour exclure un membre.", {}),
        ("convener", "Les membres sont convoqués par le(la) Secrétaire.", {"organ": "le ou la secrétaire"}),
        ("convener", "Le/la président(e) convoque l’assemblée.", {"organ": "la présidence"}),
        ("convener", "L’assemblée convoquée sans succès est close par le Président.", {}),
        ("convener", "L’assemblée est convoquée par le président ou le secrétaire.", {}),
        ("convener", "L’assemblée est convoquée à la demande du président.", {}),
        ("convener", "Elle est convoquée par le président ou à la demande du secrétaire.", {"organ": "la présidence"}),
        (
            "quorum",
            "Le quorum est de 50 % des membres présents ou représentés + 1.",
            {"share": "la moitié plus un", "base": "membres", "who": "présents ou représentés"},
        ),
        ("quorum", "Le quorum est du tiers des membres plus un.", {"base": "membres"}),
        ("quorum", "Le quorum est de plus du quart des membres.", {"base": "membres"}),
        ("quorum", "Le quorum est du quart des membres, avec un minimum de dix.", {"base": "membres"}),
        ("notice", "La convocation part dix-sept jours avant.", {}),
        ("notice", "La convocation part dix jours ouvrés avant.", {}),
        ("majority", "Les décisions sont prises à la majorité des 4/5.", {}),
        ("majority", "Les décisions sont prises à la majorité qualifiée.", {}),
    ],
)
def test_common_wordings_fill_only_the_blanks_that_they_state(key: str, text: str, expected: dict[str, str]) -> None:
    question = QUESTIONS_BY_KEY[key]
    passage = find_statutes_passage(question, split_statutes_sentences([f"Article 8 - Votes\n{text}"]))
    assert passage is not None
    assert expected == {
        name: " ".join(question.line(line).blanks[name].format_value(value).split())
        for line, filled in {question.main.key: passage.blanks, **passage.added}.items()
        for name, value in filled.items()
    }


def test_days_are_not_called_clear_unless_the_statutes_do() -> None:
    statutes = rules_of("notice | 8 | 15 jours ; sans autre précision", AGO)
    limit = compute_convocation_deadline(DAY, statutes, Territory.METROPOLE, SINCE)
    sentence = " ".join(format_sending_deadline(limit, DAY).split())
    assert sentence == (
        "Le délai de convocation est de quinze jours (plus un jour par prudence) avant le 17 juin."
        " La date limite d’envoi est le mardi 1er juin."
    )
    assert explain_sending_deadline(limit, DAY)[1].startswith("Par prudence")


@given(st.lists(st.text(max_size=200) | st.sampled_from(PAGES[0].splitlines()), max_size=3))
def test_highlights_stay_inside_the_passage_for_any_text(pages: list[str]) -> None:
    passage = find_statutes_passage(QUESTIONS_BY_KEY["voters"], split_statutes_sentences(pages))
    assert passage is None or all(0 <= start < end <= len(passage.text) for start, end in passage.marks)


def test_majority_of_decisions_is_not_read_from_sentences_about_elections() -> None:
    text = "Article 8\nChaque candidat est approuvé à la majorité simple.\nLe président est élu à la majorité."
    assert find_statutes_passage(QUESTIONS_BY_KEY["majority"], split_statutes_sentences([text])) is None
    for rule in (
        "Il faut plus de voix pour que de voix contre.",
        "Décisions et élections se font à la majorité simple.",
    ):
        passage = find_statutes_passage(
            QUESTIONS_BY_KEY["majority"], split_statutes_sentences([text, f"Article 16\n{rule}"])
        )
        assert passage is not None
        assert (passage.article, passage.blanks) == ("16", {"share": (None, True)})


def test_board_term_is_read_later_in_the_article_and_not_confused_with_other_durations() -> None:
    text = (
        "Article 8\nLe conseil compte de 3 à 25 membres. Le conseil choisit un bureau, élu pour deux ans. "
        "Les administrateurs sont adhérents depuis trois ans. Les administrateurs sont élus pour un an."
    )
    passage = find_statutes_passage(QUESTIONS_BY_KEY["board"], split_statutes_sentences([text]))
    assert passage is not None
    assert passage.blanks == {"board": (True,), "least": (3,), "most": (25,), "term": (12,)}


@pytest.mark.parametrize(
    "demand",
    [
        "Elle se réunit à la demande des deux tiers des membres.",
        "Les deux tiers des membres peuvent demander sa réunion.",
        "Elle se réunit si la majorité des membres le demande.",
    ],
)
def test_share_that_may_demand_an_assembly_is_not_read_as_its_majority(demand: str) -> None:
    text = f"Article 12 - Assemblée extraordinaire\n{demand}"
    question = QUESTIONS_BY_KEY["change"]
    assert find_statutes_passage(question, split_statutes_sentences([text])) is None

    text += " Les statuts sont modifiés sur proposition du conseil à la majorité des trois quarts."
    passage = find_statutes_passage(question, split_statutes_sentences([text]))
    assert passage is not None
    assert passage.blanks == {"share": ("3/4", False)}


def test_the_board_and_the_bureau_have_their_own_quorum_proxies_and_casting_vote() -> None:
    text = (
        "board_meeting.board_proxies | 9 | 2 pouvoirs\nboard_meeting.board_tie | 9 | {}\n"
        "board_meeting.bureau_quorum | 10 | la moitié au moins"
    ).format(QUESTIONS_BY_KEY["tie"].main.blanks["decides"].format_value((True,)))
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


def test_each_rule_is_edited_by_a_question_or_by_the_form_and_never_by_both() -> None:
    in_form = {(kind, parameter.name) for kind in MeetingKind for parameter in list_other_rules(kind)}
    assert in_form.isdisjoint(INTERVIEW_RULE_KEYS)
    assert {name for _kind, name in in_form | INTERVIEW_RULE_KEYS} >= PARAMETERS_BY_NAME.keys()
