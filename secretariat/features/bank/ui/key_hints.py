"""Show keyboard hints under a pane."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.ui.widgets.basic_controls import KeyCap, label, row, wrap_layout


def build_key_hints(*hints: tuple[str, str]) -> QWidget:
    """Build a row of keyboard hints from ``(key, description)`` pairs."""
    items: list[QWidget | int] = []
    for key, text in hints:
        items += (KeyCap(key), label(text, "small"), 6)
    return wrap_layout(row(*items, None, spacing=6))
