"""Test the financial report page: its figures, its budget and attaching the report to the assembly."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QPushButton, QWidget

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.roles import Role
from secretariat.db.store import Store
from secretariat.features.accounts_tab.ui.financial_report_page import FinancialReportPage
from secretariat.features.association.rules import MeetingKind
from secretariat.features.closing.routes import AccountingRoute
from secretariat.features.closing.rows import ClosingIssueKind
from secretariat.features.ledger.routes import FinancialReportRoute, TransactionsRoute
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey, PaymentMethod
from secretariat.features.meetings.commands import SaveDocument, SaveMeeting
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.club_year import enter_club_year, record
from tests.helpers.ui.forms import close_dialogs
from tests.helpers.ui.windows import open_on_blank_page, preview_shown, settle


@pytest.fixture
def page(window: MainWindow, tmp_path: Path, clock: FixedClock) -> FinancialReportPage:
    file = tmp_path / "club.secretariat"
    app = Application(Store.create(file, clock=clock))
    enter_club_year(app)
    app.close_without_backup()

    open_on_blank_page(window, str(file))
    window.go_to(FinancialReportRoute(2025))
    settle(window)
    return window.current_page()


def find_cell(page: FinancialReportPage, name: str) -> QWidget:
    cells = (*page.results.cells.values(), *page.balances.cells.values())
    return next(cell for cell in cells if cell.accessibleName().startswith(name))


@pytest.mark.quick
def test_switching_the_basis_changes_the_result_and_the_explanation(
    window: MainWindow, page: FinancialReportPage
) -> None:
    assert find_cell(page, "Résultat (excédent) · 2025-2026").text().startswith("342,30")

    dialog = window.show_settings("accounting")
    settle(window)
    dialog.section("accounting").counts_unpaid.click()
    settle(window)
    dialog.accept()
    settle(window)

    assert find_cell(page, "Résultat (excédent) · 2025-2026").text().startswith("422,30")
    assert "même impayées" in page.results.note.text()


def test_a_category_figure_filters_the_transactions_until_the_page_is_left(
    window: MainWindow, page: FinancialReportPage
) -> None:
    assert not any("2024-2025" in cell.accessibleName() for cell in page.results.cells.values())

    find_cell(page, "Cotisations · 2025-2026").click()
    settle(window)
    book = window.current_page()
    assert book.transactions.filter.category_id is not None

    window.go_to(FinancialReportRoute(2025))
    window.subtabs.buttons[0].click()
    settle(window)
    assert window.current_page() == book
    assert book.transactions.filter.category_id is None


def test_clicking_the_amount_owed_opens_the_list_of_unpaid_dues(window: MainWindow, page: FinancialReportPage) -> None:
    find_cell(page, "Sommes dues").click()
    settle(window)

    book = window.current_page()
    assert [(row.label, row.balance) for row in book.current_list.rows] == [("Cotisation 2025-2026", 40)] * 2


def test_the_report_of_a_year_that_the_assembly_does_not_approve_is_attached_only_if_confirmed(
    window: MainWindow, page: FinancialReportPage
) -> None:
    app = window.context.opened
    questions = []
    meeting_id = app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today + timedelta(days=20))
    )
    year = app.annual_report.reporting_year(meeting_id)
    app.store.role = Role.MONEY
    page.show_year(year + 1)
    settle(window)

    for answer in (False, True):
        window.context.ask = lambda _parent, _title, text, answer=answer, **_options: questions.append(text) or answer
        page.attach_button.click()
        settle(window)
        assert any(document.digest for document in app.meetings.detail(meeting_id).documents) is answer

    assert f"approuve les comptes de {year}-{year + 1}" in questions[0]


def test_enter_saves_a_budget_and_goes_down_the_column(window: MainWindow, page: FinancialReportPage) -> None:
    window.activateWindow()
    page.all_button.click()
    first, second = (find_cell(page, f"{name} · Budget 2026-2027") for name in ("Cotisations", "Dons"))

    first.setFocus()
    QTest.keyClicks(first, "300")
    QTest.keyClick(first, Qt.Key.Key_Return)
    QTest.keyClicks(page.focusWidget(), "5")
    settle(window)
    assert page.focusWidget() == second
    assert second.text() == "5"

    # A text that is not an amount keeps the focus and is not saved.
    QTest.keyClicks(second, "0x")
    QTest.keyClick(second, Qt.Key.Key_Return)
    settle(window)
    assert page.focusWidget() == second
    assert second.text() == "50x"
    assert second.property("state") == "error"
    assert [row.next_budget for row in page.detail.report.categories if row.next_budget] == [Decimal(300)]
    assert find_cell(page, "Total des recettes · Budget 2026-2027").text().startswith("300,00")


def test_one_click_starts_next_years_budget_from_this_years_result(
    window: MainWindow, page: FinancialReportPage
) -> None:
    (link,) = (link for link in page.budget_links.values() if link.isVisible())
    assert link.text().endswith("reprendre le réalisé 2025-2026")

    link.click()
    settle(window)
    assert find_cell(page, "Résultat (excédent) · Budget 2026-2027").text().startswith("342,30")
    assert not link.isVisible()


def test_attaching_the_report_fills_the_assemblys_accounts_document_and_can_update_it(
    window: MainWindow, page: FinancialReportPage
) -> None:
    app = window.context.opened
    meeting_id = app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today + timedelta(days=20))
    )
    for title in ("Rapport du vérificateur aux comptes", "Comptes annuels"):
        app.meetings.save_document(SaveDocument(meeting_id=meeting_id, title=title))
    page.show_year(app.annual_report.reporting_year(meeting_id))
    settle(window)

    digests = set()
    for label, expense in (("Joindre", "-10"), ("Mettre à jour", "-20")):
        assert page.attach_button.text().startswith(label)
        page.attach_button.click()
        settle(window)
        assert page.attach_button.text().startswith("Joint à")
        auditors, accounts = app.meetings.detail(meeting_id).documents
        assert auditors.digest is None
        assert accounts.file_name.startswith("Rapport financier")
        digests.add(accounts.digest)

        # A new expense makes the attached report out of date.
        record(app, expense, CategoryKey.RENT)
        settle(window)
    assert len(digests) == 2


def test_the_pdf_of_a_report_with_warnings_is_opened_or_attached_only_if_confirmed(
    window: MainWindow, page: FinancialReportPage
) -> None:
    app = window.context.opened
    meeting_id = app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today + timedelta(days=20))
    )
    record(app, "-5000", CategoryKey.SUPPLIES, method=PaymentMethod.CASH)
    page.show_year(app.annual_report.reporting_year(meeting_id))
    settle(window)

    questions = []
    window.context.ask = lambda _parent, _title, text, **_options: bool(questions.append(text))
    page.print_rows()
    page.attach_button.click()
    settle(window)
    assert ["Caisse" in text for text in questions] == [True, True]
    assert QApplication.activeModalWidget() is None
    assert not any(document.digest for document in app.meetings.detail(meeting_id).documents)

    window.context.ask = lambda *_texts, **_options: True
    page.print_rows()
    settle(window)
    assert preview_shown().preview.page_count
    close_dialogs(window)


def test_a_negative_cash_box_is_shown_above_the_report(window: MainWindow, page: FinancialReportPage) -> None:
    assert not page.warnings.isVisible()

    record(window.context.opened, "-5000", CategoryKey.SUPPLIES, method=PaymentMethod.CASH)
    settle(window)
    assert page.warnings.isVisible()
    assert [warning.lack for warning in page.detail.warnings] == [ClosingIssueKind.NEGATIVE_CASH]

    page.warnings.findChild(QPushButton).click()
    settle(window)
    shown = window.current_page().transactions
    cash = shown.host.book.find_account(AccountKind.CASH)
    assert shown.filter.account_id == cash.id
    assert shown.filter.first_on == page.detail.report.period.first_on


def test_a_new_closing_date_reaches_the_open_pages(window: MainWindow, page: FinancialReportPage) -> None:
    window.go_to(AccountingRoute())
    settle(window)
    dialog = window.show_settings("closing")
    settle(window)
    section = dialog.section("closing")

    # A new closing month needs a transition year to be chosen.
    section.month.set_value(12)
    section.save()
    assert list(section.form.invalid_keys()) == ["transition"]

    section.transition.set_value("2025-09-01/2025-12-31")
    section.transition.activated.emit(section.transition.currentIndex())
    assert not section.form.invalid_keys()
    settle(window)
    section.save()
    settle(window)
    dialog.accept()
    settle(window)
    assert window.current_page().accounts.span.last_on.month == 12

    # The report and the transactions follow the new financial years.
    window.go_to(FinancialReportRoute(2025))
    settle(window)
    assert page.years.currentText().split() == ["2025", "(4", "mois)"]

    window.go_to(TransactionsRoute())
    settle(window)
    assert window.current_page().transactions.filter.first_on == date(window.context.today().year, 1, 1)


def test_declining_to_move_a_paid_season_restores_its_start_month_in_the_form(
    window: MainWindow, page: FinancialReportPage
) -> None:
    questions = []
    window.context.choose = lambda _parent, question: questions.append(question.text) or False
    dialog = window.show_settings("association")
    settle(window)
    section = dialog.section("association")

    section.month.set_value(1)
    section.save()
    settle(window)

    assert "Clôture des comptes" in questions[0]
    assert section.month.value() == 9
    dialog.accept()
