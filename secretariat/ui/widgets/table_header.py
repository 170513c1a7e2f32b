"""Paint a table's header with its sort arrow, and provide the column chooser."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import QPoint, QRect, QSize, Qt
from PySide6.QtGui import QContextMenuEvent, QFontMetrics, QKeyEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QCheckBox, QFrame, QHeaderView, QWidget

from secretariat.core.i18n import _
from secretariat.ui import badge_and_gauge_painting, theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.widgets.basic_controls import button, column, divider_line
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

if TYPE_CHECKING:
    from secretariat.ui.widgets.table_view import RowTableView


class ColumnChooser(QFrame):
    """Show a popup with a check box per column and a link that restores the defaults."""

    def __init__(self, view: RowTableView, parent: QWidget) -> None:
        super().__init__(parent, Qt.WindowType.Popup)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setProperty("popup", True)
        self.setAccessibleName(_("Columns"))
        self._view = view
        self.boxes: dict[str, QCheckBox] = {}
        self._body = Panel("surface", margins=(10, 6), spacing=0)
        for table_column in view.rows_model().columns:
            if table_column.kind != "tick":
                box = self.boxes[table_column.key] = QCheckBox(table_column.title().replace("&", "&&"))
                box.toggled.connect(partial(self._on_toggled, table_column.key))
                self._body.add(box)
        self._scroller = ScrollColumn(self._body)
        self.restore_button = button(_("Restore the columns"), "link", on=self._restore)
        self.setLayout(column((self._scroller, 1), divider_line(), self.restore_button, spacing=0, margins=(1,)))
        self._show_columns()

    def open_at(self, position: QPoint) -> None:
        """Open the popup at a screen position, keeping it inside the window."""
        parent = self.parentWidget()
        assert parent is not None
        window = parent.window().geometry()
        bar = self._scroller.verticalScrollBar().sizeHint().width()
        full_height = self._body.sizeHint().height() + self.restore_button.sizeHint().height() + 4
        self.resize(self._body.sizeHint().width() + bar + 4, min(full_height, window.height() * 55 // 100))
        left = min(position.x(), window.right() - self.width() - 8)
        top = min(position.y(), window.bottom() - self.height() - 8)
        self.move(max(left, window.left()), max(top, window.top()))
        self.show()
        next(iter(self.boxes.values())).setFocus(Qt.FocusReason.PopupFocusReason)

    def _on_toggled(self, key: str, is_shown: bool) -> None:
        self._view.column_layout.set_shown(key, is_shown)
        self._view.columns_changed.emit()
        self._show_columns()  # the last visible column cannot be unchecked

    def _restore(self) -> None:
        self._view.restore_columns()
        self._show_columns()

    def _show_columns(self) -> None:
        visible_keys = {column.key for column in self._view.column_layout.visible_columns()}
        for key, box in self.boxes.items():
            box.blockSignals(True)
            box.setChecked(key in visible_keys)
            box.blockSignals(False)


PADDING = 8


class TableHeader(QHeaderView):
    """Paint the column titles. A click sorts; a right click opens the column chooser."""

    def __init__(self, view: RowTableView) -> None:
        super().__init__(Qt.Orientation.Horizontal, view)
        self._view = view
        self.setSectionsClickable(True)
        self.setSectionsMovable(True)
        self.setHighlightSections(False)
        self.setMinimumSectionSize(28)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)

    def sizeHint(self) -> QSize:
        # Called on every change of rows, and Qt's own measurement does not match what is painted here.
        return QSize(self.length(), theme.current().px(32))

    def paintEvent(self, event: QPaintEvent) -> None:
        look = theme.current()
        painter = QPainter(self.viewport())
        painter.fillRect(self.viewport().rect(), look.color("surface"))
        for logical in range(self.count()):
            if not self.isSectionHidden(logical):
                left = self.sectionViewportPosition(logical)
                self._paint_section(painter, QRect(left, 0, self.sectionSize(logical), self.height()), logical)
        painter.fillRect(0, self.height() - 1, self.viewport().width(), 1, look.color("border"))
        painter.end()

    def _paint_section(self, painter: QPainter, rect: QRect, logical: int) -> None:
        model = self._view.rows_model()
        column = model.columns[logical]
        look = theme.current()
        if column.kind == "tick":
            if self._view.has_ticks():
                painter.drawPixmap(
                    rect.left() + 12,
                    (rect.height() - 16) // 2,
                    badge_and_gauge_painting.checkbox_pixmap(self._view.is_all_selected(), self.devicePixelRatioF()),
                )
            return
        font = look.font("small", 500)
        sort = model.sorted_by
        is_sorted = sort is not None and sort[0] == column.key
        lead = self._view.left_padding(logical)
        inner = rect.adjusted(lead, 0, -PADDING, 0)
        arrow = 16 if is_sorted else 0
        metrics = QFontMetrics(font)
        title = metrics.elidedText(column.title(), Qt.TextElideMode.ElideRight, inner.width() - arrow)
        width = metrics.horizontalAdvance(title)
        painter.setFont(font)
        painter.setPen(look.color("text" if is_sorted else "text2"))
        left = inner.right() + 1 - width - arrow if column.alignment == "right" else inner.left()
        if column.alignment == "center":
            left = inner.left() + (inner.width() - width - arrow) // 2
        painter.drawText(QRect(left, 0, width + 2, rect.height()), int(Qt.AlignmentFlag.AlignVCenter), title)
        if is_sorted and sort is not None:
            sign = icon_pixmap("down" if sort[1] else "up", "text2", 12, self.devicePixelRatioF())
            painter.drawPixmap(left + width + 4, (rect.height() - 12) // 2, sign)

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        ColumnChooser(self._view, self).open_at(event.globalPos())

    def keyPressEvent(self, event: QKeyEvent) -> None:
        event.ignore()
