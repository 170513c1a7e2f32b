"""Test that the same places and payments give the same accounts, typed in the forms or written in any list."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal
from random import Random
from typing import NamedTuple

import pytest

from secretariat.application import Application
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.commands.tickets import EditRegistration
from secretariat.features.events.rules.participant_import.participant_line import format_companion_name
from tests.helpers.services.event_tickets import again, pay
from tests.helpers.services.events import draft
from tests.helpers.services.tickets_sample import build_list_import, prepare_workshop, registrations_by_name

pytestmark = pytest.mark.quick

RATE = Decimal("12.50")
NAMES = ("Hélène Lefèvre", "Noé Garnier", "Zoé Berthier", "Luc Roy", "Inès Quillon")
METHODS = {"cash": "Espèces", "cheque": "Chèque", "transfer": "Virement"}


class Booking(NamedTuple):
    name: str
    adults: int
    children: int
    price: Decimal  # of each place
    paid: Decimal
    method: str

    @property
    def places(self) -> int:
        return self.adults + self.children


class ListColumn(NamedTuple):
    title: str
    cells: list[str]
    meaning: str = ""  # what she answers if she is asked


def draw_bookings(random: Random) -> list[Booking]:
    prices = random.choice([[RATE], [RATE, Decimal(10), Decimal(15)]])
    parts_paid = random.choice([(0, 2), (0, 1, 2)])
    bookings = []
    for name in random.sample(NAMES, 3):
        booking = Booking(name, random.randint(1, 2), random.randint(0, 1), random.choice(prices), Decimal(0), "")
        paid = booking.price * booking.places * random.choice(parts_paid) / 2
        bookings.append(booking._replace(paid=paid, method=random.choice(list(METHODS))))
    return bookings


def draw_columns(random: Random, bookings: list[Booking]) -> list[ListColumn]:
    """Write bookings in one of the ways in which a secretary would."""
    money_format = random.choice(["{:.2f}", "{:.2f} €", "{:g}"])

    def counts(titles: str, meaning: str, values: list[int]) -> ListColumn:
        return ListColumn(random.choice(titles.split("|")), list(map(str, values)), meaning)

    def sums(titles: str, meaning: str, values: list[Decimal]) -> ListColumn:
        cells = [money_format.format(float(value)).replace(".", ",") for value in values]
        return ListColumn(random.choice(titles.split("|")), cells, meaning)

    names, adults, children, prices, paid, methods = map(list, zip(*bookings, strict=True))
    places = [booking.places for booking in bookings]
    totals = [booking.price * booking.places for booking in bookings]
    people = [
        [ListColumn("Nom", names)],
        [ListColumn(title, [name.split()[rank] for name in names]) for rank, title in enumerate(("Prénom", "Nom"))],
    ]
    sizes = [
        [counts("Nombre de places|Nbre de personnes|Qté|Couverts|Total", "quantity", places)],
        [counts("Adultes|Grands", "quantity", adults), counts("Enfants|Moins de 12 ans", "quantity", children)],
        [counts("Accompagnants|En plus", "companions", [count - 1 for count in places])],
    ]
    costs = [[sums("Montant|À payer|Prix|Dû|Somme", "total", totals)], [sums("Prix|PU|Tarif", "amount", prices)]]
    if set(prices) == {RATE}:
        costs.append([])

    left = [total - received for total, received in zip(totals, paid, strict=True)]
    payments = [[sums("Payé|Versé|Montant reçu|Acompte", "paid", paid)], [sums("Reste dû|Solde", "balance", left)]]
    if not any(paid) or not any(left):  # a column of zeros under an unknown title says nothing
        payments = [[sums("Payé", "paid", paid)]]
    if all(0 in pair for pair in zip(paid, left, strict=True)):
        payments.append([ListColumn(random.choice(["Payé", "Réglé"]), ["oui" if sum_ else "non" for sum_ in paid])])

    others = [[], [counts("Âge", "skip", [41, 9, 63])], [counts("Lots gagnés", "skip", [2, 1, 2])]]
    columns = [column for ways in (people, sizes, costs, payments, others) for column in random.choice(ways)]
    columns.append(ListColumn("Mode de paiement", [METHODS[method] for method in methods]))
    return random.sample(columns, len(columns))


def type_in_forms(app: Application, event_id: int, bookings: list[Booking]) -> None:
    for booking in bookings:
        to_share = booking.paid
        for rank in range(booking.places):
            name = format_companion_name(booking.name, rank) if rank else booking.name
            app.events.register(RegisterParticipant(event_id=event_id, name=name))
            row = registrations_by_name(app, event_id)[name]
            if booking.price != RATE:
                edit = EditRegistration(registration_id=row.id, version=row.version, name=name, price=booking.price)
                app.tickets.edit_registration(edit)
            if share := min(to_share, booking.price):
                pay(app, again(app, row), share, booking.method, is_another=True)
                to_share -= share


def read_accounts(app: Application, event_id: int) -> dict[str, object]:
    return {
        name: (row.state, row.price, row.left, [(paid.amount, paid.on, paid.method) for paid in row.payments])
        for name, row in registrations_by_name(app, event_id).items()
    }


@pytest.mark.parametrize("seed", range(6))
def test_list_answered_truthfully_gives_the_accounts_of_the_forms(app: Application, seed: int) -> None:
    random = Random(seed)
    prepare_workshop(app)
    meal = draft("Repas", date(2027, 6, 20), member_price=RATE, guest_price=RATE)
    bookings = draw_bookings(random)
    typed_id = app.events.create_event(meal)
    type_in_forms(app, typed_id, bookings)

    meanings_by_header: dict[str, list[str]] = {}
    for _list in range(4):
        columns = draw_columns(random, random.sample(bookings, len(bookings)))
        lines = [";".join(cells) for cells in zip(*((column.title, *column.cells) for column in columns), strict=True)]
        meanings = [column.meaning for column in columns]
        if meanings_by_header.setdefault(lines[0], meanings) != meanings:
            continue  # the same titles keep their meaning

        command = answered = build_list_import(app.events.create_event(meal), *lines)
        while asked := [column for column in app.tickets.understand_participants(answered).figures if column.is_open]:
            position = asked[0].position
            answered = replace(answered, columns={**answered.columns, position: meanings[position]})
        app.tickets.import_participants(answered)
        assert read_accounts(app, command.event_id) == read_accounts(app, typed_id), lines

        repeated = app.tickets.understand_participants(command)
        assert not any(column.is_open for column in repeated.figures), lines
        assert (repeated.open_values, repeated.plan.ticked, repeated.plan.is_partial) == ([], (), False), lines
