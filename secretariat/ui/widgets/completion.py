"""What may be meant, offered below the field while one types."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import QEvent, QModelIndex, QObject, QPersistentModelIndex, QStringListModel, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QCompleter, QWidget

from secretariat.base.text import bare

_KEY = Qt.ItemDataRole.UserRole
_LEAVING = (Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_Tab)
_HELD = (Qt.Key.Key_Control, Qt.Key.Key_Alt, Qt.Key.Key_AltGr, Qt.Key.Key_Shift)


def _is_command(event: QKeyEvent) -> bool:
    is_held = bool(event.modifiers() & (Qt.KeyboardModifier.ControlModifier | Qt.KeyboardModifier.AltModifier))
    return (is_held and event.key() not in _HELD) or Qt.Key.Key_F1 <= event.key() <= Qt.Key.Key_F12


class _Words(QStringListModel):
    """Words, and the same as names are compared."""

    def __init__(self, words: list[str], parent: QWidget) -> None:
        super().__init__(words, parent)
        self._keys = [bare(word) for word in words]

    def data(self, index: QModelIndex | QPersistentModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        return self._keys[index.row()] if role == _KEY else super().data(index, role)


class _Completer(QCompleter):
    """Closes its list for the keys that are the form's or the window's, as Ctrl+Entrée and Ctrl+K."""

    is_closed = False

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        # Asking for the list makes it: not while its field is being taken apart.
        if not isinstance(event, QKeyEvent) or (popup := self.popup()) is None or watched is not popup:
            return super().eventFilter(watched, event)
        # A shortcut is asked for before its key is pressed, and then that key never comes.
        if event.type() in (QEvent.Type.ShortcutOverride, QEvent.Type.KeyPress) and _is_command(event):
            popup.hide()
            return QApplication.sendEvent(self.widget(), event)
        is_leaving = event.type() == QEvent.Type.KeyPress and event.key() in _LEAVING
        if self.is_closed and is_leaving and not popup.currentIndex().isValid():
            model, typed = self.completionModel(), bare(self.completionPrefix())
            offered = [model.index(at, 0) for at in range(self.completionCount())]
            meant = [each for each in offered if bare(each.data()) == typed] or offered
            if meant:
                popup.setCurrentIndex(meant[0])
            if len(meant) > 1:
                return True
        return super().eventFilter(watched, event)


class _NameCompleter(_Completer):
    """Finds « N’Diaye » for « ndiaye », and writes « N’Diaye »."""

    def splitPath(self, path: str) -> list[str]:
        return [bare(path)]

    def pathFromIndex(self, index: QModelIndex | QPersistentModelIndex) -> str:
        return str(index.data())


def completion(
    words: QStringListModel | Sequence[str], parent: QWidget, name: str = "", *, is_closed: bool = False
) -> QCompleter:
    """A completer that finds any part of the words, however people write them; its list looks like those of the fields
    that open. Who gives a model chooses by himself what it offers. Where nothing else may be typed, the list
    ``is_closed``: Entrée and Tab take the only one that is meant; among several they go to the first."""
    if isinstance(words, QStringListModel):
        completer = _Completer(words, parent)
    else:
        completer = _NameCompleter(_Words(list(words), parent), parent)
        completer.setCompletionRole(_KEY)
    completer.is_closed = is_closed
    completer.setCaseSensitivity(Qt.CaseSensitivity.CaseInsensitive)
    completer.setFilterMode(Qt.MatchFlag.MatchContains)
    popup = completer.popup()
    if popup is not None:
        popup.setProperty("popup", True)
        popup.setAccessibleName(name)
    return completer
