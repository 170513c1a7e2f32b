"""Provide the chooser and the list of rows that the review of an import uses."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt
from PySide6.QtGui import QWheelEvent
from PySide6.QtWidgets import QWidget

from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    clear_layout,
    column,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.layout_containers import ScrollColumn

CHOOSER_WIDTH = 310

ROW_HEIGHT = 42


class ImportChooser(ComboField):
    """Choose a field or a meaning. The wheel scrolls the page, so that it never changes a choice by accident."""

    def __init__(self, name: str) -> None:
        super().__init__()
        self.setAccessibleName(name)
        self.setFixedWidth(theme.current().px(CHOOSER_WIDTH))
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)

    def key(self) -> str:
        return self.currentData() or ""

    def choose(self, key: str) -> None:
        self.setCurrentIndex(max(self.findData(key), 0))

    def wheelEvent(self, event: QWheelEvent) -> None:
        event.ignore()


class ImportRowList(ScrollColumn):
    """Show rows of equal height in a column that scrolls."""

    def __init__(self) -> None:
        rows = column(spacing=0)
        super().__init__(wrap_layout(column(rows, None, spacing=0)))
        self._rows = rows
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)

    def show_rows(self, rows: Sequence[QWidget]) -> None:
        clear_layout(self._rows)
        for widget in rows:
            widget.setFixedHeight(theme.current().px(ROW_HEIGHT))
            self._rows.addWidget(widget)
        show_added_widgets(self._rows)
