"""The steps of minutes as somebody takes them in the window, from the page that shows them."""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeVar

from PySide6.QtWidgets import QApplication, QLabel, QWidget

from secretariat.ui.meetings.minutes_dialogs import ApproveDialog, SignDialog
from secretariat.ui.meetings.minutes_signed import SignedPanel
from secretariat.ui.meetings.minutes_standing import MinutesHeader
from secretariat.ui.meetings.page import MeetingsPage

Dialog = TypeVar("Dialog", bound=QWidget)


def dialog(kind: type[Dialog]) -> Dialog:
    return next(each for each in QApplication.topLevelWidgets() if isinstance(each, kind) and each.isVisible())


def words(widget: QWidget) -> str:
    said = " ".join(each.text() for each in widget.findChildren(QLabel) if each.isVisibleTo(widget))
    return " ".join(said.split())


def header_of(page: MeetingsPage) -> MinutesHeader:
    (found,) = page.minutes.findChildren(MinutesHeader)
    return found


def panel_of(page: MeetingsPage) -> SignedPanel:
    (found,) = page.minutes.findChildren(SignedPanel)
    return found


def have_signed(page: MeetingsPage, settle: Callable[[], object]) -> None:
    """« Faire signer », then « Signer »."""
    header_of(page).sign.click()
    settle()
    sign = dialog(SignDialog)
    assert sign.verb.isVisible(), words(sign)
    sign.verb.click()
    settle()


def record_as_approved(page: MeetingsPage, settle: Callable[[], object]) -> None:
    """« Noter comme approuvé… », with the meeting and the day that are proposed."""
    settle()
    panel_of(page).buttons["approve"].click()
    settle()
    dialog(ApproveDialog).verb.click()
    settle()


def seal(page: MeetingsPage, settle: Callable[[], object]) -> None:
    """« Sceller… », and yes."""
    asking, page.context.ask = page.context.ask, lambda *_asked, **_more: True
    settle()
    assert header_of(page).seal.isVisible()
    header_of(page).seal.click()
    settle()
    page.context.ask = asking
