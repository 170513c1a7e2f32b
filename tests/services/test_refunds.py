"""Money that goes back is an event of its day: a part of a credit, and a cheque on the very day of its slip."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.bank.rules.kinds import MatchKind
from secretariat.base.clock import FixedClock
from secretariat.base.errors import Invalid, Refusal, StaleRecord
from secretariat.books.rules import Locked
from secretariat.books.rules.chart import Account
from secretariat.dues.commands import (
    AdjustDue,
    CancelPayment,
    CorrectPayment,
    RecordPayment,
    RefundCredit,
    SharePayment,
)
from secretariat.dues.printing import payments_table
from secretariat.dues.rules import Ending, PartRefunded, PaymentMethod
from tests.helpers.seats import elsewhere
from tests.helpers.tables import assert_undoable, tables_of
from tests.services.books_sample import YEAR, explain, go_to, pay, statement
from tests.services.dues_sample import called

pytestmark = pytest.mark.both_databases

MARCH, APRIL, MAY = date(2027, 3, 1), date(2027, 4, 1), date(2027, 5, 1)


def overpaid(app: Application, currency: str = "EUR", **more: Any) -> dict[str, int]:
    """Caillou owes 300 and paid 580 in March."""
    members = called(app, currency=currency)
    pay(app, members["Caillou"], 580, MARCH, keep_credit=True, **more)
    return members


def refund(app: Application, amount: object, on: date = APRIL, **more: Any) -> RefundCredit:
    row = app.dues.payments()[0]
    return RefundCredit(id=row.id, version=row.version, amount=Decimal(str(amount)), refunded_on=on, **more)


def moves(app: Application, account: Account) -> list[tuple[date, Decimal]]:
    accounts = app.books.accounts(YEAR)
    assert not any(each.difference for each in accounts.totals)
    return [(entry.on, amount) for entry in accounts.entries if (amount := entry.on_account(account))]


def test_a_part_of_a_credit_is_refunded_on_its_day_and_nothing_is_owed_for_it(app: Application) -> None:
    members, days = overpaid(app), (MARCH, APRIL, app.today)
    owed = [app.dues.debts(day) for day in days]
    assert_undoable(app, lambda: app.dues.refund_credit(refund(app, 200)))
    (row,) = app.dues.payments()
    assert (row.amount, row.received, row.credit) == (580, 380, 80)
    assert app.dues.payment_draft(members["Caillou"]).credit == 80
    assert [app.dues.debts(day) for day in days] == owed
    assert moves(app, Account.BANK) == [(MARCH, 580), (APRIL, -200)]
    assert moves(app, Account.ADVANCES) == [(MARCH, -280), (APRIL, 200)]
    assert sum(line.amount for line in app.books.accounts(YEAR).payments) == 380
    receipt = payments_table([row], "EUR")
    assert (receipt.rows[1][3], receipt.rows[1][4][1:7], receipt.total[4][:6]) == ("Remboursé", "200,00", "380,00")


def test_a_refund_leaves_by_its_own_means_and_the_slip_stays_whole(app: Application) -> None:
    overpaid(app, method=PaymentMethod.CHEQUE)
    app.dues.refund_credit(refund(app, 280, MARCH, method=PaymentMethod.CASH))
    app.dues.make_slip(app.dues.waiting_cheques().ids)
    assert (moves(app, Account.CASH), moves(app, Account.BANK)) == ([(MARCH, -280)], [(app.today, 580)])
    assert moves(app, Account.CHEQUES) == [(MARCH, 580), (app.today, -580)]


@pytest.mark.parametrize(
    ("amount", "on", "field"),
    [
        (281, APRIL, "amount"),
        (0, APRIL, "amount"),
        ("0.5", APRIL, "amount"),
        (10, date(2027, 2, 28), "refunded_on"),
        (10, date(2028, 1, 1), "refunded_on"),
    ],
)
def test_what_cannot_have_been_refunded_is_refused_at_its_field(
    app: Application, amount: object, on: date, field: str
) -> None:
    overpaid(app, "XPF")
    before = tables_of(app.store)
    with pytest.raises(Invalid) as refused:
        app.dues.refund_credit(refund(app, amount, on))
    assert (list(refused.value.errors), tables_of(app.store)) == ([field], before)


def test_a_refund_is_noted_by_one_seat_and_holds_its_payment_until_taken_away(app: Application) -> None:
    members = overpaid(app)
    refund_id = app.dues.refund_credit(command := refund(app, 100))
    with elsewhere(app) as other, pytest.raises(StaleRecord):
        other.dues.refund_credit(command)
    (row,) = app.dues.payments()
    other = RecordPayment(party_id=members["Caillou"], paid_on=MARCH, amount=Decimal(300))
    for refused in (
        lambda: app.dues.cancel_payment(CancelPayment(id=row.id, version=row.version, reason="Erreur")),
        lambda: app.dues.correct_payment(CorrectPayment(id=row.id, version=row.version, payment=other)),
        lambda: app.dues.withdraw_payment(row.id),
    ):
        with pytest.raises(PartRefunded):
            refused()
    app.dues.withdraw_refund(refund_id)
    assert moves(app, Account.ADVANCES) == [(MARCH, -280)]
    (row,), (due,) = app.dues.payments(), app.dues.dues_of(members["Brume"])
    app.dues.share_payment(SharePayment(id=row.id, version=row.version, allocation={due.id: Decimal(250)}))
    assert (app.dues.payments()[0].credit, app.dues.dues_of(members["Brume"])[0].paid) == (30, 250)


def test_dues_that_are_lowered_below_what_was_paid_leave_a_credit_to_refund(app: Application) -> None:
    member = called(app)["Brume"]
    pay(app, member, 600, MARCH)
    (due,) = app.dues.dues_of(member)
    lowered = AdjustDue(id=due.id, version=due.version, amount=Decimal(450), reason="Départ", keep_credit=True)
    assert_undoable(app, lambda: app.dues.adjust_due(lowered))
    app.dues.refund_credit(refund(app, 150, app.today))
    assert (app.dues.dues_of(member)[0].balance, app.dues.dues_of(member, MAY)[0].paid) == (0, 600)
    assert moves(app, Account.BANK) == [(MARCH, 600), (app.today, -150)]


def test_a_refund_that_the_bank_shows_is_neither_taken_away_nor_undone(app: Application) -> None:
    overpaid(app)
    refund_id = app.dues.refund_credit(refund(app, 100))
    entry = app.history(limit=1)[0].id
    explain(app, statement(app, (APRIL, "VIR CAILLOU", -100)), MatchKind.CREDIT, refund_id=refund_id)
    for refused in (lambda: app.dues.withdraw_refund(refund_id), lambda: app.undo(entry)):
        with pytest.raises(Refusal):
            refused()
    assert moves(app, Account.BANK) == [(MARCH, 580), (APRIL, -100)]


def test_a_locked_credit_is_refunded_afterwards_and_a_locked_refund_stays(app: Application) -> None:
    overpaid(app)
    refund_id = app.dues.refund_credit(refund(app, 100))
    app.books.lock(MAY)
    for refused in (lambda: app.dues.withdraw_refund(refund_id), lambda: app.dues.refund_credit(refund(app, 5, MAY))):
        with pytest.raises(Locked):
            refused()
    app.dues.refund_credit(refund(app, 180, app.today))
    assert moves(app, Account.BANK) == [(MARCH, 580), (APRIL, -100), (app.today, -180)]


@pytest.mark.parametrize(("paid_on", "ended_on"), [(MAY, MAY), (MARCH, MAY), (MARCH, APRIL)])
@pytest.mark.parametrize("ending", [Ending.BOUNCED, None])
def test_a_cheque_that_comes_back_by_the_day_of_its_slip_leaves_the_slip_whole(
    app: Application, clock: FixedClock, paid_on: date, ended_on: date, ending: Ending | None
) -> None:
    members = called(app)
    go_to(clock, MAY)
    ids = [pay(app, members[name], 300, paid_on, method=PaymentMethod.CHEQUE) for name in ("Brume", "Caillou")]
    app.dues.make_slip(ids)
    row = app.dues.payments()[0]
    command = CancelPayment(id=row.id, version=row.version, reason="Sans provision", ended_on=ended_on)
    app.dues.cancel_payment(replace(command, ending=ending))
    assert sorted(moves(app, Account.BANK)) == [(MAY, -300), (MAY, 600)]
    assert sum(amount for _on, amount in moves(app, Account.CHEQUES)) == 0
