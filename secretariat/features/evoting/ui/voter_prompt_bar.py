"""Ask who voted on one line of a vote file, or whether the line counts."""

from __future__ import annotations

from PySide6.QtCore import Signal

from secretariat.core.i18n import _, pgettext
from secretariat.features.meetings.ui.shared.voter_picker import NOBODY, VoterPicker
from secretariat.features.meetings.ui.shared.voter_search_index import VoterSearchIndex
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    column,
    label,
    row,
)
from secretariat.ui.widgets.layout_containers import Panel

_BULK_EXCLUDE_THRESHOLD = 3  # With more unresolved lines, offer to set them all aside.


class VoterPromptBar(Panel):
    """Ask about one line of a vote file. ``voter_chosen`` carries the id of the party picked."""

    agreed = Signal()
    voter_chosen = Signal(int)
    set_aside = Signal()
    all_set_aside = Signal()
    picker_closed = Signal()

    def __init__(self) -> None:
        super().__init__("soft", margins=(12, 6, 10, 6), spacing=6)
        self.setProperty("is_needed", True)

        self.text = label("", "medium", wrap=True)
        self.detail = label("", "small", wrap=True)
        self.yes = button("", icon="check", compact=True, on=self.agreed.emit)
        self.key = KeyCap(pgettext("key", "Enter"))
        self.other = button(_("Someone else…"), compact=True, on=self.open_voter_picker, tip="F")
        self.aside = button(
            _("Ignore the line"), "quiet", compact=True, on=self.set_aside.emit, tip=pgettext("key", "Del")
        )
        self.all_aside = button(_("Ignore all"), "quiet", compact=True, on=self.all_set_aside.emit)

        self.picker = VoterPicker(_("Type a name, then press Enter"), _("Answers"), parent=self)
        self.picker.max_rows = 2
        self.picker.hide()
        self.picker.picked.connect(self._on_picked)
        self.picker.not_found.connect(self.picker.show_message)
        self.picker.field.escaped.connect(self._close_picker)

        texts = column(self.text, self.detail, spacing=0)
        self.add(row((texts, 1), self.yes, self.key, self.other, self.aside, self.all_aside), self.picker)

    def show_prompt(self, text: str, detail: str, verb: str, *, is_waiting: bool, unresolved_count: int) -> None:
        """Show the question about a line. ``verb`` labels the confirm button, which is hidden if it is empty."""
        self.text.setText(text)
        self.detail.setText(detail)
        self.yes.setText(verb)
        self.yes.setVisible(bool(verb))
        self.other.setText(_("Someone else…") if verb or not is_waiting else _("Choose the voter…"))
        self.key.setVisible(bool(verb) and is_waiting)
        self.aside.setVisible(is_waiting)
        self.all_aside.setVisible(unresolved_count > _BULK_EXCLUDE_THRESHOLD)

    def open_voter_picker(self) -> None:
        """Show and focus the search field for picking the line's voter."""
        self.show()
        self.picker.show()
        self.picker.field.setFocus()

    def set_finder(self, finder: VoterSearchIndex) -> None:
        self.picker.finder = finder

    def _on_picked(self, party_id: int, _with_control: bool) -> None:
        if party_id != NOBODY:
            self._close_picker()
            self.voter_chosen.emit(party_id)

    def _close_picker(self) -> None:
        self.picker_closed.emit()
        self.picker.clear()
        self.picker.hide()
