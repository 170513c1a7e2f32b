"""Test the columns of sums and counts of a participant list: each is read with a sure meaning, or asked about."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.commands.tickets import ImportParticipants, SetTicketTypes
from secretariat.features.events.rules.participant_import.plan_types import ParticipantImportAnswers
from secretariat.features.events.rules.participant_import.table_parser import InvalidParticipantListError
from secretariat.features.events.rules.tickets import TicketChoice
from secretariat.features.events.text import format_import_warnings
from tests.helpers.services.event_tickets import pay, refund
from tests.helpers.services.events import draft
from tests.helpers.services.tickets_sample import (
    ask_guest_price,
    build_list_import,
    prepare_workshop,
    registrations_by_name,
)
from tests.helpers.tables import dump_tables

PRICE = Decimal("12.50")
FAMILIES = ("Nom;Nombre de personnes;Total;Payé", "Hélène Lefèvre;2;20;oui", "Noé Garnier;1;12,50;non")


@pytest.fixture
def meal(app: Application) -> int:
    prepare_workshop(app)
    return app.events.create_event(draft("Repas", date(2027, 6, 20), member_price=PRICE, guest_price=PRICE, capacity=9))


def import_list(app: Application, command: ImportParticipants) -> tuple[int, Decimal, Decimal]:
    """Import a list, check that its preview announced the result, and return (places, asked, received)."""
    announced = app.tickets.preview_import(command).after
    app.tickets.import_participants(command)
    rows = [row for row in app.events.registrations(command.event_id) if row.state != "cancelled"]
    assert announced[:2] == (len(rows), sum(row.price for row in rows))
    assert announced.received == sum(row.paid for row in app.events.detail(command.event_id).registrations)
    return announced


def list_open_columns(app: Application, command: ImportParticipants) -> dict[str, Decimal]:
    figures = app.tickets.understand_participants(command).figures
    return {column.header: column.total for column in figures if column.is_open}


def test_adults_and_children_are_all_registered_with_their_money(app: Application, meal: int) -> None:
    rows = ("Lefèvre;Hélène;2;1;37,50;oui", "Garnier;Noé;1;0;12,50;non", "Berthier;Zoé;2;2;50;oui", ";;5;3;100;")
    command = build_list_import(meal, "Nom;Prénom;Adultes;Enfants;Total;Payé", *rows)
    assert import_list(app, command) == (8, 100, Decimal("87.50"))


def test_yes_beside_a_total_records_that_total(app: Application, meal: int) -> None:
    assert import_list(app, build_list_import(meal, *FAMILIES, "Zoé Berthier;4;45;oui")) == (7, Decimal("77.50"), 65)


@pytest.mark.parametrize(
    "title", ["Qté", "Couverts", "Inscrits", "Enfants", "Total", "Montant", "Somme perçue TTC", "Tarif"]
)
def test_column_without_a_sure_meaning_is_asked_about_and_saves_nothing(
    app: Application, meal: int, title: str
) -> None:
    command = build_list_import(meal, f"Nom;{title};Âge;Code postal", "Luc Roy;2;41;79000", "Zoé Vignol;3;9;42000")
    assert list_open_columns(app, command) == {title: 5}
    with pytest.raises(InvalidParticipantListError, match=title):
        app.tickets.import_participants(command)
    assert app.events.registrations(meal) == ()


@pytest.mark.parametrize(
    ("header", "first", "second"),
    [
        ("Nom;Reçu", "Luc Roy;35", "Zoé Vignol;70"),
        ("Nom;Billets", "Luc Roy;2", "Zoé Vignol;3"),
        ("Nom;N° commande;Reçu", "Luc Roy;A1;35", "Zoé Vignol;A2;70"),
        ("Nom;Reçu", "Luc Roy;35 chq", "Zoé Vignol;offert"),
        ("Nom;Acompte année", "Luc Roy;35", "Zoé Vignol;70"),
        ("Nom;Table", "Luc Roy;35 €", "Zoé Vignol;70 €"),
        ("Nom;Discount", "Luc Roy;5", "Zoé Vignol;2"),
        ("Nom;Prix à payer;Mode d'inscription;Reçu", "Luc Roy;70;Fichier;35", "Zoé Vignol;70;Fichier;70"),
        ("Nom;Prix à payer;Mode d'inscription;Acompte", "Luc Roy;70;Fichier;35", "Zoé Vignol;70;Fichier;70"),
    ],
)
def test_no_column_of_figures_is_left_out_without_an_answer(
    app: Application, meal: int, header: str, first: str, second: str
) -> None:
    assert list(list_open_columns(app, build_list_import(meal, header, first, second))) == header.split(";")[-1:]


def test_first_column_of_places_is_not_taken_for_line_numbers(app: Application, meal: int) -> None:
    assert list_open_columns(app, build_list_import(meal, "Nb repas;Nom", "1;Luc Roy", "2;Zoé Vignol"))


def test_column_of_sums_is_asked_about_when_another_is_given_its_field(app: Application, meal: int) -> None:
    command = build_list_import(meal, "Nom;Payé;Acompte", "Luc Roy;5;2")
    layout = app.tickets.understand_participants(command).layout
    assert layout is not None
    answers = layout.list_answers([layout.roles[0], "", "paid"])
    assert list_open_columns(app, replace(command, columns=answers)) == {"Payé": 5}


@pytest.mark.parametrize(("answer", "places"), [("quantity", 3), ("companions", 4), ("skip", 1), ("question", 1)])
def test_answer_about_a_column_is_remembered_for_its_layout(
    app: Application, meal: int, answer: str, places: int
) -> None:
    first = build_list_import(meal, "Nom;Couverts", "Luc Roy;3", columns={1: answer})
    assert import_list(app, first)[0] == places
    assert import_list(app, build_list_import(meal, "NOM;couverts", "Zoé Vignol;3"))[0] == 2 * places


@pytest.mark.parametrize(
    ("header", "row", "asked", "received"),
    [
        ("Montant;Payé", "20;5", 20, 5),
        ("Prix du billet;Payé", "20;5", 20, 5),
        ("Payé;Montant payé", "oui;5", PRICE, 5),
        ("Payé;Montant payé", "oui;\nZoé Vignol;oui;5", 25, PRICE + 5),
        ("À payer;Reste à payer", "20;5", 20, 15),
        ("À payer;Reste à payer", "20;0", 20, 20),
        ("Nombre de places;Reste dû", "2;5", 25, 20),
        ("Nombre de places;Viendrez-vous accompagné ?", "2;oui", 25, 0),
        ("Nbre de personnes;Payé", "2;oui", 25, 25),
        ("Statut;Payé", "Non payé;5", PRICE, 5),
        ("Nombre de places;Payé", "2;25\nLuc Roy;2;-5", 20, 20),
    ],
)
def test_clear_titles_ask_nothing(
    app: Application, meal: int, header: str, row: str, asked: Decimal, received: Decimal
) -> None:
    command = build_list_import(meal, f"Nom;{header}", f"Luc Roy;{row}")
    assert import_list(app, command)[1:] == (asked, received)


@pytest.mark.parametrize(("title", "cell"), [("Payé", "#REF!"), ("Payé", "1/2"), ("Payé", "payé 10"), ("Reste dû", "")])
def test_unreadable_payment_is_asked_about(app: Application, meal: int, title: str, cell: str) -> None:
    command = build_list_import(meal, f"Nom;{title}", "Zoé Vignol;5", f"Luc Roy;{cell}")
    assert [question.value for question in app.tickets.understand_participants(command).open_values] == [cell]


def test_ones_and_zeros_in_a_column_of_payments_are_no_amounts(app: Application, meal: int) -> None:
    command = build_list_import(meal, "Nom;Payé", "Luc Roy;1", "Zoé Vignol;0", values={(1, "1"): "paid"})
    assert import_list(app, command) == (2, 25, PRICE)


def test_columns_named_after_ticket_types_give_each_place_its_type(app: Application, meal: int) -> None:
    types = (TicketChoice("Enfant", Decimal(6), is_ticket_type=True),)
    app.tickets.set_ticket_types(SetTicketTypes(event_id=meal, ticket_choices=types, late_pay_as_guests=False))
    header = "Nom;Adultes;Nb enfants;Payé"
    assert import_list(app, build_list_import(meal, header, "Luc Roy;1;1;18,50")) == (2, PRICE + 6, PRICE + 6)
    assert import_list(app, build_list_import(meal, header, "Luc Roy;2;1;31")) == (3, 31, 31)
    assert {row.left for row in app.events.registrations(meal)} == {0}


@pytest.mark.parametrize("count", [1, 3])
def test_same_payment_for_another_number_of_places_is_not_counted_again(
    app: Application, meal: int, count: int
) -> None:
    header = "Nom;Nombre de places;Payé"
    import_list(app, build_list_import(meal, header, "Luc Roy;2;25"))
    assert import_list(app, build_list_import(meal, header, f"Luc Roy;{count};25")) == (count, count * PRICE, 25)


def test_payment_that_was_shared_otherwise_is_not_counted_again(app: Application, meal: int) -> None:
    import_list(app, build_list_import(meal, "Nom;Nombre de places", "Luc Roy;2"))
    for row in app.events.registrations(meal):
        pay(app, row, 10)
    assert import_list(app, build_list_import(meal, "Nom;Nombre de places;Payé", "Luc Roy;2;20"))[2] == 20


def test_same_list_does_not_undo_a_refund(app: Application, meal: int) -> None:
    command = build_list_import(meal, "Nom;Payé", "Luc Roy;20")
    import_list(app, command)
    refund(app, registrations_by_name(app, meal)["Luc Roy"], 5)
    assert import_list(app, command)[2] == 15


def test_lower_price_for_a_registered_place_waits_for_a_tick(app: Application, meal: int) -> None:
    app.events.register(RegisterParticipant(event_id=meal, name="Luc Roy"))
    command = build_list_import(meal, "Nom;Montant;Payé", "Luc Roy;10;oui")
    assert import_list(app, command) == (1, PRICE, 0)

    plan = app.tickets.understand_participants(command).plan
    assert plan.is_partial
    assert [amount.amount for amount in plan.left_out] == [10]
    assert import_list(app, replace(command, answers=ParticipantImportAnswers(ticked={"2": True}))) == (1, 10, 10)


def test_price_corrected_by_hand_wins_over_the_same_list(app: Application, meal: int) -> None:
    command = build_list_import(meal, *FAMILIES)
    import_list(app, command)
    ask_guest_price(app, meal, "Hélène Lefèvre")
    assert import_list(app, command) == (3, 90 + 10 + PRICE, 20)
    assert not app.tickets.understand_participants(command).plan.is_partial


def test_full_event_is_only_reported(app: Application, meal: int) -> None:
    command = build_list_import(meal, "Nom;Nombre de places", "Luc Roy;10")
    before = dump_tables(app.store)
    assert "10 inscrits pour 9" in " ".join(format_import_warnings(app.tickets.preview_import(command)).split())
    assert dump_tables(app.store) == before
    assert import_list(app, command)[0] == 10


def test_places_without_a_name_are_counted_as_left_out(app: Application, meal: int) -> None:
    command = build_list_import(meal, "Nom;Nombre de places", ";3", "Luc Roy;1")
    assert app.tickets.understand_participants(command).plan.nameless_places == 3
    assert import_list(app, command)[0] == 1


def test_choice_between_namesakes_is_not_asked_again_for_the_same_file(app: Application, meal: int) -> None:
    command = build_list_import(meal, "Nom;Payé", "Julien Marchand;oui")
    (step,) = app.tickets.understand_participants(command).plan.steps
    import_list(app, replace(command, answers=command.answers.with_choice(step, 2)))
    assert [step.action for step in app.tickets.understand_participants(command).plan.steps] == ["already"]
