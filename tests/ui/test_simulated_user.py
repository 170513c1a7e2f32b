"""The hands that other tests use, and what only shows at the speed of people."""

from __future__ import annotations

import pytest
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QPushButton

from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui.double_click_guard import allow_rapid_clicks
from tests.helpers.ui.simulated_user import SimulatedUser

pytestmark = pytest.mark.leaves_home


def test_the_search_answers_after_each_letter(opened: MainWindow, hands: SimulatedUser) -> None:
    """The answers to what stands in the field, after each letter."""
    app = opened.context.app
    assert app is not None
    name = app.overview.rows()[0].name
    hands.press("Ctrl+K")
    for letter in name[:6]:
        hands.type(letter)
        assert opened.search_palette is not None
        lines = opened.search_palette.results_view
        assert lines.isVisible()
        assert lines.hits
        assert lines.height() >= 40 * min(10, len(lines.hits))
    hands.press("Backspace")
    assert lines.height() >= 40 * min(10, len(lines.hits))


def test_accents_and_capitals_arrive(opened: MainWindow, hands: SimulatedUser) -> None:
    opened.find_everywhere()
    assert opened.search_palette is not None
    hands.type("École d’été", into=opened.search_palette.field)
    assert opened.search_palette.field.text() == "École d’été"


def test_clocks_ring_in_their_order_without_waiting(opened: MainWindow, hands: SimulatedUser) -> None:
    rung: list[str] = []
    late = QTimer(opened)
    soon = QTimer(opened)
    often = QTimer(opened)
    for timer, name, ms in ((late, "late", 60_000), (soon, "soon", 20_000), (often, "often", 25_000)):
        timer.timeout.connect(lambda name=name: rung.append(name))
        timer.setSingleShot(timer is not often)
        timer.start(ms)
    hands.wait(10_000)
    assert rung == []
    hands.wait(51_000)
    assert rung == ["soon", "often", "often", "late"]
    hands.wait(60_000)
    assert rung.count("soon") == rung.count("late") == 1


def test_a_clock_that_qt_rounds_up_rings_after_the_time_it_was_given(opened: MainWindow, hands: SimulatedUser) -> None:
    class Rounded(QTimer):
        def remainingTime(self) -> int:
            return self.interval() + 499

    timer = Rounded(opened, singleShot=True)
    timer.start(60_000)
    hands.wait(60_000)
    assert not timer.isActive()


def test_a_double_click_arrives_as_two_clicks(opened: MainWindow, hands: SimulatedUser) -> None:
    button = QPushButton("x", opened)
    pressed: list[int] = []
    button.clicked.connect(lambda: pressed.append(1))
    allow_rapid_clicks(button)
    button.move(600, 300)
    button.show()
    hands.double_click(button)
    assert len(pressed) == 2


def test_on_a_slow_computer_the_answer_comes_later(opened: MainWindow, hands: SimulatedUser) -> None:
    with hands.slow_computer():
        hands.press("Ctrl+2")
        table = opened.page("members").view  # type: ignore[attr-defined]
        assert not table.shown_rows()
    assert table.shown_rows()
