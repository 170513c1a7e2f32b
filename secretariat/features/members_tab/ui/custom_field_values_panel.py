"""Show a member's custom fields in the inspector."""

from __future__ import annotations

from collections.abc import Mapping

from PySide6.QtWidgets import QGridLayout, QWidget

from secretariat.core.i18n import _
from secretariat.ui.widgets.basic_controls import (
    clear_layout,
    label,
    set_layout_spacing,
    show_added_widgets,
)
from secretariat.ui.widgets.elided_label import ElidedLabel

_MAX_TITLE_WIDTH = 132


class CustomFieldValuesPanel(QWidget):
    """Show field titles and values in two columns."""

    def __init__(self) -> None:
        super().__init__()
        self._grid = QGridLayout(self)
        set_layout_spacing(self._grid, spacing=4)
        self._grid.setHorizontalSpacing(12)
        self._grid.setColumnStretch(1, 1)
        self._values: Mapping[str, str] | None = None

    def set_values(self, values: Mapping[str, str]) -> None:
        """Show the values by field title, or a placeholder if there are none."""
        if values == self._values:
            return

        self._values = values
        clear_layout(self._grid)
        for index, (title, text) in enumerate(values.items()):
            title_label = ElidedLabel(title, "small")
            title_label.setFixedWidth(min(_MAX_TITLE_WIDTH, title_label.sizeHint().width() + 4))
            self._grid.addWidget(title_label, index, 0)
            self._grid.addWidget(ElidedLabel(text), index, 1)
        if not values:
            self._grid.addWidget(label(_("No field is filled in."), "small"), 0, 0, 1, 2)
        show_added_widgets(self._grid)
