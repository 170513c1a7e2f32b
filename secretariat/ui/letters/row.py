"""One line of a letter on its sheet: a paragraph with its box and when it appears, or a fixed place."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QCheckBox, QFrame, QWidget

from secretariat.base.i18n import _
from secretariat.mailing.phrases.passages import Case, Choice, Paragraph, condition_text, source, truth
from secretariat.meetings.phrases import capitalised
from secretariat.ui import theme
from secretariat.ui.letters.paragraph_text import ParagraphText
from secretariat.ui.widgets.basics import column, label, row
from secretariat.ui.widgets.panels import Panel

_MARGIN = 28


class Edge(QWidget):
    """The bar at the left of what is printed in the box."""

    def __init__(self, *, is_shown: bool) -> None:
        super().__init__()
        self._is_shown = is_shown
        self.setFixedWidth(3 if is_shown else 0)

    def paintEvent(self, _event: QPaintEvent) -> None:
        painter = QPainter(self)
        painter.fillRect(self.rect(), theme.current().color("accent"))
        painter.end()


class LetterRow(QFrame):
    """One paragraph with its box and when it appears, or one fixed place. ``switched`` when the box was clicked."""

    switched = Signal()

    def __init__(
        self,
        paragraph: Paragraph,
        values: Mapping[str, Any],
        people: Sequence[Mapping[str, Any]],
        hints: Sequence[str],
        *,
        is_boxed: bool,
        is_small: bool = False,
    ) -> None:
        """A small one has no room for boxes beside it."""
        super().__init__()
        self.paragraph = paragraph
        self.text: ParagraphText | None = None
        self.box: QCheckBox | None = None
        margin = 0 if is_small else _MARGIN
        layout = column(spacing=2, margins=() if is_small else (0, 2, 0, 2))
        self.setLayout(layout)
        if (place := paragraph.place) is not None:
            if not place.label:  # the two ends of the box are drawn as its edge
                self.setFixedHeight(0)
                return
            card = Panel("card", margins=(12, 8, 12, 8), spacing=0)
            card.add(row(label(_(place.label), "strong"), label(_(place.origin), "muted"), None))
            layout.addLayout(row(card, margins=(margin, 0, 0, 0)))
            return
        body = column(spacing=2)
        if paragraph.condition or paragraph.is_off:
            body.addLayout(self._head(people))
        applies = not paragraph.is_off and truth(paragraph.condition, values)
        self.text = ParagraphText()
        self.text.setAccessibleName(_("Paragraph of the letter"))
        is_hint = source(paragraph.nodes).rstrip(". \n") in hints
        self.text.show_nodes(self.nodes(), values, faint=not applies, is_hint=is_hint)
        self.text.setReadOnly(paragraph.is_off)
        body.addWidget(self.text)
        edge = Edge(is_shown=is_boxed)
        side = QWidget()
        side.setFixedWidth(margin)
        if self.box is not None:
            side.setLayout(column(self.box, None, spacing=0))
        layout.addLayout(row(side, edge, 9 if is_boxed else 0, body, spacing=0))

    def _head(self, people: Sequence[Mapping[str, Any]]) -> Any:
        said = condition_text(self.paragraph.condition)
        when = _("When {condition}", condition=said) if said else _("In some cases")
        if not self.paragraph.condition:
            when = _("Left out")
        self.box = QCheckBox()
        self.box.setChecked(not self.paragraph.is_off)
        self.box.setAccessibleName(when)
        self.box.setEnabled(self.paragraph.may_be_off)
        self.box.toggled.connect(self.switched)
        count = sum(truth(self.paragraph.condition, each) for each in people)
        shares = {0: _("nobody this time"), len(people): _("all")}
        share = shares.get(count, _("{count} of {total}", count=count, total=len(people))) if people else ""
        return row((label(capitalised(when), "muted", wrap=True), 1), label(share, "muted"), spacing=12)

    def nodes(self) -> tuple[Any, ...]:
        """What is typed in the paragraph; the condition around it stands in its head."""
        nodes = self.paragraph.nodes
        if self.paragraph.condition:
            (choice,) = nodes
            assert isinstance(choice, Choice)
            return choice.cases[0].body
        return nodes

    def inner(self) -> str:
        """The text as it stands, without its condition."""
        return self.text.source() if self.text is not None else source(self.paragraph.nodes)

    def wrapped(self, inner: str) -> str:
        """A text with the condition of the paragraph around it."""
        if not self.paragraph.condition:
            return inner
        (choice,) = self.paragraph.nodes
        assert isinstance(choice, Choice)
        case: Case = choice.cases[0]
        return case.opening + inner + choice.closing

    def source(self) -> str:
        """The paragraph as it is kept, with the lines after it."""
        whole = self.wrapped(self.inner())
        is_off = self.box is not None and not self.box.isChecked()
        return (f"{{#éteint {whole}#}}" if is_off else whole) + self.paragraph.gap
