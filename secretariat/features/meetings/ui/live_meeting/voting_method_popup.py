"""Choose a voting method in a popup, by digit key or click."""

from __future__ import annotations

from collections.abc import Mapping

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QFrame, QWidget

from secretariat.core.i18n import N_, _
from secretariat.features.meetings.rules.vote_enums import VotingMethod
from secretariat.ui.widgets.azerty_digit_input import get_key_digit
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    ThemedIcon,
    clear_layout,
    column,
    label,
    row,
    show_added_widgets,
)
from secretariat.ui.widgets.row_button import RowButton

_ICONS_AND_HINTS = {
    VotingMethod.FOR_AGAINST: ("vote", N_("vote for, against or abstain")),
    VotingMethod.EACH: ("usercheck", N_("a separate vote on each candidate")),
    VotingMethod.WHOLE_LIST: ("people", N_("one vote for all the candidates of a list")),
}
_WIDTH = 440
_STEPS = {Qt.Key.Key_Down: 1, Qt.Key.Key_Up: -1, Qt.Key.Key_Tab: 1, Qt.Key.Key_Backtab: -1}


class VotingMethodPopup(QFrame):
    """List the voting methods over the vote, until one is chosen or the popup loses the focus."""

    chosen = Signal(object)
    closed = Signal()

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        self.setProperty("choices", True)
        self.setAccessibleName(_("Voting method"))
        self.rows: dict[VotingMethod, RowButton] = {}
        self._rows_layout = column(spacing=0, margins=(5,))
        self.setLayout(self._rows_layout)
        self.hide()
        application = QApplication.instance()
        assert isinstance(application, QApplication)
        application.focusChanged.connect(self._on_focus_changed)

    def open_below(
        self,
        tag: QWidget,
        current: VotingMethod,
        proposed: VotingMethod,
        disabled: Mapping[VotingMethod, str],
        *,
        is_election: bool,
    ) -> None:
        """Open the popup below ``tag`` with ``proposed`` focused; ``disabled`` maps methods to reasons."""
        clear_layout(self._rows_layout)
        self.rows = {}
        for number, (method, (icon, hint)) in enumerate(_ICONS_AND_HINTS.items(), start=1):
            name = _(method.label)
            description = disabled.get(method) or _(hint)
            if is_election and method is VotingMethod.FOR_AGAINST:
                name = _("By name")
                description = _("each voter picks as many names as there are seats")

            method_button = RowButton()
            self.rows[method] = method_button
            tick = [ThemedIcon("check", "accent_text", 16)] if method is current else []
            labels = column(
                label(name, "muted" if method in disabled else "medium"), label(description, "small"), spacing=0
            )
            method_button.setLayout(
                row(ThemedIcon(icon), (labels, 1), *tick, KeyCap(str(number)), spacing=12, margins=(10, 4))
            )

            method_button.setAccessibleName(name)
            method_button.setAccessibleDescription(description)
            method_button.setEnabled(method not in disabled)
            method_button.setMinimumHeight(labels.sizeHint().height() + 8)
            method_button.clicked.connect(lambda _checked=False, chosen=method: self._choose(chosen))
            self._rows_layout.addWidget(method_button)
        show_added_widgets(self._rows_layout)

        self._show_below(tag)
        self.rows[current if proposed in disabled else proposed].setFocus()

    def _show_below(self, tag: QWidget) -> None:
        """Show the popup below ``tag``, without going beyond the parent widget."""
        container = self.parentWidget()
        assert container is not None
        self.show()
        self._rows_layout.activate()
        self.resize(min(max(_WIDTH, self.sizeHint().width()), container.width()), self.sizeHint().height())

        below = tag.mapTo(container, QPoint(0, tag.height() + 4))
        self.move(
            max(0, min(below.x(), container.width() - self.width() - 8)),
            max(0, min(below.y(), container.height() - self.height())),
        )
        self.raise_()

    def leave(self) -> None:
        """Close the popup without changing the voting method."""
        self.closed.emit()
        self.hide()

    def _choose(self, method: VotingMethod) -> None:
        self.leave()
        self.chosen.emit(method)

    def _on_focus_changed(self, _before: QWidget | None, focused: QWidget | None) -> None:
        if focused is not None and not self.isHidden() and not self.isAncestorOf(focused):
            self.hide()

    def focusNextPrevChild(self, is_next: bool) -> bool:
        """Cycle the focus through the enabled methods without leaving the popup."""
        rows = [method_button for method_button in self.rows.values() if method_button.isEnabled()]
        index = next((index for index, method_button in enumerate(rows) if method_button is self.focusWidget()), 0)
        step = 1 if is_next else -1
        rows[(index + step) % len(rows)].setFocus()
        return True

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Choose a method by digit, move with the arrows, and close on Escape or a letter."""
        digit = get_key_digit(event)
        key = Qt.Key(event.key())
        if digit and 1 <= int(digit) <= len(self.rows):
            list(self.rows.values())[int(digit) - 1].click()
        elif key in _STEPS:
            self.focusNextPrevChild(_STEPS[key] > 0)
        elif key == Qt.Key.Key_Escape:
            self.leave()
        elif event.text().isalpha():  # The « M » was the start of an arriving member's name.
            self.leave()
            event.ignore()
        elif not digit:
            event.ignore()
