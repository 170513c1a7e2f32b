"""The foot of the search: the keys that do something to the line that is chosen."""

from __future__ import annotations

from collections.abc import Collection

from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _, pgettext
from secretariat.ui.widgets.basics import KeyCap, boxed, label, row


def hint(key: str, said: str) -> QWidget:
    """A key and what it does."""
    return boxed(row(KeyCap(key), label(said, "small"), spacing=6))


class Keys(QWidget):
    """``news`` says at the right what is still being read, or was done."""

    def __init__(self) -> None:
        super().__init__()
        enter = pgettext("key", "Enter")
        self._hints = {
            "choose": hint("Up+Down", pgettext("key", "choose")),
            "read": hint("→", pgettext("key", "read the passage")),
            "know": hint("→", pgettext("key", "what to know")),
            "back": hint("←", pgettext("key", "back to the answers")),
            "open": hint(enter, pgettext("key", "open")),
            "record": hint(enter, pgettext("key", "open the record")),
            "call": hint("Ctrl+Return", pgettext("key", "note the call")),
            "copy": hint("Ctrl+C", pgettext("key", "copy")),
            "empty": hint("Esc", pgettext("key", "clear")),
            "leave": hint("Esc", _("Close").lower()),
        }
        self.news = label("", "small")
        self.setLayout(row(*self._hints.values(), None, self.news, spacing=18, margins=(20, 10)))
        self.show_keys(())

    def show_keys(self, names: Collection[str]) -> None:
        """Show these, and no others."""
        for name, each in self._hints.items():
            if each.isHidden() == (name in names) or not self.isVisible():
                each.setVisible(name in names)
