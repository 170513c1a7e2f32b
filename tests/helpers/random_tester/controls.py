"""Find the controls that a person could use, and act on them."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from functools import cache

from PySide6.QtCore import QObject, QPoint, Qt
from PySide6.QtGui import QAction, QContextMenuEvent, QKeySequence
from PySide6.QtTest import QTest
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractItemView,
    QAbstractScrollArea,
    QApplication,
    QComboBox,
    QLineEdit,
    QMenu,
    QPlainTextEdit,
    QTabBar,
    QTextEdit,
    QWidget,
)
from shiboken6 import isValid

from secretariat.features.dues.ui.payer_field import PayerNameEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget
from tests.helpers.random_tester.session import Action

TEXT_FIELDS = (QLineEdit, QTextEdit, QPlainTextEdit)
Controls = dict[str, QWidget | QAction]

# These would waste the rest of a session, or lock the file that is checked after it.
_AVOIDED = re.compile(
    r"Quitter$|Fermer l.association|Supprimer les données d.exemple|Langue|Français$|English|Nouvelle asso|Protéger"
    r"|Essayer avec un (club|réseau)"
)
# Restyling every widget costs as much as fifty other actions, so a session does it only once, at its end.
_RESTYLES = re.compile(r"Thème|Taille du texte|Comme le système|Clair$|Normale$|Sombre$|.* \(1\d\d\s%\)$")


def list_controls(window: QWidget) -> Controls:
    """Return the usable controls of a window or menu, by a name that stays the same between runs."""
    found = _walk_menu(window) if isinstance(window, QMenu) else _walk_widgets(window)
    return _name_controls(found)


def list_menu_entries(menu_bar: QWidget) -> Controls:
    return _name_controls(_walk_menu(menu_bar))


def _name_controls(found: Iterator[QWidget | QAction]) -> Controls:
    controls: Controls = {}
    seen: Counter[str] = Counter()
    for control in found:
        label = _get_label(control).replace("&", "").partition("\t")[0][:50]
        name = f"{type(control).__name__}:{label}"
        seen[name] += 1
        if seen[name] > 1:
            name += f"#{seen[name]}"
        if not _AVOIDED.match(label) and not _RESTYLES.match(label):
            controls[name] = control
    return controls


def _get_label(control: QWidget | QAction) -> str:
    if isinstance(control, QAction) or (isinstance(control, QAbstractButton) and control.text()):
        return control.text()
    return control.accessibleName() or control.objectName() or control.toolTip()


def _walk_widgets(widget: QWidget) -> Iterator[QWidget]:
    """Yield the controls in a widget without entering hidden pages, which hold most of a window's widgets."""
    if _is_control(type(widget)):
        yield widget
    for child in widget.findChildren(QWidget, options=Qt.FindChildOption.FindDirectChildrenOnly):
        if is_usable(child) and not child.isWindow():
            yield from _walk_widgets(child)


@cache
def _is_control(kind: type[QObject]) -> bool:
    if issubclass(kind, (QAbstractButton, QAbstractItemView, QComboBox, QTabBar, FormWidget, *TEXT_FIELDS)):
        return True
    handles_clicks = "mousePressEvent" in vars(kind) or "mouseReleaseEvent" in vars(kind)
    return handles_clicks and kind.__module__.startswith("secretariat")


def _walk_menu(menu: QWidget) -> Iterator[QAction]:
    for entry in menu.actions():
        if not is_usable(entry) or entry.isSeparator():
            continue
        if submenu := QMenu.menuInAction(entry):
            submenu.aboutToShow.emit()  # menus are filled when they open
            yield from _walk_menu(submenu)
        else:
            yield entry


def is_usable(control: QWidget | QAction) -> bool:
    return isValid(control) and control.isVisible() and control.isEnabled()


def perform(action: Action, controls: Controls) -> None:
    control = controls[action.target]
    if isinstance(control, QAction):
        _close_popups()
        control.trigger()
    elif action.verb == "fill":
        _fill(controls, action.value)
        _submit(control)
    elif action.verb == "enter":
        _enter(control, action.value)
        if action.key and is_usable(control):
            press(control, action.key)
    else:
        _click(control, action.verb, *action.value)


def press(widget: QWidget, keys: str) -> None:
    combination = QKeySequence(keys)[0]
    QTest.keyClick(widget, combination.key(), combination.keyboardModifiers())


def _close_popups() -> None:
    while popup := QApplication.activePopupWidget():
        popup.close()


def _fill(controls: Controls, values: dict[str, str | int]) -> None:
    for name, value in values.items():
        # A choice may hide the fields after it.
        if name in controls and is_usable(controls[name]):
            _enter(controls[name], value)
            if isinstance(controls[name], PayerNameEdit):
                press(controls[name], "Return")  # chooses the first suggestion
            _close_popups()


def _submit(control: FormWidget | QAbstractButton) -> None:
    if not is_usable(control):
        return
    if isinstance(control, FormWidget):
        control.submitted.emit()
    else:
        control.click()


def _enter(control: QWidget, value: str | int) -> None:
    """Choose an option by its index, or replace a text."""
    control.setFocus()
    if isinstance(control, QComboBox):
        if control.model().index(value, 0).flags() & Qt.ItemFlag.ItemIsEnabled:
            control.setCurrentIndex(value)
            control.activated.emit(value)
        return

    control.selectAll()
    QApplication.clipboard().setText(value)  # pasted, because QTest types only ASCII
    press(control, "Ctrl+V" if value else "Del")


def _click(control: QWidget, verb: str, across: float, down: float) -> None:
    """Click at a position given as fractions of the control's size."""
    area = control.viewport() if isinstance(control, QAbstractScrollArea) else control
    point = QPoint(max(8, int(across * area.width())), int(down * area.height()))
    if control.focusPolicy() & Qt.FocusPolicy.ClickFocus:
        control.setFocus()

    button = Qt.MouseButton.RightButton if verb == "right click" else Qt.MouseButton.LeftButton
    modifier = Qt.KeyboardModifier.ShiftModifier if verb == "shift click" else Qt.KeyboardModifier.NoModifier

    if is_usable(area):
        QTest.mouseClick(area, button, modifier, point)
    if verb == "double click" and is_usable(area):
        QTest.mouseDClick(area, button, modifier, point)
    elif verb == "right click" and is_usable(area):
        QApplication.sendEvent(area, QContextMenuEvent(QContextMenuEvent.Reason.Mouse, point, area.mapToGlobal(point)))
