"""Provide the « Ouvrir la porte » button, which owns the mobile check-in windows."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.events.rows.events import EventRow
from secretariat.features.events.rules.events import EventState, EventStatus
from secretariat.features.events.ui.shared.checkin_tool import CheckInTool
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import button, row, set_shown

if TYPE_CHECKING:
    from secretariat.features.mobile_checkin.ui.qr_code_window import MobileCheckInWindow


def _can_start(context: UiContext, event: EventRow) -> bool:
    """Return whether an association is open and the event is neither cancelled nor postponed."""
    is_off = event.state in (EventState.CANCELLED, EventState.POSTPONED)
    return context.app is not None and not is_off


class MobileCheckInButton(CheckInTool):
    """Start mobile check-in; visible on the event's dates and while its window is open.

    Destroying the button stops all servers.
    """

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context = context
        self._event: EventRow | None = None
        self.windows: dict[int, MobileCheckInWindow] = {}
        self.button = button("", icon="phone", on=self.open_mobile_checkin, compact=True, needs=Permission.SECRETARIAT)
        self.button.setToolTip(_("Your team checks people in with phones on the same Wi-Fi"))
        self.setLayout(row(self.button))
        self.hide()
        self.destroyed.connect(partial(_close_all, self.windows))

    def set_event(self, event: EventRow) -> None:
        """Update the button's text and visibility for the displayed event."""
        self._event = event
        window = self.windows.get(event.id)
        self.button.setText(_("Check-in on phones is on") if window and window.server else _("Check in on phones"))
        is_today = event.starts_on <= self._context.today() <= event.ends_on
        set_shown(self, window is not None or (is_today and _can_start(self._context, event)))

    def list_menu_entries(self) -> list[tuple[str, str, Callable[[], object]]]:
        """Offer mobile check-in before the event's date too, so that it can be tried."""
        if self._event is None or self._event.status is EventStatus.HELD or not _can_start(self._context, self._event):
            return []
        return [(_("Check in on phones…"), "phone", self.open_mobile_checkin)]

    def open_mobile_checkin(self) -> None:
        """Start mobile check-in for the event, or raise its window if it is already open."""
        from secretariat.features.mobile_checkin.ui.qr_code_window import MobileCheckInWindow

        if self._event is None:
            return

        if self._event.id not in self.windows:
            window = MobileCheckInWindow(self._context, self._event, self.window())
            self.windows[self._event.id] = window
            window.closed.connect(self._forget)
            window.back_requested.connect(self._activate_main_window)
            window.changed.connect(self._refresh)
            window.scanned.connect(self._forward_scan)
        self.windows[self._event.id].bring_to_front()

    def close_keeping(self) -> None:
        """Stop all mobile check-in servers when the association is closed."""
        _close_all(self.windows)

    def _forget(self, event_id: int) -> None:
        self.windows.pop(event_id, None)
        self._refresh()

    def _refresh(self) -> None:
        if self._event is not None:
            self.set_event(self._event)

    def _forward_scan(self, event_id: int, code: str) -> None:
        if self._event is not None and self._event.id == event_id:
            self.scanned.emit(code)

    def _activate_main_window(self) -> None:
        self.window().raise_()
        self.window().activateWindow()
        self.returned.emit()


def _close_all(windows: dict[int, MobileCheckInWindow], *_gone: object) -> None:
    while windows:
        _event_id, window = windows.popitem()
        window.blockSignals(True)
        window.close()
