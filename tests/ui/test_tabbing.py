"""Tab follows what is read, and is seen wherever it stands."""

from __future__ import annotations

import pytest
from PySide6.QtWidgets import QApplication, QWidget

from secretariat.features.mail.ui.composer.page import MailComposerPage
from secretariat.features.mail.ui.composer.preview import MailAttachmentTile
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.ui.screens import show
from tests.helpers.ui.simulated_user import SimulatedUser

pytestmark = pytest.mark.leaves_home


def _walk(window: MainWindow, user: SimulatedUser) -> list[QWidget]:
    """Where Tab stops until it has come round; the window looks otherwise after each."""
    focused: list[QWidget] = []
    before = window.grab().toImage()
    user.press("Tab")
    while (stop := QApplication.focusWidget()) is not None and stop not in focused:
        focused.append(stop)
        seen = window.grab().toImage()
        assert seen != before, stop
        before = seen
        user.press("Tab")
    return focused


@pytest.mark.parametrize("size", [(1366, 728), (911, 500)], ids=["100 %", "150 %"])
def test_the_desk_is_walked_from_its_readers_to_its_button(
    demo_window: MainWindow, user: SimulatedUser, size: tuple[int, int]
) -> None:
    demo_window.resize(*size)
    composer = show(demo_window, "desk")
    assert isinstance(composer, MailComposerPage)
    user.wait(300)
    composer.header.back.setFocus()
    mail = composer.message.mail
    wanted = [
        composer.list.chips.chip("all"),
        composer.list.table,
        *mail.findChildren(MailAttachmentTile),
        mail.text,
        composer.foot.send,
        composer.header.back,
    ]
    stops = _walk(demo_window, user)
    assert [widget for widget in stops if widget in wanted] == wanted
    assert stops[-2] is composer.foot.send
    user.press("Shift+Tab", "Shift+Tab")
    assert composer.foot.send.hasFocus()


@pytest.mark.parametrize("name", ["mail", "letter", "debts"])
def test_the_keyboard_is_seen_at_each_stop(demo_window: MainWindow, user: SimulatedUser, name: str) -> None:
    show(demo_window, name)
    user.wait(300)
    assert len(_walk(demo_window, user)) > 10


def test_a_long_message_is_read_with_the_arrows(demo_window: MainWindow, user: SimulatedUser) -> None:
    composer = show(demo_window, "desk")
    assert isinstance(composer, MailComposerPage)
    user.wait(300)
    composer.message.mail.text.setFocus()
    before = composer.message.mail.verticalScrollBar().value()
    user.press("Down", "Down")
    assert composer.message.mail.verticalScrollBar().value() > before


def test_enter_opens_what_is_attached(demo_window: MainWindow, user: SimulatedUser) -> None:
    composer = show(demo_window, "desk")
    assert isinstance(composer, MailComposerPage)
    user.wait(300)
    composer.message.mail.findChildren(MailAttachmentTile)[0].setFocus()
    user.press("Return")
    assert composer.message.pages.isVisible()
