"""Show what optional features notice about a meeting's voters or candidates."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.db.change_feed import Changes
from secretariat.features.meetings.ui.attendance_table import is_tick_change
from secretariat.features.meetings.ui.shared.hookspecs import MEETING_ALERTS
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.result_strip import ResultStrip

_PAUSE_MS = 3_000


class MeetingAlertStrip(ResultStrip):
    """Show the alerts of ``MEETING_ALERTS``, and stay hidden without any.

    ``view`` is the screen that holds the strip. The alerts have their own query, so that they never delay it.
    """

    def __init__(self, context: UiContext, view: QWidget) -> None:
        super().__init__("warn", parent=view)
        self._context = context
        self._query = LiveQuery(view, context, lane="background")
        self._query.is_already_shown = self._postpone_tick
        self._pause = make_debounce_timer(self, _PAUSE_MS, self._query.refresh)
        self._watched: tuple[int, Sequence[int | None] | None] | None = None

    def watch(self, meeting_id: int, candidate_ids: Sequence[int | None] | None = None) -> None:
        """Follow a meeting, or only the candidates that are being typed for it."""
        loaders = MEETING_ALERTS.enabled(self._context.features)
        if not loaders or self._watched == (meeting_id, candidate_ids):
            return
        if self._watched is not None and self._watched[0] != meeting_id:
            self._show_alerts([])
        self._watched = (meeting_id, candidate_ids)

        def load(app: Application) -> list[str]:
            return [alert for load_alerts in loaders for alert in load_alerts(app, meeting_id, candidate_ids)]

        self._query.set_query(load, self._show_alerts)

    def _postpone_tick(self, changes: Changes) -> bool:
        """Wait for a pause in the arrivals, since the alerts read every record. Return whether this is a tick."""
        if is_tick_change(changes):
            self._pause.start()
        return is_tick_change(changes)

    def _show_alerts(self, alerts: list[str]) -> None:
        self.set_result("warn", "\n".join(alerts))
