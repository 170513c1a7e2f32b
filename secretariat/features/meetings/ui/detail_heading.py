"""Show the title of a meeting above its overview."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.ui.widgets.basic_controls import column, row
from secretariat.ui.widgets.elided_label import ElidedLabel


class DetailHeading(QWidget):
    """A title of any length with its status badge, a subtitle below and action buttons on the right."""

    def __init__(self, *actions: QWidget, pill: QWidget) -> None:
        super().__init__()
        self.title = ElidedLabel("", "title")
        self.subtitle = ElidedLabel("", "small")
        title_row = row(self.title, pill, None, spacing=10)
        self.setLayout(row((column(title_row, self.subtitle, spacing=2), 1), *actions))

    def set_texts(self, title: str, subtitle: str) -> None:
        self.title.setText(title)
        self.subtitle.setText(subtitle)
