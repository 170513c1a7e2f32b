"""Minutes opened at a sentence that the search found, its words marked until something is typed."""

from __future__ import annotations

from PySide6.QtCore import QEvent, QObject
from PySide6.QtGui import QTextBlock, QTextCursor
from PySide6.QtWidgets import QTextEdit

from secretariat.directory.places import Quoted
from secretariat.search.rules.excerpts import marked
from secretariat.search.rules.questions import question_of
from secretariat.search.rules.words import tokens
from secretariat.ui import theme
from secretariat.ui.meetings.minutes import MinutesView
from secretariat.ui.pause import pause


class Quoting(QObject):
    """Waits until the minutes of a meeting are on the screen; it ends when they are left, or changed by hand."""

    _is_there = False

    def __init__(self, view: MinutesView, meeting_id: int | None, quoted: Quoted) -> None:
        for earlier in view.findChildren(Quoting):
            earlier.end()
        super().__init__(view)
        self._view, self._meeting_id, self._quoted = view, meeting_id, quoted
        self._soon = pause(self, 0, self._show)
        view.text.laid_out.connect(self._soon.start)
        view.text.edited.connect(self.end)
        view.text.installEventFilter(self)
        self._soon.start()

    def eventFilter(self, _text: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.Show:
            self._soon.start()
        elif event.type() == QEvent.Type.Hide and self._is_there and not event.spontaneous():
            self.end()
        return False

    def end(self) -> None:
        """Take the marks away."""
        self._is_there, self._meeting_id = False, None
        self._view.text.setExtraSelections([])
        self.deleteLater()

    def _show(self) -> None:
        text, sheet = self._view.text, self._view.sheet
        if sheet is None or sheet.id != self._meeting_id or not text.isVisible() or (block := self._block()) is None:
            return
        said = block.text()
        marks = [_in_units(said, start, end) for start, end in marked(said, question_of(self._quoted.sought)).marks]
        text.setExtraSelections([_marking(block, start, end) for start, end in marks])
        if not self._is_there:
            self._is_there = True
            text.go(QTextCursor(block), share=3)

    def _block(self) -> QTextBlock | None:
        """The first one that holds the sentence below its heading, else anywhere."""
        document = self._view.text.document()
        blocks = [document.findBlockByNumber(at) for at in range(document.blockCount())]
        said = [" ".join(tokens(each.text())) for each in blocks]
        heading, sentence = (" ".join(tokens(each)) for each in (self._quoted.heading, self._quoted.sentence))
        first = said.index(heading) if heading and heading in said else 0
        # The page numbers a list by itself, and each cell of a table's line is a block.
        cell = " ".join(tokens(max(self._quoted.sentence.split(" · "), key=len)))
        for sought in filter(None, (sentence, sentence.lstrip("0123456789 "), cell)):
            for at in (*range(first, len(said)), *range(first)):
                if sought in said[at]:
                    return blocks[at]
        return None


def _in_units(text: str, *places: int) -> list[int]:
    """As Qt counts: an emoji is two."""
    return [len(text[:each].encode("utf-16-le", "replace")) // 2 for each in places]


def _marking(block: QTextBlock, start: int, end: int) -> QTextEdit.ExtraSelection:
    made, cursor = QTextEdit.ExtraSelection(), QTextCursor(block)
    cursor.setPosition(block.position() + start)
    cursor.setPosition(block.position() + end, QTextCursor.MoveMode.KeepAnchor)
    made.cursor = cursor
    made.format.setBackground(theme.current().color("warn_soft"))
    return made
