"""Open an event's badges and half-days, importing each dialog on first use."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.features.events.rows import EventDetail
from secretariat.ui.context import UiContext
from secretariat.ui.page_base import Page


def open_badges(parent: QWidget, context: UiContext, detail: EventDetail | None) -> None:
    """Open the dialog that prints or saves an event's badges."""
    from secretariat.features.events.ui.badge_print_dialog import BadgesDialog

    if detail is not None:
        BadgesDialog(parent, context, detail).begin()


def open_half_days(widget: QWidget, detail: EventDetail | None) -> None:
    """Open an event's half-day attendance dialog over the page that contains ``widget``."""
    from secretariat.features.events.ui.half_day_attendance_dialog import HalfDaysDialog

    page: QWidget | None = widget
    while page is not None and not isinstance(page, Page):
        page = page.parentWidget()
    if page is not None and detail is not None:
        HalfDaysDialog(page, detail.row.id).open()
