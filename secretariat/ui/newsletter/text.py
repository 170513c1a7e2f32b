"""A text of the letter in a field as high as it is, with its tiles."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from PySide6.QtCore import QEvent, QObject, Signal
from PySide6.QtGui import QGuiApplication, QKeyEvent, QKeySequence, QTextCursor
from PySide6.QtWidgets import QApplication, QFrame, QTextEdit, QWidget

from secretariat.mailing.phrases.wordings import WordingKind
from secretariat.ui.letters.sheet import LetterSheet
from secretariat.ui.pause import pause
from secretariat.ui.sight import keep_in_sight
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import column

_PAUSE_MS = 400
_LINK = re.compile(r"(https?://|www\.)[^\s/]+\.\S+")
_END_OF_SENTENCE = re.compile(r"[.!?…]\s+")


def copied_link() -> str:
    """The address that was copied; empty when it was anything else."""
    text = QGuiApplication.clipboard().text().strip()
    return text if _LINK.fullmatch(text) else ""


class _Sheet(LetterSheet):
    """``link_pasted`` instead of typing an address into the text."""

    link_pasted = Signal(str)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if isinstance(event, QKeyEvent) and event.type() == QEvent.Type.KeyPress:
            link = copied_link() if event.matches(QKeySequence.StandardKey.Paste) else ""
            # After « Inscrivez-vous ici : » it belongs to the sentence.
            cursor = watched.textCursor() if isinstance(watched, QTextEdit) else None
            if link and not (cursor is not None and cursor.selectionStart() > cursor.block().position()):
                self.link_pasted.emit(link)
                return True
        return super().eventFilter(watched, event)


class TextField(QFrame):
    """``typed`` after a short pause, ``left`` when the cursor goes elsewhere."""

    typed = Signal()
    left = Signal()

    def __init__(self, name: str, around: QWidget) -> None:
        """The list of fields that « / » opens lies over ``around``."""
        super().__init__()
        self.setProperty("tags", True)
        self.sheet = _Sheet(is_small=True)
        self.sheet.setAccessibleName(name)
        self.sheet.menu.lie_over(around)
        self.has_cursor = False
        self._wait = pause(self, _PAUSE_MS, self.typed)
        self._leaving = pause(self, 0, lambda: self._set_cursor(False))
        self.sheet.changed.connect(self._wait.start)
        self.sheet.changed.connect(self._follow_cursor)
        self.setFocusProxy(self.sheet)
        self.setLayout(column(self.sheet, spacing=0, margins=(7, 5, 7, 5)))
        application = QApplication.instance()
        assert isinstance(application, QApplication)
        application.focusChanged.connect(self._follow_focus)

    def set_read_only(self, is_read_only: bool) -> None:
        """Show the text of a letter that has left, or let it be typed in."""
        self.setEnabled(not is_read_only)
        if is_read_only:
            self._set_cursor(False)

    def begin(self, kind: WordingKind, text: str, values: Mapping[str, Any]) -> None:
        """Show a text as it reads for somebody."""
        self.sheet.set_kind(kind)
        self.sheet.set_readers(values)
        self.sheet.set_template(text)

    def text(self) -> str:
        """The text as it is kept."""
        return self.sheet.template()

    @property
    def is_new(self) -> bool:
        """Nothing was shown yet."""
        return not self.sheet.editors()

    @property
    def is_typing(self) -> bool:
        """Something was typed that nobody was told yet."""
        return self._wait.isActive()

    def take_cursor(self, *, on_last_sentence: bool) -> None:
        """Put the cursor at the end; what was said last week is selected, for who types over it."""
        last = self.sheet.editors()[-1]
        cursor = last.textCursor()
        cursor.movePosition(QTextCursor.MoveOperation.End)
        if on_last_sentence:
            ends = [found.end() for found in _END_OF_SENTENCE.finditer(last.toPlainText().rstrip())]
            cursor.setPosition(ends[-1] if ends else 0)
            cursor.movePosition(QTextCursor.MoveOperation.End, QTextCursor.MoveMode.KeepAnchor)
        last.setTextCursor(cursor)
        last.setFocus()

    def flush(self) -> None:
        """Tell what was typed at once."""
        if self._wait.isActive():
            self._wait.stop()
            self.typed.emit()

    def _follow_cursor(self) -> None:
        if self.has_cursor:
            keep_in_sight(self)

    def _follow_focus(self, _before: QWidget | None, now: QWidget | None) -> None:
        if now is None:
            return  # another window has the keyboard: whoever comes back goes on typing
        if self.isAncestorOf(now):
            self._leaving.stop()
            self._set_cursor(True)
        elif self.has_cursor:
            self._leaving.start()  # at Entrée, the new paragraph gets the cursor in a moment

    def _set_cursor(self, has_cursor: bool) -> None:
        if has_cursor == self.has_cursor:
            return
        self.has_cursor = has_cursor
        set_prop(self, within=has_cursor)
        edge = 6 if has_cursor else 7
        self.layout().setContentsMargins(edge, edge - 2, edge, edge - 2)  # type: ignore[union-attr]
        if not has_cursor:
            self.sheet.menu.hide()
            self.flush()
            self.left.emit()
