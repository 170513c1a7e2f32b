"""Test extracting tasks from a note, and phone numbers from a signature. Today is Tuesday 1 June 2027."""

from __future__ import annotations

from datetime import date

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from secretariat.features.tasks.commands import SaveTask
from secretariat.features.tasks.rules.email_signature_phones import extract_signature_phones
from secretariat.features.tasks.rules.task_extraction_from_notes import extract_tasks, split_due_date
from secretariat.features.tasks.rules.tasks import ParsedTask, find_colleague, format_task_due_date, format_task_preview

pytestmark = pytest.mark.quick

TODAY = date(2027, 6, 1)


@pytest.mark.parametrize(
    ("phrase", "day"),
    [
        ("aujourd’hui", "06-01"),
        ("cet après-midi", "06-01"),
        ("demain", "06-02"),
        ("après-demain", "06-03"),
        ("jeudi", "06-03"),
        ("Jeudi prochain", "06-03"),
        ("mardi", "06-08"),
        ("jeudi 10", "06-10"),
        ("le 12", "06-12"),
        ("le 1er", "06-01"),
        ("le 31", "07-31"),
        ("le 3 juillet", "07-03"),
        ("avant le 15/06", "06-15"),
        ("dans deux semaines", "06-15"),
        ("d’ici quinze jours", "06-15"),
        ("dans 3 mois", "09-01"),
        ("la semaine prochaine", "06-07"),
        ("jeudi de la semaine prochaine", "06-10"),
        ("en fin de semaine", "06-04"),
        ("fin juin", "06-30"),
        ("en septembre", "09-01"),
        ("mi-août", "08-16"),
        ("le mois prochain", "07-01"),
        ("sous 10 jours", "06-11"),
        ("début novembre", "11-02"),
        ("fin juillet", "07-30"),
        ("le 14 juillet", "07-14"),
        ("16.12", "12-16"),
        ("le 3.07", "07-03"),
        ("le 16.12.2027", "12-16"),
        ("16-12-27", "12-16"),
        ("le 2/7", "07-02"),
        ("15/6", "06-15"),
        ("vendredi 2/7", "07-02"),
        ("dès le 2/7", "07-02"),
    ],
)
def test_a_due_date_is_parsed_from_everyday_phrases(phrase: str, day: str) -> None:
    assert split_due_date(f"Rappeler {phrase}", TODAY) == ("Rappeler", date.fromisoformat(f"2027-{day}"))


@pytest.mark.parametrize(
    "phrase",
    [
        "jeudi 4 juin",
        "le 31 juin",
        "le 25 mai",
        "jeudi dernier",
        "le 12 m²",
        "le plan du 25 juin",
        "le PV de jeudi",
    ],
)
def test_an_impossible_past_or_unrelated_date_is_no_due_date(phrase: str) -> None:
    assert split_due_date(f"Réserver {phrase}", TODAY) == (f"Réserver {phrase}", None)


@pytest.mark.parametrize(
    "text",
    [
        "Rappeler le 06 12 34 56 78",
        "Rappeler le 06.12.34.56.78",
        "Rappeler 06/12/34/56/78",
        "Rappeler le 26 12 34",
        "Relancer la facture envoyée le 3/11",
        "Encaisser le chèque reçu jeudi",
        "Voir le devis daté le 3 novembre",
        "Vérifier le quorum des 2/3",
        "Voir la règle des 9/10",
        "Prévoir 1/2 journée",
        "Inviter le 1/3 des membres",
        "Passer voir le 12 rue du Port",
        "Voir le 3, avenue Foch",
        "Relire l’article 12.10",
        "Envoyer 12.10 €",
        "Rappeler à 10.10",
        "Voir la facture 2026/12/11",
        "Voir la pièce n° 12/11",
        "Préparer le 1er trimestre",
        "Envoyer le reçu",
    ],
)
def test_numbers_that_are_no_due_date_stay_in_the_text(text: str) -> None:
    assert split_due_date(text, TODAY) == (text, None)
    for day in ("demain", "le 2", "avant le 2/6"):
        assert split_due_date(f"{text} {day}", TODAY) == (text, date(2027, 6, 2))


def test_an_hour_or_a_place_may_follow_a_day() -> None:
    for phrase in ("le 2 14h", "le 2 14 h 30", "le 2/6 14:30", "le 2/6 de 9h à 10h", "le 2/6 12 rue Foch"):
        assert split_due_date(f"Rappeler {phrase}", TODAY)[1] == date(2027, 6, 2), phrase


@pytest.mark.parametrize(
    ("note", "tasks"),
    [
        ("Veut un stand de 9 m². Rappeler jeudi avec le plan", [("Rappeler Julien avec le plan", 3)]),
        ("veut un stand rappeler jeudi", [("Rappeler Julien", 3)]),
        ("Absent, à rappeler demain matin", [("Rappeler Julien le matin", 2)]),
        ("Jeudi, rappeler Céline", [("Rappeler Céline", 3)]),
        ("Rappeler, jeudi", [("Rappeler Julien", 3)]),
        ("Rappelle-moi vendredi", [("Rappeler Julien", 4)]),
        ("je le rappelle vendredi, il est en congé", [("Rappeler Julien", 4)]),
        ("Demande à être rappelé le 12", [("Rappeler Julien", 12)]),
        ("Lui envoyer le plan du 25 juin avant vendredi", [("Envoyer le plan du 25 juin à Julien", 4)]),
        ("envoyer demain", [("Envoyer à Julien", 2)]),
        ("Devis à envoyer pour le 15/06", [("Devis à envoyer", 15)]),
        (
            "Envoyer le plan et le tarif demain et relancer M. Roy le 12",
            [("Envoyer le plan et le tarif", 2), ("Relancer M. Roy", 12)],
        ),
        ("rdv le 12/06 à 10h", [("Rendez-vous avec Julien à 10h", 12)]),
        ("Rendez-vous pris jeudi avec Céline", [("Rendez-vous avec Céline", 3)]),
        ("Ne pas oublier de réserver la salle", [("Réserver la salle", None)]),
    ],
)
def test_an_action_verb_in_a_note_gives_a_task(note: str, tasks: list[tuple[str, int | None]]) -> None:
    expected = tuple(ParsedTask(text, date(2027, 6, day) if day else None) for text, day in tasks)
    assert extract_tasks(note, TODAY, "Julien") == expected


@pytest.mark.parametrize(
    "note",
    [
        "Paiera jeudi",
        "Dans deux semaines",
        "Va envoyer son chèque demain",
        "Va signer et envoyer le bulletin demain",
        "S’engage à envoyer le chèque lundi",
        "A promis d’envoyer le chèque",
        "Doit nous rappeler vendredi",
        "Va sûrement rappeler demain",
        "Il rappelle jeudi",
        "Je rappelle que la cotisation est due",
        "Rien à faire",
        "Ne pas rappeler avant septembre",
        "Inutile de relancer demain",
        "N’a rien à envoyer",
        "",
        "Rdv jeudi annulé",
        "Rendez-vous très utile",
    ],
)
def test_the_callers_promises_and_negated_actions_give_no_task(note: str) -> None:
    assert extract_tasks(note, TODAY, "Julien") == ()


_WORDS = "rappeler lui envoyer à le 31 0 99 29/02 février jeudi dans ans fin mai et , . : l’ œ İ ﬁ 2099"


@settings(max_examples=150)
@given(st.lists(st.sampled_from(_WORDS.split()), max_size=9), st.dates(date(2026, 1, 1), date(2030, 1, 1)))
def test_any_text_gives_only_valid_tasks_that_are_not_already_late(words: list[str], on: date) -> None:
    for task in extract_tasks(" ".join(["rappeler", *words]), on, "Julien " * 40):
        assert (SaveTask(text=task.text, due_on=task.due_on).due_on or on) >= on


def test_the_preview_of_a_task_gives_its_due_date() -> None:
    sentence = format_task_preview(ParsedTask("Rappeler Julien Marchand", date(2027, 6, 3)), TODAY)
    assert sentence == "À faire jeudi 3 juin\u00a0: rappeler Julien Marchand"


def test_a_near_due_date_is_written_relative_to_today() -> None:
    days = (date(2027, 5, 31), TODAY, date(2027, 6, 3), date(2027, 6, 8), None)
    assert [format_task_due_date(day, TODAY) for day in days] == ["hier", "aujourd’hui", "jeudi", "8\u00a0juin", ""]


def test_a_colleague_is_known_by_a_first_name_that_only_one_has() -> None:
    names = ("Léa Roy", "Léa Nasri", "Baptiste Fournier")
    matches = [find_colleague(typed, names) for typed in ("baptiste", "roy lea", "Léa", "Marc", "")]
    assert matches == ["Baptiste Fournier", "Léa Roy", "", "", ""]


def test_a_signature_gives_its_phone_numbers_but_not_a_fax_or_a_quoted_number() -> None:
    text = (
        "Merci.\nJulien\nTél. 04.73.00.00.47 – Fax : 04 73 00 00 48\n+33 (0)6 39 98 12 34\nSIRET 812 045 678 00011\n\n"
        "Le 3 mai 2027, Camille a écrit :\n> 05 36 49 00 00"
    )
    assert extract_signature_phones(text, "metropole") == ("+33473000047", "+33639981234")
