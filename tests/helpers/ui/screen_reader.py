"""Record what a screen reader is asked to say."""

from __future__ import annotations

import pytest
from PySide6.QtGui import QAccessible, QAccessibleAnnouncementEvent, QAccessibleEvent


def listen(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Act as a running screen reader, and return the list that receives the announcements."""
    heard: list[str] = []

    def receive(event: QAccessibleEvent) -> None:
        if isinstance(event, QAccessibleAnnouncementEvent):
            assert event.accessibleInterface() is not None
            heard.append(event.message())

    monkeypatch.setattr(QAccessible, "isActive", lambda: True)
    monkeypatch.setattr(QAccessible, "updateAccessibility", receive)
    return heard
