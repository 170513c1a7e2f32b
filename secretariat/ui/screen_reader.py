"""Tell screen readers what appears away from the keyboard focus."""

from __future__ import annotations

from PySide6.QtGui import QAccessible, QAccessibleAnnouncementEvent
from PySide6.QtWidgets import QWidget


def announce(widget: QWidget, *sentences: str) -> None:
    """Have a running screen reader say the sentences that are not empty."""
    if QAccessible.isActive() and (text := ". ".join(filter(None, sentences))):
        QAccessible.updateAccessibility(QAccessibleAnnouncementEvent(widget, text))
