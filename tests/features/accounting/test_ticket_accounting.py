"""The money of a place is in the accounts once, by its line of the bank, or is told as missing from them."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.accounting.rows import ClosingIssueKind
from secretariat.features.accounting.rules.bank_lines import BankCategory, MatchKind
from secretariat.features.accounting.rules.chart_of_accounts import LedgerAccount
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.rules.matching_engine import propose_matches
from secretariat.features.bank.rules.matching_types import (
    BankMovement,
    ExpectedTicketPayment,
    MatchingContext,
    PastMatch,
    UnmatchedDeposit,
    build_category_share,
    needs_explicit_choice,
)
from secretariat.features.bank.service import BankService
from secretariat.features.bank.text import format_shares_summary
from secretariat.features.events.rows import RegistrationRow
from secretariat.features.finance.rules import PaymentMethod
from tests.helpers.services.accounting import YEAR, cheque, lacking
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines
from tests.helpers.services.event_tickets import again, listed, pay

DAY = date(2027, 5, 20)
Guests = tuple[RegistrationRow, ...]


@pytest.fixture
def guests(app: Application) -> Guests:
    """Luc and Zoé, who each owe 90."""
    return app.events.registrations(listed(app, "Luc Roy\nZoé Lenoir")[0])


def stands(app: Application, guests: Guests) -> tuple[object, ...]:
    """Return the ticket amounts paid, booked and reported missing."""
    held = -sum(entry.net_amount(LedgerAccount.EVENTS) for entry in app.accounting.accounts(YEAR).entries)
    return sum(again(app, row).paid for row in guests), held, lacking(app).get(ClosingIssueKind.PLACES, (0, 0))[1]


@pytest.mark.parametrize(
    ("method", "text"), [("cheque", "REMISE CHEQUES 12"), ("cash", "REMISE ESPECES"), ("card", "REMISE CB 2005")]
)
def test_what_was_paid_at_the_door_is_found_in_its_deposit(
    app: Application, guests: Guests, method: str, text: str
) -> None:
    for row in guests:
        pay(app, row, 90, method, paid_on=DAY)
    line, _same = import_bank_lines(app, f"24/05/2027;{text};;180,00", f"25/05/2027;{text};;180,00")
    assert (stands(app, guests), line.is_certain, needs_explicit_choice(line.proposals)) == (
        (180, 0, 180),
        False,
        False,
    )
    assert format_shares_summary(line.proposals[0].shares) == "Atelier Facture électronique · Événement"
    accept_first_proposals(app, line)
    assert stands(app, guests) == (180, 180, 0)
    assert not any(
        proposal.shares[0].registration_id for proposal in app.service(BankService).unmatched_lines()[0].proposals
    )
    app.service(BankService).unmatch(line.id)
    assert stands(app, guests) == (180, 0, 180)


def test_change_given_back_at_the_door_is_in_no_deposit(app: Application, guests: Guests) -> None:
    pay(app, guests[0], 100)
    pay(app, guests[0], 10, is_refund=True)
    accept_first_proposals(app, *import_bank_lines(app, "01/06/2027;VERSEMENT ESPECES;;90,00"))
    assert stands(app, guests) == (90, 90, 0)


def test_a_cheque_that_is_noted_after_its_line_counts_once(app: Application, guests: Guests) -> None:
    accept_first_proposals(app, *import_bank_lines(app, f"24/05/2027;REMISE CHEQUE {guests[0].name};;90,00"))
    pay(app, guests[0], 90, "cheque")
    assert stands(app, guests) == (90, 90, 0)


def test_no_transfer_hides_cash_that_is_in_no_account(app: Application, guests: Guests) -> None:
    pay(app, guests[0], 90)
    ticket_line, stand = import_bank_lines(
        app, f"24/05/2027;VIR {guests[1].name};;90,00", "25/05/2027;VIR MAIRIE;;500,00"
    )
    accept_first_proposals(app, ticket_line)
    app.service(BankService).match(
        [MatchLine(line_id=stand.id, shares=(build_category_share(Decimal(500), BankCategory.EVENT),))]
    )
    assert stands(app, guests) == (180, 590, 90)


@pytest.mark.parametrize("is_noted", [True, False])
def test_a_refund_leaves_the_place_and_the_income_once(app: Application, guests: Guests, is_noted: bool) -> None:
    row = pay(app, guests[0], 90, "transfer")
    app.events.cancel_registration(row.id)
    accept_first_proposals(app, *import_bank_lines(app, f"24/05/2027;VIR {row.name};;90,00"))
    if is_noted:
        pay(app, row, 90, "transfer", is_refund=True)
    accept_first_proposals(app, *import_bank_lines(app, f"28/05/2027;VIR EMIS {row.name};90,00;"))
    assert (stands(app, guests), again(app, row).left) == ((0, 0, 0), 0)


def test_a_place_whose_cheque_comes_back_is_owed_again(app: Application, guests: Guests) -> None:
    row = pay(app, guests[0], 90, "cheque", paid_on=DAY)
    accept_first_proposals(app, *import_bank_lines(app, "24/05/2027;REMISE CHEQUES;;90,00"))
    accept_first_proposals(app, *import_bank_lines(app, "28/05/2027;CHEQUE IMPAYE;90,00;"))
    assert (stands(app, guests), again(app, row).left) == ((0, 0, 0), 90)
    pay(app, row, 90, "cheque")
    assert stands(app, guests) == (90, 0, 90)


def test_one_deposit_of_dues_and_places_is_at_the_bank_once(app: Application, guests: Guests) -> None:
    pay(app, guests[0], 90, "cheque")
    app.dues.create_deposit_slip((cheque(app, app.dues.debts()[0].party_id, 100),))
    accept_first_proposals(app, *import_bank_lines(app, "01/06/2027;REMISE CHEQUES;;190,00"))
    banked = sum(
        entry.net_amount(LedgerAccount.BANK) for entry in app.accounting.accounts(YEAR).entries if entry.on == app.today
    )
    assert (
        stands(app, guests),
        banked,
        lacking(app).keys() & {ClosingIssueKind.BANK_DIFFERENCE, ClosingIssueKind.SLIPS},
    ) == (
        (90, 90, 0),
        190,
        set(),
    )


def test_cheques_for_places_are_found_beside_a_deposit_slip_and_before_a_habit() -> None:
    line = BankMovement(1, DAY, Decimal(390), "REMISE CHEQUES AGENCE NIORT")
    cheque = ExpectedTicketPayment(
        "", Decimal(90), "Atelier", ((7, Decimal(90)),), means=PaymentMethod.CHEQUE, since=DAY
    )
    context = MatchingContext(
        deposit_slips=[UnmatchedDeposit(1, "REM-2027-0001", DAY, Decimal(300), 1)],
        tickets=[cheque],
        lessons=[PastMatch(line, heading=BankCategory.EVENT, label="Gala")],
    )
    shares = [
        (share.kind, share.amount, share.registration_id) for share in propose_matches([line], context)[1][0].shares
    ]
    assert shares == [(MatchKind.SLIP, 300, None), (MatchKind.CLASSED, 90, 7)]
