"""Test Ctrl+Z in a field that saving has just emptied, in every form that stays open."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.application import Application
from secretariat.core.routes import NewPaymentRoute
from secretariat.features.dues.ui.page import DuesPage
from secretariat.features.meetings.routes import MeetingRoute, MeetingStep
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.ui.forms import close_dialogs, find_open_form
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle

pytestmark = pytest.mark.leaves_home

Record = Callable[[MainWindow, SimulatedUser], QWidget]


def get_application(window: MainWindow) -> Application:
    assert window.context.app is not None
    return window.context.app


def record_payment(window: MainWindow, user: SimulatedUser) -> QWidget:
    window.go_to(NewPaymentRoute())
    settle(window)
    page = window.current_page()
    assert isinstance(page, DuesPage)

    user.type(get_application(window).dues.debts()[0].name)
    user.press("Return", "Return")
    user.type("12")
    user.press("Ctrl+Return")
    return page.batch.row.number


def record_arrival(window: MainWindow, user: SimulatedUser) -> QWidget:
    app = get_application(window)
    meeting = next(row for row in app.meetings.meetings() if row.kind == "bureau")
    window.go_to(MeetingRoute(meeting.id, MeetingStep.ATTEND))
    settle(window)
    page = window.current_page()
    assert isinstance(page, MeetingsPage)

    user.type(app.meetings.attendance(meeting.id)[0].name, into=page.attendance.search)
    user.press("Return")
    return page.attendance.search


def record_college(window: MainWindow, user: SimulatedUser) -> QWidget:
    dialog = window.show_settings("categories")
    settle(window)
    next(button for button in dialog.findChildren(QPushButton) if button.text() == "Ajouter un collège").click()
    user.type("Usagers")
    user.press("Ctrl+Return")
    return find_open_form(window).fields["name"].control


@pytest.mark.parametrize("record", [record_payment, record_arrival, record_college])
def test_ctrl_z_in_the_emptied_field_undoes_the_saved_action(
    demo_window: MainWindow, user: SimulatedUser, record: Record
) -> None:
    app = get_application(demo_window)
    demo_window.activateWindow()
    field = record(demo_window, user)
    settle(demo_window)
    last = app.history(limit=1)[0]
    assert not last.is_undone

    field.setFocus()
    user.press("Ctrl+Z")
    settle(demo_window)
    assert next(entry for entry in app.history(limit=5) if entry.id == last.id).is_undone, last.label
    close_dialogs(demo_window)


def test_repeated_ctrl_z_after_typing_undoes_the_text_and_no_saved_action(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = get_application(demo_window)
    demo_window.activateWindow()
    record_payment(demo_window, user)
    last = app.history(limit=1)[0].id
    page = demo_window.current_page()
    assert isinstance(page, DuesPage)

    user.type("abc", into=page.batch.row.number)
    user.press("Ctrl+Z", "Ctrl+Z", "Ctrl+Z")
    settle(demo_window)

    assert page.batch.row.number.text() == ""
    assert app.history(limit=1)[0].id == last
