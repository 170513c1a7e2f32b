"""Select a table row by typing the start of its name."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.text_normalization import name_key
from secretariat.ui.debounce import make_debounce_timer

if TYPE_CHECKING:
    from secretariat.ui.widgets.table_view import RowTableView

_PAUSE_MS = 1000


class TableKeyboardSearch:
    """Collect the characters typed in a table without a pause, and select the matching row."""

    def __init__(self, view: RowTableView) -> None:
        self._view = view
        self.text = ""
        self._pause = make_debounce_timer(view, _PAUSE_MS, self._reset)

    def _reset(self) -> None:
        self.text = ""

    def add(self, chars: str) -> None:
        """Append typed characters, and select the next row whose main column starts with the whole text."""
        model, columns = self._view.rows_model(), self._view.shown_columns()
        if not columns:
            return
        main = next((column for column in columns if column.kind in ("strong", "two_lines")), columns[0])
        self.text += chars
        self._pause.start()
        start = max(self._view.currentIndex().row(), 0) + (len(self.text) == 1)
        count = model.rowCount()
        for line in ((start + offset) % count for offset in range(count)):
            row = model.row_at(line)
            if row is not None and name_key(main.text(row)).startswith(name_key(self.text) or self.text):
                self._view.selectRow(line)
                return
