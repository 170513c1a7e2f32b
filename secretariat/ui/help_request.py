"""Let any widget open the user guide, without importing the main window."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget


def request_help(widget: QWidget, page: str = "") -> None:
    """Open ``page``, else the ``help_page`` of the nearest widget that has one, else that of the current screen."""
    ancestor: QWidget | None = widget
    while ancestor is not None:
        page = page or getattr(ancestor, "help_page", "")
        if (open_help := getattr(ancestor, "open_help", None)) is not None:
            open_help(page)
            return
        ancestor = ancestor.parentWidget()
