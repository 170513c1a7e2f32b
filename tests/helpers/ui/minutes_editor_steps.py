"""Drive the minutes editor."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import QCoreApplication, QPoint
from PySide6.QtGui import QTextCursor
from shiboken6 import isValid

from secretariat.features.meetings.ui.minutes.background_painting import find_fact_bounds, get_block_rect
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
    view.text.scroll_to(cursor, share=3)
    view.text.setFocus()
    return cursor


def click_below(view: MinutesView, user: SimulatedUser, anchor: str) -> None:
    """Click just below the fact that contains ``anchor``."""
    _first, last = find_fact_bounds(scroll_to_text(view, anchor).block())
    user.click(view.text.viewport(), QPoint(200, round(get_block_rect(view.text, last).bottom()) + 3))


def write_below(view: MinutesView, user: SimulatedUser, anchor: str, text: str) -> None:
    """Type below a fact and wait for the autosave."""
    click_below(view, user, anchor)
    user.type(text)
    user.wait(600)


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
    if parent is not None and not (isValid(fact_dialog) and fact_dialog.isVisible()):
        parent.activateWindow()  # as a desktop does
        QCoreApplication.processEvents()
    return fact_dialog


def name_officers(view: MinutesView, settle: Callable[[], object], chair: str, secretary: str) -> None:
    """Set the chair and the secretary through « Modifier » on the opening."""
    settle()
    view.text.go_to_fact("opening")
    view.actions_.correct_current_fact()
    submit_fact_dialog(settle, chaired_by=chair, secretary=secretary)
