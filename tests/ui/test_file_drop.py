"""Test the overlay that covers a record while files are dragged over it."""

from __future__ import annotations

from typing import Any

from PySide6.QtWidgets import QWidget

from secretariat.ui import theme
from secretariat.ui.widgets.file_drop import FileDropOverlay


def test_painting_the_overlay_leaves_the_colour_of_the_theme_unchanged(qtbot: Any) -> None:
    target = QWidget()
    qtbot.addWidget(target)
    overlay = FileDropOverlay(target, lambda: "Roy", lambda _paths: None)
    before = theme.current().color("accent_soft").rgba()

    overlay.grab()

    assert theme.current().color("accent_soft").rgba() == before
