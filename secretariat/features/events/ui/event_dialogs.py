"""Open the dialogs of an event's day, which are imported on first use."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.core.roles import Permission
from secretariat.features.events.rows.events import EventDetail, EventRow
from secretariat.features.events.rules.events import (
    CALLED_OFF_STATES,
)
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs


def open_badges(parent: QWidget, context: UiContext, detail: EventDetail | None) -> None:
    """Open the dialog that prints or saves an event's badges."""
    from secretariat.features.events.ui.badge_print_dialog import BadgesDialog

    if detail is not None:
        BadgesDialog(parent, context, detail).begin()


def can_tick_attendance(context: UiContext, event: EventRow) -> bool:
    """Return whether attendance can be ticked: from the day of an event that was not called off."""
    return event.starts_on <= context.today() and event.state not in CALLED_OFF_STATES


@needs(Permission.SECRETARIAT)
def open_attendance(parent: QWidget, context: UiContext, detail: EventDetail | None) -> None:
    """Load the members, then open the dialog in which those who came to an event are ticked."""
    from secretariat.features.events.ui.attendance_dialog import EventAttendanceDialog

    if detail is not None:
        events = context.opened.events
        act(
            context,
            lambda _progress: events.attendance_list(detail.row.id),
            on_done=lambda people: EventAttendanceDialog(parent, context, detail, people).open(),
            owner=parent,
        )


def open_half_days(widget: QWidget, detail: EventDetail | None) -> None:
    """Open an event's half-day attendance dialog over the page that contains ``widget``."""
    from secretariat.features.events.ui.half_day_attendance_dialog import HalfDaysDialog

    page: QWidget | None = widget
    while page is not None and not isinstance(page, Page):
        page = page.parentWidget()
    if page is not None and detail is not None:
        HalfDaysDialog(page, detail.row.id).open()
