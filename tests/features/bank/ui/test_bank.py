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
def view(opened: MainWindow, hands: SimulatedUser, tmp_path: Path) -> BankView:
    opened.go_to(BankLinesRoute(statement(get_app(opened), tmp_path)))
    hands.wait(READ_MS)
    return shown(opened)


def press(hands: SimulatedUser, *keys: str) -> None:
    for key in keys:
        hands.press(key)
        hands.wait(READ_MS)


def test_a_whole_statement_is_explained_with_the_keys(opened: MainWindow, hands: SimulatedUser, view: BankView) -> None:
    app = get_app(opened)
    dues = owing(app)
    assert view.certain.accept.text() == "Valider les 3 lignes"
    assert view.account_pane.title.text() == f"Relevé de {format_month_year(app.today)}"
    assert_accessible(view)
    assert_no_cut_text(view, allow_elided=True)
    press(hands, "Return")
    assert (notice(opened)[:20], view.line.title.text()) == ("3 lignes rapprochées", "Ligne 1 sur 5")
    assert_accessible(view)
    assert_no_cut_text(view, allow_elided=True)
    press(hands, "Return", "Return", "R")
    assert_accessible(view)
    hands.type(dues[5].number)
    hands.press("Tab")
    hands.type(f"{dues[5].balance:.0f}")
    hands.press("Return", "Tab")
    hands.type(dues[6].number)
    hands.press("Tab")
    press(hands, "Return", "Return", "N", "A")
    hands.type("Loyer")
    press(hands, "Return")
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
    opened: MainWindow, hands: SimulatedUser, view: BankView
) -> None:
    hands.press_twice("Return")
    assert len(get_app(opened).service(BankService).unmatched_lines()) == 5
    hands.wait(READ_MS)
    hands.double_click(view.line.match)
    assert len(get_app(opened).service(BankService).unmatched_lines()) == 4
    hands.wait(view._input_guard.interval())
    press(hands, "R")
    assert view.line.split_card is not None
    last = get_app(opened).history(limit=1)[0].id
    hands.double_click(view.line.split_card.save)
    assert (len(get_app(opened).service(BankService).unmatched_lines()), get_app(opened).history(limit=2)[1].id) == (
        3,
        last,
    )


def test_an_unticked_line_is_left_to_decide_and_undo_brings_the_others_back(
    opened: MainWindow, hands: SimulatedUser, view: BankView
) -> None:
    app = get_app(opened)
    first = app.service(BankService).unmatched_lines()[0]
    before = app.dues.debts()
    press(hands, "Space", "Return")
    assert (view.line.row, view.line.title.text()) == (first, "Ligne 1 sur 6")
    press(hands, "Ctrl+Z")
    assert [due.balance for due in app.dues.debts()] == [due.balance for due in before]
    assert (view.certain.isVisible(), view.certain.accept.text()) == (True, "Valider les 2 lignes")


def test_the_box_of_the_header_and_ctrl_a_untick_every_line_and_tick_them_again(
    opened: MainWindow, hands: SimulatedUser, view: BankView
) -> None:
    header = view.certain.table.horizontalHeader()
    waiting = get_app(opened).service(BankService).unmatched_lines()
    QTest.mouseClick(header.viewport(), Qt.MouseButton.LeftButton, pos=QPoint(20, header.height() // 2))
    press(hands, "Return")
    assert (len(view.certain.unticked), get_app(opened).service(BankService).unmatched_lines()) == (3, waiting)
    press(hands, "Ctrl+A")
    assert view.certain.accept.text() == "Valider les 3 lignes"


def test_another_member_is_searched_for_and_an_ignored_line_can_be_decided_again(
    opened: MainWindow, hands: SimulatedUser, view: BankView
) -> None:
    app = get_app(opened)
    other = owing(app)[8]
    press(hands, "Return", "/")
    hands.type(other.number)
    press(hands, "Return")
    assert view.line.proposals[0].shares[0].party_id == other.party_id
    assert len(app.service(BankService).unmatched_lines()) == 5
    press(hands, "Esc", "Esc", "I")
    (ignored,) = (row for row in app.service(BankService).matched_lines() if row.shares[0].kind is MatchKind.IGNORED)
    view.account_pane.table.select_id(ignored.id)
    hands.wait(READ_MS)
    hands.click(
        next(
            button
            for button in view.line.findChildren(type(view.line.match))
            if button.text() == "Annuler le rapprochement"
        )
    )
    assert ignored.id in {row.id for row in app.service(BankService).unmatched_lines()}


def test_shares_that_do_not_add_up_are_refused_where_they_are_typed(
    opened: MainWindow, hands: SimulatedUser, view: BankView
) -> None:
    press(hands, "Return", "R")
    hands.type("12")
    press(hands, "Ctrl+Return")
    assert view.line.split_card is not None
    assert "à répartir" in view.line.split_card.problem.text.text()
    assert (
        view.line.split_card.parts[0].amount.value(),
        len(get_app(opened).service(BankService).unmatched_lines()),
    ) == (12, 5)


def test_a_transfer_for_places_asks_which(opened: MainWindow, hands: SimulatedUser) -> None:
    app = get_app(opened)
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
    opened.go_to(BankLinesRoute())
    hands.wait(READ_MS)
    press(hands, "N", "E", "Ctrl+Return")
    card = shown(opened).line.split_card
    assert card is not None
    assert card.problem.text.text() == "Choisissez la somme due ou l’opération qui correspond à ce montant."
    assert_accessible(card)
    places = card.parts[0].record
    places.setCurrentIndex(places.findText("Nadia Nasri", Qt.MatchFlag.MatchContains))
    press(hands, "Ctrl+Return")
    assert [share.kind for share in app.service(BankService).matched_lines()[0].shares] == [MatchKind.PAYMENT]


def test_who_accepts_what_a_colleague_just_did_is_told(
    opened: MainWindow, hands: SimulatedUser, view: BankView
) -> None:
    app = get_app(opened)
    with other_workstation(app) as other:
        accept_first_proposals(other, other.service(BankService).unmatched_lines()[0])
    view.certain.accept.click()
    hands.wait(READ_MS)
    assert "Basile Cordier" in notice(opened)
    assert view.certain.accept.text() == "Valider les 2 lignes"


def test_a_statement_dropped_on_any_page_comes_here_and_twice_brings_nothing(
    opened: MainWindow, hands: SimulatedUser, tmp_path: Path
) -> None:
    file = statement(get_app(opened), tmp_path)
    for message in ("8 nouvelles lignes.", "Ces 8 lignes ont déjà été importées."):
        opened.go_to(HomeRoute())
        opened.opening.open_or_import(file)
        hands.wait(READ_MS)
        assert (shown(opened).certain.isVisible(), notice(opened)) == (True, message)


def test_what_a_file_does_not_tell_is_asked_and_its_balance_is_typed(
    opened: MainWindow, hands: SimulatedUser, tmp_path: Path
) -> None:
    opened.go_to(BankLinesRoute())
    hands.wait(READ_MS)
    view = shown(opened)
    assert view.empty.isVisible()
    file = tmp_path / "autre.csv"
    file.write_text("Date;Texte;Somme\n22/03/2027;VIR;12,00\n", encoding="utf-8")
    view.import_panel.import_file(file)
    hands.wait(READ_MS)
    assert view.import_panel.question.isVisible()
    press(hands, "Return")
    hands.type("112", into=view.account_pane.balance)
    last = get_app(opened).history(limit=1)[0].id
    with hands.slow_computer():
        hands.press("Return", "Return")
    hands.wait(READ_MS)
    assert get_app(opened).history(limit=2)[1].id == last
    assert [account.balance for account in get_app(opened).service(BankService).accounts()] == [112]
    assert not view.account_pane.balance.isVisible()
    file.write_text("Date;Libellé;Montant;Solde\n22/05/2027;FRAIS;-5,00;300,00\n", encoding="utf-8")
    view.import_panel.import_file(file)
    hands.wait(READ_MS)
    assert "un mois" in view.import_panel.question.text()
    press(hands, "Return")
    assert [account.line_count for account in get_app(opened).service(BankService).accounts()] == [2]


def test_a_narrow_window_has_one_column_and_the_same_keys(
    opened: MainWindow, hands: SimulatedUser, view: BankView
) -> None:
    opened.resize(911, 500)
    hands.wait(READ_MS)
    assert (view.account_pane.isVisible(), view.chips.chip("open").text()) == (False, "À traiter 5")
    assert view.certain.accept.isVisible()
    assert view.chips.parentWidget().isAncestorOf(view.certain.accept)  # type: ignore[union-attr]
    assert_no_cut_text(view, allow_elided=True)
    press(hands, "Return", "Down", "Return")
    assert (view.line.title.text(), view.certain.accept.isVisible()) == ("Ligne 2 sur 4", False)
    assert_no_cut_text(view, allow_elided=True)


def test_the_keys_that_are_shown_work_after_a_click_on_the_name_of_the_part(
    opened: MainWindow, hands: SimulatedUser, view: BankView
) -> None:
    for part in ("accountant", "bank"):
        hands.click(opened.subtabs._tabs[part])
        hands.wait(READ_MS)
    press(hands, "Return")
    assert len(get_app(opened).service(BankService).unmatched_lines()) == 5


def test_a_doubled_key_answers_no_question_and_a_file_is_removed_from_its_menu(
    opened: MainWindow, hands: SimulatedUser, tmp_path: Path
) -> None:
    app = get_app(opened)
    first_statement = (
        "Date;Libellé;Montant\n13/04/2026;FRAIS;-2,00\n17/04/2026;VIR ORME;50,00\n27/04/2026;FRAIS;-3,00\n"
    )
    app.service(BankService).import_file(first_statement.encode(), file_name="avril.csv")
    (tmp_path / "autre.csv").write_text("Date;Texte;Somme\n17/04/2026;VIR SORBIER;50,00\n", encoding="utf-8")
    opened.go_to(BankLinesRoute(tmp_path / "autre.csv"))
    hands.wait(READ_MS)
    view = shown(opened)
    hands.press_twice("Return")
    hands.wait(READ_MS)
    assert (view.import_panel.question.isVisible(), "autre nom" in view.import_panel.question.text()) == (True, True)
    press(hands, "Return")
    assert len(app.service(BankService).lines()) == 4
    assert "SORBIER" in view.account_pane.status_label.text()
    view.account_pane.files.click()
    view.account_pane.files_menu.actions()[0].trigger()
    view.account_pane.files_menu.close()
    hands.wait(READ_MS)
    assert (len(app.service(BankService).lines()), notice(opened)) == (3, "Relevé « autre.csv » retiré")
    assert not view.line.category_buttons[CategoryKey.GRANTS].isVisible(), "money that was spent is no grant"
    assert view.line._find_quick_category(CategoryKey.EVENTS).key is CategoryKey.EVENT_COSTS


def test_the_demonstration_offers_a_statement_to_try(opened: MainWindow, hands: SimulatedUser) -> None:
    opened.go_to(BankLinesRoute())
    hands.wait(READ_MS)
    hands.click(shown(opened).sample)
    hands.wait(READ_MS)
    assert (notice(opened), shown(opened).certain.isVisible()) == ("7 nouvelles lignes.", True)


def test_orders_of_people_who_join_lead_on_to_their_records(
    opened: MainWindow, hands: SimulatedUser, tmp_path: Path
) -> None:
    opened.go_to(BankLinesRoute())
    hands.wait(READ_MS)
    asked: list[object] = []
    opened.context.go_to = asked.append
    for name, product in (("repas", "Repas"), ("adhesions", "Adhésion")):
        file = tmp_path / f"{name}.csv"
        file.write_text(f"Date;Nom;Email;Formule;Montant\n22/03/2027;Odin;{name}@x.example;{product};61,00\n", "utf-8")
        shown(opened).import_panel.import_file(file)
        hands.wait(READ_MS)
    assert asked == [MembersImportRoute(file, ("adhesions@x.example",))]


def test_enter_takes_no_guess_until_it_is_chosen(opened: MainWindow, hands: SimulatedUser) -> None:
    app = get_app(opened)
    due = owing(app)[0]
    app.dues.adjust_due(AdjustDue(id=due.id, version=due.version, amount=due.called + 17, reason="Essai"))
    import_bank_lines(app, f"{app.today:%d/%m/%Y};VIR M UNTEL;;{due.balance + 17:.0f},00")
    opened.go_to(BankLinesRoute())
    hands.wait(READ_MS)
    assert_no_cut_text(shown(opened), allow_elided=True)
    press(hands, "Return")
    assert len(app.service(BankService).unmatched_lines()) == 1
    press(hands, "1", "Return")
    assert not app.service(BankService).unmatched_lines()


def test_a_transfer_of_helloasso_asks_for_its_payments_and_ctrl_i_brings_them(
    opened: MainWindow, hands: SimulatedUser, monkeypatch: pytest.MonkeyPatch
) -> None:
    app = get_app(opened)
    asked = []
    monkeypatch.setattr(opened.context, "ask_open", lambda _owner, title, *_kinds: asked.append(title))
    import_bank_lines(app, f"{app.today:%d/%m/%Y};VIR SEPA RECU HELLOASSO;;61300,00")  # more than it holds
    opened.go_to(BankLinesRoute())
    hands.wait(READ_MS)
    press(hands, "Return", "Ctrl+I")
    assert (len(app.service(BankService).unmatched_lines()), asked) == (1, ["Importer un relevé"])
    press(hands, "1", "Return")
    assert not app.service(BankService).unmatched_lines()


def go_to_the_part_before(opened: MainWindow, hands: SimulatedUser) -> list[str]:
    """Open the part that precedes « Banque », and return the keys of the tab's parts."""
    opened.go_to(AccountingRoute())
    hands.wait(READ_MS)
    parts = list(opened.subtabs._tabs)
    hands.click(opened.subtabs._tabs[parts[parts.index("bank") - 1]])
    hands.wait(READ_MS)
    return parts


def test_arrows_pass_over_the_bank_to_the_next_tab(opened: MainWindow, hands: SimulatedUser) -> None:
    app = get_app(opened)
    import_bank_lines(app, f"{app.today:%d/%m/%Y};VIR M UNTEL;;17,00")
    parts = go_to_the_part_before(opened, hands)
    next(button for button in opened.subtabs.findChildren(QAbstractButton) if button.isChecked()).setFocus()
    press(hands, "Right", "Right")
    assert opened.subtabs.current() == parts[parts.index("bank") + 1]


def test_a_key_leads_into_the_next_part_and_round_to_the_first(opened: MainWindow, hands: SimulatedUser) -> None:
    import_sample_statement(get_app(opened))
    parts = go_to_the_part_before(opened, hands)
    hands.press("Ctrl+PgDown")
    hands.wait(READ_MS)
    assert opened.page("bank").isAncestorOf(opened.focusWidget())
    hands.press(*["Ctrl+Tab"] * (len(parts) - parts.index("bank")))
    assert opened.subtabs.current() == parts[0]


def test_a_line_pays_the_grant_of_its_funder(opened: MainWindow, hands: SimulatedUser, tmp_path: Path) -> None:
    app = get_app(opened)
    file = tmp_path / "mai.csv"
    granted(app, 4321, funder="Ademe")
    file.write_text(f"Date;Libellé;Débit;Crédit\n{app.today};VIR ADEME;;4321,00", encoding="utf-8")
    opened.go_to(BankLinesRoute(file))
    hands.wait(READ_MS)
    press(hands, "Return")
    assert "Ademe" in notice(opened)
    assert app.service(BankService).matched_lines()[0].shares[0].kind is MatchKind.PAYMENT


def test_table_taken_for_something_else_is_imported_with_the_chosen_columns_which_are_remembered(
    opened: MainWindow, hands: SimulatedUser, tmp_path: Path
) -> None:
    file = tmp_path / "dons.csv"
    bank = get_app(opened).service(BankService)
    file.write_text("Quand;Qui;Contact;Combien;Rang\n22/03/2027;Odin;odin@x.example;61,00;4\n", "utf-8")
    opened.go_to(BankLinesRoute(file))
    hands.wait(READ_MS)
    dialog = QApplication.activeModalWidget()
    assert (dialog.review.keys(), dialog.problem.isVisible()) == (("day", "", "email", "", ""), True)
    for position, key in ((1, "text"), (3, "amount")):
        dialog.review.choosers[position].choose(key)
    hands.click(dialog.import_button)
    hands.wait(READ_MS)
    assert [(line.text, line.amount) for line in bank.lines()] == [("Odin", 61)]
    assert bank.import_file(file).added_count == 0
    opened.context.ask_open = lambda *_given: file
    shown(opened).account_pane.columns_requested.emit()
    hands.wait(READ_MS)
    assert QApplication.activeModalWidget().review.keys() == ("day", "text", "email", "amount", "")
    hands.press("Esc")
