"""List the questions about the statutes with their answers."""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial

from PySide6.QtCore import QRectF, Qt, Signal
from PySide6.QtGui import QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QAbstractButton, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date
from secretariat.core.text_normalization import matches_search_key, search_key
from secretariat.features.meetings.statutes.rows import StatutesInterview
from secretariat.features.meetings.statutes.rules.interview import StatuteQuestion
from secretariat.features.meetings.statutes.text import iter_answer_pieces
from secretariat.features.meetings.ui.statutes.highlighted_text import HighlightedStatutesText
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    Pill,
    ThemedIcon,
    column,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import Panel


class AnswerLine(QAbstractButton):
    """Show one question as a clickable row: answered, left to the default, inapplicable or unanswered."""

    def __init__(self, question: StatuteQuestion, number: int) -> None:
        super().__init__()
        self.question = question
        self._sign = ThemedIcon("check", "ok")
        self._number = label(str(number), "small")
        self._number.setFixedWidth(theme.current().px(18))
        self.summary = HighlightedStatutesText()
        self.article = label("", "small")
        self.pill = Pill(small=True)

        self.setLayout(
            row(
                self._sign, self._number, (self.summary, 1), self.article, self.pill, spacing=10, margins=(26, 8, 16, 8)
            )
        )
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.setAttribute(Qt.WidgetAttribute.WA_Hover)

    def show_answer(self, interview: StatutesInterview, *, is_open: bool, is_typed: bool) -> None:
        """Show the question's answer and state.

        Args:
            is_open: Whether the question is still unanswered.
            is_typed: Whether it has an unsaved edit.
        """
        question = self.question
        answer = interview.answers[question.key]
        title = _(question.title)
        is_in_statutes = question.is_covered_by(answer)
        is_inapplicable = question.key in interview.inapplicable and not answer.lines

        if is_inapplicable:
            self.summary.set_pieces([(f"{title}. {_(interview.inapplicable[question.key])}", False)], "text2")
        elif answer.since is None:
            self.summary.set_pieces([(title, False)], "text2")
        else:
            self.summary.set_pieces(iter_answer_pieces(question, answer), "text" if is_in_statutes else "text2")

        if is_in_statutes:
            self._sign.set_picture("check", "ok")
        else:
            self._sign.set_picture("minus", "text2")
        self._sign.setVisible(not is_open)
        self._number.setVisible(is_open)
        self.article.setText(", ".join(dict.fromkeys(filter(None, answer.articles.values()))))

        if is_typed:
            self.pill.set_state(_("not recorded"), "warn")
        elif answer.since is not None and answer.since > interview.today:
            self.pill.set_state(_("applies from {day}", day=format_date(answer.since)), "info")
        else:
            self.pill.set_state("" if is_in_statutes or is_open or is_inapplicable else _("by default"))
        self.setAccessibleName(" ".join(filter(None, (self.summary.text(), self.article.text(), self.pill.text))))

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the hover background, the bottom border and the focus ring."""
        look = theme.current()
        painter = QPainter(self)
        if self.underMouse() and self.isEnabled():
            painter.fillRect(self.rect(), look.color("hover"))
        painter.fillRect(0, self.height() - 1, self.width(), 1, look.color("border"))
        if self.hasFocus():
            painter.setPen(QPen(look.color("focus"), 2))
            painter.drawRect(QRectF(self.rect()).adjusted(1, 1, -1, -1))
        painter.end()


class QuestionList(Panel):
    """List the questions by chapter. ``chosen`` carries the key of the clicked question."""

    chosen = Signal(str)

    def __init__(self, questions: Iterable[StatuteQuestion]) -> None:
        super().__init__("surface", margins=(0,), spacing=0)
        self.lines: dict[str, AnswerLine] = {}
        self._chapters: dict[str, Panel] = {}
        self._holder: QWidget | None = None
        self._open_key = ""
        self._query = ""

        for number, question in enumerate(questions, start=1):
            if question.chapter not in self._chapters:
                chapter = Panel("sunken", margins=(26, 6, 16, 6))
                self._chapters[question.chapter] = chapter
                chapter.add(label(_(question.chapter), "group"))
                self.add(chapter)
            line = AnswerLine(question, number)
            self.lines[question.key] = line
            line.clicked.connect(partial(self._on_line_clicked, question.key))
            self.add(line)

        self.no_match_label = label(_("No rule contains these words."), "muted")
        self.no_match_label.hide()
        self.add(row(self.no_match_label, margins=(26, 12, 16, 12)), None)

    def _on_line_clicked(self, key: str, _checked: bool = False) -> None:
        self.chosen.emit(key)

    def open_card(self, key: str, card: QWidget | None) -> None:
        """Replace a question's row with an editing card; with None, restore all rows."""
        if self._holder is not None:
            self.content.removeWidget(self._holder)
            self._holder.hide()
            self._holder.deleteLater()
        self._open_key = key
        self._holder = None

        if card is not None:
            self._holder = wrap_layout(column(card, margins=(10, 8, 10, 8)))
            self.content.insertWidget(self.content.indexOf(self.lines[key]), self._holder)
            self._holder.show()
        self.filter_questions(self._query)

    def filter_questions(self, query: str) -> None:
        """Show only the questions that match a search text. The open card stays visible."""
        self._query = query
        visible_chapters = set()
        for key, line in self.lines.items():
            question = line.question
            is_match = matches_search_key(
                query, search_key(_(question.chapter), _(question.title), line.accessibleName())
            )
            line.setVisible(is_match and key != self._open_key)
            if is_match or key == self._open_key:
                visible_chapters.add(question.chapter)
        for name, chapter in self._chapters.items():
            chapter.setVisible(name in visible_chapters)
        self.no_match_label.setVisible(not visible_chapters)
