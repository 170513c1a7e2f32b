"""Show a list's totals, or the actions on its ticked rows."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QResizeEvent, QShowEvent
from PySide6.QtWidgets import QFrame, QPushButton, QStackedWidget, QWidget

from secretariat.core.i18n import _
from secretariat.ui.icons import set_icon
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    fill_layout,
    label,
    row,
    set_shown,
    wrap_layout,
)


class StatusFooter(QFrame):
    """Show a list's counts and totals at the left, and its status at the right."""

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self.setFixedHeight(40)
        self._parts: list[str] = []
        self.left = label("", "small")
        self.right = label("", "small")
        self.setLayout(row(self.left, None, self.right, spacing=16, margins=(16, 0, 16, 0)))

    def set_texts(self, *parts: str, right: str = "") -> None:
        """Show counts and totals, joined by a middle dot."""
        self._parts = [part for part in parts if part]
        self.right.setText(right)
        self._fit()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit()

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._fit()

    def _fit(self) -> None:
        """Fit the footer by moving figures to the tooltip."""
        full_text = " · ".join(self._parts)
        self.left.setText(full_text)

        parts = self._parts[:]
        available = self.width() - self.right.sizeHint().width() - 48
        while self.isVisible() and len(parts) > 1 and self.left.sizeHint().width() > available:
            parts.pop()
            self.left.setText(" · ".join((*parts, "…")))
        self.left.setToolTip(full_text if parts != self._parts else "")


class BulkActionBar(QFrame):
    """Show up to five actions for the selected rows, and the rest under « Autres actions »."""

    clear_requested = Signal()

    def __init__(
        self,
        actions: Sequence[tuple[str, str, Callable[[], Any]]],
        fill_menu: Callable[[PlainMenu], object],
        parent: QWidget | None = None,
    ) -> None:
        """Create the bar. ``actions`` are (text, icon, callback); ``fill_menu`` runs whenever the menu opens."""
        super().__init__(parent)
        self.setProperty("panel", "inverse")
        self.setFixedHeight(48)
        self.count = label("", "inverse")
        self._actions = [self._button(text, icon, call) for text, icon, call in actions]
        layout = row(self.count, 8, *self._actions, spacing=6, margins=(16, 0, 12, 0))
        self.setLayout(layout)

        more = QPushButton(_("Other actions"))
        more.setProperty("kind", "inverse")
        more.setLayoutDirection(Qt.LayoutDirection.RightToLeft)
        set_icon(more, "down")
        self._fill_menu = fill_menu
        self._menu = PlainMenu(more)
        self._menu.setLayoutDirection(Qt.LayoutDirection.LeftToRight)  # the button is reversed only for its icon
        self._menu.aboutToShow.connect(self._refill_menu)
        more.setMenu(self._menu)
        layout.addWidget(more)
        layout.addStretch(1)

        clear = self._button(_("Deselect all"), "", self.clear_requested.emit)
        cap = KeyCap("Esc", inverse=True)
        fill_layout(layout, clear, cap)
        self._hide_order = (cap, *reversed(self._actions), clear)

    def _refill_menu(self) -> None:
        for submenu in self._menu.findChildren(PlainMenu):
            submenu.deleteLater()
        self._menu.clear()
        self._fill_menu(self._menu)

    def set_count(self, text: str) -> None:
        """Set the selection summary: « 4 adhérents sélectionnés »."""
        self.count.setText(text)
        self._fit()

    def minimumSizeHint(self) -> QSize:
        # Actions are hidden before the bar is clipped.
        return QSize(0, super().minimumSizeHint().height())

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit()

    def _fit(self) -> None:
        """Hide the buttons that do not fit. « Autres actions » holds every action, and Escape deselects."""
        layout = self.layout()
        assert layout is not None
        for widget in self._hide_order:
            set_shown(widget, True)
        for widget in self._hide_order:
            layout.invalidate()
            if layout.minimumSize().width() <= self.width():
                break
            widget.hide()

    def _button(self, text: str, icon: str, call: Callable[[], Any]) -> QPushButton:
        return button(text, "inverse", icon=icon, on=call)


class ListFooterStack(QStackedWidget):
    """Show a list's footer, or the bulk action bar when two or more rows are selected."""

    def __init__(self, footer: StatusFooter, bulk: BulkActionBar, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.footer = footer
        self.bulk = bulk
        self._bulk_holder = wrap_layout(row(bulk, margins=(8, 8)))
        self.addWidget(footer)
        self.addWidget(self._bulk_holder)
        self.setFixedHeight(40)

    def set_selected(self, count: int, text: str) -> None:
        """Show the bar with ``text`` when two rows or more are selected, else the footer."""
        if count > 1:
            self.setCurrentWidget(self._bulk_holder)
            self.setFixedHeight(64)
            self.bulk.set_count(text)
        else:
            self.setCurrentWidget(self.footer)
            self.setFixedHeight(40)
