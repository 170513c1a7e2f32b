"""What only the user can tell of a file, asked below its lines: who a line is, what a word or a column means."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QGridLayout

from secretariat.base.i18n import _, pgettext
from secretariat.meetings.voting.rules.online.words import Ask
from secretariat.ui import theme
from secretariat.ui.sitting.finder import Finder
from secretariat.ui.sitting.picker import PersonPicker
from secretariat.ui.widgets.basics import KeyCap, button, clear, column, label, row, show_added, spaced
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.panels import Panel
from secretariat.ui.widgets.tabbing import set_tab_order

_ACROSS, _AT_ONCE = 3, 6
_LOW = 560  # a window that has room for one row of lists
_MANY = 3  # lines that wait: more are set aside together


class LineBar(Panel):
    """The question on one line; ``named`` gives the party that was found for it."""

    agreed = Signal()
    named = Signal(int)
    set_aside = Signal()
    all_set_aside = Signal()
    left = Signal()

    def __init__(self) -> None:
        super().__init__("soft", margins=(12, 6, 10, 6), spacing=6)
        self.setProperty("is_needed", True)
        self.text, self.detail = label("", "medium", wrap=True), label("", "small", wrap=True)
        self.yes = button("", icon="check", compact=True, on=self.agreed.emit)
        self.key = KeyCap(pgettext("key", "Enter"))
        self.other = button(_("Somebody else…"), compact=True, on=self.find_other, tip="F")
        self.aside = button(_("Set aside"), "quiet", compact=True, on=self.set_aside.emit, tip=pgettext("key", "Del"))
        self.all_aside = button(_("Set all aside"), "quiet", compact=True, on=self.all_set_aside.emit)
        self.picker = PersonPicker(_("Three letters, then Enter"), _("Answers"), parent=self)
        self.picker.most_lines = 2
        self.picker.hide()
        self.picker.picked.connect(self._picked)
        self.picker.nobody.connect(self.picker.say)
        self.picker.field.left_out.connect(self._leave)
        texts = column(self.text, self.detail, spacing=0)
        self.add(row((texts, 1), self.yes, self.key, self.other, self.aside, self.all_aside), self.picker)

    def ask(self, text: str, detail: str, verb: str, *, is_waiting: bool, waiting: int) -> None:
        """Ask about a line; without a ``verb`` there is nothing to agree to."""
        self.text.setText(text)
        self.detail.setText(detail)
        self.yes.setText(verb)
        self.yes.setVisible(bool(verb))
        self.other.setText(_("Somebody else…") if verb or not is_waiting else _("Say who…"))
        self.key.setVisible(bool(verb) and is_waiting)
        self.aside.setVisible(is_waiting)
        self.all_aside.setVisible(waiting > _MANY)

    def find_other(self) -> None:
        """Look for the voter as one does at the door."""
        self.show()
        self.picker.show()
        self.picker.field.setFocus()

    def search_in(self, finder: Finder) -> None:
        self.picker.finder = finder

    def _picked(self, party_id: int, _with_control: bool) -> None:
        if party_id:
            self._leave()
            self.named.emit(party_id)

    def _leave(self) -> None:
        self.left.emit()
        self.picker.clear()
        self.picker.hide()


class AskBar(Panel):
    """Some things to tell at once, each with what is proposed; ``answered`` gives the meanings by key."""

    answered = Signal(object)

    def __init__(self) -> None:
        super().__init__("soft", margins=(12, 6, 10, 8), spacing=4)
        self.setProperty("is_needed", True)
        self._asks: Sequence[Ask] = ()
        self.combos: dict[str, ComboField] = {}
        self.text = label("", "medium", wrap=True)
        self.yes = button(_("That is it"), icon="check", compact=True, on=self.agree)
        self._grid = QGridLayout()
        spaced(self._grid, spacing=2)
        self._grid.setHorizontalSpacing(10)
        self.add(row((self.text, 1), self.yes, KeyCap(pgettext("key", "Enter"))), self._grid)

    def ask(self, asks: Sequence[Ask], text: str) -> None:
        """Show the first few; what was chosen stays as long as they are the same."""
        self.text.setText(text)
        shown = asks[: _ACROSS if self.window().height() < theme.current().px(_LOW) else _AT_ONCE]
        if shown == self._asks:
            return
        self._asks, self.combos = shown, {}
        clear(self._grid)
        for at, each in enumerate(self._asks):
            combo = self.combos[each.key] = ComboField([(None, _("To be chosen")), *each.options])
            combo.set_value(each.proposal)
            combo.setAccessibleName(each.text)
            self._grid.addWidget(ElidedLabel(each.text, "small"), at // _ACROSS * 2, at % _ACROSS)
            self._grid.addWidget(combo, at // _ACROSS * 2 + 1, at % _ACROSS)
        for at in range(_ACROSS):
            self._grid.setColumnStretch(at, int(at < max(2, len(shown))))
        show_added(self._grid)
        set_tab_order(self, (*self.combos.values(), self.yes))

    def take_focus(self) -> None:
        """Go to what has no answer yet, else to the button."""
        next((each for each in self.combos.values() if each.value() is None), self.yes).setFocus()

    def agree(self) -> None:
        if any(each.value() is None for each in self.combos.values()):
            self.take_focus()
        else:
            self.answered.emit({key: each.value() for key, each in self.combos.items()})

    def keyPressEvent(self, event: QKeyEvent) -> None:
        is_plain = not event.modifiers() & Qt.KeyboardModifier.ControlModifier
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and is_plain and not event.isAutoRepeat():
            self.agree()
        else:
            super().keyPressEvent(event)
