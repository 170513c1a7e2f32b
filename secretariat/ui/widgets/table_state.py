"""Preserve a table's selection, current row and scroll position when its rows change."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QItemSelection, QItemSelectionModel

if TYPE_CHECKING:
    from secretariat.ui.widgets.table_view import RowTableView


class TableSelectionState:
    """Save and restore a selection by row ``id``. The table's signals report rows that disappeared."""

    def __init__(self, view: RowTableView) -> None:
        self._view = view
        self._saved: tuple[set[object], object, int] | None = None
        self.is_moving = False

    def handle_input(self, handler: Callable[[Any], None], event: object) -> None:
        """Run a key or mouse handler with ``is_moving`` set.

        The flag is needed because a page may reselect the new row before the selection is extended to it.
        """
        self.is_moving = True
        try:
            handler(event)
        finally:
            self.is_moving = False

    def save(self) -> None:
        """Save the selection, current row and scroll position before the rows change."""
        view = self._view
        self._saved = (
            {selected.id for selected in view.selected_rows()},
            view.rows_model().id_at(view.currentIndex().row()),
            view.verticalScrollBar().value(),
        )

    def restore(self) -> None:
        """Restore the selection, current row and scroll position after the rows changed."""
        view = self._view
        selected, current, scroll = self._saved or (set(), None, 0)
        self._saved = None
        if selected or current is not None:
            self._select(view.rows_model().lines_of({*selected, current}), selected, current)
        view.executeDelayedItemsLayout()
        view.verticalScrollBar().setValue(scroll)
        if current is not None and not view.currentIndex().isValid():
            view.current_changed.emit(None)
        if selected and len(view.selected_rows()) != len(selected):
            view.emit_selection_count()

    def _select(self, lines: Sequence[int], selected: set[object], current: object) -> None:
        view = self._view
        model, last = view.rows_model(), view.model().columnCount() - 1
        selection = QItemSelection()
        start = previous = -2
        selected_lines = [line for line in lines if model.row_at(line).id in selected]  # type: ignore[union-attr]
        for line in [*selected_lines, -2]:
            if line != previous + 1:
                if start >= 0:
                    selection.select(model.index(start, 0), model.index(previous, last))
                start = line
            previous = line
        view.selectionModel().blockSignals(True)
        flags = QItemSelectionModel.SelectionFlag
        for line in lines:
            if model.row_at(line).id == current:  # type: ignore[union-attr]
                view.selectionModel().setCurrentIndex(model.index(line, 0), flags.NoUpdate)
        view.selectionModel().select(selection, flags.ClearAndSelect)
        view.selectionModel().blockSignals(False)
