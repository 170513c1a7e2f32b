"""The page of the minutes: one text, in which facts take no typing and anything may be written between them."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

from PySide6.QtCore import QEvent, QMimeData, QPoint, QRectF, Qt, Signal
from PySide6.QtGui import (
    QContextMenuEvent,
    QInputMethodEvent,
    QKeyEvent,
    QKeySequence,
    QMouseEvent,
    QPaintEvent,
    QResizeEvent,
    QTextBlock,
    QTextCharFormat,
    QTextCursor,
    QWheelEvent,
)
from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _
from secretariat.meetings.writing.rules.entries import Entry
from secretariat.ui import theme
from secretariat.ui.meetings.minutes_document import MinutesDocument, Place
from secretariat.ui.meetings.minutes_paint import PAGE, box_of, ends_of, paint_page
from secretariat.ui.meetings.minutes_pen import key_of
from secretariat.ui.meetings.rich_text import ENTER, RichText
from secretariat.ui.widgets.plain import PlainMenu

_KEY, _MOVE = QKeySequence.StandardKey, QTextCursor.MoveOperation
_REMOVING = (
    (_KEY.DeleteStartOfWord, _MOVE.PreviousWord),
    (_KEY.DeleteEndOfWord, _MOVE.NextWord),
    (_KEY.Delete, _MOVE.NextCharacter),
    (_KEY.DeleteEndOfLine, _MOVE.NextCharacter),
    (_KEY.DeleteCompleteLine, _MOVE.NextBlock),
    (_KEY.Cut, _MOVE.NoMove),
)


class MinutesText(RichText):
    """``edited`` at each change by the user, ``laid_out`` when the page was made anew.

    ``answers_key`` is asked first about each key: whoever proposes something under the cursor takes some.
    """

    edited = Signal()
    laid_out = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setAccessibleName(_("Text of the minutes"))
        self.setProperty("bare", True)
        self.setAcceptDrops(False)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOn)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.page = MinutesDocument(self.document())
        self.answers_key: Callable[[QKeyEvent], bool] = lambda _event: False
        self._numbers: Mapping[str, tuple[int, ...]] = {}
        self._shown: tuple[Sequence[Entry], tuple[str, str], bool] | None = None
        self._body: str | None = None  # what stands in the page, unless it was edited since it was last asked for
        self._is_loading = False
        self.textChanged.connect(self._changed)
        theme.current().changed.connect(self._follow_theme)

    # What is shown

    def show_text(self, body: str, entries: Sequence[Entry], titles: tuple[str, str], *, is_locked: bool) -> None:
        """Show a text with the facts that it refers to; who is typing goes on at the same letter."""
        if self._shown != (entries, titles, is_locked) or body != self.body():
            is_first, self._shown = self._shown is None, (entries, titles, is_locked)
            self.setReadOnly(is_locked)
            if is_locked:  # it is still read with the keys
                self.setTextInteractionFlags(
                    self.textInteractionFlags() | Qt.TextInteractionFlag.TextSelectableByKeyboard
                )
            self._lay_out(body, None if is_first else self.place())

    def forget(self) -> None:
        """Show nothing, and take no key, until other minutes are read."""
        self._shown, self._body, self._is_loading = None, "", True
        self.setReadOnly(True)
        self.page.painted = {}
        self.clear()
        self._is_loading = False

    def body(self) -> str:
        """The text as it is kept: Markdown, with a reference for each fact."""
        if self._body is None:
            self._body = self.page.body()
        return self._body

    def show_numbers(self, numbers: Mapping[str, tuple[int, ...]]) -> None:
        """The numbers of what is missing, by the fact that lacks it."""
        if numbers != self._numbers:
            self._numbers = numbers
            self.viewport().update()

    def _lay_out(self, body: str, place: Place | None) -> None:
        assert self._shown is not None
        entries, titles, is_locked = self._shown
        bar, face, height = self.verticalScrollBar(), self.currentCharFormat(), self.cursorRect().top()
        scrolled, was_typing = bar.value(), not key_of(self.textCursor().block())
        self._is_loading = True
        self.page.lay_out(body, entries, titles, is_locked=is_locked)
        cursor = self.page.cursor_at(place) if place is not None else QTextCursor(self.document())
        self.document().clearUndoRedoStacks()
        self.setTextCursor(cursor)
        if place is not None:
            self.document().documentLayout().documentSize()  # lays out to the end: else the bar is too short
            is_in_sight = 0 <= height < self.viewport().height()
            bar.setValue(bar.value() + self.cursorRect().top() - height if is_in_sight else scrolled)
            if was_typing and not key_of(cursor.block()):
                self.setCurrentCharFormat(face)
        self._body, self._is_loading = body, False
        self.laid_out.emit()

    def _follow_theme(self) -> None:
        self._centre()
        if self._shown is not None:
            self._lay_out(self.body(), self.place())

    def _changed(self) -> None:
        if not self._is_loading:
            self._body = None
            self.edited.emit()

    # Where one is

    def place(self) -> Place:
        """Where the cursor stands."""
        return self.page.place_of(self.textCursor())

    def come_back(self, place: Place) -> None:
        """Put the cursor where it stood."""
        self.go(self.page.cursor_at(place), share=3)
        self.setFocus()

    def go(self, cursor: QTextCursor, share: int = 0) -> None:
        """Bring a place to the top of the page, or so that one ``share`` of its height stays above it."""
        self.setTextCursor(cursor)
        self.document().documentLayout().documentSize()
        above = self.viewport().height() // share if share else theme.current().px(16)
        self.verticalScrollBar().setValue(self.verticalScrollBar().value() + self.cursorRect().top() - above)

    def go_to_fact(self, key: str, *, to_write: bool = False) -> None:
        """Show a fact, the title where the text has none; ``to_write`` behind it."""
        start = next((piece.start for _source, piece in self.page.parts() if piece.key == key), 0)
        self.go(QTextCursor(self.document().findBlock(start)), share=4)
        if to_write:
            self.make_room()

    def fact(self) -> Entry | None:
        """The fact in which the cursor stands."""
        return self.page.entries.get(key_of(self.textCursor().block()))

    def facts_before(self) -> list[Entry]:
        """The facts from the cursor back to the last one with an hour, the nearest first."""
        block, found = self.textCursor().block(), []
        while block.isValid():
            if (entry := self.page.entries.get(key_of(block))) is not None:
                found.append(entry)
                if entry.instant is not None:
                    break
            block = ends_of(block)[0].previous()
        return found

    # Typing

    def make_room(self) -> None:
        """Before anything is written: of a selection only what was typed goes, and behind a fact a paragraph begins."""
        self._remove_typed(self.textCursor())
        block = self.textCursor().block()
        if key_of(block):
            following = ends_of(block)[1].next()
            is_there = following.isValid() and not key_of(following) and not following.text()
            self.setTextCursor(QTextCursor(following) if is_there else self.page.open_after(block))

    def _remove_typed(self, cursor: QTextCursor) -> bool:
        """Whether a selection touches a fact; its typed text is removed then."""
        parts = self.page.typed_in(cursor)
        if parts is None:
            return False
        own = self.textCursor()
        own.setPosition(own.selectionStart())
        if parts:
            own.beginEditBlock()
            for part in parts:
                part.removeSelectedText()
                self.page.drop_empty(part.block())
            own.endEditBlock()
        self.setTextCursor(own)
        return True

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if self.isReadOnly() or (not self.answers_key(event) and not self._guards(event)):
            super().keyPressEvent(event)

    def _guards(self, event: QKeyEvent) -> bool:
        """Keep a key off the facts; whether nothing is left to do."""
        cursor = self.textCursor()
        move = next((move for key, move in _REMOVING if event.matches(key)), None)
        if move is None and event.key() == Qt.Key.Key_Backspace and not event.matches(_KEY.Undo):
            if (
                cursor.atBlockStart()
                and cursor.currentList()
                and not key_of(cursor.block())
                and not cursor.hasSelection()
            ):
                self.toggle_list()
                return True
            move = _MOVE.PreviousCharacter
        if move is not None:
            if not cursor.hasSelection():
                cursor.movePosition(move, QTextCursor.MoveMode.KeepAnchor)
            if event.matches(_KEY.Cut):
                self.copy()
            return self._remove_typed(cursor)
        if event.key() in ENTER or (event.text() >= " " and event.text() != "\x7f"):
            is_command = event.modifiers() == Qt.KeyboardModifier.ControlModifier
            was_fact = bool(key_of(cursor.block()))
            if not is_command or event.key() in ENTER:
                self.make_room()
            return was_fact and event.key() in ENTER
        return False

    def inputMethodEvent(self, event: QInputMethodEvent) -> None:
        if not self.isReadOnly() and (event.commitString() or event.preeditString()):
            self.make_room()
        super().inputMethodEvent(event)

    def insertFromMimeData(self, source: QMimeData) -> None:
        self.make_room()
        super().insertFromMimeData(source)

    def mark(self, face: QTextCharFormat) -> None:
        parts = self.page.typed_in(self.textCursor())
        if parts is None:
            super().mark(face)
        for part in parts or ():
            part.mergeCharFormat(face)

    def is_in_typed(self) -> bool:
        """Whether the cursor and all that is selected stand in what can be typed."""
        return not self.isReadOnly() and self.page.typed_in(self.textCursor()) is None

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """A click between two facts begins a paragraph there."""
        super().mouseReleaseEvent(event)
        cursor = self.textCursor()
        if event.button() == Qt.MouseButton.LeftButton and not self.isReadOnly() and not cursor.hasSelection():
            above = self._above_gap(cursor.block(), event.position().y())
            if above is not None:
                following = above.next()
                is_typed = following.isValid() and not key_of(following)
                self.setTextCursor(QTextCursor(following) if is_typed else self.page.open_after(above))

    def _above_gap(self, block: QTextBlock, y: float) -> QTextBlock | None:
        if not key_of(block):
            return None
        first, last = ends_of(block)
        if y < box_of(self, first).top():
            return first.previous() if key_of(first.previous()) else None
        return last if y > box_of(self, last).bottom() else None

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        menu, is_typed, is_selected = PlainMenu(self), self.is_in_typed(), self.textCursor().hasSelection()
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for text, call, is_enabled in (
            (_("Cut"), self.cut, is_typed and is_selected),
            (_("Copy"), self.copy, is_selected),
            (_("Paste"), self.paste, not self.isReadOnly()),
            (_("Bold"), self.toggle_bold, is_typed),
            (_("Bullets"), self.toggle_list, is_typed),
            (_("Table"), self.insert_table, is_typed),
        ):
            action = menu.addAction(text)
            action.triggered.connect(lambda _checked=False, call=call: call())
            action.setEnabled(is_enabled)
        menu.popup(event.globalPos())

    # The sheet

    def event(self, event: QEvent) -> bool:
        if isinstance(event, QWheelEvent):  # beside the sheet too
            self.wheelEvent(event)
            return True
        return super().event(event)

    def resizeEvent(self, event: QResizeEvent) -> None:
        self._centre()
        super().resizeEvent(event)

    def _centre(self) -> None:
        spare = max(0, self.width() - self.verticalScrollBar().sizeHint().width() - theme.current().px(PAGE))
        if self.viewportMargins().left() + self.viewportMargins().right() != spare:
            self.setViewportMargins(spare // 2, 0, spare - spare // 2, 0)

    def paintEvent(self, event: QPaintEvent) -> None:
        paint_page(self, self.page.painted, self._numbers, QRectF(event.rect()))
        super().paintEvent(event)

    def top_position(self) -> int:
        """The position in the text of what is read now, a quarter down the page."""
        return self.cursorForPosition(QPoint(0, self.viewport().height() // 4 + 8)).position()
