"""Ask the user to identify a line's voter, or to map a value or column of a vote file."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QGridLayout

from secretariat.core.i18n import _, pgettext
from secretariat.features.evoting.rules.poll_and_answer_matching import MappingPrompt
from secretariat.features.meetings.ui.shared.voter_picker import VoterPicker
from secretariat.features.meetings.ui.shared.voter_search_index import VoterSearchIndex
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    clear_layout,
    column,
    label,
    row,
    set_layout_spacing,
    show_added_widgets,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.tab_key_navigation import set_tab_order

_PROMPTS_PER_ROW, _MAX_PROMPTS = 3, 6
_SHORT_WINDOW_HEIGHT = 560  # Below this height only one row of prompts fits.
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
        self.text, self.detail = label("", "medium", wrap=True), label("", "small", wrap=True)
        self.yes = button("", icon="check", compact=True, on=self.agreed.emit)
        self.key = KeyCap(pgettext("key", "Enter"))
        self.other = button(_("Somebody else…"), compact=True, on=self.open_voter_picker, tip="F")
        self.aside = button(_("Set aside"), "quiet", compact=True, on=self.set_aside.emit, tip=pgettext("key", "Del"))
        self.all_aside = button(_("Set all aside"), "quiet", compact=True, on=self.all_set_aside.emit)
        self.picker = VoterPicker(_("Three letters, then Enter"), _("Answers"), parent=self)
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
        self.other.setText(_("Somebody else…") if verb or not is_waiting else _("Say who…"))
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
        if party_id:
            self._close_picker()
            self.voter_chosen.emit(party_id)

    def _close_picker(self) -> None:
        self.picker_closed.emit()
        self.picker.clear()
        self.picker.hide()


class MappingPromptBar(Panel):
    """Show several mapping prompts with suggestions. ``answered`` carries the chosen meanings by key."""

    answered = Signal(object)

    def __init__(self) -> None:
        super().__init__("soft", margins=(12, 6, 10, 8), spacing=4)
        self.setProperty("is_needed", True)
        self._prompts: Sequence[MappingPrompt] = ()
        self.combos: dict[str, ComboField] = {}
        self.text = label("", "medium", wrap=True)
        self.yes = button(_("That is it"), icon="check", compact=True, on=self.submit_answers)
        self._grid = QGridLayout()
        set_layout_spacing(self._grid, spacing=2)
        self._grid.setHorizontalSpacing(10)
        self.add(row((self.text, 1), self.yes, KeyCap(pgettext("key", "Enter"))), self._grid)

    def show_prompts(self, prompts: Sequence[MappingPrompt], text: str) -> None:
        """Show the first few prompts, keeping the user's selections if the prompts are unchanged."""
        self.text.setText(text)
        visible_prompts = prompts[
            : _PROMPTS_PER_ROW if self.window().height() < theme.current().px(_SHORT_WINDOW_HEIGHT) else _MAX_PROMPTS
        ]
        if visible_prompts == self._prompts:
            return
        self._prompts, self.combos = visible_prompts, {}
        clear_layout(self._grid)
        for index, prompt in enumerate(self._prompts):
            combo = self.combos[prompt.key] = ComboField([(None, _("To be chosen")), *prompt.options])
            combo.set_value(prompt.proposal)
            combo.setAccessibleName(prompt.text)
            self._grid.addWidget(
                ElidedLabel(prompt.text, "small"), index // _PROMPTS_PER_ROW * 2, index % _PROMPTS_PER_ROW
            )
            self._grid.addWidget(combo, index // _PROMPTS_PER_ROW * 2 + 1, index % _PROMPTS_PER_ROW)
        for index in range(_PROMPTS_PER_ROW):
            self._grid.setColumnStretch(index, int(index < max(2, len(visible_prompts))))
        show_added_widgets(self._grid)
        set_tab_order(self, (*self.combos.values(), self.yes))

    def take_focus(self) -> None:
        """Focus the first unanswered prompt, else the confirm button."""
        next((combo for combo in self.combos.values() if combo.value() is None), self.yes).setFocus()

    def submit_answers(self) -> None:
        """Emit ``answered`` if every prompt is answered, else focus the first unanswered one."""
        if any(combo.value() is None for combo in self.combos.values()):
            self.take_focus()
        else:
            self.answered.emit({key: combo.value() for key, combo in self.combos.items()})

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Submit the answers on Enter without Ctrl."""
        is_plain = not event.modifiers() & Qt.KeyboardModifier.ControlModifier
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and is_plain and not event.isAutoRepeat():
            self.submit_answers()
        else:
            super().keyPressEvent(event)
