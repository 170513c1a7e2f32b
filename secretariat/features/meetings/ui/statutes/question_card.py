"""Edit the answer to one question about the statutes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QLineEdit, QPushButton, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.features.association.rules.statutes_in_force import prefix_article_number
from secretariat.features.meetings.statutes.commands import AnswerQuestion
from secretariat.features.meetings.statutes.rules.interview import (
    UNSPECIFIED,
    FilledBlanks,
    FillInSentence,
    StatuteAnswer,
    StatuteQuestion,
    build_initial_values,
)
from secretariat.features.meetings.statutes.rules.passage_search import StatutesPassage
from secretariat.features.meetings.ui.statutes.fill_in_blanks import FillInBlanksEdit
from secretariat.features.meetings.ui.statutes.highlighted_text import HighlightedStatutesText
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    ThemedIcon,
    button,
    column,
    divider_line,
    icon_button,
    label,
    make_placeholder_edit,
    row,
    set_shown,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import CardPanel, Panel

SILENCE_KEY = "Alt+N"
_TOP = Qt.AlignmentFlag.AlignTop


class QuestionCard(CardPanel):
    """Edit one answer, prefilled from the recorded answer, else the PDF passage, else the defaults.

    The card saves nothing. If the PDF ``was_read``, blanks not found in it stay empty, so that a default is not
    mistaken for the association's own rule.
    """

    changed = Signal()
    page_requested = Signal(int)
    other_rules_requested = Signal()

    def __init__(
        self,
        question: StatuteQuestion,
        answer: StatuteAnswer,
        board: Mapping[str, Any],
        passage: StatutesPassage | None,
        *,
        was_read: bool = False,
    ) -> None:
        super().__init__(margins=(14, 10, 14, 12), spacing=10)
        self.setProperty("chosen", True)
        self.question = question
        self._board = board
        self.is_edited = False
        self._is_narrow = False
        self.sentences: dict[str, FillInBlanksEdit] = {}
        self.articles: dict[str, QLineEdit] = {}
        self._rows: dict[str, QWidget] = {}

        main = question.main
        filled = dict(answer.lines.get(main.key) or build_initial_values(main, board))
        article = answer.articles.get(main.key, "")
        is_first_answer = answer.since is None
        if passage is not None and is_first_answer:
            filled = passage.fill_blanks(main, filled)
            article = prefix_article_number(passage.article)
        unread = _list_unread_blanks(filled, passage) if was_read and is_first_answer else []

        self.missing_blanks_label = label("", tone="warn", wrap=True)
        self.position_label = label("", "small")
        self.note = label("", "muted", wrap=True)
        self.note.hide()
        title = label(_(question.title), "sub", wrap=True)
        self.add(row((title, 1), self.position_label, self._create_article_field(main, article)), self.note)
        if passage is not None:
            self.add(self._build_passage_panel(passage))
        self._sentences = column(self._create_sentence_edit(main, filled, unread), spacing=8)
        self.links = {
            tuple(keys): button(_(text), "link", icon="plus", compact=True, on=partial(self._on_link_clicked, keys))
            for text, keys in question.links
        }

        self.more = button(_("Add a detail…"), "link", icon="plus", compact=True, on=self._show_more_menu)
        self.effect = label("", tone="ok", wrap=True)
        self.error_label = label("", tone="bad", wrap=True)
        self.effect.hide()
        self.error_label.hide()

        self.silent = QCheckBox(_("Our statutes do not mention it"))
        self.silent.setAccessibleDescription(_(question.silence))
        self.silent.setChecked(not is_first_answer and main.key not in answer.lines)
        self.silent.toggled.connect(self._on_edited)
        self.button_row = row()
        self.foot = column(spacing=10)
        law = row(26, (label(_(question.silence), "small", wrap=True), 1), spacing=0)
        silence = column(row(self.silent, KeyCap(SILENCE_KEY), None), law, spacing=2)

        self.add(self._sentences, self.missing_blanks_label, row(*self.links.values(), self.more, None, spacing=12))
        self.add(self.effect, divider_line())
        self.add(row((silence, 1), self.button_row), self.error_label, self.foot)
        self._add_optional_sentences(answer, passage, article)
        self._update_widgets()

    def _add_optional_sentences(
        self, answer: StatuteAnswer, passage: StatutesPassage | None, main_article: str
    ) -> None:
        """Add the sentences that the PDF suggests for a first answer, or that the recorded answer has."""
        _main_line, *optional_lines = self.question.lines
        for line in optional_lines:
            if passage is not None and answer.since is None and line.key in passage.added:
                self._add_sentence_row(line, passage.added[line.key], "")
            elif line.key in answer.lines:
                article = answer.articles.get(line.key, "")
                self._add_sentence_row(line, answer.lines[line.key], "" if article == main_article else article)

    def current_answer(self) -> StatuteAnswer:
        """Return the answer as currently entered, with a placeholder effective date."""
        lines = {key: editor.blank_values() for key, editor in self.sentences.items()}
        if self.silent.isChecked():
            del lines[self.question.main.key]
        return StatuteAnswer(
            lines=lines, articles={key: field.text() for key, field in self.articles.items()}, since=date.min
        )

    def empty_fields(self) -> Sequence[QWidget]:
        """Return the unfilled blanks of the main sentence; none if the statutes are marked as silent."""
        return () if self.silent.isChecked() else self.sentences[self.question.main.key].empty_fields()

    def build_command(self, effective_on: date) -> AnswerQuestion:
        """Build the command that records the entered answer. Raises ``ValidationError`` if it is invalid."""
        typed = self.current_answer()
        return AnswerQuestion(
            question=self.question.key, effective_on=effective_on, lines=typed.lines, articles=typed.articles
        )

    def show_error(self, text: str) -> None:
        """Show why the answer cannot be saved; an empty text hides the message."""
        self.error_label.setText(text)
        self.error_label.setVisible(bool(text))

    def set_narrow(self, is_narrow: bool) -> None:
        """Switch to or from the narrow layout, which hides the links and shows the effect in the card."""
        self._is_narrow = is_narrow
        self.effect.setVisible(is_narrow and bool(self.effect.text()))
        self._update_widgets()

    def show_effect(self, text: str) -> None:
        """Set the text about the answer's effect, which is visible only in the narrow layout."""
        self.effect.setText(text)
        self.effect.setVisible(self._is_narrow and bool(text))

    def focus_first(self) -> None:
        """Focus the first empty blank, else the first blank, or the « silent » check box if it is ticked."""
        fields = self.empty_fields() or self.sentences[self.question.main.key].fields()
        first = self.silent if self.silent.isChecked() else fields[0]
        first.setFocus(Qt.FocusReason.OtherFocusReason)

    def add_line(self, key: str) -> None:
        """Add one of the question's optional sentences to the card and focus its first blank."""
        if key not in self.sentences:
            added = self.question.line(key)
            self._add_sentence_row(added, build_initial_values(added, self._board), "")
            self._rows[key].show()
            self._on_edited()
        self.sentences[key].fields()[0].setFocus(Qt.FocusReason.OtherFocusReason)

    def remove_line(self, key: str) -> None:
        """Remove a rule's sentence and article field from the card."""
        self.focus_first()
        del self.sentences[key], self.articles[key]
        removed_row = self._rows.pop(key)
        removed_row.hide()
        removed_row.deleteLater()
        self._on_edited()

    def _add_sentence_row(self, added: FillInSentence, filled: FilledBlanks, article: str) -> None:
        remove = icon_button("x", _("Remove this sentence"), on=partial(self.remove_line, added.key), compact=True)
        layout = row(
            (self._create_sentence_edit(added, filled), 1),
            (self._create_article_field(added, article), _TOP),
            (remove, _TOP),
        )
        self._rows[added.key] = wrap_layout(layout)
        order = [question_line.key for question_line in self.question.lines if question_line.key in self.sentences]
        self._sentences.insertWidget(order.index(added.key), self._rows[added.key])

    def _create_sentence_edit(
        self, question_line: FillInSentence, filled: FilledBlanks, unread: Sequence[str] = ()
    ) -> FillInBlanksEdit:
        """Create the editor of a sentence, and record it in ``sentences``."""
        editor = FillInBlanksEdit(question_line, filled, unread)
        self.sentences[question_line.key] = editor
        editor.changed.connect(self._on_edited)
        return editor

    def _create_article_field(self, question_line: FillInSentence, text: str) -> QLineEdit:
        """Create the field for the article of a sentence, and record it in ``articles``."""
        field = make_placeholder_edit(_("Article"), width=104)
        self.articles[question_line.key] = field
        field.setText(text)
        field.setCursorPosition(0)
        field.textEdited.connect(self._on_edited)
        field.editingFinished.connect(lambda: field.setText(prefix_article_number(field.text())))
        return field

    def _build_passage_panel(self, passage: StatutesPassage) -> QWidget:
        caption = _("In your statutes")
        if passage.article:
            caption = _("In your statutes, article {number}", number=passage.article)

        self.passage = HighlightedStatutesText("accent_soft")

        # Take the quotation marks of the language from around a placeholder.
        opening_quote, closing_quote = _("“{text}”", text="\0").split("\0")
        self.passage.set_pieces(((opening_quote, False), *_split_at_highlights(passage), (closing_quote, False)))

        page = button(_("Open the page"), "link", compact=True, on=partial(self.page_requested.emit, passage.page))
        box = Panel("soft", margins=(12, 4, 8, 10), spacing=4)
        box.add(row(ThemedIcon("file"), label(caption, "small"), None, page), self.passage)
        return box

    def _on_link_clicked(self, keys: Sequence[str]) -> None:
        unused_keys = [key for key in keys if key not in self.sentences]
        if len(keys) == 1:
            self.add_line(keys[0])
        else:
            self._show_menu(self._build_menu(unused_keys), self.links[tuple(keys)])

    def _show_more_menu(self) -> None:
        menu = self._build_menu(
            [question_line.key for question_line in self.question.lines if question_line.key not in self.sentences]
        )
        menu.addSeparator()
        menu.addAction(_("Other rules…"), self.other_rules_requested.emit)
        self._show_menu(menu, self.more)

    def _build_menu(self, keys: Sequence[str]) -> PlainMenu:
        menu = PlainMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for key in keys:
            menu.addAction(_(self.question.line(key).add_label), partial(self.add_line, key))
        return menu

    def _show_menu(self, menu: PlainMenu, anchor: QPushButton) -> None:
        menu.popup(anchor.mapToGlobal(anchor.rect().bottomLeft()))

    def _on_edited(self) -> None:
        self.is_edited = True
        self.show_error("")
        self._update_widgets()
        self.changed.emit()

    def _update_widgets(self) -> None:
        main = self.sentences[self.question.main.key]
        if self.silent.isChecked() and main.isAncestorOf(self.focusWidget() or self):
            self.silent.setFocus()
        main.setEnabled(not self.silent.isChecked())

        count = len(self.empty_fields())
        message = ngettext(
            "One value was not found in your PDF. Fill in the empty box.",
            "{count} values were not found in your PDF. Fill in the empty boxes.",
            count,
        )
        self.missing_blanks_label.setText(message if count else "")
        set_shown(self.missing_blanks_label, bool(count))

        for keys, link in self.links.items():
            has_unused_line = any(key not in self.sentences for key in keys)
            set_shown(link, not self._is_narrow and has_unused_line)


def _list_unread_blanks(filled: FilledBlanks, passage: StatutesPassage | None) -> list[str]:
    """Return the keys of the blanks that the PDF did not fill, except those left unspecified without any doubt."""
    extracted = passage.blanks if passage is not None else {}
    doubtful = passage.doubtful if passage is not None else ()
    return [
        key for key, value in filled.items() if key not in extracted and (value != (UNSPECIFIED,) or key in doubtful)
    ]


def _split_at_highlights(passage: StatutesPassage) -> Iterator[tuple[str, bool]]:
    offset = 0
    for start, end in passage.marks:
        yield passage.text[offset:start], False
        yield passage.text[max(offset, start) : end], True
        offset = max(offset, end)
    yield passage.text[offset:], False
