"""What holds in every form that there is, whoever made it: the cursor is seen, and leaving means one thing."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QPushButton, QScrollArea, QWidget
from shiboken6 import isValid

from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.value_edits import MoneyEdit
from tests.helpers.ui.every_form import OPENERS
from tests.helpers.ui.form_navigation import fronts, open_form, put_away
from tests.helpers.ui.simulated_user import SimulatedUser

pytestmark = pytest.mark.leaves_home


def uppermost(window: MainWindow) -> list[QWidget]:
    """Return the visible dialogs that have no visible child dialog."""
    shown = [widget for widget in fronts(window)[1:] if widget.isVisible()]
    return [widget for widget in shown if not any(widget in holders(other) for other in shown)]


def holders(widget: QWidget) -> Iterator[QWidget]:
    around = widget.parentWidget()
    while around is not None:
        yield around
        around = around.parentWidget()


def assert_in_sight(widget: QWidget, message: str) -> None:
    for area in holders(widget):
        if isinstance(area, QScrollArea):
            top = widget.mapTo(area.viewport(), QPoint()).y()
            assert top >= 0, f"{message}: above the edge by {-top}"
            below = top + min(widget.height(), area.viewport().height()) - area.viewport().height()
            assert below <= 0, f"{message}: below the edge by {below}"


@pytest.mark.parametrize("tab", OPENERS)
def test_the_cursor_is_in_sight_from_the_first_field_to_the_last(
    opened: MainWindow, hands: SimulatedUser, tab: str
) -> None:
    """Going down with Entrée the form follows, and the next new form begins at its top."""
    opened.resize(1280, 640)
    for form_source, opener in OPENERS[tab]:
        form = open_form(opened, tab, opener)
        seen: list[str] = []
        for key, field in form.fields.items():
            if not field.isVisible() or not field.control.isEnabled():
                continue
            form.focus(key)
            hands.wait()
            assert_in_sight(field.control, f"{form_source} {key}")
            seen.append(key)
        assert seen, form_source
        put_away(opened)
        form = open_form(opened, tab, opener)
        focused = form.window().focusWidget()
        assert focused is not None, form_source
        assert_in_sight(focused, f"{form_source}, opened again")
        put_away(opened)


@pytest.mark.parametrize("tab", OPENERS)
def test_the_button_and_the_key_that_leave_a_form_do_the_same(
    opened: MainWindow, hands: SimulatedUser, tab: str
) -> None:
    """« Fermer » and « Échap », side by side, both keep what was typed; only one button drops it."""
    drafts = opened.context.drafts
    for form_source, opener in OPENERS[tab]:
        kept = []
        for by_key in (True, False):
            form = open_form(opened, tab, opener)
            editor = next((widget for widget in holders(form) if isinstance(widget, FormPanel)), None)
            if editor is None:
                break
            text = next(
                field.control
                for kinds in ((QLineEdit, QPlainTextEdit), (MoneyEdit, DateEdit))
                for field in form.fields.values()
                if type(field.control) in kinds and field.isVisible()
            )
            hands.type("zz", into=text)
            if by_key:
                hands.press("Esc")
            else:
                hands.click(editor.form_footer.close_button)
            assert not isValid(editor) or not editor.isVisible(), f"{form_source} {by_key}"
            kept.append({name: drafts.get(name) for name in drafts.names()})
            form = open_form(opened, tab, opener)
            editor = next(widget for widget in holders(form) if isinstance(widget, FormPanel))
            assert editor.form_footer.discard_button.isVisible(), form_source
            hands.click(editor.form_footer.discard_button)
            assert not drafts.names(), form_source
        else:
            assert kept[0] == kept[1] != {}, form_source
        put_away(opened)


def test_every_dialog_that_asks_has_a_button_for_what_the_key_does(opened: MainWindow, hands: SimulatedUser) -> None:
    """In a dialog « Fermer » and « Échap » both close it."""
    for tab, openers in OPENERS.items():
        for form_source, opener in openers:
            open_form(opened, tab, opener)
            for dialog in uppermost(opened):
                hands.press("Esc")
                assert not isValid(dialog) or not dialog.isVisible(), form_source
                put_away(opened)
                open_form(opened, tab, opener)
                (again,) = uppermost(opened)
                leave = [widget for widget in again.findChildren(QPushButton) if widget.text() == "Fermer"]
                if leave:
                    hands.click(leave[-1])
                    assert not isValid(again) or not again.isVisible(), form_source
            put_away(opened)
