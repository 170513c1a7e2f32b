"""Provide a text editor limited to formatting that Markdown can store: headings, lists, tables, links, pictures."""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import partial
from itertools import groupby

from PySide6.QtCore import QEvent, QMimeData, QPoint, QSignalBlocker, Qt, QUrl, Signal
from PySide6.QtGui import (
    QContextMenuEvent,
    QFont,
    QImage,
    QKeyEvent,
    QKeySequence,
    QMouseEvent,
    QTextCharFormat,
    QTextCursor,
    QTextDocument,
)
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.rich_text import (
    BULLET,
    MAX_LIST_DEPTH,
    MarkdownLine,
    MarkdownPart,
    MarkdownRun,
    MarkdownTable,
    format_markdown,
    parse_markdown,
)
from secretariat.core.text_pictures import PICTURE_NAME, PictureWidth
from secretariat.formats.pasted_rich_text import PastedContent
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.rich_text_blocks import (
    PASSAGE_PROPERTY,
    RichTextWriter,
    format_resource_name,
    get_block_format,
    get_char_format,
    get_list_depth,
    get_list_number,
    insert_run,
    iter_pictures,
    iter_spans,
    read_line,
    read_picture,
    remove_list_item,
    set_list_item,
)
from secretariat.ui.widgets.rich_text_dialogs import RichTextLinkDialog, RichTextPictureDialog
from secretariat.ui.widgets.rich_text_paste import describe_losses, insert_pasted_parts, leave_picture_line
from secretariat.ui.widgets.rich_text_pictures import (
    EditorPictures,
    PictureSource,
    ReadyPaste,
    is_picture_file,
    keep_stored_pictures,
    list_local_files,
    read_clipboard,
    read_files,
)
from secretariat.ui.widgets.spell_checked_edit import SpellCheckedEdit

_TYPED_STYLE = re.compile(r"[-*•]|1\.|#{1,3}")
_BOLD = (Qt.Key.Key_G, Qt.Key.Key_B)
_ITALIC = (Qt.Key.Key_I,)
_REDO = (Qt.Key.Key_Y,)  # the window's shortcut, which Qt gives to a text only on some systems
_TABS = (Qt.Key.Key_Tab, Qt.Key.Key_Backtab)
ENTER = (Qt.Key.Key_Return, Qt.Key.Key_Enter)
_SPACES = (" ", "\u00a0")


class RichTextEdit(SpellCheckedEdit):
    """Edit formatted text that is stored as Markdown. Pasted text loses its fonts and colours.

    Ctrl+G or Ctrl+B toggles bold and Ctrl+I italics. « - » or « 1. » starts a list, Tab at the start of an item nests
    it, and « # » starts a heading. ``edited`` fires at each change, except those of ``set_markdown``.
    """

    edited = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setTabChangesFocus(True)
        self.document().setIndentWidth(theme.current().px(22))
        self._is_loading = False
        self.text_number = 0  # rises when another text is loaded, into which an unfinished paste must not go
        self._ui_context: UiContext | None = None
        self._pictures: EditorPictures | None = None
        self.textChanged.connect(self._on_text_changed)
        theme.current().changed.connect(self._on_theme_changed)

    def use_context(self, context: UiContext) -> None:
        """Let the editor store and show pictures, and post notices. Call it before loading a text."""
        self._ui_context = context
        self._pictures = EditorPictures(context, self)
        self._pictures.loaded.connect(self._show_loaded_picture)

    def set_markdown(self, text: str) -> None:
        """Replace the text and clear the undo history."""
        self._is_loading = True
        self.text_number += 1
        self.clear()

        cursor = QTextCursor(self.document())
        cursor.beginEditBlock()
        writer = RichTextWriter(cursor)
        for part in parse_markdown(text) or (MarkdownLine(()),):
            writer.write(part)
        cursor.endEditBlock()

        self.document().clearUndoRedoStacks()
        self.moveCursor(QTextCursor.MoveOperation.Start)
        self._is_loading = False

    def markdown(self) -> str:
        """Return the text as Markdown, without empty paragraphs or a final newline."""
        return format_markdown(span.part for span in iter_spans(self.document()) if span.part is not None)

    def _on_text_changed(self) -> None:
        if not self._is_loading:
            self.edited.emit()

    def _on_theme_changed(self) -> None:
        """Lay the text out again, because its sizes and colours are those of the former theme."""
        position = self.textCursor().position()
        self.set_markdown(self.markdown())
        cursor = self.textCursor()
        cursor.setPosition(min(position, self.document().characterCount() - 1))
        self.setTextCursor(cursor)

    def is_in_free_text(self) -> bool:
        """Return whether the paragraphs under the cursor may be restyled."""
        return not self.isReadOnly()

    def toggle_bold(self) -> None:
        text_format = QTextCharFormat()
        text_format.setFontWeight(
            QFont.Weight.Normal if self.fontWeight() >= QFont.Weight.DemiBold else QFont.Weight.DemiBold
        )
        self.apply_format(text_format)

    def toggle_italic(self) -> None:
        text_format = QTextCharFormat()
        text_format.setFontItalic(not self.fontItalic())
        self.apply_format(text_format)

    def apply_format(self, text_format: QTextCharFormat) -> None:
        """Apply a character format to the selection, or to the text typed next."""
        self.mergeCurrentCharFormat(text_format)

    def toggle_list(self, number: int = BULLET) -> None:
        """Turn the selected paragraphs into a bulleted list or one numbered from ``number``, or back."""
        cursor = self.textCursor()
        if cursor.currentTable() is not None:
            return
        block_number = get_list_number(cursor.block())
        if block_number is not None and (block_number == BULLET) == (number == BULLET):
            remove_list_item(cursor)
            return

        cursor.beginEditBlock()
        if cursor.blockFormat().headingLevel():
            self.set_heading(0)
        set_list_item(cursor, number, get_list_depth(cursor.block()), continues=True)
        cursor.endEditBlock()

    def toggle_heading(self) -> None:
        """Turn the current paragraph into a heading, or back."""
        self.set_heading(0 if self.textCursor().blockFormat().headingLevel() else 2)

    def set_heading(self, level: int) -> None:
        """Make the current paragraph a heading of level 1 to 3, or plain text with 0."""
        cursor = self.textCursor()
        if cursor.currentTable() is not None:
            return

        runs = read_line(cursor.block()).runs
        start = cursor.block().position()
        offset = cursor.position() - start

        cursor.beginEditBlock()
        cursor.setPosition(start)
        cursor.movePosition(QTextCursor.MoveOperation.EndOfBlock, QTextCursor.MoveMode.KeepAnchor)
        cursor.removeSelectedText()
        remove_list_item(cursor)
        RichTextWriter(cursor).write(MarkdownLine(runs, level))
        cursor.endEditBlock()

        cursor.setPosition(min(start + offset, cursor.position()))
        self.setTextCursor(cursor)

    def remove_paragraph_style(self) -> bool:
        """At the start of a list item, move it one level out, as Backspace does. Return whether it was one."""
        cursor = self.textCursor()
        if not cursor.atBlockStart() or cursor.hasSelection() or cursor.currentList() is None:
            return False
        has_moved_out = self._nest_item(-1)
        if not has_moved_out:
            remove_list_item(cursor)
        return True

    def _nest_item(self, step: int) -> bool:
        """Move the current list item one level in (1) or out (-1). Return False if it cannot go there."""
        cursor = self.textCursor()
        block = cursor.block()
        above = cursor.block().previous()
        number = get_list_number(block)
        depth = get_list_depth(block) + step
        deepest = min(get_list_depth(above) + 1, MAX_LIST_DEPTH) if get_list_number(above) is not None else 0
        if number is None or depth < 0 or (step > 0 and depth > deepest):
            return False

        while get_list_depth(above) > depth:
            above = above.previous()
        sibling = get_list_number(above) if get_list_depth(above) == depth else None
        model_number = number if sibling is None else sibling  # the item takes the kind of the list that it joins
        set_list_item(cursor, BULLET if model_number == BULLET else 1, depth, continues=True)
        return True

    def insert_table(self, rows: int = 3, columns: int = 3) -> None:
        """Insert an empty table with a header row below the current paragraph."""
        cursor = self.textCursor()
        if cursor.currentTable() is not None:
            return

        cursor.clearSelection()
        cursor.movePosition(QTextCursor.MoveOperation.EndOfBlock)
        first_cell_position = cursor.position() + 1
        empty_row = ((),) * columns
        table = MarkdownTable(rows=(empty_row,) * rows, right=(False,) * columns)

        cursor.beginEditBlock()
        RichTextWriter(cursor).write(table)
        cursor.setBlockFormat(get_block_format())
        cursor.endEditBlock()

        cursor.setPosition(first_cell_position)
        self.setTextCursor(cursor)

    def edit_link(self) -> None:
        """Ask for the link of the selection, of the link under the cursor, or of a text to insert."""
        cursor = self.textCursor()
        link = cursor.charFormat().anchorHref()
        if link and not cursor.hasSelection():
            self.setTextCursor(_select_link(cursor, link))

        dialog = RichTextLinkDialog(self, link, asks_text=not self.textCursor().hasSelection())
        dialog.chosen.connect(self.set_link)
        dialog.open()

    def set_link(self, link: str, text: str) -> None:
        """Link the selection, or unlink it with an empty ``link``. Without a selection, insert ``text`` as a link."""
        cursor = self.textCursor()
        if not cursor.hasSelection():
            self.insertFromMimeData(ReadyPaste(PastedContent(parts=(MarkdownLine((MarkdownRun(text, link=link),)),))))
            return

        text_format = QTextCharFormat()
        text_format.setAnchor(bool(link))
        text_format.setAnchorHref(link)
        text_format.setToolTip(link)
        text_format.setFontUnderline(bool(link))
        text_format.setForeground(theme.current().color("accent_text" if link else "text"))
        self.apply_format(text_format)

    def choose_picture(self) -> None:
        """Ask for a picture to insert or, if one is selected, for its width and its description."""
        if self._get_selected_picture():
            self._edit_picture()
        elif self._ui_context is not None:
            file = self._ui_context.ask_open(self, _("Insert a picture"), [(_("Images"), "*.png *.jpg *.jpeg")])
            if file is not None:
                self._paste_later(*read_files([file]), asks_details=True)

    def _get_selected_picture(self) -> MarkdownRun | None:
        cursor = self.textCursor()
        if cursor.selectionEnd() - cursor.selectionStart() != 1 or not self.is_in_free_text():
            return None
        cursor.setPosition(cursor.selectionEnd())
        return None if cursor.atBlockStart() else read_picture(cursor.charFormat())

    def _select_picture_at(self, point: QPoint) -> bool:
        """Select the picture under a point of the viewport. Return whether there is one that may be changed."""
        layout = self.document().documentLayout()
        in_document = point + QPoint(self.horizontalScrollBar().value(), self.verticalScrollBar().value())
        if not layout.imageAt(in_document):
            return False
        position = layout.hitTest(in_document, Qt.HitTestAccuracy.ExactHit)
        self._select_character(position)
        return self._get_selected_picture() is not None

    def _select_character(self, position: int) -> None:
        cursor = self.textCursor()
        cursor.setPosition(position)
        cursor.movePosition(QTextCursor.MoveOperation.NextCharacter, QTextCursor.MoveMode.KeepAnchor)
        self.setTextCursor(cursor)

    def _edit_picture(self) -> None:
        if picture := self._get_selected_picture():
            position = self.textCursor().selectionStart()
            dialog = RichTextPictureDialog(self, picture)
            dialog.chosen.connect(partial(self._replace_picture, position))
            dialog.open()

    def _replace_picture(self, position: int, picture: MarkdownRun) -> None:
        """Replace the nearest copy of a picture: the text may have been loaded again since it was at ``position``."""
        positions = [at for at, shown in iter_pictures(self.document()) if shown.image == picture.image]
        if positions and not self.isReadOnly():
            self._select_character(min(positions, key=lambda at: abs(at - position)))
            cursor = self.textCursor()
            cursor.beginEditBlock()
            insert_run(cursor, picture)
            cursor.endEditBlock()
            self.setTextCursor(cursor)

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Open the width and the description of a picture."""
        if self._select_picture_at(event.position().toPoint()):
            self._edit_picture()
        else:
            super().mouseDoubleClickEvent(event)

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        """Offer the widths and the description on a picture."""
        if event.reason() != QContextMenuEvent.Reason.Keyboard:
            self._select_picture_at(event.pos())
        picture = self._get_selected_picture()
        if picture is None:
            super().contextMenuEvent(event)
            return

        replace_picture = partial(self._replace_picture, self.textCursor().selectionStart())
        menu = PlainMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for width in PictureWidth:
            action = menu.addAction(_(width.label), partial(replace_picture, picture._replace(width=width)))
            action.setCheckable(True)
            action.setChecked(width is picture.width)
        menu.addSeparator()
        menu.addAction(_("Description…"), self._edit_picture)
        menu.addAction(_("Cut"), self.cut)
        menu.addAction(_("Copy"), self.copy)
        menu.popup(event.globalPos())

    def canInsertFromMimeData(self, source: QMimeData) -> bool:
        """Accept text and pictures. Other files are left to the screen, which may attach them."""
        if files := list_local_files(source):
            return self._pictures is not None and all(map(is_picture_file, files))
        return source.hasImage() or super().canInsertFromMimeData(source)

    def insertFromMimeData(self, source: QMimeData) -> None:
        """Paste without colours and fonts, as one undo step, and name what is left out.

        With new pictures, the paste is repeated once they are stored.
        """
        content, sources = read_clipboard(source)
        if sources and self._pictures is not None:
            self._paste_later(content, sources)
            return

        content = keep_stored_pictures(content, {})
        losses = describe_losses(content)
        if content.parts or not losses:
            self._insert_parts(content.parts, source)
        if losses and self._ui_context is not None:
            self._ui_context.notify(losses, kind="warning")

    def _insert_parts(self, parts: Sequence[MarkdownPart], source: QMimeData) -> None:
        plain = source.text()
        cursor = self.textCursor()
        cursor.beginEditBlock()
        cursor.removeSelectedText()

        # The parts are stripped, so the spaces around the text are inserted apart.
        if plain.startswith(_SPACES) and not cursor.atBlockStart():
            cursor.insertText(plain[0])
        insert_pasted_parts(cursor, parts, source)
        if plain.endswith(_SPACES) and plain.strip():
            cursor.insertText(plain[-1])

        cursor.endEditBlock()
        self.setTextCursor(cursor)
        self.ensureCursorVisible()

    def _paste_later(
        self, content: PastedContent, sources: dict[str, PictureSource], *, asks_details: bool = False
    ) -> None:
        text_number = self.text_number

        def paste(stored: PastedContent) -> None:
            if text_number != self.text_number or self.isReadOnly():
                return
            self.insertFromMimeData(ReadyPaste(stored))
            if asks_details and stored.parts:
                self._select_character(self.textCursor().position() - 1)
                self._edit_picture()
                self.moveCursor(QTextCursor.MoveOperation.EndOfBlock)

        assert self._pictures is not None
        self._pictures.store(content, sources, paste)

    def loadResource(self, _kind: int, name: QUrl | str) -> QImage:
        """Draw a stored picture. Refuse any other resource, because a path may point to another computer."""
        picture, _hash, width = QUrl(name).toString().partition("#")
        if self._pictures is None or not PICTURE_NAME.fullmatch(picture):
            return QImage()
        return self._pictures.draw(picture, PictureWidth(width), self.devicePixelRatioF())

    def _show_loaded_picture(self, name: str) -> None:
        document = self.document()
        was_cursor_visible = self.viewport().rect().intersects(self.cursorRect())
        kind = QTextDocument.ResourceType.ImageResource.value
        for width in PictureWidth:
            url = QUrl(format_resource_name(name, width))
            document.addResource(kind, url, self.loadResource(kind, url))
        with QSignalBlocker(self):  # the text itself has not changed
            document.markContentsDirty(0, document.characterCount())
        if was_cursor_visible and self.hasFocus():  # the picture may be taller than its placeholder
            self.ensureCursorVisible()

    def event(self, event: QEvent) -> bool:
        """Claim the bold, italic and redo shortcuts, and Tab in tables and lists."""
        if isinstance(event, QKeyEvent) and not self.isReadOnly():
            redo_keys = _REDO if self.document().isRedoAvailable() else ()
            claimed_keys = (*_BOLD, *_ITALIC, *redo_keys)
            if event.type() == QEvent.Type.ShortcutOverride and _is_ctrl_shortcut(event, claimed_keys):
                event.accept()
                return True
            if event.type() == QEvent.Type.KeyPress and event.key() in _TABS and self._handle_tab(event):
                return True
        return super().event(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Handle the bold, italic, redo and list keys, and leave Escape to the parent."""
        if event.key() == Qt.Key.Key_Escape:
            event.ignore()
        elif self.isReadOnly():
            super().keyPressEvent(event)
        elif _is_ctrl_shortcut(event, _BOLD) or event.matches(QKeySequence.StandardKey.Bold):
            self.toggle_bold()
        elif _is_ctrl_shortcut(event, _ITALIC):
            self.toggle_italic()
        elif _is_ctrl_shortcut(event, _REDO):
            self.redo()
        elif not self._handle_structure_key(event):
            if event.text():
                self._leave_link()
            cursor = self.textCursor()
            if event.text() and event.text().isprintable() and leave_picture_line(cursor):
                self.setTextCursor(cursor)
                self.setCurrentCharFormat(get_char_format())
            super().keyPressEvent(event)

    def _handle_structure_key(self, event: QKeyEvent) -> bool:
        """Start or end a list, a heading or a table row on Space, Enter or Backspace. Return whether it did."""
        if event.text() == " " and self._apply_typed_style():
            return True
        if event.key() in ENTER:
            return self._handle_enter(event)
        if event.key() == Qt.Key.Key_Backspace and self.is_in_free_text():
            return self.remove_paragraph_style()
        return False

    def _leave_link(self) -> None:
        """Keep what is typed after a link out of it."""
        cursor = self.textCursor()
        link = cursor.charFormat().anchorHref()
        if link and not cursor.hasSelection():
            is_last = cursor.atBlockEnd() or not cursor.movePosition(QTextCursor.MoveOperation.NextCharacter)
            if is_last or cursor.charFormat().anchorHref() != link:
                plain = MarkdownRun("", passage=self.currentCharFormat().stringProperty(PASSAGE_PROPERTY))
                self.setCurrentCharFormat(get_char_format(plain, heading=cursor.blockFormat().headingLevel()))

    def _handle_tab(self, event: QKeyEvent) -> bool:
        """Move between cells or nest a list item. Return False to let the key move the focus."""
        cursor = self.textCursor()
        is_forward = event.key() == Qt.Key.Key_Tab
        if event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            return False
        moves = QTextCursor.MoveOperation
        if cursor.movePosition(moves.NextCell if is_forward else moves.PreviousCell):
            self.setTextCursor(cursor)
            return True
        if not (self.is_in_free_text() and self.textCursor().atBlockStart()):
            return False
        return self._nest_item(1 if is_forward else -1)

    def _apply_typed_style(self) -> bool:
        """Replace a marker typed at the start of a paragraph with a list or a heading."""
        cursor = self.textCursor()
        typed = cursor.block().text()[: cursor.positionInBlock()]
        if not _TYPED_STYLE.fullmatch(typed) or cursor.currentList() or cursor.currentTable() or cursor.hasSelection():
            return False
        if cursor.blockFormat().headingLevel():  # « 1. » is the number of the heading
            return False

        cursor.beginEditBlock()
        cursor.movePosition(QTextCursor.MoveOperation.StartOfBlock, QTextCursor.MoveMode.KeepAnchor)
        cursor.removeSelectedText()
        if typed.startswith("#"):
            self.set_heading(max(2, len(typed)))
        else:
            set_list_item(cursor, 1 if typed == "1." else BULLET)
        cursor.endEditBlock()
        return True

    def _handle_enter(self, event: QKeyEvent) -> bool:
        """Start an unformatted paragraph or, in a table, move to the next row, adding one if needed.

        Return False to leave the key to Qt.
        """
        cursor = self.textCursor()
        table = cursor.currentTable()
        if event.modifiers() & Qt.KeyboardModifier.ShiftModifier:
            return False
        if not cursor.block().text() and self.remove_paragraph_style():
            return True

        if table is not None:
            cell = table.cellAt(cursor)
            row = cell.row() + 1
            column = cell.column()
            if row == table.rows():
                table.appendRows(1)
            self.setTextCursor(table.cellAt(row, column).lastCursorPosition())
            return True

        is_heading = bool(cursor.blockFormat().headingLevel() and cursor.block().text())
        if is_heading and cursor.atBlockStart() and not cursor.hasSelection():
            # Qt would give the heading's level to the empty line, and leave its text as a bold paragraph.
            cursor.beginEditBlock()
            cursor.insertBlock()
            RichTextWriter(QTextCursor(cursor.block().previous())).write(MarkdownLine(()))
            cursor.endEditBlock()
            self.setTextCursor(cursor)
            return True

        if cursor.currentList() is not None or cursor.hasSelection() or not cursor.atBlockEnd():
            return False
        cursor.insertBlock(get_block_format(), get_char_format())
        self.setTextCursor(cursor)
        return True


def _select_link(cursor: QTextCursor, link: str) -> QTextCursor:
    """Return a cursor that selects the whole link at a cursor, whatever the styles within it."""
    block = cursor.block()
    for href, group in groupby(block.textFormats(), key=lambda span: span.format.anchorHref()):
        spans = list(group)
        start = block.position() + spans[0].start
        end = block.position() + spans[-1].start + spans[-1].length
        if href == link and start <= cursor.position() <= end:
            cursor.setPosition(start)
            cursor.setPosition(end, QTextCursor.MoveMode.KeepAnchor)
            break
    return cursor


def _is_ctrl_shortcut(event: QKeyEvent, keys: tuple[Qt.Key, ...]) -> bool:
    return event.key() in keys and event.modifiers() == Qt.KeyboardModifier.ControlModifier
