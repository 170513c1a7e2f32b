"""« Le bilan » in the window, by the keyboard."""

from __future__ import annotations

from pathlib import Path

import pytest
from PySide6.QtWidgets import QMenu

from secretariat.base.formats import NOTHING
from secretariat.directory.places import Home, OneMeeting, YearReport
from secretariat.meetings.rules.subjects import Subject
from secretariat.reports.commands import SaveSentence
from secretariat.reports.rules import Card
from secretariat.ui.events.page import EventsPage
from secretariat.ui.mailing.desk import WritingPage
from secretariat.ui.main_window import MainWindow
from secretariat.ui.reports.page import ReportPage
from tests.ui.hands import Hands
from tests.ui.screens import an_app, assembly
from tests.ui.test_screens import walk
from tests.ui.windows import preview_shown, settle

pytestmark = pytest.mark.leaves_home


def shown(window: MainWindow) -> ReportPage:
    settle(window)
    page = window.current_page()
    assert isinstance(page, ReportPage)
    return page


@pytest.fixture
def page(opened: MainWindow) -> ReportPage:
    opened.go_to(YearReport())
    return shown(opened)


def choose(menu: QMenu, words: str) -> None:
    next(each for each in menu.actions() if each.text().startswith(words)).trigger()
    menu.deleteLater()


def test_it_is_reached_from_the_first_page_and_from_the_agenda(opened: MainWindow, hands: Hands) -> None:
    opened.go_to(Home())
    settle(opened)
    opened.current_page().figures.report.click()  # type: ignore[attr-defined]
    assert shown(opened).sheet is not None
    app = an_app(opened)
    held = next(each for each in app.meetings.meetings() if "AGO" in each.reference and each.is_past)
    opened.go_to(OneMeeting(held.id))
    settle(opened)
    item = next(each for each in app.meetings.sheet(held.id).agenda if each.subject is Subject.ACTIVITY)
    choose(opened.current_page().view.agenda.items.menu_of(item), "Ouvrir le bilan")  # type: ignore[attr-defined]
    head = shown(opened).head
    assert (head.title.text(), head.pill.text.split()[0]) == (f"Bilan {held.held_on.year - 1}", "Approuvé")


def test_the_keyboard_opens_the_rows_of_a_figure_and_one_of_them(
    opened: MainWindow, page: ReportPage, hands: Hands
) -> None:
    assert page.sheet is not None
    kinds, lines = page.sheet.report.of(Card.KINDS), page.cards.cards[Card.KINDS].lines
    hands.press(*["Tab"] * 6, "Return", "Down")
    assert (page.key, lines.hasFocus()) == (kinds[1].key, True)
    assert page.panel.table is not None
    assert sum(each.value for each in page.panel.table.shown_rows()) == kinds[1].value
    hands.press("Return", "Esc")
    assert (page.panel.isVisible(), lines.hasFocus()) == (False, True)
    hands.press("Return", "Return", "Return")
    assert isinstance(opened.current_page(), EventsPage)


def test_a_sentence_is_typed_kept_given_up_and_proposed_again(page: ReportPage, hands: Hands) -> None:
    card = page.cards.cards[Card.KINDS]
    proposed = card.sentence.words.text()
    card.lines.setFocus()
    hands.press("F2", "Ctrl+A")
    hands.type("Oui")
    hands.press("Return", "F2")
    hands.type(" non")
    hands.press("Esc")
    assert (card.sentence.words.text(), card.sentence.pencil.hasFocus()) == ("Oui", True)
    hands.press("F2")
    card.sentence.field.text.setPlainText("a" * 601)
    hands.press("Return")
    assert card.sentence.field.foot.isVisible()
    card.sentence.field.text.setPlainText("Oui !")
    hands.click(page.cards.tiles["jobs"])
    assert page.sheet is not None
    assert page.sheet.report.sentences[Card.KINDS] == ("Oui !", True)
    card.sentence.open()
    hands.type("!")
    theirs = SaveSentence(year=page.sheet.report.year, card=Card.KINDS, text="De Basile")
    page.context.opened.reports.save_sentence(theirs)
    hands.press("Return")
    hands.click(page.cards.tiles["jobs"])
    assert (card.sentence.words.text(), card.sentence.field.foot.isVisible()) == ("De Basile", True)
    card.sentence.open()
    hands.press("Return")
    assert card.sentence.words.text() == "Oui !!"
    card.sentence.open()
    hands.press("Tab", "Space")
    assert card.sentence.words.text() == proposed


def test_joined_it_is_frozen_tells_what_changed_and_is_made_again(
    opened: MainWindow, page: ReportPage, hands: Hands
) -> None:
    app, head = an_app(opened), page.head
    opened.context.ask = lambda *_question, **_words: True
    hands.double_click(head.join)
    assert (head.pill.text.split()[0], head.join.isVisible()) == ("Figé", False)
    assert [each.title for each in app.meetings.sheet(assembly(app)).documents if each.digest] == ["Rapport d’activité"]
    assert page.sheet is not None
    events = page.cards.tiles["events"].figure.whole_text()
    app.events.cancel_event(page.sheet.lines["events"][0].lead_id or 0)
    hands.wait()
    assert page.cards.tiles["events"].figure.whole_text() == events
    hands.click(head.changed)
    opened.resize(911, 512)
    walk(opened)
    hands.click(page.cards.tiles["events"])
    assert f"{int(events) - 1}." in page.panel.today.text()
    choose(page.more_menu(page.sheet), "Refaire le bilan")
    hands.wait()
    assert (head.pill.text, page.cards.tiles["events"].figure.whole_text()) == ("Brouillon", str(int(events) - 1))
    walk(opened)
    choose(page.years_menu(page.sheet), "Version 1")
    hands.wait()
    assert page.cards.tiles["events"].figure.whole_text() == events


def test_its_papers_are_shown_and_those_who_never_came_are_written_to(
    opened: MainWindow, page: ReportPage, tmp_path: Path
) -> None:
    opened.context.ask_save = lambda *_asked: tmp_path / "bilan.xlsx"
    page.head.excel.click()
    page.show_portrait()
    settle(opened)
    preview_shown().reject()
    assert (tmp_path / "bilan.xlsx").is_file()
    page.choose(an_app(opened).today.year - 6)
    settle(opened)
    assert page.cards.empty.isVisible()
    assert {tile.figure.whole_text() for tile in page.cards.tiles.values()} == {NOTHING}
    page.choose(an_app(opened).today.year - 1)
    settle(opened)
    page.cards.cards[Card.COMERS].link.click()
    settle(opened)
    assert isinstance(opened.current_page(), WritingPage)
