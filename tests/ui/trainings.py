"""The ways to a training of the demonstration, and to the form of one of its half-days."""

from __future__ import annotations

from typing import Any

from secretariat.events.rows import EventSheet
from secretariat.events.rules import EventKind, EventStatus
from secretariat.ui.events.half_days import open_half_day
from secretariat.ui.main_window import MainWindow
from tests.ui.windows import settle


def a_training(window: MainWindow) -> tuple[Any, EventSheet]:
    """The page of events, and the first training of the year that is not given up."""
    window.show_tab("events")
    settle(window)
    app = window.context.opened
    rows = app.events.year_rows(app.today.year)
    found = next(row for row in rows if row.kind is EventKind.TRAINING and row.status is not EventStatus.CANCELLED)
    return window.page("events"), app.events.sheet(found.id)


def a_half_day(window: MainWindow) -> None:
    """Its first half-day, whose hours are still those that were proposed."""
    page, sheet = a_training(window)
    half_days = window.context.opened.attendance.sheet(sheet.row.id)
    open_half_day(page, half_days, half_days.half_days[0])
