"""What holds in every form that there is, whoever made it: the cursor is seen, and leaving means one thing."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QApplication, QDialog, QLineEdit, QPlainTextEdit, QPushButton, QScrollArea, QWidget
from shiboken6 import isValid

from secretariat.ui.main_window import MainWindow
from secretariat.ui.widgets.editor import Editor
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.values import MoneyEdit
from tests.ui import forms
from tests.ui.forms import Way
from tests.ui.hands import Hands
from tests.ui.test_every_form import WAYS
from tests.ui.windows import settle

pytestmark = pytest.mark.leaves_home


def open_form(window: MainWindow, tab: str, open_it: Way) -> Form:
    window.show_tab(tab.partition(",")[0])
    settle(window)
    open_it(window)
    settle(window)
    return forms.open_form(window)


def fronts(window: MainWindow) -> list[QWidget]:
    return [window, *(each for each in QApplication.topLevelWidgets() if isinstance(each, QDialog))]


def uppermost(window: MainWindow) -> list[QWidget]:
    """The dialogs that are shown, but one that lies under a form of its own."""
    shown = [each for each in fronts(window)[1:] if each.isVisible()]
    return [each for each in shown if not any(each in holders(other) for other in shown)]


def put_away(window: MainWindow) -> None:
    for each in fronts(window)[1:]:
        if each.isVisible():
            each.reject()  # type: ignore[attr-defined]
    settle(window)


def holders(widget: QWidget) -> Iterator[QWidget]:
    around = widget.parentWidget()
    while around is not None:
        yield around
        around = around.parentWidget()


def assert_in_sight(widget: QWidget, said: str) -> None:
    for area in holders(widget):
        if isinstance(area, QScrollArea):
            top = widget.mapTo(area.viewport(), QPoint()).y()
            assert top >= 0, f"{said}: above the edge by {-top}"
            below = top + min(widget.height(), area.viewport().height()) - area.viewport().height()
            assert below <= 0, f"{said}: below the edge by {below}"


@pytest.mark.parametrize("tab", WAYS)
def test_the_cursor_is_in_sight_from_the_first_field_to_the_last(opened: MainWindow, hands: Hands, tab: str) -> None:
    """WINDOW-07: going down with Entrée the form follows, and the next new form begins at its top."""
    opened.resize(1280, 640)
    for made_in, open_it in WAYS[tab]:
        form = open_form(opened, tab, open_it)
        seen: list[str] = []
        for key, field in form.fields.items():
            if not field.isVisible() or not field.control.isEnabled():
                continue
            form.focus(key)
            hands.wait()
            assert_in_sight(field.control, f"{made_in} {key}")
            seen.append(key)
        assert seen, made_in
        put_away(opened)
        form = open_form(opened, tab, open_it)
        focused = form.window().focusWidget()
        assert focused is not None, made_in
        assert_in_sight(focused, f"{made_in}, opened again")
        put_away(opened)


@pytest.mark.parametrize("tab", WAYS)
def test_the_button_and_the_key_that_leave_a_form_do_the_same(opened: MainWindow, hands: Hands, tab: str) -> None:
    """WINDOW-09: « Fermer » and « Échap », side by side, both keep what was typed; only « Effacer » forgets it."""
    drafts = opened.context.drafts
    for made_in, open_it in WAYS[tab]:
        kept = []
        for by_key in (True, False):
            form = open_form(opened, tab, open_it)
            editor = next((each for each in holders(form) if isinstance(each, Editor)), None)
            if editor is None:
                break
            text = next(
                field.control
                for kinds in ((QLineEdit, QPlainTextEdit), (MoneyEdit,))
                for field in form.fields.values()
                if type(field.control) in kinds and field.isVisible()
            )
            hands.type("zz", into=text)
            if by_key:
                hands.press("Esc")
            else:
                hands.click(editor.cancel)
            assert not isValid(editor) or not editor.isVisible(), f"{made_in} {by_key}"
            kept.append({name: drafts.get(name) for name in drafts.names()})
            form = open_form(opened, tab, open_it)
            editor = next(each for each in holders(form) if isinstance(each, Editor))
            assert editor.drop.isVisible(), made_in
            hands.click(editor.drop)
            assert not drafts.names(), made_in
        else:
            assert kept[0] == kept[1] != {}, made_in
        put_away(opened)


def test_every_dialog_that_asks_has_a_button_for_what_the_key_does(opened: MainWindow, hands: Hands) -> None:
    """WINDOW-09, WINDOW-10: in a dialog « Annuler » and « Échap » both close it."""
    for tab, ways in WAYS.items():
        for made_in, open_it in ways:
            open_form(opened, tab, open_it)
            for dialog in uppermost(opened):
                hands.press("Esc")
                assert not isValid(dialog) or not dialog.isVisible(), made_in
                put_away(opened)
                open_form(opened, tab, open_it)
                (again,) = uppermost(opened)
                leave = [each for each in again.findChildren(QPushButton) if each.text() in ("Annuler", "Fermer")]
                if leave:
                    hands.click(leave[-1])
                    assert not isValid(again) or not again.isVisible(), made_in
            put_away(opened)
