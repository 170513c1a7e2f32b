"""Provide the frame of a meeting's full-page sub-views: back button, title and actions."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import column, divider_line, icon_button, row
from secretariat.ui.widgets.layout_containers import PageHeader, Panel


class MeetingSubview(Page):
    """Frame a page, or a sub-view of a meeting once ``back`` is shown. Subclasses fill ``body``.

    ``left`` fires when the user goes back.
    """

    left = Signal()

    def __init__(self, title: str, *actions: QWidget, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.back = icon_button("back", _("Back to the meeting"), on=self.left.emit, key="Esc")
        self.back.hide()
        self.header = PageHeader(title, "", *actions)
        self.header.subtitle.setWordWrap(True)
        head = Panel("surface", margins=(24, 10, 24, 10), spacing=8)
        head.add(row((self.back, Qt.AlignmentFlag.AlignTop), (self.header, 1)))
        self.head = head
        self.body = column(spacing=12, margins=(24, 12, 24, 12))
        self.setLayout(column(head, divider_line(), (self.body, 1), spacing=0))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Leave the sub-view on Escape."""
        if event.key() == Qt.Key.Key_Escape and not self.back.isHidden():
            self.left.emit()
        else:
            super().keyPressEvent(event)
