"""Edit the answer to one question about the statutes, as sentences with blanks that apply from a date."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QCheckBox, QLineEdit, QPushButton, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_date
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS, prefix_article_number
from secretariat.features.meetings.statutes.commands import AnswerQuestion
from secretariat.features.meetings.statutes.rows import StatutesInterview
from secretariat.features.meetings.statutes.rules.interview import (
    UNSPECIFIED,
    BlankValue,
    FilledBlanks,
    FillInSentence,
    SentenceBlank,
    StatuteAnswer,
    StatuteQuestion,
    build_initial_values,
)
from secretariat.features.meetings.statutes.rules.passage_search import StatutesPassage
from secretariat.features.meetings.ui.statutes.highlighted_text import HighlightedStatutesText
from secretariat.ui import theme
from secretariat.ui.theme import set_prop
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
    show_added_widgets,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.flow_layout import FlowLayout
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import CardPanel, Panel

SILENCE_KEY = "Alt+N"
_TOP = Qt.AlignmentFlag.AlignTop
_ALT = Qt.KeyboardModifier.AltModifier
_MAX_CLAUSE_LENGTH = 300  # The clause must fit in a box on every convocation.


class BlankField(ComboField):
    """Offer the values of a blank in a combo box as wide as its current text."""

    def __init__(self, blank: SentenceBlank, value: BlankValue) -> None:
        self._values = blank.options if value in blank.options else (value, *blank.options)
        super().__init__([(index, blank.format_value(option)) for index, option in enumerate(self._values)])
        self.setProperty("weight", "strong")
        self.set_blank_value(value)
        self._proposed = self.currentIndex()
        self.currentIndexChanged.connect(self._on_index_changed)

    @property
    def is_empty(self) -> bool:
        return self.currentIndex() < 0

    def clear_selection(self) -> None:
        """Show a placeholder until a value is chosen; the initial value is offered first."""
        self.setPlaceholderText(_("to be chosen"))
        self.setCurrentIndex(-1)

    def _on_index_changed(self) -> None:
        set_prop(self, state="warning" if self.is_empty else "")
        self.updateGeometry()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Fill an empty blank with the suggested answer on Up or Down."""
        is_step = event.key() in (Qt.Key.Key_Up, Qt.Key.Key_Down) and not event.modifiers() & _ALT
        if self.is_empty and is_step:
            self.setCurrentIndex(self._proposed)
        else:
            super().keyPressEvent(event)

    def showPopup(self) -> None:
        """Open the choices, highlighting the suggested answer if the blank is empty."""
        super().showPopup()
        if self.is_empty:
            self.view().setCurrentIndex(self.model().index(self._proposed, 0))

    def blank_value(self) -> BlankValue:
        """Return the selected value or, if there is none, the initial one, which determines the wording."""
        return self._values[self._proposed if self.is_empty else self.currentIndex()]

    def set_blank_value(self, value: BlankValue) -> None:
        self.setCurrentIndex(self._values.index(value))

    def sizeHint(self) -> QSize:
        """Fit the width to the current text rather than to the longest choice."""
        text = self.currentText() or self.placeholderText()
        return QSize(self.fontMetrics().horizontalAdvance(text) + 52, super().sizeHint().height())

    def minimumSizeHint(self) -> QSize:
        return QSize(60, super().minimumSizeHint().height())


class FillInBlanksEdit(QWidget):
    """Show a sentence with a field per blank. Fields keep their values when a choice changes the wording."""

    changed = Signal()

    def __init__(self, line: FillInSentence, filled: FilledBlanks, unread: Collection[str] = ()) -> None:
        super().__init__()
        self.line = line
        self._flow = FlowLayout(self, spacing=5)
        self._shape: list[str] = []
        self._words: list[QWidget] = []
        self.blanks: dict[str, BlankField | QLineEdit] = {}

        for key, blank in line.blanks.items():
            field: BlankField | QLineEdit
            if blank.options:
                field = BlankField(blank, filled[key])
                if key in unread:
                    field.clear_selection()
                field.currentIndexChanged.connect(self._on_field_changed)
            else:
                field = QLineEdit(filled[key][0], maxLength=_MAX_CLAUSE_LENGTH)
                field.textEdited.connect(self._on_field_changed)
            field.setParent(self)
            self.blanks[key] = field
        self._lay_out()

    def blank_values(self) -> dict[str, BlankValue]:
        """Return the current value of each blank, by key."""
        return {
            key: field.blank_value() if isinstance(field, BlankField) else (field.text(),)
            for key, field in self.blanks.items()
        }

    def fields(self) -> list[QWidget]:
        """Return the fields of the visible blanks, in reading order."""
        return [self.blanks[name] for _words, name in self.line.iter_pieces(self.blank_values()) if name]

    def empty_fields(self) -> list[BlankField]:
        """Return the visible fields that have no value yet."""
        return [field for field in self.fields() if isinstance(field, BlankField) and field.is_empty]

    def _on_field_changed(self) -> None:
        self._lay_out()
        self.changed.emit()

    def _lay_out(self) -> None:
        pieces = list(self.line.iter_pieces(self.blank_values()))
        empty = self.empty_fields()
        sentence = "".join("…" if self.blanks.get(name) in empty else words for words, name in pieces)
        for number, field in enumerate(self.fields(), start=1):
            field.setAccessibleName(_("{sentence} Blank {number}", sentence=sentence, number=number))

        shape = [name or words for words, name in pieces]
        if shape != self._shape:
            self._shape = shape
            self._rebuild_flow(pieces)

    def _rebuild_flow(self, pieces: Sequence[tuple[str, str]]) -> None:
        """Lay out the fields and the words between them; each piece is ``(words, name of the blank or "")``."""
        while self._flow.count():
            self._flow.takeAt(0)
        for word in self._words:
            word.hide()
            word.deleteLater()
        self._words = []

        for key, field in self.blanks.items():
            field.setVisible(any(name == key for _words, name in pieces))
        for words, name in pieces:
            if name:
                self._flow.addWidget(self.blanks[name])
                continue
            # The full stop after a field would stand alone.
            for word_text in filter(None, words.removeprefix(",").removesuffix(".").split(" ")):
                word = label(word_text)
                word.setFixedHeight(theme.current().px(32))
                self._words.append(word)
                self._flow.addWidget(word)

        if self.isVisible():
            show_added_widgets(self._flow)
        self._flow.invalidate()


def suggest_effective_date(interview: StatutesInterview, after: date, meeting_id: int | None) -> date | None:
    """Suggest the date from which a change of the statutes applies.

    This is the date of the given meeting, else of the last assembly that amended the statutes after ``after``, else
    None: the user is asked.
    """
    requested = (adoption for adoption in interview.adoptions if adoption.meeting_id == meeting_id)
    voted = (adoption for adoption in interview.adoptions if adoption.number is not None and adoption.held_on > after)
    match = next(requested, None) or next(voted, None)
    return match.held_on if match else None


class RuleChangeFooter(QWidget):
    """Show the effective date and the buttons of a rule change. Emits ``changed`` when the date changes."""

    changed = Signal()

    def __init__(
        self,
        interview: StatutesInterview,
        question: StatuteQuestion,
        meeting_id: int | None,
        *,
        on_save: Callable[[], None],
        on_cancel: Callable[[], None],
    ) -> None:
        super().__init__()
        self._interview = interview
        self._question = question
        self._since = interview.answers[question.key].since
        self.is_correction = self._since is None and meeting_id is None  # A first answer holds since always.

        day = suggest_effective_date(interview, self._since or date.min, meeting_id)
        self.day = with_accessible_name(
            DateEdit(DateTense.ENTRY, day, today=lambda: interview.today), _("From"), width=132
        )
        self.day.textChanged.connect(self._update_labels)
        self.hint_label = label("", "small", wrap=True)
        self._date_row = wrap_layout(row(label(_("From")), self.day))

        self.correct = button("", "link", icon="edit", compact=True, on=self._toggle_correction)
        self.save = button("", "primary", icon="check", on=on_save)
        cancel = button(_("Close"), on=on_cancel)
        self.setLayout(
            column(row(self._date_row, (self.hint_label, 1)), row(self.correct, None, cancel, self.save), spacing=10)
        )
        self._update_labels()

    def effective_on(self) -> date:
        """Return the effective date of the changed rule.

        Raises ``UserError`` if it is missing, invalid or earlier than that of the current rule.
        """
        day = (self._since or SINCE_ALWAYS) if self.is_correction else self.day.checked_value()
        if day is None:
            raise UserError(N_("Enter the date from which the rule applies."))
        if self._since is not None and day < self._since:
            raise UserError(
                N_("The current rule has applied since {day}. Choose a later date."), day=format_date(self._since)
            )
        return day

    def _toggle_correction(self) -> None:
        self.is_correction = not self.is_correction
        self._update_labels()

    def _update_labels(self) -> None:
        is_correction = self.is_correction
        day = self.day.value()
        self._date_row.setVisible(not is_correction)

        if self._since is None:
            self.correct.setText(_("Change from a date") if is_correction else _("Apply without a start date"))
        else:
            self.correct.setText(_("Change from a date") if is_correction else _("Correct without changing the date"))
        self.save.setText(_("Correct the rule") if is_correction and self._since else _("Save the new rule"))

        if is_correction:
            hint = self._format_affected_meetings()
        elif day:
            hint = self._format_date_hint(day)
        else:
            hint = ""
        self.hint_label.setText(hint)
        self.changed.emit()

    def _format_date_hint(self, day: date) -> str:
        if day > self._interview.today:
            return _("applies from {day}", day=format_date(day))
        assembly = next((adoption for adoption in self._interview.adoptions if adoption.held_on == day), None)
        text = _("Assembly of {day}", day=format_date(day)) if assembly else ""
        if assembly and assembly.number:
            return _("{assembly}, resolution {number}", assembly=text, number=assembly.number)
        return text

    def _format_affected_meetings(self) -> str:
        if self._since is None:
            return ""

        kinds = ASSEMBLIES if self._question.main.kind in ASSEMBLIES else (MeetingKind.BOARD, MeetingKind.BUREAU)
        affected = ", ".join(
            _("{meeting} of {date}", meeting=title, date=format_date(day))
            for title, day, kind in self._interview.drafts
            if day >= self._since and kind in kinds
        )
        if not affected:
            return _("Meetings already convened keep their rules.")
        return _("The correction applies to: {meetings}.", meetings=affected)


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
        if passage is not None and answer.since is None:
            filled = passage.fill_blanks(main, filled)
            article = prefix_article_number(passage.article)
        unread = _list_unread_blanks(filled, passage) if was_read and answer.since is None else []

        self.missing_blanks_label = label("", tone="warn", wrap=True)
        self.position_label = label("", "small")
        self.note = label("", "muted", wrap=True)
        self.note.hide()
        title = label(_(question.title), "sub", wrap=True)
        self.add(row((title, 1), self.position_label, self._build_article_field(main, article)), self.note)
        if passage is not None:
            self.add(self._build_passage_panel(passage))
        self._sentences = column(self._build_sentence_edit(main, filled, unread), spacing=8)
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
        self.silent.setChecked(answer.since is not None and main.key not in answer.lines)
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
        for line in self.question.lines[1:]:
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
            (self._build_sentence_edit(added, filled), 1),
            (self._build_article_field(added, article), _TOP),
            (remove, _TOP),
        )
        self._rows[added.key] = wrap_layout(layout)
        order = [question_line.key for question_line in self.question.lines if question_line.key in self.sentences]
        self._sentences.insertWidget(order.index(added.key), self._rows[added.key])

    def _build_sentence_edit(
        self, question_line: FillInSentence, filled: FilledBlanks, unread: Sequence[str] = ()
    ) -> FillInBlanksEdit:
        editor = FillInBlanksEdit(question_line, filled, unread)
        self.sentences[question_line.key] = editor
        editor.changed.connect(self._on_edited)
        return editor

    def _build_article_field(self, question_line: FillInSentence, text: str) -> QLineEdit:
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
