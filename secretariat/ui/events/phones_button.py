"""« Ouvrir la porte »: the button of the panel, which keeps the windows of the doors that are open."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _
from secretariat.events.rows import EventRow
from secretariat.events.rules import EventState
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basics import button, row, set_shown

if TYPE_CHECKING:
    from secretariat.ui.events.phones import PhonesWindow


def can_open(context: UiContext, event: EventRow) -> bool:
    """Whether people may be checked in at an event, in the file that is open."""
    is_off = event.state in (EventState.CANCELLED, EventState.POSTPONED)
    return context.app is not None and not context.app.store.is_read_only and not is_off


class PhonesButton(QWidget):
    """Stands at the door on the days of its event, and as long as that door is open; no door outlives it.

    ``returned`` when the window of a door is left for the list; ``scanned`` gives a code that was scanned over it.
    """

    returned = Signal()
    scanned = Signal(str)

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context = context
        self._event: EventRow | None = None
        self.windows: dict[int, PhonesWindow] = {}
        self.button = button("", icon="phone", on=self.open_door, compact=True)
        self.button.setToolTip(_("Colleagues check people in on their telephones, on the same Wi-Fi"))
        self.setLayout(row(self.button))
        self.hide()
        self.destroyed.connect(partial(_close_all, self.windows))

    def set_event(self, event: EventRow) -> None:
        """Follow the event that the panel shows."""
        self._event = event
        window = self.windows.get(event.id)
        self.button.setText(_("The door is open") if window and window.door else _("Open the door"))
        is_today = event.starts_on <= self._context.today() <= event.ends_on
        set_shown(self, window is not None or (is_today and can_open(self._context, event)))

    def open_door(self) -> None:
        """Open the door of the event to telephones, or show the code of the one that is open."""
        from secretariat.ui.events.phones import PhonesWindow

        if self._event is None:
            return
        if self._event.id not in self.windows:
            made = self.windows[self._event.id] = PhonesWindow(self._context, self._event, self.window())
            made.closed.connect(self._forget)
            made.left.connect(self._come_back)
            made.changed.connect(self._follow)
            made.scanned.connect(self._hand_on)
        self.windows[self._event.id].come_forward()

    def close_keeping(self) -> None:
        """The association is left: nothing listens for it any more."""
        _close_all(self.windows)

    def _forget(self, event_id: int) -> None:
        self.windows.pop(event_id, None)
        self._follow()

    def _follow(self) -> None:
        if self._event is not None:
            self.set_event(self._event)

    def _hand_on(self, event_id: int, code: str) -> None:
        if self._event is not None and self._event.id == event_id:
            self.scanned.emit(code)

    def _come_back(self) -> None:
        self.window().raise_()
        self.window().activateWindow()
        self.returned.emit()


def _close_all(windows: dict[int, PhonesWindow], *_gone: object) -> None:
    while windows:
        _event_id, window = windows.popitem()
        window.blockSignals(True)
        window.close()
