"""« Banque » on the demonstration: a statement comes in, and is explained with the keys."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton

from secretariat.application import Application
from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.bank.rules.proposals import classed
from secretariat.base.formats import date_text, month_year
from secretariat.base.money import EUR
from secretariat.directory.places import BankLines, Home, MembersImport, Payments
from secretariat.dues.commands import AdjustDue, CancelPayment
from secretariat.dues.rows import DueRow
from secretariat.dues.rules import PaymentMethod
from secretariat.ui.bank.sharing import SharingCard
from secretariat.ui.bank.view import BankView
from secretariat.ui.dues.page import DuesPage
from secretariat.ui.main_window import MainWindow
from tests.helpers.seats import elsewhere
from tests.services.bank_sample import arrive, take
from tests.services.test_subsidies import granted
from tests.ui.hands import Hands
from tests.ui.looking import assert_accessible, assert_no_cut_text
from tests.ui.screens import an_app

pytestmark = pytest.mark.leaves_home
READ_MS = 500  # what a line takes to be read


def owing(app: Application) -> list[DueRow]:
    """Members who owe one year, and whose dues are late."""
    debts = app.dues.debts()
    return [due for due in debts if due.overdue and sum(each.party_id == due.party_id for each in debts) == 1]


def statement(app: Application, folder: Path) -> Path:
    """Three lines that are certain, then a name, dues with a meal, a stranger, a grant and a rent."""
    transfers = [each for each in app.dues.payments() if each.method is PaymentMethod.TRANSFER]
    for each in transfers[:6]:  # few owe in this small association
        app.dues.cancel_payment(CancelPayment(id=each.id, version=each.version, reason="Essai"))
    dues, balance, rows = owing(app), Decimal(15_000), ["Date;Libellé;Montant;Solde"]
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
    assert isinstance(page, DuesPage)
    assert page.bank.isVisible()
    return page.bank


def notice(window: MainWindow) -> str:
    return " ".join(window.overlay.notice.text.text().split())


@pytest.fixture
def view(opened: MainWindow, hands: Hands, tmp_path: Path) -> BankView:
    opened.go_to(BankLines(statement(an_app(opened), tmp_path)))
    hands.wait(READ_MS)
    return shown(opened)


def press(hands: Hands, *keys: str) -> None:
    for key in keys:
        hands.press(key)
        hands.wait(READ_MS)


def test_a_whole_statement_is_explained_with_the_keys(opened: MainWindow, hands: Hands, view: BankView) -> None:
    app = an_app(opened)
    dues = owing(app)
    assert view.certain.accept.text() == "Accepter les 3"
    assert view.left.title.text() == f"Relevé de {month_year(app.today)}"
    assert_accessible(view)
    assert_no_cut_text(view, allow_elided=True)
    press(hands, "Return")
    assert (notice(opened)[:18], view.line.title.text()) == ("3 lignes acceptées", "Ligne 1 sur 5")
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
    press(hands, "Return", "N", "S", "N", "A")
    hands.type("Loyer")
    press(hands, "Return")
    assert view.done.title.text() == "Tout est rapproché."
    assert view.done.text.text() == (
        f"Rien ne manque depuis le {date_text(app.today)}, et le solde est celui de la banque."
    )
    assert owing(app) == dues[7:]
    classed = [(each.heading, each.label) for row in app.bank.explained() for each in row.shares if each.heading]
    assert classed == [(Heading.EVENT, ""), (Heading.GRANT, ""), (Heading.OTHER, "Loyer")]


def test_a_doubled_key_or_click_decides_nothing_that_was_not_seen(
    opened: MainWindow, hands: Hands, view: BankView
) -> None:
    hands.press_twice("Return")
    assert len(an_app(opened).bank.waiting()) == 5
    hands.wait(READ_MS)
    hands.double_click(view.line.match)
    assert len(an_app(opened).bank.waiting()) == 4
    hands.wait(view._seen.interval())
    press(hands, "R")
    assert view.line.sharing is not None
    last = an_app(opened).history(limit=1)[0].id
    hands.double_click(view.line.sharing.save)
    assert (len(an_app(opened).bank.waiting()), an_app(opened).history(limit=2)[1].id) == (3, last)


def test_an_unticked_line_is_left_to_decide_and_undo_brings_the_others_back(
    opened: MainWindow, hands: Hands, view: BankView
) -> None:
    app = an_app(opened)
    first, before = app.bank.waiting()[0], app.dues.debts()
    press(hands, "Space", "Return")
    assert (view.line.row, view.line.title.text()) == (first, "Ligne 1 sur 6")
    press(hands, "Ctrl+Z")
    assert [due.balance for due in app.dues.debts()] == [due.balance for due in before]
    assert (view.certain.isVisible(), view.certain.accept.text()) == (True, "Accepter les 2")


def test_the_box_of_the_header_and_ctrl_a_untick_every_line_and_tick_them_again(
    opened: MainWindow, hands: Hands, view: BankView
) -> None:
    header, waiting = view.certain.table.horizontalHeader(), an_app(opened).bank.waiting()
    QTest.mouseClick(header.viewport(), Qt.MouseButton.LeftButton, pos=QPoint(20, header.height() // 2))
    press(hands, "Return")
    assert (len(view.certain.unticked), an_app(opened).bank.waiting()) == (3, waiting)
    press(hands, "Ctrl+A")
    assert view.certain.accept.text() == "Accepter les 3"


def test_another_member_is_searched_for_and_an_ignored_line_can_be_decided_again(
    opened: MainWindow, hands: Hands, view: BankView
) -> None:
    app = an_app(opened)
    other = owing(app)[8]
    press(hands, "Return", "/")
    hands.type(other.number)
    press(hands, "Return")
    assert view.line.proposals[0].shares[0].party_id == other.party_id
    assert len(app.bank.waiting()) == 5
    press(hands, "Esc", "Esc", "I")
    (ignored,) = (row for row in app.bank.explained() if row.shares[0].kind is MatchKind.IGNORED)
    view.left.table.select_id(ignored.id)
    hands.wait(READ_MS)
    hands.click(
        next(each for each in view.line.findChildren(type(view.line.match)) if each.text() == "Remettre à décider")
    )
    assert ignored.id in {row.id for row in app.bank.waiting()}


def test_shares_that_do_not_add_up_are_refused_where_they_are_typed(
    opened: MainWindow, hands: Hands, view: BankView
) -> None:
    press(hands, "Return", "R")
    hands.type("12")
    press(hands, "Ctrl+Return")
    assert view.line.sharing is not None
    assert "à répartir" in view.line.sharing.problem.text.text()
    assert (view.line.sharing.parts[0].amount.value(), len(an_app(opened).bank.waiting())) == (12, 5)


def test_a_share_that_is_typed_over_still_pays_its_place(opened: MainWindow, view: BankView) -> None:
    row = next(each for each in an_app(opened).bank.waiting() if each.line.amount > 0)
    share = classed(row.line.amount, Heading.EVENT, "Atelier")._replace(registration_id=7)
    card = SharingCard(row, [share], (), EUR)
    card.setParent(view)
    assert card.parts[0].share() == share


def test_who_accepts_what_a_colleague_just_did_is_told(opened: MainWindow, hands: Hands, view: BankView) -> None:
    app = an_app(opened)
    with elsewhere(app) as other:
        take(other, other.bank.waiting()[0])
    view.certain.accept.click()
    hands.wait(READ_MS)
    assert "Basile Cordier" in notice(opened)
    assert view.certain.accept.text() == "Accepter les 2"


def test_a_statement_dropped_on_any_page_comes_here_and_twice_brings_nothing(
    opened: MainWindow, hands: Hands, tmp_path: Path
) -> None:
    file = statement(an_app(opened), tmp_path)
    for said in ("8 nouvelles lignes.", "Rien de nouveau : ces 8 lignes sont déjà là."):
        opened.go_to(Home())
        opened.opening.take(file)
        hands.wait(READ_MS)
        assert (shown(opened).certain.isVisible(), notice(opened)) == (True, said)


def test_what_a_file_does_not_tell_is_asked_and_its_balance_is_typed(
    opened: MainWindow, hands: Hands, tmp_path: Path
) -> None:
    opened.go_to(BankLines())
    hands.wait(READ_MS)
    view = shown(opened)
    assert view.empty.isVisible()
    file = tmp_path / "autre.csv"
    file.write_text("Date;Texte;Somme\n22/03/2027;VIR;12,00\n", encoding="utf-8")
    view.bringing.take(file)
    hands.wait(READ_MS)
    assert view.bringing.question.isVisible()
    press(hands, "Return")
    hands.type("112", into=view.left.balance)
    last = an_app(opened).history(limit=1)[0].id
    with hands.slow_computer():
        hands.press("Return", "Return")
    hands.wait(READ_MS)
    assert an_app(opened).history(limit=2)[1].id == last
    assert [each.balance for each in an_app(opened).bank.accounts()] == [112]
    assert not view.left.balance.isVisible()


def test_a_narrow_window_has_one_column_and_the_same_keys(opened: MainWindow, hands: Hands, view: BankView) -> None:
    opened.resize(911, 500)
    hands.wait(READ_MS)
    assert (view.left.isVisible(), view.chips.chip("open").text()) == (False, "À décider 5")
    assert view.certain.accept.isVisible()
    assert view.chips.parentWidget().isAncestorOf(view.certain.accept)  # type: ignore[union-attr]
    assert_no_cut_text(view, allow_elided=True)
    press(hands, "Return", "Down", "Return")
    assert (view.line.title.text(), view.certain.accept.isVisible()) == ("Ligne 2 sur 4", False)
    assert_no_cut_text(view, allow_elided=True)


def test_the_keys_that_are_shown_work_after_a_click_on_the_name_of_the_part(
    opened: MainWindow, hands: Hands, view: BankView
) -> None:
    page = opened.current_page()
    assert isinstance(page, DuesPage)
    for part in ("payments", "bank"):
        hands.click(page.tabs._tabs[part])
        hands.wait(READ_MS)
    press(hands, "Return")
    assert len(an_app(opened).bank.waiting()) == 5


def test_a_doubled_key_answers_no_question_and_a_file_is_removed_from_its_menu(
    opened: MainWindow, hands: Hands, tmp_path: Path
) -> None:
    app = an_app(opened)
    known = "Date;Libellé;Montant\n13/04/2026;FRAIS;-2,00\n17/04/2026;VIR ORME;50,00\n27/04/2026;FRAIS;-3,00\n"
    app.bank.import_file(known.encode(), file_name="avril.csv")
    (tmp_path / "autre.csv").write_text("Date;Texte;Somme\n17/04/2026;VIR SORBIER;50,00\n", encoding="utf-8")
    opened.go_to(BankLines(tmp_path / "autre.csv"))
    hands.wait(READ_MS)
    view = shown(opened)
    hands.press_twice("Return")
    hands.wait(READ_MS)
    assert (view.bringing.question.isVisible(), "autre nom" in view.bringing.question.text()) == (True, True)
    press(hands, "Return")
    assert len(app.bank.lines()) == 4
    assert "SORBIER" in view.left.verdict.text()
    view.left.files.click()
    view.left.files_menu.actions()[0].trigger()
    view.left.files_menu.close()
    hands.wait(READ_MS)
    assert (len(app.bank.lines()), notice(opened)) == (3, "Relevé « autre.csv » retiré")
    assert not view.line.headings[Heading.GRANT].isVisible(), "money that was spent is no grant"


def test_the_demonstration_offers_a_statement_to_try(opened: MainWindow, hands: Hands) -> None:
    opened.go_to(BankLines())
    hands.wait(READ_MS)
    hands.click(shown(opened).sample)
    hands.wait(READ_MS)
    assert (notice(opened), shown(opened).certain.isVisible()) == ("7 nouvelles lignes.", True)


def test_orders_of_people_who_join_lead_on_to_their_records(opened: MainWindow, hands: Hands, tmp_path: Path) -> None:
    opened.go_to(BankLines())
    hands.wait(READ_MS)
    asked: list[object] = []
    opened.context.go_to = asked.append
    for name, product in (("repas", "Repas"), ("adhesions", "Adhésion")):
        file = tmp_path / f"{name}.csv"
        file.write_text(f"Date;Nom;Email;Formule;Montant\n22/03/2027;Odin;{name}@x.example;{product};61,00\n", "utf-8")
        shown(opened).bringing.take(file)
        hands.wait(READ_MS)
    assert asked == [MembersImport(file, ("adhesions@x.example",))]


def test_enter_takes_no_guess_until_it_is_chosen(opened: MainWindow, hands: Hands) -> None:
    app = an_app(opened)
    due = owing(app)[0]
    app.dues.adjust_due(AdjustDue(id=due.id, version=due.version, amount=due.called + 17, reason="Essai"))
    arrive(app, f"{app.today:%d/%m/%Y};VIR M UNTEL;;{due.balance + 17:.0f},00")
    opened.go_to(BankLines())
    hands.wait(READ_MS)
    assert_no_cut_text(shown(opened), allow_elided=True)
    press(hands, "Return")
    assert len(app.bank.waiting()) == 1
    press(hands, "1", "Return")
    assert not app.bank.waiting()


def test_a_transfer_of_helloasso_asks_for_its_payments_and_ctrl_i_brings_them(
    opened: MainWindow, hands: Hands, monkeypatch: pytest.MonkeyPatch
) -> None:
    app, asked = an_app(opened), []
    monkeypatch.setattr(opened.context, "ask_open", lambda _owner, title, *_kinds: asked.append(title))
    arrive(app, f"{app.today:%d/%m/%Y};VIR SEPA RECU HELLOASSO;;613,00")
    opened.go_to(BankLines())
    hands.wait(READ_MS)
    press(hands, "Return", "Ctrl+I")
    assert (len(app.bank.waiting()), asked) == (1, ["Importer un relevé"])
    press(hands, "1", "Return")
    assert not app.bank.waiting()


def test_arrows_pass_over_the_bank_to_the_next_tab(opened: MainWindow, hands: Hands) -> None:
    app = an_app(opened)
    arrive(app, f"{app.today:%d/%m/%Y};VIR M UNTEL;;17,00")
    opened.go_to(Payments())
    hands.wait(READ_MS)
    page = opened.current_page()
    assert isinstance(page, DuesPage)
    next(each for each in page.tabs.findChildren(QAbstractButton) if each.isChecked()).setFocus()
    press(hands, "Right", "Right")
    assert page.tabs.current() == "subsidies"


def test_a_key_leads_into_the_next_part_and_round_to_the_first(opened: MainWindow, hands: Hands) -> None:
    an_app(opened).import_sample_statement()
    opened.go_to(Payments())
    hands.wait(READ_MS)
    page = opened.current_page()
    assert isinstance(page, DuesPage)
    hands.press("Ctrl+PgDown")
    hands.wait(READ_MS)
    assert page.bank.isAncestorOf(opened.focusWidget())
    hands.press("Ctrl+Tab", "Ctrl+Tab", "Ctrl+Tab", "Ctrl+Tab")
    assert page.tabs.current() == "debts"


def test_the_subsidy_that_a_line_pays_is_told(opened: MainWindow, hands: Hands, tmp_path: Path) -> None:
    app, file = an_app(opened), tmp_path / "mai.csv"
    granted(app, 4321, funder="Ademe")
    file.write_text(f"Date;Libellé;Débit;Crédit\n{app.today};VIR ADEME;;4321,00", encoding="utf-8")
    opened.go_to(BankLines(file))
    hands.wait(READ_MS)
    press(hands, "N", "S")
    assert "pour « Animation" in notice(opened)
