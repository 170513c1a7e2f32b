"""Test that a line records nothing again unasked, and pays a debt before it is an income."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import DuplicatePaymentError
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.rules.proposals import BankLineShare, MatchKind, needs_explicit_choice
from secretariat.features.bank.service import BankService
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from tests.helpers.club_year import record
from tests.helpers.services.bank_sample import accept_first_proposals, class_line, classed, import_bank_lines
from tests.helpers.services.instalment_cheques import InstalmentClub


@pytest.fixture(autouse=True)
def club(app: Application) -> InstalmentClub:
    return InstalmentClub(app)


@pytest.mark.parametrize("key", [CategoryKey.RENT, CategoryKey.OTHER_EXPENSES])
def test_a_debit_is_not_categorised_unasked_beside_the_same_expense(app: Application, key: CategoryKey) -> None:
    record(app, "-75", key, date(2027, 11, 21))
    (row,) = import_bank_lines(app, "23/11/2027;CB SALLE DES FETES;75,00;")
    with pytest.raises(DuplicatePaymentError, match="21/11/2027"):
        class_line(app, row, CategoryKey.RENT)


@pytest.mark.parametrize("key", [CategoryKey.EVENT_COSTS, CategoryKey.OTHER_EXPENSES])
def test_a_till_receipt_is_questioned_once_its_line_is_categorised(app: Application, key: CategoryKey) -> None:
    (row,) = import_bank_lines(app, "23/11/2027;CB SUPER U;111,36;")
    class_line(app, row, key)
    with pytest.raises(DuplicatePaymentError, match="23/11/2027"):
        record(app, "-111.36", CategoryKey.EVENT_COSTS, date(2027, 11, 21), description="Ticket de caisse")


def test_distinct_debits_of_one_amount_are_matched_together_unasked(app: Application) -> None:
    first, *others = import_bank_lines(app, *(f"2{day}/11/2027;CB MAGASIN {day};30,00;" for day in (1, 2, 3)))
    class_line(app, first, CategoryKey.RENT)
    keys = (CategoryKey.EVENT_COSTS, CategoryKey.OTHER_EXPENSES)
    commands = [
        MatchLine(line_id=row.id, shares=(classed(app, -30, key),)) for row, key in zip(others, keys, strict=True)
    ]

    assert not app.service(BankService).match_certain(commands)
    assert not app.service(BankService).unmatched_lines()


def test_a_typed_transfer_is_questioned_within_ten_days_of_its_line(app: Application, club: InstalmentClub) -> None:
    accept_first_proposals(app, *import_bank_lines(app, "23/11/2027;VIR ANNE ROYER;;20,00"))
    payment = RecordPayment(
        party_id=club.anne, paid_on=date(2027, 11, 13), amount=Decimal(20), method=PaymentMethod.TRANSFER
    )
    with pytest.raises(DuplicatePaymentError, match="23/11/2027"):
        app.dues.record_payment(payment)

    app.dues.record_payment(replace(payment, paid_on=date(2027, 11, 12)))


def test_a_credit_is_no_new_payment_unasked_beside_the_same_payment(app: Application, club: InstalmentClub) -> None:
    app.dues.record_payment(
        RecordPayment(party_id=club.anne, paid_on=date(2027, 11, 21), amount=Decimal(20), method=PaymentMethod.TRANSFER)
    )
    (row,) = import_bank_lines(app, "23/11/2027;VIR ANNE ROYER;;20,00")
    share = BankLineShare(MatchKind.PAYMENT, Decimal(20), club.anne)
    with pytest.raises(DuplicatePaymentError):
        app.service(BankService).match([MatchLine(line_id=row.id, shares=(share,))])


def test_lines_matched_together_leave_out_and_name_the_one_that_may_be_recorded(app: Application) -> None:
    record(app, "-75", CategoryKey.RENT, date(2027, 11, 21))
    rent, *fees = import_bank_lines(
        app, "23/11/2027;SALLE;75,00;", "24/11/2027;FRAIS A;3,00;", "25/11/2027;FRAIS B;3,00;"
    )
    commands = [MatchLine(line_id=rent.id, shares=(classed(app, -75, CategoryKey.RENT),))]
    commands += [MatchLine(line_id=row.id, shares=(classed(app, -3, CategoryKey.BANK_FEES),)) for row in fees]

    left_out = app.service(BankService).match_certain(commands)
    assert list(left_out) == [row.id for row in app.service(BankService).unmatched_lines()] == [rent.id]
    assert "21/11/2027" in left_out[rent.id]


@pytest.mark.parametrize("word", ["DON", "REPAS"])
def test_an_open_debt_of_the_amount_is_proposed_before_the_income_that_a_word_suggests(
    app: Application, word: str
) -> None:
    (row,) = import_bank_lines(app, f"23/11/2027;VIR ANNE ROYER {word};;40,00")
    assert [proposal.shares[0].kind for proposal in row.proposals] == [MatchKind.PAYMENT, MatchKind.CLASSED]
    assert needs_explicit_choice(row.proposals)
