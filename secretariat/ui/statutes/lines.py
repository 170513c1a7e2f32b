"""The twenty questions one below the other, each as its answer reads; the one that is open gives way to its card."""

from __future__ import annotations

from datetime import date
from functools import partial

from PySide6.QtCore import QRectF, Qt, Signal
from PySide6.QtGui import QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QAbstractButton, QSizePolicy, QWidget

from secretariat.base.formats import date_text
from secretariat.base.i18n import _
from secretariat.base.text import is_found, search_key
from secretariat.meetings.statutes.phrases import answer_pieces
from secretariat.meetings.statutes.rows import Interview
from secretariat.meetings.statutes.rules import Question
from secretariat.meetings.statutes.rules.questions import QUESTIONS
from secretariat.ui import theme
from secretariat.ui.statutes.marked import MarkedText
from secretariat.ui.widgets.basics import Picture, Pill, boxed, column, label, row
from secretariat.ui.widgets.panels import Panel


class AnswerLine(QAbstractButton):
    """One question: answered with its article, left to the law, useless, or waiting under its number."""

    def __init__(self, question: Question, number: int) -> None:
        super().__init__()
        self.question = question
        self._sign, self._number = Picture("check", "ok"), label(str(number), "small")
        self._number.setFixedWidth(theme.current().px(18))
        self.said, self.article, self.pill = MarkedText(), label("", "small"), Pill(small=True)
        self.setLayout(
            row(self._sign, self._number, (self.said, 1), self.article, self.pill, spacing=10, margins=(26, 8, 16, 8))
        )
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.setAttribute(Qt.WidgetAttribute.WA_Hover)

    def show_answer(self, interview: Interview, *, is_open: bool, is_typed: bool) -> None:
        """``is_open``: it waits for an answer; ``is_typed``: a change of it was begun and not recorded."""
        question = self.question
        answer, title = interview.answers[question.key], _(question.title)
        is_said = question.main.key in answer.lines
        is_useless = question.key in interview.useless and not answer.lines
        if is_useless:
            self.said.set_pieces([(f"{title}. {_(interview.useless[question.key])}", False)], "text2")
        elif answer.since is None:
            self.said.set_pieces([(title, False)], "text2")
        else:
            self.said.set_pieces(answer_pieces(question, answer), "text" if is_said else "text2")
        self._sign.set_picture(*(("check", "ok") if is_said else ("minus", "text2")))
        self._sign.setVisible(not is_open)
        self._number.setVisible(is_open)
        self.article.setText(", ".join(dict.fromkeys(filter(None, answer.articles.values()))))
        if is_typed:
            self.pill.set_state(_("not recorded"), "warn")
        elif (answer.since or date.min) > interview.today and answer.since is not None:
            self.pill.set_state(_("applies from {day}", day=date_text(answer.since)), "info")
        else:
            self.pill.set_state("" if is_said or is_open or is_useless else _("the law"))
        self.setAccessibleName(" ".join(filter(None, (self.said.text(), self.article.text(), self.pill.text))))

    def paintEvent(self, event: QPaintEvent) -> None:
        look, painter = theme.current(), QPainter(self)
        if self.underMouse() and self.isEnabled():
            painter.fillRect(self.rect(), look.color("hover"))
        painter.fillRect(0, self.height() - 1, self.width(), 1, look.color("border"))
        if self.hasFocus():
            painter.setPen(QPen(look.color("focus"), 2))
            painter.drawRect(QRectF(self.rect()).adjusted(1, 1, -1, -1))
        painter.end()


class QuestionList(Panel):
    """Chapters and their lines; ``chosen`` gives the key of a question."""

    chosen = Signal(str)

    def __init__(self) -> None:
        super().__init__("surface", margins=(0,), spacing=0)
        self.lines: dict[str, AnswerLine] = {}
        self._chapters: dict[str, Panel] = {}
        self._holder: QWidget | None = None
        self._open, self._sought = "", ""
        for number, question in enumerate(QUESTIONS, start=1):
            if question.chapter not in self._chapters:
                chapter = self._chapters[question.chapter] = Panel("sunken", margins=(26, 6, 16, 6))
                chapter.add(label(_(question.chapter), "group"))
                self.add(chapter)
            line = self.lines[question.key] = AnswerLine(question, number)
            line.clicked.connect(partial(self._choose, question.key))
            self.add(line)
        self.nothing = label(_("No rule has these words."), "muted")
        self.nothing.hide()
        self.add(row(self.nothing, margins=(26, 12, 16, 12)), None)

    def _choose(self, key: str, _checked: bool = False) -> None:
        self.chosen.emit(key)

    def open_card(self, key: str, card: QWidget | None) -> None:
        """Put a card in the place of a line; without one, all lines stand."""
        if self._holder is not None:
            self.content.removeWidget(self._holder)
            self._holder.hide()
            self._holder.deleteLater()
        self._open, self._holder = key, None
        if card is not None:
            self._holder = boxed(column(card, margins=(10, 8, 10, 8)))
            self.content.insertWidget(self.content.indexOf(self.lines[key]), self._holder)
            self._holder.show()
        self.seek(self._sought)

    def seek(self, typed: str) -> None:
        """Show the lines that have these words; the card stays."""
        self._sought, shown = typed, set()
        for key, line in self.lines.items():
            question = line.question
            is_kept = is_found(typed, search_key(_(question.chapter), _(question.title), line.accessibleName()))
            line.setVisible(is_kept and key != self._open)
            if is_kept or key == self._open:
                shown.add(question.chapter)
        for name, chapter in self._chapters.items():
            chapter.setVisible(name in shown)
        self.nothing.setVisible(not shown)
