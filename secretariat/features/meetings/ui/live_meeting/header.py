"""Show the header bar of the live meeting window."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime

from PySide6.QtCore import QTimer, Signal
from PySide6.QtWidgets import QFrame, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_time, join_details
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.text.notice_periods import format_notice_warning
from secretariat.features.meetings.ui.live_meeting.meeting_state import LiveMeetingState
from secretariat.features.meetings.ui.meeting_labels import format_short_title
from secretariat.ui.widgets.basic_controls import (
    Pill,
    ThemedIcon,
    button,
    column,
    divider_line,
    icon_button,
    label,
    row,
    shortcut_hint,
)
from secretariat.ui.widgets.elided_label import ElidedLabel

HEIGHT = 56
TICK_MS = 5_000


class LiveMeetingHeader(QFrame):
    """Show the title, state and clock of the meeting, with its main buttons."""

    leave_requested = Signal()
    screen_requested = Signal()
    pause_requested = Signal()
    close_requested = Signal()
    agenda_requested = Signal()
    officers_requested = Signal()

    _is_narrow = False

    def __init__(self, association: str, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "surface")
        self._association = association
        self._live: LiveMeetingState | None = None

        self.leave = button(
            _("Leave the live meeting screen"), "quiet", icon="back", on=self.leave_requested.emit, tip=_("Escape")
        )
        self.title = ElidedLabel("", "strong")
        self.venue = ElidedLabel("", "small")
        self.notice_warning = ElidedLabel("", "small")
        self.notice_warning.setProperty("tone", "warn")
        self.pill = Pill()
        self.clock = label("", "sub")

        self.agenda = icon_button("list", _("Agenda"), on=self.agenda_requested.emit, kind="secondary", key="F4")
        self.projector_button = button(_("Projector view"), icon="video", on=self.screen_requested.emit)
        self.pause = button(_("Suspend"), icon="pause", on=self.pause_requested.emit)
        self.end = button(_("Close the meeting"), icon="check", on=self.close_requested.emit)
        self.end.setToolTip(shortcut_hint(_("Close the meeting"), "F9"))
        self.officers = icon_button("people", _("Officers of the meeting"), on=self.officers_requested.emit)

        separator = divider_line(vertical=True)
        separator.setFixedHeight(24)
        bar = row(
            self.leave,
            separator,
            (column(self.title, self.venue, self.notice_warning, spacing=0), 1),
            self.pill,
            ThemedIcon("clock", "text2", 16),
            self.clock,
            self.officers,
            self.agenda,
            self.projector_button,
            self.pause,
            self.end,
            spacing=10,
            margins=(12, 0, 16, 0),
        )
        holder = QWidget()
        holder.setFixedHeight(HEIGHT)
        holder.setLayout(bar)
        self.setLayout(column(holder, divider_line(), spacing=0))

        self._tick = QTimer(self)
        self._tick.setInterval(TICK_MS)
        self._tick.timeout.connect(self._on_tick)
        self._now: Callable[[], datetime] | None = None

    def show_live(self, live: LiveMeetingState, now: datetime) -> None:
        """Show the title, venue and state of the meeting, and start the clock."""
        self._live = live
        detail = live.detail
        venue = ", ".join(part for part in (detail.meeting.room, detail.meeting.city) if part)
        if detail.meeting.video_link:
            venue = _("{place} and video", place=venue) if venue else _("By video link")
        self.venue.setText(join_details(self._association, venue))
        self.notice_warning.setText(format_notice_warning(detail.meeting))

        if detail.closed_at is not None:
            if detail.meeting.state is MeetingState.QUORUM_FAILED:
                text = _("Closed without a quorum at {time}")
            else:
                text = _("Closed at {time}")
            self.pill.set_state(text.format(time=live.format_time(detail.closed_at)), "neutral", "done")
        elif live.is_paused:
            since = next(pause.from_at for pause in detail.pauses if pause.to_at is None)
            self.pill.set_state(_("Suspended since {time}", time=live.format_time(since)), "warn", "part")
        elif detail.opened_at is not None:
            self.pill.set_state(_("Meeting opened at {time}", time=live.format_time(detail.opened_at)), "ok", "done")
        else:
            self.pill.set_state(_("Check-in"), "info", "part")

        for control in (self.pause, self.end, self.officers):
            control.setVisible(live.is_open)
        self._update_layout()
        self.set_time(now)
        self._tick.start()

    def set_association(self, name: str) -> None:
        """Set the association name shown below the title."""
        self._association = name

    def set_time(self, now: datetime) -> None:
        """Show a time on the clock, in the meeting's time zone."""
        if self._live is not None:
            self.clock.setText(format_time(now.astimezone(self._live.zone).time()))

    def set_clock(self, now: Callable[[], datetime]) -> None:
        """Set the function that provides the current time."""
        self._now = now

    def _on_tick(self) -> None:
        if self._now is not None:
            self.set_time(self._now())

    def set_narrow(self, is_narrow: bool) -> None:
        """Shorten the title and hide the button labels on a narrow window."""
        self._is_narrow = is_narrow
        self._update_layout()

    def _update_layout(self) -> None:
        if self._live is not None:
            meeting = self._live.detail.meeting
            self.title.setText(format_short_title(meeting) if self._is_narrow else meeting.title)

        self.agenda.setVisible(self._is_narrow)
        self.leave.setText("" if self._is_narrow else _("Leave the live meeting screen"))
        self.leave.setAccessibleName(_("Leave the live meeting screen"))
        self.projector_button.setText("" if self._is_narrow else _("Projector view"))
        self.projector_button.setAccessibleName(_("Projector view"))
        self.projector_button.setToolTip(_("Projector view"))

        has_warning = bool(self.notice_warning.whole_text())
        self.notice_warning.setVisible(has_warning)
        self.venue.setVisible(not self._is_narrow and not has_warning)

        pause_text = _("Resume") if self._live is not None and self._live.is_paused else _("Suspend")
        self.pause.setText("" if self._is_narrow else pause_text)
        self.pause.setAccessibleName(pause_text)
        self.pause.setToolTip(shortcut_hint(pause_text, "F8"))
