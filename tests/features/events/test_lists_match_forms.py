"""Test that the same places and payments give the same accounts, typed in the forms or written in any list."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from datetime import date
from decimal import Decimal
from random import Random
from typing import NamedTuple

import pytest

from secretariat.application import Application
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.commands.tickets import EditRegistration, SetTicketTypes
from secretariat.features.events.rules.participant_import.participant_line import (
    format_companion_name,
    parse_companion_host,
)
from secretariat.features.events.rules.tickets import TicketChoice
from tests.helpers.services.event_tickets import again, pay
from tests.helpers.services.events import draft
from tests.helpers.services.tickets_sample import build_list_import, prepare_workshop, registrations_by_name

pytestmark = pytest.mark.quick

RATE = Decimal("12.50")
CHILD_RATE = Decimal(6)
NAMES = ("Hélène Lefèvre", "Noé Garnier", "Zoé Berthier", "Luc Roy", "Inès Quillon")
CHILD_TITLES = "Enfants|Enfants (-12 ans)|Nb enf.|Petits"
METHODS = {"cash": "Espèces", "cheque": "Chèque", "transfer": "Virement"}


class Booking(NamedTuple):
    name: str
    adults: int
    children: int
    price: Decimal  # of an adult's place
    child_price: Decimal
    payments: dict[str, Decimal]  # by method

    @property
    def prices(self) -> list[Decimal]:
        return [self.price] * self.adults + [self.child_price] * self.children


class ListColumn(NamedTuple):
    title: str
    cells: list[str]
    meaning: str = ""  # what she answers if she is asked


def draw_bookings(random: Random, *, has_child_rate: bool, mixes_means: bool) -> list[Booking]:
    prices = [RATE] if has_child_rate else random.choice([[RATE], [RATE, Decimal(10), Decimal(15)]])
    parts_paid = random.choice([(0, 2), (0, 1, 2)])
    bookings = []
    for name in random.sample(NAMES, 3):
        price = random.choice(prices)
        children = random.randint(0 if bookings else 1, 2)
        booking = Booking(name, random.randint(1, 2), children, price, CHILD_RATE if has_child_rate else price, {})
        paid = sum(booking.prices) * (random.choice(parts_paid) if bookings else 2) / Decimal(2)
        methods = random.sample(list(METHODS), 2)
        if paid and mixes_means:
            booking.payments.update({methods[0]: paid - 5, methods[1]: Decimal(5)})
        elif paid:
            booking.payments[methods[0]] = paid
        bookings.append(booking)
    return bookings


def draw_columns(random: Random, bookings: list[Booking], *, has_child_type: bool) -> list[ListColumn]:
    """Write bookings in one of the ways in which a secretary would."""
    money_format = random.choice(["{:.2f}", "{:.2f} €", "{:g}"])

    def counts(titles: str, meaning: str, values: list[int]) -> ListColumn:
        return ListColumn(random.choice(titles.split("|")), list(map(str, values)), meaning)

    def sums(titles: str, meaning: str, values: list[Decimal]) -> ListColumn:
        cells = [money_format.format(float(value)).replace(".", ",") for value in values]
        return ListColumn(random.choice(titles.split("|")), cells, meaning)

    names, adults, children, prices, child_prices, paid_by_method = map(list, zip(*bookings, strict=True))
    places = [len(booking.prices) for booking in bookings]
    totals = [sum(booking.prices, Decimal(0)) for booking in bookings]
    paid = [sum(amounts.values(), Decimal(0)) for amounts in paid_by_method]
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
    if has_child_type:
        sizes = [
            [counts("Adultes|Grands|Nb ad.", "quantity:", adults), counts(CHILD_TITLES, "quantity:Enfant", children)]
        ]
        costs = [costs[0], []]
    elif child_prices != prices:  # only the total tells what a child pays
        sizes = [[counts("Adultes|Nb ad.", "quantity", adults), counts(CHILD_TITLES, "quantity", children)]]
        costs = [costs[0]]

    left = [total - received for total, received in zip(totals, paid, strict=True)]
    payments = [[sums("Payé|Versé|Montant reçu|Acompte", "paid", paid)], [sums("Reste dû|Solde", "balance", left)]]
    if not any(paid) or not any(left):  # a column of zeros under an unknown title says nothing
        payments = [[sums("Payé", "paid", paid)]]
    if all(0 in pair for pair in zip(paid, left, strict=True)):
        payments.append([ListColumn(random.choice(["Payé", "Réglé"]), ["oui" if sum_ else "non" for sum_ in paid])])

    methods = [" ".join(METHODS[method] for method in amounts) for amounts in paid_by_method]
    payments = [[*columns, ListColumn("Mode de paiement", methods)] for columns in payments]
    if any(len(amounts) > 1 for amounts in paid_by_method):
        payments = []
    payments.append(
        [
            sums(title, "paid", [amounts.get(method, Decimal(0)) for amounts in paid_by_method])
            for method, title in METHODS.items()
            if any(method in amounts for amounts in paid_by_method)
        ]
    )

    others = [[], [counts("Âge", "skip", [41, 9, 63])], [counts("Lots gagnés", "skip", [2, 1, 2])]]
    person, size, cost, payment, other = map(random.choice, (people, sizes, costs, payments, others))
    if len(size) > 1 and set(prices) != {RATE}:  # beside a total, adults would be at the event's price
        cost = costs[1]
    columns = [*person, *size, *cost, *payment, *other]
    return random.sample(columns, len(columns))


def type_in_forms(app: Application, event_id: int, bookings: list[Booking]) -> None:
    for booking in bookings:
        to_share = dict(booking.payments)
        for rank, price in enumerate(booking.prices):
            name = format_companion_name(booking.name, rank) if rank else booking.name
            app.events.register(RegisterParticipant(event_id=event_id, name=name))
            row = registrations_by_name(app, event_id)[name]
            if price != RATE:
                edit = EditRegistration(registration_id=row.id, version=row.version, name=name, price=price)
                app.tickets.edit_registration(edit)
            for method in to_share:
                if share := min(to_share[method], again(app, row).left):
                    pay(app, again(app, row), share, method, is_another=True)
                    to_share[method] -= share


def read_accounts(app: Application, event_id: int) -> dict[object, object]:
    """Return each place's debt, and what each family paid. Which of its places a cheque pays is nobody's concern."""
    accounts: dict[object, object] = {}
    received: Counter[object] = Counter()
    for name, row in registrations_by_name(app, event_id).items():
        accounts[name] = (row.state, row.price, row.left)
        for paid in row.payments:
            received[parse_companion_host(name) or name, paid.on, paid.method] += int(paid.amount * 100)
    return accounts | received


@pytest.mark.parametrize("seed", range(6))
def test_list_answered_truthfully_gives_the_accounts_of_the_forms(app: Application, seed: int) -> None:
    random = Random(seed)
    prepare_workshop(app)
    has_child_type = seed % 3 == 2
    bookings = draw_bookings(random, has_child_rate=seed % 3 > 0, mixes_means=seed % 2 > 0)

    def create_meal() -> int:
        event_id = app.events.create_event(draft("Repas", date(2027, 6, 20), member_price=RATE, guest_price=RATE))
        if has_child_type:
            types = (TicketChoice("Enfant", CHILD_RATE, is_ticket_type=True),)
            app.tickets.set_ticket_types(
                SetTicketTypes(event_id=event_id, ticket_choices=types, late_pay_as_guests=False)
            )
        return event_id

    typed_id = create_meal()
    type_in_forms(app, typed_id, bookings)

    meanings_by_header: dict[str, list[str]] = {}
    for _list in range(4):
        columns = draw_columns(random, random.sample(bookings, len(bookings)), has_child_type=has_child_type)
        lines = [";".join(cells) for cells in zip(*((column.title, *column.cells) for column in columns), strict=True)]
        meanings = [column.meaning for column in columns]
        if meanings_by_header.setdefault(lines[0], meanings) != meanings:
            continue  # the same titles keep their meaning

        command = answered = build_list_import(create_meal(), *lines)
        while asked := [column for column in app.tickets.understand_participants(answered).figures if column.is_open]:
            position = asked[0].position
            answered = replace(answered, columns={**answered.columns, position: meanings[position]})
        app.tickets.import_participants(answered)
        assert read_accounts(app, command.event_id) == read_accounts(app, typed_id), lines

        repeated = app.tickets.understand_participants(command)
        assert not any(column.is_open for column in repeated.figures), lines
        assert (repeated.open_values, repeated.plan.ticked, repeated.plan.is_partial) == ([], (), False), lines
