"""The field that finds a member by name or number while typing."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QSignalBlocker, QStringListModel, Qt, Signal
from PySide6.QtWidgets import QCompleter, QLineEdit, QWidget

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _, pgettext
from secretariat.base.near import near_names
from secretariat.base.text import bare, search_key, search_words
from secretariat.dues.rows import PayerRow
from secretariat.ui import theme
from secretariat.ui.icons import icon
from secretariat.ui.widgets.completion import completion

_MOST = 12


class _Offered(QStringListModel):
    """The lines of those who are found; the one that says that nobody is cannot be chosen."""

    is_nobody = False

    def flags(self, index: QModelIndex | QPersistentModelIndex) -> Qt.ItemFlag:
        return Qt.ItemFlag.NoItemFlags if self.is_nobody else super().flags(index)


class PayerEdit(QLineEdit):
    """A member; any words of the name or the number, or of somebody who belongs to it, offer those who match.

    Where names are typed in a row it ``marks_first``, so that Entrée takes that one; never a name that is only near.
    """

    value_changed = Signal(object)

    def __init__(self, parent: QWidget | None = None, *, marks_first: bool = False) -> None:
        super().__init__(parent)
        self._marks_first = marks_first
        self._payers: tuple[PayerRow, ...] = ()
        self._found: list[PayerRow] = []
        self._is_near = False
        self._sought: Sequence[str] = ()
        self.person = ""  # by whose name the chosen member was found, if not by its own
        self._chosen: PayerRow | None = None
        self._reached = -1  # the line that the arrows came to
        self._words = _Offered(self)
        completer = completion(self._words, self, _("Members found"))
        completer.setCompletionMode(QCompleter.CompletionMode.UnfilteredPopupCompletion)
        completer.setMaxVisibleItems(_MOST)
        self.setCompleter(completer)
        self.setPlaceholderText(_("Name or number"))
        self._sign = self.addAction(icon("people", "text2"), QLineEdit.ActionPosition.LeadingPosition)
        self.textEdited.connect(self._look_up)
        completer.activated[QModelIndex].connect(self._picked)  # type: ignore[index]
        completer.highlighted[QModelIndex].connect(self._reach)  # type: ignore[index]
        theme.current().changed.connect(self._recolour)

    def _recolour(self) -> None:
        self._sign.setIcon(icon("people", "text2"))

    def set_payers(self, payers: Sequence[PayerRow]) -> None:
        """Offer these members; the chosen one stays."""
        self._payers = tuple(payers)
        if self._chosen is None and not self._found:  # typed before they were read
            self._look_up(self.text())

    def value(self) -> int | None:
        """The party id of the chosen member, or of the only one whom the words name."""
        payer = self._chosen or self._by_arrows() or self._only_found()
        return payer.party_id if payer is not None else None

    def checked_value(self) -> int | None:
        """The same; refuses words that name nobody."""
        if self.value() is None and self.text().strip():
            raise Refusal(N_("No member is chosen: pick one from the list that opens while typing."))
        return self.value()

    def set_value(self, party_id: Any) -> None:
        """Show the member with that party id, or nothing."""
        self._show(next((payer for payer in self._payers if payer.party_id == party_id), None))

    def show_payer(self, party_id: int, name: str, number: str) -> None:
        """Show a member, also one who came since the list was read."""
        self.set_value(party_id)
        if self._chosen is None:
            self._show(PayerRow(party_id=party_id, number=number, name=name, sort_key="", search_key=""))

    def _show(self, payer: PayerRow | None) -> None:
        self._chosen = payer
        self.setText(payer_words(payer) if payer is not None else "")
        self.setCursorPosition(0)
        if self.hasFocus():
            self.selectAll()

    def _look_up(self, text: str) -> None:
        had_one = self._chosen is not None
        self._chosen, self._reached = None, -1
        words = self._sought = search_words(text)
        self._found = []
        for payer in self._payers:
            if all(word in payer.search_key for word in words):
                self._found.append(payer)
                if len(self._found) == _MOST:
                    break
        self._found.sort(key=lambda payer: not begin_words(words, payer.name))
        if numbered := [payer for payer in self._payers if payer.number and payer.number == text.strip()]:
            self._found = numbered  # its figures may stand in the SIRET of others
        self._is_near = not self._found
        if self._is_near:
            near = near_names(text, (payer.name for payer in self._payers))
            self._found = [payer for payer in self._payers if payer.name in near][:_MOST]
        said = _("{name} (nearby name)") if self._is_near else "{name}"
        lines = [said.format(name=_found_as(payer, words)) for payer in self._found]
        self._words.is_nobody = not lines and bool(self._payers and words)
        self._words.setStringList([_("Nobody has this name")] if self._words.is_nobody else lines)
        if had_one:
            self.value_changed.emit(None)

    def _picked(self, index: QModelIndex) -> None:
        if index.isValid() and index.row() < len(self._found):
            self._choose(self._found[index.row()])

    def _reach(self, index: QModelIndex) -> None:
        self._reached = index.row()

    def _by_arrows(self) -> PayerRow | None:
        """The member whose line the arrows wrote into the field."""
        is_written = 0 <= self._reached < len(self._found) and self.text() == self._words.stringList()[self._reached]
        return self._found[self._reached] if is_written else None

    def focusOutEvent(self, event: Any) -> None:
        if (reached := self._by_arrows()) is not None and reached != self._chosen:
            self._choose(reached)
        self._take_only()
        super().focusOutEvent(event)

    def keyPressEvent(self, event: Any) -> None:
        before = self.text()
        super().keyPressEvent(event)
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self._take_only()
        elif self._marks_first and self.text() != before and len(self._found) > 1 and not self._is_near:
            completer = self.completer()
            if (popup := completer.popup()) is not None and popup.isVisible():
                with QSignalBlocker(completer):  # what is typed stays
                    popup.setCurrentIndex(completer.completionModel().index(0, 0))

    def _take_only(self) -> None:
        only = self._only_found()
        if self._chosen is None and only is not None:
            self._choose(only)

    def _only_found(self) -> PayerRow | None:
        """The one member whom the words typed name, when there is just one; a name that is only near is chosen."""
        return self._found[0] if len(self._found) == 1 and not self._is_near and self.text().strip() else None

    def _choose(self, payer: PayerRow) -> None:
        self._chosen, self.person = payer, _person(payer, self._sought)
        self.setText(payer_words(payer))
        self.value_changed.emit(payer.party_id)


def begin_words(words: Sequence[str], name: str) -> bool:
    """Whether each begins a word of the name: « me » is « Médias » before « Systèmes »."""
    return all(any(own.startswith(word) for own in search_words(name)) for word in words)


def _person(payer: PayerRow, words: Sequence[str]) -> str:
    """Whoever belongs to a member and was looked for."""
    own = search_key(payer.name, payer.number)
    others = {each: count for each in payer.people if (count := sum(word in bare(each) for word in words))}
    return "" if all(word in own for word in words) else max(others, key=others.__getitem__, default="")


def _found_as(payer: PayerRow, words: Sequence[str]) -> str:
    return " — ".join(filter(None, (_person(payer, words), payer_words(payer))))


def payer_words(payer: PayerRow) -> str:
    """« Nacelle · 0003 »."""
    left = pgettext("member", "has left") if payer.has_left else ""
    return " · ".join(filter(None, (payer.name, payer.number, left)))
