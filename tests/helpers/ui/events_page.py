"""Provide fixtures and sample events that show the events page alone."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime, time, timedelta
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

import pytest
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.events.commands.events import BulkEvent, BulkRegistration, CreateEvent
from secretariat.features.events.rules.events import EventKind, EventState
from secretariat.features.events.ui.page import EventsPage
from secretariat.ui.context import UiContext, make_context
from secretariat.ui.theme import Theme

PARIS = ZoneInfo("Europe/Paris")
MORNING = datetime(2027, 6, 1, 8, 40, tzinfo=PARIS)


def event(on: date, title: str, kind: EventKind, *people: str, hour: int = 14, **changes: Any) -> BulkEvent:
    start = datetime.combine(on, time(hour))
    end = start + changes.pop("length", timedelta(hours=2))
    state = changes.pop("state", EventState.OPEN)
    details = CreateEvent(
        title=title,
        kind=kind,
        starts_on=start.date(),
        starts=start.time(),
        ends_on=end.date(),
        ends=end.time(),
        **{"place": "Salle Lavande", "city": "Clairvent", **changes},
    )
    registrations = tuple(
        BulkRegistration(name=name, organisation_name="Quai Libre", registered_at=MORNING) for name in people
    )
    return BulkEvent(details=details, state=state, registrations=registrations)


@pytest.fixture
def clock() -> FixedClock:
    return FixedClock(MORNING)


@pytest.fixture
def app(tmp_path: Path, clock: FixedClock) -> Iterator[Application]:
    application = Application(
        Store.create(tmp_path / "events.secretariat", clock=clock, actor="Camille", workstation="seat-1")
    )
    application.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    yield application
    application.close_without_backup()


class Screen:
    """Hold the events page with its context, and record its notices."""

    def __init__(self, page: EventsPage, context: UiContext) -> None:
        self.page = page
        self.context = context
        self.notices: list[Any] = []
        context.notices.posted.connect(self.notices.append)

    def settle(self) -> None:
        """Wait until every job, and every job it started, has answered."""
        from PySide6.QtCore import QCoreApplication

        for _round in range(6):
            self.context.runner.wait_idle()
            QCoreApplication.processEvents()

    def titles(self) -> list[str]:
        return [entry.title for entry in self.page.model.shown_rows()]


def show(qtbot: QtBot, theme: Theme, app: Application, size: tuple[int, int] = (1366, 719)) -> Screen:
    context = make_context(theme, theme, app)
    context.member_kind = app.member_kind
    app.changes.subscribe(context.feed.post)

    page = EventsPage(context)
    qtbot.addWidget(page)
    page.resize(*size)
    page.show()

    screen = Screen(page, context)
    page.activate()
    screen.settle()
    return screen


def collect_menu_actions(menu: QMenu) -> dict[str, QAction]:
    """Return the entries of a menu and of its submenus, by text."""
    actions = {}
    for part in (menu, *menu.findChildren(QMenu)):
        actions |= {action.text(): action for action in part.actions() if action.text()}
    return actions
