"""Show the end of a live meeting."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.ui.live_meeting import captions
from secretariat.features.meetings.ui.live_meeting.meeting_state import LiveMeetingState
from secretariat.ui.widgets.basic_controls import (
    button,
    label,
    row,
)
from secretariat.ui.widgets.layout_containers import CardPanel


class MeetingClosedCard(CardPanel):
    """Show how the meeting ended, with a button to the minutes or the second convocation."""

    minutes_requested = Signal()
    second_meeting_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(24, 20, 24, 20), spacing=12, parent=parent)
        self._has_quorum_failed = False
        self.title = label("", "title", wrap=True)
        self.text = label("", "muted", wrap=True)
        self.minutes = button(_("Open the minutes"), "primary", large=True, icon="file", on=self.minutes_requested.emit)
        self.second = button(
            _("Prepare the second convocation"),
            "primary",
            large=True,
            icon="send",
            on=self.second_meeting_requested.emit,
        )
        self.add(self.title, self.text, row(self.minutes, self.second, None))

    def take_focus(self) -> None:
        """Focus the button for the minutes or the second convocation."""
        target = self.second if self._has_quorum_failed else self.minutes
        target.setFocus()

    def act(self) -> None:
        """Handle Enter: go to the minutes, or to the second convocation."""
        if self._has_quorum_failed:
            self.second_meeting_requested.emit()
        else:
            self.minutes_requested.emit()

    def show_live(self, live: LiveMeetingState) -> None:
        """Show when the meeting was closed and whether its quorum failed."""
        detail = live.detail
        assert detail.closed_at is not None
        has_failed = detail.meeting.state is MeetingState.QUORUM_FAILED
        self._has_quorum_failed = has_failed

        closed_time = live.format_time(detail.closed_at)
        if has_failed:
            figures = captions.format_quorum_progress(live.snapshot.quorum)
            self.title.setText(_("The quorum was not reached at {time}", time=closed_time))
            self.text.setText(_("{figures} Convene a second meeting with the same agenda.", figures=figures))
        else:
            self.title.setText(_("The meeting was closed at {time}", time=closed_time))
            self.text.setText(_("The minutes include the arrivals, departures, votes and your notes."))

        self.minutes.setVisible(not has_failed)
        self.second.setVisible(has_failed)
