"""« Banque » on the demonstration: a statement comes in, and is explained with the keys."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QApplication

from secretariat.application import Application
from secretariat.core.locale_formatting import format_month_year
from secretariat.core.routes import BankLinesRoute, HomeRoute, MembersImportRoute
from secretariat.features.bank.demo import compute_sample_opening, import_sample_statement
from secretariat.features.bank.rules.matching_types import MatchKind
from secretariat.features.bank.service import BankService
from secretariat.features.bank.ui.reconciliation_view import BankView
from secretariat.features.closing.routes import AccountingRoute
from secretariat.features.dues.commands import AdjustDue, CancelPayment
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.ledger.commands import SaveReceivable
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.services.bank_sample import accept_first_proposals, classed, import_bank_lines
from tests.helpers.services.grants import granted
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.screens import get_app
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.leaves_home
READ_MS = 500  # what a line takes to be read


def owing(app: Application) -> list[DueRow]:
    """Members who owe one year, and whose dues are late."""
    debts = app.dues.debts()
    return [due for due in debts if due.overdue and sum(debt.party_id == due.party_id for debt in debts) == 1]


def statement(app: Application, folder: Path) -> Path:
    """Three recognised lines, then a name, dues with a meal, a stranger, a grant and a rent."""
    transfers = [payment for payment in app.dues.payments() if payment.method is PaymentMethod.TRANSFER]
    for transfer in transfers[:6]:  # few owe in this small association
        app.dues.cancel_payment(CancelPayment(id=transfer.id, version=transfer.version, reason="Essai"))
    dues = owing(app)
    balance = compute_sample_opening(app, app.today)
    rows = ["Date;Libellé;Montant;Solde"]
    lines = [
        *((f"VIR SEPA RECU {due.name.upper()} {due.reference}", due.balance) for due in dues[:3]),
        (f"VIR INST RECU {dues[3].name.upper()} COTISATION", dues[3].balance),
        (f"VIR SEPA RECU {dues[4].name.upper()} ADHESION+REPAS", dues[4].balance + 48),
        ("VIR SEPA RECU CASSIN PARTICIPATIONS FILIALES", dues[5].balance + dues[6].balance),
        ("VIR SEPA RECU REGION ARVENNE SUBV 2027-0418", Decimal(8_000)),
        ("PRLV SEPA SCI DES ATELIERS MAI", Decimal(-820)),
    ]
    for text, amount in lines:
        balance += amount
        rows.append(f"{app.today};{text};{amount:.2f};{balance:.2f}".replace(".", ","))
    file = folder / "mai.csv"
    file.write_text("\n".join(rows), encoding="utf-8")
    return file


def shown(window: MainWindow) -> BankView:
    page = window.current_page()
    assert isinstance(page, BankView)
    assert page.isVisible()
    return page


def notice(window: MainWindow) -> str:
    return " ".join(window.overlay.notice.text.text().split())


@pytest.fixture
def view(demo_window: MainWindow, user: SimulatedUser, tmp_path: Path) -> BankView:
    demo_window.go_to(BankLinesRoute(statement(get_app(demo_window), tmp_path)))
    user.wait(READ_MS)
    return shown(demo_window)


def press(user: SimulatedUser, *keys: str) -> None:
    for key in keys:
        user.press(key)
        user.wait(READ_MS)


def test_a_whole_statement_is_explained_with_the_keys(
    demo_window: MainWindow, user: SimulatedUser, view: BankView
) -> None:
    app = get_app(demo_window)
    dues = owing(app)
    assert view.certain.accept.text() == "Valider les 3 lignes"
    assert view.account_pane.title.text() == f"Relevé de {format_month_year(app.today)}"
    assert_accessible(view)
    assert_no_cut_text(view, allow_elided=True)
    press(user, "Return")
    assert (notice(demo_window)[:20], view.line.title.text()) == ("3 lignes rapprochées", "Ligne 1 sur 5")
    assert_accessible(view)
    assert_no_cut_text(view, allow_elided=True)
    press(user, "Return", "Return", "R")
    assert_accessible(view)
    user.type(dues[5].number)
    user.press("Tab")
    user.type(f"{dues[5].balance:.0f}")
    user.press("Return", "Tab")
    user.type(dues[6].number)
    user.press("Tab")
    press(user, "Return", "Return", "N", "A")
    user.type("Loyer")
    press(user, "Return")
    assert view.done.title.text() == "Toutes les lignes sont rapprochées."
    assert view.done.text.text() == "Vos comptes correspondent au relevé."
    assert owing(app) == dues[7:]
    classed = [
        (share.category_key, share.label)
        for row in app.service(BankService).matched_lines()
        for share in row.shares
        if share.category_key
    ]
    assert classed == [(CategoryKey.EVENTS, ""), (CategoryKey.GRANTS, ""), (CategoryKey.RENT, "Loyer")]


def test_a_doubled_key_or_click_decides_nothing_that_was_not_seen(
    demo_window: MainWindow, user: SimulatedUser, view: BankView
) -> None:
    user.press_twice("Return")
    assert len(get_app(demo_window).service(BankService).unmatched_lines()) == 5
    user.wait(READ_MS)
    user.double_click(view.line.match)
    assert len(get_app(demo_window).service(BankService).unmatched_lines()) == 4
    user.wait(view._input_guard.interval())
    press(user, "R")
    assert view.line.split_card is not None
    last = get_app(demo_window).history(limit=1)[0].id
    user.double_click(view.line.split_card.save)
    assert (
        len(get_app(demo_window).service(BankService).unmatched_lines()),
        get_app(demo_window).history(limit=2)[1].id,
    ) == (
        3,
        last,
    )


def test_an_unticked_line_is_left_to_decide_and_undo_brings_the_others_back(
    demo_window: MainWindow, user: SimulatedUser, view: BankView
) -> None:
    app = get_app(demo_window)
    first = app.service(BankService).unmatched_lines()[0]
    before = app.dues.debts()
    press(user, "Space", "Return")
    assert (view.line.row, view.line.title.text()) == (first, "Ligne 1 sur 6")
    press(user, "Ctrl+Z")
    assert [due.balance for due in app.dues.debts()] == [due.balance for due in before]
    assert (view.certain.isVisible(), view.certain.accept.text()) == (True, "Valider les 2 lignes")


def test_the_box_of_the_header_and_ctrl_a_untick_every_line_and_tick_them_again(
    demo_window: MainWindow, user: SimulatedUser, view: BankView
) -> None:
    header = view.certain.table.horizontalHeader()
    waiting = get_app(demo_window).service(BankService).unmatched_lines()
    QTest.mouseClick(header.viewport(), Qt.MouseButton.LeftButton, pos=QPoint(20, header.height() // 2))
    press(user, "Return")
    assert (len(view.certain.unticked), get_app(demo_window).service(BankService).unmatched_lines()) == (3, waiting)
    press(user, "Ctrl+A")
    assert view.certain.accept.text() == "Valider les 3 lignes"


def test_another_member_is_searched_for_and_an_ignored_line_can_be_decided_again(
    demo_window: MainWindow, user: SimulatedUser, view: BankView
) -> None:
    app = get_app(demo_window)
    other = owing(app)[8]
    press(user, "Return", "/")
    user.type(other.number)
    press(user, "Return")
    assert view.line.proposals[0].shares[0].party_id == other.party_id
    assert len(app.service(BankService).unmatched_lines()) == 5
    press(user, "Esc", "Esc", "I")
    (ignored,) = (row for row in app.service(BankService).matched_lines() if row.shares[0].kind is MatchKind.IGNORED)
    view.account_pane.table.select_id(ignored.id)
    user.wait(READ_MS)
    user.click(
        next(
            button
            for button in view.line.findChildren(type(view.line.match))
            if button.text() == "Annuler le rapprochement"
        )
    )
    assert ignored.id in {row.id for row in app.service(BankService).unmatched_lines()}


def test_shares_that_do_not_add_up_are_refused_where_they_are_typed(
    demo_window: MainWindow, user: SimulatedUser, view: BankView
) -> None:
    press(user, "Return", "R")
    user.type("12")
    press(user, "Ctrl+Return")
    assert view.line.split_card is not None
    assert "à répartir" in view.line.split_card.problem.text.text()
    assert (
        view.line.split_card.parts[0].amount.value(),
        len(get_app(demo_window).service(BankService).unmatched_lines()),
    ) == (12, 5)


def test_a_transfer_for_places_asks_which(demo_window: MainWindow, user: SimulatedUser) -> None:
    app = get_app(demo_window)
    price = Decimal(37)
    category = classed(app, 0, CategoryKey.EVENTS).counterpart
    app.ledger.save_receivable(
        SaveReceivable(
            counterparty="Nadia Nasri",
            description="Gala",
            amount=price,
            category_id=category.category_id,
            called_on=app.today,
        )
    )
    import_bank_lines(app, f"{app.today:%d/%m/%Y};VIR M UNTEL;;{price:.0f},00")
    demo_window.go_to(BankLinesRoute())
    user.wait(READ_MS)
    press(user, "N", "E", "Ctrl+Return")
    card = shown(demo_window).line.split_card
    assert card is not None
    assert card.problem.text.text() == "Choisissez la somme due ou l’opération qui correspond à ce montant."
    assert_accessible(card)
    places = card.parts[0].record
    places.setCurrentIndex(places.findText("Nadia Nasri", Qt.MatchFlag.MatchContains))
    press(user, "Ctrl+Return")
    assert [share.kind for share in app.service(BankService).matched_lines()[0].shares] == [MatchKind.PAYMENT]


def test_who_accepts_what_a_colleague_just_did_is_told(
    demo_window: MainWindow, user: SimulatedUser, view: BankView
) -> None:
    app = get_app(demo_window)
    with other_workstation(app) as other:
        accept_first_proposals(other, other.service(BankService).unmatched_lines()[0])
    view.certain.accept.click()
    user.wait(READ_MS)
    assert "Basile Cordier" in notice(demo_window)
    assert view.certain.accept.text() == "Valider les 2 lignes"


def test_a_statement_dropped_on_any_page_comes_here_and_twice_brings_nothing(
    demo_window: MainWindow, user: SimulatedUser, tmp_path: Path
) -> None:
    file = statement(get_app(demo_window), tmp_path)
    for message in ("8 nouvelles lignes.", "Ces 8 lignes ont déjà été importées."):
        demo_window.go_to(HomeRoute())
        demo_window.opening.open_or_import(file)
        user.wait(READ_MS)
        assert (shown(demo_window).certain.isVisible(), notice(demo_window)) == (True, message)


def test_what_a_file_does_not_tell_is_asked_and_its_balance_is_typed(
    demo_window: MainWindow, user: SimulatedUser, tmp_path: Path
) -> None:
    demo_window.go_to(BankLinesRoute())
    user.wait(READ_MS)
    view = shown(demo_window)
    assert view.empty.isVisible()
    file = tmp_path / "autre.csv"
    file.write_text("Date;Texte;Somme\n22/03/2027;VIR;12,00\n", encoding="utf-8")
    view.import_panel.import_file(file)
    user.wait(READ_MS)
    assert view.import_panel.question.isVisible()
    press(user, "Return")
    user.type("112", into=view.account_pane.balance)
    last = get_app(demo_window).history(limit=1)[0].id
    with user.slow_computer():
        user.press("Return", "Return")
    user.wait(READ_MS)
    assert get_app(demo_window).history(limit=2)[1].id == last
    assert [account.balance for account in get_app(demo_window).service(BankService).accounts()] == [112]
    assert not view.account_pane.balance.isVisible()
    file.write_text("Date;Libellé;Montant;Solde\n22/05/2027;FRAIS;-5,00;300,00\n", encoding="utf-8")
    view.import_panel.import_file(file)
    user.wait(READ_MS)
    assert "un mois" in view.import_panel.question.text()
    press(user, "Return")
    assert [account.line_count for account in get_app(demo_window).service(BankService).accounts()] == [2]


def test_a_narrow_window_has_one_column_and_the_same_keys(
    demo_window: MainWindow, user: SimulatedUser, view: BankView
) -> None:
    demo_window.resize(911, 500)
    user.wait(READ_MS)
    assert (view.account_pane.isVisible(), view.chips.chip("open").text()) == (False, "À traiter 5")
    assert view.certain.accept.isVisible()
    assert view.chips.parentWidget().isAncestorOf(view.certain.accept)  # type: ignore[union-attr]
    assert_no_cut_text(view, allow_elided=True)
    press(user, "Return", "Down", "Return")
    assert (view.line.title.text(), view.certain.accept.isVisible()) == ("Ligne 2 sur 4", False)
    assert_no_cut_text(view, allow_elided=True)


def test_the_keys_that_are_shown_work_after_a_click_on_the_name_of_the_part(
    demo_window: MainWindow, user: SimulatedUser, view: BankView
) -> None:
    for part in ("accountant", "bank"):
        user.click(demo_window.subtabs._tabs[part])
        user.wait(READ_MS)
    press(user, "Return")
    assert len(get_app(demo_window).service(BankService).unmatched_lines()) == 5


def test_a_doubled_key_answers_no_question_and_a_file_is_removed_from_its_menu(
    demo_window: MainWindow, user: SimulatedUser, tmp_path: Path
) -> None:
    app = get_app(demo_window)
    first_statement = (
        "Date;Libellé;Montant\n13/04/2026;FRAIS;-2,00\n17/04/2026;VIR ORME;50,00\n27/04/2026;FRAIS;-3,00\n"
    )
    app.service(BankService).import_file(first_statement.encode(), file_name="avril.csv")
    (tmp_path / "autre.csv").write_text("Date;Texte;Somme\n17/04/2026;VIR SORBIER;50,00\n", encoding="utf-8")
    demo_window.go_to(BankLinesRoute(tmp_path / "autre.csv"))
    user.wait(READ_MS)
    view = shown(demo_window)
    user.press_twice("Return")
    user.wait(READ_MS)
    assert (view.import_panel.question.isVisible(), "autre nom" in view.import_panel.question.text()) == (True, True)
    press(user, "Return")
    assert len(app.service(BankService).lines()) == 4
    assert "SORBIER" in view.account_pane.status_label.text()
    view.account_pane.files.click()
    view.account_pane.files_menu.actions()[0].trigger()
    view.account_pane.files_menu.close()
    user.wait(READ_MS)
    assert (len(app.service(BankService).lines()), notice(demo_window)) == (3, "Relevé « autre.csv » retiré")
    assert not view.line.category_buttons[CategoryKey.GRANTS].isVisible(), "money that was spent is no grant"
    assert view.line._find_quick_category(CategoryKey.EVENTS).key is CategoryKey.EVENT_COSTS


def test_the_demonstration_offers_a_statement_to_try(demo_window: MainWindow, user: SimulatedUser) -> None:
    demo_window.go_to(BankLinesRoute())
    user.wait(READ_MS)
    user.click(shown(demo_window).sample)
    user.wait(READ_MS)
    assert (notice(demo_window), shown(demo_window).certain.isVisible()) == ("7 nouvelles lignes.", True)


def test_orders_of_people_who_join_lead_on_to_their_records(
    demo_window: MainWindow, user: SimulatedUser, tmp_path: Path
) -> None:
    demo_window.go_to(BankLinesRoute())
    user.wait(READ_MS)
    asked: list[object] = []
    demo_window.context.go_to = asked.append
    for name, product in (("repas", "Repas"), ("adhesions", "Adhésion")):
        file = tmp_path / f"{name}.csv"
        file.write_text(f"Date;Nom;Email;Formule;Montant\n22/03/2027;Odin;{name}@x.example;{product};61,00\n", "utf-8")
        shown(demo_window).import_panel.import_file(file)
        user.wait(READ_MS)
    assert asked == [MembersImportRoute(file, ("adhesions@x.example",))]


def test_enter_takes_no_guess_until_it_is_chosen(demo_window: MainWindow, user: SimulatedUser) -> None:
    app = get_app(demo_window)
    due = owing(app)[0]
    app.dues.adjust_due(AdjustDue(id=due.id, version=due.version, amount=due.called + 17, reason="Essai"))
    import_bank_lines(app, f"{app.today:%d/%m/%Y};VIR M UNTEL;;{due.balance + 17:.0f},00")
    demo_window.go_to(BankLinesRoute())
    user.wait(READ_MS)
    assert_no_cut_text(shown(demo_window), allow_elided=True)
    press(user, "Return")
    assert len(app.service(BankService).unmatched_lines()) == 1
    press(user, "1", "Return")
    assert not app.service(BankService).unmatched_lines()


def test_a_transfer_of_helloasso_asks_for_its_payments_and_ctrl_i_brings_them(
    demo_window: MainWindow, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch
) -> None:
    app = get_app(demo_window)
    asked = []
    monkeypatch.setattr(demo_window.context, "ask_open", lambda _owner, title, *_kinds: asked.append(title))
    import_bank_lines(app, f"{app.today:%d/%m/%Y};VIR SEPA RECU HELLOASSO;;61300,00")  # more than it holds
    demo_window.go_to(BankLinesRoute())
    user.wait(READ_MS)
    press(user, "Return", "Ctrl+I")
    assert (len(app.service(BankService).unmatched_lines()), asked) == (1, ["Importer un relevé"])
    press(user, "1", "Return")
    assert not app.service(BankService).unmatched_lines()


def go_to_the_part_before(demo_window: MainWindow, user: SimulatedUser) -> list[str]:
    """Open the part that precedes « Banque », and return the keys of the tab's parts."""
    demo_window.go_to(AccountingRoute())
    user.wait(READ_MS)
    parts = list(demo_window.subtabs._tabs)
    user.click(demo_window.subtabs._tabs[parts[parts.index("bank") - 1]])
    user.wait(READ_MS)
    return parts


def test_arrows_pass_over_the_bank_to_the_next_tab(demo_window: MainWindow, user: SimulatedUser) -> None:
    app = get_app(demo_window)
    import_bank_lines(app, f"{app.today:%d/%m/%Y};VIR M UNTEL;;17,00")
    parts = go_to_the_part_before(demo_window, user)
    next(button for button in demo_window.subtabs.findChildren(QAbstractButton) if button.isChecked()).setFocus()
    press(user, "Right", "Right")
    assert demo_window.subtabs.current() == parts[parts.index("bank") + 1]


def test_a_key_leads_into_the_next_part_and_round_to_the_first(demo_window: MainWindow, user: SimulatedUser) -> None:
    import_sample_statement(get_app(demo_window))
    parts = go_to_the_part_before(demo_window, user)
    user.press("Ctrl+PgDown")
    user.wait(READ_MS)
    assert demo_window.page("bank").isAncestorOf(demo_window.focusWidget())
    user.press(*["Ctrl+Tab"] * (len(parts) - parts.index("bank")))
    assert demo_window.subtabs.current() == parts[0]


def test_a_line_pays_the_grant_of_its_funder(demo_window: MainWindow, user: SimulatedUser, tmp_path: Path) -> None:
    app = get_app(demo_window)
    file = tmp_path / "mai.csv"
    granted(app, 4321, funder="Ademe")
    file.write_text(f"Date;Libellé;Débit;Crédit\n{app.today};VIR ADEME;;4321,00", encoding="utf-8")
    demo_window.go_to(BankLinesRoute(file))
    user.wait(READ_MS)
    press(user, "Return")
    assert "Ademe" in notice(demo_window)
    assert app.service(BankService).matched_lines()[0].shares[0].kind is MatchKind.PAYMENT


def test_table_taken_for_something_else_is_imported_with_the_chosen_columns_which_are_remembered(
    demo_window: MainWindow, user: SimulatedUser, tmp_path: Path
) -> None:
    file = tmp_path / "dons.csv"
    bank = get_app(demo_window).service(BankService)
    file.write_text("Quand;Qui;Contact;Combien;Rang\n22/03/2027;Odin;odin@x.example;61,00;4\n", "utf-8")
    demo_window.go_to(BankLinesRoute(file))
    user.wait(READ_MS)
    dialog = QApplication.activeModalWidget()
    assert (dialog.review.keys(), dialog.problem.isVisible()) == (("day", "", "email", "", ""), True)
    for position, key in ((1, "text"), (3, "amount")):
        dialog.review.choosers[position].choose(key)
    user.click(dialog.import_button)
    user.wait(READ_MS)
    assert [(line.text, line.amount) for line in bank.lines()] == [("Odin", 61)]
    assert bank.import_file(file).added_count == 0
    demo_window.context.ask_open = lambda *_given: file
    shown(demo_window).account_pane.columns_requested.emit()
    user.wait(READ_MS)
    assert QApplication.activeModalWidget().review.keys() == ("day", "text", "email", "amount", "")
    user.press("Esc")
