"""Test the « Subventions » page."""

from __future__ import annotations

from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication

from secretariat import bootstrap
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.grants.ui.files_dialog import GrantFilesDialog
from secretariat.features.ledger.rules.kinds import AccountingBasis
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.kit.list_page import ListPage
from tests.helpers.services.grants import granted
from tests.helpers.ui.forms import close_dialogs, find_open_form
from tests.helpers.ui.grants import show_grants
from tests.helpers.ui.money_received import save_payment
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import open_on_blank_page, preview_shown, settle

pytestmark = [pytest.mark.usefixtures("no_stray_windows"), pytest.mark.leaves_home]


def submit_form(window: MainWindow, user: SimulatedUser, **typed: str) -> None:
    """Replace the text of the given fields in the open form, and submit it."""
    settle(window)
    form = find_open_form(window)
    window.activateWindow()
    for key, text in typed.items():
        form.focus(key)
        user.type(text)
        if QApplication.activePopupWidget():
            user.press("Esc")
        window.activateWindow()  # without a screen, nothing gives the keyboard back after a list of names
        user.wait()
    user.press("Ctrl+Return")
    settle(window)


def choose_action(window: MainWindow, page: ListPage, text: str) -> None:
    """Run the action of the selected row whose label starts with a text."""
    actions = page.list_actions(page.list.table.current_row())
    next(call for label, call, _condition in actions if label.startswith(text))()
    settle(window)


def test_a_first_grant_is_paid_in_two_parts_then_corrected(window: MainWindow, user: SimulatedUser, home: Path) -> None:
    file = home / "cluster.secretariat"
    created = bootstrap.new_association(file, Settings())
    created.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    created.store.close()
    open_on_blank_page(window, str(file))
    app = window.context.opened
    page = show_grants(window)
    year = app.today.year

    user.click(page.new_button)
    submit_form(window, user, funder="Région", purpose="Forum", granted="5000", decided_on=f"02/01/{year}")
    assert page.grants.inspector.title.text() == f"Forum {year}"

    for amount, state in (("3000", "Versée en partie"), ("", "Versée")):
        user.click(page.grants.inspector.buttons[0])
        save_payment(window, amount)
        assert page.grants.inspector.state.text == state
    assert [payment.amount for payment in page.payments.rows] == [2000, 3000]
    assert app.annual_report.report(year).value("subsidies") == 500_000

    choose_action(window, page.grants, "Corriger un versement")
    user.click(page.payments.inspector.buttons[0])
    submit_form(window, user, amount="1800")
    assert page.payments.list.table.current_row().amount == 1800

    show_grants(window)
    choose_action(window, page.grants, "Abandonner le solde")
    submit_form(window, user)
    assert page.grants.inspector.state.text == "Versée"
    assert [app.ledger.report(year, basis).income for basis in AccountingBasis] == [4800, 4800]


def test_a_payment_is_proposed_for_the_first_year_and_may_pay_the_next(demo_window: MainWindow) -> None:
    app = demo_window.context.opened
    page = show_grants(demo_window, granted(app, 9000, year_to=2028, funder="Ademe"))

    for amount, received in (("", 3000), ("4000", 7000)):
        choose_action(demo_window, page.grants, "Saisir un versement")
        save_payment(demo_window, amount)
        assert page.grants.list.table.current_row().received == received


def test_a_grant_prints_its_statement_and_lists_its_expenses(demo_window: MainWindow) -> None:
    page = show_grants(demo_window, 1)
    choose_action(demo_window, page.grants, "Compte rendu financier (PDF)")
    assert preview_shown().preview.page_count == 1
    close_dialogs(demo_window)

    choose_action(demo_window, page.grants, "Voir les dépenses")
    assert [line.expense for line in demo_window.current_page().transactions.rows] == [84_000, 84_000]


def test_a_file_is_added_to_a_grant(demo_window: MainWindow, user: SimulatedUser, tmp_path: Path) -> None:
    file = tmp_path / "notification.txt"
    file.write_text("Accordée", "utf-8")
    demo_window.context.ask_open = lambda *_given: file
    page = show_grants(demo_window, 2)

    choose_action(demo_window, page.grants, "Fichiers")
    dialog = demo_window.findChild(GrantFilesDialog)
    user.click(dialog.attach_button)
    settle(demo_window)

    assert [row.name for row in dialog.table.shown_rows()] == [file.name]
    dialog.accept()
