"""Provide a table whose check boxes are independent of its single selected row."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QAbstractItemView

from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView


class CheckableTableView(RowTableView):
    """Show check boxes whose state the owner supplies through ``is_ticked``.

    ``ticked`` emits (toggled rows, new state).
    """

    ticked = Signal(object, bool)

    def __init__(
        self, model: RowTableModel, is_ticked: Callable[[Any], bool], *, row_height: int, name: str, lead: int = 16
    ) -> None:
        super().__init__(model, row_height=row_height, name=name, lead=lead)
        self._is_ticked = is_ticked
        self.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)

    def has_ticks(self) -> bool:
        return True

    def is_all_selected(self) -> bool:
        """Return whether there are visible rows and all of them are ticked."""
        rows = self.shown_rows()
        return bool(rows) and all(map(self._is_ticked, rows))

    def selectAll(self) -> None:
        """Check all displayed rows, or uncheck them if all are checked (Ctrl+A or the header box)."""
        self._tick(self.shown_rows(), not self.is_all_selected())

    def clearSelection(self) -> None:
        self._tick(self.shown_rows(), False)

    def _toggle(self, line: int) -> None:
        row = self.rows_model().row_at(line)
        if row is not None:
            self.selectRow(line)
            self._tick((row,), not self._is_ticked(row))

    def _tick(self, rows: Sequence[Any], is_ticked: bool) -> None:
        self.ticked.emit(rows, is_ticked)
        self.viewport().update()
        self.horizontalHeader().viewport().update()
