"""Suggest a phone number found in the signature of a contact's e-mail."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import Qt

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.features.members_tab.rows import (
    PhoneSuggestion,
)
from secretariat.ui.widgets.basic_controls import (
    button,
    label,
)
from secretariat.ui.widgets.layout_containers import Panel


class PhoneSuggestionPanel(Panel):
    """Suggest adding a phone number from an e-mail signature to its contact."""

    def __init__(self, add: Callable[[], object]) -> None:
        super().__init__("soft", margins=(12, 8, 8, 4), spacing=0)
        self._message = label("", "small", wrap=True)
        self.add_button = button("", "link", compact=True, on=add)
        self.add(self._message, (self.add_button, Qt.AlignmentFlag.AlignRight))
        self.hide()

    def set_suggestion(self, suggestion: PhoneSuggestion | None) -> None:
        """Show a suggested phone number, or hide the panel for None."""
        if suggestion is not None:
            self._message.setText(
                _(
                    "The e-mail from {name} gives a number that is not on the record: {number}.",
                    name=suggestion.contact.name,
                    number=locale_formatting.format_phone(suggestion.number),
                )
            )
            if suggestion.replaced_number:
                replaced_number = locale_formatting.format_phone(suggestion.replaced_number)
                self.add_button.setText(_("Replace {number}", number=replaced_number))
            else:
                self.add_button.setText(_("Add to the contact"))
        self.setVisible(suggestion is not None)
