"""Provide the text editor of minutes, in which the user writes around the passages that the program writes."""

from __future__ import annotations

from PySide6.QtCore import QMimeData, QPoint, Qt, Signal
from PySide6.QtGui import (
    QContextMenuEvent,
    QInputMethodEvent,
    QKeyEvent,
    QKeySequence,
    QMouseEvent,
    QPaintEvent,
    QTextBlock,
    QTextCharFormat,
    QTextCursor,
    QTextDocument,
)
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.rich_text import MarkdownLine
from secretariat.features.meetings.ui.minutes.background_painting import (
    get_frame_rect,
    get_menu_button_rect,
    get_passage_rect,
    paint_block_frames,
    paint_hint,
)
from secretariat.features.meetings.ui.minutes.notes_edit import NotesEdit
from secretariat.features.meetings.ui.minutes.passages import Passages
from secretariat.features.meetings.ui.minutes.qt_document import (
    CursorPosition,
    MinutesDocument,
)
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.rich_text_blocks import RichTextWriter, get_fact_key, remove_list_item
from secretariat.ui.widgets.rich_text_edit import ENTER

_KEY = QKeySequence.StandardKey
_MOVE = QTextCursor.MoveOperation
_DELETE_CHARACTER = "\x7f"
_DELETION_KEYS = (
    (_KEY.DeleteStartOfWord, _MOVE.PreviousWord),
    (_KEY.DeleteEndOfWord, _MOVE.NextWord),
    (_KEY.Delete, _MOVE.NextCharacter),
    (_KEY.DeleteEndOfLine, _MOVE.NextCharacter),
    (_KEY.DeleteCompleteLine, _MOVE.NextBlock),
    (_KEY.Cut, _MOVE.NoMove),
)


class MinutesTextEdit(NotesEdit):
    """Edit the text of minutes. No key, cut or paste changes the opening, the blocks or the signatures.

    ``edited`` fires at each user change and ``laid_out`` after the document is rebuilt.
    """

    laid_out = Signal()
    block_clicked = Signal(str, str, int)  # the key of a block, the line clicked, and the offset in that line
    menu_requested = Signal(str, QPoint)  # the key of a passage, and a position on the screen

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setAccessibleName(_("Text of the minutes"))
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.viewport().setMouseTracking(True)

        self.page = MinutesDocument(self.document())
        self._passages: Passages | None = None
        self._awaited_key = ""
        self._body: str | None = None  # cached Markdown; None after an edit

    # Content

    def show_text(self, body: str, passages: Passages, *, is_locked: bool) -> None:
        """Show the Markdown ``body`` with its passages, preserving the cursor position."""
        if (passages, is_locked, body) == (self._passages, self.isReadOnly(), self.body()):
            return

        is_first = self._passages is None
        position = None if is_first or is_locked else self.page.capture_position(self.textCursor())
        self._passages = passages
        self._set_locked(is_locked)
        self._render(body, position)
        if is_first and not is_locked:
            self._go_to_first_free_line()

    def reset(self) -> None:
        """Clear the editor and make it read-only until other minutes are loaded."""
        self._passages = None
        self.text_number += 1
        self._awaited_key = ""
        self._set_locked(True)
        self._render("", None)

    def body(self) -> str:
        """Return the text as stored: Markdown with a reference for each block."""
        if self._body is None:
            self._body = self.page.to_markdown()
        return self._body

    def _set_locked(self, is_locked: bool) -> None:
        set_prop(self, readOnly=is_locked)  # setReadOnly would keep the former background
        self.setTextInteractionFlags(self.textInteractionFlags() | Qt.TextInteractionFlag.TextSelectableByKeyboard)

    def _render(self, body: str, position: CursorPosition | None) -> None:
        bar = self.verticalScrollBar()
        text_format = self.currentCharFormat()
        height = self.cursorRect().top()
        scrolled = bar.value()
        was_in_free_text = self.is_in_free_text()

        self._is_loading = True
        self.page.render(body, self._passages or Passages(), is_locked=self.isReadOnly())
        cursor = self.page.restore_cursor(position) if position is not None else QTextCursor(self.document())
        self.document().clearUndoRedoStacks()
        self.setTextCursor(cursor)

        # Keep the cursor's line at the same height on the screen, if it was in view.
        if position is not None:
            self.document().documentLayout().documentSize()  # force a full layout for the scroll range
            is_visible = 0 <= height < self.viewport().height()
            bar.setValue(bar.value() + self.cursorRect().top() - height if is_visible and scrolled else scrolled)
            if was_in_free_text and self.is_in_free_text() and cursor.block().text():
                self.setCurrentCharFormat(text_format)

        self._body = body
        self._is_loading = False
        self.laid_out.emit()
        if self._awaited_key:
            self.go_below_block(self._awaited_key)

    def _on_theme_changed(self) -> None:
        position = None if self.isReadOnly() else self.page.capture_position(self.textCursor())
        self._render(self.body(), position)

    def _on_text_changed(self) -> None:
        if not self._is_loading:
            self._body = None
            self.edited.emit()

    # Cursor position

    def current_key(self) -> str:
        """Return the key of the passage under the cursor; empty in free text."""
        return get_fact_key(self.textCursor().block())

    def find_passage(self, key: str) -> QTextBlock | None:
        """Return the first line of a passage, or None if the text does not show it."""
        starts = (span.start for _source, span in self.page.read_paragraphs() if span.key == key)
        return next(map(self.document().findBlock, starts), None)

    def scroll_to(self, cursor: QTextCursor) -> None:
        """Move the cursor, and scroll it to a third of the view's height."""
        self.setTextCursor(cursor)
        self.document().documentLayout().documentSize()  # force a full layout for the scroll range
        bar = self.verticalScrollBar()
        bar.setValue(bar.value() + self.cursorRect().top() - self.viewport().height() // 3)

    def go_below_block(self, key: str) -> None:
        """Put the cursor under a block that was just saved, as soon as the text shows it."""
        line = self.find_passage(key)
        self._awaited_key = key if line is None else ""
        if line is not None and not self.isReadOnly():
            self.scroll_to(self.page.open_paragraph_after(line))

    def _go_to_first_free_line(self) -> None:
        """Put the cursor where writing starts: at the end of the first paragraph, or under a first heading."""
        cursor = self.textCursor()
        cursor.setPosition(next(span.end for _source, span in self.page.read_paragraphs() if not span.key))
        following = cursor.block().next()
        has_text_below = following.text() and not get_fact_key(following) and not following.blockFormat().headingLevel()
        if cursor.blockFormat().headingLevel() and has_text_below:
            cursor.setPosition(following.position() + following.length() - 1)
        elif cursor.blockFormat().headingLevel():
            self._is_loading = True
            cursor = self.page.open_paragraph_after(cursor.block())
            self.document().clearUndoRedoStacks()
            self._is_loading = False
        self.setTextCursor(cursor)

    # Typing

    def is_in_free_text(self) -> bool:
        """Return whether the cursor and the whole selection are outside the passages, in a text that is not locked."""
        return not self.isReadOnly() and self.page.find_free_ranges(self.textCursor()) is None

    def can_correct(self, block: QTextBlock) -> bool:
        return super().can_correct(block) and not get_fact_key(block)

    def _start_paragraph(self) -> None:
        self._drop_selection_across_passages()
        if self.current_key():
            self.setTextCursor(self.page.open_paragraph_after(self.textCursor().block()))
        else:
            super()._start_paragraph()

    def _has_selected_paragraph(self) -> bool:
        return super()._has_selected_paragraph() and self.is_in_free_text()

    def _drop_selection_across_passages(self) -> None:
        if self.is_in_free_text():
            return

        # Setting the cursor scrolls to it, which would put another passage under the mouse.
        bar = self.verticalScrollBar()
        scrolled = bar.value()
        cursor = self.textCursor()
        cursor.clearSelection()
        self.setTextCursor(cursor)
        bar.setValue(scrolled)

    def _prepare_typing(self) -> None:
        """Make sure that typed text replaces only free text, and lands in free text."""
        self._remove_around_passages(self.textCursor())
        if self.current_key():
            self._start_paragraph()

    def _remove_around_passages(self, selection: QTextCursor) -> bool:
        """If a selection touches a passage, remove only its free text and return True."""
        ranges = self.page.find_free_ranges(selection)
        if ranges is None:
            return False

        selection.beginEditBlock()
        for free_range in ranges:
            if free_range.hasSelection():
                free_range.removeSelectedText()
                if not free_range.block().text():  # It is no longer a heading or an item.
                    RichTextWriter(free_range).write(MarkdownLine(()))
        selection.endEditBlock()

        if self.textCursor().hasSelection() and ranges:
            self.setTextCursor(ranges[0])
        self._drop_selection_across_passages()
        return True

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if self.isReadOnly() or not self._protect_passages(event):
            super().keyPressEvent(event)

    def _protect_passages(self, event: QKeyEvent) -> bool:
        """Prevent a key from changing a passage. Return True if the key was fully handled."""
        cursor = self.textCursor()
        move = next((move for key, move in _DELETION_KEYS if event.matches(key)), None)
        if move is None and event.key() == Qt.Key.Key_Backspace and not event.matches(_KEY.Undo):
            if self.is_in_free_text() and self.remove_paragraph_style():
                return True
            move = _MOVE.PreviousCharacter

        if move is not None:
            if not cursor.hasSelection():
                cursor.movePosition(move, QTextCursor.MoveMode.KeepAnchor)
            if event.matches(_KEY.Cut):
                self.copy()
            return self._remove_around_passages(cursor)

        if event.key() in ENTER and not self.is_in_free_text():
            self._start_paragraph()
            return True

        is_character = event.text() == "\t" or (event.text() >= " " and event.text() != _DELETE_CHARACTER)
        if is_character and event.modifiers() != Qt.KeyboardModifier.ControlModifier:
            self._prepare_typing()
        return False

    def inputMethodEvent(self, event: QInputMethodEvent) -> None:
        """Make sure that composed characters are handled like typed ones."""
        if not self.isReadOnly() and (event.commitString() or event.preeditString()):
            self._prepare_typing()
        super().inputMethodEvent(event)

    def apply_format(self, text_format: QTextCharFormat) -> None:
        """Format only the free text of the selection."""
        ranges = self.page.find_free_ranges(self.textCursor())
        if ranges is None:
            super().apply_format(text_format)
        for free_range in ranges or ():
            free_range.mergeCharFormat(text_format)

    # Clipboard

    def cut(self) -> None:
        self.copy()
        if not self._remove_around_passages(self.textCursor()):
            super().cut()

    def createMimeDataFromSelection(self) -> QMimeData:
        """Copy only the free text of a selection that spans passages, so that pasting it repeats none of them."""
        ranges = self.page.find_free_ranges(self.textCursor())
        if not ranges or self.isReadOnly():
            return super().createMimeDataFromSelection()

        copied = QTextDocument()
        cursor = QTextCursor(copied)
        for free_range in filter(QTextCursor.hasSelection, ranges):
            if not cursor.atStart():
                cursor.insertBlock()
                remove_list_item(cursor)
            cursor.setBlockFormat(self.document().findBlock(free_range.selectionStart()).blockFormat())
            cursor.insertFragment(free_range.selection())

        data = QMimeData()
        data.setText(copied.toPlainText())
        data.setHtml(copied.toHtml())
        return data

    def insertFromMimeData(self, source: QMimeData) -> None:
        self._prepare_typing()
        super().insertFromMimeData(source)

    # Mouse

    def _find_passage_at(self, point: QPoint) -> QTextBlock | None:
        line = self.cursorForPosition(point).block()
        key = get_fact_key(line)
        if not key or self.isReadOnly() or self._is_after_opening(point):
            return None
        rect = get_frame_rect(self, line) if key in self.page.blocks else get_passage_rect(self, line)
        return line if rect.contains(point) else None

    def _is_after_opening(self, point: QPoint) -> bool:
        """Return whether a point is in the blank space that ends the last line of the opening."""
        opening = self._passages.opening if self._passages else ()
        cursor = self.cursorForPosition(point)
        key = get_fact_key(cursor.block())
        is_last_paragraph = bool(opening) and key == opening[-1].key and get_fact_key(cursor.block().next()) != key
        return is_last_paragraph and cursor.atBlockEnd() and point.x() > self.cursorRect(cursor).left()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Start a new selection rather than a drag, which would remove the dragged text wherever it is dropped."""
        if event.button() == Qt.MouseButton.LeftButton and not event.modifiers():
            self._drop_selection_across_passages()
        super().mousePressEvent(event)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        super().mouseMoveEvent(event)
        is_over_passage = self._find_passage_at(event.position().toPoint()) is not None
        self.viewport().setCursor(Qt.CursorShape.PointingHandCursor if is_over_passage else Qt.CursorShape.IBeamCursor)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Report a click on a block, ask for the menu of a passage, or start a paragraph in a gap."""
        super().mouseReleaseEvent(event)
        if self.isReadOnly() or event.button() != Qt.MouseButton.LeftButton or self.textCursor().hasSelection():
            return

        line = self._find_passage_at(event.position().toPoint())
        if line is None:
            self._start_paragraph_in_gap(event.position().toPoint())
            return

        key = get_fact_key(line)
        is_on_menu_button = get_menu_button_rect(get_frame_rect(self, line)).contains(event.position())
        if key in self.page.blocks and not is_on_menu_button:
            self.block_clicked.emit(key, line.text(), self.textCursor().positionInBlock())
        else:
            self.menu_requested.emit(key, event.globalPosition().toPoint())

    def _start_paragraph_in_gap(self, point: QPoint) -> None:
        """Give a line to write on if a point is after the opening, or between a heading and a heading or passage."""
        line = self.cursorForPosition(point).block()
        if self._is_after_opening(point):
            self.setTextCursor(self.page.open_paragraph_after(line))
            return

        end = QTextCursor(line)
        end.movePosition(_MOVE.EndOfBlock)
        if point.y() < self.cursorRect(QTextCursor(line)).top():
            above = line.previous()
        elif point.y() > self.cursorRect(end).bottom():
            above = line
        else:
            return

        sides = [side for side in (above, above.next()) if not get_fact_key(side)]
        if above.isValid() and sides and all(side.blockFormat().headingLevel() for side in sides):
            self.setTextCursor(self.page.open_paragraph_after(above))

    def open_edit_menu(self, event: QContextMenuEvent) -> None:
        """Ask for the menu of a passage, or show the clipboard's."""
        is_selected = self.textCursor().hasSelection()
        is_keyboard = event.reason() == QContextMenuEvent.Reason.Keyboard
        line = self.textCursor().block() if is_keyboard else self.cursorForPosition(event.pos()).block()
        if get_fact_key(line) and not is_selected and not self.isReadOnly():
            self.menu_requested.emit(get_fact_key(line), event.globalPos())
            return

        menu = PlainMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.addAction(_("Cut"), self.cut).setEnabled(is_selected and not self.isReadOnly())
        menu.addAction(_("Copy"), self.copy).setEnabled(is_selected)
        menu.addAction(_("Paste"), self.paste).setEnabled(not self.isReadOnly())
        menu.popup(event.globalPos())

    def _is_blank(self) -> bool:
        """Return whether the cursor is on an empty line between the opening and the signatures, with nothing else."""
        line = self.textCursor().block()
        return self.is_in_free_text() and not line.text() and not line.textList() and not self.body()

    def paintEvent(self, event: QPaintEvent) -> None:
        paint_block_frames(self, self.page.blocks)
        if self._is_blank():
            paint_hint(self, _("Type “1. Concert” to start a topic, or paste your notes."))
        super().paintEvent(event)
