"""The money of a place is in the accounts once, by its line of the bank, or is told as missing from them."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.bank.commands import MatchLine
from secretariat.bank.phrases import shares_text
from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.bank.rules.known import Deposit, Known, Lesson, Movement, Ticket
from secretariat.bank.rules.matching import propose
from secretariat.bank.rules.proposals import classed, is_guess
from secretariat.books.rows import Lack
from secretariat.books.rules.chart import Account
from secretariat.dues.rules import PaymentMethod
from secretariat.events.rows import RegistrationRow
from tests.services.bank_sample import arrive, take
from tests.services.test_books import YEAR, cheque, lacking
from tests.services.test_event_places import again, listed, pay

DAY = date(2027, 5, 20)
Guests = tuple[RegistrationRow, ...]


@pytest.fixture
def guests(app: Application) -> Guests:
    """Luc and Zoé, who each owe 90."""
    return app.events.registrations(listed(app, "Luc Roy\nZoé Lenoir")[0])


def stands(app: Application, guests: Guests) -> tuple[object, ...]:
    """What the places received, what the accounts hold of it, and what they say is missing."""
    held = -sum(entry.on_account(Account.EVENTS) for entry in app.books.accounts(YEAR).entries)
    return sum(again(app, row).paid for row in guests), held, lacking(app).get(Lack.PLACES, (0, 0))[1]


@pytest.mark.parametrize(
    ("method", "text"), [("cheque", "REMISE CHEQUES 12"), ("cash", "REMISE ESPECES"), ("card", "REMISE CB 2005")]
)
def test_what_was_paid_at_the_door_is_found_in_its_deposit(
    app: Application, guests: Guests, method: str, text: str
) -> None:
    for row in guests:
        pay(app, row, 90, method, paid_on=DAY)
    line, _same = arrive(app, f"24/05/2027;{text};;180,00", f"25/05/2027;{text};;180,00")
    assert (stands(app, guests), line.is_certain, is_guess(line.proposals)) == ((180, 0, 180), False, False)
    assert shares_text(line.proposals[0].shares) == "Atelier Facture électronique · Événement"
    take(app, line)
    assert stands(app, guests) == (180, 180, 0)
    assert not any(each.shares[0].registration_id for each in app.bank.waiting()[0].proposals)
    app.bank.unmatch(line.id)
    assert stands(app, guests) == (180, 0, 180)


def test_change_given_back_at_the_door_is_in_no_deposit(app: Application, guests: Guests) -> None:
    pay(app, guests[0], 100)
    pay(app, guests[0], 10, is_refund=True)
    take(app, *arrive(app, "01/06/2027;VERSEMENT ESPECES;;90,00"))
    assert stands(app, guests) == (90, 90, 0)


def test_a_cheque_that_is_noted_after_its_line_counts_once(app: Application, guests: Guests) -> None:
    take(app, *arrive(app, f"24/05/2027;REMISE CHEQUE {guests[0].name};;90,00"))
    pay(app, guests[0], 90, "cheque")
    assert stands(app, guests) == (90, 90, 0)


def test_no_transfer_hides_cash_that_is_in_no_account(app: Application, guests: Guests) -> None:
    pay(app, guests[0], 90)
    place, stand = arrive(app, f"24/05/2027;VIR {guests[1].name};;90,00", "25/05/2027;VIR MAIRIE;;500,00")
    take(app, place)
    app.bank.match([MatchLine(line_id=stand.id, shares=(classed(Decimal(500), Heading.EVENT),))])
    assert stands(app, guests) == (180, 590, 90)


@pytest.mark.parametrize("is_noted", [True, False])
def test_a_refund_leaves_the_place_and_the_income_once(app: Application, guests: Guests, is_noted: bool) -> None:
    row = pay(app, guests[0], 90, "transfer")
    app.events.cancel_registration(row.id)
    take(app, *arrive(app, f"24/05/2027;VIR {row.name};;90,00"))
    if is_noted:
        pay(app, row, 90, "transfer", is_refund=True)
    take(app, *arrive(app, f"28/05/2027;VIR EMIS {row.name};90,00;"))
    assert (stands(app, guests), again(app, row).left) == ((0, 0, 0), 0)


def test_a_place_whose_cheque_comes_back_is_owed_again(app: Application, guests: Guests) -> None:
    row = pay(app, guests[0], 90, "cheque", paid_on=DAY)
    take(app, *arrive(app, "24/05/2027;REMISE CHEQUES;;90,00"))
    take(app, *arrive(app, "28/05/2027;CHEQUE IMPAYE;90,00;"))
    assert (stands(app, guests), again(app, row).left) == ((0, 0, 0), 90)
    pay(app, row, 90, "cheque")
    assert stands(app, guests) == (90, 0, 90)


def test_one_deposit_of_dues_and_places_is_at_the_bank_once(app: Application, guests: Guests) -> None:
    pay(app, guests[0], 90, "cheque")
    app.dues.make_slip((cheque(app, app.dues.debts()[0].party_id, 100),))
    take(app, *arrive(app, "01/06/2027;REMISE CHEQUES;;190,00"))
    banked = sum(each.on_account(Account.BANK) for each in app.books.accounts(YEAR).entries if each.on == app.today)
    assert (stands(app, guests), banked, lacking(app).keys() & {Lack.APART, Lack.SLIPS}) == ((90, 90, 0), 190, set())


def test_cheques_for_places_are_found_beside_a_slip_and_before_a_habit() -> None:
    line = Movement(1, DAY, Decimal(390), "REMISE CHEQUES AGENCE NIORT")
    cheque = Ticket("", Decimal(90), "Atelier", ((7, Decimal(90)),), means=PaymentMethod.CHEQUE, since=DAY)
    known = Known(
        slips=[Deposit(1, "REM-2027-0001", DAY, Decimal(300), 1)],
        tickets=[cheque],
        lessons=[Lesson(line, heading=Heading.EVENT, label="Gala")],
    )
    shares = [(each.kind, each.amount, each.registration_id) for each in propose([line], known)[1][0].shares]
    assert shares == [(MatchKind.SLIP, 300, None), (MatchKind.CLASSED, 90, 7)]
