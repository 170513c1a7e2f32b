"""Edit all branches of a conditional passage in a popup (« Ce passage s’adapte »)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QWidget

from secretariat.core.i18n import _
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.mail.text.template_parser import (
    TemplateBranch,
    TemplateConditionalNode,
    TemplateNode,
    describe_condition,
    evaluate_condition,
)
from secretariat.features.mail.ui.template_editor.paragraph_editor import ParagraphEditor
from secretariat.features.mail.ui.template_editor.popup_base import EditorPopup
from secretariat.ui.widgets.basic_controls import KeyCap, Pill, button, label, row

_FOCUS_STEPS = {Qt.Key.Key_Tab: 1, Qt.Key.Key_Backtab: -1, Qt.Key.Key_Return: 0, Qt.Key.Key_Enter: 0}


class ConditionalCasesPopup(EditorPopup):
    """Edit the cases of a conditional passage.

    On closing, ``changed`` is emitted with the path and text of each edited case. Escape discards the edits.
    """

    changed = Signal(str, str)
    focus_released = Signal()  # the editor should take the focus back

    def __init__(self, nodes: Sequence[TemplateNode], path: str, values: Mapping[str, Any], parent: QWidget) -> None:
        super().__init__(_("This passage adapts"), parent)
        passage = _find_passage(nodes, path)
        path_prefix = path.rsplit(".", 1)[0]
        active_index = next(
            (index for index, case in enumerate(passage.cases) if evaluate_condition(case.condition, values)), -1
        )
        self.fields: list[tuple[str, str, ParagraphEditor]] = []
        for index, case in enumerate(passage.cases):
            pill = Pill(_("This time"), "accent", "none", parent=self) if index == active_index else None
            caption = _format_case_label(passage.cases, case)
            self.content.addLayout(row(label(caption, "field"), *((pill,) if pill else ()), None))
            field = ParagraphEditor(is_framed=True)
            field.setAccessibleName(caption)
            field.show_nodes(case.body, values)
            field.installEventFilter(self)
            self.content.addWidget(field)
            self.fields.append((f"{path_prefix}.{index}", field.source(), field))
        done = button(_("Keep"), "primary", compact=True, on=self.close)
        self.content.addLayout(row((label(_("Esc leaves it as it was"), "small"), 1), done, KeyCap("Return")))
        self.initial_focus = self.fields[max(0, active_index)][2]

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Cycle through the cases with Tab; close on Enter, even with Ctrl, without saving the template."""
        if not isinstance(event, QKeyEvent) or event.key() not in _FOCUS_STEPS:
            return False
        event.accept()
        if event.type() == QEvent.Type.KeyPress and (step := _FOCUS_STEPS[Qt.Key(event.key())]):
            fields = [field for _path, _before, field in self.fields]
            index = next(index for index, field in enumerate(fields) if field is watched)
            fields[(index + step) % len(fields)].setFocus()
        elif event.type() == QEvent.Type.KeyPress:
            self.close()
        return True

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Discard the edits and close on Escape."""
        if event.key() == Qt.Key.Key_Escape:
            self.fields.clear()
        super().keyPressEvent(event)

    def closeEvent(self, event: Any) -> None:
        """Emit ``changed`` for each edited branch and give the focus back."""
        fields, self.fields = self.fields, []
        had_focus = self.isAncestorOf(QApplication.focusWidget() or self.window())
        for path, before, field in fields:
            if field.source() != before:
                self.changed.emit(path, field.source())
        if had_focus:
            self.focus_released.emit()
        super().closeEvent(event)


def _format_case_label(cases: Sequence[TemplateBranch], case: TemplateBranch) -> str:
    if case.condition:
        return capitalise_first(describe_condition(case.condition)) or _("In some cases")
    opposite = describe_condition(f"not ({cases[0].condition})") if len(cases) == 2 else ""
    return capitalise_first(opposite) or _("Otherwise")


def _find_passage(nodes: Sequence[TemplateNode], path: str) -> TemplateConditionalNode:
    """Return the conditional passage that a path leads to."""
    innermost: TemplateConditionalNode | None = None
    for step in path.split("/")[1:]:
        rank, index = map(int, step.split("."))
        passage = nodes[rank]
        assert isinstance(passage, TemplateConditionalNode)
        innermost, nodes = passage, passage.cases[index].body
    assert innermost is not None
    return innermost


def find_channel_passage(nodes: Sequence[TemplateNode], path: str) -> str:
    """Return the path of the enclosing passage that differs by e-mail and on paper, or an empty string."""
    steps = path.split("/")
    ancestors = ("/".join(steps[:count]) for count in range(2, len(steps) + 1))
    return next(
        (ancestor for ancestor in ancestors if "by_email" in _find_passage(nodes, ancestor).cases[0].condition), ""
    )


def replace_case_body(
    nodes: Sequence[TemplateNode], path: str, body: Sequence[TemplateNode]
) -> tuple[TemplateNode, ...]:
    """Return the template nodes with one case's body replaced; ``path`` is ``0/rank.case/rank.case``."""
    root, step, *rest = path.split("/")
    rank, index = map(int, step.split("."))
    passage = nodes[rank]
    assert isinstance(passage, TemplateConditionalNode)
    case = passage.cases[index]
    inner = replace_case_body(case.body, "/".join([root, *rest]), body) if rest else tuple(body)
    changed = TemplateBranch(case.opening, case.condition, inner)
    cases = (*passage.cases[:index], changed, *passage.cases[index + 1 :])
    return (*nodes[:rank], TemplateConditionalNode(cases, passage.closing), *nodes[rank + 1 :])
