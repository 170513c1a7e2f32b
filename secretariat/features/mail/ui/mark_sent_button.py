"""Provide the button that marks letters or drafts as sent."""

from __future__ import annotations

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.ui.design_tokens import ButtonKind
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    button,
    icon_button,
    row,
)


class MarkSentButton(QWidget):
    """Mark all messages as sent today; the arrow's menu offers another date or a selection."""

    all_requested = Signal()
    some_requested = Signal()

    def __init__(self, text: str, kind: ButtonKind = "link", parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.all = button(text, kind, on=self.all_requested.emit, compact=True)
        self.more = icon_button("down", _("Choose the date or the messages sent"), on=self._open_menu, compact=True)
        self.setLayout(row(self.all, self.more, spacing=0))

    @needs(Permission.COMMON)
    def _open_menu(self) -> None:
        menu = PlainMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.addAction(_("Choose the date or the messages sent…"), self.some_requested.emit)
        menu.popup(self.more.mapToGlobal(QPoint(0, self.more.height() + 4)))
