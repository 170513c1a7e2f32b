"""Tell the user that a colleague has stopped sharing the association, until she dismisses it."""

from __future__ import annotations

from typing import Any

from secretariat.core.i18n import _
from secretariat.db.sharing.departure_notes import DepartureNote
from secretariat.db.sharing.shared_folder import SharedFolder
from secretariat.ui.actions import act
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.result_strip import ResultStrip


class DepartureBanner(ResultStrip):
    """A banner that names those who now work without the shared folder; hidden while there is nobody."""

    def __init__(self, window: Any, shared: SharedFolder) -> None:
        super().__init__("warn")
        self._context = window.context
        self._shared = shared
        self._notes: list[DepartureNote] = []
        self.dismiss_button = button(_("Do not show again"), "secondary", compact=True, on=self._dismiss_notes)
        self.add_action(self.dismiss_button)
        window.show_banner(self)

    def refresh(self) -> None:
        """Show the notes that the folder had when it was last read."""
        self._notes = self._shared.departures
        headline = " ".join(note.headline for note in self._notes)
        self.set_result("warn", headline, self._notes[0].advice if self._notes else "")

    def _dismiss_notes(self) -> None:
        notes = self._notes
        act(
            self._context,
            lambda _progress: self._shared.dismiss_departures(notes),
            on_done=lambda _none: self.refresh(),
            lane="files",
            owner=self,
        )
