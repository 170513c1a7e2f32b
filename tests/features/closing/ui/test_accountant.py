"""« Comptable » on the demonstration: what is missing, the file, the lock."""

from __future__ import annotations

import email
import zipfile
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.core.locale_formatting import format_short_date
from secretariat.core.routes import PaymentsRoute
from secretariat.features.accounts_tab.ui.accountant_page import AccountingExportView
from secretariat.features.closing.routes import AccountingRoute
from secretariat.features.closing.rows import AccountingDocumentKind, ClosingIssue, ClosingIssueKind
from secretariat.features.closing.text import format_closing_issue
from secretariat.features.dues.commands import CancelPayment, RecordPayment
from secretariat.features.dues.ui.page import DuesPage
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.formats.table_reader import read_table
from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui.context import Notice
from tests.helpers.ui.forms import find_open_form
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.menus import list_entries
from tests.helpers.ui.screens import get_app
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import preview_shown, settle

pytestmark = [pytest.mark.leaves_home, pytest.mark.usefixtures("no_stray_windows")]


def page_of(window: MainWindow) -> DuesPage:
    page = window.current_page()
    assert isinstance(page, DuesPage)
    return page


def last_year(window: MainWindow) -> AccountingPeriod:
    return get_app(window).closing.accounts().years[1]


def shown(window: MainWindow) -> AccountingExportView:
    """Open the accounting view on last year."""
    window.go_to(AccountingRoute())
    view = window.current_page()
    assert isinstance(view, AccountingExportView)
    view.show_period(last_year(window))
    settle(window)
    return view


def pay(window: MainWindow, **more: object) -> int:
    command = RecordPayment(payer="SARL Untel", amount=Decimal(25), paid_on=last_year(window).last_on)
    return get_app(window).dues.record_payment(replace(command, **more))  # type: ignore[arg-type]


@pytest.fixture(autouse=True)
def _owed(demo_window: MainWindow) -> None:
    """In the small demonstration, last year is all paid."""
    dues = get_app(demo_window).dues
    year = last_year(demo_window)
    row = next(row for row in dues.payments() if year.contains(row.paid_on))
    dues.cancel_payment(CancelPayment(id=row.id, version=row.version, reason="Impayé", ended_on=row.paid_on))


@pytest.fixture
def notices(demo_window: MainWindow) -> list[Notice]:
    notices: list[Notice] = []
    demo_window.context.notices.posted.connect(notices.append)
    return notices


@pytest.mark.quick
def test_the_checks_the_file_and_the_lock_follow_each_other_and_each_button_leads_somewhere(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    pay(demo_window, method=PaymentMethod.CHEQUE, deposit_from=last_year(demo_window).last_on)
    demo_window.resize(911, 485)
    view = shown(demo_window)
    assert view.gaps.y() < view.pieces.y() < view.locking.y()
    assert view.gaps.height() >= view.gaps.minimumSizeHint().height()
    assert_accessible(view)
    assert_no_cut_text(view, allow_elided=True)
    assert view.accounts is not None
    assert {ClosingIssueKind.CHEQUES, ClosingIssueKind.CREDITS} <= {gap.lack for gap in view.accounts.gaps}
    for at in range(len(view.accounts.gaps)):
        [button for button in view.gaps.findChildren(QPushButton) if button.isVisible()][at].click()
        settle(demo_window)
        assert not view.isVisible()
        demo_window.go_to(AccountingRoute())
        user.wait(600)
    view.show_period(AccountingPeriod.from_months(date(2001, 1, 1), 12))
    settle(demo_window)
    assert (view.empty.isVisible(), view.empty.title.text()) == (True, "Aucune opération en 2001")


def test_whatever_may_be_missing_has_its_own_words_and_its_button(demo_window: MainWindow) -> None:
    view = shown(demo_window)
    year = last_year(demo_window)
    assert view.accounts is not None
    gaps = tuple(
        ClosingIssue(lack=lack, count=2, amount=Decimal(5), days=year, account="Compte") for lack in ClosingIssueKind
    )
    view.gaps.show_accounts(replace(view.accounts, gaps=gaps))
    settle(demo_window)
    assert len({format_closing_issue(gap, "EUR")[0] for gap in gaps}) == len(ClosingIssueKind)
    assert len([button for button in view.gaps.findChildren(QPushButton) if button.isVisible()]) == len(
        ClosingIssueKind
    )


def test_tab_goes_from_the_period_to_what_is_missing_and_ends_on_the_lock(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    pay(demo_window)
    view = shown(demo_window)
    met = list[QWidget]()
    assert view.period.hasFocus()
    while not view.locking.lock.hasFocus() and len(met) < 30:
        user.press("Tab")
        met += [area for area in view.focus_areas() if area.isAncestorOf(demo_window.focusWidget())]
    assert list(dict.fromkeys(met)) == view.focus_areas()


def test_a_file_that_was_given_is_had_again_after_the_accounts_changed(demo_window: MainWindow, home: Path) -> None:
    get_app(demo_window).closing.export_archive(given := home / "remis.zip", last_year(demo_window))
    pay(demo_window)
    demo_window.context.ask_save = lambda _parent, _title, _name, _kinds: home / "encore.zip"
    list_entries(shown(demo_window).build_more_menu())[-1].trigger()
    settle(demo_window)
    assert (home / "encore.zip").read_bytes() == given.read_bytes()


def test_ctrl_e_makes_the_file_of_what_is_ticked_and_offers_the_e_mail(
    demo_window: MainWindow, user: SimulatedUser, home: Path, notices: list[Notice], monkeypatch: pytest.MonkeyPatch
) -> None:
    view = shown(demo_window)
    handed = list[Path]()
    demo_window.context.ask_save = lambda _parent, _title, name, _kinds: home / name
    monkeypatch.setattr(
        "secretariat.features.accounts_tab.ui.accountant_page.open_file", lambda _context, path: handed.append(path)
    )
    view.pieces.choose.click()
    settle(demo_window)
    view.pieces.lines[AccountingDocumentKind.DUES].tick.click()
    user.press("Ctrl+E")
    settle(demo_window)
    name = f"Dossier-{last_year(demo_window).first_on.year}.zip"
    with zipfile.ZipFile(home / name) as archive:
        assert [Path(entry).suffix for entry in archive.namelist()[:3]] == [".pdf", ".txt", ".pdf"]
        assert not [entry for entry in archive.namelist() if entry.startswith("Cotisations")]
        assert "volat" in archive.namelist()[-1], "hours were given last year"
    assert (notices[-1].written, view.pieces.export_button.text()) == (home / name, "Recréer le dossier")
    assert notices[-1].on_action is not None
    notices[-1].on_action()
    settle(demo_window)
    parts = email.message_from_bytes(handed[0].read_bytes()).walk()
    assert [part.get_payload(decode=True) for part in parts if part.get_filename()] == [(home / name).read_bytes()]
    pay(demo_window)
    settle(demo_window)
    assert view.pieces.pill.text == "À renvoyer au comptable"
    view.pieces.lines[AccountingDocumentKind.OWED].preview_button.click()
    settle(demo_window)
    preview_shown().reject()


def test_locking_is_asked_wins_over_undo_and_is_lifted_with_a_reason(
    demo_window: MainWindow, user: SimulatedUser, notices: list[Notice]
) -> None:
    payment = pay(demo_window)
    app = get_app(demo_window)
    year = last_year(demo_window)
    entry = app.history()[0].id
    view = shown(demo_window)
    asked = list[str]()
    for answer in (False, True):
        demo_window.context.ask = lambda _parent, title, _text, answer=answer, **_options: asked.append(title) or answer
        user.double_click(view.locking.lock)
        user.wait(600)
        settle(demo_window)
        assert app.closing.locked_until() == (year.last_on if answer else None)
    assert [format_short_date(year.last_on) in title for title in asked] == [True, True]
    assert (view.locking.text.text()[:13], view.locking.lock.isVisible()) == ("Verrouillé le", False)
    demo_window.undo(entry)
    settle(demo_window)
    assert "période verrouillée" in notices[-1].text
    assert notices[-1].on_action is not None
    notices[-1].on_action()
    settle(demo_window)
    assert page_of(demo_window).payments.list.table.current_row().id == payment
    assert "ended_on" in find_open_form(demo_window).fields
    shown(demo_window).build_more_menu().actions()[0].trigger()
    user.wait(200)
    user.type("Un chèque oublié")
    user.press("Return")
    settle(demo_window)
    assert (app.closing.locked_until(), view.locking.lock.isVisible()) == (year.day_before, True)


def test_a_period_that_runs_is_not_locked_and_any_two_days_are_a_period(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    view = shown(demo_window)
    year = last_year(demo_window).first_on.year
    view.period.activated.emit(0)
    settle(demo_window)
    assert (view.locking.lock.isEnabled(), "provisoire" in view.dates.text()) == (False, True)
    view.period.activated.emit(view.period.count() - 1)
    user.wait(200)
    for day in (f"10/02/{year}", f"20/03/{year}"):
        user.type(day)
        user.press("Return")
    settle(demo_window)
    assert view.period.currentText() == f"10/02/{year} – 20/03/{year}"
    assert view.pieces.lines[AccountingDocumentKind.JOURNAL].kind.text == "Excel"


def test_the_payments_that_are_exported_add_up_to_what_the_screen_says(demo_window: MainWindow, home: Path) -> None:
    """Cancelled payments were in the sum, and no member had its number."""
    pay(demo_window)
    get_app(demo_window).undo()
    demo_window.context.ask_save = lambda *_args: home / "paiements.csv"
    demo_window.go_to(PaymentsRoute())
    settle(demo_window)
    page_of(demo_window).export_rows()
    settle(demo_window)
    table = read_table(home / "paiements.csv")
    rows = [dict(zip(table.headers, row.cells, strict=True)) for row in table.rows]
    received = sum(row.amount for row in get_app(demo_window).dues.payments() if row.is_received)
    assert sum(Decimal(row["Montant"].replace(",", ".")) for row in rows) == received
    assert [row["État"] for row in rows if not row["N°"]] == ["Annulé"]
