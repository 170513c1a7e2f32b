"""Show a point of a live meeting that has no vote."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.features.meetings.rules.agenda_titles import is_office_election_title
from secretariat.features.meetings.ui.live_meeting.agenda_points import AgendaPoint
from secretariat.features.meetings.ui.live_meeting.text_summary import strip_markdown_marks
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    Pill,
    button,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import CardPanel


class DiscussionCard(CardPanel):
    """Show an agenda item without a vote, or the end of the agenda."""

    next_requested = Signal()
    close_requested = Signal()
    offices_requested = Signal()
    candidates_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(20, 16, 20, 16), spacing=10, parent=parent)
        self._is_last = False
        self.number_pill = Pill()
        self.kind = Pill()
        self.title = label("", "title", wrap=True)
        self.text = label("", "lead", wrap=True)

        self.next = button("", "primary", icon="right", large=True, on=self.act)
        self.key = KeyCap(pgettext("key", "Enter"))
        self.offices = button(
            _("Enter the officers elected…"), icon="people", large=True, on=self.offices_requested.emit
        )
        self.candidates = button(_("Enter the candidates…"), "quiet", on=self.candidates_requested.emit)
        self._election_buttons = wrap_layout(row(self.offices, self.candidates, None))
        self._election_buttons.hide()

        self.add(
            row(self.number_pill, self.kind, None),
            self.title,
            self.text,
            self._election_buttons,
            row(self.next, self.key, None),
        )

    def show_point(self, point: AgendaPoint, *, following: str) -> None:
        """Show an agenda item without a counted vote; ``following`` names the next point."""
        fills_offices = is_office_election_title(point.title)
        self._election_buttons.setVisible(fills_offices)
        self.number_pill.set_state(_("Item {number}", number=point.number), "info")
        self.kind.set_state(_("Election") if fills_offices else _("No vote"), "neutral")
        self.title.setText(point.title)

        item = point.item
        lines = [item.presenter, strip_markdown_marks(item.details)] if item is not None else []
        self.text.setText("\n".join(part for part in lines if part))
        self.text.setVisible(any(lines))
        self._show_next_button(following)

    def show_end(self) -> None:
        """Show that the agenda is finished and offer to close the meeting."""
        self.number_pill.set_state("")
        self._election_buttons.hide()
        self.kind.set_state(_("Agenda completed"), "ok", "done")
        self.title.setText(_("All items have been dealt with"))
        self.text.setText(_("Add your last notes, then close the meeting (F9)."))
        self.text.show()
        self._show_next_button(following="")

    def act(self) -> None:
        """Handle Enter: go to the next point, or close the meeting after the last one."""
        if self._is_last:
            self.close_requested.emit()
        else:
            self.next_requested.emit()

    def _show_next_button(self, following: str) -> None:
        """Offer to go to the point named ``following`` or, if it is empty, to close the meeting."""
        self._is_last = not following
        self.next.setText(_("Go to item {number}", number=following) if following else _("Close the meeting"))
