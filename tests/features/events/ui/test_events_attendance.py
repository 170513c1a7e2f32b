"""Test badge scanning and half-day attendance in the window."""

from __future__ import annotations

from datetime import time

import pytest
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.rules.events import EventKind
from secretariat.features.events.ui.half_day_attendance_dialog import HalfDaysDialog
from secretariat.ui.theme import Theme
from tests.helpers.services.events import draft
from tests.helpers.ui.events_page import Screen, app, clock, show
from tests.helpers.ui.simulated_user import SimulatedUser

__all__ = ["app", "clock"]  # fixtures


@pytest.fixture
def screen(qtbot: QtBot, app_theme: Theme, app: Application) -> Screen:
    """Show a training event held today from 8:00 to 17:00, with two participants."""
    event_id = app.events.create_event(draft("Le RGPD", kind=EventKind.TRAINING, starts=time(8), ends=time(17)))
    for name in ("Paul Martin", "Zoé Aubert"):
        app.events.register(RegisterParticipant(event_id=event_id, name=name))
    return show(qtbot, app_theme, app)


def test_a_badge_scanned_at_the_computer_checks_its_holder_in(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    panel = screen.page.panel
    user.type(app.attendance.build_badges(panel.detail.row.id).badges[0].token, into=panel.check_in.field)
    user.press("Return")
    screen.settle()
    assert panel.check_in.result.text.text().startswith("Zoé Aubert\u00a0: présence notée")


def test_half_day_attendance_is_ticked_with_the_arrow_keys_and_space(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    user.click(screen.page.panel.half_days)
    screen.settle()
    dialog = screen.page.window().findChild(HalfDaysDialog)
    user.press("Space", "Down", "Space")  # everybody this morning, but the first
    screen.settle()
    detail = dialog.grid.presences.detail
    assert {row.name: len(detail.attended[row.id]) for row in detail.people} == {"Zoé Aubert": 0, "Paul Martin": 1}

    user.press("Right", "Space")
    screen.settle()
    assert dialog.problems.isVisible(), "the afternoon has not begun"
    assert dialog.grid.presences.detail == detail
    user.press("Esc")


def test_a_click_in_the_half_day_grid_ticks_that_person_only(screen: Screen, user: SimulatedUser) -> None:
    user.click(screen.page.panel.half_days)
    screen.settle()
    grid = screen.page.window().findChild(HalfDaysDialog).grid
    first_person_morning = grid.currentIndex().siblingAtRow(1)  # the grid opens on the « everybody » row

    user.click(grid.viewport(), grid.visualRect(first_person_morning).center())
    screen.settle()

    detail = grid.presences.detail
    assert {row.name: len(detail.attended[row.id]) for row in detail.people} == {"Zoé Aubert": 1, "Paul Martin": 0}
    user.press("Esc")
