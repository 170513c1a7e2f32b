"""Edit a letter template as paragraphs, with popups for its merge fields and conditional passages."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from PySide6.QtCore import QCoreApplication, QEvent, QMimeData, QObject, QRect, Qt, Signal
from PySide6.QtGui import QCloseEvent, QGuiApplication, QKeyEvent, QKeySequence, QTextCursor
from PySide6.QtWidgets import QApplication, QFrame, QTextEdit, QWidget

from secretariat.core.i18n import _
from secretariat.features.mail.text.template_conditions import describe_condition_results, evaluate_condition
from secretariat.features.mail.text.template_parser import (
    Paragraph,
    TemplateBranch,
    TemplateConditionalNode,
    TemplateNode,
    parse_paragraphs,
    parse_template,
    unparse_template,
)
from secretariat.features.mail.text.template_types import BOX, BOX_END, TemplateType, find_merge_field
from secretariat.features.mail.ui.composer.char_formats import PassageStep, format_passage_path, parse_passage_path
from secretariat.features.mail.ui.composer.merge_field_list import MergeFieldList, MergeFieldMenu
from secretariat.features.mail.ui.composer.paragraph_editor import ParagraphEditor
from secretariat.features.mail.ui.composer.paragraph_row import ParagraphRow
from secretariat.ui.widgets.basic_controls import KeyCap, Pill, button, column, icon_button, label, row
from secretariat.ui.widgets.layout_containers import ScrollColumn

_POPUP_WIDTH = 400
_POPUP_GAP = 6
_FOCUS_STEPS = {Qt.Key.Key_Tab: 1, Qt.Key.Key_Backtab: -1, Qt.Key.Key_Return: 0, Qt.Key.Key_Enter: 0}
_GAP = "\n\n"
_EMPTY = "…"  # stands in for a new paragraph, which would vanish if empty
_STILL_EMPTY = re.compile(rf"{_GAP}{_EMPTY}(?={_GAP}|\Z)")
_MAX_PASTED_PARAGRAPHS = 60  # the editor is rebuilt for each one
_MAX_UNDO_STEPS = 200
_END = 10**6  # a position past the end of any paragraph
_REDO = QKeySequence("Ctrl+Y")  # as in the menus, on every system
_KEYS = QKeySequence.StandardKey
_PARAGRAPH_STEPS = {
    _KEYS.MoveToStartOfDocument: -_END,
    _KEYS.MoveToPreviousPage: -3,
    _KEYS.MoveToNextPage: 3,
    _KEYS.MoveToEndOfDocument: _END,
}


class EditorPopup(QFrame):
    """Float over the editor and close when the focus moves elsewhere; ``initial_focus`` is optional."""

    def __init__(self, title: str, parent: QWidget) -> None:
        self._window = parent.window()
        super().__init__(self._window)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setProperty("panel", "dialog")
        self.setFixedWidth(_POPUP_WIDTH)
        close = icon_button("x", _("Close"), on=self.close)
        self.content = column(row(label(title, "strong"), None, close), margins=(16, 12, 16, 16))
        self.setLayout(self.content)
        self.initial_focus: QWidget | None = None

    def open_at(self, anchor: QRect) -> None:
        """Show the popup below a rectangle in screen coordinates, or above it if space is lacking."""
        self.show()
        self.raise_()
        # let each field fit its text first
        QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
        self.adjustSize()

        bounds = self._window.rect()
        position = self._window.mapFromGlobal(anchor.topLeft())
        top = position.y() + anchor.height() + _POPUP_GAP
        if top + self.height() > bounds.height():
            top = max(0, position.y() - _POPUP_GAP - self.height())
        self.move(max(0, min(position.x(), bounds.width() - self.width())), top)

        if self.initial_focus is not None:
            self.initial_focus.setFocus()
        app = QApplication.instance()
        assert isinstance(app, QApplication)
        app.focusChanged.connect(self._on_focus_changed)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Close the popup on Escape."""
        if event.key() == Qt.Key.Key_Escape:
            self.close()
        else:
            super().keyPressEvent(event)

    def _on_focus_changed(self, _before: QWidget | None, focused: QWidget | None) -> None:
        if focused is not None and focused is not self and not self.isAncestorOf(focused):
            self.close()


def get_global_cursor_rect(text: QTextEdit) -> QRect:
    """Return the rectangle of an editor's text cursor in screen coordinates."""
    rect = text.cursorRect()
    return QRect(text.viewport().mapToGlobal(rect.topLeft()), rect.size())


class _CaseField(NamedTuple):
    """Hold the editor of one case, with the case's path and its source before editing."""

    path: str
    original_source: str
    editor: ParagraphEditor


class ConditionalCasesPopup(EditorPopup):
    """Edit the cases of a conditional passage.

    On closing, ``changed`` is emitted with the path and text of each edited case. Escape discards the edits.
    """

    changed = Signal(str, str)
    focus_released = Signal()  # the editor should take the focus back

    def __init__(self, nodes: Sequence[TemplateNode], path: str, values: Mapping[str, Any], parent: QWidget) -> None:
        super().__init__(_("This passage depends on the case"), parent)
        steps = parse_passage_path(path)
        *outer_steps, last_step = steps
        passage = _find_passage(nodes, steps)
        active_index = next(
            (index for index, case in enumerate(passage.cases) if evaluate_condition(case.condition, values)), None
        )

        self.fields: list[_CaseField] = []
        for index, case in enumerate(passage.cases):
            editor = self._add_case(_format_case_label(passage.cases, case), is_shown=index == active_index)
            editor.show_nodes(case.body, values)
            case_path = format_passage_path([*outer_steps, PassageStep(last_step.node_index, index)])
            self.fields.append(_CaseField(case_path, editor.source(), editor))

        done = button(_("Keep"), "primary", compact=True, on=self.close)
        self.content.addLayout(row(None, done, KeyCap("Return")))
        self.initial_focus = self.fields[active_index or 0].editor

    def _add_case(self, caption: str, *, is_shown: bool) -> ParagraphEditor:
        """Add the heading and the empty editor of a case, and return the editor."""
        heading: list[QWidget] = [label(caption, "field")]
        if is_shown:
            heading.append(Pill(_("Case shown"), "accent", "none", parent=self))
        self.content.addLayout(row(*heading, None))

        editor = ParagraphEditor(is_framed=True)
        editor.setAccessibleName(caption)
        editor.installEventFilter(self)
        self.content.addWidget(editor)
        return editor

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Cycle through the cases with Tab; close on Enter, even with Ctrl, without saving the template."""
        if not isinstance(event, QKeyEvent) or event.key() not in _FOCUS_STEPS:
            return False
        event.accept()
        if event.type() != QEvent.Type.KeyPress:
            return True

        if step := _FOCUS_STEPS[Qt.Key(event.key())]:
            editors = [field.editor for field in self.fields]
            index = next(index for index, editor in enumerate(editors) if editor is watched)
            editors[(index + step) % len(editors)].setFocus()
        else:
            self.close()
        return True

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Discard the edits and close on Escape."""
        if event.key() == Qt.Key.Key_Escape:
            self.fields.clear()
        super().keyPressEvent(event)

    def closeEvent(self, event: QCloseEvent) -> None:
        """Emit ``changed`` for each edited branch and give the focus back."""
        fields = self.fields
        self.fields = []
        had_focus = self.isAncestorOf(QApplication.focusWidget() or self.window())
        for field in fields:
            if field.editor.source() != field.original_source:
                self.changed.emit(field.path, field.editor.source())
        if had_focus:
            self.focus_released.emit()
        super().closeEvent(event)


def _format_case_label(cases: Sequence[TemplateBranch], case: TemplateBranch) -> str:
    if case.condition:
        return describe_condition_results([(case.condition, True)]) or _("In some cases")
    opposite = describe_condition_results([(cases[0].condition, False)]) if len(cases) == 2 else ""
    return opposite or _("Otherwise")


def _find_passage(nodes: Sequence[TemplateNode], steps: Sequence[PassageStep]) -> TemplateConditionalNode:
    """Return the conditional passage that the steps of a path lead to."""
    step, *inner_steps = steps
    passage = nodes[step.node_index]
    assert isinstance(passage, TemplateConditionalNode)
    if not inner_steps:
        return passage
    return _find_passage(passage.cases[step.case_index].body, inner_steps)


def find_channel_passage(nodes: Sequence[TemplateNode], path: str) -> str:
    """Return the path of the enclosing passage that differs by e-mail and on paper, or an empty string."""
    steps = parse_passage_path(path)
    for depth in range(1, len(steps) + 1):
        if "by_email" in _find_passage(nodes, steps[:depth]).cases[0].condition:
            return format_passage_path(steps[:depth])
    return ""


def replace_case_body(
    nodes: Sequence[TemplateNode], path: str, body: Sequence[TemplateNode]
) -> tuple[TemplateNode, ...]:
    """Return the template nodes with the body of the case at ``path`` replaced."""
    (rank, index), *inner_steps = parse_passage_path(path)
    passage = nodes[rank]
    assert isinstance(passage, TemplateConditionalNode)

    case = passage.cases[index]
    inner = replace_case_body(case.body, format_passage_path(inner_steps), body) if inner_steps else tuple(body)
    changed = TemplateBranch(case.opening, case.condition, inner)
    cases = (*passage.cases[:index], changed, *passage.cases[index + 1 :])
    return (*nodes[:rank], TemplateConditionalNode(cases, passage.closing), *nodes[rank + 1 :])


class FieldOriginPopup(EditorPopup):
    """Show a merge field's value without taking the focus; ``edit_requested`` carries the field name."""

    edit_requested = Signal(str)

    def __init__(self, name: str, values: Mapping[str, Any], parent: QWidget) -> None:
        field = find_merge_field(name)
        assert field is not None
        super().__init__(_(field.label), parent)
        self.content.addWidget(label(str(values.get(name, "")) or _("No value"), wrap=True))
        if field.origin is not None:
            self.open = button(_("Open"), "link", on=self._on_open_clicked, compact=True)
            self.content.addLayout(row(label(_(field.origin.label), "small"), None, self.open))
        self._name = name

    def _on_open_clicked(self) -> None:
        self.close()
        self.edit_requested.emit(self._name)


class LetterTemplateEditor(ScrollColumn):
    """Edit a letter template and emit ``changed`` after each edit.

    If ``shows_origins`` is set, ``origin_requested`` carries the name of a field whose value the user wants to edit.
    """

    has_own_height = True
    changed = Signal()
    origin_requested = Signal(str)
    # true after typing in e-mail-only or paper-only text; false once both are shown
    single_channel_edited = Signal(bool)

    def __init__(self, parent: QWidget | None = None, *, is_small: bool = False) -> None:
        """Build the editor; with ``is_small`` it fits its height to the text, for use in a form."""
        self._is_small = is_small
        self.surface = QFrame()
        super().__init__(self.surface, parent)
        self.surface.setProperty("panel", "surface")
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._rows_layout = column(spacing=0) if is_small else column(margins=(16, 12, 16, 16))
        self.surface.setLayout(self._rows_layout)

        self._paragraph_rows: list[ParagraphRow] = []
        self._values: Mapping[str, Any] = {}
        self._people: Sequence[Mapping[str, Any]] = ()
        self._undo_stack: list[tuple[str, int]] = []  # (source, index of the current paragraph)
        self._redo_stack: list[tuple[str, int]] = []
        self._last_source = ""
        self._typing_in: ParagraphRow | None = None
        self._current = 0
        self._channel_edit_position = 0, 0
        self._hints: tuple[str, ...] = (_EMPTY,)

        self.shows_origins = False
        self.menu = MergeFieldMenu(self)
        self.connect_field_list(self.menu)

    def connect_field_list(self, field_list: MergeFieldList) -> None:
        """Connect a field list, so that the fields and paragraphs chosen in it are inserted."""
        field_list.chosen.connect(self.insert_field)
        field_list.paragraph_chosen.connect(self.insert_paragraph)

    def set_template_type(self, kind: TemplateType, *, has_organisations: bool = True) -> None:
        """Set the template type, which determines the fields of the « / » menu and the hint text."""
        self.menu.set_template_type(kind, has_organisations=has_organisations)
        self._hints = (_EMPTY, kind.hint)

    def set_merge_values(self, values: Mapping[str, Any], people: Sequence[Mapping[str, Any]] = ()) -> None:
        """Set the merge values of the previewed recipient, and of all ``people`` for counts (« 25 sur 182 »)."""
        self._values = values
        self._people = people
        self.menu.set_hints({name: str(value) for name, value in values.items() if not isinstance(value, bool)})
        if self._paragraph_rows:
            self._rebuild_rows(self._build_source(), self._current)

    def set_template(self, text: str) -> None:
        """Load a template and clear the undo history."""
        self._undo_stack.clear()
        self._redo_stack.clear()
        self._last_source = text
        self._rebuild_rows(text, 0)
        self.verticalScrollBar().setValue(0)

    def replace_template(self, text: str) -> None:
        """Replace the whole text as one undoable edit."""
        self._apply_source(text, 0, -1)

    def template(self) -> str:
        """Return the current template source, without paragraphs that are still empty."""
        return _STILL_EMPTY.sub("", self._build_source())

    def _build_source(self) -> str:
        return "".join(row.source() for row in self._paragraph_rows)

    def editors(self) -> list[ParagraphEditor]:
        """Return the paragraph editors from top to bottom."""
        return [row.text for row in self._paragraph_rows if row.text is not None]

    def insert_field(self, name: str) -> None:
        """Insert a merge field at the cursor."""
        row = self._paragraph_rows[self._current]
        if row.text is not None:
            row.text.insert_field(name)
            row.text.setFocus()

    def toggle_bold(self) -> None:
        """Toggle bold at the cursor, like Ctrl+B."""
        if (text := self._paragraph_rows[self._current].text) is not None:
            text.toggle_bold()
            text.setFocus()

    def insert_paragraph(self, text: str) -> None:
        """Insert a paragraph below the current one, or instead of it if it is still a hint.

        If the cursor is in the salutation, the paragraph goes above the closing paragraph.
        """
        row = self._paragraph_rows[self._current]
        editors = self.editors()
        is_salutation = len(editors) > 1 and row.text is editors[0]
        if is_salutation:
            row = next(other for other in self._paragraph_rows if other.text is editors[-1])

        before, after, rank = self._split_source_around(row)
        if is_salutation:
            after = row.source() + after
        elif row.text is None or not row.text.is_hint():
            before += row.source()
            rank += 1

        new_source = _GAP.join(filter(None, (before.rstrip(), text, after.lstrip())))
        self._apply_source(new_source, rank, _END)

    def focus_text(self) -> None:
        """Focus the first hint paragraph, else the current paragraph, else the first one."""
        editors = self.editors()
        current = self._paragraph_rows[self._current].text if self._paragraph_rows else None
        if hint := next((editor for editor in editors if editor.is_hint()), None):
            hint.setFocus()
        elif current is not None:
            current.setFocus()
        elif editors:
            editors[0].setFocus()

    def _rebuild_rows(self, text: str, current: int, position: int = -1) -> None:
        """Rebuild the rows, keeping the scroll position; put the cursor at ``position`` unless it is negative."""
        scroll_position = self.verticalScrollBar().value()
        self._remove_rows()
        self._add_rows(text)

        self._typing_in = None
        self._current = min(current, len(self._paragraph_rows) - 1)
        QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
        self.verticalScrollBar().setValue(scroll_position)

        row = self._paragraph_rows[self._current]
        if row.text is not None and position >= 0:
            cursor = row.text.textCursor()
            cursor.setPosition(min(position, row.text.document().characterCount() - 1))
            row.text.setTextCursor(cursor)
            row.text.setFocus()
            self._ensure_cursor_visible(row.text)

    def _remove_rows(self) -> None:
        for old_row in self._paragraph_rows:
            old_row.hide()
            old_row.deleteLater()
        self._paragraph_rows.clear()
        while self._rows_layout.count():
            self._rows_layout.takeAt(0)

    def _add_rows(self, text: str) -> None:
        is_boxed = False
        for paragraph in parse_paragraphs(text) or (Paragraph(()),):
            if paragraph.placeholder is BOX_END:
                is_boxed = False
            row = ParagraphRow(
                paragraph, self._values, self._people, self._hints, is_boxed=is_boxed, is_small=self._is_small
            )
            is_boxed = is_boxed or paragraph.placeholder is BOX

            self._paragraph_rows.append(row)
            self._rows_layout.addWidget(row)
            row.show()
            self._connect(row)
        self._rows_layout.addStretch(1)

    def _ensure_cursor_visible(self, text: ParagraphEditor) -> None:
        """Scroll to the cursor's line, except during a click, when it is already visible."""
        if not QGuiApplication.mouseButtons():
            QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
            line = text.cursorRect()
            position = text.viewport().mapTo(self.surface, line.center())
            self.ensureVisible(position.x(), position.y(), 0, line.height())

    def _connect(self, row: ParagraphRow) -> None:
        row.switched.connect(lambda: self._apply_source(self._build_source(), self._paragraph_rows.index(row)))
        if row.text is None:
            return

        row.text.installEventFilter(self)
        row.text.typed.connect(lambda: self._on_typed(row))
        row.text.focused.connect(lambda: self._on_row_focused(row))
        row.text.split_requested.connect(lambda before, after: self._split_paragraph(row, before, after))
        row.text.join_requested.connect(lambda: self._join_with_previous(row))
        row.text.cursor_exited.connect(lambda step: self._focus_adjacent(row, step))
        row.text.case_requested.connect(lambda position: self._open_cases(row, position))
        text = row.text
        text.slash_typed.connect(lambda: self.menu.open_at(text))
        text.tile_requested.connect(lambda name: self._open_origin(text, name))
        text.cursorPositionChanged.connect(lambda: self._ensure_cursor_visible(text))

    def _on_row_focused(self, row: ParagraphRow) -> None:
        if row in self._paragraph_rows:
            self._current = self._paragraph_rows.index(row)

    # Edits and undo

    def _on_typed(self, row: ParagraphRow) -> None:
        text = self._build_source()
        if text == self._last_source:
            return

        # An undo step is a word, or a change of more than one character.
        is_new_word = row.text is not None and row.text.textCursor().block().text()[-1:].isspace()
        if row is not self._typing_in or is_new_word or abs(len(text) - len(self._last_source)) > 1:
            self._push_undo()
        self._typing_in = row
        self._last_source = text
        self.changed.emit()

        position = max(0, row.text.textCursor().position() - 1) if row.text is not None else 0
        if row.text is not None and find_channel_passage(row.nodes(), row.text.path_at(position)):
            self._channel_edit_position = self._paragraph_rows.index(row), position
            self.single_channel_edited.emit(True)

    def open_channel_cases(self) -> None:
        """Show the e-mail and paper variants of the passage last edited for only one channel."""
        rank, position = self._channel_edit_position
        if rank < len(self._paragraph_rows) and self._paragraph_rows[rank].text is not None:
            self._open_cases(self._paragraph_rows[rank], position, for_channels=True)

    def _push_undo(self) -> None:
        self._undo_stack.append((self._last_source, self._current))
        del self._undo_stack[:-_MAX_UNDO_STEPS]
        self._redo_stack.clear()

    def _apply_source(self, text: str, current: int, position: int = 0) -> None:
        if text != self._last_source:
            self._push_undo()
            self._last_source = text
        self._rebuild_rows(text, current, position)
        self.changed.emit()

    def undo(self) -> None:
        """Undo the last word typed, or the last paragraph split, joined or disabled."""
        self._replay(self._undo_stack, self._redo_stack)

    def redo(self) -> None:
        """Redo the last undone edit."""
        self._replay(self._redo_stack, self._undo_stack)

    def _replay(self, from_stack: list[tuple[str, int]], to_stack: list[tuple[str, int]]) -> None:
        if from_stack:
            to_stack.append((self._last_source, self._current))
            self._last_source, current = from_stack.pop()
            self._rebuild_rows(self._last_source, current, _END)
            self.changed.emit()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Handle undo, redo, menu and cross-paragraph keys, and fit a small editor to its content."""
        if self._is_small and watched is self.surface and event.type() == QEvent.Type.LayoutRequest:
            self.setFixedHeight(self.surface.sizeHint().height())

        if isinstance(event, QKeyEvent) and event.type() in (QEvent.Type.KeyPress, QEvent.Type.ShortcutOverride):
            if self._handle_undo_keys(event):
                return True
            handlers = (
                self.menu.handle_key,
                self._close_popup_on_escape,
                self._paste_paragraphs,
                self._move_across_paragraphs,
            )
            if event.type() == QEvent.Type.KeyPress and any(handler(event) for handler in handlers):
                return True
        return super().eventFilter(watched, event)

    def _handle_undo_keys(self, event: QKeyEvent) -> bool:
        """Undo or redo, and return whether the key was one of theirs."""
        if event.matches(_KEYS.Undo):
            action = self.undo
        elif event.matches(_KEYS.Redo) or QKeySequence(event.keyCombination()) == _REDO:
            action = self.redo
        else:
            return False

        event.accept()  # also on a shortcut override, so that the window's own shortcut does not run
        if event.type() == QEvent.Type.KeyPress:
            action()
        return True

    def _paste_paragraphs(self, event: QKeyEvent) -> bool:
        """Paste multi-line text as separate paragraphs; return false for any other key or text."""
        pasted = QGuiApplication.clipboard().text() if event.matches(QKeySequence.StandardKey.Paste) else ""
        lines = [line for line in pasted.splitlines() if line.strip()]
        if not 1 < len(lines) <= _MAX_PASTED_PARAGRAPHS:
            return False

        undo_stack = [*self._undo_stack, (self._last_source, self._current)]
        for number, line in enumerate(lines, start=1):
            text = self._paragraph_rows[self._current].text
            data = QMimeData()
            assert text is not None
            data.setText(f"{line} ")
            text.insertFromMimeData(data)
            if number < len(lines):
                text.keyPressEvent(QKeyEvent(QEvent.Type.KeyPress, Qt.Key.Key_Return, Qt.KeyboardModifier.NoModifier))

        self._undo_stack = undo_stack[-_MAX_UNDO_STEPS:]  # the whole paste is one undo step
        return True

    def _move_across_paragraphs(self, event: QKeyEvent) -> bool:
        """Apply page and document navigation keys to the whole letter; return whether the key was one."""
        editors = self.editors()
        current = self._paragraph_rows[self._current].text
        step = next((step for keys, step in _PARAGRAPH_STEPS.items() if event.matches(keys)), 0)
        if step and current is not None:
            text = editors[min(max(0, editors.index(current) + step), len(editors) - 1)]
            text.moveCursor(QTextCursor.MoveOperation.End if step > 0 else QTextCursor.MoveOperation.Start)
            text.setFocus()
            self._ensure_cursor_visible(text)
        return bool(step)

    def _close_popup_on_escape(self, event: QKeyEvent) -> bool:
        """Close the field popup on Escape, and return whether the key was consumed."""
        popup = self.window().findChild(FieldOriginPopup)
        if popup is None or event.key() != Qt.Key.Key_Escape:
            return False
        popup.close()
        return True

    # Paragraphs

    def _split_source_around(self, row: ParagraphRow) -> tuple[str, str, int]:
        """Return (source before the row, source after it, index of the row)."""
        rank = self._paragraph_rows.index(row)
        before = "".join(other.source() for other in self._paragraph_rows[:rank])
        return before, "".join(other.source() for other in self._paragraph_rows[rank + 1 :]), rank

    def _split_paragraph(self, row: ParagraphRow, first: str, second: str) -> None:
        before, after, rank = self._split_source_around(row)
        gap = row.paragraph.gap or (_GAP if after else "")
        self._apply_source(before + row.wrap_in_condition(first) + _GAP + (second or _EMPTY) + gap + after, rank + 1)

    def _join_with_previous(self, row: ParagraphRow) -> None:
        before, after, rank = self._split_source_around(row)
        above = self._paragraph_rows[rank - 1] if rank else None
        if above is None or above.text is None or above.paragraph.condition or above.paragraph.is_off:
            return
        if row.paragraph.condition or row.paragraph.is_off:
            return

        position = above.text.document().characterCount() - 1
        space = " " if row.body_source() and above.body_source() else ""
        text = before.rstrip() + space + row.body_source() + row.paragraph.gap + after
        self._apply_source(text, rank - 1, position)

    def _focus_adjacent(self, row: ParagraphRow, step: int) -> None:
        editors = self.editors()
        rank = editors.index(row.text) + step if row.text is not None else -1
        if 0 <= rank < len(editors):
            editors[rank].setFocus()
            self.ensureWidgetVisible(editors[rank])

    def _open_origin(self, text: ParagraphEditor, name: str) -> None:
        """Show a field's value and origin in a popup that closes when the cursor moves."""
        if not self.shows_origins:
            return
        popup = FieldOriginPopup(name, self._values, self)
        popup.edit_requested.connect(self.origin_requested)
        popup.open_at(get_global_cursor_rect(text))
        text.cursorPositionChanged.connect(popup.close)

    def open_popup_at_cursor(self) -> None:
        """Open the popup of the conditional passage or merge field next to the cursor (F2)."""
        text = self._paragraph_rows[self._current].text if self._paragraph_rows else None
        if text is None:
            return

        position = text.textCursor().position()
        for candidate in (position, max(0, position - 1)):
            if text.is_conditional_at(candidate):
                self._open_cases(self._paragraph_rows[self._current], candidate)
                return
        if name := text.field_name_at(position) or text.field_name_at(position - 1):
            self._open_origin(text, name)

    def _open_cases(self, row: ParagraphRow, position: int, *, for_channels: bool = False) -> None:
        """Open the cases popup of a passage, after reparsing the text so that its path is valid."""
        rank = self._paragraph_rows.index(row)
        self._rebuild_rows(self._build_source(), rank, position)
        new_row = self._paragraph_rows[rank]
        assert new_row.text is not None
        if not new_row.text.is_conditional_at(position):
            return

        path = new_row.text.path_at(position)
        channel_path = find_channel_passage(new_row.nodes(), path)
        if for_channels and channel_path:
            path = channel_path
        if path == channel_path:
            self.single_channel_edited.emit(False)

        popup = ConditionalCasesPopup(new_row.nodes(), path, self._values, self)
        popup.changed.connect(lambda case_path, text: self._set_case(rank, case_path, text))
        popup.focus_released.connect(lambda: self._rebuild_rows(self._build_source(), rank, position))
        popup.open_at(get_global_cursor_rect(new_row.text))

    def _set_case(self, rank: int, path: str, text: str) -> None:
        row = self._paragraph_rows[rank]
        nodes = replace_case_body(row.nodes(), path, parse_template(text))
        before, after, _rank = self._split_source_around(row)
        self._apply_source(
            before + row.wrap_in_condition(unparse_template(nodes)) + row.paragraph.gap + after, rank, -1
        )
