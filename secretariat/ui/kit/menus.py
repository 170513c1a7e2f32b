"""Build a menu from groups of items, and open it under its button."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.roles import Permission
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu

MenuItem = tuple[str, Callable[[], object], bool | Permission]
"""Menu item: (label, callback, whether it applies or the permission that it needs)."""


def build_grouped_menu(owner: QWidget, *groups: Sequence[MenuItem]) -> PlainMenu:
    """Build a menu from the items that apply, with separators between the groups."""
    menu = PlainMenu(owner)
    menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
    for group in groups:
        for text, call, condition in group:
            if not isinstance(condition, bool):
                menu.addAction(text, call, needs=condition)
            elif condition:
                menu.addAction(text, call)
        menu.addSeparator()
    return menu


def popup_under_button(menu: QMenu, button: QWidget) -> None:
    """Open a menu below a button."""
    menu.popup(button.mapToGlobal(QPoint(0, button.height() + 4)))
