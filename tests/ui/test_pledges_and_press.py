"""« Engagements » and « Presse et partenaires » in the window, by the keyboard."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from PySide6.QtWidgets import QMenu
from pytestqt.qtbot import QtBot

from secretariat.directory.agenda import TodayLine
from secretariat.directory.places import Members, NewRelease, OneMember, PageBefore, Pledges
from secretariat.pledges.commands import NoteApproach
from secretariat.ui.home.page import Gathering
from secretariat.ui.main_window import MainWindow
from secretariat.ui.pledges.page import PledgesPage
from secretariat.ui.widgets.form import write
from tests.ui.forms import members, open_form, pledges, press
from tests.ui.hands import Hands
from tests.ui.windows import preview_shown, settle, until

pytestmark = [pytest.mark.usefixtures("keyboard_kept"), pytest.mark.leaves_home]


def to_ask(page: PledgesPage) -> list[str]:
    assert page.sheet is not None
    return [each.name for each in page.sheet.to_ask]


def alone(page: PledgesPage) -> list[str]:
    """The numbers of those who are to be asked, which find one line each."""
    assert page.sheet is not None
    return [each.number for each in page.sheet.to_ask]


def test_signatures_are_typed_in_a_row_and_keep_their_day_but_not_the_leave(opened: MainWindow, hands: Hands) -> None:
    page = pledges(opened)
    first, second, *others = alone(page)
    hands.press("Ctrl+N")
    hands.type(first)
    hands.press("Return", "Return")
    hands.type("hier")
    hands.press("Return", "Space", "Ctrl+Return")
    hands.type(second)
    hands.press("Return", "Return", "Ctrl+Return")
    assert page.sheet is not None
    one, other = (next(each for each in page.sheet.lines if each.number == number) for number in (first, second))
    assert (alone(page), one.is_published, other.is_published) == (others, True, False)
    assert one.signatures[0].signed_on == other.signatures[0].signed_on < opened.context.today()
    assert other.signatures[0].signer == other.representative != ""


def test_ticks_outlast_searches_and_are_recorded_and_undone_as_one(opened: MainWindow, hands: Hands) -> None:
    page = pledges(opened)
    before = alone(page)
    hands.press("Ctrl+F")
    for number in before[:3]:
        hands.type(number)
        hands.press("Return", "Space")
    hands.press("Ctrl+N", "Ctrl+Return")
    assert (alone(page), page.ticks, page.bulk.isVisible()) == (before[3:], set(), False)
    opened.undo()
    settle(opened)
    assert alone(page) == before


def test_after_a_new_version_all_are_asked_by_the_desk_which_leads_back(opened: MainWindow, hands: Hands) -> None:
    page = pledges(opened)
    page.change_text(is_correction=False)
    open_form(opened).window().activateWindow()
    hands.type("Nous recyclons. ")
    hands.press("Ctrl+Return")
    assert (page.pledge.edition.number, len(to_ask(page))) == (3, 40)
    opened.activateWindow()
    hands.click(page.card.ask)
    settle(opened)
    desk = opened.current_page()
    assert [each.name for each in desk.text.addressees] == to_ask(page)  # type: ignore[attr-defined]
    opened.go_to(PageBefore())
    assert (opened.current_page(), opened.header.tab("members").isChecked()) == (page, True)


def test_the_menus_give_the_papers_keep_a_proof_and_note_a_withdrawal(
    opened: MainWindow, hands: Hands, home: Path
) -> None:
    def choose(menu: QMenu, words: str) -> None:
        next(each for each in menu.actions() if each.text().startswith(words)).trigger()
        settle(opened)

    page = pledges(opened)
    assert page.sheet is not None
    acts, who, site = page.actions_, page.sheet.published[0], home / "site.html"
    for menu, words in (
        (acts.publish_menu(), "Liste"),
        (acts.text_menu(), "Version 1"),
        (acts.line_menu(who), "Imprimer"),
    ):
        choose(menu, words)
        preview_shown().reject()
    opened.context.ask_save = opened.context.ask_open = lambda *_asked: site
    choose(acts.publish_menu(), "Pour le site")
    assert site.read_text(encoding="utf-8").count("<li>") == len(page.sheet.published)
    choose(acts.line_menu(who), "Joindre la preuve")
    opened.activateWindow()
    choose(acts.line_menu(page.sheet.published[0]), "Noter un retrait")
    hands.press("Ctrl+Return")
    (line,) = (each for each in page.sheet.lines if each.id == who.id)
    assert (line.commitment, bool(line.signatures[0].digest)) == ("withdrawn", True)


def test_the_list_of_members_and_a_record_lead_to_the_pledges(opened: MainWindow, qtbot: QtBot) -> None:
    app = opened.context.opened
    line = next(each for each in app.pledges.sheet(app.pledges.pledges()[1].id).signatories if each.is_member)
    opened.go_to(Members())
    settle(opened)
    members(opened).toolbar.pledges.click()
    assert isinstance(opened.current_page(), PledgesPage)
    opened.go_to(OneMember(line.id))
    part = members(opened).inspector.pledges
    until(opened, lambda: part._party_id == line.id and bool(part.entries.lines()), qtbot)  # read after a pause
    part.entries.lines()[1].click()
    settle(opened)
    page = opened.current_page()
    assert isinstance(page, PledgesPage)
    assert (page.pledge.kind, page.side.name.whole_text(), page.side.state.text) == ("manifesto", line.name, "Signée")


def test_the_first_page_and_the_card_warn_near_the_threshold_of_the_hatvp(opened: MainWindow) -> None:
    app = opened.context.opened
    manifesto = app.pledges.pledges()[1].id

    def on_first_page() -> tuple[TodayLine, ...]:
        with ThreadPoolExecutor() as aside:  # the window itself never reads the file
            return aside.submit(Gathering(app, opened.settings).sheet).result().lines

    for count in range(1, 9):
        if count in (1, 8):
            assert "lobbying" not in [each.key for each in on_first_page()]
        app.pledges.note_approach(NoteApproach(pledge_id=manifesto, made_on=app.today, made_by="Léa", official="Maire"))
    (line,) = (each for each in on_first_page() if each.key == "lobbying")
    assert line.place == Pledges(manifesto)
    assert pledges(opened, manifesto).card.strip.isVisible()


def test_a_release_is_written_with_todays_figures_and_goes_to_the_desk(opened: MainWindow, hands: Hands) -> None:
    opened.go_to(NewRelease())
    settle(opened)
    form = open_form(opened)
    form.window().activateWindow()
    assert "40 adhérents" in " ".join(form.value("text").split())
    hands.type("Un titre")
    hands.press("Return")
    hands.type("Un chapeau")
    hands.press("Ctrl+Return")
    sheet = opened.current_page().press.part.sheet  # type: ignore[attr-defined]
    assert sheet.title.text() == "Un titre"
    sheet.buttons[0].click()
    settle(opened)
    text = opened.current_page().text  # type: ignore[attr-defined]
    assert (text.subtitle, [each.aside is None for each in text.addressees].count(True)) == ("Un titre", 5)


def test_a_contact_at_a_known_medium_takes_its_area_and_is_deleted_by_suppr(opened: MainWindow, hands: Hands) -> None:
    page = press(opened, "contacts")
    known = page.part.list.model.rows[0]
    hands.press("Ctrl+N")
    write(open_form(opened).fields["medium"].control, known.medium[:-1])
    hands.press("End")
    hands.type(known.medium[-1])
    hands.press("Tab")
    open_form(opened).focus("name")
    hands.type("Zoe Brun")
    hands.press("Ctrl+Return")
    added = page.part.list.table.current_row()
    assert (added.name, added.area) == ("Zoe Brun", known.area)
    hands.press("Del")
    assert "Zoe Brun" not in [each.name for each in page.part.list.model.rows]


def test_the_main_button_leads_to_requests_that_are_written_then_asks_again(opened: MainWindow) -> None:
    page, app = pledges(opened), opened.context.opened
    letters = app.pledge_papers.requests(page.pledge.id)
    chosen = {each.party_id: (each.channel,) for each in letters.addressees if each.aside is None}
    assert page.card.ask.text() == f"Solliciter {len(chosen)}"
    mailing = app.write_out(letters, chosen, enclosures=(), held_s=600)
    settle(opened)
    assert page.card.ask.text() == "Voir l’envoi"
    app.outbox.record_left(mailing)
    settle(opened)
    assert page.card.ask.text() == f"Relancer {len(to_ask(page))}"
