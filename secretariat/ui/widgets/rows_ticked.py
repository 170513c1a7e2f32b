"""A table whose ticks are not its selection: one row is read and coloured, any number are ticked."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QAbstractItemView

from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView


class TickedRowsView(RowsView):
    """Its owner keeps the ticks and tells them by ``is_ticked``; ``ticked`` gives the rows whose box was pressed, and
    whether they are to be ticked now."""

    ticked = Signal(object, bool)

    def __init__(
        self, model: RowsModel, is_ticked: Callable[[Any], bool], *, row_height: int, name: str, lead: int = 16
    ) -> None:
        super().__init__(model, row_height=row_height, name=name, lead=lead)
        self._is_ticked = is_ticked
        self.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)

    def has_ticks(self) -> bool:
        return True

    def is_all_selected(self) -> bool:
        shown = self.shown_rows()
        return bool(shown) and all(map(self._is_ticked, shown))

    def selectAll(self) -> None:
        """Ctrl+A and the box of the header tick every row that is shown; once all are, none."""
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
