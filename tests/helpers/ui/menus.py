"""Read and click the entries of a menu, including those of its submenus."""

from __future__ import annotations

from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu

from tests.helpers.ui.simulated_user import SimulatedUser


def list_entries(menu: QMenu) -> list[QAction]:
    """List the visible entries, with those of each submenu in its place."""
    entries = []
    for action in filter(QAction.isVisible, menu.actions()):
        if submenu := QMenu.menuInAction(action):
            entries += list_entries(submenu)
        elif not action.isSeparator():
            entries.append(action)
    return entries


def click_entry(user: SimulatedUser, menu: QMenu, entry: QAction) -> None:
    """Click an entry of an open menu, after opening the submenu that holds it."""
    for action in menu.actions():
        if (submenu := QMenu.menuInAction(action)) and entry in list_entries(submenu):
            menu.setActiveAction(action)
            click_entry(user, submenu, entry)
            return
    user.click(menu, menu.actionGeometry(entry).center())
