"""Open an event's badges, half-days and mobile check-in, importing each dialog on first use."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.features.events.rows import EventDetail
from secretariat.features.events.rules import EventGroup, EventStatus
from secretariat.features.mobile_checkin.ui.start_button import MobileCheckInButton, can_start_mobile_checkin
from secretariat.ui.context import UiContext
from secretariat.ui.page_base import Page


def iter_attendance_actions(
    page: QWidget, context: UiContext, detail: EventDetail
) -> Iterator[tuple[str, str, Callable[[], object]]]:
    """Yield (text, icon name, callback) menu entries for badges, half-days and mobile check-in.

    Mobile check-in can be tried before the event's date.
    """
    event, phones = detail.row, page.findChild(MobileCheckInButton)
    yield _("Badges…"), "card", lambda: open_badges(page, context, detail)
    if event.group is EventGroup.TRAINING or event.starts_on != event.ends_on:
        yield _("Half-days and attendance…"), "grid", lambda: open_half_days(page, detail)
    if phones is not None and can_start_mobile_checkin(context, event) and event.status is not EventStatus.HELD:
        yield _("Open the door to telephones…"), "phone", phones.open_mobile_checkin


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
