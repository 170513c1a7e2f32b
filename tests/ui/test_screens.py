"""Every screen and dialog of the window walked at 1366×768 and at what 150 % leaves of it, light and dark."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QDialog, QScrollBar, QWidget

from secretariat.directory.places import Dues
from secretariat.ui.home.assistant import NewAssociation
from secretariat.ui.mailing.desk import WritingPage
from secretariat.ui.main_window import MainWindow
from secretariat.ui.members.cards import CardsDialog
from secretariat.ui.members.import_wizard import open_import
from secretariat.ui.pages import TABS
from secretariat.ui.projects.words import Ask
from secretariat.ui.settings.dialog import SECTIONS, SettingsDialog
from secretariat.ui.theme import Theme
from tests.ui.forms import close_dialogs, pledges, press
from tests.ui.interview import open_statutes
from tests.ui.looking import assert_accessible, assert_no_cut_text, assert_within_reach
from tests.ui.project_ways import objectives, project
from tests.ui.screens import SCREENS, personal_data, search, show, sitting
from tests.ui.windows import preview_shown, settle

pytestmark = pytest.mark.leaves_home
# What the title bar and a task bar leave of 1366×768, of 1280×720 and of 1920×1080 at 150 % (in logical pixels, the
# lower of the two), and the screen of 1366×768 at 150 %.
LOOKS = [
    pytest.param(((1366, 688), "light"), marks=pytest.mark.smoke),
    ((1280, 640), "light"),
    ((911, 512), "light"),
    ((911, 512), "dark"),
]
_FILE = (
    "Raison sociale;CP;Commune;Courriel;Effectif;Payé;Licence\r\n"
    "Épicerie d’essai;79000;Niort;e@essai.example;4;oui;A12\r\n"
    "Épiceries d’essai;79000;Niort;;;non;\r\n"
    ";16000;;;3;;\r\n"
)


def walk(window: MainWindow, *, may_scroll: bool = False) -> None:
    """Look at what stands over everything else: words whole, controls named, nothing to scroll sideways."""
    settle(window)
    dialogs = [each for each in QApplication.topLevelWidgets() if isinstance(each, QDialog) and each.isVisible()]
    sheet = window.search_sheet
    shown: QWidget = dialogs[-1] if dialogs else sheet if sheet is not None and sheet.isVisible() else window
    assert_no_cut_text(shown, allow_elided=True)
    assert_accessible(shown)
    assert_within_reach(shown)
    if dialogs:
        assert window.geometry().contains(shown.geometry()), f"{shown.windowTitle()} leaves the window"
    if not may_scroll:
        bars = [
            each
            for each in shown.findChildren(QScrollBar)
            if each.orientation() is Qt.Orientation.Horizontal and each.isVisible() and each.maximum() > 0
        ]
        assert not bars, [f"{type(bar.parent().parent()).__name__} scrolls by {bar.maximum()}" for bar in bars]


def tabs(window: MainWindow) -> Iterator[None]:
    for tab in TABS:
        window.show_tab(tab.key)
        yield
    dues = window.page("dues")
    window.go_to(Dues())
    for part in ("payments", "scale", "accountant", "campaign"):
        dues.tabs.choose(part)  # type: ignore[attr-defined]
        yield
    events = window.page("events")
    window.show_tab("events")
    events.bar.segment.choose("list")  # type: ignore[attr-defined]
    yield


def meeting(window: MainWindow) -> Iterator[None]:
    window.show_tab("meetings")
    page = window.page("meetings")
    settle(window)
    for step in ("roll", "attend", "minutes"):
        page.go(step)  # type: ignore[attr-defined]
        yield
    for open_page in (page.show_bodies, page.show_decisions, page.show_seals):  # type: ignore[attr-defined]
        open_page()
        yield
    page.show_decisions()  # type: ignore[attr-defined]
    page.new_record()  # type: ignore[attr-defined]
    yield


def statutes(window: MainWindow) -> Iterator[None]:
    dialog = open_statutes(window)
    yield
    for question in ("quorum", "board"):
        dialog.choose(question)
        yield
    dialog.accept()


def editors(window: MainWindow) -> Iterator[None]:
    for key in ("members", "dues", "events", "meetings"):
        window.show_tab(key)
        settle(window)
        (window.current_page().debts.collect if key == "dues" else window.new_record)()  # type: ignore[attr-defined]
        yield
        window.current_page().step_back()  # type: ignore[union-attr]
        settle(window)


def settings(window: MainWindow) -> Iterator[None]:
    window.show_settings()
    dialog = window.findChild(SettingsDialog)
    assert dialog is not None
    for section in SECTIONS:
        dialog.choose(section.key)
        yield
    dialog.reject()


def convocations(window: MainWindow) -> Iterator[None]:
    window.show_tab("meetings")
    page = window.page("meetings")
    settle(window)
    assembly = next(row for row in page.list.shown_rows() if "AGO" in row.reference and not row.is_past)  # type: ignore[attr-defined]
    page.show_record(assembly.id)  # type: ignore[attr-defined]
    settle(window)
    page.go("convene")  # type: ignore[attr-defined]
    yield
    desk = window.current_page()
    assert isinstance(desk, WritingPage)
    if desk.message.options.isVisible():
        desk.message.options.click()
        yield
    desk.rewriting.open()
    yield
    desk.rewriting.leave()


def papers(window: MainWindow) -> Iterator[None]:
    window.show_tab("members")
    settle(window)
    CardsDialog(window, window.context).begin()
    yield
    put_away()
    window.print_list()
    settle(window)
    preview_shown()
    yield
    put_away()


def help_pages(window: MainWindow) -> Iterator[None]:
    for open_page in (window.show_help, window.show_about):
        open_page()
        yield
        put_away()


def put_away() -> None:
    for each in QApplication.topLevelWidgets():
        if isinstance(each, QDialog) and each.isVisible():
            each.close()


@pytest.fixture(params=LOOKS, ids=lambda look: f"{look[0][0]}-{look[1]}")
def looked(window: MainWindow, look: Theme, request: pytest.FixtureRequest) -> MainWindow:
    """The window in one size and one theme."""
    (width, height), scheme = request.param
    window.choose_theme(scheme)
    window.resize(width, height)
    return window


def test_the_first_screens_are_whole(looked: MainWindow) -> None:
    looked.show_welcome()
    walk(looked)
    assistant = NewAssociation(looked, looked.context)
    assistant.open()
    for step in range(len(assistant.steps)):
        assistant._show(step)
        walk(looked)
    assistant.reject()


def pledges_and_press(window: MainWindow) -> Iterator[None]:
    page = pledges(window, 2)
    yield
    page.list.table.selectAll()
    for open_form in (page.sign_ticked, page.note_approach, lambda: page.sign(None)):
        open_form()
        yield
    for part in ("contacts", "coverage", "releases"):
        shown = press(window, part)
        yield
        shown.new_record()
        yield
    close_dialogs(window)


def projects_and_objectives(window: MainWindow) -> Iterator[None]:
    for begins, ask in (("Traçabilité", Ask.NEWS), ("Réemploi", Ask.MARKS), ("Données", Ask.EDIT)):
        page = project(window, begins)
        yield
        page.ask(ask)
        yield
    page.edit_rules()
    yield
    shown = objectives(window)
    yield
    shown.new_record()
    yield


WALKS = (
    tabs,
    pledges_and_press,
    projects_and_objectives,
    meeting,
    statutes,
    sitting,
    editors,
    settings,
    convocations,
    papers,
    help_pages,
    personal_data,
    search,
)


@pytest.mark.parametrize("part", WALKS)
def test_every_screen_is_whole(
    looked: MainWindow, opened: MainWindow, part: Callable[[MainWindow], Iterator[None]]
) -> None:
    for _shown in part(opened):
        walk(opened)


@pytest.mark.smoke
@pytest.mark.parametrize("name", SCREENS)
def test_screen_opens_and_paints(opened: MainWindow, name: str) -> None:
    """The ``guards`` fixture also fails this test on any logged warning or any SQL in the GUI thread."""
    blank_page = opened.current_page()
    screen = show(opened, name)
    assert screen is not blank_page
    assert screen.isVisible()
    screen.repaint()
    put_away()
    settle(opened)


def test_the_import_is_whole_at_each_step(looked: MainWindow, opened: MainWindow, home: Path) -> None:
    file = home / "liste.csv"
    file.write_bytes(_FILE.encode("cp1252"))
    wizard = open_import(opened, opened.context)
    walk(opened)
    wizard.read(file)
    walk(opened, may_scroll=True)  # a file has as many columns as it has
    wizard.check()
    walk(opened)
    wizard.reject()


def test_a_narrow_header_has_a_button_for_the_search(opened: MainWindow) -> None:
    opened.resize(911, 512)
    settle(opened)
    header = opened.header
    assert not header.search.isVisible()
    assert_no_cut_text(header, allow_elided=True)
    header.search_icon.click()
    settle(opened)
    assert opened.search_sheet is not None
    assert opened.search_sheet.field.hasFocus()
    assert header.association.isVisible()
