"""Show the composer's header."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFrame

from secretariat.core.i18n import _
from secretariat.core.tones import OptionalTone
from secretariat.ui.widgets.basic_controls import (
    Pill,
    button,
    column,
    divider_line,
    row,
    set_shown,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel

_HEADER_HEIGHT = 56
_STATUS_SIGNS = {"ok": "done", "warn": "act"}


class ComposerHeader(QFrame):
    """Show the back button, the title and the status of the mailing being composed."""

    back_requested = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self.back = button("", "quiet", icon="back", on=self.back_requested.emit, tip=_("Back (your changes are kept)"))
        self.back.setAccessibleName(_("Back"))
        self.title = ElidedLabel("", "strong")
        self.subtitle = ElidedLabel("", "small")
        self.status = Pill()
        self.add_recipient = button(_("Add a recipient"), "link", icon="plus")
        self.add_recipient.hide()

        separator = divider_line(vertical=True)
        separator.setFixedHeight(24)
        titles = column(None, self.title, self.subtitle, None, spacing=0)
        parts = (self.back, separator, (titles, 1), self.add_recipient, self.status)
        bar = wrap_layout(row(*parts, spacing=12, margins=(12, 0, 16, 0)))
        bar.setFixedHeight(_HEADER_HEIGHT)
        self.setLayout(column(bar, divider_line(), spacing=0))

    def show_texts(self, title: str, subtitle: str) -> None:
        """Set the header's title and subtitle; an empty subtitle is hidden."""
        self.title.setText(title)
        self.subtitle.setText(subtitle)
        set_shown(self.subtitle, bool(subtitle))

    def show_status(self, text: str, tone: OptionalTone) -> None:
        """Show the mailing's status in a pill, such as a missed deadline or the amount requested."""
        self.status.set_state(text, tone or "neutral", _STATUS_SIGNS.get(tone, ""))
