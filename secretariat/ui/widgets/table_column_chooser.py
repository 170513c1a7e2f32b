"""Let the user choose the visible columns of a table."""

from __future__ import annotations

from functools import partial
from math import ceil

from PySide6.QtCore import (
    QPoint,
    Qt,
)
from PySide6.QtWidgets import (
    QCheckBox,
    QFrame,
    QGridLayout,
    QWidget,
)

from secretariat.core.i18n import _
from secretariat.ui.widgets.basic_controls import button, column, divider_line
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.table_column_layout import ColumnLayout

_CHOOSER_ROWS = 10

_CHOOSER_COLUMNS = 4


class ColumnChooser(QFrame):
    """Show a popup with a check box per column and a link that restores the defaults."""

    def __init__(self, column_layout: ColumnLayout, parent: QWidget) -> None:
        super().__init__(parent, Qt.WindowType.Popup)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setProperty("popup", True)
        self.setAccessibleName(_("Columns"))
        self._column_layout = column_layout
        self.boxes: dict[str, QCheckBox] = {}

        self._body = Panel("surface", margins=(10, 6), spacing=0)
        for table_column in column_layout.model.columns:
            if not table_column.is_tick:
                box = QCheckBox(table_column.title().replace("&", "&&"))
                self.boxes[table_column.key] = box
                box.toggled.connect(partial(self._on_toggled, table_column.key))
        self._body.add(self._arrange_boxes())

        self._scroller = ScrollColumn(self._body)
        self.restore_button = button(_("Restore the columns"), "link", on=self._restore)
        self.setLayout(column((self._scroller, 1), divider_line(), self.restore_button, spacing=0, margins=(1,)))
        self._show_columns()

    def _arrange_boxes(self) -> QWidget:
        """Spread a long list over several columns, so that it is seen without scrolling."""
        holder = QWidget()
        grid = QGridLayout(holder)
        grid.setContentsMargins(0, 0, 0, 0)
        grid.setVerticalSpacing(0)
        row_count = max(_CHOOSER_ROWS, ceil(len(self.boxes) / _CHOOSER_COLUMNS))
        for index, box in enumerate(self.boxes.values()):
            grid.addWidget(box, index % row_count, index // row_count)
        return holder

    def open_at(self, position: QPoint) -> None:
        """Open the popup at a screen position, keeping it inside the window."""
        parent = self.parentWidget()
        assert parent is not None
        window = parent.window().geometry().intersected(parent.screen().availableGeometry())
        self.ensurePolished()  # the theme changes the size of the boxes

        bar = self._scroller.verticalScrollBar().sizeHint().width()
        full_height = self._body.sizeHint().height() + self.restore_button.sizeHint().height() + 4
        self.resize(self._body.sizeHint().width() + bar + 4, min(full_height, window.height() * 55 // 100))

        left = min(position.x(), window.right() - self.width() - 8)
        top = min(position.y(), window.bottom() - self.height() - 8)
        self.move(max(left, window.left()), max(top, window.top()))
        self.show()
        next(iter(self.boxes.values())).setFocus(Qt.FocusReason.PopupFocusReason)

    def _on_toggled(self, key: str, is_shown: bool) -> None:
        self._column_layout.set_shown(key, is_shown)
        self._column_layout.changed_by_user.emit()
        self._show_columns()  # the last visible column cannot be unchecked

    def _restore(self) -> None:
        self._column_layout.reset()
        self._column_layout.changed_by_user.emit()
        self._show_columns()

    def _show_columns(self) -> None:
        visible_keys = {column.key for column in self._column_layout.visible_columns()}
        for key, box in self.boxes.items():
            box.blockSignals(True)
            box.setChecked(key in visible_keys)
            box.blockSignals(False)
