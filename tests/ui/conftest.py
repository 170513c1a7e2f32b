"""What every test of the window may ask for, and the guards that watch over all of them."""

from __future__ import annotations

import gc
import logging
import os
import sys
import threading
from collections.abc import Generator, Iterator
from functools import partialmethod

import pytest
from PySide6.QtCore import QCoreApplication, QEvent, QStandardPaths
from PySide6.QtWidgets import QApplication, QDialog, QMainWindow, QMenu, QWidget
from pytestqt.qtbot import QtBot
from sqlalchemy import Engine, event

import secretariat.ui
from secretariat.base.collector import keep_collector_still
from secretariat.ui import theme
from secretariat.ui.jobs import Job, JobRunner
from secretariat.ui.scans import watch_scans
from secretariat.ui.theme import Theme
from tests.ui.hands import Hands
from tests.ui.windows import demonstration, home, opened, window  # noqa: F401  (fixtures)

_SCREENS = secretariat.ui.__path__[0] + os.sep
_WINDOWS = (QDialog, QMainWindow, QMenu)
# Said by the offscreen platform, which has no window manager.
_EXPECTED = ("does not support propagateSizeHints", "does not support raise()")
# What is waited for comes on a slow computer too: the limit is only there for what never comes.
QtBot.waitUntil = partialmethod(QtBot.waitUntil, timeout=120_000)  # type: ignore[method-assign, assignment]


@pytest.fixture(scope="session")
def qapp_args() -> list[str]:
    return ["secretariat"]


@pytest.fixture(scope="session")
def look(qapp: QApplication) -> Theme:
    """The light theme, applied once."""
    QStandardPaths.setTestModeEnabled(True)
    made = Theme("light")
    made.apply()
    watch_scans()
    return made


@pytest.fixture
def runner(qapp: QApplication) -> Iterator[JobRunner]:
    """A runner that is emptied after the test."""
    made = JobRunner()
    yield made
    made.close()
    made.deleteLater()


@pytest.fixture
def hands() -> Hands:
    """Types and clicks at the speed of people."""
    return Hands(_runners)


@pytest.fixture
def keyboard_kept(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """No part of a page is shown before it has its place: a window for a moment, it would take the keyboard."""
    flashed: list[str] = []

    def watched(name: str, shows: bool) -> None:
        plain = getattr(QWidget, name)

        def call(widget: QWidget, *given: bool) -> None:
            if given in ((), (shows,)) and widget.parentWidget() is None and not isinstance(widget, _WINDOWS):
                caller = sys._getframe(1)
                flashed.append(f"{type(widget).__name__}, {caller.f_code.co_filename}:{caller.f_lineno}")
            plain(widget, *given)

        monkeypatch.setattr(QWidget, name, call)

    watched("show", True)
    watched("setVisible", True)
    watched("setHidden", False)
    yield
    assert not flashed, f"shown without a parent: {sorted(set(flashed))}"


@pytest.fixture(autouse=True, scope="module")
def still_collector() -> Iterator[None]:
    """As in the program, Python's collector runs between events only: here, after each test."""
    keep_collector_still()
    gc.freeze()  # what is there by now is not walked again
    yield
    gc.collect()  # no widget is left to be freed in another thread
    gc.enable()


@pytest.fixture(autouse=True, scope="module")
def watched_sql() -> Iterator[None]:
    """Every engine tells its statements while the tests of a screen run."""
    event.listen(Engine, "before_cursor_execute", _note_statement)
    yield
    event.remove(Engine, "before_cursor_execute", _note_statement)


@pytest.fixture(autouse=True)
def guards(look: Theme, request: pytest.FixtureRequest, caplog: pytest.LogCaptureFixture) -> Iterator[None]:
    """No SQL in the GUI thread, no job or dialog left, no unexpected warning, the light theme again."""
    _statements.clear()
    caplog.set_level(logging.WARNING)
    runners = set(_runners())
    yield
    own = [runner for runner in _runners() if runner not in runners]
    # A page that stands alone is never closed: one of its clocks may ring while the test is cleared away.
    begun = None if "window" in request.fixturenames else request.node.stash.get(_JOBS, None)
    left = [job.title or "a job" for runner in own for job in runner.jobs() if begun is None or job in begun]
    for runner in filter(JobRunner.pending, own):
        runner.close()
    dialogs = [w for w in QApplication.topLevelWidgets() if isinstance(w, QDialog) and w.isVisible()]
    titles = [dialog.windowTitle() for dialog in dialogs]
    for dialog in dialogs:
        dialog.close()
    for widget in QApplication.topLevelWidgets():  # every later test would walk it
        if widget.parentWidget() is None:
            widget.deleteLater()
    QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    gc.collect(1)
    if theme.current() is not look:
        look.apply()
    elif look.is_dark or look.size != 100:
        look.choose(scheme="light", text_size=100)
    assert not left, f"jobs left running: {left}"
    assert not titles, f"dialogs left open: {titles}"
    assert not _statements, f"SQL in the GUI thread: {_statements[:3]}"
    if request.node.get_closest_marker("expects_warnings") is None:
        said = [r.getMessage() for r in caplog.get_records("call") if r.levelno >= logging.WARNING]
        said = [text for text in said if not any(known in text for known in _EXPECTED)]
        assert not said, f"unexpected warnings: {said}"


@pytest.hookimpl(wrapper=True)
def pytest_pyfunc_call(pyfuncitem: pytest.Function) -> Generator[None, object, object]:
    """Note the jobs that are not over when the last line of a test is."""
    try:
        return (yield)
    finally:
        pyfuncitem.stash[_JOBS] = [job for runner in _runners() for job in runner.jobs()]


_JOBS = pytest.StashKey[list[Job]]()
_statements: list[str] = []
_made_runners: list[JobRunner] = []
_plain_init = JobRunner.__init__


def _remembering_init(self: JobRunner, *args: object, **kwargs: object) -> None:
    _plain_init(self, *args, **kwargs)  # type: ignore[arg-type]
    _made_runners.append(self)
    self.destroyed.connect(lambda: _made_runners.remove(self) if self in _made_runners else None)


JobRunner.__init__ = _remembering_init  # type: ignore[method-assign]


def _runners() -> list[JobRunner]:
    return list(_made_runners)


def _note_statement(_connection: object, _cursor: object, statement: str, *_rest: object) -> None:
    """Note SQL that a screen asks for in the GUI thread; what a test prepares itself is its own business."""
    if threading.get_ident() != threading.main_thread().ident:
        return
    frame = sys._getframe()
    while frame is not None:
        if _SCREENS in frame.f_code.co_filename:
            _statements.append(f"{statement} from {frame.f_code.co_filename}:{frame.f_lineno}")
            return
        frame = frame.f_back  # type: ignore[assignment]


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "expects_warnings: this test makes the program log warnings on purpose")
    config.addinivalue_line("markers", "leaves_home: the first page is built only if this test goes there")
