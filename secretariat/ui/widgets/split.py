"""A list and a panel at its right: side by side on a wide window, the panel over the list on a narrow one."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QSplitter, QWidget

from secretariat.ui.widgets.basics import column, line

NARROW, WIDE = 1200, 1600


class PanelSplit(QWidget):
    """Holds both; the handle is one pixel wide. ``layout_changed`` when the window passes from a layout to another.

    The panel is hidden until :meth:`show_panel`. A width that was chosen with the handle is kept until the page asks
    for another one.
    """

    layout_changed = Signal()

    def __init__(
        self, left: QWidget, right: QWidget, parent: QWidget | None = None, *, below: QWidget | None = None
    ) -> None:
        """The panel never covers the bar at the top of the list that it is ``below``."""
        super().__init__(parent)
        self._left, self._right, self._below = left, right, below
        self._asked = self._width = 0
        self.list_width = self._least = 0  # while the panel takes all the rest
        self._is_narrow = self._is_beside = False
        self._layout_name = ""
        self._splitter = QSplitter(Qt.Orientation.Horizontal)
        self._splitter.setHandleWidth(1)
        self._splitter.setChildrenCollapsible(False)
        self._box = column(self._splitter, spacing=0)
        self.setLayout(self._box)
        for part in (left, right):
            part.hide()  # a splitter measures what it shows, long before it has its place: see add_page()
            self._splitter.addWidget(part)
        left.setAttribute(Qt.WidgetAttribute.WA_WState_Hidden, False)
        self._splitter.setStretchFactor(0, 1)
        self._splitter.setStretchFactor(1, 0)
        self._splitter.splitterMoved.connect(self._keep_width)
        self._edge = line(vertical=True)
        self._edge.setParent(self)
        self._edge.hide()

    @property
    def is_narrow(self) -> bool:
        """The panel, when shown, covers the list."""
        return self._is_narrow

    @property
    def is_wide(self) -> bool:
        """There is room for a wider panel and more columns."""
        return self.width() >= WIDE

    @property
    def is_panel_shown(self) -> bool:
        return not self._right.isHidden()

    def show_panel(self, width: int, *, is_beside: bool = False) -> None:
        """Show the panel, ``width`` pixels wide when there is room; one that ``is_beside`` never covers the list."""
        self._is_beside = is_beside
        is_new = self._asked != width or self._right.isHidden() or self.list_width
        self.list_width = 0
        if self._asked != width:
            self._asked = self._width = width
        self._right.show()
        if self._is_narrow:
            self._cover()
        elif is_new:
            self._share()

    def widen_panel(self, list_width: int, least: int) -> None:
        """Leave the list so many pixels, fewer for the panel to have its ``least``, none on a narrow window."""
        self.list_width, self._least = list_width, least
        self._right.show()
        if self._is_narrow:
            self._cover()
        else:
            self._share()

    def hide_panel(self) -> None:
        """Leave the room to the list."""
        self._right.hide()
        self._leave_room(0)
        self._edge.hide()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        is_narrow = self.width() < NARROW
        if is_narrow != self._is_narrow:
            self._is_narrow = is_narrow
            is_shown = self.is_panel_shown
            if is_narrow:
                self._right.setParent(self)
            else:
                self._splitter.addWidget(self._right)
                self._splitter.setStretchFactor(1, 0)
            self._right.setVisible(is_shown)
        if is_narrow:
            self._cover()
        elif event.oldSize().width() != self.width():
            self._edge.hide()
            self._leave_room(0)
            self._share()
        name = "narrow" if is_narrow else "wide" if self.is_wide else "plain"
        if name != self._layout_name:
            self._layout_name = name
            self.layout_changed.emit()

    def _keep_width(self) -> None:
        if self.list_width:
            self.list_width = self._splitter.sizes()[0]
        else:
            self._width = self._splitter.sizes()[1]

    def _share(self) -> None:
        width = max(self.width() - self.list_width - 1, self._least) if self.list_width else self._width
        if width and self.is_panel_shown:
            self._splitter.setSizes([max(self.width() - width - 1, 1), width])

    def _cover(self) -> None:
        width = self.width() if self.list_width else min(self._asked, self.width())
        top = self._below.height() if self._below is not None else 0
        self._right.setGeometry(self.width() - width, top, width, self.height() - top)
        self._edge.setGeometry(self.width() - width - 1, top, 1, self.height() - top)
        self._right.raise_()
        self._edge.raise_()
        self._edge.setVisible(self.is_panel_shown)
        self._leave_room(width + 1 if self._is_beside and self.is_panel_shown and not self.list_width else 0)

    def _leave_room(self, width: int) -> None:
        self._box.setContentsMargins(0, 0, width, 0)
