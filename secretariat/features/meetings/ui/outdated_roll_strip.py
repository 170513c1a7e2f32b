"""Say that the records no longer match a frozen roll, and offer to update it."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.meetings.rules.electoral_roll import RollDifference
from secretariat.features.meetings.ui.attendance_table import is_tick_change
from secretariat.features.meetings.ui.meeting_labels import format_truncated_names
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.result_strip import ResultStrip


class OutdatedRollStrip(ResultStrip):
    """Name the members whose line would change. The strip reloads while ``view`` is shown."""

    def __init__(self, context: UiContext, view: QWidget) -> None:
        super().__init__("info", "")
        self._context = context
        self._meeting_id = 0
        self._live = LiveQuery(view, context)
        self._live.is_already_shown = is_tick_change  # Drawing up the roll again would hold up the queue at the door.
        self.update_button = button(_("Update the roll"), compact=True, on=self._update_roll)
        self.add_action(self.update_button)

    def open_meeting(self, meeting_id: int) -> None:
        self._meeting_id = meeting_id
        self._live.set_query(lambda app: app.meetings.roll_differences(meeting_id), self._show_differences)

    @property
    def is_roll_current(self) -> bool:
        """Return whether the frozen roll is known to agree with the records."""
        return self.isHidden() and not self._live.is_loading

    def _show_differences(self, differences: Sequence[RollDifference]) -> None:
        if not differences:
            self.set_result("info", "")
            return
        names = format_truncated_names([difference.name for difference in differences])
        self.set_result("info", _("Records have changed since this list was drawn up."), names)

    @needs(Permission.SECRETARIAT)
    def _update_roll(self) -> None:
        meeting_id = self._meeting_id
        service = self._context.opened.meetings
        act(self._context, lambda _progress: service.update_roll(meeting_id), owner=self)
