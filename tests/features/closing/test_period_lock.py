"""Test that no action, undo or redo changes the figures of a locked period."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date, datetime
from decimal import Decimal
from functools import partial
from typing import Any
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import Date, select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import ValidationError
from secretariat.core.i18n import _
from secretariat.db.column_types import Cents
from secretariat.db.model_base import Record
from secretariat.db.store import Store
from secretariat.db.undo import NothingToUndoError
from secretariat.features.association.models import Association
from secretariat.features.closing.commands import UnlockAccounts
from secretariat.features.closing.lock_checks import LOCKED_TABLES
from secretariat.features.closing.rules.errors import LockedDateError, PeriodLockedError
from secretariat.features.closing.service import InvalidLockDateError
from secretariat.features.dues.commands import CancelPayment, RecordChequeDeposit, RecordPayment
from secretariat.features.dues.models import Instalment
from secretariat.features.ledger.commands import (
    ReceiptFile,
    SaveAccount,
    SaveFinanceCategory,
    SaveReceivable,
    SaveTransaction,
    SplitDraft,
)
from secretariat.features.ledger.models import Invoice, InvoiceItem, ReceivableAdjustment, Split
from secretariat.features.ledger.rows.book import TransactionFilter
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import (
    AccountingBasis,
    AdjustmentKind,
    CategoryKey,
    CategoryKind,
    PaymentMethod,
    PaymentReversal,
)
from secretariat.features.ledger.rules.periods import AccountingPeriod
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.services.accounting_sample import NEXT_YEAR, YEAR
from tests.helpers.services.dues_sample import build_dues_call, prepare_with_dues
from tests.helpers.tables import dump_tables

pytestmark = pytest.mark.both_databases

JUNE = date(2027, 6, 1)
YEAR_END = date(2027, 12, 31)
TODAY = date(2028, 1, 20)
JANUARY = datetime(2028, 1, 20, 9, tzinfo=ZoneInfo("Europe/Paris"))
TABLES_OUTSIDE_THE_ACCOUNTS = {
    "activity_price",
    "enrolment",
    "enrolment_activity",
    "activity_change",
    "due_rise",
    "stored_share",
    "former_choice",
    "locked_part",
    "member_discount",
    "order_item",
    "order_refund",
    "scale",
    "scale_line",
    "scale_reduction",
    "bank_statement",
    "bank_line",
    "refused_payment",
    "budget",
    "event",
    "event_option",
    "registration",
    "funding_grant",
    "tax_receipt",
    "tax_receipt_line",
    "project",
    "volunteer_hours",
}
"""Tables with amounts that are in no account: prices, plans, statements, tax receipts and hourly rates."""


def pay(app: Application, party_id: int, amount: str, paid_on: date = JUNE, **more: Any) -> int:
    return app.dues.record_payment(RecordPayment(party_id=party_id, paid_on=paid_on, amount=Decimal(amount), **more))


def lock_2027(app: Application, clock: FixedClock) -> None:
    clock.instant = JANUARY
    app.closing.lock(YEAR_END)


def assert_refused_by_lock(app: Application, action: Callable[[], object]) -> PeriodLockedError:
    """Check that the action raises ``PeriodLockedError`` and writes nothing, and return the error."""
    before = dump_tables(app.store)
    with pytest.raises(PeriodLockedError) as error:
        action()
    assert dump_tables(app.store) == before
    return error.value


def test_a_payment_is_recorded_or_cancelled_only_on_a_date_after_the_lock(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    payment = pay(app, members["Caillou"], "300")
    lock_2027(app, clock)
    before = app.dues.debts(YEAR_END)

    date_error = assert_refused_by_lock(app, lambda: pay(app, members["Brume"], "600", YEAR_END))
    assert isinstance(date_error, LockedDateError)
    assert set(date_error.errors) == {"paid_on"}
    assert "31/12/2027" in str(date_error)
    assert "01/01/2028" in str(date_error)

    cancellation = CancelPayment(id=payment, version=1, reason="Impayé", ended_on=JUNE)
    assert assert_refused_by_lock(app, lambda: app.dues.cancel_payment(cancellation)).payment_id == payment

    # Changes dated after the lock are accepted, and leave the debts of 31 December as they were.
    app.dues.cancel_payment(CancelPayment(id=payment, version=1, reason="Impayé"))
    pay(app, members["Brume"], "500", date(2028, 1, 1))
    (due,) = app.dues.member_dues(members["Nacelle"])
    set_due_amount(app, due, 10, "Accord")
    assert [(row.id, row.balance) for row in app.dues.debts(YEAR_END)] == [(row.id, row.balance) for row in before]


@pytest.mark.parametrize("has_tab", [True, False])
def test_a_refusal_says_to_enable_the_accounts_tab_only_when_it_is_disabled(
    app: Application, clock: FixedClock, has_tab: bool
) -> None:
    members = prepare_with_dues(app)
    campaign = app.history()[0].id
    lock_2027(app, clock)
    app.association.set_feature_enabled("accounts_tab", has_tab)

    for action in (lambda: pay(app, members["Brume"], "600"), lambda: app.undo(campaign)):
        message = str(assert_refused_by_lock(app, action))
        says_to_enable_tab = "activez d’abord la fonctionnalité" in message
        assert says_to_enable_tab == (not has_tab)


def test_undo_is_refused_if_it_would_change_a_locked_period(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    campaign = app.history()[0].id
    lock_2027(app, clock)
    assert "2027" in str(assert_refused_by_lock(app, lambda: app.undo(campaign)))

    # The refusal to undo a payment identifies that payment.
    app.closing.unlock(UnlockAccounts(first_on=date(2027, 1, 1), reason="Un chèque oublié"))
    payment = pay(app, members["Caillou"], "300")
    entry = app.history()[0].id
    app.closing.lock(YEAR_END)
    assert assert_refused_by_lock(app, lambda: app.undo(entry)).payment_id == payment


def test_redo_on_another_workstation_is_refused_if_it_would_change_a_locked_period(
    app: Application, clock: FixedClock, target: str
) -> None:
    members = prepare_with_dues(app)
    other = Application(Store.open(target, clock=clock, actor="Yasmine", workstation="seat-2"))
    pay(other, members["Caillou"], "300")
    other.undo()
    lock_2027(app, clock)
    assert_refused_by_lock(other, other.redo)
    other.close_without_backup()


@pytest.mark.parametrize("target", [pytest.param("postgresql", marks=pytest.mark.postgresql)], indirect=True)
def test_a_write_in_progress_is_refused_when_another_workstation_locks_its_period(
    app: Application, clock: FixedClock, target: str
) -> None:
    members = prepare_with_dues(app)
    other = Application(Store.open(target, clock=clock, actor="Yasmine", workstation="seat-2"))
    # A payment does not wait for a workstation that holds the association's row, as matching does.
    with other.store.write("Matching") as unit:
        unit.session.execute(select(Association.id).with_for_update())
        pay(app, members["Caillou"], "300")

    with pytest.raises(PeriodLockedError), other.store.write("Under way") as unit:
        unit.add(
            ReceivableAdjustment(receivable_id=1, kind=AdjustmentKind.COMPLEMENT, amount=Decimal(1), noted_on=JUNE)
        )
        lock_2027(app, clock)
    other.close_without_backup()


def test_payments_in_bulk_are_all_refused_if_one_has_a_locked_date(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    lock_2027(app, clock)

    days = dict(zip(members.values(), (TODAY, YEAR_END), strict=False))
    commands = [RecordPayment(party_id=id_, paid_on=day, amount=Decimal(10)) for id_, day in days.items()]
    assert_refused_by_lock(app, lambda: app.dues.record_payments(commands))


def test_dues_are_called_only_on_a_date_after_the_lock(app: Application, clock: FixedClock) -> None:
    prepare_with_dues(app)
    lock_2027(app, clock)

    assert_refused_by_lock(app, lambda: app.dues.call_dues(build_dues_call(1, year=2028, called_on=YEAR_END)))

    # The lock hinders neither a later call, nor its undo and redo.
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=TODAY))
    app.undo()
    app.redo()


def test_a_lock_cannot_be_undone(app: Application, clock: FixedClock) -> None:
    prepare_with_dues(app)
    lock_2027(app, clock)

    with pytest.raises(NothingToUndoError):
        app.undo()


def test_unlocking_needs_a_reason() -> None:
    with pytest.raises(ValidationError):
        UnlockAccounts(first_on=JUNE, reason=" ")


def test_unlocking_records_its_reason_and_leaves_earlier_days_locked(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    lock_2027(app, clock)

    app.closing.unlock(UnlockAccounts(first_on=JUNE, reason="Un chèque oublié"))
    assert app.history()[0].label == _(
        "Accounts unlocked from {date} on: {reason}", date="01/06/2027", reason="Un chèque oublié"
    )
    assert app.closing.locked_until() == date(2027, 5, 31), "what is before stays locked"

    pay(app, members["Caillou"], "300")
    app.closing.unlock(UnlockAccounts(first_on=date(2027, 1, 1), reason="Tout reprendre"))
    assert app.closing.locked_until() is None, "nothing was before"


def test_today_cannot_be_locked(app: Application, clock: FixedClock) -> None:
    prepare_with_dues(app)
    lock_2027(app, clock)

    with pytest.raises(InvalidLockDateError, match="pas terminée"):
        app.closing.lock(TODAY)


def test_a_period_cannot_be_locked_twice(app: Application, clock: FixedClock) -> None:
    prepare_with_dues(app)
    lock_2027(app, clock)

    with pytest.raises(InvalidLockDateError, match="déjà verrouillés"):
        app.closing.lock(YEAR_END)


def test_a_day_that_is_not_locked_cannot_be_unlocked(app: Application, clock: FixedClock) -> None:
    prepare_with_dues(app)
    lock_2027(app, clock)

    with pytest.raises(InvalidLockDateError, match="ne sont pas verrouillés"):
        app.closing.unlock(UnlockAccounts(first_on=date(2028, 1, 1), reason="Rien"))


def test_every_table_with_an_amount_is_covered_by_the_lock_or_is_outside_the_accounts() -> None:
    with_money = {
        kind.__tablename__
        for kind in Record.__subclasses__()
        if any(isinstance(column.type, Cents) for column in kind.__table__.columns)
    }
    assert with_money - {kind.__tablename__ for kind in LOCKED_TABLES} <= TABLES_OUTSIDE_THE_ACCOUNTS


def find_category(app: Application, key: CategoryKey) -> int:
    return next(row.id for row in app.ledger.categories() if row.key is key)


def build_expense(app: Application, **changes: Any) -> SaveTransaction:
    rent = SplitDraft(Decimal(-600), category_id=find_category(app, CategoryKey.RENT))
    return SaveTransaction(**{"paid_on": JUNE, "splits": (rent,)} | changes)


def save_opening(app: Application, amount: int, on: date) -> int:
    bank = app.ledger.accounts()[0]
    command = SaveAccount(
        id=bank.id, version=bank.version, name="Banque", opening_balance=Decimal(amount), opened_on=on
    )
    return app.ledger.save_account(command)


UNLOCKED_COLUMNS = {
    "campaign": {"ends_on", "due_on", "closed_on", "sent_on"},
    "invoice": {"due_on"},
    "ledger_transaction": {"reserved_on", "paid_on", "cancelled_on", "deposit_from", "counted_balance"},
    "receivable": {"renewed_on", "ends_on", "promised_on", "debited_on", "full_amount"},
}
"""Dates and amounts on which no figure of the accounts depends."""


def test_no_amount_or_date_of_a_locked_row_can_change_and_no_locked_row_can_be_deleted(
    app: Application, clock: FixedClock
) -> None:
    pay(app, prepare_with_dues(app)["Caillou"], "300")
    save_opening(app, 100, JUNE)

    # Give a row to each locked table that is still empty.
    with app.store.write("All") as unit:
        one = Decimal(1)
        dates = {"issued_on": JUNE, "due_on": JUNE}
        unit.add(ReceivableAdjustment(receivable_id=1, kind=AdjustmentKind.COMPLEMENT, amount=one, noted_on=JUNE))
        unit.add(Instalment(due_id=1, due_on=JUNE, amount=one, agreed_on=JUNE))
        amounts = {"net": one, "tax": one, "taxation": Taxation.VAT}
        particulars = {"name": "Caillou", "parties": [], "lines": []}
        for number in ("FAC-1", "FAC-2"):
            unit.add(Invoice(number=number, party_id=1, particulars=particulars, **dates, **amounts))
        unit.add(InvoiceItem(invoice_id=2, receivable_id=1, net=one, tax=one))

    lock_2027(app, clock)

    checked_count = 0
    for kind in LOCKED_TABLES:
        for column in kind.__table__.columns:
            if isinstance(column.type, (Cents, Date)) and column.name not in UNLOCKED_COLUMNS.get(
                kind.__tablename__, ()
            ):
                checked_count += 1
                value = Decimal(7) if isinstance(column.type, Cents) else date(2027, 7, 14)
                with pytest.raises(PeriodLockedError), app.store.write("Changed") as unit:
                    setattr(unit.session.scalar(select(kind).order_by(kind.id)), column.name, value)
    assert checked_count > 20

    for kind in (ReceivableAdjustment, Instalment, Invoice, InvoiceItem, Split):
        with pytest.raises(PeriodLockedError), app.store.write("Removed") as unit:
            unit.delete(unit.get(kind, 1))


def test_a_locked_expense_keeps_its_figures_but_takes_a_label_a_tick_and_a_receipt(
    app: Application, clock: FixedClock
) -> None:
    prepare_with_dues(app)
    id_ = app.ledger.save_transaction(build_expense(app))
    lock_2027(app, clock)

    another_expense = build_expense(app, is_another=True)
    new_expense_error = assert_refused_by_lock(app, lambda: app.ledger.save_transaction(another_expense))
    assert set(new_expense_error.errors) == {"paid_on"}

    insurance = SplitDraft(Decimal(-600), category_id=find_category(app, CategoryKey.INSURANCE))
    for changes in ({"splits": (insurance,)}, {"paid_on": TODAY}, {"method": PaymentMethod.CASH}):
        assert_refused_by_lock(app, partial(app.ledger.save_transaction, build_expense(app, id=id_, **changes)))
    assert_refused_by_lock(app, lambda: app.ledger.delete_transactions([id_]))

    # What changes no figure is still accepted.
    app.ledger.save_transaction(build_expense(app, id=id_, description="Salle", note="Vu"))
    app.ledger.set_cleared([id_], True)
    app.ledger.attach_receipt(id_, ReceiptFile(name="facture.pdf", content=b"%PDF"))


def test_a_category_used_in_a_locked_year_can_be_renamed_but_not_change_kind(
    app: Application, clock: FixedClock
) -> None:
    prepare_with_dues(app)
    id_ = app.ledger.save_category(SaveFinanceCategory(name="Buvette", kind=CategoryKind.EXPENSE))
    app.ledger.save_transaction(build_expense(app, splits=(SplitDraft(Decimal(-5), category_id=id_),)))
    lock_2027(app, clock)

    app.ledger.save_category(SaveFinanceCategory(id=id_, name="Bar", kind=CategoryKind.EXPENSE))
    assert_refused_by_lock(
        app, lambda: app.ledger.save_category(SaveFinanceCategory(id=id_, name="Bar", kind=CategoryKind.INCOME))
    )


def test_a_sale_paid_in_a_locked_year_and_dated_after_it_keeps_its_category(
    app: Application, clock: FixedClock
) -> None:
    prepare_with_dues(app)
    clock.instant = JANUARY
    sales = find_category(app, CategoryKey.SALES)
    services = find_category(app, CategoryKey.SERVICES)
    sale = SaveReceivable(called_on=TODAY, amount=Decimal(50), category_id=sales, description="Stage", counterparty="X")
    id_ = app.ledger.save_receivable(sale)
    app.ledger.save_transaction(SaveTransaction(paid_on=JUNE, splits=(SplitDraft(Decimal(20), id_),)))
    lock_2027(app, clock)

    assert_refused_by_lock(app, lambda: app.ledger.save_receivable(replace(sale, id=id_, category_id=services)))

    # The sale's amount is dated after the lock, so it may still change.
    app.ledger.save_receivable(replace(sale, id=id_, amount=Decimal(60)))


def test_an_opening_balance_dated_after_the_lock_does_not_move_the_locked_year(
    app: Application, clock: FixedClock
) -> None:
    prepare_with_dues(app)
    clock.instant = JANUARY
    app.ledger.save_transaction(build_expense(app))
    app.ledger.save_transaction(build_expense(app, paid_on=date(2028, 1, 5)))
    save_opening(app, 1000, date(2028, 1, 15))
    lock_2027(app, clock)

    app.ledger.save_transaction(build_expense(app, paid_on=date(2028, 1, 6)))

    # The bank (512) held 1000 on 15 January, after the 600 of 5 January. The expense added since does not count.
    assert app.closing.accounts(YEAR).net_amount("512") == 1600
    assert "solde de départ" in str(assert_refused_by_lock(app, lambda: save_opening(app, 900, date(2028, 1, 1))))


def test_an_opening_balance_entered_after_the_lock_counts_in_that_year_once_it_is_unlocked(
    app: Application, clock: FixedClock
) -> None:
    prepare_with_dues(app)
    lock_2027(app, clock)
    for amount in (900, 1000):
        save_opening(app, amount, YEAR.first_on)

    assert [app.closing.accounts(span).net_amount("512") for span in (YEAR, NEXT_YEAR)] == [0, 1000]

    app.closing.unlock(UnlockAccounts(first_on=YEAR.first_on, reason="Le solde de départ"))
    assert app.closing.accounts(YEAR).net_amount("512") == 1000


def test_a_locked_year_keeps_its_accounting_basis(app: Application, clock: FixedClock) -> None:
    prepare_with_dues(app)
    app.ledger.set_basis(AccountingBasis.ACCRUAL)
    lock_2027(app, clock)
    before = app.closing.accounts(YEAR).entries
    income = app.ledger.report(2027).income

    app.ledger.set_basis(AccountingBasis.CASH)
    assert app.ledger.report(2027).income == income > 0
    assert sum(row.previous for row in app.ledger.report(2028).categories) == income
    assert app.closing.accounts(YEAR).entries == before
    assert app.closing.accounts(NEXT_YEAR).basis is AccountingBasis.CASH


@pytest.mark.parametrize("has_slip", [True, False])
def test_a_cheque_of_a_locked_year_goes_to_the_bank_and_bounces_in_the_next(
    app: Application, clock: FixedClock, has_slip: bool
) -> None:
    cheque = pay(app, prepare_with_dues(app)["Caillou"], "300", method=PaymentMethod.CHEQUE)
    lock_2027(app, clock)

    with pytest.raises(ValidationError) as error:
        app.dues.mark_cheque_deposited(RecordChequeDeposit(id=cheque, version=1, banked_on=YEAR_END))
    assert set(error.value.errors) == {"banked_on"}

    def read_balances(span: AccountingPeriod) -> list[Decimal]:
        """Return the balances of the cheques to deposit and of the bank."""
        return [app.closing.accounts(span).net_amount(number) for number in ("5112", "512")]

    if has_slip:
        app.dues.create_deposit_slip([cheque])
    else:
        app.dues.mark_cheques_deposited([cheque])
    assert read_balances(YEAR) == [300, 0]
    assert read_balances(NEXT_YEAR) == [0, 300]

    version = app.dues.payments()[0].version
    app.dues.cancel_payment(CancelPayment(id=cheque, version=version, reason="Impayé", ending=PaymentReversal.BOUNCED))
    assert read_balances(YEAR) == [300, 0]
    assert read_balances(NEXT_YEAR) == [0, 0]


def test_a_new_label_leaves_a_locked_cheque_at_the_bank_and_a_transfer_ticked(
    app: Application, clock: FixedClock
) -> None:
    prepare_with_dues(app)
    bank, cash = (row.id for row in app.ledger.accounts()[:2])
    gift = SplitDraft(Decimal(50), category_id=find_category(app, CategoryKey.GIFTS))
    cheque = SaveTransaction(paid_on=JUNE, splits=(gift,), method=PaymentMethod.CHEQUE, payer="Untel")
    transfer = SaveTransaction(paid_on=JUNE, splits=(SplitDraft(Decimal(-20), account_id=bank),), account_id=cash)
    cheque_id, transfer_id = map(app.ledger.save_transaction, (cheque, transfer))
    app.dues.mark_cheques_deposited([cheque_id])
    app.ledger.set_cleared([cheque_id, transfer_id], True, bank)
    lock_2027(app, clock)

    for id_, command in ((cheque_id, cheque), (transfer_id, transfer)):
        app.ledger.save_transaction(replace(command, id=id_, description="Vu"))
    rows = app.ledger.transactions(TransactionFilter(account_id=bank))
    assert [(row.description, row.is_cleared) for row in rows] == [("Vu", True)] * 2
