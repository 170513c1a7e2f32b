"""Manage, save and restore the widths, order and visibility of a table's columns."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QItemSelectionModel, QObject

from secretariat.ui import theme
from secretariat.ui.widgets.table_column import TableColumn

if TYPE_CHECKING:
    from secretariat.ui.widgets.table_view import RowTableView


class ColumnLayout(QObject):
    """Manage a view's column widths, order and visibility. Spare width goes to the stretching columns."""

    def __init__(self, view: RowTableView, columns: Sequence[TableColumn]) -> None:
        super().__init__(view)
        self._view = view
        self._user_widths: dict[str, int] = {}
        self._is_fitting = False
        self._header = view.horizontalHeader()
        self.set_columns(columns)
        self._header.sectionResized.connect(self._on_section_resized)

    def set_columns(self, columns: Sequence[TableColumn]) -> None:
        """Adopt the model's columns with their default visibility."""
        self._columns = tuple(columns)
        for logical, column in enumerate(self._columns):
            self._header.setSectionHidden(logical, column.is_hidden)

    def visible_columns(self) -> tuple[TableColumn, ...]:
        """Return the visible columns from left to right, without the check box column."""
        order = (self._header.logicalIndex(visual) for visual in range(self._header.count()))
        return tuple(
            self._columns[logical]
            for logical in order
            if not self._header.isSectionHidden(logical) and self._columns[logical].kind != "tick"
        )

    def first_visual(self) -> int:
        """Return the visual index of the leftmost visible column."""
        for visual in range(self._header.count()):
            if not self._header.isSectionHidden(self._header.logicalIndex(visual)):
                return visual
        return 0

    def move_cursor_to_visible_column(self) -> None:
        """Move the current index out of a hidden column, where the arrow keys do nothing."""
        current = self._view.currentIndex()
        if current.isValid() and self._header.isSectionHidden(current.column()):
            visible = current.siblingAtColumn(self._header.logicalIndex(self.first_visual()))
            self._view.selectionModel().setCurrentIndex(visible, QItemSelectionModel.SelectionFlag.NoUpdate)

    def set_shown(self, key: str, is_shown: bool) -> None:
        """Show or hide a column. The last visible column cannot be hidden."""
        if self._header.isSectionHidden(self._get_logical_index(key)) == is_shown and (
            is_shown or len(self.visible_columns()) > 1
        ):
            self._header.setSectionHidden(self._get_logical_index(key), not is_shown)
            self.fit()

    def fit(self) -> None:
        """Set every column's width, distributing the spare or missing space among the stretching ones."""
        look = theme.current()
        widths = {}
        for logical, column in enumerate(self._columns):
            if not self._header.isSectionHidden(logical):
                widths[logical] = self._user_widths.get(column.key) or look.px(column.width)
        spare = self._view.viewport().width() - sum(widths.values())
        stretching = [
            index
            for index in widths
            if self._columns[index].stretch and self._columns[index].key not in self._user_widths
        ]
        while spare and stretching:
            total = sum(self._columns[index].stretch for index in stretching)
            share = {index: int(spare * self._columns[index].stretch / total) for index in stretching}
            share[stretching[0]] += spare - sum(share.values())
            spare, unclamped = 0, []
            for index, more in share.items():
                column = self._columns[index]
                wanted = widths[index] + more
                widths[index] = max(look.px(column.min_width), min(look.px(column.max_width), wanted))
                spare += wanted - widths[index]
                if widths[index] == wanted:
                    unclamped.append(index)
            stretching = unclamped
        self._is_fitting = True
        for logical, width in widths.items():
            self._header.resizeSection(logical, width)
        self._is_fitting = False

    def state(self) -> dict[str, Any]:
        """Return the column order, user widths, hidden columns and sort as JSON-compatible values."""
        order = [self._columns[self._header.logicalIndex(visual)].key for visual in range(len(self._columns))]
        hidden = [c.key for index, c in enumerate(self._columns) if self._header.isSectionHidden(index)]
        sort = self._view.rows_model().sorted_by
        saved: dict[str, Any] = {"order": order, "hidden": hidden, "widths": dict(self._user_widths)}
        if sort is not None:
            saved["sort"] = list(sort)
        return saved

    def restore(self, state: dict[str, Any]) -> None:
        """Restore a saved column state, ignoring columns that no longer exist."""
        keys = {column.key for column in self._columns}
        order = [key for key in state.get("order", []) if key in keys]
        for visual, key in enumerate(order):
            self._header.moveSection(self._header.visualIndex(self._get_logical_index(key)), visual)
        hidden = set(state.get("hidden", []))
        for logical, column in enumerate(self._columns):
            is_new = bool(order) and column.key not in order
            self._header.setSectionHidden(logical, column.is_hidden if is_new else column.key in hidden)
        self._user_widths = {key: int(width) for key, width in state.get("widths", {}).items() if key in keys}
        sort = state.get("sort")
        if sort and sort[0] in keys:
            self._view.rows_model().sort_by(sort[0], bool(sort[1]))
        self.fit()

    def reset(self) -> None:
        """Restore the default order, widths and visibility of the columns."""
        self._user_widths.clear()
        for logical, column in enumerate(self._columns):
            self._header.moveSection(self._header.visualIndex(logical), logical)
            self._header.setSectionHidden(logical, column.is_hidden)
        self.fit()

    def _on_section_resized(self, logical: int, old: int, new: int) -> None:
        if not self._is_fitting and new > 0 and old > 0 and logical < len(self._columns):
            self._user_widths[self._columns[logical].key] = new
            self._view.columns_changed.emit()

    def _get_logical_index(self, key: str) -> int:
        return next(index for index, column in enumerate(self._columns) if column.key == key)
