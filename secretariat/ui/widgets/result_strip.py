"""Show a result or a warning as a strip inside a screen."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFrame, QHBoxLayout, QWidget

from secretariat.core.tones import Tone
from secretariat.ui import indicator_painting
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    column,
    label,
    row,
    set_shown,
)

_SIGNS = {"ok": "checkcircle", "warn": "alert", "bad": "errorc", "info": "info", "neutral": "info"}


class ResultStrip(QFrame):
    """Show an inline message with an icon and a detail line."""

    def __init__(self, tone: Tone = "info", text: str = "", detail: str = "", parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._sign = ThemedIcon("info", "info", 18)
        self.text = label("", "strong", wrap=True)
        self.detail = label("", "small", wrap=True)
        self.setLayout(
            row(
                (self._sign, Qt.AlignmentFlag.AlignVCenter),
                (column(self.text, self.detail, spacing=1), 1),
                spacing=12,
                margins=(14, 8, 10, 8),
            )
        )
        self.set_result(tone, text, detail)

    def set_result(self, tone: Tone, text: str, detail: str = "") -> None:
        """Set the strip's tone, message and detail. An empty message hides the strip."""
        set_prop(self, strip=tone)
        self._sign.set_picture(_SIGNS.get(tone, "info"), indicator_painting.get_tone_text_token(tone))
        self.text.setText(text)
        set_prop(self.text, tone=tone)
        self.detail.setText(detail)
        self.detail.setVisible(bool(detail))
        set_shown(self, bool(text))

    def add_action(self, widget: QWidget) -> None:
        """Put a link or a button at the right."""
        layout = self.layout()
        assert isinstance(layout, QHBoxLayout)
        layout.addWidget(widget)
