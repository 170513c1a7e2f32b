"""Provide a field that selects a person by name or organisation, with completion."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import Qt
from PySide6.QtGui import QFocusEvent, QKeyEvent, QMouseEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.i18n import _
from secretariat.core.text_normalization import matches_search_key, normalize
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.ui.widgets.autocomplete import accept_suggestion_for_one_word, make_completer
from secretariat.ui.widgets.form_to_command import is_submit_key


class CommitteePersonField(QLineEdit):
    """Select a person by typing a name or organisation; the value is None unless exactly one matches."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._choices: dict[str, CommitteePersonChoice] = {}

    def set_choices(self, choices: Sequence[CommitteePersonChoice]) -> None:
        """Set the people who can be selected."""
        self._choices = {format_person_choice(choice): choice for choice in choices}
        has_organisations = any(choice.organisation for choice in choices)
        self.setPlaceholderText(_("Name or organisation…") if has_organisations else _("Type a name…"))
        self.setCompleter(make_completer(list(self._choices), self, is_closed=True))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Pass Ctrl+Enter on to the parent form."""
        if is_submit_key(event):
            event.ignore()  # let the form handle its save shortcut
        else:
            super().keyPressEvent(event)

    def value(self) -> CommitteePersonChoice | None:
        """Return the person matching the text, or None unless exactly one matches."""
        matches = self._find_matches()
        return matches[0] if len(matches) == 1 else None

    def ambiguity_message(self) -> str:
        """Return a message if several people match the text, else an empty string."""
        if len(self._find_matches()) < 2:
            return ""
        return _("Several people match “{text}”. Choose one from the list.", text=self.text().strip())

    def check(self, value: object) -> tuple[str, str] | None:
        """Return ``("error", message)`` for the form if no single person is selected, else None."""
        if isinstance(value, CommitteePersonChoice):
            return None
        if any(choice.organisation for choice in self._choices.values()):
            unknown = _("Nobody has this name: add the person as a contact of a member first.")
        else:
            unknown = _("Nobody has this name. Check the spelling, or add the person to the members first.")
        return "error", self.ambiguity_message() or unknown

    def _find_matches(self) -> list[CommitteePersonChoice]:
        text = self.text().strip()
        if not text:
            return []
        if text in self._choices:
            return [self._choices[text]]
        return [choice for choice in self._choices.values() if matches_search_key(text, choice.search_key)]

    def set_value(self, value: object) -> None:
        self.setText(format_person_choice(value) if isinstance(value, CommitteePersonChoice) else "")


class OfficerField(CommitteePersonField):
    """Select a person, or accept the full name of somebody who is not in the list."""

    def __init__(self) -> None:
        super().__init__()
        accept_suggestion_for_one_word(self)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """List the people at a click in the empty field."""
        super().mousePressEvent(event)
        if not self.text() and (completer := self.completer()) is not None:
            completer.setCompletionPrefix("")
            completer.complete()

    def focusOutEvent(self, event: QFocusEvent) -> None:
        """Show the whole name of the person that the text selects."""
        is_left = event.reason() not in (Qt.FocusReason.PopupFocusReason, Qt.FocusReason.ActiveWindowFocusReason)
        if is_left and (person := super().value()) is not None:
            self.set_value(person)
        super().focusOutEvent(event)

    def new_name(self) -> str:
        """Return the typed text if it is a full name that nobody has, else an empty string."""
        words = self.text().split()
        return " ".join(words) if len(words) > 1 and not self._find_matches() else ""

    def value(self) -> Any:
        """Return the matching person, a new person's name, or None."""
        return self.new_name() or super().value()

    def set_value(self, value: object) -> None:
        if isinstance(value, str):
            self.setText(value)
        else:
            super().set_value(value)

    def check(self, value: object) -> tuple[str, str] | None:
        """Announce a new person, or return an error for a text that names nobody in particular."""
        if name := self.new_name():
            return "help", _("{name} is not in the list. This person will be added, but not as a member.", name=name)
        if value is not None or not self.text().strip():
            return None
        return "error", self.ambiguity_message() or _("Type the first name and the family name.")

    def _find_matches(self) -> list[CommitteePersonChoice]:
        """Match the people whose words begin with those typed. A name typed in full wins over longer ones."""
        text, words = self.text().strip(), _split_words(self.text())
        if not words or text in self._choices:
            return super()._find_matches()
        matches = [choice for label, choice in self._choices.items() if _begin_words(words, _split_words(label))]
        exact = [choice for choice in matches if sorted(words) == sorted(_split_words(choice.name))]
        return exact or matches or (super()._find_matches() if len(text.split()) < 2 else [])


def _split_words(text: str) -> list[str]:
    return re.findall(r"[^\W_]+", normalize(text))


def _begin_words(beginnings: Sequence[str], words: list[str]) -> bool:
    """Return whether each beginning starts a different word."""
    remaining = list(words)
    for beginning in sorted(beginnings, key=len, reverse=True):
        if (word := next((word for word in remaining if word.startswith(beginning)), None)) is None:
            return False
        remaining.remove(word)
    return True


def format_person_choice(choice: CommitteePersonChoice) -> str:
    """Format a person as the lists of suggestions show them."""
    return f"{choice.name} — {choice.organisation}" if choice.organisation else choice.name
