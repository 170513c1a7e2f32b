"""Test that the refunds entered by hand meet their bank line, and are not counted twice."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import DuplicatePaymentError
from secretariat.db.change_feed import Changes
from secretariat.features.bank.rows import ReconciliationLineRow
from secretariat.features.bank.rules.proposals import needs_explicit_choice
from secretariat.features.bank.service import BankService
from secretariat.features.bank.text.matches import format_match_confirmation
from secretariat.features.dues.commands import RecordPayment, RefundCredit
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from tests.helpers.families import add_person
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.services.bank_sample import accept_first_proposals, class_line, import_bank_lines

NOVEMBER_15 = date(2027, 11, 15)
FAMILY_LINE = "15/11/2027;VIR EMIS MARTIN CLAIRE REMB REDUCTION FAMILLE;20,00;"


@pytest.fixture(autouse=True)
def club(app: Application) -> RenewingClub:
    club = RenewingClub(app)
    club.go_to(date(2028, 10, 10))
    app.association.set_feature_enabled("bank", True)
    return club


def pay_with_credit(app: Application, party_id: int, day: date) -> int:
    """Record a payment in cash that leaves a credit, whatever the member owes."""
    command = RecordPayment(
        party_id=party_id, paid_on=day, amount=Decimal(100), method=PaymentMethod.CASH, keep_credit=True
    )
    return app.dues.record_payment(command)


def refund_ten_euros(app: Application, party_id: int) -> None:
    payment_id = pay_with_credit(app, party_id, date(2027, 10, 1))
    payment = next(payment for payment in app.dues.payments() if payment.id == payment_id)
    app.dues.refund_credit(
        RefundCredit(id=payment.id, version=payment.version, amount=Decimal(10), refunded_on=NOVEMBER_15)
    )


def add_refunded_member(app: Application, name: str) -> int:
    party_id = add_person(app, name)
    refund_ten_euros(app, party_id)
    return party_id


def list_refunded_names(row: ReconciliationLineRow) -> list[list[str]]:
    """List the names on the recorded refunds of each proposal that has some."""
    names = [[share.name for share in proposal.shares if share.transaction_id] for proposal in row.proposals]
    return [group for group in names if group]


def test_a_transfer_is_matched_with_the_refunds_of_the_family_that_it_names(app: Application) -> None:
    add_refunded_member(app, "Denis Roux")
    add_refunded_member(app, "Claire Martin")
    add_refunded_member(app, "Paul Martin")

    (row,) = import_bank_lines(app, FAMILY_LINE)
    assert list_refunded_names(row) == [["Claire Martin", "Paul Martin"]]
    assert not needs_explicit_choice(row.proposals)

    accept_first_proposals(app, row)
    assert "Claire Martin et Paul Martin" in format_match_confirmation(row.line, row.proposals[0].shares, "EUR")
    assert not app.service(BankService).unmatched_lines()


def test_a_transfer_that_names_nobody_is_offered_all_the_refunds_of_a_day(app: Application) -> None:
    add_refunded_member(app, "Denis Roux")
    add_refunded_member(app, "Claire Martin")

    (row,) = import_bank_lines(app, "17/11/2027;VIR EMIS;20,00;")

    assert list_refunded_names(row) == [["Denis Roux", "Claire Martin"]]
    assert needs_explicit_choice(row.proposals)


def test_searching_a_member_finds_her_refund_with_that_of_her_family(app: Application) -> None:
    add_refunded_member(app, "Claire Martin")
    paul_id = add_refunded_member(app, "Paul Martin")
    (row,) = import_bank_lines(app, FAMILY_LINE)

    first, *_others = app.service(BankService).proposals_for(row.id, paul_id)

    assert [share.name for share in first.shares] == ["Claire Martin", "Paul Martin"]


@pytest.mark.parametrize("line", [FAMILY_LINE, "15/11/2027;VIR CLAIRE MARTIN;25,00;", "16/11/2027;VIR EMIS;10,00;"])
def test_classing_a_line_asks_if_it_may_hold_a_recorded_refund(app: Application, line: str) -> None:
    add_refunded_member(app, "Claire Martin")
    add_refunded_member(app, "Paul Martin")
    (row,) = import_bank_lines(app, line)

    with pytest.raises(DuplicatePaymentError):
        class_line(app, row, CategoryKey.OTHER_EXPENSES)


def test_classing_an_unrelated_expense_asks_nothing_about_refunds(app: Application) -> None:
    add_refunded_member(app, "Claire Martin")
    (row,) = import_bank_lines(app, "15/11/2027;PRLV MAIF;130,00;")

    class_line(app, row, CategoryKey.OTHER_EXPENSES)

    assert not app.service(BankService).unmatched_lines()


def test_deleting_a_refund_says_that_the_member_has_the_credit_again(app: Application) -> None:
    add_refunded_member(app, "Paul Martin")
    (row,) = import_bank_lines(app, "15/11/2027;VIR PAUL MARTIN;10,00;")
    published: list[Changes] = []
    app.store.changes.subscribe(published.append)

    app.ledger.delete_transactions([row.proposals[0].shares[0].transaction_id])

    (notice,) = published[-1].notices
    assert notice.startswith("Paul Martin a de nouveau une avance de 10,00")


def test_recorded_refunds_can_be_chosen_when_a_line_is_split(app: Application) -> None:
    add_refunded_member(app, "Claire Martin")
    add_refunded_member(app, "Denis Roux")
    import_bank_lines(app, "15/11/2027;VIR EMIS;55,00;")

    records = app.service(BankService).detail().choices.records

    refunds = [(share.name, share.amount, day) for share, day in records if share.amount < 0]
    assert refunds == [("Claire Martin", -10, NOVEMBER_15), ("Denis Roux", -10, NOVEMBER_15)]


def test_an_old_refund_is_proposed_for_a_line_that_names_its_member(app: Application) -> None:
    add_refunded_member(app, "Ines Morel")

    (row,) = import_bank_lines(app, "07/10/2028;VIR EMIS INES MOREL REMB;10,00;")

    assert list_refunded_names(row) == [["Ines Morel"]]
