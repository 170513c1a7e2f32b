"""Test the French sentences of minutes: numbers in words, agreements, results, elections and movements."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime, time
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.features.association.rules import MajorityBase, MeetingKind, TieBreak
from secretariat.features.meetings.minutes.rules.completeness_checks import find_missing_content
from secretariat.features.meetings.minutes.rules.election_text import build_election_blocks
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    AttendanceFact,
    CandidateFact,
    ElectionFact,
    ItemFact,
    MovementFact,
    MovementFactKind,
    QuorumFact,
    ResolutionFact,
    RoundFact,
)
from secretariat.features.meetings.minutes.rules.minutes_generator import build_minutes_entries
from secretariat.features.meetings.minutes.rules.movement_text import format_movement_sentence
from secretariat.features.meetings.minutes.rules.number_spelling import format_resolution_ordinal, spell_number
from secretariat.features.meetings.minutes.rules.quorum_text import format_quorum_numbers, format_quorum_rule_sentence
from secretariat.features.meetings.minutes.rules.resolution_result_text import format_resolution_result
from secretariat.features.meetings.minutes.rules.vote_text import (
    build_resolution_blocks,
    build_usual_rule_blocks,
    find_usual_rules,
)
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import ResolutionState, VoteProcedure
from secretariat.features.meetings.text.name_formatting import FormattedName, build_formatted_name, prefix_with_of
from secretariat.features.meetings.voting.rules.for_against_majority import Verdict, VoteTally
from secretariat.features.members.rules.members import Gender
from tests.helpers.meetings import minutes_text
from tests.helpers.rules.minutes_writing import MAN, QUORUM, WOMAN, meeting, vote

pytestmark = pytest.mark.quick

NBSP = "\u00a0"
NARROW = "\u202f"


@pytest.mark.parametrize(
    ("number", "words"),
    [
        (0, "zéro"),
        (1, "un"),
        (16, "seize"),
        (21, "vingt et un"),
        (31, "trente et un"),
        (61, "soixante et un"),
        (70, "soixante-dix"),
        (71, "soixante et onze"),
        (77, "soixante-dix-sept"),
        (80, "quatre-vingts"),
        (81, "quatre-vingt-un"),
        (90, "quatre-vingt-dix"),
        (91, "quatre-vingt-onze"),
        (99, "quatre-vingt-dix-neuf"),
        (100, "cent"),
        (101, "cent un"),
        (200, "deux cents"),
        (201, "deux cent un"),
        (280, "deux cent quatre-vingts"),
        (1000, "mille"),
        (1080, "mille quatre-vingts"),
        (1871, "mille huit cent soixante et onze"),
        (2027, "deux mille vingt-sept"),
        (21_000, "vingt et un mille"),
        (80_000, "quatre-vingt mille"),
        (81_000, "quatre-vingt-un mille"),
        (200_000, "deux cent mille"),
        (280_300, "deux cent quatre-vingt mille trois cents"),
    ],
)
def test_numbers_in_letters_follow_the_traditional_spelling(number: int, words: str) -> None:
    assert spell_number(number) == words


@given(st.integers(min_value=0, max_value=999_999))
def test_spelled_number_has_only_letters_and_differs_from_the_next(number: int) -> None:
    words = spell_number(number)
    assert all(character.isalpha() or character in " -" for character in words)
    assert words != spell_number(number + 1)


def test_resolutions_are_named_in_letters_up_to_the_twentieth() -> None:
    assert format_resolution_ordinal(1) == "première résolution"
    assert format_resolution_ordinal(20) == "vingtième résolution"
    assert format_resolution_ordinal(21) == f"résolution n°{NBSP}21"


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("Le président", "du président"),
        ("la présidente", "de la présidente"),
        ("Les co-présidents", "des co-présidents"),
        ("l’administratrice", "de l’administratrice"),
        ("Abeille Data", "d’Abeille Data"),
        ("Hélène", "d’Hélène"),
        (f"M.{NBSP}Karim", f"de M.{NBSP}Karim"),
    ],
)
def test_preposition_de_is_contracted_or_elided_before_a_name(name: str, expected: str) -> None:
    assert prefix_with_of(name) == expected


LOST_QUORUM = QuorumFact(base=178, threshold=45, room=24, remote=9, represented=6, counted=39, is_reached=False)


@pytest.mark.parametrize(
    ("fact", "sentence"),
    [
        (
            vote(VoteTally(for_count=57, against_count=40, abstention_count=12, blank_count=5, null_count=2)),
            "Résolution **adoptée** par 57 voix pour, 40 contre et 12 abstentions (5 blancs, 2 nuls).",
        ),
        (vote(VoteTally(for_count=57, against_count=1)), "Résolution **adoptée** par 57 voix pour et une contre."),
        (
            vote(VoteTally(for_count=2, against_count=1, abstention_count=1, blank_count=1, null_count=1)),
            "par 2 voix pour, une contre et une abstention (un blanc, un nul).",
        ),
        (vote(VoteTally(for_count=15)), "Résolution **adoptée** à l’unanimité (15 voix)."),
        (
            vote(VoteTally(for_count=15, abstention_count=1)),
            "par 15 voix pour et une abstention.",
        ),
        (
            vote(VoteTally(for_count=15, abstention_count=3, blank_count=1, null_count=2)),
            "par 15 voix pour et 3 abstentions (un blanc, 2 nuls).",
        ),
        (
            vote(VoteTally(for_count=40, against_count=57), ResolutionState.REJECTED, verdict=Verdict.NOT_REACHED),
            f"Résolution **rejetée**{NBSP}: 40 voix pour et 57 contre.",
        ),
        (
            vote(VoteTally(for_count=57, against_count=40), ResolutionState.REJECTED, needed=65),
            "La majorité requise n’est pas atteinte\u00a0: il fallait 65 voix pour.",
        ),
        (
            vote(VoteTally(against_count=3), ResolutionState.REJECTED, verdict=Verdict.NOT_REACHED),
            "aucune voix pour et 3 contre.",
        ),
        (
            vote(VoteTally(for_count=8, against_count=8), ResolutionState.REJECTED, verdict=Verdict.TIE),
            "Les voix sont à égalité (8 voix pour et 8 contre) : cette résolution est **rejetée**.",
        ),
        (
            vote(VoteTally(for_count=8, against_count=8), verdict=Verdict.CASTING_FOR),
            "La voix prépondérante de la présidente de séance l’emporte\u00a0: cette résolution est **adoptée**.",
        ),
        (
            vote(VoteTally(abstention_count=4), ResolutionState.REJECTED, verdict=Verdict.NOBODY),
            "Personne n’a voté pour ni contre (aucune voix pour et 4 abstentions)",
        ),
        (vote(state=ResolutionState.WITHDRAWN), f"est retirée{NARROW}; elle n’est pas mise aux voix."),
        (
            vote(state=ResolutionState.NOT_PUT, quorum=LOST_QUORUM),
            "Le quorum n’étant plus atteint (39 présents ou représentés sur 178, pour 45 requis), cette résolution"
            " n’est pas mise aux voix.",
        ),
        (vote(state=ResolutionState.PENDING), "Cette résolution n’est pas mise aux voix."),
    ],
    ids=[
        "every kind of ballot",
        "one against",
        "one of each kind",
        "unanimous",
        "an abstention prevents unanimity",
        "blank and null ballots",
        "rejected",
        "majority not reached",
        "no vote for",
        "tie",
        "casting vote",
        "only abstentions",
        "withdrawn",
        "quorum lost",
        "pending",
    ],
)
def test_each_result_has_its_sentence(fact: ResolutionFact, sentence: str) -> None:
    assert sentence in format_resolution_result(fact, WOMAN)


def test_casting_vote_sentence_agrees_with_the_gender_of_the_chair() -> None:
    fact = vote(VoteTally(for_count=8, against_count=8), ResolutionState.REJECTED, verdict=Verdict.CASTING_AGAINST)
    assert "du président de séance l’emporte" in format_resolution_result(fact, MAN)
    assert "de la présidente de séance l’emporte" in format_resolution_result(fact, WOMAN)


@given(st.lists(st.integers(min_value=0, max_value=500), min_size=5, max_size=5))
def test_no_sentence_has_a_plural_after_one_nor_a_double_space(counts: list[int]) -> None:
    names = ("for_count", "against_count", "abstention_count", "blank_count", "null_count")
    for state in (ResolutionState.ADOPTED, ResolutionState.REJECTED):
        text = format_resolution_result(vote(VoteTally(**dict(zip(names, counts, strict=True))), state))
        assert text.endswith(".")
        for wrong in ("  ", "{", " 1 ", "(1 ", " 0 ", "(0 ", "une abstentions", "un blancs", "un nuls"):
            assert wrong not in text.replace("(1 voix)", "")
        assert "adoptée" in text or "rejetée" in text


@pytest.mark.parametrize(
    ("fact", "rule"),
    [
        (vote(VoteTally(for_count=1)), "plus de la moitié des suffrages exprimés"),
        (vote(VoteTally(for_count=1), fraction=Fraction(2, 3)), "plus des deux tiers des suffrages exprimés"),
        (vote(VoteTally(for_count=1), fraction=Fraction(3, 5)), "plus de 3/5 des suffrages exprimés"),
        (vote(VoteTally(for_count=1), fraction=None), "plus de voix pour que de voix contre"),
        (
            vote(VoteTally(for_count=1), fraction=Fraction(2, 3), is_strict=False, base=MajorityBase.VOTERS),
            "deux tiers au moins des votants",
        ),
        (
            vote(VoteTally(for_count=1), fraction=Fraction(1), is_strict=False, base=MajorityBase.ROLL),
            "l’unanimité des membres inscrits",
        ),
    ],
)
def test_required_majority_is_stated_with_its_article(fact: ResolutionFact, rule: str) -> None:
    blocks = build_resolution_blocks(replace(fact, article="art. 14"))
    assert any(f"Majorité requise{NBSP}: {rule}{NBSP}(art. 14)." in block for block in blocks)


@pytest.mark.parametrize(
    ("movement", "sentence"),
    [
        (
            MovementFact(at=time(15, 48), who=MAN, moved=MovementFactKind.LEFT, gives_to=WOMAN),
            "M. Karim Khelifi quitte la séance à 15 h 48 et donne pouvoir à Mme Hélène Fournier.",
        ),
        (
            MovementFact(at=time(16, 10), who=WOMAN, moved=MovementFactKind.LEFT, lapsed=(MAN,)),
            "Mme Hélène Fournier quitte la séance à 16 h 10 ; le pouvoir de M. Karim Khelifi n’est plus valable.",
        ),
        (
            MovementFact(
                at=time(16, 10),
                who=WOMAN,
                moved=MovementFactKind.LEFT,
                lapsed=(MAN, FormattedName(text="Abeille Data")),
            ),
            "les pouvoirs de M. Karim Khelifi et d’Abeille Data ne sont plus valables.",
        ),
        (
            MovementFact(at=time(16, 20), who=MAN, moved=MovementFactKind.CAME_BACK),
            "M. Karim Khelifi revient en séance à 16 h 20.",
        ),
        (
            MovementFact(at=time(16, 20), who=MAN, moved=MovementFactKind.JOINED, fallen_holder=WOMAN),
            "M. Karim Khelifi rejoint la séance à 16 h 20 ; le pouvoir donné à Mme Hélène Fournier prend fin.",
        ),
        (
            MovementFact(at=time(15, 48), who=MAN, moved=MovementFactKind.LEFT, missed_vote=True),
            "M. Karim Khelifi quitte la séance à 15 h 48 et n’a pas pris part au vote.",
        ),
        (
            MovementFact(at=time(16, 0), who=MAN, moved=MovementFactKind.JOINED, is_remote=True),
            "M. Karim Khelifi rejoint la séance à distance à 16 h.",
        ),
        (
            MovementFact(at=time(16, 0), who=MAN, moved=MovementFactKind.LEFT, suspended=(WOMAN,)),
            "le pouvoir de Mme Hélène Fournier est suspendu.",
        ),
        (
            MovementFact(at=time(16, 5), who=MAN, moved=MovementFactKind.RECEIVED, gives_to=WOMAN),
            "Le pouvoir de M. Karim Khelifi est remis à Mme Hélène Fournier à 16 h 05.",
        ),
    ],
)
def test_each_movement_has_its_sentence(movement: MovementFact, sentence: str) -> None:
    movement_text = format_movement_sentence(movement)
    assert sentence in movement_text.replace(NBSP, " ").replace(NARROW, " ")
    assert movement_text.count(";") == movement_text.count(f"{NARROW};"), "a narrow space precedes each semicolon"


def test_recused_members_and_those_who_did_not_vote_are_named() -> None:
    blocks = " ".join(
        build_resolution_blocks(
            vote(
                VoteTally(for_count=3),
                recused=((WOMAN, "conjointe du porteur"),),
                not_voting=(MAN, FormattedName(text="Abeille Data")),
            )
        )
    ).replace(NBSP, " ")
    assert "Mme Hélène Fournier ne prend part ni au débat ni au vote (conjointe du porteur)." in blocks
    assert "M. Karim Khelifi et Abeille Data n’ont pas pris part au vote." in blocks


def build_election(elected: tuple[FormattedName, ...], seats: int = 2) -> ElectionFact:
    candidates = tuple(
        CandidateFact(who=who, votes=50 - rank, is_elected=who in elected) for rank, who in enumerate((WOMAN, MAN))
    )

    return ElectionFact(
        title="Élection de deux administrateurs",
        body="Conseil d’administration",
        seats=seats,
        is_secret=True,
        candidates=(WOMAN, MAN),
        rounds=(
            RoundFact(
                number=1,
                ballot_count=101,
                blank_count=1,
                null_count=2,
                candidates=candidates,
                is_absolute=True,
                needed=50,
                seats=2,
                filled=1,
                needs_next=True,
            ),
            RoundFact(
                number=2,
                ballot_count=99,
                blank_count=0,
                null_count=1,
                candidates=candidates,
                needed=1,
                seats=1,
                filled=1,
                tie_broken=(MAN,),
                tie_break=TieBreak.OLDEST,
            ),
        ),
        elected=elected,
        mandate_ends_on=date(2030, 6, 30),
    )


def test_election_text_gives_each_round_and_those_elected() -> None:
    text = "\n".join(build_election_blocks(build_election((WOMAN, MAN)))).replace(NBSP, " ").replace(NARROW, " ")
    for words in (
        "2 postes sont à pourvoir. Le scrutin est secret.",
        "**Premier tour** : 101 bulletins, 1 blanc, 2 nuls, 98 suffrages exprimés. Majorité absolue : 50 voix.",
        "Postes pourvus à ce tour : 1 sur 2 ; un autre tour est nécessaire.",
        "**Deuxième tour** : 99 bulletins, 0 blanc, 1 nul, 98 suffrages exprimés. Majorité relative : le plus"
        " grand nombre de voix l’emporte.",
        "Postes pourvus à ce tour : 1 sur 1. À égalité de voix, la personne la plus âgée l’emporte : M. Karim Khelifi.",
        "| Mme Hélène Fournier | 50 | élue |",
        "| M. Karim Khelifi | 49 | élu |",
        "À égalité de voix, la personne la plus âgée l’emporte : M. Karim Khelifi.",
        "Mme Hélène Fournier et M. Karim Khelifi sont **élus**.",
        "Les mandats prennent fin le 30 juin 2030.",
    ):
        assert words in text, words


def test_election_text_names_its_committee_and_lists_winners_first() -> None:
    fact = build_election((MAN,))
    woman, man = sorted(fact.rounds[0].candidates, key=lambda candidate: -candidate.votes)
    counted = (replace(woman, against=51, is_elected=False), replace(man, is_elected=True))
    round_ = replace(fact.rounds[0], candidates=counted, is_approved=True)

    text = " ".join(" ".join(build_election_blocks(replace(fact, body="Bureau", rounds=(round_,)))).split())
    assert "Bureau : 2 postes sont à pourvoir." in text
    assert text.index("| élu |") < text.index("| non élue |")


def test_elected_woman_agrees_in_the_feminine_and_a_vacant_seat_is_reported() -> None:
    text = "\n".join(build_election_blocks(build_election((WOMAN,)))).replace(NBSP, " ")
    assert "Mme Hélène Fournier est **élue**." in text
    assert "Le mandat prend fin le 30 juin 2030. Un poste reste vacant." in text
    assert "| M. Karim Khelifi | 49 | non élu |" in text


@pytest.mark.parametrize(
    ("ballots", "expected"), [(0, "Personne n’a pris part au vote."), (9, "Aucun candidat n’a obtenu de voix.")]
)
def test_a_round_without_a_vote_says_so_instead_of_an_empty_table(ballots: int, expected: str) -> None:
    empty = RoundFact(number=1, ballot_count=ballots, blank_count=ballots, null_count=0, candidates=())
    text = "\n\n".join(build_election_blocks(replace(build_election(()), rounds=(empty,))))
    assert expected in text
    assert "|" not in text


def test_minutes_state_each_fact_once_in_plain_french() -> None:
    text = minutes_text(meeting()).replace(NBSP, " ")
    assert text.strip().split("\n\n") == [
        "Le 17 juin 2027 à 18 h 30, les membres de l’association Arvenne Numérique, dont le siège est 8, place des"
        " Ateliers, 63000 Clairvent, se sont réunis en assemblée générale ordinaire."
        " La réunion s’est tenue à l’amphi Cassin, Clairvent.",
        "La séance est présidée par Mme Hélène Fournier. M. Karim Khelifi assure le secrétariat de séance.",
        "Convocation de la présidente envoyée le 1er juin 2027 par e-mail et par courrier.",
        "Ordre du jour :",
        "1. Comptes 2026",
        "À l’ouverture, on compte 2 membres présents et un représenté.",
        "Le quorum est atteint : 52 présents ou représentés sur 178, pour 45 requis.",
        "## 1. Comptes 2026",
        "**Résolution.** L’assemblée approuve les comptes.",
        "Résolution **adoptée** à l’unanimité (52 voix). Vote à main levée. Majorité requise : plus de la moitié des"
        " suffrages exprimés.",
        "La séance est levée à 20 h 15.",
    ]


def test_shared_majority_is_stated_once_and_an_unknown_voting_method_is_omitted() -> None:
    votes = tuple(
        replace(vote(VoteTally(for_count=52), id=rank, method=method), number=rank)
        for rank, method in enumerate((VoteProcedure.SECRET, VoteProcedure.SECRET, None), start=1)
    )
    items = (
        ItemFact(id=1, number=1, title="Comptes 2026", resolutions=votes),
        ItemFact(id=2, number=2, title="Divers"),
    )

    text = minutes_text(meeting(items=items)).replace(NBSP, " ")
    assert text.count("Majorité requise") == 1
    assert text.count("Vote à bulletin secret.") == 2
    assert text.count("Comptes 2026") == 2  # in the agenda and as a heading
    assert "sont votées" not in text
    assert "## 2. Divers" in text


def test_closing_after_midnight_is_reported_with_its_date() -> None:
    text = minutes_text(meeting(closed_at=time(0, 40))).replace(NBSP, " ")
    assert "La séance est levée le 18 juin 2027 à 0 h 40." in text


def test_without_a_quorum_the_minutes_are_those_of_a_failed_meeting() -> None:
    text = minutes_text(meeting(quorum=LOST_QUORUM, has_failed=True)).replace(NBSP, " ")
    assert (
        "Le quorum n’étant pas atteint (39 présents ou représentés sur 178, pour 45 requis), l’assemblée ne peut pas "
        "valablement délibérer. Une seconde assemblée sera convoquée sur le même ordre du jour." in text
    )
    assert "résolution" not in text
    assert "La séance est levée à 20 h 15." in text


def test_a_board_names_its_people_in_the_right_gender_and_number() -> None:
    other = build_formatted_name("Claire Aubert", "Madame")
    text = minutes_text(
        meeting(
            kind=MeetingKind.BOARD,
            attendance=AttendanceFact(room=(WOMAN, other), excused=(MAN,), absent=(WOMAN,), lists_names=True),
        )
    ).replace(NBSP, " ")
    assert "les membres du conseil d’administration de l’association Arvenne Numérique" in text
    assert "- **Présentes** (2) : Mme Hélène Fournier, Mme Claire Aubert" in text
    assert "- **Excusé** (1) : M. Karim Khelifi" in text
    assert "- **Absente** (1) : Mme Hélène Fournier" in text
    assert "Le quorum est atteint" in text


def test_mixed_meeting_reports_each_vote_and_its_method_under_its_part() -> None:
    items = tuple(
        ItemFact(
            number=rank, title=f"Point {rank}", part=part, resolutions=(vote(VoteTally(for_count=2), method=method),)
        )
        for rank, (part, method) in enumerate(
            ((AssemblyPart.ORDINARY, VoteProcedure.SECRET), (AssemblyPart.EXTRAORDINARY, VoteProcedure.ROLL_CALL)),
            start=1,
        )
    )

    text = minutes_text(meeting(kind=MeetingKind.MIXED, items=items))
    assert text.index("# Partie ordinaire") < text.index("Vote à bulletin secret")
    assert text.index("# Partie extraordinaire") < text.index("Vote par appel nominal")


def test_complete_minutes_lack_nothing() -> None:
    facts = meeting()
    assert find_missing_content(facts, minutes_text(facts)) == ()


def test_missing_content_lists_each_missing_fact() -> None:
    incomplete = meeting(
        chair=None,
        opened_at=None,
        closed_at=None,
        channels=(),
        items=(
            ItemFact(
                number=1,
                title="Comptes",
                resolutions=(ResolutionFact(number=3, title="", text="", state=ResolutionState.PENDING),),
            ),
        ),
    )

    messages = {message for message, _values in find_missing_content(incomplete, "")}
    assert {
        "who chaired",
        "the hour of the closing",
        "how the convocation was sent",
        "the text of resolution {number}",
        "the result of resolution {number}",
        "the text of the minutes",
    } <= messages


def test_the_text_of_a_resolution_may_be_written_into_the_minutes() -> None:
    facts = meeting()
    (item,) = [agenda_item for agenda_item in facts.items if any(row.number == 1 for row in agenda_item.resolutions)]
    without_text = replace(item, resolutions=tuple(replace(row, text="") for row in item.resolutions))
    facts = replace(
        facts, items=tuple(without_text if agenda_item is item else agenda_item for agenda_item in facts.items)
    )

    missing_text = ("the text of resolution {number}", {"number": 1})
    text = minutes_text(facts)
    assert missing_text in find_missing_content(facts, text)

    heading = next(line for line in text.splitlines() if "**Résolution.**" in line)
    assert missing_text not in find_missing_content(
        facts, text.replace(heading, f"{heading}\n\nL’assemblée approuve les comptes.")
    )


def test_resolution_cut_from_the_text_is_reported_missing() -> None:
    facts = meeting()
    text = minutes_text(facts).replace("L’assemblée approuve les comptes.", "")
    assert ("in the text: resolution {number} in full", {"number": 1}) in find_missing_content(facts, text)


def test_result_cut_from_the_text_is_reported_missing() -> None:
    facts = meeting()
    without_votes = minutes_text(facts).replace("52 voix", "des voix").replace("52", "x")
    assert ("in the text: the result of resolution {number}", {"number": 1}) in find_missing_content(
        facts, without_votes
    )


def test_organisation_is_named_with_its_representative_and_has_no_gender() -> None:
    assert build_formatted_name("Claire Aubert", "Madame", organisation="Abeille Data") == FormattedName(
        text=f"Abeille Data (Mme{NBSP}Claire Aubert)", gender=Gender.NONE
    )


@pytest.mark.parametrize(
    ("fraction", "is_strict", "rule"),
    [
        (Fraction(1, 2), False, "à la moitié au moins"),
        (Fraction(1, 4), False, "au quart au moins"),
        (Fraction(3, 4), False, "aux trois quarts au moins"),
        (Fraction(3, 5), False, "à 3/5 au moins"),
        (Fraction(1, 2), True, "à plus de la moitié"),
        (Fraction(1, 3), True, "à plus du tiers"),
        (Fraction(2, 3), True, "à plus des deux tiers"),
    ],
)
def test_quorum_fraction_takes_the_right_french_preposition(fraction: Fraction, is_strict: bool, rule: str) -> None:
    quorum = replace(QUORUM, fraction=fraction, is_strict=is_strict)
    assert format_quorum_rule_sentence(quorum) == f"Le quorum est fixé {rule} des membres."
    assert format_quorum_rule_sentence(replace(quorum, counts_votes=True)) == f"Le quorum est fixé {rule} des voix."
    assert (
        format_quorum_rule_sentence(replace(quorum, counts_up_to_date=True))
        == f"Le quorum est fixé {rule} des membres à jour."
    )


@pytest.mark.parametrize(
    ("by_votes", "with_proxies", "expected"),
    [
        (False, False, "présent"),
        (False, True, "présent ou représenté"),
        (True, False, "voix présente"),
        (True, True, "voix présente ou représentée"),
    ],
)
def test_attendance_of_one_is_in_the_singular(by_votes: bool, with_proxies: bool, expected: str) -> None:
    alone = replace(LOST_QUORUM, counted=1, counts_votes=by_votes, counts_represented=with_proxies)
    assert format_quorum_numbers(alone).startswith(f"1 {expected} sur 178")


@pytest.mark.parametrize(("voted", "expected"), [("152", "15234"), ("153", "12534"), ("135", "12345"), ("42", "14235")])
def test_item_voted_out_of_turn_moves_no_other_item_ahead(voted: str, expected: str) -> None:
    """Both strings list the numbers of the five items: in the order of the votes, then of the minutes."""
    votes = {
        point: (vote(VoteTally(for_count=2), id=int(point), instant=datetime(2027, 6, 17, 17, minute, tzinfo=UTC)),)
        for minute, point in enumerate(voted)
    }
    items = (ItemFact(id=int(n), number=int(n), title=f"Point {n}", resolutions=votes.get(n, ())) for n in "12345")
    keys = [entry.key for entry in build_minutes_entries(meeting(items=tuple(items)))]
    assert "".join(sorted("12345", key=lambda n: keys.index(f"item {n}"))) == expected


def test_meeting_closed_in_its_opening_minute_ends_the_same_day() -> None:
    text = minutes_text(meeting(opened_at=time(9, 5), closed_at=time(9, 5))).replace(NBSP, " ")
    assert "La séance est levée à 9 h 05." in text


def test_votes_that_can_be_cast_are_stated_once_and_again_only_where_they_differ() -> None:
    usual = vote(VoteTally(for_count=26), vote_count=26, present_count=6, advance_count=20)
    amended = vote(VoteTally(for_count=6), vote_count=6, present_count=6)
    sentence = f"26 voix peuvent s’exprimer{NBSP}: 6 en séance et 20 en ligne."

    assert f"Pour chaque résolution, {sentence}" in build_usual_rule_blocks([usual, usual])[0]
    assert f"Sauf mention contraire, {sentence}" in build_usual_rule_blocks([usual, usual, amended])[0]

    context = find_usual_rules([usual, usual, amended])
    assert "s’exprimer" not in " ".join(build_resolution_blocks(usual, context))
    assert "6 voix peuvent s’exprimer." in " ".join(build_resolution_blocks(amended, context))


def test_the_majority_of_the_extraordinary_part_is_not_stated_for_the_whole_assembly() -> None:
    part = AssemblyPart.EXTRAORDINARY
    first = replace(vote(VoteTally(for_count=26)), part=part, fraction=Fraction(3, 4), is_strict=False)
    statutes = ItemFact(number=1, title="Statuts", part=part, resolutions=(first, replace(first, number=9, id=9)))
    facts = replace(meeting(), kind=MeetingKind.MIXED, items=(statutes, ItemFact(number=2, title="Élection")))

    text = " ".join(block for entry in build_minutes_entries(facts) for block in entry.blocks)

    opening, proceedings = text.rsplit("Partie extraordinaire", 1)
    assert "trois quarts" not in opening
    assert proceedings.count("trois quarts") == 2
