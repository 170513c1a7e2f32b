"""Show the popups of the template editor: the cases of a conditional passage, and the value of a merge field."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from PySide6.QtCore import QCoreApplication, QEvent, QObject, QRect, Qt, Signal
from PySide6.QtGui import QCloseEvent, QKeyEvent
from PySide6.QtWidgets import QApplication, QFrame, QTextEdit, QWidget

from secretariat.core.i18n import _
from secretariat.features.mail.text.template_conditions import describe_condition_results, evaluate_condition
from secretariat.features.mail.text.template_parser import (
    TemplateBranch,
    TemplateConditionalNode,
    TemplateNode,
)
from secretariat.features.mail.text.template_types import find_merge_field
from secretariat.features.mail.ui.composer.char_formats import PassageStep, format_passage_path, parse_passage_path
from secretariat.features.mail.ui.composer.paragraph_editor import ParagraphEditor
from secretariat.ui.widgets.basic_controls import KeyCap, Pill, button, column, icon_button, label, row

_POPUP_WIDTH = 400

_POPUP_GAP = 6

_FOCUS_STEPS = {Qt.Key.Key_Tab: 1, Qt.Key.Key_Backtab: -1}

_CLOSING_KEYS = (Qt.Key.Key_Return, Qt.Key.Key_Enter)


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
        if not isinstance(event, QKeyEvent) or event.key() not in (*_FOCUS_STEPS, *_CLOSING_KEYS):
            return False
        event.accept()
        if event.type() != QEvent.Type.KeyPress:
            return True

        if event.key() in _CLOSING_KEYS:
            self.close()
        else:
            editors = [field.editor for field in self.fields]
            index = next(index for index, editor in enumerate(editors) if editor is watched)
            editors[(index + _FOCUS_STEPS[Qt.Key(event.key())]) % len(editors)].setFocus()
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
