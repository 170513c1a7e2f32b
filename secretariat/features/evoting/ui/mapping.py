"""Ask what the columns and answers of a vote file mean, where they are not recognised."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QGridLayout

from secretariat.core.i18n import _, pgettext
from secretariat.features.evoting.rules.value_matching import MappingPrompt
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    clear_layout,
    label,
    row,
    set_layout_spacing,
    show_added_widgets,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.tab_key_navigation import set_tab_order

_PROMPTS_PER_ROW = 3
_MAX_PROMPTS = 6
_SHORT_WINDOW_HEIGHT = 560  # Below this height only one row of prompts fits.


class MappingPromptBar(Panel):
    """Show several mapping prompts with suggestions. ``answered`` carries the chosen meanings by key."""

    answered = Signal(object)

    def __init__(self) -> None:
        super().__init__("soft", margins=(12, 6, 10, 8), spacing=4)
        self.setProperty("is_needed", True)
        self._prompts: Sequence[MappingPrompt] = ()
        self.combos: dict[str, ComboField] = {}
        self.text = label("", "medium", wrap=True)
        self.yes = button(_("Confirm this"), icon="check", compact=True, on=self.submit_answers)
        self._grid = QGridLayout()
        set_layout_spacing(self._grid, spacing=2)
        self._grid.setHorizontalSpacing(10)
        self.add(row((self.text, 1), self.yes, KeyCap(pgettext("key", "Enter"))), self._grid)

    def show_prompts(self, prompts: Sequence[MappingPrompt], text: str) -> None:
        """Show the first few prompts, keeping the user's selections if the prompts are unchanged."""
        self.text.setText(text)
        is_short = self.window().height() < theme.current().px(_SHORT_WINDOW_HEIGHT)
        limit = _PROMPTS_PER_ROW if is_short else _MAX_PROMPTS
        visible_prompts = prompts[:limit]
        if visible_prompts == self._prompts:
            return

        self._prompts = visible_prompts
        self.combos = {}
        clear_layout(self._grid)
        for index, prompt in enumerate(self._prompts):
            combo = ComboField([(None, _("To be chosen")), *prompt.options])
            combo.set_value(prompt.proposal)
            combo.setAccessibleName(prompt.text)
            self.combos[prompt.key] = combo

            # Each prompt takes two rows of the grid: its text, then its combo box.
            row_index, column_index = divmod(index, _PROMPTS_PER_ROW)
            self._grid.addWidget(ElidedLabel(prompt.text, "small"), 2 * row_index, column_index)
            self._grid.addWidget(combo, 2 * row_index + 1, column_index)

        for index in range(_PROMPTS_PER_ROW):
            self._grid.setColumnStretch(index, 1 if index < max(2, len(visible_prompts)) else 0)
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
