"""Test that the granted, received and spent amounts of a grant are read from the ledger."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.errors import DuplicatePaymentError, UserError, ValidationError
from secretariat.core.registry import list_optional_features
from secretariat.features.association.models import Association, PeriodLock
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.grants.commands import RecordGrantAgreement, RecordGrantDecision, ShareExpenses
from secretariat.features.grants.rules import AidType, GrantDocumentKind, GrantStepKind
from secretariat.features.grants.service import GrantsService
from secretariat.features.grants.ui.grant_detail_cards import build_grant_progress_steps
from secretariat.features.ledger.commands import ReceiptFile, SaveTransaction, SplitDraft
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey
from tests.helpers.services.grants import NOTIFIED, PAID_ON, TODAY, asked, book, granted, pay, row
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases
YEAR_END = date(2026, 12, 31)


@pytest.fixture(autouse=True)
def _association(app: Application) -> None:
    with app.store.write("Sample") as unit:
        features = [feature.name for feature in list_optional_features()]
        unit.add(Association(id=1, name="Arvenne Numérique", enabled_features=features))


def lock_year(app: Application) -> None:
    with app.store.write("Sample") as unit:
        unit.add(PeriodLock(until=YEAR_END, locked_on=TODAY, locked_by="Inès"))


def list_balances_owed(app: Application, on: date | None = None) -> list[Decimal]:
    return sorted(receivable.balance for receivable in app.ledger.receivables(ReceivableFilter(on=on)))


def list_transaction_amounts(app: Application) -> list[Decimal]:
    return sorted(transaction.amount for transaction in app.ledger.transactions(TransactionFilter()))


def record_decision(app: Application, id_: int, amount: int) -> None:
    decision = RecordGrantDecision(subsidy_id=id_, done_on=NOTIFIED, granted=Decimal(amount))
    app.service(GrantsService).record_decision(decision)


def share_expenses(app: Application, id_: int, percent: int, *expense_ids: int) -> None:
    command = ShareExpenses(subsidy_id=id_, expense_ids=expense_ids, shares=((row(app, id_).action, percent),))
    app.service(GrantsService).share_expenses(command)


def test_a_grant_is_owed_until_paid_and_its_locked_payments_cannot_change(app: Application) -> None:
    id_ = granted(app, 5000)
    pay(app, id_, 3000)
    lock_year(app)

    with pytest.raises(ValidationError, match="errouill"):
        pay(app, id_, 2000, kind=GrantStepKind.BALANCE, done_on=date(2026, 12, 20))
    with pytest.raises(UserError, match="errouill"):
        app.service(GrantsService).remove_instalment(id_, row(app, id_).advances[0])

    # The lower amount and the reduced balance leave what was owed at the year's end as it was.
    record_decision(app, id_, 4500)
    assert list_balances_owed(app, YEAR_END) == [2000]
    assert list_balances_owed(app) == [1500]
    assert row(app, id_).granted == 4500

    pay(app, id_, 1000, kind=GrantStepKind.BALANCE, done_on=TODAY)
    assert list_balances_owed(app, YEAR_END) == [2000]
    assert list_balances_owed(app) == []
    assert list_transaction_amounts(app) == [1000, 3000]

    app.service(GrantsService).remove_instalment(id_, row(app, id_).step(GrantStepKind.BALANCE))
    assert list_balances_owed(app) == [1500]
    assert row(app, id_).awaited == 1500


def test_a_decision_dated_in_a_locked_period_is_owed_from_the_first_open_day(app: Application) -> None:
    lock_year(app)
    granted(app, 5000, year_from=2027)
    assert (list_balances_owed(app, YEAR_END), list_balances_owed(app)) == ([], [5000])


def test_each_year_is_owed_its_part_and_the_oldest_is_paid_first(app: Application) -> None:
    id_ = granted(app, 9000, year_to=2028)
    pay(app, id_, 4000)
    assert list_balances_owed(app) == [2000, 3000]
    assert len(row(app, id_).advances) == 1
    record_decision(app, id_, 6000)
    assert list_balances_owed(app) == [1000, 1000]


def test_aid_in_kind_and_a_deleted_grant_are_owed_nothing(app: Application) -> None:
    id_ = granted(app, 900, aid=AidType.IN_KIND)
    assert list_balances_owed(app) == []
    assert row(app, id_).granted == 900

    # Changed to money, the same grant is owed.
    asked(app, 900, id=id_)
    assert list_balances_owed(app) == [900]
    assert row(app, id_).granted == 900

    assert_undoable(app, lambda: app.service(GrantsService).remove_grant(id_))
    assert list_balances_owed(app) == []


def test_a_ledger_payment_completes_the_planned_advance_until_it_is_deleted(app: Application) -> None:
    id_ = granted(app, 5000)
    pay(app, id_, 3000, done_on=None, due_on=PAID_ON)
    (receivable,) = app.ledger.receivables(ReceivableFilter(grant_id=id_))
    income = app.ledger.save_transaction(
        SaveTransaction(paid_on=PAID_ON, splits=(SplitDraft(Decimal(3000), receivable.id),))
    )
    assert [(step.due_on, step.done_on) for step in row(app, id_).advances] == [(PAID_ON, PAID_ON)]

    app.ledger.delete_transactions([income])
    assert [step.done_on for step in row(app, id_).advances] == [None]


def test_unlinked_grant_income_is_reported_and_must_be_linked_rather_than_entered_again(app: Application) -> None:
    id_ = granted(app, 5000)
    income = book(app, 3000, CategoryKey.GRANTS)
    assert app.reports.report(2026).value("subsidies") == 300_000

    with pytest.raises(DuplicatePaymentError):
        pay(app, id_, 3000)
    assert_undoable(app, lambda: pay(app, id_, 3000, transaction_id=income))
    assert list_transaction_amounts(app) == [3000]
    assert list_balances_owed(app) == [2000]
    assert app.reports.report(2026).value("subsidies") == 300_000


def test_picked_expenses_follow_their_transactions_and_bring_their_receipts(app: Application) -> None:
    service = app.service(GrantsService)
    id_ = granted(app)
    fair = granted(app, action="Salon")
    rent = book(app, -600, CategoryKey.RENT, receipt=ReceiptFile(name="bail.jpg", content=b"jpeg"))
    insurance = book(app, -100, CategoryKey.INSURANCE)
    late = book(app, -50, CategoryKey.RENT, date(2027, 1, 5))
    share_expenses(app, fair, 30, rent)
    lock_year(app)

    assert_undoable(app, lambda: share_expenses(app, id_, 50, rent, insurance, late))
    assert [line.charged for line in service.detail(id_).lines] == [325, 50]
    assert service.detail(fair).actual_cost == 180
    (proofs,) = (paper for paper in service.dossier(id_).documents if paper.kind is GrantDocumentKind.VOUCHERS)
    assert [name for name, _digest in proofs.files] == ["01-bail.jpg"]

    app.ledger.delete_transactions([late])
    assert service.detail(id_).actual_cost == 350


def test_the_expected_balance_is_reduced_to_the_ceiling_before_it_is_paid(app: Application) -> None:
    service = app.service(GrantsService)
    id_ = granted(app, 45_000)
    service.record_agreement(RecordGrantAgreement(subsidy_id=id_, done_on=PAID_ON, cap_percent=50))
    share_expenses(app, id_, 100, book(app, -77_000, CategoryKey.SALARIES))
    pay(app, id_, 22_500)
    assert build_grant_progress_steps(service.detail(id_))[-1].detail.split() == ["16", "000", "€"]


def test_an_import_adds_only_the_expenses_missing_from_the_ledger(app: Application, tmp_path: Path) -> None:
    service = app.service(GrantsService)
    id_ = granted(app)
    file = tmp_path / "balance.csv"
    cash = next(account.id for account in app.ledger.accounts() if account.kind is AccountKind.CASH)
    for amount, key in ((-600, CategoryKey.RENT), (-700, CategoryKey.RENT), (-420, CategoryKey.OTHER_EXPENSES)):
        book(app, amount, key)

    file.write_text("Compte;Libellé;Payé\n613;Loyers;2000", "utf-8")
    with pytest.raises(UserError, match="éviter un doublon"):
        service.import_expenses(id_, file)

    file.write_text("Compte;Libellé;Payé\n613;Loyers;1300\n;Traiteur;420\n623;Affiches;90", "utf-8")
    service.import_expenses(id_, file, account_id=cash)
    assert list_transaction_amounts(app) == [-700, -600, -420, -90]
    assert service.detail(id_).actual_cost == 1810
    assert [expense.amount for expense in app.ledger.transactions(TransactionFilter(account_id=cash))] == [-90]


def test_an_import_for_a_locked_year_books_on_the_first_open_day_and_says_so(app: Application, tmp_path: Path) -> None:
    service = app.service(GrantsService)
    id_ = granted(app)
    file = tmp_path / "balance.csv"
    notices = list[str]()
    lock_year(app)
    app.changes.subscribe(lambda changes: notices.extend(changes.notices))

    file.write_text("Libellé;Payé\nAffiches;90", "utf-8")
    service.import_expenses(id_, file)
    assert [cost.on for cost in service.detail(id_).costs] == [date(2027, 1, 1)]
    assert "01/01/2027" in notices[0]

    # Although it was booked in another year, the expense is recognised the second time.
    with pytest.raises(UserError, match="déjà importées"):
        service.import_expenses(id_, file)


def test_changing_a_locked_decision_gives_a_notice_with_the_first_open_day(app: Application) -> None:
    id_ = granted(app)
    notices = list[str]()
    lock_year(app)
    app.changes.subscribe(lambda changes: notices.extend(changes.notices))
    app.service(GrantsService).record_decision(
        RecordGrantDecision(subsidy_id=id_, done_on=NOTIFIED, granted=Decimal(9))
    )
    assert ["01/01/2027" in notice for notice in notices] == [True]


def test_payments_from_the_payment_form_complete_the_awaited_steps(app: Application) -> None:
    service = app.service(GrantsService)
    id_ = granted(app, 5000)
    pay(app, id_, 3000, done_on=None, due_on=PAID_ON)
    (debt,) = app.ledger.receivables(ReceivableFilter(grant_id=id_))

    for kind, amount in ((GrantStepKind.ADVANCE, Decimal(2900)), (GrantStepKind.BALANCE, Decimal(2000))):
        step = row(app, id_).step(kind)
        command = RecordPayment(payer=debt.name, paid_on=PAID_ON, amount=amount, allocation={debt.id: amount})
        service.complete_instalment(id_, step, app.dues.record_payment(command))
    grant = row(app, id_)
    assert [step.amount for step in grant.instalments] == [2900, 2000]
    assert grant.given_up == 100
    assert grant.awaited == 0

    service.remove_instalment(id_, grant.step(GrantStepKind.BALANCE))
    assert row(app, id_).awaited == 2100
