"""Show which keys the palette answers."""

from __future__ import annotations

from collections.abc import Collection

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.ui.widgets.basic_controls import KeyCap, label, row, wrap_layout


def build_key_hint(key: str, description: str) -> QWidget:
    """Build a widget with a key cap and its description."""
    return wrap_layout(row(KeyCap(key), label(description, "small"), spacing=6))


class PaletteKeyHints(QWidget):
    """Show the key hints, with a ``status`` label on the right."""

    def __init__(self) -> None:
        super().__init__()
        enter = pgettext("key", "Enter")
        self._hints = {
            "choose": build_key_hint("Up+Down", pgettext("key", "choose")),
            "read": build_key_hint("→", pgettext("key", "read the excerpt")),
            "summary": build_key_hint("→", pgettext("key", "show the summary")),
            "back": build_key_hint("←", pgettext("key", "back to the results")),
            "open": build_key_hint(enter, pgettext("key", "open")),
            "record": build_key_hint(enter, pgettext("key", "open the record")),
            "call": build_key_hint("Ctrl+Return", pgettext("key", "note the call")),
            "copy": build_key_hint("Ctrl+C", pgettext("key", "copy")),
            "clear": build_key_hint("Esc", pgettext("key", "clear")),
            "close": build_key_hint("Esc", _("Close").lower()),
        }

        self.status = label("", "small")
        self.setLayout(row(*self._hints.values(), None, self.status, spacing=18, margins=(20, 10)))
        self.show_keys(())

    def show_keys(self, names: Collection[str]) -> None:
        """Show only the key hints with these names."""
        for name, widget in self._hints.items():
            if widget.isHidden() == (name in names) or not self.isVisible():
                widget.setVisible(name in names)
