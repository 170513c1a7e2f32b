"""Provide what the panes of the bank screen share for the keyboard."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QWidget

from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    label,
    row,
    wrap_layout,
)

ENTER_KEYS = (Qt.Key.Key_Return, Qt.Key.Key_Enter)


def build_key_hints(*hints: tuple[str, str]) -> QWidget:
    """Build a row of keyboard hints from ``(key, description)`` pairs."""
    items: list[QWidget | int] = []
    for key, text in hints:
        items += (KeyCap(key), label(text, "small"), 6)
    return wrap_layout(row(*items, None, spacing=6))
