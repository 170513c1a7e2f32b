"""The ways to an event's badges, half-days and door on telephones; each is loaded when it is first asked for."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _
from secretariat.events.rows import EventSheet
from secretariat.events.rules import EventGroup, EventStatus
from secretariat.ui.context import UiContext
from secretariat.ui.events.phones_button import PhonesButton, can_open
from secretariat.ui.page import Page


def entries(page: QWidget, context: UiContext, sheet: EventSheet) -> Iterator[tuple[str, str, Callable[[], object]]]:
    """What the menu of an event offers of them: words, pictogram and call. The door may be tried before its day."""
    event, phones = sheet.row, page.findChild(PhonesButton)
    yield _("Badges…"), "card", lambda: open_badges(page, context, sheet)
    if event.group is EventGroup.TRAINING or event.starts_on != event.ends_on:
        yield _("Half-days and attendance…"), "grid", lambda: open_half_days(page, sheet)
    if phones is not None and can_open(context, event) and event.status is not EventStatus.HELD:
        yield _("Open the door to telephones…"), "phone", phones.open_door


def open_badges(over: QWidget, context: UiContext, sheet: EventSheet | None) -> None:
    """Show the badges of an event, to print or to keep."""
    from secretariat.ui.events.badges import BadgesDialog

    if sheet is not None:
        BadgesDialog(over, context, sheet).begin()


def open_half_days(within: QWidget, sheet: EventSheet | None) -> None:
    """Show the half-days of an event, over the page that a part stands in."""
    from secretariat.ui.events.half_days import HalfDaysDialog

    page: QWidget | None = within
    while page is not None and not isinstance(page, Page):
        page = page.parentWidget()
    if page is not None and sheet is not None:
        HalfDaysDialog(page, sheet.row.id).open()
