"""Test the « Subventions » page."""

from __future__ import annotations

from datetime import date
from pathlib import Path
from zipfile import ZipFile

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QApplication, QMenu, QPushButton

from secretariat.features.grants.commands import SaveGrantAnswers
from secretariat.features.grants.rules import GrantDocumentKind, GrantStatus
from secretariat.features.grants.service import GrantsService
from secretariat.features.grants.ui.dossier_dialog import GrantDossierDialog
from secretariat.features.grants.ui.form_parts import build_new_name_check
from secretariat.features.grants.ui.view import GrantsView
from secretariat.features.ledger.rules.kinds import CategoryKey
from secretariat.features.ledger.ui.shared.pickers import AccountComboBox
from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui.widgets.table_checkable import CheckableTableView
from tests.helpers.services.grants import book, category_id
from tests.helpers.statutes_pdf import statutes_pdf
from tests.helpers.ui.forms import find_open_form
from tests.helpers.ui.grants import grants
from tests.helpers.ui.money_received import save_payment
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle

pytestmark = [pytest.mark.usefixtures("no_stray_windows"), pytest.mark.leaves_home]


def submit_form(window: MainWindow, user: SimulatedUser, **typed: str) -> None:
    """Replace the text of the given fields in the open form, and submit it."""
    form = find_open_form(window)
    form.window().activateWindow()
    for key, text in typed.items():
        form.focus(key)
        user.type(text)
        if QApplication.activePopupWidget():
            user.press("Esc")
        form.window().activateWindow()  # without a screen, nothing gives the keyboard back after a list of names
        user.wait()
    user.press("Ctrl+Return")
    settle(window)
    assert QApplication.activeModalWidget() is None, form.values()


def click_step(view: GrantsView, user: SimulatedUser, rank: int) -> None:
    """Click near the left edge of one of the six steps, counted from 0."""
    user.click(view.steps, QPoint(view.steps.width() * rank // 6 + 30, 14))


def choose_in_open_menu(text: str) -> None:
    menu = QApplication.activePopupWidget()
    assert isinstance(menu, QMenu)
    action = next(action for action in menu.actions() if action.text() == text)
    menu.hide()
    action.trigger()


def list_warnings(view: GrantsView) -> list[str]:
    return [" ".join(strip.text.text().split()) for strip in view.strips if strip.isVisible()]


def open_then_save_dossier(window: MainWindow, user: SimulatedUser, target: Path) -> tuple[GrantDossierDialog, ZipFile]:
    """Open the dossier, then save it, each with Ctrl+Return."""
    window.context.ask_save = lambda *_given: target
    window.activateWindow()
    window.current_page().steps.setFocus()  # type: ignore[union-attr]
    user.press("Ctrl+Return")
    dialog = QApplication.activeModalWidget()
    assert isinstance(dialog, GrantDossierDialog)
    dialog.activateWindow()
    user.wait(600)
    user.press("Ctrl+Return")
    settle(window)
    return dialog, ZipFile(target)


def test_a_grant_is_followed_from_its_request_to_its_final_report(
    demo_window: MainWindow, user: SimulatedUser, home: Path
) -> None:
    view = grants(demo_window)
    year = demo_window.context.today().year - 2
    user.click(view.create_button)
    submit_form(demo_window, user, funder="Feder", action="Cyber", asked="24000", year_from=str(year))
    assert view.title.whole_text() == f"Cyber {year}"
    assert view.pill.text == "Demande à terminer"

    # Enter the budget, then share an expense beyond 100 % and correct it.
    app = demo_window.context.opened
    book(app, -61_000, CategoryKey.SALARIES, date(year, 5, 4), description="Paies")
    settle(demo_window)
    user.click(view.budget.edit_button)
    submit_form(demo_window, user, **{str(category_id(app, CategoryKey.SALARIES)): "30000"})
    user.click(view.costs.add_button)
    picker = QApplication.activeModalWidget().findChild(CheckableTableView)
    line = next(line for line, cost in enumerate(picker.shown_rows()) if cost.label == "Paies")
    index = picker.rows_model().index(line, 0)
    picker.scrollTo(index)
    user.click(picker.viewport(), picker.visualRect(index).center())
    submit_form(demo_window, user, percent="60", action0="Forum", percent0="30", action1="Prix", percent1="15")
    assert list_warnings(view) == ["Les mêmes dépenses sont présentées deux fois aux financeurs, pour 3 050 €"]
    assert "Paies" in view.strips[0].detail.text()
    table = view.costs.table
    user.click(table.viewport(), table.visualRect(view.costs.model.index(0, 3)).center())
    submit_form(demo_window, user, percent1="10")
    assert list_warnings(view) == []
    assert view.costs.total.texts["kept"] == "36\u202f600\xa0€"

    # Send the request.
    dialog, request = open_then_save_dossier(demo_window, user, home / "demande.zip")
    assert {"01-demande.pdf", "03-administrateurs.pdf"} < set(request.namelist())
    assert "02 · Statuts en vigueur" in request.read("00-a-fournir.txt").decode()
    assert view.pill.text == "Demande à terminer"
    user.click(dialog.sent_button)
    submit_form(demo_window, user, done_on=f"02/01/{year}")
    assert view.pill.text == "Décision attendue"
    assert not view.dossier_card.entries.isVisible()
    assert "demande.zip" in view.dossier_card.saved_copy_label.text()

    # Record the decision and the agreement, and plan an advance.
    click_step(view, user, 1)
    submit_form(demo_window, user, done_on=f"12/01/{year}", granted="24000")
    assert "convention écrite" in list_warnings(view)[0]
    click_step(view, user, 2)
    submit_form(demo_window, user, done_on=f"12/03/{year}", cap_percent="75")
    click_step(view, user, 3)
    choose_in_open_menu("Prévoir un versement…")
    submit_form(demo_window, user, amount="14400")

    # Link the advance to an income of the ledger.
    book(app, 14_400, CategoryKey.GRANTS, date(year, 4, 3))
    settle(demo_window)
    user.click(view.link_button)
    submit_form(demo_window, user)
    assert "14\u202f400\xa0€ reçus" in view.steps.accessibleDescription()

    # Explain the gap with the budget, and attach the signed agreement.
    user.click(view.story.edit_button)
    gap = next(key for key in find_open_form(demo_window).fields if key != "story")
    submit_form(demo_window, user, **{gap: "Un poste"})
    (home / "signee.pdf").write_bytes(statutes_pdf())
    demo_window.context.ask_open = lambda *_given: home / "signee.pdf"
    user.click(view.dossier_card.entries.lines()[2])
    dialog = QApplication.activeModalWidget()
    settle(demo_window)
    user.click(dialog.supply_button)
    settle(demo_window)
    assert dialog.document_kind == GrantDocumentKind.CONVENTION
    assert dialog.preview.page_count == 2
    user.click(
        next(button for button in dialog.findChildren(QPushButton) if button.accessibleName() == "Page suivante")
    )
    assert dialog.preview_title.whole_text() == "Convention signée · page 2 sur 2"
    dialog.reject()

    # Send the report and receive the balance.
    dialog, account = open_then_save_dossier(demo_window, user, home / "compte.zip")
    assert {"01-compte-rendu.pdf", "03-convention.pdf", "06-recit.pdf"} < set(account.namelist())
    left = account.read("00-a-fournir.txt").decode()
    assert "04 · Justificatifs" in left
    assert "Bilan de l’action" not in left
    assert "Convention" not in left
    user.click(dialog.sent_button)
    submit_form(demo_window, user)
    click_step(view, user, 5)
    choose_in_open_menu("Saisir un paiement…")
    save_payment(demo_window, paid_on="hier")
    assert view.row is not None
    assert view.row.standing == GrantStatus.SETTLED
    assert view.row.received == 24000
    assert not view.costs.add_button.isVisible()


def test_an_import_asks_for_its_columns_and_which_account_paid(
    demo_window: MainWindow, user: SimulatedUser, home: Path
) -> None:
    (home / "frais.csv").write_text("Libellé;Sorti\nBanderoles;91,13", "utf-8")
    demo_window.context.ask_open = lambda *_given: home / "frais.csv"
    view = grants(demo_window, 4)
    view.import_expenses()
    settle(demo_window)
    dialog = QApplication.activeModalWidget()
    assert dialog.findChild(AccountComboBox).isVisible()

    user.click(dialog.import_button)
    settle(demo_window)
    assert "Choisissez la colonne" in dialog.problem.text.text()

    dialog.review.choosers[1].choose("paid")
    user.click(dialog.import_button)
    settle(demo_window)
    assert "Banderoles" in [cost.label for cost in view.costs.table.shown_rows()]


def test_in_a_narrow_window_the_keys_go_from_the_list_to_a_grant_and_back(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    demo_window.resize(910, 485)
    view = grants(demo_window)
    demo_window.activateWindow()
    user.wait()
    assert view.list.table.hasFocus()
    assert not view.detail.isVisible()
    user.press("Return")
    assert view.steps.hasFocus()
    assert not view.list.isVisible()
    user.press("Esc")
    assert view.list.table.hasFocus()
    assert view.list.isVisible()


def test_the_documents_of_a_dossier_are_browsed_and_ticked_with_the_keyboard(
    demo_window: MainWindow, user: SimulatedUser, home: Path
) -> None:
    grants(demo_window, 5)
    dialog, _archive = open_then_save_dossier(demo_window, user, home / "d.zip")
    assert [column.title() for column in dialog.table.shown_columns()] == ["Pièce", "Pages", "État"]
    second = dialog.dossier.documents[1]
    user.press("Down", "Space")
    settle(demo_window)
    assert dialog.document_kind == second.kind
    assert dialog.table.current_row().is_wanted == (not second.is_wanted)
    dialog.reject()


def test_a_dossier_that_changed_since_it_was_saved_asks_to_be_saved_again(
    demo_window: MainWindow, user: SimulatedUser, home: Path
) -> None:
    id_ = next(
        grant.id
        for grant in demo_window.context.opened.service(GrantsService).overview().rows
        if not grant.is_over and not grant.step(grant.dossier_step).done_on
    )
    grants(demo_window, id_)
    dialog, archive = open_then_save_dossier(demo_window, user, home / "d.zip")
    archive.close()

    demo_window.context.opened.service(GrantsService).save_answers(
        SaveGrantAnswers(subsidy_id=id_, answers={"places": "Riom"})
    )
    settle(demo_window)
    assert "a changé" in dialog.saved_strip.text.text()
    assert not dialog.sent_button.isVisible()

    user.click(dialog.save_button)
    settle(demo_window)
    assert "a changé" not in dialog.saved_strip.text.text()
    assert dialog.sent_button.isVisible()
    dialog.reject()


def test_typing_the_beginning_of_a_known_name_suggests_that_name() -> None:
    check = build_new_name_check(["Salon du numérique"], "Nouvelle")
    assert check("Salon") == ("warning", "Nouvelle. Vouliez-vous dire « Salon du numérique » ?")


def test_a_known_name_needs_no_hint_whatever_its_case_and_accents() -> None:
    check = build_new_name_check(["Salon du numérique"], "Nouvelle")
    assert check("salon du numerique") is None


def test_an_unrelated_name_is_announced_as_new() -> None:
    check = build_new_name_check(["Salon du numérique"], "Nouvelle")
    assert check("Forum") == ("help", "Nouvelle")


def test_doubtful_amount_column_is_imported_only_after_a_warning(
    demo_window: MainWindow, user: SimulatedUser, home: Path
) -> None:
    (home / "frais.csv").write_text("Libellé;Montant dû\nBanderoles;91,13", "utf-8")
    demo_window.context.ask_open = lambda *_given: home / "frais.csv"
    view = grants(demo_window, 4)
    view.import_expenses()
    settle(demo_window)
    dialog = QApplication.activeModalWidget()

    # The first click only warns, and the second imports.
    for is_imported in (False, True):
        dialog.import_button.click()
        settle(demo_window)
        assert ("Banderoles" in [cost.label for cost in view.costs.table.shown_rows()]) is is_imported
