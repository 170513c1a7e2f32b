"""Finds the form that is open, whatever made it, and the button that sends it."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtWidgets import QApplication, QDialog, QPushButton, QScrollArea

from secretariat.directory.places import Pledges, Press
from secretariat.ui.bodies.view import BodiesView
from secretariat.ui.main_window import MainWindow
from secretariat.ui.meetings.page import MeetingsPage
from secretariat.ui.members.page import MembersPage
from secretariat.ui.pledges.page import PledgesPage
from secretariat.ui.press.page import PressPage
from secretariat.ui.widgets.form import Form
from tests.ui.windows import settle

Way = Callable[[MainWindow], Any]
FormBuilder = Callable[..., Any]  # the function, method or class that builds a form


# Going to a page


def members(window: MainWindow) -> MembersPage:
    page = window.current_page()
    assert isinstance(page, MembersPage)
    return page


def meetings(window: MainWindow) -> MeetingsPage:
    page = window.current_page()
    assert isinstance(page, MeetingsPage)
    return page


def pledges(window: MainWindow, pledge_id: int | None = None) -> PledgesPage:
    window.go_to(Pledges(pledge_id))
    settle(window)
    page = window.current_page()
    assert isinstance(page, PledgesPage)
    return page


def press(window: MainWindow, part: str) -> PressPage:
    window.go_to(Press(part))
    settle(window)
    page = window.findChild(PressPage)
    assert page is not None
    return page


def on_agenda(window: MainWindow, call: Callable[[MeetingsPage, Any], Any]) -> None:
    page = meetings(window)
    page.show_meeting()
    assert page.view.sheet is not None
    call(page, page.view.sheet.agenda[-1])


def in_bodies(window: MainWindow, call: Callable[[BodiesView], Any]) -> None:
    page = meetings(window)
    page.right.setCurrentWidget(page.bodies)
    page.bodies.load()
    settle(window)
    call(page.bodies)


# The form that is open


def open_form(window: MainWindow) -> Form:
    """The form where the cursor is, else the one that was shown last."""
    roots = [window, *(each for each in QApplication.topLevelWidgets() if isinstance(each, QDialog))]
    forms = [each for root in roots for each in root.findChildren(Form) if each.isVisible() and each.fields]
    return next((each for each in reversed(forms) if _has_keyboard(each)), forms[-1])


def sending_button(form: Form) -> QPushButton:
    """The nearest button of the first kind, brought into view."""
    around = form.parentWidget()
    while around is not None:
        found = [
            each for each in around.findChildren(QPushButton) if each.property("kind") == "primary" and each.isVisible()
        ]
        if found:
            scroller = around.parentWidget()
            while scroller is not None and not isinstance(scroller, QScrollArea):
                scroller = scroller.parentWidget()
            if scroller is not None:
                scroller.ensureWidgetVisible(found[-1])
            return found[-1]
        around = around.parentWidget()
    raise AssertionError("no button sends this form")


def close_dialogs(window: MainWindow) -> None:
    """Leave every dialog as Échap does."""
    for each in QApplication.topLevelWidgets():
        if isinstance(each, QDialog) and each.isVisible():
            each.reject()
    settle(window)


def _has_keyboard(form: Form) -> bool:
    focused = form.window().focusWidget()
    return focused is not None and form.isAncestorOf(focused)
