"""Set up a file, a UI context and a page for single-page tests."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import TypeVar

from PySide6.QtWidgets import QApplication

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.i18n import set_language
from secretariat.db.store import Store
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.context import Notice, UiChangeFeed, UiContext
from secretariat.ui.page_base import Page
from secretariat.ui.theme import Theme

P = TypeVar("P", bound=Page)
Settle = Callable[[], None]


def new_file(folder: Path, clock: FixedClock) -> Iterator[Application]:
    """Yield an application on a new file, in French, and close it afterwards."""
    set_language("fr")
    app = Application(Store.create(folder / "a.secretariat", clock=clock, actor="Camille Morel", workstation="s"))
    yield app
    app.store.close()


def make_settle(runner: JobRunner) -> Settle:
    """Return a function that waits for all jobs, including those that they start."""

    def wait() -> None:
        # A finishing job may start another, so wait for several idle rounds.
        quiet = 0
        for _round in range(80):
            runner.wait_idle()
            QApplication.processEvents()
            quiet = 0 if runner.pending() else quiet + 1
            if quiet == 4:
                return
        raise AssertionError("jobs ask for each other without end")

    return wait


def recording_context(
    app: Application, runner: JobRunner, theme: Theme, notice_texts: list[str]
) -> Iterator[UiContext]:
    """Yield a context subscribed to data changes, which appends its notices to ``notice_texts``."""
    context = UiContext(app=app, runner=runner, feed=UiChangeFeed(), theme=theme)

    def on_notice(notice: Notice) -> None:
        notice_texts.append(notice.text)

    context.notices.posted.connect(on_notice)
    unsubscribe = app.changes.subscribe(context.feed.post)
    yield context
    unsubscribe()


def meetings_page(context: UiContext, settle: Settle) -> Iterator[MeetingsPage]:
    """Yield the Réunions & PV tab with its first meeting loaded."""
    yield from show_page(MeetingsPage(context), settle)


def show_page(page: P, settle: Settle) -> Iterator[P]:
    """Yield a page, shown at the size of a laptop's window and loaded."""
    page.resize(1366, 640)
    page.show()
    page.activate()
    settle()
    yield page
    settle()
    page.close()
    page.deleteLater()
