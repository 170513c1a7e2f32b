"""Edit the body of a letter: its blocks, its conditional paragraphs, and the popups of its fields and passages."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from PySide6.QtCore import QPointF, QRectF, Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent, QPainter, QPaintEvent, QTextBlock, QTextCursor, QTextDocument
from PySide6.QtWidgets import QFrame, QWidget

from secretariat.core.i18n import _
from secretariat.core.rich_text import MarkdownLine, MarkdownPart, MarkdownRun
from secretariat.features.mail.text.template_conditions import evaluate_condition
from secretariat.features.mail.text.template_document import (
    OBJECT_CHAR,
    format_case_path,
    is_block,
    parse_case_path,
    read_phrase,
    read_template,
    write_phrase,
)
from secretariat.features.mail.text.template_parser import TemplateConditionalNode, TemplateFieldNode, parse_template
from secretariat.features.mail.text.template_types import BOX, BOX_END, Placeholder, TemplateType, find_merge_field
from secretariat.features.mail.ui.composer.merge_field_list import MergeFieldList, MergeFieldMenu
from secretariat.features.mail.ui.composer.paragraph_switches import SWITCH_HEIGHT, ParagraphSwitches
from secretariat.features.mail.ui.composer.popups import ConditionalCasesPopup, FieldOriginPopup, get_global_cursor_rect
from secretariat.features.mail.ui.composer.template_edit import (
    PhraseEdit,
    TemplateTextEdit,
    insert_runs,
    list_paragraph_cases,
)
from secretariat.ui import theme
from secretariat.ui.widgets.rich_text_blocks import RichTextWriter, get_block_format, get_char_format, read_runs

_MARGIN = 20
_VEIL_OPACITY = 0.4
_ADDRESS_OR_DATE = re.compile(r"(https?:\S*|\w\.\w\S*|\d)/$")  # where « / » opens no menu


class LetterBodyEdit(TemplateTextEdit):
    """The editor of a letter's body. Its blocks cannot be deleted, since the letter would lack its agenda or amounts.

    ``origin_requested`` carries the name of a field whose value the user wants to edit.
    """

    origin_requested = Signal(str)
    editor_added = Signal(PhraseEdit)  # that of a case of a conditional passage
    # true after typing in e-mail-only or paper-only text; false once both are shown
    single_channel_edited = Signal(bool)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._hint = ""
        self._placeholders: Sequence[Placeholder] = ()
        self._block_marks: list[str] = []
        self._channel_edit = QTextCursor(self.document())
        self.setAccessibleName(_("Text of the message"))
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setProperty("bare", True)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)

        frame_format = self.document().rootFrame().frameFormat()
        frame_format.setMargin(theme.current().px(_MARGIN))
        frame_format.setTopMargin(theme.current().px(SWITCH_HEIGHT))  # Qt gives the first paragraph no margin
        self.document().rootFrame().setFrameFormat(frame_format)

        self.switches = ParagraphSwitches(self)
        self.menu = MergeFieldMenu(self)
        self.connect_field_list(self.menu)
        self.edited.connect(self._on_edited)

    def connect_field_list(self, field_list: MergeFieldList) -> None:
        """Connect a field list, so that the fields and paragraphs chosen in it are inserted."""
        field_list.chosen.connect(self.insert_field)
        field_list.paragraph_chosen.connect(self.insert_paragraph)

    def set_template_type(self, kind: TemplateType, *, has_organisations: bool = True) -> None:
        """Set the template type, which determines the blocks, the fields of the « / » menu and the hint text."""
        self.menu.set_template_type(kind, has_organisations=has_organisations)
        self._hint = kind.hint
        self._placeholders = kind.placeholders

    def set_merge_values(self, values: Mapping[str, Any], people: Sequence[Mapping[str, Any]] = ()) -> None:
        """Set the merge values of the previewed recipient, and of all ``people`` for counts (« 25 sur 182 »)."""
        self.values = values
        self.switches.people = people
        self.menu.set_hints({name: str(value) for name, value in values.items() if not isinstance(value, bool)})

    def _read_source(self, text: str) -> Sequence[MarkdownPart]:
        parts = read_template(text, self.values, self._placeholders)
        runs = (run for part in parts if isinstance(part, MarkdownLine) for run in part.runs)
        self._block_marks = [run.field for run in runs if is_block(run.field)]
        return parts

    def _on_edited(self) -> None:
        if not self.document().isRedoAvailable():  # what is undone was whole
            self._restore_blocks()
        position = self.textCursor().position() - 1
        if self._find_channel_depth(position):
            self._channel_edit.setPosition(position)
            self.single_channel_edited.emit(True)

    # Blocks and paragraphs

    def _iter_block_objects(self) -> Iterator[tuple[str, int]]:
        """Yield the mark and the position of each block."""
        match = self.document().find(OBJECT_CHAR)
        while not match.isNull():
            if is_block(field := self.get_field_at(match.selectionStart())):
                yield field, match.selectionStart()
            match = self.document().find(OBJECT_CHAR, match)

    def _restore_blocks(self) -> None:
        """Put the blocks that an edit removed back below the cursor, as part of that edit."""
        missing_marks = list(self._block_marks)
        for mark, _position in self._iter_block_objects() if missing_marks else ():
            if mark in missing_marks:
                missing_marks.remove(mark)
        if not missing_marks:
            return

        position = self.textCursor().position()
        cursor = self.select_range(position, position)
        if (table := cursor.currentTable()) is not None:
            cursor.setPosition(table.lastPosition() + 1)
        cursor.joinPreviousEditBlock()
        if not cursor.atBlockEnd():
            cursor.insertBlock()
            cursor.movePosition(QTextCursor.MoveOperation.PreviousCharacter)
        for mark in missing_marks:
            cursor.insertBlock(get_block_format(), get_char_format())
            insert_runs(cursor, (MarkdownRun(OBJECT_CHAR, field=mark),))
        cursor.endEditBlock()
        self.setTextCursor(self.select_range(position, position))

    def _is_hint(self, block: QTextBlock) -> bool:
        return bool(self._hint) and block.text().rstrip(". ") == self._hint

    def _select_paragraph(self, block: QTextBlock) -> QTextCursor:
        return self.select_range(block.position(), block.position() + block.length() - 1)

    def focus_text(self) -> None:
        """Take the focus, and select the hint if there is one, so that typing replaces it."""
        hint = self.document().find(self._hint, options=QTextDocument.FindFlag.FindCaseSensitively)
        if not hint.isNull() and self._is_hint(hint.block()):
            self.setTextCursor(self._select_paragraph(hint.block()))
        self.setFocus()

    def insert_paragraph(self, text: str) -> None:
        """Insert a paragraph below the current one, or instead of it if it is empty or a hint.

        If the cursor is in the salutation, the paragraph goes above the closing paragraph.
        """
        block = self.textCursor().block()
        if (table := self.textCursor().currentTable()) is not None:
            block = self.document().findBlock(table.lastPosition() + 1)
        elif block.blockNumber() == 0 and block.text():
            closing = self.document().lastBlock()
            while closing.blockNumber() > 1 and (not closing.text() or is_block(self.get_field_at(closing.position()))):
                closing = closing.previous()
            block = closing.previous() if closing.blockNumber() else block

        cursor = self._select_paragraph(block)
        cursor.beginEditBlock()
        if self._is_hint(block):
            cursor.removeSelectedText()
        elif block.text():
            cursor.clearSelection()
            cursor.insertBlock(get_block_format(), get_char_format())
        writer = RichTextWriter(cursor)
        for part in read_template(text, self.values):
            writer.write(part)
        cursor.endEditBlock()
        self.setTextCursor(cursor)
        self.setFocus()

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the text, dim the paragraphs that this recipient does not get, and draw a bar beside a box."""
        super().paintEvent(event)
        look = theme.current()
        painter = QPainter(self.viewport())
        box_top = None
        for mark, position in self._iter_block_objects() if BOX.mark in self._block_marks else ():
            rect = self.get_block_rect(self.document().findBlock(position))
            if mark == BOX.mark:
                box_top = rect.top()
            elif mark == BOX_END.mark and box_top is not None:
                bar = QRectF(look.px(_MARGIN) / 3, box_top, 3, rect.bottom() - box_top)
                painter.fillRect(bar, look.color("accent"))

        painter.setOpacity(_VEIL_OPACITY)
        for block, rect in self.iter_visible_blocks():
            conditions = (case.node.cases[0].condition for case in list_paragraph_cases(block))
            is_printed = all(evaluate_condition(condition, self.values) for condition in conditions)
            if not is_printed or (self._is_hint(block) and not self.textCursor().hasSelection()):
                painter.fillRect(rect.adjusted(0, 0, self.width(), 0), look.color("surface"))
        painter.end()

    # Keyboard and mouse

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Serve the « / » menu and the popup of a field first, and step over a block instead of deleting it."""
        popup = self.window().findChild(FieldOriginPopup) if event.key() == Qt.Key.Key_Escape else None
        if popup is not None:
            popup.close()
        elif not self.menu.handle_key(event) and not self._step_over_block(event):
            super().keyPressEvent(event)
            cursor = self.textCursor()
            is_in_address = _ADDRESS_OR_DATE.search(cursor.block().text()[: cursor.positionInBlock()])
            if event.text() == "/" and not self.isReadOnly() and not is_in_address:
                self.menu.open_at(self)

    def _step_over_block(self, event: QKeyEvent) -> bool:
        cursor = self.textCursor()
        step = {Qt.Key.Key_Backspace.value: -1, Qt.Key.Key_Delete.value: 1}.get(event.key())
        if step is None or cursor.hasSelection():
            return False

        deleted = cursor.position() + min(step, 0)
        joins_paragraphs = self.document().characterAt(deleted) == "\u2029"
        if joins_paragraphs and not all(self.document().findBlock(at).text() for at in (deleted, deleted + 1)):
            return False  # an empty paragraph goes
        neighbours = (deleted - 1, deleted + 1) if joins_paragraphs else (deleted,)
        if not any(is_block(self.get_field_at(position)) for position in neighbours):
            return False
        self.moveCursor(QTextCursor.MoveOperation.Right if step > 0 else QTextCursor.MoveOperation.Left)
        return True

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Select the clicked hint, or open the popup of the clicked conditional passage or merge field."""
        super().mouseReleaseEvent(event)
        self.menu.hide()
        if event.button() != Qt.MouseButton.LeftButton or self.textCursor().hasSelection():
            return
        point = event.position() + QPointF(0, self.verticalScrollBar().value())
        if self._is_hint(self.textCursor().block()):
            self.setTextCursor(self._select_paragraph(self.textCursor().block()))
        elif not self.isReadOnly():
            self._open_popup(self.document().documentLayout().hitTest(point, Qt.HitTestAccuracy.ExactHit))

    # Popups

    def open_popup_at_cursor(self) -> None:
        """Open the popup of the conditional passage or merge field next to the cursor (F2)."""
        position = self.textCursor().position()
        if not self.isReadOnly():
            self._open_popup(position, position - 1)

    def _open_popup(self, *positions: int) -> None:
        for position in positions:
            depth = len(self.get_path_at(position))
            if depth > len(list_paragraph_cases(self.document().findBlock(position))):
                self._open_cases(position, depth)
                return

        fields = [field for field in map(self.get_field_at, positions) if field.startswith("{{")]
        if fields and find_merge_field(name := TemplateFieldNode(fields[0]).name) is not None:
            popup = FieldOriginPopup(name, self.values, self)
            popup.edit_requested.connect(self.origin_requested)
            popup.open_at(get_global_cursor_rect(self))
            self.cursorPositionChanged.connect(popup.close)

    def _find_channel_depth(self, position: int) -> int:
        """Return the depth, from 1, of the passage at a position that differs by e-mail and on paper; else 0."""
        cases = enumerate(self.get_path_at(position), start=1)
        return next((depth for depth, case in cases if "by_email" in case.node.cases[0].condition), 0)

    def open_channel_cases(self) -> None:
        """Show the e-mail and paper variants of the passage last edited for only one channel."""
        position = self._channel_edit.position()
        if depth := self._find_channel_depth(position):
            self.setTextCursor(self._channel_edit)
            self._open_cases(position, depth)
        self.single_channel_edited.emit(False)

    def _open_cases(self, position: int, depth: int) -> None:
        """Open the popup of the passage that encloses a position at a depth, counted from 1."""
        path = self.get_path_at(position)[:depth]
        start = position
        while self.get_path_at(start - 1)[:depth] == path:
            start -= 1
        end = position
        while self.get_path_at(end)[:depth] == path:
            end += 1
        passage = self.select_range(start, end)

        document = QTextDocument()
        QTextCursor(document).insertFragment(passage.selection())
        block = document.begin() if document.begin().text() else document.lastBlock()
        runs = tuple(
            run._replace(passage=format_case_path(parse_case_path(run.passage)[depth - 1 :]))
            for run in read_runs(block)
        )
        earlier_keys = [case.key for _start, _end, earlier_path in self.iter_paths(0, start) for case in earlier_path]
        (node,) = parse_template(write_phrase(runs, earlier_keys))
        assert isinstance(node, TemplateConditionalNode)

        def replace_passage(source: str) -> None:
            passage.beginEditBlock()
            passage.removeSelectedText()
            insert_runs(passage, read_phrase(source, self.values, path[:-1]))
            passage.endEditBlock()

        popup = ConditionalCasesPopup(node, self.values, self)
        for editor in popup.editors:
            self.editor_added.emit(editor)
        popup.changed.connect(replace_passage)
        popup.focus_released.connect(self.setFocus)
        if depth == self._find_channel_depth(position):
            self.single_channel_edited.emit(False)
            popup.changed.connect(lambda _source: self.single_channel_edited.emit(False))
        popup.open_at(get_global_cursor_rect(self))
