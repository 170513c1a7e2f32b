"""Provide the composer's header (back button, title) and footer (counts, send buttons)."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFrame

from secretariat.core.i18n import _
from secretariat.ui.badge_and_gauge_painting import BarPart
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    Pill,
    button,
    column,
    divider_line,
    row,
    set_shown,
    shortcut_hint,
    wrap_layout,
)
from secretariat.ui.widgets.charts import Legend
from secretariat.ui.widgets.elided_label import ElidedLabel

HEIGHT, FOOT_HEIGHT = 56, 63
_SIGNS = {"ok": "done", "warn": "act"}


class ComposerHeader(QFrame):
    """Show the back button, the title and the status of the mailing being composed."""

    back_requested = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self.back = button(
            "", "quiet", icon="back", on=self.back_requested.emit, tip=_("Back; what was changed here is kept")
        )
        self.back.setAccessibleName(_("Back"))
        self.title, self.subtitle = ElidedLabel("", "strong"), ElidedLabel("", "small")
        self.status = Pill()
        separator = divider_line(vertical=True)
        separator.setFixedHeight(24)
        titles = column(None, self.title, self.subtitle, None, spacing=0)
        bar = wrap_layout(row(self.back, separator, (titles, 1), self.status, spacing=12, margins=(12, 0, 16, 0)))
        bar.setFixedHeight(HEIGHT)
        self.setLayout(column(bar, divider_line(), spacing=0))

    def show_texts(self, title: str, subtitle: str) -> None:
        """Set the header's title and subtitle; an empty subtitle is hidden."""
        self.title.setText(title)
        self.subtitle.setText(subtitle)
        set_shown(self.subtitle, bool(subtitle))

    def show_status(self, text: str, tone: str) -> None:
        """Show the mailing's status in a pill, such as a missed deadline or the amount requested."""
        self.status.set_state(text, tone or "neutral", _SIGNS.get(tone, ""))


class ComposerFooter(QFrame):
    """Show the message counts by channel, the test e-mail button and the send button."""

    test_requested = Signal()
    send_requested = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self.counts = Legend()
        self.test_button = button(_("Send me a trial"), icon="mail", on=self.test_requested.emit)
        self.test_button.setToolTip(shortcut_hint(_("What is on the screen, to your own address"), "Ctrl+T"))
        self.send = button(_("Send"), "primary", icon="send", on=self.send_requested.emit)
        self.key = KeyCap("Ctrl+Return")
        bar = wrap_layout(row((self.counts, 1), self.test_button, self.send, self.key, margins=(16, 0, 16, 0)))
        bar.setFixedHeight(FOOT_HEIGHT)
        self.setLayout(column(divider_line(), bar, spacing=0))

    def show_counts(self, parts: Sequence[BarPart], verb: str, hint: str = "") -> None:
        """Show the counts and label the send button with ``verb``; a ``hint`` disables sending and explains why."""
        self.counts.set_parts(parts)
        self.send.setText(verb)
        self.send.setEnabled(not hint)
        self.test_button.setEnabled(not hint)
        self.send.setToolTip(hint)
