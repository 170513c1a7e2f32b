"""Test finding people in a pasted text, matching them with the directory and planning their registration."""

from __future__ import annotations

from datetime import date

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from secretariat.features.events.rules.form_answers import count_catering_requests
from secretariat.features.events.rules.participant_import.directory_index import (
    DirectoryIndex,
    IndexedFirm,
    IndexedPerson,
)
from secretariat.features.events.rules.participant_import.import_planner import plan_participant_import
from secretariat.features.events.rules.participant_import.match_types import ParticipantMatchReason
from secretariat.features.events.rules.participant_import.person_matching import match_participants
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportAction,
    ParticipantImportAnswers,
    ParticipantImportContext,
    ParticipantImportPlan,
)
from secretariat.features.events.rules.participant_import.text_parser import parse_participant_text
from secretariat.features.events.rules.tickets import TicketChoice

pytestmark = pytest.mark.quick

TODAY = date(2027, 6, 1)
DIRECTORY = DirectoryIndex(
    (
        IndexedPerson(1, "Yasmine Toumi", 10, "Quai Libre", emails=("yasmine@quai.example",)),
        IndexedPerson(2, "Julien Marchand", 11, "Cobalt Sécurité"),
        IndexedPerson(3, "Julien Marchand", 12, "Corail"),
    ),
    (
        IndexedFirm(10, "Quai Libre"),
        IndexedFirm(11, "Cobalt Sécurité"),
        IndexedFirm(12, "Corail", email="contact@corail.example"),
    ),
)


def plan_pasted_text(text: str) -> ParticipantImportPlan:
    lines = match_participants(parse_participant_text(text, DIRECTORY), DIRECTORY)
    return plan_participant_import(ParticipantImportContext(lines=lines, today=TODAY), ParticipantImportAnswers())


@pytest.mark.parametrize(
    ("text", "people"),
    [
        (
            "- Paul Martin, Atelier du Marais\nJulie Petit <julie@quai.example>; Quai Libre\n\n"
            "Marc Fontanel\tDioptrix\n12/03",
            ["Paul Martin|Atelier du Marais|", "Julie Petit|Quai Libre|julie@quai.example", "Marc Fontanel|Dioptrix|"],
        ),
        ("Samuel Joubert; Yasmine Toumi", ["Samuel Joubert||", "Yasmine Toumi||"]),
        ("Samuel Joubert, Yasmine Toumi, Zoé Lenoir", ["Samuel Joubert||", "Yasmine Toumi||", "Zoé Lenoir||"]),
        ("Samuel Joubert et Zoé Lenoir (Corail)", ["Samuel Joubert|Corail|", "Zoé Lenoir|Corail|"]),
        ("Luc Roy <s@a.example>; Zoé Lenoir <z@b.example>", ["Luc Roy||s@a.example", "Zoé Lenoir||z@b.example"]),
        ('"Roy, Luc" <s@a.example>, Xiu Li <z@b.example>;', ["Luc Roy||s@a.example", "Xiu Li||z@b.example"]),
        ("Samuel Joubert <s@a.example>; Canal+", ["Samuel Joubert|Canal+|s@a.example"]),
        ("a@a.example; b@b.example.", ["||a@a.example", "||b@b.example"]),
        ("MARTIN\tPaul\tDioptrix\tp@a.example\t06 12 34 56 78", ["Paul Martin|Dioptrix|p@a.example"]),
        ("Samuel Joubert + 1", ["Samuel Joubert||", "Accompagnant de Samuel Joubert||"]),
        ("2. Julie Petit (+ conjoint), Canal+", ["Julie Petit|Canal+|", "Accompagnant de Julie Petit||"]),
        ("M. et Mme Durand", ["Durand||", "Accompagnant de Durand||"]),
        (
            "- Paul Roy <p@corail.example>, végétarien\nLuc Roy, sans gluten, Dioptrix\nZoé Lenoir (excusée)",
            ["Paul Roy||p@corail.example", "Luc Roy|Dioptrix|", "Zoé Lenoir||"],
        ),
        ("Paul Roy <p@corail.example>, arrive tard", ["Paul Roy||p@corail.example"]),
        ("Luc Roy, Menuiserie Dubois", ["Luc Roy|Menuiserie Dubois|"]),
        ("Samuel Joubert + Zoé Lenoir", ["Samuel Joubert||", "Zoé Lenoir||"]),
        (
            "Nous serons là avec Luc Roy <s@a.example> et Zoé Lenoir (z@b.example).",
            ["Luc Roy||s@a.example", "Zoé Lenoir||z@b.example"],
        ),
        ("Bonjour Yasmine Toumi,\nvoici les inscrits :\nnous serons ravis de venir\nMerci ! Cordialement", []),
        (
            "Objet : Atelier\n> Merci d'inscrire Paul Le Goff et yasmine toumi.\n\nCordialement,\n\nZoé Lenoir\n"
            "Directrice Générale\nQuai Libre\n12 rue Victor Hugo\nzoe.lenoir@quai.example\nTél : 05 45 00 00 00",
            ["Paul Le Goff||", "Yasmine Toumi||", "Zoé Lenoir||zoe.lenoir@quai.example"],
        ),
    ],
)
def test_parsing_a_text_finds_exactly_the_people_that_it_names(text: str, people: list[str]) -> None:
    assert [
        f"{person.name}|{person.organisation}|{person.email}" for person in parse_participant_text(text, DIRECTORY)
    ] == people


@pytest.mark.parametrize(
    ("text", "coming"),
    [
        ("Luc Roy viendra. Par contre Zoé Lenoir ne viendra pas.", ["Luc Roy"]),
        ("Zoé Lenoir ne pourra finalement pas venir, Luc Roy la remplace", ["Luc Roy"]),
        ("Luc Roy sera présent, Zoé Lenoir est excusée", ["Luc Roy"]),
        ("Merci d'inscrire Luc Roy, Zoé Lenoir ne sera pas là", ["Luc Roy"]),
        ("Merci de désinscrire Zoé Lenoir et d’inscrire Luc Roy", ["Luc Roy"]),
        ("Zoé Lenoir (absente)\nLuc Roy, Corail", ["Luc Roy"]),
        ("Hélas Luc Roy, Paul Martin et Zoé Lenoir ne viendront pas", []),
        ("Excusés : Luc Roy, Zoé Lenoir", []),
        ("Luc Roy ne mange pas de porc", ["Luc Roy"]),
    ],
)
def test_people_described_as_not_coming_are_declined(text: str, coming: list[str]) -> None:
    steps = plan_pasted_text(text).steps
    assert steps, "those who decline are still found"
    assert [step.name for step in steps if step.action is not ParticipantImportAction.DECLINED] == coming


@pytest.mark.parametrize(
    ("line", "reason", "person_id"),
    [
        ("toumi yasmine", ParticipantMatchReason.NAME, 1),
        ("Toumi, Yasmine", ParticipantMatchReason.NAME, 1),
        ("YASMINE@quai.example", ParticipantMatchReason.EMAIL, 1),
        ("Mme Yasmine TOUMI; quai", ParticipantMatchReason.NAME_AND_FIRM, 1),
        ("Julien Marchand, COBALT SECURITE SAS", ParticipantMatchReason.NAME_AND_FIRM, 2),
        ("Lucas Perrin <lucas@quai-libre.example>", ParticipantMatchReason.NEW_CONTACT, None),
        ("contact@corail.example", ParticipantMatchReason.EMAIL, None),
        ("Corail", ParticipantMatchReason.NAME, None),
    ],
)
def test_an_unambiguous_line_is_a_sure_match(line: str, reason: ParticipantMatchReason, person_id: int | None) -> None:
    (recognised,) = match_participants(parse_participant_text(line, DIRECTORY), DIRECTORY)
    assert recognised.reason == reason
    assert recognised.is_sure
    assert recognised.choices[0].person_id == person_id


@pytest.mark.parametrize(
    ("line", "reason"),
    [
        ("Julien Marchand", ParticipantMatchReason.NAMESAKES),
        ("Yasmine Toumi, Dioptrix", ParticipantMatchReason.OTHER_FIRM),
        ("Yasmine Toumy, Quai Libre", ParticipantMatchReason.NEAR),
        ("Paul Toumi <yasmine@quai.example>", ParticipantMatchReason.NEAR),
        ("Paul Martin <yasmine@quai.example>", ParticipantMatchReason.PAYER),
    ],
)
def test_a_doubtful_match_offers_choices_and_is_not_ticked(line: str, reason: ParticipantMatchReason) -> None:
    (step,) = plan_pasted_text(line).steps
    assert step.reason == reason
    assert step.action == ParticipantImportAction.CHOOSE
    assert not step.is_ticked
    assert len(step.choices) > 1


def test_a_dietary_wish_after_a_name_is_kept_as_a_note() -> None:
    assert [person.note for person in parse_participant_text("Luc Roy, Corail, végétarien", DIRECTORY)] == [
        "végétarien"
    ]


def test_two_guests_of_one_name_are_not_merged_when_their_addresses_differ() -> None:
    text = "Paul Martin <a@a.example>\nPaul Martin <b@b.example>\nPaul Martin"
    assert [step.action for step in plan_pasted_text(text).steps] == [
        ParticipantImportAction.REGISTER,
        ParticipantImportAction.CHOOSE,
        ParticipantImportAction.TWICE,
    ]


_WORDS = ("Paul", "Martin", "Yasmine Toumi", "Julien Marchand", "Corail", "a@b.example", "@", "M.", "et", "+", "Merci")


@settings(max_examples=150, deadline=None)
@given(st.lists(st.sampled_from((*_WORDS, *"1 \n\t,;<>()-.:\"'😀")), max_size=30))
def test_any_text_can_be_planned(fragments: list[str]) -> None:
    for text in ("".join(fragments), " ".join(fragments)):
        lines = parse_participant_text(text, DIRECTORY)
        import_plan = plan_participant_import(
            ParticipantImportContext(lines=match_participants(lines, DIRECTORY), today=TODAY),
            ParticipantImportAnswers(),
        )
        assert len({step.id for step in import_plan.steps}) == len(lines)
        assert all(step.name == " ".join(step.name.split()) != "" for step in import_plan.steps)


def test_catering_counts_include_meals_and_options_but_no_other_answers() -> None:
    answers = [{"Repas": "Végétarien", "Téléphone": "06"}, {"repas": "vegetarien", "Visite": "Oui"}, {"Repas": "Non"}]
    assert count_catering_requests([TicketChoice("Visite")], answers) == {
        "Visite": [("Oui", 1)],
        "Repas": [("Végétarien", 2)],
    }
