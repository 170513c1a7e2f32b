"""Drive the minutes editor."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import QCoreApplication, QPoint, Qt
from PySide6.QtGui import QTextCursor
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMenu, QPushButton
from shiboken6 import isValid

from secretariat.features.meetings.ui.elected_board_dialog import ElectedBoardDialog
from secretariat.features.meetings.ui.minutes.editor_screen import MinutesView
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.ui.widgets.control_values import set_control_value
from secretariat.ui.widgets.name_picker import NamePicker
from tests.helpers.ui.signing_steps import dialog
from tests.helpers.ui.simulated_user import SimulatedUser


def editor_text(view: MinutesView) -> str:
    """Return the editor's text with whitespace collapsed."""
    return " ".join(view.text.toPlainText().split())


def scroll_to_text(view: MinutesView, anchor: str) -> QTextCursor:
    """Scroll to the first paragraph containing ``anchor`` and put the cursor at its end."""
    cursor = view.text.document().find(anchor)
    assert not cursor.isNull(), editor_text(view)
    cursor.clearSelection()
    cursor.movePosition(QTextCursor.MoveOperation.EndOfBlock)
    view.window().activateWindow()
    QCoreApplication.processEvents()
    view.text.scroll_to(cursor)
    view.text.setFocus()
    return cursor


def write_below(view: MinutesView, user: SimulatedUser, anchor: str, text: str) -> None:
    """Type a paragraph below the one that contains ``anchor``, or below its block, and wait for the autosave."""
    scroll_to_text(view, anchor)
    user.press("Return")
    user.type(text)
    user.wait(600)


def click_passage(view: MinutesView, key: str) -> None:
    """Click a block or a sentence of the opening."""
    line = view.text.find_passage(key)
    assert line is not None, editor_text(view)
    view.text.scroll_to(QTextCursor(line))
    point = view.text.cursorRect().center() + QPoint(20, 0)
    QTest.mouseClick(view.text.viewport(), Qt.MouseButton.LeftButton, pos=point)


def choose_in_menu(menu: QMenu, *texts: str) -> None:
    """Trigger the entry of a menu, or of its submenu, whose text starts as given."""
    for text in texts:
        action = next(action for action in menu.actions() if action.text().startswith(text))
        menu = action.menu()
    action.trigger()


def submit_fact_dialog(settle: Callable[[], object], **values: object) -> FactDialog:
    """Fill in and save the open fact dialog."""
    settle()
    fact_dialog = dialog(FactDialog)
    for key, value in values.items():
        control = fact_dialog.form.fields[key].control
        if isinstance(control, NamePicker) and isinstance(value, str):
            control.setText(value)  # as typed: a text given as a value is an outsider's name
        else:
            set_control_value(control, value)

    parent = fact_dialog.parentWidget()
    fact_dialog.submit_button.click()
    settle()
    confirm_board(settle)
    if parent is not None and not (isValid(fact_dialog) and fact_dialog.isVisible()):
        parent.activateWindow()  # as a desktop does
        QCoreApplication.processEvents()
    return fact_dialog


def confirm_board(settle: Callable[[], object]) -> None:
    """Save the table on which an election ends, if it is open. Whoever it marks stays in office."""
    for table in QApplication.topLevelWidgets():
        if isinstance(table, ElectedBoardDialog) and table.isVisible():
            for row in table.form.rows:
                seat = table.form.get_seat_field(row)
                if seat.value() is None:
                    next(part for part in reversed(seat.findChildren(QPushButton)[:3]) if part.isVisible()).click()
                    settle()
            table.submit_button.click()
            settle()


def name_officers(view: MinutesView, settle: Callable[[], object], chair: str, secretary: str) -> None:
    """Type the names of the chair and of the minute-taker."""
    settle()
    view.header.chair.setText(chair)
    view.header.secretary.setText(secretary)
    view.header.secretary.editingFinished.emit()
    settle()
