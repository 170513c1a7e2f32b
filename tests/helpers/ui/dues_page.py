"""Provide fixtures that show the dues page alone, on the dues sample."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.routes import DuesRoute, Route
from secretariat.db.store import Store
from secretariat.features.dues.ui.page import DuesPage
from secretariat.features.dues.ui.payment_form import PaymentForm
from secretariat.features.dues.ui.shared.payment_dialog import PaymentDialog
from secretariat.ui.context import UiContext, make_context
from secretariat.ui.theme import Theme
from tests.helpers.services.dues_sample import prepare_with_dues

NOON = datetime(2027, 6, 1, 12, 0, tzinfo=ZoneInfo("Europe/Paris"))


@pytest.fixture
def app(tmp_path: Path) -> Iterator[Application]:
    application = Application(
        Store.create(tmp_path / "dues.secretariat", clock=FixedClock(NOON), actor="Camille", workstation="seat-1")
    )
    yield application
    application.close_without_backup()


class Screen:
    """Show the dues page, and record its notices and the routes that it goes to (``went``)."""

    def __init__(self, qtbot: QtBot, theme: Theme, app: Application, width: int = 1366) -> None:
        self.page: DuesPage
        self.notices: list[str] = []
        self.went: list[Route] = []
        self.context: UiContext = make_context(QApplication.instance(), theme, app)  # type: ignore[arg-type]
        self.context.go_to = self.went.append
        self.context.notices.posted.connect(lambda notice: self.notices.append(notice.text))
        app.changes.subscribe(self.context.feed.post)

        self.page = DuesPage(self.context)
        qtbot.addWidget(self.page)
        self.page.resize(width, 719)
        self.page.go_to(DuesRoute())
        self.page.show()
        self.page.activate()
        self.qtbot = qtbot
        self.settle()

    def settle(self) -> None:
        """Let every job end and every answer arrive."""
        self.qtbot.waitUntil(lambda: not self.context.runner.pending())
        QApplication.processEvents()
        self.qtbot.waitUntil(lambda: not self.context.runner.pending())

    def shown(self) -> list[str]:
        """Return the names in the season's list."""
        return [row.name for row in self.page.season.list.model.shown_rows()]

    def select(self, name: str) -> None:
        table = self.page.season.list.table
        row = next(row for row in self.page.season.list.model.rows if row.name == name)
        table.select_id(row.id)
        self.settle()

    def open_payment(self, name: str) -> PaymentForm:
        self.select(name)
        self.page.new_record()
        self.settle()
        return self.page.findChildren(PaymentDialog)[-1].form

    def close(self) -> None:
        for dialog in self.page.findChildren(PaymentDialog):
            dialog.reject()
        self.context.runner.close()


@pytest.fixture
def members(app: Application) -> dict[str, int]:
    """Call three dues of 2027, all late, and return the party ids by name."""
    return prepare_with_dues(app)


@pytest.fixture
def screen(qtbot: QtBot, app_theme: Theme, app: Application, members: dict[str, int]) -> Iterator[Screen]:
    dues_screen = Screen(qtbot, app_theme, app)
    yield dues_screen
    dues_screen.close()
