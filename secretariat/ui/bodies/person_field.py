"""A person chosen by name or organisation while one types."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.base.i18n import _
from secretariat.base.text import is_found
from secretariat.bodies.rows import PersonChoice
from secretariat.ui.widgets.completion import completion
from secretariat.ui.widgets.recording import records


class PersonField(QLineEdit):
    """A person typed by name or organisation; the value is a :class:`PersonChoice` or None."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._choices: dict[str, PersonChoice] = {}
        self.setPlaceholderText(_("Name or organisation…"))

    def set_choices(self, choices: Sequence[PersonChoice]) -> None:
        """The persons that may be chosen."""
        self._choices = {_shown(choice): choice for choice in choices}
        self.setCompleter(completion(list(self._choices), self, is_closed=True))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if records(event):
            event.ignore()  # it is no Entrée of this field
        else:
            super().keyPressEvent(event)

    def value(self) -> PersonChoice | None:
        meant = self._meant()
        return meant[0] if len(meant) == 1 else None

    def doubt(self) -> str:
        """Says that several persons may be meant; empty when there is no doubt."""
        if len(self._meant()) < 2:
            return ""
        return _("Several people answer to “{text}”: choose one in the list.", text=self.text().strip())

    def check(self, value: object) -> tuple[str, str] | None:
        """Says for a form why nobody is chosen."""
        if isinstance(value, PersonChoice):
            return None
        return "error", self.doubt() or _("Nobody has this name: add the person as a contact of a member first.")

    def _meant(self) -> list[PersonChoice]:
        text = self.text().strip()
        if not text:
            return []
        if text in self._choices:
            return [self._choices[text]]
        return [each for each in self._choices.values() if is_found(text, each.search_key)]

    def set_value(self, value: object) -> None:
        self.setText(_shown(value) if isinstance(value, PersonChoice) else "")


def _shown(choice: PersonChoice) -> str:
    return f"{choice.name} — {choice.organisation}" if choice.organisation else choice.name
