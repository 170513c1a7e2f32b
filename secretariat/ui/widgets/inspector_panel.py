"""Show the details of a list's selected row in a panel beside it."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import (
    QFrame,
    QLabel,
    QStackedWidget,
    QWidget,
)

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.ui.widgets.basic_controls import (
    LayoutItem,
    add_page,
    column,
    divider_line,
    icon_button,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn, SectionTitle, make_centred_panel

# Pages of an inspector's stack.
_EMPTY_PAGE = 0
_DETAILS_PAGE = 1


class SidePanelSection(Panel):
    """Show one titled section of a side panel."""

    def __init__(
        self,
        title: str = "",
        *,
        link: str = "",
        on_link: Callable[[], Any] | None = None,
        needs: Permission | None = None,
        icon: str = "",
        parent: QWidget | None = None,
    ) -> None:
        super().__init__("surface", margins=(16, 10, 16, 10), spacing=6, parent=parent)
        if title:
            self.content.addWidget(SectionTitle(title, link=link, on_link=on_link, needs=needs, icon=icon))


class SidePanel(QFrame):
    """Show a header, scrolling body and footer beside a list. Emits ``closed`` when the user closes it."""

    closed = Signal()

    def __init__(self, width: int = 376, *, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "surface")
        self.setMinimumWidth(min(width, 364))
        self.head = row(spacing=4, margins=(12, 6, 12, 6))
        self.body = Panel("surface", margins=(0,), spacing=0)
        self.scroller = ScrollColumn(self.body)
        self.foot = row(margins=(16, 12, 16, 12))
        self._foot = wrap_layout(column(divider_line(), self.foot, spacing=0))
        self._foot.hide()
        self.setLayout(column(self.head, (self.scroller, 1), self._foot, spacing=0))

    def set_head(self, *widgets: LayoutItem, can_close: bool = True) -> None:
        """Add widgets to the header, followed by a close button if ``can_close``."""
        self.head.addLayout(row(*widgets, spacing=4), 1)
        if can_close:
            self.head.addWidget(icon_button("x", _("Close the panel"), on=self.closed.emit, key="Esc"))

    def set_foot(self, *widgets: LayoutItem) -> None:
        """Add widgets to the footer, which does not scroll, and show it."""
        self.foot.addLayout(row(*widgets), 1)
        self._foot.show()

    def add_section(self, section: QWidget, rule: bool = True) -> None:
        """Append a section to the body, with a separator above all but the first."""
        if rule and self.body.content.count():
            self.body.content.addWidget(divider_line())
        self.body.content.addWidget(section)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Emit ``closed`` on Escape."""
        if event.key() == Qt.Key.Key_Escape:
            self.closed.emit()
            return
        super().keyPressEvent(event)


class Inspector(QStackedWidget):
    """Show the details of the selected row beside a list, with previous and next buttons.

    Subclasses build their widgets once in ``panel`` and update them in ``set_row``.
    """

    previous_requested = Signal()
    next_requested = Signal()
    enlarge_requested = Signal()
    closed = Signal()

    def __init__(self, width: int = 376, *, can_enlarge: bool = True, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.panel = SidePanel(width)
        self.position: QLabel = label("", "small")
        self.previous = icon_button("up", _("Previous"), on=self.previous_requested.emit, repeatable=True)
        self.next = icon_button("down", _("Next"), on=self.next_requested.emit, repeatable=True)
        enlarge = [icon_button("expand", _("Enlarge"), on=self.enlarge_requested.emit)] if can_enlarge else []
        self.panel.set_head(self.previous, self.next, self.position, None, *enlarge)
        self.panel.closed.connect(self.closed)

        self.empty = EmptyState("list", _("Choose a row"), _("Its details appear here."), has_help=False)
        add_page(self, make_centred_panel(self.empty))
        add_page(self, self.panel)

    def set_position(self, position: int, count: int) -> None:
        """Show the details with a 1-based position (« 12 sur 158 »), or the empty state for position 0."""
        self.setCurrentIndex(_DETAILS_PAGE if position else _EMPTY_PAGE)
        self.position.setText(_("{at} of {count}", at=position, count=count) if position else "")
        self.previous.setEnabled(position > 1)
        self.next.setEnabled(0 < position < count)
