"""Test refunds of credits, and cheques that bounce on or before the day of their slip."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import StaleRecordError, UserError, ValidationError
from secretariat.features.bank.rules.proposals import MatchKind
from secretariat.features.closing.rules.chart_of_accounts import LedgerAccount
from secretariat.features.closing.rules.errors import PeriodLockedError
from secretariat.features.dues.commands import (
    AllocatePaymentCredit,
    CancelPayment,
    CorrectPayment,
    RecordPayment,
)
from secretariat.features.dues.documents.letter_blocks import build_payments_table
from secretariat.features.ledger.rules.errors import PartlyRefundedError
from secretariat.features.ledger.rules.kinds import PaymentMethod, PaymentReversal
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.services.accounting_sample import YEAR, match_bank_line, pay, set_clock_date, statement
from tests.helpers.services.dues_sample import prepare_with_dues
from tests.helpers.services.refunds import APRIL, BANK, CASH, CHEQUES, MARCH, MAY, moves, prepare_overpayment, refund
from tests.helpers.tables import assert_undoable, dump_tables
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases


def test_a_partial_refund_of_a_credit_is_booked_on_its_date_and_changes_no_debt(app: Application) -> None:
    members = prepare_overpayment(app)
    days = (MARCH, APRIL, app.today)
    owed = [app.dues.debts(day) for day in days]

    assert_undoable(app, lambda: app.dues.refund_credit(refund(app, 200)))

    (row,) = app.dues.payments()
    assert (row.amount, row.received, row.credit) == (580, 380, 80)
    assert app.dues.payment_draft(members["Caillou"]).credit == 80
    assert [app.dues.debts(day) for day in days] == owed
    assert moves(app, BANK) == [(MARCH, 580), (APRIL, -200)]
    assert moves(app, LedgerAccount.ADVANCES) == [(MARCH, -280), (APRIL, 200)]
    assert sum(line.amount for line in app.closing.accounts(YEAR).payments) == 380

    receipt = build_payments_table([row], "EUR")
    refund_row = receipt.rows[1]
    assert refund_row[3] == "Remboursé"
    assert refund_row[4][1:7] == "200,00"  # between the sign and the currency
    assert receipt.total[4][:6] == "380,00"


def test_a_cash_refund_of_a_cheque_leaves_the_cash_box_and_does_not_change_the_slip(app: Application) -> None:
    prepare_overpayment(app, method=PaymentMethod.CHEQUE)
    app.dues.refund_credit(refund(app, 280, MARCH, method=PaymentMethod.CASH))
    app.dues.create_deposit_slip(app.dues.undeposited_cheques().ids)
    assert moves(app, CASH) == [(MARCH, -280)]
    assert moves(app, BANK) == [(app.today, 580)]
    assert moves(app, CHEQUES) == [(MARCH, 580), (app.today, -580)]


@pytest.mark.parametrize(
    ("amount", "on", "field"),
    [
        pytest.param(281, APRIL, "amount", id="above the credit"),
        pytest.param(0, APRIL, "amount", id="zero"),
        pytest.param("0.5", APRIL, "amount", id="fraction of a franc"),
        pytest.param(10, date(2027, 2, 28), "refunded_on", id="before the payment"),
        pytest.param(10, date(2028, 1, 1), "refunded_on", id="in the future"),
    ],
)
def test_an_invalid_refund_is_refused_on_its_field(app: Application, amount: object, on: date, field: str) -> None:
    prepare_overpayment(app, "XPF")
    before = dump_tables(app.store)
    with pytest.raises(ValidationError) as refused:
        app.dues.refund_credit(refund(app, amount, on))
    assert list(refused.value.errors) == [field]
    assert dump_tables(app.store) == before


def test_a_refund_is_recorded_once_and_blocks_changes_to_its_payment_until_withdrawn(app: Application) -> None:
    members = prepare_overpayment(app)
    command = refund(app, 100)
    refund_id = app.dues.refund_credit(command)
    with other_workstation(app) as other, pytest.raises(StaleRecordError):
        other.dues.refund_credit(command)

    (row,) = app.dues.payments()
    replacement = RecordPayment(party_id=members["Caillou"], paid_on=MARCH, amount=Decimal(300))
    for action in (
        lambda: app.dues.cancel_payment(CancelPayment(id=row.id, version=row.version, reason="Erreur")),
        lambda: app.dues.correct_payment(CorrectPayment(id=row.id, version=row.version, payment=replacement)),
        lambda: app.dues.withdraw_payment(row.id),
    ):
        with pytest.raises(PartlyRefundedError):
            action()

    # Once the refund is withdrawn, the whole credit can be allocated.
    app.dues.withdraw_refund(refund_id)
    assert moves(app, LedgerAccount.ADVANCES) == [(MARCH, -280)]
    (row,) = app.dues.payments()
    (due,) = app.dues.member_dues(members["Brume"])
    app.dues.allocate_payment_credit(
        AllocatePaymentCredit(id=row.id, version=row.version, allocation={due.id: Decimal(250)})
    )
    assert app.dues.payments()[0].credit == 30
    assert app.dues.member_dues(members["Brume"])[0].paid == 250


def test_dues_that_are_lowered_below_what_was_paid_leave_a_credit_to_refund(app: Application) -> None:
    member = prepare_with_dues(app)["Brume"]
    pay(app, member, 600, MARCH)
    (due,) = app.dues.member_dues(member)

    assert_undoable(app, lambda: set_due_amount(app, due, 450, "Départ", app.today))
    app.dues.refund_credit(refund(app, 150, app.today))
    assert app.dues.member_dues(member)[0].balance == 0
    assert app.dues.member_dues(member, MAY)[0].paid == 600
    assert moves(app, BANK) == [(MARCH, 600), (app.today, -150)]


def test_a_refund_matched_with_a_bank_line_cannot_be_withdrawn_or_undone(app: Application) -> None:
    prepare_overpayment(app)
    refund_id = app.dues.refund_credit(refund(app, 100))
    entry = app.history(limit=1)[0].id
    match_bank_line(app, statement(app, (APRIL, "VIR CAILLOU", -100)), MatchKind.CREDIT, transaction_id=refund_id)

    for refused in (lambda: app.dues.withdraw_refund(refund_id), lambda: app.undo(entry)):
        with pytest.raises(UserError):
            refused()
    assert moves(app, BANK) == [(MARCH, 580), (APRIL, -100)]


def test_a_locked_credit_can_be_refunded_after_the_lock_but_a_locked_refund_cannot_be_withdrawn(
    app: Application,
) -> None:
    prepare_overpayment(app)
    refund_id = app.dues.refund_credit(refund(app, 100))
    app.closing.lock(MAY)

    for refused in (lambda: app.dues.withdraw_refund(refund_id), lambda: app.dues.refund_credit(refund(app, 5, MAY))):
        with pytest.raises(PeriodLockedError):
            refused()

    app.dues.refund_credit(refund(app, 180, app.today))
    assert moves(app, BANK) == [(MARCH, 580), (APRIL, -100), (app.today, -180)]


@pytest.mark.parametrize(("paid_on", "ended_on"), [(MAY, MAY), (MARCH, MAY), (MARCH, APRIL)])
@pytest.mark.parametrize("ending", [PaymentReversal.BOUNCED, None])
def test_a_cheque_cancelled_on_or_before_the_day_of_its_slip_leaves_the_slips_total_unchanged(
    app: Application, clock: FixedClock, paid_on: date, ended_on: date, ending: PaymentReversal | None
) -> None:
    members = prepare_with_dues(app)
    set_clock_date(clock, MAY)
    ids = [pay(app, members[name], 300, paid_on, method=PaymentMethod.CHEQUE) for name in ("Brume", "Caillou")]
    app.dues.create_deposit_slip(ids)

    row = app.dues.payments()[0]
    command = CancelPayment(id=row.id, version=row.version, reason="Sans provision", ended_on=ended_on)
    app.dues.cancel_payment(replace(command, ending=ending))

    assert sorted(moves(app, BANK)) == [(MAY, -300), (MAY, 600)]
    assert sum(amount for _on, amount in moves(app, CHEQUES)) == 0
