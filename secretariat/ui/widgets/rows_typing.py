"""Typing the beginning of a name in a list goes to its row."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.base.text import bare
from secretariat.ui.pause import pause

if TYPE_CHECKING:
    from secretariat.ui.widgets.rows_view import RowsView

_PAUSE_MS = 1000


class TypedName:
    """What is typed without a pause in one list."""

    def __init__(self, view: RowsView) -> None:
        self._view = view
        self.text = ""
        self._pause = pause(view, _PAUSE_MS, self._forget)

    def _forget(self) -> None:
        self.text = ""

    def add(self, signs: str) -> None:
        """Go to the next row whose main column begins with all that was typed."""
        model, columns = self._view.rows_model(), self._view.shown_columns()
        if not columns:
            return
        main = next((column for column in columns if column.kind in ("strong", "two_lines")), columns[0])
        self.text += signs
        self._pause.start()
        start = max(self._view.currentIndex().row(), 0) + (len(self.text) == 1)
        count = model.rowCount()
        for line in ((start + offset) % count for offset in range(count)):
            row = model.row_at(line)
            if row is not None and bare(main.text(row)).startswith(bare(self.text) or self.text):
                self._view.selectRow(line)
                return
