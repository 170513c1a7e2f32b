"""Provide a text field that finds a member by name or number as the user types."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from itertools import islice
from typing import Any

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QSignalBlocker, QStringListModel, Qt, QTimer, Signal
from PySide6.QtWidgets import QCompleter, QLineEdit, QWidget

from secretariat.core.errors import UserError
from secretariat.core.fuzzy import find_similar_names
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.identifier_validation import InvalidIdentifierError, check_email
from secretariat.core.text_normalization import name_key, parse_search_terms, search_key, starts_name_words
from secretariat.features.members.rows import PayerRow
from secretariat.ui.icons import FieldIcon
from secretariat.ui.widgets.autocomplete import MAX_RANKED_MATCHES, make_completer

_MAX_SUGGESTIONS = 12


class _PayerSuggestionModel(QStringListModel):
    """List the suggested members; the « no match » line cannot be selected."""

    is_no_match = False

    def flags(self, index: QModelIndex | QPersistentModelIndex) -> Qt.ItemFlag:
        return Qt.ItemFlag.NoItemFlags if self.is_no_match else super().flags(index)


class PayerEdit(QLineEdit):
    """Choose a member by typing words of its name, its number or a contact's name.

    With ``marks_first``, the first suggestion is highlighted so that Enter picks it, unless it is only a fuzzy match.
    With ``accepts_addresses``, a complete e-mail address is offered as it is, and emitted by ``address_chosen``.
    """

    value_changed = Signal(object)
    address_chosen = Signal(str)
    accepts_addresses = False

    def __init__(self, parent: QWidget | None = None, *, marks_first: bool = False) -> None:
        super().__init__(parent)
        self._marks_first = marks_first
        self._payers: tuple[PayerRow, ...] = ()
        self._matches: list[PayerRow] = []
        self._is_fuzzy = False
        self._address = ""
        self._search_terms: Sequence[str] = ()
        self.person = ""  # the contact whose name matched the chosen member, if any
        self._chosen: PayerRow | None = None
        self._highlighted_row = -1  # set by the arrow keys
        self._suggestions = _PayerSuggestionModel(self)
        completer = make_completer(self._suggestions, self, _("Members found"))
        completer.setCompletionMode(QCompleter.CompletionMode.UnfilteredPopupCompletion)
        completer.setMaxVisibleItems(_MAX_SUGGESTIONS)
        self.setCompleter(completer)
        self.setPlaceholderText(_("Name or number"))
        FieldIcon(self, "people")
        self.textEdited.connect(self._update_suggestions)
        completer.activated[QModelIndex].connect(self._on_activated)  # type: ignore[index]
        completer.highlighted[QModelIndex].connect(self._on_highlighted)  # type: ignore[index]

    def set_payers(self, payers: Sequence[PayerRow]) -> None:
        """Set the members to suggest, keeping the current choice."""
        self._payers = tuple(payers)
        if self._chosen is None and not self._matches:  # the user typed before the members were loaded
            self._update_suggestions(self.text())

    def value(self) -> int | None:
        """Return the party id of the chosen member or of the only match, else None."""
        payer = self._chosen or self._get_highlighted_payer() or self._get_single_match()
        return payer.party_id if payer is not None else None

    def checked_value(self) -> int | None:
        """Return the chosen party id; raise ``UserError`` if the text identifies no member."""
        if self.value() is None and self.text().strip():
            raise UserError(N_("Type the beginning of the name, then choose the member from the list."))
        return self.value()

    def set_value(self, party_id: Any) -> None:
        """Show the member with that party id, or nothing."""
        self._show(next((payer for payer in self._payers if payer.party_id == party_id), None))

    def show_payer(self, party_id: int, name: str, number: str) -> None:
        """Show a member, even one added after the list was loaded."""
        self.set_value(party_id)
        if self._chosen is None:
            self._show(PayerRow(party_id=party_id, number=number, name=name, sort_key="", search_key=""))

    def _show(self, payer: PayerRow | None) -> None:
        self._chosen = payer
        self.setText(format_payer_label(payer) if payer is not None else "")
        self.setCursorPosition(0)
        if self.hasFocus():
            self.selectAll()

    def _update_suggestions(self, text: str) -> None:
        had_choice = self._chosen is not None
        self._chosen, self._highlighted_row = None, -1
        self._address = _parse_address(text) if self.accepts_addresses else ""
        if self._address:
            self._matches, self._suggestions.is_no_match = [], False
            self._suggestions.setStringList([_("Write to {name}", name=self._address)])
            return
        words = self._search_terms = parse_search_terms(text)
        matches = (payer for payer in self._payers if all(word in payer.search_key for word in words))
        self._matches = sorted(
            islice(matches, MAX_RANKED_MATCHES), key=lambda payer: not starts_name_words(text, payer.name)
        )[:_MAX_SUGGESTIONS]
        if numbered := [payer for payer in self._payers if payer.number and payer.number == text.strip()]:
            self._matches = numbered  # the same digits may occur in other members' SIRET
        self._is_fuzzy = not self._matches
        if self._is_fuzzy:
            near = find_similar_names(text, (payer.name for payer in self._payers))
            self._matches = [payer for payer in self._payers if payer.name in near][:_MAX_SUGGESTIONS]
        pattern = _("{name} (similar name)") if self._is_fuzzy else "{name}"
        lines = [pattern.format(name=_format_suggestion(payer, words)) for payer in self._matches]
        self._suggestions.is_no_match = not lines and bool(self._payers and words)
        self._suggestions.setStringList([_("Nobody found")] if self._suggestions.is_no_match else lines)
        if had_choice:
            self.value_changed.emit(None)

    def _on_activated(self, index: QModelIndex) -> None:
        if index.isValid() and index.row() < len(self._matches):
            self._choose(self._matches[index.row()])
        else:
            self._choose_address()

    def _choose_address(self) -> None:
        address, self._address = self._address, ""
        if address:
            QTimer.singleShot(0, self, self.clear)  # after the completer has written its line
            self.address_chosen.emit(address)

    def _on_highlighted(self, index: QModelIndex) -> None:
        self._highlighted_row = index.row()

    def _get_highlighted_payer(self) -> PayerRow | None:
        """Return the member whose suggestion the arrow keys put in the field, or None."""
        is_written = (
            0 <= self._highlighted_row < len(self._matches)
            and self.text() == self._suggestions.stringList()[self._highlighted_row]
        )
        return self._matches[self._highlighted_row] if is_written else None

    def focusOutEvent(self, event: Any) -> None:
        """Select the highlighted suggestion, or the only match, on leaving the field."""
        if (highlighted := self._get_highlighted_payer()) is not None and highlighted != self._chosen:
            self._choose(highlighted)
        self._choose_single_match()
        super().focusOutEvent(event)

    def keyPressEvent(self, event: Any) -> None:
        """Select the only match on Enter; while typing, highlight the first match if so configured."""
        before = self.text()
        super().keyPressEvent(event)
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self._choose_single_match()
            self._choose_address()
        elif self._marks_first and self.text() != before and len(self._matches) > 1 and not self._is_fuzzy:
            completer = self.completer()
            if (popup := completer.popup()) is not None and popup.isVisible():
                with QSignalBlocker(completer):  # keep the typed text
                    popup.setCurrentIndex(completer.completionModel().index(0, 0))

    def _choose_single_match(self) -> None:
        only = self._get_single_match()
        if self._chosen is None and only is not None:
            self._choose(only)

    def _get_single_match(self) -> PayerRow | None:
        """Return the only matching member, or None; a fuzzy match must be picked explicitly."""
        return self._matches[0] if len(self._matches) == 1 and not self._is_fuzzy and self.text().strip() else None

    def _choose(self, payer: PayerRow) -> None:
        self._chosen, self.person = payer, _find_matching_contact(payer, self._search_terms)
        self.setText(format_payer_label(payer))
        self.value_changed.emit(payer.party_id)


def _parse_address(text: str) -> str:
    """Return the text as a normalised e-mail address; empty if it is not one."""
    with suppress(InvalidIdentifierError):
        return check_email(text) if "@" in text else ""
    return ""


def matches_word_prefixes(words: Sequence[str], name: str) -> bool:
    """Return whether each search word starts a word of the name: « me » fits « Médias », not « Systèmes »."""
    return all(any(name_word.startswith(word) for name_word in parse_search_terms(name)) for word in words)


def _find_matching_contact(payer: PayerRow, words: Sequence[str]) -> str:
    """Return the contact that best matches the words; empty if the member itself matches."""
    member_key = search_key(payer.name, payer.number)
    scores = {contact: count for contact in payer.people if (count := sum(word in name_key(contact) for word in words))}
    return "" if all(word in member_key for word in words) else max(scores, key=scores.__getitem__, default="")


def _format_suggestion(payer: PayerRow, words: Sequence[str]) -> str:
    return " — ".join(filter(None, (_find_matching_contact(payer, words), format_payer_label(payer))))


def format_payer_label(payer: PayerRow) -> str:
    """Format a member's name and number, such as « Nacelle · 0003 », noting if it has left."""
    left = pgettext("member", "has left") if payer.has_left else ""
    return " · ".join(filter(None, (payer.name, payer.number, left)))
