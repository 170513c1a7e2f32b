"""Provide the frame of a meeting's full-page sub-views: back button, title and actions."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import column, icon_button
from secretariat.ui.widgets.page_header import PageHeader


class MeetingSubview(Page):
    """Frame a page, or a sub-view of a meeting once ``back`` is shown. Subclasses fill ``body``.

    The last of ``actions`` is the main one. ``left`` fires when the user goes back.
    """

    left = Signal()
    has_export = False

    def __init__(self, title: str, *actions: QWidget, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.back = icon_button("back", _("Back to the meeting"), on=self.left.emit, key="Esc")
        self.back.hide()
        self.header = PageHeader(title, export=self.export_rows if self.has_export else None, back=self.back)
        self.header.add_actions(*actions[:-1])
        self.header.add_main_action(*actions[-1:])
        self.body = column(spacing=12, margins=(16, 12, 16, 12))
        self.setLayout(column(self.header, (self.body, 1), spacing=0))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Leave the sub-view on Escape."""
        if event.key() == Qt.Key.Key_Escape and not self.back.isHidden():
            self.left.emit()
        else:
            super().keyPressEvent(event)
