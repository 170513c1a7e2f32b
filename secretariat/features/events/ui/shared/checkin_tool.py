"""Define the base class of the widgets that other features add to the check-in panel."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.features.events.rows.events import EventRow


class CheckInTool(QWidget):
    """Offer another way to check people in.

    ``returned`` gives the focus back to the check-in field, and ``scanned`` passes it a code.
    """

    returned = Signal()
    scanned = Signal(str)

    def set_event(self, event: EventRow) -> None:
        """Show or hide the tool for the displayed event."""
        raise NotImplementedError

    def list_menu_entries(self) -> list[tuple[str, str, Callable[[], object]]]:
        """List the (text, icon name, callback) entries to add to the displayed event's menu."""
        return []
