"""Provide the rows and the panel from which the questions of an import are built."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    clear_layout,
    column,
    label,
    row,
    show_added_widgets,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.layout_containers import Panel

_MARGINS = (14, 8, 14, 8)


class QuestionRowsPanel(Panel):
    """Show a heading above rows of equal height, or nothing without rows."""

    changed = Signal()

    def __init__(self, heading: Sequence[QWidget], row_height: int) -> None:
        super().__init__("soft", margins=_MARGINS, spacing=4)
        self._row_height = row_height
        self._rows = column(spacing=0)
        self.add(row((heading[0], 1), *heading[1:]), self._rows)
        self.hide()

    def _show_rows(self, rows: Sequence[QWidget]) -> None:
        clear_layout(self._rows)
        for widget in rows:
            widget.setFixedHeight(theme.current().px(self._row_height))
            self._rows.addWidget(widget)
        show_added_widgets(self._rows)
        self.setVisible(bool(rows))


class ImportChoiceRow(QWidget):
    """Show a question beside the list of its answers; it is hidden while it has no text."""

    def __init__(self, name: str, options: Sequence[tuple[object, str]] = ()) -> None:
        super().__init__()
        self.text = label("", "strong", wrap=True)
        self.answer = ComboField(options)
        self.answer.setAccessibleName(name)
        self.answer.setFixedWidth(theme.current().px(270))
        self.setLayout(row((self.text, 1), self.answer))

    def ask(self, text: str) -> None:
        self.text.setText(text)
        self.setVisible(bool(text))
