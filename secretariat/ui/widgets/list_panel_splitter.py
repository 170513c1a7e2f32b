"""Show a list and a side panel: side by side in a wide window, overlapping in a narrow one."""

from __future__ import annotations

from PySide6.QtCore import QEvent, Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QSplitter, QWidget

from secretariat.ui.widgets.basic_controls import column, divider_line

NARROW = 1200
WIDE = 1600


class ListPanelSplitter(QWidget):
    """Split a list and its panel. Emits ``layout_changed`` on switching between narrow, plain and wide.

    The panel is hidden until :meth:`show_panel`. A width set by dragging is kept until the page requests another.
    """

    layout_changed = Signal()

    def __init__(self, left: QWidget, right: QWidget, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._left = left
        self._right = right
        self._requested_width = 0
        self._width = 0
        # These two are set while the panel takes the remaining width.
        self.list_width = 0
        self._min_panel_width = 0
        self._is_narrow = False
        self._is_beside = False
        self._layout_name = ""
        self._is_list_hidden = False

        self._splitter = QSplitter(Qt.Orientation.Horizontal)
        self._splitter.setHandleWidth(1)
        self._splitter.setChildrenCollapsible(False)
        self._box = column(self._splitter, spacing=0)
        self.setLayout(self._box)
        for part in (left, right):
            part.hide()  # a splitter would measure visible children too early; see add_page()
            self._splitter.addWidget(part)
        self._splitter.setStretchFactor(0, 1)
        self._splitter.setStretchFactor(1, 0)
        self._splitter.splitterMoved.connect(self._on_splitter_moved)

        self._edge = divider_line(vertical=True)
        self._edge.setParent(self)
        self._edge.hide()

    @property
    def is_narrow(self) -> bool:
        """Return whether the window is so narrow that the panel covers the list."""
        return self._is_narrow

    @property
    def is_wide(self) -> bool:
        """Return whether there is space for a wider panel and more columns."""
        return self.width() >= WIDE

    @property
    def is_panel_shown(self) -> bool:
        return not self._right.isHidden()

    def show_panel(self, width: int, *, is_beside: bool = False) -> None:
        """Show the panel, ``width`` pixels wide if possible. With ``is_beside`` it never covers the list."""
        self._is_beside = is_beside
        needs_layout = self._requested_width != width or self._right.isHidden() or self.list_width != 0
        self.list_width = 0
        if self._requested_width != width:
            self._requested_width = width
            self._width = width

        self._right.show()
        if self._is_narrow:
            self._lay_out_overlapping()
        elif needs_layout:
            self._lay_out_side_by_side()

    def widen_panel(self, list_width: int, min_width: int) -> None:
        """Widen the panel to leave the list ``list_width`` pixels, or fewer to keep ``min_width``.

        In a narrow window the panel covers the whole list.
        """
        self.list_width = list_width
        self._min_panel_width = min_width
        self._right.show()
        if self._is_narrow:
            self._lay_out_overlapping()
        else:
            self._lay_out_side_by_side()

    def set_list_hidden(self, is_hidden: bool) -> None:
        """Give the whole width to the panel, or show the list again."""
        self._is_list_hidden = is_hidden
        self._left.setHidden(is_hidden)
        if self._is_narrow:
            self._lay_out_overlapping()
        else:
            self._lay_out_side_by_side()

    def hide_panel(self) -> None:
        """Hide the panel and give its space to the list."""
        self._right.hide()
        self._set_right_margin(0)
        self._edge.hide()

    def event(self, event: QEvent) -> bool:
        """Show the list when first polished, that is once the page has its final parent."""
        if event.type() == QEvent.Type.Polish:
            self._left.setHidden(self._is_list_hidden)
        return super().event(event)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Switch between the side-by-side and overlapping layouts to suit the width."""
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
            self._lay_out_overlapping()
        elif event.oldSize().width() != self.width():
            self._edge.hide()
            self._set_right_margin(0)
            self._lay_out_side_by_side()

        if is_narrow:
            name = "narrow"
        elif self.is_wide:
            name = "wide"
        else:
            name = "plain"
        if name != self._layout_name:
            self._layout_name = name
            self.layout_changed.emit()

    def _on_splitter_moved(self) -> None:
        list_width, panel_width = self._splitter.sizes()
        if self.list_width:
            self.list_width = list_width
        else:
            self._width = panel_width

    def _lay_out_side_by_side(self) -> None:
        width = max(self.width() - self.list_width - 1, self._min_panel_width) if self.list_width else self._width
        if width and self.is_panel_shown:
            self._splitter.setSizes([max(self.width() - width - 1, 1), width])

    def _lay_out_overlapping(self) -> None:
        width = self.width() if self.list_width or self._is_list_hidden else min(self._requested_width, self.width())
        self._right.setGeometry(self.width() - width, 0, width, self.height())
        self._edge.setGeometry(self.width() - width - 1, 0, 1, self.height())
        self._right.raise_()
        self._edge.raise_()
        self._edge.setVisible(self.is_panel_shown)

        keeps_list_clear = self._is_beside and self.is_panel_shown and not self.list_width
        self._set_right_margin(width + 1 if keeps_list_clear else 0)

    def _set_right_margin(self, width: int) -> None:
        self._box.setContentsMargins(0, 0, width, 0)
