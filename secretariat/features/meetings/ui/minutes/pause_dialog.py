"""Add or correct a suspension of the meeting in its minutes."""

from __future__ import annotations

from functools import partial
from typing import Any

from secretariat.core.i18n import _
from secretariat.features.meetings.minutes.commands import (
    CorrectPause,
)
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.minutes_location import MinutesLocation


def open_pause_dialog(location: MinutesLocation, pause_id: int | None = None) -> FactDialog:
    """Open a dialog to add a forgotten suspension of the meeting, or to correct ``pause_id``."""
    minutes = location.context.opened.minutes
    existing = next((pause for pause in location.page.live_meeting.pauses if pause.id == pause_id), None)
    start = existing.from_at if existing else location.at
    end = existing.to_at if existing else None

    dialog = location.build_dialog(_("Suspension"), height=260)
    dialog.form.add_time("from_at", _("Suspended at"), span=6, required=True)
    dialog.form.add_time("to_at", _("Resumed at"), span=6, required=True)
    if existing is not None:
        location.watch(dialog, lambda page: [row for row in page.live_meeting.pauses if row.id == pause_id])
        dialog.add_secondary_action(_("Delete from the minutes"), partial(minutes.remove_pause, existing.id))

    def build_command(values: dict[str, Any]) -> CorrectPause:
        return CorrectPause(
            meeting_id=location.meeting_id,
            pause_id=pause_id,
            spot=None if existing else location.spot,
            from_at=location.to_instant(values["from_at"], start),
            to_at=location.to_instant(values["to_at"], end or start),
        )

    values = {"from_at": location.to_local_time(start), "to_at": location.to_local_time(end)}
    return dialog.open_with(location.build_draft_name("pause", pause_id), values, build_command, minutes.correct_pause)
