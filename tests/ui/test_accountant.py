"""« Comptable » on the demonstration: what is missing, the file, the lock."""

from __future__ import annotations

import email
import zipfile
from dataclasses import replace
from decimal import Decimal
from pathlib import Path

import pytest
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.base.formats import money, short_date
from secretariat.books.phrases import gap_words
from secretariat.books.printing.tables import tables
from secretariat.books.rows import Gap, Lack, Piece
from secretariat.books.rules.periods import Span
from secretariat.books.rules.totals import Term
from secretariat.directory.places import Accountant, Payments
from secretariat.dues.commands import CancelPayment, RecordPayment
from secretariat.dues.rules import PaymentMethod
from secretariat.interchange.tables import read_table
from secretariat.ui.books.view import AccountsView
from secretariat.ui.context import Notice
from secretariat.ui.dialogs.bug import BugDialog
from secretariat.ui.dues.page import DuesPage
from secretariat.ui.main_window import MainWindow
from tests.ui.forms import open_form
from tests.ui.hands import Hands
from tests.ui.looking import assert_accessible, assert_no_cut_text
from tests.ui.screens import an_app
from tests.ui.windows import preview_shown, settle

pytestmark = [pytest.mark.leaves_home, pytest.mark.usefixtures("keyboard_kept")]


def page_of(window: MainWindow) -> DuesPage:
    page = window.current_page()
    assert isinstance(page, DuesPage)
    return page


def last_year(window: MainWindow) -> Span:
    return an_app(window).books.accounts().years[1]


def shown(window: MainWindow) -> AccountsView:
    """The page, on last year."""
    window.go_to(Accountant())
    view = page_of(window).accountant
    view.choose(last_year(window))
    settle(window)
    return view


def pay(window: MainWindow, **more: object) -> int:
    command = RecordPayment(payer="SARL Untel", amount=Decimal(25), paid_on=last_year(window).last_on)
    return an_app(window).dues.record_payment(replace(command, **more))  # type: ignore[arg-type]


@pytest.fixture(autouse=True)
def _owed(opened: MainWindow) -> None:
    """In the small demonstration, last year is all paid."""
    dues, year = an_app(opened).dues, last_year(opened)
    row = next(row for row in dues.payments() if year.holds(row.paid_on))
    dues.cancel_payment(CancelPayment(id=row.id, version=row.version, reason="Impayé", ended_on=row.paid_on))


@pytest.fixture
def notices(opened: MainWindow) -> list[Notice]:
    said: list[Notice] = []
    opened.context.notices.posted.connect(said.append)
    return said


def test_the_totals_are_those_of_the_screens_and_lead_to_them(opened: MainWindow, hands: Hands) -> None:
    view, app, year = shown(opened), an_app(opened), last_year(opened)
    owed = sum(row.balance for row in app.dues.debts(year.last_on))
    called = app.dues.campaign_sheet(year.first_on.year, year.last_on).figures.called.amount
    amounts = {term: each.text() for term, each in view.totals.amounts.items()}
    assert (amounts[Term.CALLED], amounts[Term.OWED_AFTER]) == (money(called, "EUR"), money(owed, "EUR"))
    assert_accessible(view)
    assert_no_cut_text(view, allow_elided=True)
    hands.click(view.totals.links[Term.CALLED])
    settle(opened)
    campaign = page_of(opened).campaign
    assert campaign.isVisible()
    assert {row.year for row in campaign.list.model.shown_rows()} == {year.first_on.year}
    opened.go_to(Accountant())
    for _earlier in range(2):
        hands.wait(600)
        hands.click(view.totals.links[Term.OWED_BEFORE])
        settle(opened)
    assert view.empty.title.text() == f"Aucun mouvement en {year.first_on.year - 2}"
    assert (view.empty.isVisible(), view.make.isEnabled()) == (True, False)


def test_a_total_that_no_screen_shows_opens_the_list_that_adds_up_to_it(opened: MainWindow) -> None:
    view, looked_at = shown(opened), list[Piece]()
    view.look_at = looked_at.append  # type: ignore[assignment]
    view.totals.links[Term.RECEIVED].click()
    assert view.accounts is not None
    assert [tables(view.accounts)[each].total for each in looked_at] == [view.accounts.total(Term.RECEIVED).amount]


def test_whatever_may_be_missing_has_its_own_words_and_its_button(opened: MainWindow) -> None:
    view, year = shown(opened), last_year(opened)
    assert view.accounts is not None
    gaps = tuple(Gap(lack=lack, count=2, amount=Decimal(5), days=year, account="Compte") for lack in Lack)
    view.gaps.show_accounts(replace(view.accounts, gaps=gaps), can_write=True)
    settle(opened)
    assert len({gap_words(gap, "EUR")[0] for gap in gaps}) == len(Lack)
    assert len([each for each in view.gaps.findChildren(QPushButton) if each.isVisible()]) == len(Lack)


def test_two_ways_of_counting_that_differ_say_so_in_the_place_of_the_link(
    opened: MainWindow, hands: Hands, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("secretariat.books.reads.lists.debts", lambda _session, _on: ())
    link = shown(opened).totals.links[Term.OWED_AFTER]
    assert link.text().endswith("d’écart · Signaler")
    hands.click(link)
    assert opened.findChild(BugDialog) is not None
    hands.press("Esc")


def test_what_is_missing_comes_first_when_narrow_and_each_button_leads_somewhere(
    opened: MainWindow, hands: Hands
) -> None:
    pay(opened, method=PaymentMethod.CHEQUE, deposit_from=last_year(opened).last_on)
    opened.resize(911, 485)
    view = shown(opened)
    assert view.gaps.x() == view.totals.x()
    assert view.gaps.y() < view.totals.y() < view.pieces.y() < view.locking.y()
    assert view.gaps.height() >= view.gaps.minimumSizeHint().height()
    assert view.pill.text == "4 points à régler"
    hands.click([each for each in view.gaps.findChildren(QPushButton) if each.isVisible()][3])
    settle(opened)
    paper = preview_shown()
    assert paper.windowTitle() == "Places payées"
    paper.reject()
    hands.wait(600)
    for at in range(3):
        hands.click([each for each in view.gaps.findChildren(QPushButton) if each.isVisible()][at])
        settle(opened)
        assert not view.isVisible()
        opened.go_to(Accountant())
        hands.wait(600)


def test_tab_goes_from_the_period_to_what_is_missing_and_ends_on_the_lock(opened: MainWindow, hands: Hands) -> None:
    pay(opened)
    view, met = shown(opened), list[QWidget]()
    assert view.period.hasFocus()
    while not view.locking.lock.hasFocus() and len(met) < 30:
        hands.press("Tab")
        met += [each for each in view.areas() if each.isAncestorOf(opened.focusWidget())]
    assert list(dict.fromkeys(met)) == view.areas()


def test_a_file_that_was_given_is_had_again_after_the_accounts_changed(opened: MainWindow, home: Path) -> None:
    an_app(opened).books.make_file(given := home / "remis.zip", last_year(opened))
    pay(opened)
    opened.context.ask_save = lambda _parent, _title, _name, _kinds: home / "encore.zip"
    shown(opened).menu().actions()[-1].trigger()
    settle(opened)
    assert (home / "encore.zip").read_bytes() == given.read_bytes()


def test_ctrl_e_makes_the_file_of_what_is_ticked_and_offers_the_e_mail(
    opened: MainWindow, hands: Hands, home: Path, notices: list[Notice], monkeypatch: pytest.MonkeyPatch
) -> None:
    view, handed = shown(opened), list[Path]()
    opened.context.ask_save = lambda _parent, _title, name, _kinds: home / name
    monkeypatch.setattr("secretariat.ui.books.view.open_file", lambda _context, path: handed.append(path))
    hands.click(view.pieces.lines[Piece.DUES].tick)
    hands.press("Ctrl+E")
    settle(opened)
    name = f"Dossier-{last_year(opened).first_on.year}.zip"
    with zipfile.ZipFile(home / name) as archive:
        assert [Path(each).suffix for each in archive.namelist()] == [".pdf", ".txt", ".xlsx", ".pdf", ".xlsx", ".pdf"]
        assert "volat" in archive.namelist()[-1], "hours were given last year"
    assert (notices[-1].written, view.make.text()) == (home / name, "Refaire le dossier")
    assert notices[-1].on_action is not None
    notices[-1].on_action()
    settle(opened)
    parts = email.message_from_bytes(handed[0].read_bytes()).walk()
    assert [each.get_payload(decode=True) for each in parts if each.get_filename()] == [(home / name).read_bytes()]
    pay(opened)
    settle(opened)
    assert view.pill.text == "À renvoyer"
    hands.click(view.pieces.lines[Piece.OWED].look)
    settle(opened)
    preview_shown().reject()


def test_locking_is_asked_wins_over_undo_and_is_lifted_with_a_reason(
    opened: MainWindow, hands: Hands, notices: list[Notice]
) -> None:
    payment, app, year = pay(opened), an_app(opened), last_year(opened)
    entry, view, asked = app.history()[0].id, shown(opened), list[str]()
    for answer in (False, True):
        opened.context.ask = lambda _parent, title, _text, answer=answer, **_words: asked.append(title) or answer
        hands.double_click(view.locking.lock)
        hands.wait(600)
        settle(opened)
        assert app.books.locked_until() == (year.last_on if answer else None)
    assert [short_date(year.last_on) in each for each in asked] == [True, True]
    assert (view.pill.text[:13], view.locking.lock.isVisible()) == ("Verrouillé le", False)
    opened.undo(entry)
    settle(opened)
    assert "période verrouillée" in notices[-1].text
    assert notices[-1].on_action is not None
    notices[-1].on_action()
    settle(opened)
    assert page_of(opened).payments.list.table.current_row().id == payment
    assert "ended_on" in open_form(opened).fields
    shown(opened).menu().actions()[0].trigger()
    hands.wait(200)
    hands.type("Un chèque oublié")
    hands.press("Return")
    settle(opened)
    assert (app.books.locked_until(), view.locking.lock.isVisible()) == (year.eve, True)


def test_a_period_that_runs_is_not_locked_and_any_two_days_are_a_period(opened: MainWindow, hands: Hands) -> None:
    view, year = shown(opened), last_year(opened).first_on.year
    view.period.activated.emit(0)
    settle(opened)
    assert (view.locking.lock.isEnabled(), "provisoire" in view.header.subtitle.text()) == (False, True)
    view.period.activated.emit(view.period.count() - 1)
    hands.wait(200)
    for day in (f"10/02/{year}", f"20/03/{year}"):
        hands.type(day)
        hands.press("Return")
    settle(opened)
    assert view.period.currentText() == f"10/02/{year} – 20/03/{year}"
    assert view.pieces.lines[Piece.JOURNAL].kind.text == "Excel"


def test_the_payments_that_are_exported_add_up_to_what_the_screen_says(opened: MainWindow, home: Path) -> None:
    """DUES-14: cancelled payments were in the sum, and no member had its number."""
    pay(opened)
    an_app(opened).undo()
    opened.context.ask_save = lambda *_asked: home / "paiements.csv"
    opened.go_to(Payments())
    settle(opened)
    page_of(opened).export_rows()
    settle(opened)
    table = read_table(home / "paiements.csv")
    rows = [dict(zip(table.headers, row.cells, strict=True)) for row in table.rows]
    received = sum(row.amount for row in an_app(opened).dues.payments() if row.is_received)
    assert sum(Decimal(row["Montant"].replace(",", ".")) for row in rows) == received
    assert [row["État"] for row in rows if not row["N°"]] == ["Annulé"]
