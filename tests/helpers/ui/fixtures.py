"""Provide the shared fixtures of the UI tests, and the checks that run after each of them."""

from __future__ import annotations

import gc
import logging
import re
import sys
import threading
from collections.abc import Generator, Iterator
from contextlib import nullcontext
from functools import cache, partialmethod

import pytest
from PySide6.QtCore import QCoreApplication, QEvent, QStandardPaths
from PySide6.QtWidgets import QApplication, QDialog, QMainWindow, QMenu, QWidget
from pytestqt.qtbot import QtBot
from sqlalchemy import Engine, event

import secretariat
from secretariat.core.gc_control import disable_automatic_gc
from secretariat.ui import theme
from secretariat.ui.background_jobs import Job, JobRunner
from secretariat.ui.barcode_scanner import install_scan_filter
from secretariat.ui.theme import Theme
from tests.helpers.ui.colours import is_dark
from tests.helpers.ui.guards import gui_thread_statements
from tests.helpers.ui.simulated_user import SimulatedUser, track_timers
from tests.helpers.ui.windows import demo_window, demonstration, home, window  # noqa: F401  (fixtures)

_SCREENS = re.compile(rf"{re.escape(secretariat.__path__[0])}.*[/\\]ui[/\\]")
_WINDOWS = (QDialog, QMainWindow, QMenu)
# Logged by the offscreen platform, which has no window manager.
_EXPECTED_WARNINGS = ("does not support propagateSizeHints", "does not support raise()")
# The timeout is long enough for slow computers: it only stops waits that would never end.
QtBot.waitUntil = partialmethod(QtBot.waitUntil, timeout=120_000)  # type: ignore[method-assign, assignment]
track_timers()


@pytest.fixture(scope="session")
def qapp_args() -> list[str]:
    return ["secretariat"]


@pytest.fixture(scope="session")
def app_theme(qapp: QApplication) -> Iterator[Theme]:
    """Yield the light theme."""
    yield _apply_light_theme()
    qapp.clipboard().clear()  # the offscreen platform would free its data after Python has ended, and crash


@cache  # each folder of window tests has its own copy of the session fixtures
def _apply_light_theme() -> Theme:
    QStandardPaths.setTestModeEnabled(True)
    light_theme = Theme("light")
    light_theme.apply()
    install_scan_filter()
    return light_theme


@pytest.fixture
def runner(qapp: QApplication) -> Iterator[JobRunner]:
    """Yield a job runner and close it after the test."""
    job_runner = JobRunner()
    yield job_runner
    job_runner.close()
    job_runner.deleteLater()


@pytest.fixture
def user() -> SimulatedUser:
    """Return a simulated user who types and clicks at human speed."""
    return SimulatedUser(_runners)


@pytest.fixture
def no_stray_windows(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Fail if a widget is shown before it has a parent: as a brief window, it would steal the focus."""
    stray_windows: list[str] = []

    def patch_method(name: str, showing_value: bool) -> None:
        original = getattr(QWidget, name)

        def call(widget: QWidget, *args: bool) -> None:
            if args in ((), (showing_value,)) and widget.parentWidget() is None and not isinstance(widget, _WINDOWS):
                caller = sys._getframe(1)
                stray_windows.append(f"{type(widget).__name__}, {caller.f_code.co_filename}:{caller.f_lineno}")
            original(widget, *args)

        monkeypatch.setattr(QWidget, name, call)

    patch_method("show", True)
    patch_method("setVisible", True)
    patch_method("setHidden", False)
    yield
    assert not stray_windows, f"shown without a parent: {sorted(set(stray_windows))}"


@pytest.fixture(autouse=True, scope="module")
def manual_gc() -> Iterator[None]:
    """Disable automatic garbage collection, as the program does; ``guards`` collects after each test."""
    disable_automatic_gc()
    gc.freeze()  # later collections skip the objects that exist now
    yield
    gc.collect()  # no widget is left to be freed in another thread
    gc.enable()


@pytest.fixture(autouse=True, scope="module")
def sql_listener() -> Iterator[None]:
    """Listen to the SQL statements of every engine while a test module runs."""
    event.listen(Engine, "before_cursor_execute", _record_gui_thread_sql)
    yield
    event.remove(Engine, "before_cursor_execute", _record_gui_thread_sql)


@pytest.fixture(autouse=True, scope="module")
def proposed_answers() -> Iterator[None]:
    """Take the proposed answer to an action's question, unless the test replaces ``context.choose``."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("secretariat.ui.dialogs.action_question.ask_action_question", lambda _parent, _question: False)
        # Unanswered rules of the statutes keep their defaults, as on the command line.
        patch.setattr("secretariat.ui.actions.answering_choices", lambda _chooser: nullcontext())
        yield


@pytest.fixture(autouse=True)
def guards(app_theme: Theme, request: pytest.FixtureRequest, caplog: pytest.LogCaptureFixture) -> Iterator[None]:
    """Fail on SQL in the GUI thread, leftover jobs or dialogs, or unexpected warnings; reset the theme."""
    gui_thread_statements.clear()
    caplog.set_level(logging.WARNING)
    runners = set(_runners())
    yield

    new_runners = [runner for runner in _runners() if runner not in runners]
    # A page without a window is never closed, so one of its timers may start a job during teardown.
    started_jobs = None if "window" in request.fixturenames else request.node.stash.get(_JOBS, None)
    leftover_jobs = [
        job.title or "a job"
        for runner in new_runners
        for job in runner.jobs()
        if started_jobs is None or job in started_jobs
    ]

    for runner in filter(JobRunner.pending, new_runners):
        runner.close()
    dialogs = [
        widget for widget in QApplication.topLevelWidgets() if isinstance(widget, QDialog) and widget.isVisible()
    ]
    titles = [dialog.windowTitle() for dialog in dialogs]
    for dialog in dialogs:
        dialog.close()

    for widget in QApplication.topLevelWidgets():  # or every later test would walk through it
        # A completer deletes its own list, which has no parent; deleting it first would free it twice.
        if widget.parentWidget() is None and not widget.property("popup"):
            widget.deleteLater()
    QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    gc.collect(1)

    if theme.current() is not app_theme:
        app_theme.apply()
    elif is_dark(app_theme) or app_theme.size != 100:
        app_theme.choose(scheme="light", text_size=100)

    assert not leftover_jobs, f"jobs left running: {leftover_jobs}"
    assert not titles, f"dialogs left open: {titles}"
    assert not gui_thread_statements, f"SQL in the GUI thread: {gui_thread_statements[:3]}"
    if request.node.get_closest_marker("expects_warnings") is None:
        warnings = [record.getMessage() for record in caplog.get_records("call") if record.levelno >= logging.WARNING]
        warnings = [text for text in warnings if not any(expected in text for expected in _EXPECTED_WARNINGS)]
        assert not warnings, f"unexpected warnings: {warnings}"


@pytest.hookimpl(wrapper=True)
def pytest_pyfunc_call(pyfuncitem: pytest.Function) -> Generator[None, object, object]:
    """Record the jobs that are still running when the test function returns."""
    try:
        return (yield)
    finally:
        pyfuncitem.stash[_JOBS] = [job for runner in _runners() for job in runner.jobs()]


_JOBS = pytest.StashKey[list[Job]]()
_live_runners: list[JobRunner] = []
_original_init = JobRunner.__init__


def _tracking_init(self: JobRunner, *args: object, **kwargs: object) -> None:
    _original_init(self, *args, **kwargs)  # type: ignore[arg-type]
    _live_runners.append(self)
    self.destroyed.connect(lambda: _live_runners.remove(self) if self in _live_runners else None)


JobRunner.__init__ = _tracking_init  # type: ignore[method-assign]


def _runners() -> list[JobRunner]:
    return list(_live_runners)


def _record_gui_thread_sql(_connection: object, _cursor: object, statement: str, *_rest: object) -> None:
    """Record SQL that UI code runs in the GUI thread; ignore SQL that the test runs itself."""
    if threading.get_ident() != threading.main_thread().ident:
        return
    frame = sys._getframe()
    while frame is not None:
        if _SCREENS.match(frame.f_code.co_filename):
            gui_thread_statements.append(f"{statement} from {frame.f_code.co_filename}:{frame.f_lineno}")
            return
        frame = frame.f_back  # type: ignore[assignment]
