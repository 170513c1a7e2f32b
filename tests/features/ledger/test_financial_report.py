"""Test that the financial report gives figures worked out by hand, and that each equals its list."""

from __future__ import annotations

import json
from datetime import date
from decimal import Decimal
from io import BytesIO
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.clock import read_system_date
from secretariat.core.errors import UserError
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import Territory
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.ledger.commands import SaveAccount, SaveTreasurerComment
from secretariat.features.ledger.models import ReceivableAdjustment
from secretariat.features.ledger.queries.entries import load_entries
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from secretariat.features.ledger.rows.financial_report import FinancialReport
from secretariat.features.ledger.rules.kinds import (
    AccountingBasis,
    AdjustmentKind,
    BudgetSource,
    CategoryKey,
)
from secretariat.formats.table_reader import read_table
from tests.helpers.club import create_club
from tests.helpers.club_year import LATER_DAY, add_debt, enter_club_year, find_category, record, settle_debt
from tests.helpers.financial_reports import assert_figures_equal_their_lists, read_table_lines
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.tables import assert_undoable

CASH = AccountingBasis.CASH
ACCRUAL = AccountingBasis.ACCRUAL


@pytest.fixture
def club(app: Application) -> Application:
    enter_club_year(app)
    return app


@pytest.fixture
def cluster(app: Application) -> Application:
    """Create an association with the default settings, whose reports use the accrual basis."""
    InitialSetup(CreateAssociation(name="Pôle Mer")).perform(app)
    return app


def read_amounts(report: FinancialReport) -> dict[CategoryKey | None, Decimal]:
    return {row.key: row.amount for row in report.categories if row.amount}


def add_vat(app: Application, receivable_id: int, amount: str, on: date) -> None:
    with app.store.write("VAT") as unit:
        kind = AdjustmentKind.VAT
        unit.add(ReceivableAdjustment(receivable_id=receivable_id, kind=kind, amount=Decimal(amount), noted_on=on))


@pytest.mark.both_databases
@pytest.mark.parametrize(("basis", "income", "result"), [(None, "1164", "342.30"), (ACCRUAL, "1244", "422.30")])
def test_a_club_year_gives_the_figures_worked_out_by_hand(
    club: Application, basis: AccountingBasis | None, income: str, result: str
) -> None:
    report = club.ledger.report(2025, basis)
    assert (report.income, report.expenses, report.result) == (Decimal(income), Decimal("821.70"), Decimal(result))
    assert (report.owed, report.to_pay, report.credits, report.vat) == (80, 0, 0, 0)
    assert {row.name: (row.opening, row.closing) for row in report.accounts} == {
        "Banque": (1200, Decimal("1053.60")),
        "Caisse": (45, Decimal("61.70")),
        "Livret A": (3000, 3472),
    }
    assert_figures_equal_their_lists(club, report)

    following = club.ledger.report(2026, basis)
    assert [row.previous for row in following.categories] == [row.amount for row in report.categories]
    assert [row.opening for row in following.accounts] == [row.closing for row in report.accounts]
    assert_figures_equal_their_lists(club, following)


@pytest.mark.parametrize("basis", AccountingBasis)
def test_a_credit_is_held_and_is_no_income(club: Application, basis: AccountingBasis) -> None:
    before = club.ledger.report(2025, basis)
    club.dues.record_payment(RecordPayment(payer="Inconnu", paid_on=LATER_DAY, amount=Decimal(30), keep_credit=True))
    report = club.ledger.report(2025, basis)
    assert (report.income, report.credits) == (before.income, 30)
    assert_figures_equal_their_lists(club, report)


def test_an_accrued_due_is_labelled_with_its_year_and_its_payment_state(club: Application) -> None:
    partly_paid = next(row for row in club.ledger.receivables(ReceivableFilter()) if "Fanny" in row.name)
    settle_debt(club, partly_paid.id, "15", LATER_DAY)

    chosen = TransactionFilter(category_id=find_category(club, CategoryKey.DUES), basis=ACCRUAL)
    labels = {" ".join(row.description.split()) for row in club.ledger.transactions(chosen)}
    assert labels >= {
        "Anne Aubry · Cotisation 2025-2026 · impayée",
        "Bruno Blanc · Cotisation 2025-2026 · payée",
        "Fanny Faure · Cotisation 2025-2026 · reste 25,00 €",
    }


def test_vat_is_held_pro_rata_on_the_cash_basis_and_is_exact_once_all_is_paid(cluster: Application) -> None:
    sale = add_debt(cluster, "100", CategoryKey.SERVICES, date(2026, 11, 2))
    add_vat(cluster, sale, "20", date(2026, 11, 2))
    for day in (date(2026, 12, 1), date(2027, 1, 5), date(2027, 2, 5)):
        settle_debt(cluster, sale, "40", day)

    reports = [cluster.ledger.report(year, CASH) for year in (2026, 2027)]
    assert [(report.income, report.vat, report.owed) for report in reports] == [
        (Decimal("33.33"), Decimal("6.67"), 80),
        (Decimal("66.67"), 20, 0),
    ]

    accrued = cluster.ledger.report(2026)
    assert (accrued.basis, accrued.income, accrued.vat) == (ACCRUAL, 100, 20)
    for report in (*reports, accrued):
        assert_figures_equal_their_lists(cluster, report)


@pytest.mark.parametrize("basis", AccountingBasis)
def test_vat_added_later_changes_no_earlier_entry(cluster: Application, basis: AccountingBasis) -> None:
    sale = add_debt(cluster, "100", CategoryKey.SERVICES, date(2026, 11, 2))
    year_end = date(2026, 12, 31)
    settle_debt(cluster, sale, "60", date(2026, 12, 1))
    with cluster.store.read() as unit:
        before = load_entries(unit.session, basis, year_end)

    add_vat(cluster, sale, "20", date(2027, 1, 10))
    with cluster.store.read() as unit:
        assert load_entries(unit.session, basis, year_end) == before

    report = cluster.ledger.report(2027, basis)
    assert (report.income, report.vat) == ((-10, 10) if basis is CASH else (0, 20))
    assert_figures_equal_their_lists(cluster, report)


def test_a_debt_given_up_in_a_later_year_is_an_expense(cluster: Application) -> None:
    old, partly_paid = (add_debt(cluster, "100", CategoryKey.SERVICES, date(2026, 11, 2)) for _sale in range(2))
    settle_debt(cluster, partly_paid, "70", date(2026, 12, 1))
    for sale in (old, partly_paid, add_debt(cluster, "500", CategoryKey.SERVICES, date(2027, 2, 1))):
        cluster.ledger.cancel_receivable(sale, cluster.today)

    assert read_amounts(cluster.ledger.report(2026)) == {CategoryKey.SERVICES: 200}
    report = cluster.ledger.report(2027)
    assert read_amounts(report) == {CategoryKey.BAD_DEBTS: 130}
    assert read_amounts(cluster.ledger.report(2027, CASH)) == {}
    assert_figures_equal_their_lists(cluster, report)


def test_a_mistaken_sale_of_a_locked_year_lowers_the_income(cluster: Application) -> None:
    sales = [add_debt(cluster, "100", CategoryKey.SERVICES, date(2026, 11, 2)) for _sale in range(2)]
    settle_debt(cluster, sales[0], "70", date(2026, 12, 1))
    cluster.closing.lock(date(2026, 12, 31))
    for sale in sales:
        cluster.ledger.cancel_receivable(sale)
    assert read_amounts(cluster.ledger.report(2027)) == {CategoryKey.SERVICES: -130}


def test_an_unpaid_bill_is_to_pay_and_is_an_expense_on_the_accrual_basis_only(cluster: Application) -> None:
    add_debt(cluster, "-90", CategoryKey.RENT, date(2027, 2, 1))
    accrued = cluster.ledger.report(2027)
    paid = cluster.ledger.report(2027, CASH)
    assert accrued.expenses == 90
    assert paid.expenses == 0
    assert accrued.to_pay == 90
    assert paid.to_pay == 90
    assert paid.owed == 0
    assert paid.accounts == ()
    assert_figures_equal_their_lists(cluster, accrued)


def test_the_vat_held_in_francs_has_no_decimals(app: Application) -> None:
    InitialSetup(CreateAssociation(name="Grappe", territory=Territory.CALEDONIE, currency="XPF")).perform(app)
    sale = add_debt(app, "10000", CategoryKey.SERVICES, date(2027, 1, 4))
    add_vat(app, sale, "1100", date(2027, 1, 4))
    settle_debt(app, sale, "5000", date(2027, 2, 1))

    report = app.ledger.report(2027, CASH)
    assert (report.income, report.vat) == (4505, 495)


def test_a_budget_in_francs_cannot_have_decimals(app: Application) -> None:
    InitialSetup(CreateAssociation(name="Grappe", territory=Territory.CALEDONIE, currency="XPF")).perform(app)

    with pytest.raises(UserError, match="décimales"):
        app.ledger.set_budget(find_category(app, CategoryKey.RENT), 2028, Decimal("10.50"))


def test_a_budget_is_saved_replaced_removed_and_never_negative(cluster: Application) -> None:
    rent = find_category(cluster, CategoryKey.RENT)
    for amount in (Decimal(600), Decimal(650), None):
        cluster.ledger.set_budget(rent, 2028, amount)
        assert next(row for row in cluster.ledger.report(2027).categories if row.id == rent).next_budget == amount

    with pytest.raises(UserError, match="signe moins"):
        cluster.ledger.set_budget(rent, 2028, Decimal(-1))


def test_the_position_and_the_way_to_the_cash_are_those_worked_out_by_hand(club: Application) -> None:
    add_debt(club, "-90", CategoryKey.RENT, LATER_DAY)
    accrued = club.ledger.report(2025, ACCRUAL)
    assert read_table_lines(accrued, "Situation financière simplifiée") == {
        "Trésorerie": (4245, Decimal("4587.30")),
        "Sommes dues à l’association": (0, 80),
        "Total de l’actif": (4245, Decimal("4667.30")),
        "Réserves": (4245, 4245),
        "Résultat de l’exercice": (None, Decimal("332.30")),
        "Factures et notes de frais à payer": (0, 90),
        "Total du passif": (4245, Decimal("4667.30")),
    }
    steps = read_table_lines(accrued, "Du résultat à la trésorerie")
    assert [amount for (amount,) in steps.values()] == [Decimal("332.30"), -80, 90, Decimal("342.30")]
    assert club.ledger.report(2026, ACCRUAL).closing.reserves == Decimal("4577.30")

    paid = club.ledger.report(2025, CASH)
    assert (paid.closing.assets, paid.closing.liabilities) == (Decimal("4587.30"), Decimal("4587.30"))
    assert list(read_table_lines(paid, "Sommes impayées, hors totaux").values()) == [(80,), (90,)]


def test_reserves_count_an_opening_balance_once_even_if_it_includes_earlier_transactions(cluster: Application) -> None:
    record(cluster, "-200", CategoryKey.RENT, date(2026, 3, 2))
    cluster.ledger.save_account(SaveAccount(name="Banque", opening_balance=Decimal(1000), opened_on=date(2026, 6, 1)))

    reports = [cluster.ledger.report(year) for year in (2026, 2027)]
    assert [report.closing.reserves for report in reports] == [1200, 1000]
    for report in reports:
        assert_figures_equal_their_lists(cluster, report)


def test_a_budget_starts_from_last_years_result_or_budget_and_keeps_what_was_typed(club: Application) -> None:
    def read_budget(year: int) -> dict[CategoryKey | None, Decimal]:
        return {row.key: row.budget for row in club.ledger.report(year).categories if row.budget}

    club.ledger.set_budget(find_category(club, CategoryKey.RENT), 2026, Decimal(650))
    assert_undoable(club, lambda: club.ledger.start_budget(2026, BudgetSource.RESULT))
    assert read_budget(2026) == read_amounts(club.ledger.report(2025)) | {CategoryKey.RENT: 650}

    club.ledger.start_budget(2027, BudgetSource.BUDGET)
    assert read_budget(2027) == read_budget(2026)
    with pytest.raises(UserError, match="aucun montant"):
        club.ledger.start_budget(2027, BudgetSource.BUDGET)


def test_every_line_shows_its_gap_to_the_budget_and_the_gaps_add_up(club: Application) -> None:
    for key, amount in ((CategoryKey.RENT, 650), (CategoryKey.TAXES, 40)):
        club.ledger.set_budget(find_category(club, key), 2025, Decimal(amount))

    lines = read_table_lines(club.ledger.report(2025), "Dépenses")
    assert lines["Loyers et salles"] == (600, 650, -50)
    assert lines["Impôts et taxes"] == (0, 40, -40)
    assert lines["Frais bancaires"] == (15, None, 15)
    assert lines["Total des dépenses"] == (Decimal("821.70"), 690, Decimal("131.70"))


def test_the_pdf_has_two_pages_even_with_every_category(club: Application) -> None:
    for row in club.ledger.categories():
        club.ledger.set_budget(row.id, 2026, Decimal(100))

    pdf = BytesIO()
    assert club.ledger.write_report_pdf(club.ledger.report(2025), pdf) == 2
    text = " ".join(extract_pdf_text(pdf.getvalue()).split())
    assert all(part in text for part in ("2025-2026", "342,30", "Budget 2026-2027", "trésorerie"))
    assert "Budget 2025-2026" not in text


@pytest.mark.release
def test_the_pdf_takes_no_second_page_for_a_few_figures(app: Application) -> None:
    create_club(app)
    for key in list(CategoryKey)[-12:]:
        record(app, "-10", key)
        pdf = BytesIO()
        if app.ledger.write_report_pdf(app.ledger.report(2025), pdf) == 2:
            assert extract_pdf_text(pdf.getvalue()).split("Page 1 sur 2")[1].count("€") > 4


def test_the_activity_report_quotes_the_financial_report_until_it_is_frozen(club: Application) -> None:
    keys = ("income", "expenses", "result")
    assert [club.annual_report.report(2025).value(key) for key in keys] == [116400, 82170, 34230]

    club.annual_report.freeze(2025)
    record(club, "-10", CategoryKey.RENT)
    detail = club.annual_report.detail(2025)
    assert detail.report.value("result") == 34230
    assert set(detail.changed) == {"expenses", "result"}


def test_the_command_prints_the_report_and_writes_its_workbook(run, tmp_path: Path) -> None:
    file = tmp_path / "club.secretariat"
    workbook = tmp_path / "comptes.xlsx"
    run("new", file, "--name", "Club")
    finance = ("--db", file, "finance")
    day = date(read_system_date().year - 1, 3, 2)
    run(*finance, "account", "add", "Banque", "--opening", "100", "--on", f"01/01/{day.year}")
    run(*finance, "expense", "12,50", "--account", "Banque", "--category", "Assurance", "--on", f"{day:%d/%m/%Y}")

    printed = json.loads(run(*finance, "report", "--year", day.year, "--json", "--xlsx", workbook).out)
    assert [printed[key] for key in ("income", "expenses", "result", "owed")] == ["0.00", "12.50", "-12.50", "0.00"]
    assert printed["categories"] == [{"name": "Assurance", "kind": "expense", "amount": "12.50"}]
    assert printed["accounts"] == [{"name": "Banque", "opening": "100.00", "closing": "87.50"}]
    assert ("Banque", "100", "87,5") in [row.cells for row in read_table(workbook).rows]
    assert (printed["reserves"], printed["assets"]) == ("100.00", "87.50")
    run(*finance, "budget", "--year", day.year + 1, "--from", "result")
    assert f"Budget {day.year + 1}" in run(*finance, "report", "--year", day.year).out
    assert "Résultat (déficit)" in run(*finance, "report", "--year", day.year).out


def test_a_comment_belongs_to_its_year_and_is_printed(app: Application, tmp_path: Path) -> None:
    create_club(app)
    app.ledger.save_report_comment(SaveTreasurerComment(year=2025, text="Bonne saison.\n\nLa mairie prête la salle.\n"))
    assert app.ledger.report(2026).comment == ""
    app.ledger.write_report_pdf(app.ledger.report(2025), tmp_path / "rapport.pdf")
    assert "La mairie prête la salle." in extract_pdf_text(tmp_path / "rapport.pdf")
