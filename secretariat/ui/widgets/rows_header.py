"""The header of a table: titles, the arrow of the sort, and the choice of the columns."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import QPoint, QRect, QSize, Qt
from PySide6.QtGui import QContextMenuEvent, QFontMetrics, QKeyEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QCheckBox, QFrame, QHeaderView, QWidget

from secretariat.base.i18n import _
from secretariat.ui import draw, theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.widgets.basics import button, column, line
from secretariat.ui.widgets.panels import Panel, ScrollColumn

if TYPE_CHECKING:
    from secretariat.ui.widgets.rows_view import RowsView


class ColumnChoice(QFrame):
    """A box for each column, and the way back to how they were; a click outside or Échap closes it."""

    def __init__(self, view: RowsView, parent: QWidget) -> None:
        super().__init__(parent, Qt.WindowType.Popup)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setProperty("popup", True)
        self.setAccessibleName(_("Columns"))
        self._view = view
        self.boxes: dict[str, QCheckBox] = {}
        self._body = Panel("surface", margins=(10, 6), spacing=0)
        for each in view.rows_model().columns:
            if each.kind != "tick":
                box = self.boxes[each.key] = QCheckBox(each.title().replace("&", "&&"))
                box.toggled.connect(partial(self._choose, each.key))
                self._body.add(box)
        self._scroller = ScrollColumn(self._body)
        self.back = button(_("Restore the columns"), "link", on=self._restore)
        self.setLayout(column((self._scroller, 1), line(), self.back, spacing=0, margins=(1,)))
        self._show_columns()

    def open_at(self, place: QPoint) -> None:
        """Open at a place of the screen, or as near to it as the window allows."""
        parent = self.parentWidget()
        assert parent is not None
        window = parent.window().geometry()
        bar = self._scroller.verticalScrollBar().sizeHint().width()
        whole = self._body.sizeHint().height() + self.back.sizeHint().height() + 4
        self.resize(self._body.sizeHint().width() + bar + 4, min(whole, window.height() * 55 // 100))
        left = min(place.x(), window.right() - self.width() - 8)
        top = min(place.y(), window.bottom() - self.height() - 8)
        self.move(max(left, window.left()), max(top, window.top()))
        self.show()
        next(iter(self.boxes.values())).setFocus(Qt.FocusReason.PopupFocusReason)

    def _choose(self, key: str, is_shown: bool) -> None:
        self._view.layout_of_columns.set_shown(key, is_shown)
        self._view.columns_changed.emit()
        self._show_columns()  # the last one stays

    def _restore(self) -> None:
        self._view.restore_columns()
        self._show_columns()

    def _show_columns(self) -> None:
        shown = {column.key for column in self._view.layout_of_columns.shown()}
        for key, box in self.boxes.items():
            box.blockSignals(True)
            box.setChecked(key in shown)
            box.blockSignals(False)


PADDING = 8


class RowsHeader(QHeaderView):
    """Sections drawn after the design, with one line below them; a click sorts, a right click chooses columns."""

    def __init__(self, view: RowsView) -> None:
        super().__init__(Qt.Orientation.Horizontal, view)
        self._view = view
        self.setSectionsClickable(True)
        self.setSectionsMovable(True)
        self.setHighlightSections(False)
        self.setMinimumSectionSize(28)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)

    def sizeHint(self) -> QSize:
        # Asked for at each change of rows; what Qt would measure for it is not what is drawn here.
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
                    draw.tick_pixmap(self._view.is_all_selected(), self.devicePixelRatioF()),
                )
            return
        font = look.font("small", 500)
        sort = model.sorted_by
        is_sorted = sort is not None and sort[0] == column.key
        lead = self._view.lead(logical)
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
        ColumnChoice(self._view, self).open_at(event.globalPos())

    def keyPressEvent(self, event: QKeyEvent) -> None:
        event.ignore()
