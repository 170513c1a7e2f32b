"""The real window on a real file of the demonstration, offscreen."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from PySide6.QtCore import QCoreApplication
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.base.i18n import language, set_language
from secretariat.base.settings import Settings
from secretariat.directory.agenda import TodaySheet
from secretariat.members.commands import SaveCollege
from secretariat.ui.app import make_window
from secretariat.ui.home.page import Gathering
from secretariat.ui.main_window import MainWindow
from secretariat.ui.page import Page
from secretariat.ui.printing import PrintPreview
from tests.helpers.remembered import made_once


@pytest.fixture(scope="session")
def demonstration(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A small demonstration, built once; tests copy it."""

    def build(file: Path) -> None:
        app = bootstrap.new_association(file, Settings(actor="Camille Morel"))
        try:
            app.build_demonstration(members=40)
        finally:
            app.store.close()

    return made_once(tmp_path_factory, "small", build)


def another_association(demonstration: Path, file: Path) -> Path:
    """A file in which something was done that was done in no other: it is no copy."""
    shutil.copy(demonstration, file)
    app = bootstrap.open_association(file, Settings(seat=file.stem))
    app.members.save_college(SaveCollege(name="Autres"))
    app.store.close()
    return file


@pytest.fixture
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A seat of its own, French."""
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "seat"))
    set_language("fr")
    return tmp_path


@pytest.fixture
def window(home: Path, qtbot: QtBot, request: pytest.FixtureRequest) -> Iterator[MainWindow]:
    """The window on its welcome page, 1366×768; as in the program, that page is not built when a file is to open."""
    with pytest.MonkeyPatch.context() as patch:
        if "opened" in request.fixturenames:
            patch.setattr(MainWindow, "show_welcome", _show_no_page)
        made = make_test_window(Settings(actor="Camille Morel", theme="light"))
    yield made
    made.context.ask = lambda *_question, **_words: True  # nobody is there to answer
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Application, "close", Application.let_go)  # the backup made on closing has its own tests
        made.close()
        qtbot.waitUntil(lambda: not made.isVisible())
    made.deleteLater()


@pytest.fixture
def opened(window: MainWindow, demonstration: Path, home: Path, request: pytest.FixtureRequest) -> MainWindow:
    """The window on the demonstration, its first page read, unless the test is marked ``leaves_home``."""
    file = home / "demo.secretariat"
    shutil.copy(demonstration, file)
    with _first_page_remembered(demonstration), pytest.MonkeyPatch.context() as patch:
        if request.node.get_closest_marker("leaves_home"):
            patch.setattr(MainWindow, "show_tab", _show_no_page)
        window.open_target(str(file))
        settle(window)
    assert window.context.app is not None
    return window


def _show_no_page(window: MainWindow, _tab: str = "") -> None:
    page = window._pages["none"] = Page()
    window.stack.setCurrentIndex(window.stack.addWidget(page))


_first_pages: dict[object, tuple[TodaySheet, set[str]]] = {}


@contextmanager
def _first_page_remembered(original: Path) -> Iterator[None]:
    """What the first page finds in an untouched copy of a file is read once a minute, not for each of its copies."""
    read = Gathering.sheet

    def sheet(gathering: Gathering) -> TodaySheet:
        app = gathering._app
        key = original, language(), app.clock.now().replace(second=0, microsecond=0)
        tables = app.store.readings._here.tables
        if key not in _first_pages:
            _first_pages[key] = read(gathering), set(tables)
        gathering.copies = app.copies.standing()
        tables |= _first_pages[key][1]
        return _first_pages[key][0]

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Gathering, "sheet", sheet)
        yield


def make_test_window(settings: Settings) -> MainWindow:
    made = make_window(settings, open_association=bootstrap.open_association, new_association=bootstrap.new_association)
    made.resize(1366, 768)
    made.show()
    QCoreApplication.processEvents()
    return made


def settle(window: MainWindow) -> None:
    """Let every job and what follows it come to its end."""
    for turn in range(24):
        QCoreApplication.processEvents()
        window.context.runner.wait_idle()  # what ends may begin something else
        QCoreApplication.processEvents()
        if turn >= 11 and not window.context.runner.pending():  # a clock may have rung in the last turn
            return
    raise AssertionError("jobs ask for each other without end")


def until(window: MainWindow, is_true: Callable[[], bool], qtbot: QtBot) -> None:
    """Wait for something that jobs bring about."""
    settle(window)
    qtbot.waitUntil(is_true)


def preview_shown() -> PrintPreview:
    """The preview that stands over the window."""
    return next(w for w in QApplication.topLevelWidgets() if isinstance(w, PrintPreview) and w.isVisible())
