"""The question that is open: its passage, its sentences, its article, and « Nos statuts n’en parlent pas »."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QLineEdit, QPushButton, QWidget

from secretariat.association.rules.statutes import article_name
from secretariat.base.i18n import _, ngettext
from secretariat.meetings.statutes.commands import AnswerQuestion
from secretariat.meetings.statutes.rules import UNSAID, Answer, Filled, Line, Question
from secretariat.meetings.statutes.rules.answers import proposed
from secretariat.meetings.statutes.rules.passages import Passage
from secretariat.ui.statutes.marked import MarkedText
from secretariat.ui.statutes.sentence import SentenceEdit
from secretariat.ui.widgets.basics import (
    KeyCap,
    Picture,
    boxed,
    button,
    column,
    icon_button,
    label,
    line,
    named_line,
    row,
    set_shown,
)
from secretariat.ui.widgets.panels import Card, Panel
from secretariat.ui.widgets.plain import PlainMenu

SILENCE_KEY = "Alt+N"
_TOP = Qt.AlignmentFlag.AlignTop


class QuestionCard(Card):
    """Shows an answer; where there is none, what the passage seems to say, else the usual. It records nothing.

    Where their PDF ``was_read``, a blank that was not found in it is empty: ours would pass for theirs.
    """

    changed = Signal()
    page_asked = Signal(int)
    others_asked = Signal()

    def __init__(
        self,
        question: Question,
        answer: Answer,
        board: Mapping[str, Any],
        passage: Passage | None,
        *,
        was_read: bool = False,
    ) -> None:
        super().__init__(margins=(14, 10, 14, 12), spacing=10)
        self.setProperty("chosen", True)
        self.question, self._board = question, board
        self.is_edited = self._is_narrow = False
        self.sentences: dict[str, SentenceEdit] = {}
        self.articles: dict[str, QLineEdit] = {}
        self._rows: dict[str, QWidget] = {}
        main = question.main
        filled = dict(answer.lines.get(main.key) or proposed(main, board))
        article = answer.articles.get(main.key, "")
        if passage is not None and answer.since is None:
            filled, article = passage.filling(main, filled), article_name(passage.article)
        found = passage.blanks if passage is not None else {}
        is_new = was_read and answer.since is None
        unread = [key for key, each in filled.items() if is_new and key not in found and each != (UNSAID,)]
        self.doubt = label("", tone="warn", wrap=True)
        self.place = label("", "small")
        self.note = label("", "muted", wrap=True)
        self.note.hide()
        title = label(_(question.title), "sub", wrap=True)
        self.add(row((title, 1), self.place, self._article(main, article)), self.note)
        if passage is not None:
            self.add(self._passage(passage))
        self._sentences = column(self._sentence(main, filled, unread), spacing=8)
        self.links = {
            tuple(keys): button(_(text), "link", icon="plus", compact=True, on=partial(self._offer, keys))
            for text, keys in question.links
        }
        self.more = button(_("Specify…"), "link", icon="plus", compact=True, on=self._offer_all)
        self.effect = label("", tone="ok", wrap=True)
        self.refusal = label("", tone="bad", wrap=True)
        self.effect.hide()
        self.refusal.hide()
        self.silent = QCheckBox(_("Our statutes do not speak of it"))
        self.silent.setAccessibleDescription(_(question.silence))
        self.silent.setChecked(answer.since is not None and main.key not in answer.lines)
        self.silent.toggled.connect(self._edited)
        self.beside = row()
        self.foot = column(spacing=10)
        law = row(26, (label(_(question.silence), "small", wrap=True), 1), spacing=0)
        silence = column(row(self.silent, KeyCap(SILENCE_KEY), None), law, spacing=2)
        self.add(self._sentences, self.doubt, row(*self.links.values(), self.more, None, spacing=12))
        self.add(self.effect, line())
        self.add(row((silence, 1), self.beside), self.refusal, self.foot)
        for each in question.lines[1:]:
            if passage is not None and answer.since is None and each.key in passage.added:
                self._add(each, passage.added[each.key], "")
            elif each.key in answer.lines:
                own = answer.articles.get(each.key, "")
                self._add(each, answer.lines[each.key], "" if own == article else own)
        self._arrange()

    def typed(self) -> Answer:
        """What the card says now, as an answer of today."""
        lines = {key: each.filled() for key, each in self.sentences.items()}
        if self.silent.isChecked():
            del lines[self.question.main.key]
        return Answer(lines=lines, articles={key: each.text() for key, each in self.articles.items()}, since=date.min)

    def empty_fields(self) -> Sequence[QWidget]:
        """The blanks that wait for somebody to fill them."""
        return () if self.silent.isChecked() else self.sentences[self.question.main.key].empty_fields()

    def command(self, effective_on: date) -> AnswerQuestion:
        """What would be recorded. Raises ``Invalid``."""
        typed = self.typed()
        return AnswerQuestion(
            question=self.question.key, effective_on=effective_on, lines=typed.lines, articles=typed.articles
        )

    def refuse(self, text: str) -> None:
        """Say why it cannot be recorded; nothing takes that back."""
        self.refusal.setText(text)
        self.refusal.setVisible(bool(text))

    def set_narrow(self, is_narrow: bool) -> None:
        """In a narrow window the additions are all under « Préciser… », and the figure stands in the card."""
        self._is_narrow = is_narrow
        self.effect.setVisible(is_narrow and bool(self.effect.text()))
        self._arrange()

    def show_effect(self, text: str) -> None:
        self.effect.setText(text)
        self.effect.setVisible(self._is_narrow and bool(text))

    def focus_first(self) -> None:
        """The first blank that is empty, else the first; or the tick where the statutes are silent."""
        fields = self.empty_fields() or self.sentences[self.question.main.key].fields()
        first = self.silent if self.silent.isChecked() else fields[0]
        first.setFocus(Qt.FocusReason.OtherFocusReason)

    def add_line(self, key: str) -> None:
        """Add one of the sentences that the question offers."""
        if key not in self.sentences:
            added = self.question.line(key)
            self._add(added, proposed(added, self._board), "")
            self._rows[key].show()
            self._edited()
        self.sentences[key].fields()[0].setFocus(Qt.FocusReason.OtherFocusReason)

    def remove_line(self, key: str) -> None:
        self.focus_first()
        del self.sentences[key], self.articles[key]
        gone = self._rows.pop(key)
        gone.hide()
        gone.deleteLater()
        self._edited()

    def _add(self, added: Line, filled: Filled, article: str) -> None:
        remove = icon_button("x", _("Remove this sentence"), on=partial(self.remove_line, added.key), compact=True)
        made = row((self._sentence(added, filled), 1), (self._article(added, article), _TOP), (remove, _TOP))
        self._rows[added.key] = boxed(made)
        order = [each.key for each in self.question.lines if each.key in self.sentences]
        self._sentences.insertWidget(order.index(added.key), self._rows[added.key])

    def _sentence(self, of: Line, filled: Filled, unread: Sequence[str] = ()) -> SentenceEdit:
        made = self.sentences[of.key] = SentenceEdit(of, filled, unread)
        made.changed.connect(self._edited)
        return made

    def _article(self, of: Line, text: str) -> QLineEdit:
        made = self.articles[of.key] = named_line(_("Article"), width=104)
        made.setText(text)
        made.setCursorPosition(0)
        made.textEdited.connect(self._edited)
        made.editingFinished.connect(lambda: made.setText(article_name(made.text())))
        return made

    def _passage(self, passage: Passage) -> QWidget:
        where = _("In your statutes")
        if passage.article:
            where = _("In your statutes, article {number}", number=passage.article)
        self.passage = MarkedText("accent_soft")
        before, after = _("“{text}”", text="\0").split("\0")
        self.passage.set_pieces(((before, False), *_marked(passage), (after, False)))
        page = button(_("Open the page"), "link", compact=True, on=partial(self.page_asked.emit, passage.page))
        box = Panel("soft", margins=(12, 4, 8, 10), spacing=4)
        box.add(row(Picture("file"), label(where, "small"), None, page), self.passage)
        return box

    def _offer(self, keys: Sequence[str]) -> None:
        left = [key for key in keys if key not in self.sentences]
        if len(keys) == 1:
            self.add_line(keys[0])
        else:
            self._pop(self._menu(left), self.links[tuple(keys)])

    def _offer_all(self) -> None:
        menu = self._menu([each.key for each in self.question.lines if each.key not in self.sentences])
        menu.addSeparator()
        menu.addAction(_("Rarer rules, bureau and commissions…"), self.others_asked.emit)
        self._pop(menu, self.more)

    def _menu(self, keys: Sequence[str]) -> PlainMenu:
        menu = PlainMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for key in keys:
            menu.addAction(_(self.question.line(key).offer), partial(self.add_line, key))
        return menu

    def _pop(self, menu: PlainMenu, at: QPushButton) -> None:
        menu.popup(at.mapToGlobal(at.rect().bottomLeft()))

    def _edited(self) -> None:
        self.is_edited = True
        self.refuse("")
        self._arrange()
        self.changed.emit()

    def _arrange(self) -> None:
        main = self.sentences[self.question.main.key]
        if self.silent.isChecked() and main.isAncestorOf(self.focusWidget() or self):
            self.silent.setFocus()
        main.setEnabled(not self.silent.isChecked())
        count = len(self.empty_fields())
        said = ngettext(
            "One blank was not found in your PDF: choose it with ↓.",
            "{count} blanks were not found in your PDF: choose them with ↓.",
            count,
        )
        self.doubt.setText(said if count else "")
        set_shown(self.doubt, bool(count))
        for keys, link in self.links.items():
            set_shown(link, not self._is_narrow and not self.sentences.keys() >= set(keys))


def _marked(passage: Passage) -> Iterator[tuple[str, bool]]:
    at = 0
    for start, end in passage.marks:
        yield passage.text[at:start], False
        yield passage.text[max(at, start) : end], True
        at = max(at, end)
    yield passage.text[at:], False
