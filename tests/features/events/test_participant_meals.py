"""Test the list of a meal: adults and children at their prices, and a column for each means of payment."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.features.events.commands.tickets import ImportParticipants, SetTicketTypes
from secretariat.features.events.rules.tickets import TicketChoice
from secretariat.features.ledger.models import Transaction
from secretariat.importing.figure_columns import parse_figure_answers
from tests.helpers.services.event_tickets import pay
from tests.helpers.services.events import draft
from tests.helpers.services.tickets_sample import (
    build_list_import,
    plan_list_import,
    prepare_workshop,
    registrations_by_name,
)

ROAST = (
    "Famille;Nb ad.;Nb enf.;dont végé;Chèque;Espèces;Table",
    "Allard Monique;2;1;1;50;;1",
    "Berger Jean;1;0;0;;20;1",
    "Coste Annie;2;2;0;;;2",
    "Denis Luc;2;1;2;30;20;3",
)
ROAST_ANSWERS = {1: "quantity:", 2: "quantity:Enfant", 3: "skip"}
MEANS = "Nom;Nombre de places;Chèque;Espèces"


def create_meal(app: Application, *type_names: str, price: int = 20) -> int:
    """Create a meal whose ticket types cost 10."""
    meal = draft("Repas", date(2027, 6, 20), member_price=Decimal(price), guest_price=Decimal(price))
    event_id = app.events.create_event(meal)
    if types := tuple(TicketChoice(name, Decimal(10), is_ticket_type=True) for name in type_names):
        app.tickets.set_ticket_types(SetTicketTypes(event_id=event_id, ticket_choices=types, late_pay_as_guests=False))
    return event_id


def list_open_columns(app: Application, command: ImportParticipants) -> list[str]:
    return [column.header for column in app.tickets.understand_participants(command).figures if column.is_open]


def list_payments(app: Application) -> list[tuple[Decimal, str]]:
    with app.store.read() as unit:
        rows = unit.session.execute(select(Transaction.amount, Transaction.method).order_by(Transaction.id))
        return [(amount, method) for amount, method in rows]


def test_answer_for_a_column_of_places_gives_their_price_and_is_remembered(app: Application) -> None:
    command = build_list_import(create_meal(app, "Enfant"), *ROAST)
    figures = app.tickets.understand_participants(command).figures
    answers = parse_figure_answers(figures, ["Nb ad.=quantity:", "Nb enf.=quantity:Enfant", "dont végé=skip"])
    app.tickets.import_participants(replace(command, columns=answers))

    assert app.tickets.preview_import(command).before == (11, 180, 120)
    assert list_payments(app) == [(50, "cheque"), (20, "cash"), (30, "cheque"), (20, "cash")]
    assert not plan_list_import(app, command).ticked
    assert app.tickets.preview_import(replace(command, event_id=create_meal(app, "enfant"))).after == (11, 180, 120)


@pytest.mark.parametrize("first_types", [(), ("Enfant",)])
def test_remembered_answer_without_a_price_of_this_event_is_asked_again(
    app: Application, first_types: tuple[str, ...]
) -> None:
    answers = ROAST_ANSWERS if first_types else {1: "quantity", 2: "quantity", 3: "skip"}
    answers = answers | {4: "skip", 5: "skip"}
    app.tickets.import_participants(build_list_import(create_meal(app, *first_types), *ROAST, columns=answers))
    assert list_open_columns(app, build_list_import(create_meal(app, "Junior"), *ROAST)) == ["Nb enf."]


@pytest.mark.parametrize(
    ("titles", "asked"),
    [
        ("Adultes;Enfants (-12 ans)", []),
        ("Nb adultes;Nb enfants", []),
        ("Enfants -6 ans;Enfants 6-12 ans", ["Enfants -6 ans", "Enfants 6-12 ans"]),
        ("Nombre de places;Table", []),
        ("Nombre de petits;Table", ["Nombre de petits"]),
    ],
)
def test_price_is_asked_only_if_the_title_does_not_tell_it(app: Application, titles: str, asked: list[str]) -> None:
    command = build_list_import(create_meal(app, "Enfant"), f"Nom;{titles}", "Luc Roy;2;1")
    assert list_open_columns(app, command) == asked


@pytest.mark.parametrize(("types", "price"), [((), 20), (("Enfant",), 20), (("Enfant",), 0)])
def test_places_keep_their_known_prices_within_a_total(app: Application, types: tuple[str, ...], price: int) -> None:
    meal = create_meal(app, *types, price=price)
    command = build_list_import(meal, "Nom;Enfants (-12 ans);Adultes;À payer;Réglé", "Luc Roy;1;2;50;50")
    app.tickets.import_participants(command)
    places = registrations_by_name(app, meal)
    assert sorted((row.price, row.left) for row in places.values()) == [(10, 0), (20, 0), (20, 0)]
    assert places["Luc Roy"].price == 20


def test_total_below_the_known_prices_is_shared_by_all(app: Application) -> None:
    meal = create_meal(app)
    app.tickets.import_participants(build_list_import(meal, "Nom;Adultes;Enfants;À payer", "Luc Roy;2;1;30"))
    assert [row.price for row in app.events.registrations(meal)] == [10, 10, 10]


@pytest.mark.parametrize(
    ("earlier", "payments"),
    [
        ("30;", [(30, "cheque"), (20, "cash")]),
        (";20", [(20, "cash"), (30, "cheque")]),
        ("30;5", [(30, "cheque"), (5, "cash"), (15, "cash")]),
    ],
)
def test_later_list_adds_only_the_new_means(app: Application, earlier: str, payments: list[tuple[int, str]]) -> None:
    meal = create_meal(app)
    for cells in (earlier, "30;20", "30;20"):
        command = build_list_import(meal, MEANS, f"Luc Roy;3;{cells}", columns={2: "paid", 3: "paid"})
        app.tickets.import_participants(command)
    assert list_payments(app) == payments


def test_sum_typed_with_another_means_is_not_taken_from_the_cheque(app: Application) -> None:
    prepare_workshop(app)
    meal = create_meal(app)
    app.tickets.import_participants(build_list_import(meal, "Nom;Nombre de places", "Luc Roy;3"))
    pay(app, registrations_by_name(app, meal)["Luc Roy"], 20, "transfer")
    app.tickets.import_participants(build_list_import(meal, MEANS, "Luc Roy;3;30;20"))
    assert list_payments(app)[-2:] == [(20, "transfer"), (30, "cheque")]


def test_two_cheques_of_a_line_are_two_payments(app: Application) -> None:
    rows = ("Nom;Nombre de places;Chq 1;Chq 2;Liquide", "Luc Roy;3;20;20;20")
    app.tickets.import_participants(build_list_import(create_meal(app), *rows))
    assert list_payments(app) == [(20, "cheque"), (20, "cheque"), (20, "cash")]


@pytest.mark.parametrize(
    ("titles", "cells", "asked"),
    [
        ("Chèque", "4512", "Chèque"),
        ("Chèques", "2", "Chèques"),
        ("Chèque caution", "50", "Chèque caution"),
        ("Chèque tombola", "20", "Chèque tombola"),
        ("Payé;Chèque", "20;20", "Chèque"),
        ("Chèque;Montant", "30;30", "Montant"),
    ],
)
def test_figures_that_may_be_no_further_payment_are_asked_about(
    app: Application, titles: str, cells: str, asked: str
) -> None:
    assert list_open_columns(app, build_list_import(create_meal(app), f"Nom;{titles}", f"Luc Roy;{cells}")) == [asked]
