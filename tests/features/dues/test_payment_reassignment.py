"""A payment under the wrong name is put right wherever it has gone since, and money stays where it is."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.features.bank.rules.matching_types import MatchKind
from secretariat.features.bank.service import BankService
from secretariat.features.closing.rules.chart_of_accounts import LedgerAccount
from secretariat.features.dues.commands import CancelPayment, EditPayment
from secretariat.features.dues.service.payments import PaymentCancelledError
from secretariat.features.ledger.rules.kinds import PartlyRefundedError, PaymentMethod
from tests.helpers.services.accounting_sample import match_bank_line, pay, statement
from tests.helpers.services.dues_sample import prepare_with_dues
from tests.helpers.services.refunds import APRIL, BANK, MARCH, MAY, moves, overpaid, refund
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases


def assign(app: Application, party_id: int) -> None:
    row = app.dues.payments()[0]
    app.dues.edit_payment(EditPayment(id=row.id, version=row.version, party_id=party_id))


def paid(app: Application, on: date) -> dict[int, Decimal]:
    return {row.party_id: row.paid for row in app.dues.debts(on) if row.paid}


def two(app: Application) -> tuple[int, int]:
    """Caillou, who owes 300, and somebody else who owes."""
    wrong = prepare_with_dues(app)["Caillou"]
    return wrong, next(row.party_id for row in app.dues.debts() if row.party_id != wrong and row.balance > 200)


def test_a_cheque_whose_deposit_slip_the_bank_credited_is_the_other_members_from_its_day(app: Application) -> None:
    wrong, right = two(app)
    deposit_slip = app.dues.create_deposit_slip([pay(app, wrong, 200, MARCH, method=PaymentMethod.CHEQUE)])
    match_bank_line(app, statement(app, (app.today, "REMISE", 200)), MatchKind.SLIP, transaction_id=deposit_slip.id)
    before = app.dues.payments()[0]
    bank = moves(app, BANK)
    assert_undoable(app, lambda: assign(app, right))
    (after,) = app.dues.payments()
    assert (after.party_id, after.number, after.deposit_slip, after.credit) == (
        right,
        before.number,
        deposit_slip.number,
        0,
    )
    assert paid(app, MARCH) == paid(app, app.today) == {right: 200}
    assert moves(app, BANK) == bank
    assert app.service(BankService).unmatched_lines() == ()


def test_what_nobody_was_known_for_finds_its_member_and_the_rest_is_his_credit(app: Application) -> None:
    member = prepare_with_dues(app)["Caillou"]
    pay(app, None, 350, MARCH, payer="M. Dupont")
    assign(app, member)
    assert (app.dues.payment_draft(member).owed, app.dues.payment_draft(member).credit) == (0, 50)
    assert moves(app, LedgerAccount.WAITING) == []


def test_what_a_cheque_also_paid_for_another_member_stays_his(app: Application) -> None:
    wrong, second = two(app)
    dues = {row.party_id: row.id for row in app.dues.debts()}
    right = next(party_id for party_id in dues if party_id not in (wrong, second))
    pay(app, wrong, 30, MARCH, allocation={dues[wrong]: Decimal(10), dues[second]: Decimal(20)})
    assign(app, right)
    assert paid(app, MARCH) == {right: 10, second: 20}


def test_a_cheque_that_is_kept_stays_kept(app: Application) -> None:
    wrong, right = two(app)
    pay(app, wrong, 200, method=PaymentMethod.CHEQUE, deposit_from=date(2027, 12, 1))
    assign(app, right)
    assert [row.party_id for row in app.dues.debts() if row.kept_until] == [right]
    assert paid(app, app.today) == {}


def test_a_locked_payment_moves_on_the_first_open_day(app: Application) -> None:
    wrong, right = two(app)
    pay(app, wrong, 200, MARCH)
    app.closing.lock(APRIL)
    assign(app, right)
    assert (paid(app, APRIL), paid(app, MAY)) == ({wrong: 200}, {right: 200})
    assert moves(app, BANK) == [(MARCH, 200)]


def test_a_locked_payment_leaves_no_credit_to_the_wrong_member(app: Application) -> None:
    wrong, right = two(app)
    pay(app, wrong, 9_000, MARCH, keep_credit=True)
    app.closing.lock(APRIL)
    with pytest.raises(ValidationError, match="verrouillée"):
        assign(app, right)


def test_what_was_cancelled_or_partly_refunded_stays_where_it_is(app: Application) -> None:
    member = overpaid(app)["Nacelle"]
    refund_id = app.dues.refund_credit(refund(app, 100))
    with pytest.raises(PartlyRefundedError):
        assign(app, member)
    app.dues.withdraw_refund(refund_id)
    row = app.dues.payments()[0]
    app.dues.cancel_payment(CancelPayment(id=row.id, version=row.version, reason="Erreur"))
    with pytest.raises(PaymentCancelledError):
        assign(app, member)
