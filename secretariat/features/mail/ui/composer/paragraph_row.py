"""Show one paragraph of a template in the editor, with its condition and its checkbox."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtGui import (
    QPainter,
    QPaintEvent,
)
from PySide6.QtWidgets import QCheckBox, QFrame, QLayout, QWidget

from secretariat.core.i18n import _
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.mail.text.template_conditions import describe_condition, evaluate_condition
from secretariat.features.mail.text.template_parser import (
    Paragraph,
    TemplateBranch,
    TemplateConditionalNode,
    TemplateNode,
    switch_off,
    unparse_template,
)
from secretariat.features.mail.ui.composer.paragraph_editor import ParagraphEditor
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import column, label, row
from secretariat.ui.widgets.layout_containers import Panel

_MARGIN = 28


class BoxedTextBar(QWidget):
    """Draw the bar to the left of paragraphs that are printed in a box."""

    def __init__(self, *, is_shown: bool) -> None:
        super().__init__()
        self.setFixedWidth(3 if is_shown else 0)

    def paintEvent(self, _event: QPaintEvent) -> None:
        painter = QPainter(self)
        painter.fillRect(self.rect(), theme.current().color("accent"))
        painter.end()


class ParagraphRow(QFrame):
    """Show a paragraph with its condition and checkbox, or a placeholder. The checkbox emits ``switched``."""

    switched = Signal()

    def __init__(
        self,
        paragraph: Paragraph,
        values: Mapping[str, Any],
        people: Sequence[Mapping[str, Any]],
        hints: Sequence[str],
        *,
        is_boxed: bool,
    ) -> None:
        super().__init__()
        self.paragraph = paragraph
        self.text: ParagraphEditor | None = None
        self.box: QCheckBox | None = None

        layout = column(spacing=2, margins=(0, 2, 0, 2))
        self.setLayout(layout)

        if (placeholder := paragraph.placeholder) is not None:
            if not placeholder.label:  # the start and end of a box are shown only by the bar
                self.setFixedHeight(0)
                return
            card = Panel("card", margins=(12, 8, 12, 8), spacing=0)
            card.add(row(label(_(placeholder.label), "strong"), label(_(placeholder.origin), "muted"), None))
            layout.addLayout(row(card, margins=(_MARGIN, 0, 0, 0)))
            return

        body = column(spacing=2)
        if paragraph.condition or paragraph.is_off:
            body.addLayout(self._build_header(people))
        applies = not paragraph.is_off and evaluate_condition(paragraph.condition, values)
        self.text = ParagraphEditor()
        self.text.setAccessibleName(_("Paragraph of the letter"))
        is_hint = unparse_template(paragraph.nodes).rstrip(". \n") in hints
        self.text.show_nodes(self.nodes(), values, faint=not applies, is_hint=is_hint)
        self.text.setReadOnly(paragraph.is_off)
        body.addWidget(self.text)

        edge = BoxedTextBar(is_shown=is_boxed)
        side = QWidget()
        side.setFixedWidth(_MARGIN)
        if self.box is not None:
            side.setLayout(column(self.box, None, spacing=0))
        layout.addLayout(row(side, edge, 9 if is_boxed else 0, body, spacing=0))

    def _build_header(self, people: Sequence[Mapping[str, Any]]) -> QLayout:
        condition = describe_condition(self.paragraph.condition)
        when = _("When {condition}", condition=condition) if condition else _("In some cases")
        if not self.paragraph.condition:
            when = _("Left out")

        self.box = QCheckBox()
        self.box.setChecked(not self.paragraph.is_off)
        self.box.setAccessibleName(when)
        self.box.setEnabled(self.paragraph.may_be_off)
        self.box.toggled.connect(self.switched)

        count = sum(evaluate_condition(self.paragraph.condition, values) for values in people)
        if not people:
            share = ""
        elif count == len(people):
            share = _("all")
        elif count == 0:
            share = _("no recipient concerned")
        else:
            share = _("{count} of {total}", count=count, total=len(people))
        return row((label(capitalise_first(when), "muted", wrap=True), 1), label(share, "muted"), spacing=12)

    def nodes(self) -> tuple[TemplateNode, ...]:
        """Return the paragraph's editable nodes, without the enclosing condition."""
        nodes = self.paragraph.nodes
        if self.paragraph.condition:
            (conditional,) = nodes
            assert isinstance(conditional, TemplateConditionalNode)
            return conditional.cases[0].body
        return nodes

    def body_source(self) -> str:
        """Return the paragraph's current template source, without its condition."""
        return self.text.source() if self.text is not None else unparse_template(self.paragraph.nodes)

    def wrap_in_condition(self, inner: str) -> str:
        """Wrap template source in the paragraph's condition, if it has one."""
        if not self.paragraph.condition:
            return inner
        (conditional,) = self.paragraph.nodes
        assert isinstance(conditional, TemplateConditionalNode)
        case: TemplateBranch = conditional.cases[0]
        return case.opening + inner + conditional.closing

    def source(self) -> str:
        """Return the paragraph's template source as stored, with the blank lines that follow it."""
        text = self.wrap_in_condition(self.body_source())
        is_off = self.box is not None and not self.box.isChecked()
        return (switch_off(text) if is_off else text) + self.paragraph.gap
