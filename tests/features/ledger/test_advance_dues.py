"""Test that dues paid before their season are received in advance, and are income from its first day."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.accounts_tab.transaction_list import TransactionListService
from secretariat.features.association.models import Association
from secretariat.features.dues.commands import CancelPayment
from secretariat.features.ledger.models import ReceivableAdjustment
from secretariat.features.ledger.queries.financial_report import load_category_totals
from secretariat.features.ledger.report_tables import build_balance_tables
from secretariat.features.ledger.report_text import describe_basis
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from secretariat.features.ledger.rules.kinds import AccountingBasis, AdjustmentKind, PaymentReversal
from tests.helpers.backdating import on_day
from tests.helpers.club_year import settle_debt
from tests.helpers.services.dues_sample import build_dues_call, prepare, save_scale

CASH = AccountingBasis.CASH
ACCRUAL = AccountingBasis.ACCRUAL
DECEMBER = date(2026, 12, 15)
PAY_DAY = date(2026, 12, 20)
FIRST_DAY = date(2027, 1, 1)


def pay_in_advance(app: Application, basis: AccountingBasis, called_on: date = DECEMBER) -> int:
    """Ask 2 100 for 2027, receive in December half of a due of 600, and return that due's id."""
    party_id = prepare(app)["Brume"]
    with app.store.write("Sample") as unit:
        unit.get(Association, 1).accounting_basis = basis.value
    app.dues.call_dues(build_dues_call(save_scale(app), called_on=called_on))
    (due,) = app.ledger.receivables(ReceivableFilter(party_id=party_id))
    with on_day(app, PAY_DAY):
        settle_debt(app, due.id, "300", PAY_DAY, party_id=party_id)
    return due.id


@pytest.mark.parametrize(
    ("basis", "called_on", "unpaid", "income"),
    [
        (CASH, DECEMBER, 0, 300),
        (CASH, FIRST_DAY, 0, 300),
        (ACCRUAL, DECEMBER, 1800, 2100),
        (ACCRUAL, FIRST_DAY, 0, 2100),
    ],
)
def test_an_advance_is_income_of_its_season_in_both_reports_and_the_journal(
    app: Application, basis: AccountingBasis, called_on: date, unpaid: int, income: int
) -> None:
    pay_in_advance(app, basis, called_on)

    before = app.ledger.report(2026)
    after = app.ledger.report(2027)
    assert before.income == 0
    assert before.credits == 0
    assert before.deferred == unpaid
    assert after.income == income

    for report, advances, deferred in ((before, [0, 300], 300 + unpaid), (after, [300, 0], 0)):
        (line,) = (line for line in build_balance_tables(report)[1].lines if line.label.endswith("reçues d’avance"))
        assert (line.label, [cell.amount for cell in line.cells]) == ("Cotisations reçues d’avance", advances)
        assert [sum(row.share for row in app.ledger.transactions(cell.filter)) for cell in line.cells] == advances
        assert "seulement au début de cette période" in describe_basis(report)

        with app.store.read() as unit:
            assert sum(load_category_totals(unit.session, report.period).values()) == report.income

        accounts = app.closing.accounts(report.period)
        owed_before, called, received, ahead, owed = (total.amount for total in accounts.totals)
        assert owed_before + called - received + ahead == owed == report.owed

        lines = [line for entry in accounts.entries for line in entry.lines]
        assert -sum(line.amount for line in lines if line.account == "487000") == deferred
        assert -sum(line.amount for line in lines if line.account.startswith("7")) == report.income
        assert all(len({line.account for line in entry.lines}) > 1 for entry in accounts.entries)


@pytest.mark.parametrize("basis", AccountingBasis)
def test_an_advance_is_held_without_its_vat(app: Application, basis: AccountingBasis) -> None:
    due_id = pay_in_advance(app, basis)
    with app.store.write("VAT") as unit:
        unit.add(
            ReceivableAdjustment(
                receivable_id=due_id, kind=AdjustmentKind.VAT, amount=Decimal(120), noted_on=date(2026, 12, 22)
            )
        )

    assert (app.ledger.report(2026).income, app.ledger.report(2026).advance_dues) == (0, 250)
    assert (app.ledger.report(2027, CASH).income, app.ledger.report(2027).advance_dues) == (250, 0)


@pytest.mark.parametrize(("day", "advance"), [(date(2026, 12, 28), 0), (FIRST_DAY, 300)])
def test_a_bounced_advance_is_income_of_neither_year(app: Application, day: date, advance: int) -> None:
    pay_in_advance(app, CASH)
    (payment,) = app.dues.payments()

    with on_day(app, day):
        app.dues.cancel_payment(
            CancelPayment(id=payment.id, version=payment.version, reason="Impayé", ending=PaymentReversal.BOUNCED)
        )

    reports = [app.ledger.report(year) for year in (2026, 2027)]
    assert [(report.income, report.advance_dues) for report in reports] == [(0, advance), (0, 0)]


@pytest.mark.both_databases
def test_the_list_of_transactions_holds_an_advance_until_its_season_has_started(app: Application) -> None:
    pay_in_advance(app, CASH)
    book = app.service(TransactionListService)
    with on_day(app, PAY_DAY):
        assert book.listing(TransactionFilter()).held_at_end == 300
    listing = book.listing(TransactionFilter(first_on=FIRST_DAY))
    assert (listing.held_at_start, listing.held_at_end) == (300, 0)
