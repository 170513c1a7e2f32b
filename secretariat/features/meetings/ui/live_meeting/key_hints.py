"""Show the keyboard hints of the live meeting window."""

from __future__ import annotations

from PySide6.QtCore import QSize
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import pgettext
from secretariat.features.meetings.rules.vote_enums import VotingMethod
from secretariat.features.meetings.ui.live_meeting.agenda_points import AgendaPoint
from secretariat.features.meetings.ui.live_meeting.meeting_state import LiveMeetingState
from secretariat.ui.widgets.basic_controls import KeyCap, clear_layout, label, row, wrap_layout

GAP = 12


class KeyHintsStrip(QWidget):
    """Show the available keyboard shortcuts below the centre pane."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("is_needed", True)
        self._row = row(spacing=GAP)
        self._row.setContentsMargins(0, 0, 0, 0)
        self._pairs: list[QWidget] = []
        self.setLayout(self._row)

    def show_keys(self, keys: tuple[tuple[str, str], ...]) -> None:
        """Show as many ``(key, description)`` hints as fit."""
        clear_layout(self._row)
        self._pairs = []
        for key, text in keys:
            pair = wrap_layout(row(KeyCap(key), label(text, "small"), spacing=5))
            self._row.addWidget(pair)
            self._pairs.append(pair)
        self._row.addStretch(1)
        self._hide_overflow()

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Hide the hints that no longer fit."""
        super().resizeEvent(event)
        self._hide_overflow()

    def _hide_overflow(self) -> None:
        remaining_width = self.width()
        for pair in self._pairs:
            remaining_width -= pair.sizeHint().width() + GAP
            pair.setVisible(remaining_width >= 0)

    def minimumSizeHint(self) -> QSize:
        """Let the strip shrink to 80 pixels wide, whatever hints it holds."""
        hint = super().minimumSizeHint()
        hint.setWidth(80)
        return hint


def list_key_hints(live: LiveMeetingState, point: AgendaPoint | None) -> tuple[tuple[str, str], ...]:
    """Return the ``(key, description)`` shortcuts available for the current point."""
    if live.detail.closed_at is not None:
        return ()

    enter = pgettext("key", "Enter")
    check_in_hints = (("F2", pgettext("key", "arrival")), ("F3", pgettext("key", "departure")))
    if not live.is_open:
        return (*check_in_hints, (enter, pgettext("key", "open")))

    common = (*check_in_hints, ("Ctrl+N", pgettext("key", "note")), ("Ctrl+Z", pgettext("key", "undo")))
    if point is None:
        return (("F9", pgettext("key", "close")), *common)

    method = ("M", pgettext("key", "voting method"))
    number = ("0 – 9", pgettext("key", "number"))
    remainder = ("R", pgettext("key", "remaining votes"))
    next_point = (enter, pgettext("key", "next"))
    if point.is_done or point.is_discussion:
        return (next_point, *common)

    if point.resolution is None:
        if not point.is_running:
            return (next_point, method, *common)
        if point.election is not None and point.election.voting_method is VotingMethod.EACH:
            return (("Tab", pgettext("key", "next box")), number, remainder, *common)
        return (next_point, *common)

    counts = (
        ("P", pgettext("key", "for")),
        ("C", pgettext("key", "against")),
        ("A", pgettext("key", "abstention")),
    )
    counting = (*counts, number, remainder, *common)
    if point.is_running:
        return counting
    if point.slate is not None:
        return (method, *counting)
    return (("T", pgettext("key", "amend")), *counting)
