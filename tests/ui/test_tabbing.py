"""Tab follows what is read, and is seen wherever it stands."""

from __future__ import annotations

import pytest
from PySide6.QtWidgets import QApplication, QWidget

from secretariat.ui.mailing.desk import WritingPage
from secretariat.ui.main_window import MainWindow
from tests.ui.hands import Hands
from tests.ui.screens import show

pytestmark = pytest.mark.leaves_home


def _walk(window: MainWindow, hands: Hands) -> list[QWidget]:
    """Where Tab stops until it has come round; the window looks otherwise after each."""
    found: list[QWidget] = []
    before = window.grab().toImage()
    hands.press("Tab")
    while (stop := QApplication.focusWidget()) is not None and stop not in found:
        found.append(stop)
        seen = window.grab().toImage()
        assert seen != before, stop
        before = seen
        hands.press("Tab")
    return found


@pytest.mark.parametrize("size", [(1366, 728), (911, 500)], ids=["100 %", "150 %"])
def test_the_desk_is_walked_from_its_readers_to_its_button(
    opened: MainWindow, hands: Hands, size: tuple[int, int]
) -> None:
    opened.resize(*size)
    desk = show(opened, "desk")
    assert isinstance(desk, WritingPage)
    hands.wait(300)
    desk.header.back.setFocus()
    mail = desk.message.mail
    wanted = [desk.list.chips.chip("all"), desk.list.table, *mail.files(), mail.text, desk.foot.send, desk.header.back]
    stops = _walk(opened, hands)
    assert [each for each in stops if each in wanted] == wanted
    assert stops[-2] is desk.foot.send
    hands.press("Shift+Tab", "Shift+Tab")
    assert desk.foot.send.hasFocus()


@pytest.mark.parametrize("name", ["mail", "letter", "debts"])
def test_the_keyboard_is_seen_at_each_stop(opened: MainWindow, hands: Hands, name: str) -> None:
    show(opened, name)
    hands.wait(300)
    assert len(_walk(opened, hands)) > 10


def test_a_long_message_is_read_with_the_arrows(opened: MainWindow, hands: Hands) -> None:
    desk = show(opened, "desk")
    assert isinstance(desk, WritingPage)
    hands.wait(300)
    desk.message.mail.text.setFocus()
    before = desk.message.mail.verticalScrollBar().value()
    hands.press("Down", "Down")
    assert desk.message.mail.verticalScrollBar().value() > before


def test_enter_opens_what_is_attached(opened: MainWindow, hands: Hands) -> None:
    desk = show(opened, "desk")
    assert isinstance(desk, WritingPage)
    hands.wait(300)
    desk.message.mail.files()[0].setFocus()
    hands.press("Return")
    assert desk.message.pages.isVisible()
