"""Build a line of a list of points, each with an icon."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout

from secretariat.ui.widgets.basic_controls import ThemedIcon, label, row


def build_icon_row(icon: str, token: str, text: str) -> QHBoxLayout:
    """Build a list row made of an icon followed by wrapped text."""
    return row((ThemedIcon(icon, token, 16), Qt.AlignmentFlag.AlignTop), (label(text, wrap=True), 1))
