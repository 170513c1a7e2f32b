"""Test what one line of a hand-made list gives: its places, and its single payment with a date."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.features.ledger.models import Transaction
from secretariat.features.members.models import Party
from tests.helpers.services.event_tickets import pay
from tests.helpers.services.events import draft
from tests.helpers.services.tickets_sample import (
    build_list_import,
    plan_list_import,
    prepare_workshop,
    registrations_by_name,
)

PRICE = Decimal(10)
CHEQUES = "Nom;Nombre de places;Payé;Mode"


@pytest.fixture
def meal(app: Application) -> int:
    prepare_workshop(app)
    return app.events.create_event(draft("Repas", date(2027, 6, 20), member_price=PRICE, guest_price=PRICE))


def import_rows(app: Application, meal: int, *rows: str) -> None:
    app.tickets.import_participants(build_list_import(meal, *rows))


def list_payments(app: Application, meal: int) -> list[tuple[str, Decimal]]:
    """Return the payer and the whole amount of each payment for the meal."""
    ids = {payment.id for row in app.events.registrations(meal) for payment in row.payments}
    query = select(Party.name, Transaction.payer, Transaction.amount).where(Transaction.id.in_(ids))
    query = query.outerjoin_from(Transaction, Party, Party.id == Transaction.party_id).order_by(Transaction.id)
    with app.store.read() as unit:
        return [(name or payer, amount) for name, payer, amount in unit.session.execute(query)]


@pytest.mark.parametrize(
    "rows",
    [
        (CHEQUES, "Luc Roy;3;30;chèque", "Zoé Vignol;2;20;chèque"),
        ("Nom;Nombre de places;Règlement", "Luc Roy;3;chèque", "Zoé Vignol;2;chèque"),
        (f"{CHEQUES};N° commande", "Luc Roy;3;30;chèque;A1", "Zoé Vignol;2;20;chèque;A2"),
    ],
)
def test_one_cheque_for_several_places_is_one_payment(app: Application, meal: int, rows: tuple[str, ...]) -> None:
    for _time in range(2):
        import_rows(app, meal, *rows)
        assert list_payments(app, meal) == [("Luc Roy", 30), ("Zoé Vignol", 20)]
        assert [row.paid for row in app.events.registrations(meal)] == [PRICE] * 5


def test_payment_for_companions_only_comes_from_the_person_of_the_line(app: Application, meal: int) -> None:
    import_rows(app, meal, CHEQUES, "Luc Roy;3;10;chèque")
    import_rows(app, meal, CHEQUES, "Luc Roy;3;30;chèque")
    assert list_payments(app, meal) == [("Luc Roy", 10), ("Luc Roy", 20)]


def test_list_that_was_recorded_as_a_payment_for_each_place_adds_nothing(app: Application, meal: int) -> None:
    import_rows(app, meal, CHEQUES, "Luc Roy;3;;")
    for row in app.events.registrations(meal):
        pay(app, row, 10)
    assert not plan_list_import(app, build_list_import(meal, CHEQUES, "Luc Roy;3;30;chèque")).ticked


def test_cheque_waits_whole_until_its_payer_is_chosen(app: Application, meal: int) -> None:
    command = build_list_import(meal, CHEQUES, "Julien Marchand;3;30;chèque")
    plan = app.tickets.import_participants(command).plan
    assert list_payments(app, meal) == []
    assert sum(left.amount or 0 for left in plan.left_out) == 30

    app.tickets.import_participants(replace(command, answers=command.answers.with_choice(plan.steps[0], 1)))
    assert [amount for _payer, amount in list_payments(app, meal)] == [30]


def test_known_person_pays_for_her_guest(app: Application, meal: int) -> None:
    import_rows(app, meal, CHEQUES, "Hélène Lefèvre;2;20;chèque")
    assert [(payer.title(), amount) for payer, amount in list_payments(app, meal)] == [("Hélène Lefèvre", 20)]


@pytest.mark.parametrize("title", ["Accompagné de", "Accompagné(e) par", "Accompagnants", "Nom de l'accompagnant"])
def test_named_companions_have_places(app: Application, meal: int, title: str) -> None:
    rows = ("Luc Roy;Marie Roy", "Zoé Vignol;sa soeur", "Paul Petit;", "Denis Rey;Anne et Léo Rey", "Eva Simon;non")
    for _time in range(2):
        import_rows(app, meal, f"Nom;{title}", *rows)
        assert len(app.events.registrations(meal)) == 9
    assert registrations_by_name(app, meal)["Accompagnant de Luc Roy"].note == "Marie Roy"


@pytest.mark.parametrize(
    "rows",
    [
        ("Nom;Accompagné de", "Luc Roy;Marie Roy", "Marie Roy;Luc Roy"),
        ("Nom;Accompagné de;Nombre de places", "Luc Roy;Marie Roy;2"),
        ("Nom;Nombre d'accompagnants;Nom de l'accompagnant", "Luc Roy;1;Marie Roy"),
    ],
)
def test_named_companion_who_is_counted_elsewhere_has_one_place(
    app: Application, meal: int, rows: tuple[str, ...]
) -> None:
    import_rows(app, meal, *rows)
    assert len(app.events.registrations(meal)) == 2


def test_companions_who_cannot_be_counted_are_asked_about(app: Application, meal: int) -> None:
    command = build_list_import(meal, "Nom;Accompagné de", "Luc Roy;ses enfants", "Zoé Vignol;Paul Vignol")
    assert [question.value for question in app.tickets.understand_participants(command).open_values] == ["ses enfants"]


def test_column_of_spouses_is_to_be_checked(app: Application, meal: int) -> None:
    layout = app.tickets.understand_participants(build_list_import(meal, "Nom;Conjoint", "Luc Roy;Marie Roy")).layout
    assert layout is not None
    assert layout.doubtful == (1,)


@pytest.mark.parametrize(
    ("header", "paying", "owing", "amount"),
    [
        ("Payé le", "02/09/2026", "", PRICE),
        ("Payé le", "46267", "non", PRICE),
        ("Payé", "02/09/2026", "non", PRICE),
        ("Montant payé;Date du règlement", "4;02/09/2026", ";", 4),
        ("Payé;Date du versement", "oui;2 sept. 2026", "non;03/09/2026", PRICE),
    ],
)
def test_column_of_payment_dates_dates_the_payments(
    app: Application, meal: int, header: str, paying: str, owing: str, amount: Decimal
) -> None:
    import_rows(app, meal, f"Nom;{header}", f"Luc Roy;{paying}", f"Zoé Vignol;{owing}")
    payments = [(row.name, paid.amount, paid.on) for row in app.events.registrations(meal) for paid in row.payments]
    assert payments == [("Luc Roy", amount, date(2026, 9, 2))]


@pytest.mark.parametrize(("amount", "day"), [("10", "19/06/2027"), ("", "03/09/2026")])
def test_payment_date_to_come_or_without_its_amount_is_asked_about(
    app: Application, meal: int, amount: str, day: str
) -> None:
    command = build_list_import(meal, "Nom;Montant payé;Payé le", "Luc Roy;10;02/09/2026", f"Zoé Vignol;{amount};{day}")
    assert [question.value for question in app.tickets.understand_participants(command).open_values] == [day]
