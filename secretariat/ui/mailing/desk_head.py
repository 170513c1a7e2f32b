"""The frame of the desk: the way back and what is written above, what leaves and the buttons below."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFrame

from secretariat.base.i18n import _
from secretariat.ui.draw import BarPart
from secretariat.ui.widgets.basics import KeyCap, Pill, boxed, button, column, line, row, set_shown, shortcut_hint
from secretariat.ui.widgets.charts import Legend
from secretariat.ui.widgets.elided import ElidedLabel

HEIGHT, FOOT_HEIGHT = 56, 63
_SIGNS = {"ok": "done", "warn": "act"}


class DeskHeader(QFrame):
    """56 pixels: back to the page one came from, to whom and about what one writes, and how that stands."""

    left = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self.back = button("", "quiet", icon="back", on=self.left.emit, tip=_("Back; what was changed here is kept"))
        self.back.setAccessibleName(_("Back"))
        self.title, self.subtitle = ElidedLabel("", "strong"), ElidedLabel("", "small")
        self.standing = Pill()
        mark = line(vertical=True)
        mark.setFixedHeight(24)
        said = column(None, self.title, self.subtitle, None, spacing=0)
        bar = boxed(row(self.back, mark, (said, 1), self.standing, spacing=12, margins=(12, 0, 16, 0)))
        bar.setFixedHeight(HEIGHT)
        self.setLayout(column(bar, line(), spacing=0))

    def show_texts(self, title: str, subtitle: str) -> None:
        """Say what is written, and about what."""
        self.title.setText(title)
        self.subtitle.setText(subtitle)
        set_shown(self.subtitle, bool(subtitle))

    def show_standing(self, words: str, tone: str) -> None:
        """Say how a sending would stand: in time, too late, how much is asked."""
        self.standing.set_state(words, tone or "neutral", _SIGNS.get(tone, ""))


class DeskFoot(QFrame):
    """What leaves by each way, a trial to oneself, and the one button that sends."""

    trial_asked = Signal()
    send_asked = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self.counts = Legend()
        self.trial = button(_("Send me a trial"), icon="mail", on=self.trial_asked.emit)
        self.trial.setToolTip(shortcut_hint(_("What is on the screen, to your own address"), "Ctrl+T"))
        self.send = button(_("Send"), "primary", icon="send", on=self.send_asked.emit)
        self.key = KeyCap("Ctrl+Return")
        bar = boxed(row((self.counts, 1), self.trial, self.send, self.key, margins=(16, 0, 16, 0)))
        bar.setFixedHeight(FOOT_HEIGHT)
        self.setLayout(column(line(), bar, spacing=0))

    def show_counts(self, parts: Sequence[BarPart], verb: str, hint: str = "") -> None:
        """Say what leaves, what the button does, and why it cannot."""
        self.counts.set_parts(parts)
        self.send.setText(verb)
        self.send.setEnabled(not hint)
        self.trial.setEnabled(not hint)
        self.send.setToolTip(hint)
