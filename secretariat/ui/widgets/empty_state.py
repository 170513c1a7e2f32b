"""Explain an empty list and offer what to do next."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence

from PySide6.QtCore import Qt
from PySide6.QtWidgets import (
    QPushButton,
    QSizePolicy,
    QWidget,
)

from secretariat.core.fuzzy import find_similar_names
from secretariat.core.i18n import _
from secretariat.core.tones import Tone
from secretariat.ui.help_request import request_help
from secretariat.ui.widgets.basic_controls import (
    IconTile,
    LayoutItem,
    button,
    clear_layout,
    column,
    label,
    row,
)


class EmptyState(QWidget):
    """Replace an empty list with an explanation, up to two actions and, if ``has_help``, a link to the guide."""

    def __init__(
        self,
        icon: str,
        title: str,
        text: str = "",
        actions: Sequence[QPushButton] = (),
        *,
        tone: Tone = "neutral",
        has_help: bool = True,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent)
        self.title = label(title, "strong", wrap=True)
        self.text = label(text, "small", wrap=True)
        for text_label in (self.title, self.text):
            text_label.setAlignment(Qt.AlignmentFlag.AlignHCenter)

        self.buttons = row(margins=(0, 6, 0, 0))
        self.set_actions(actions)
        self.suggestions = column(spacing=2)

        centred = Qt.AlignmentFlag.AlignHCenter
        self.tile = IconTile(icon, tone, 48)
        items: list[LayoutItem] = [(self.tile, centred), 4, self.title, self.text, self.suggestions, self.buttons]
        if has_help:
            self.help = button(_("Read the guide"), "link", icon="help", compact=True, on=lambda: request_help(self))
            items.append((self.help, centred))
        self.setLayout(column(*items, spacing=6, margins=(16,)))
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Maximum)

    def set_texts(self, title: str, text: str = "") -> None:
        """Set the title and the explanation, and clear any suggestions."""
        self.title.setText(title)
        self.text.setText(text)
        self.text.setVisible(bool(text))
        clear_layout(self.suggestions)

    def suggest_similar_names(self, typed: str, names: Iterable[str], choose: Callable[[str], object]) -> None:
        """Show links to the names similar to the typed text. ``choose`` receives the clicked name."""
        similar = find_similar_names(typed, names)
        clear_layout(self.suggestions)
        if similar:
            self.suggestions.addWidget(label(_("Nearby names:"), "small"), 0, Qt.AlignmentFlag.AlignHCenter)
        for name in similar:
            link = button(name, "link", compact=True, on=lambda _checked=False, name=name: choose(name))
            self.suggestions.addWidget(link, 0, Qt.AlignmentFlag.AlignHCenter)

    def set_actions(self, actions: Sequence[QPushButton]) -> None:
        """Replace the action buttons."""
        clear_layout(self.buttons)
        self.buttons.addStretch(1)
        for action in actions:
            self.buttons.addWidget(action)
        self.buttons.addStretch(1)
