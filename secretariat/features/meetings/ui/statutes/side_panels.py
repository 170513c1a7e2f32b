"""Show the two sides of the statutes questionnaire: the list of questions, and the effects of a rule."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date, timedelta
from functools import partial

from PySide6.QtCore import QRectF, Qt, Signal
from PySide6.QtGui import QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QAbstractButton, QFrame, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, join_details
from secretariat.core.roles import Permission
from secretariat.core.text_normalization import matches_search_key, search_key
from secretariat.features.association.rules import MeetingKind
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.meetings.statutes.rows import StatuteEffect, StatuteEffectsPreview, StatutesInterview
from secretariat.features.meetings.statutes.rules.interview import StatuteAnswer, StatuteQuestion
from secretariat.features.meetings.statutes.text import iter_answer_pieces
from secretariat.features.meetings.ui.statutes.highlighted_text import HighlightedStatutesText
from secretariat.ui import theme
from secretariat.ui.indicator_painting import BarPart
from secretariat.ui.widgets.basic_controls import (
    LayoutItem,
    Pill,
    ThemedIcon,
    clear_layout,
    column,
    divider_line,
    icon_button,
    label,
    row,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.layout_containers import CardPanel, Panel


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


class StatuteEffectsPanel(Panel):
    """Show the effects of the rules. ``delete_requested`` carries the date of the answer to delete."""

    delete_requested = Signal(object)

    def __init__(self, question_keys: Sequence[str]) -> None:
        super().__init__("window", margins=(16, 14, 16, 14), spacing=12)
        self._numbers = {key: number for number, key in enumerate(question_keys, start=1)}
        self.highlighted: QWidget | None = None

    def show_effects(self, outcome: StatuteEffectsPreview, highlighted_key: str) -> None:
        """Show the main effects of the statutes and the highlighted one, in question order."""
        card = _build_card(_("Effect of your rules"), format_assembly_caption(outcome))
        effects = [effect for key, effect in outcome.after.items() if effect.is_shown_always or key == highlighted_key]
        widgets = {
            effect.key: _build_effect_entry(effect, self._numbers[effect.question], highlighted_key)
            for effect in effects
        }

        previous_key = None
        for key, entry in widgets.items():
            # The highlighted entry has no divider on either side.
            if previous_key is not None and highlighted_key not in (key, previous_key):
                card.add(divider_line())
            card.add(entry)
            previous_key = key

        self._show_cards(card, highlighted=widgets.get(highlighted_key))

    def show_change(
        self, outcome: StatuteEffectsPreview, question: StatuteQuestion, history: Sequence[StatuteAnswer]
    ) -> None:
        """Show a rule's effect before and after a change, the unaffected assembly and the rule's history."""
        before = outcome.before[question.effect]
        after = outcome.after[question.effect]

        change = _build_card(_("Effect of the change"))
        value = after.value if before.value == after.value else f"{before.value} → {after.value}"
        detail = join_details(after.title, after.detail)
        change.add(_build_entry(outcome.title or format_assembly_caption(outcome), value, detail))
        if outcome.frozen_held_on is not None and question.main.kind is not MeetingKind.BOARD:
            title = _("Assembly of {day}", day=format_date(outcome.frozen_held_on))
            unchanged_note = _("keeps the rules in force when it was convened")
            change.add(divider_line(), _build_entry(title, outcome.frozen[question.effect].value, unchanged_note))

        self._show_cards(change, self._build_history_card(question, history))

    def _build_history_card(self, question: StatuteQuestion, history: Sequence[StatuteAnswer]) -> CardPanel:
        """List the successive answers to a question, from the latest back to the default that came before them."""
        history_card = _build_card(_("History of this rule"))
        until = None
        for answer in history:
            assert answer.since is not None
            when = _format_period(answer.since, until)
            line = next((line for line in question.lines if line.key in answer.lines), question.main)
            filled = answer.lines[line.key] if question.is_covered_by(answer) else None
            values = [text for text, name in line.iter_pieces(filled) if name] if filled else []
            first, *rest = values or (_("by default"), _(question.silence))
            entry = _build_entry(when, first, ", ".join(rest))
            history_card.add(row((entry, 1), self._build_delete_button(answer.since), spacing=0), divider_line())
            until = answer.since - timedelta(days=1) if answer.since > date.min else date.min

        if until is None or until >= SINCE_ALWAYS:
            when = _("before {day}", day=format_date(until + timedelta(days=1))) if until else _("until now")
            history_card.add(_build_entry(when, _("by default"), _(question.silence)))
        return history_card

    def _build_delete_button(self, day: date) -> QWidget:
        name = _("Remove the first value")
        if day != SINCE_ALWAYS:
            name = _("Remove the value of {day}", day=format_date(day))
        return icon_button(
            "trash", name, on=partial(self.delete_requested.emit, day), compact=True, needs=Permission.SECRETARIAT
        )

    def _show_cards(self, *cards: CardPanel, highlighted: QWidget | None = None) -> None:
        self.highlighted = highlighted
        clear_layout(self.content)
        self.add(*cards, None)
        show_added_widgets(self.content)


def format_assembly_caption(outcome: StatuteEffectsPreview) -> str:
    """Format the caption naming the planned or hypothetical assembly that the effects apply to.

    Example: « pour l’assemblée du 17 juin 2027 ».
    """
    day = format_date(outcome.held_on)
    return _("for the assembly of {day}", day=day) if outcome.title else _("if an assembly met on {day}", day=day)


def _format_period(since: date, until: date | None) -> str:
    if since == SINCE_ALWAYS:
        return _("until {date}", date=format_date(until)) if until else _("from the start")
    if until is None:
        return _("from {day} on", day=format_date(since))
    return _("from {first} to {last}", first=format_date(since), last=format_date(until))


def _build_card(title: str, subtitle: str = "") -> CardPanel:
    card = CardPanel(margins=(8, 12, 8, 8), spacing=0)
    subtitle_labels = [label(subtitle, "small", wrap=True)] if subtitle else []
    card.add(column(label(title, "sub"), *subtitle_labels, spacing=0, margins=(12, 0, 8, 4)))
    return card


def _build_effect_entry(effect: StatuteEffect, question_number: int, highlighted_key: str) -> QWidget:
    detail = effect.detail or (_("question {number}", number=question_number) if effect.is_law else "")
    bar = []
    if effect.share is not None:
        part = BarPart(value=effect.share, token="accent", text=effect.value)
        bar = [StackBar([part], total=1, thickness=8, sentence=f"{effect.value}, {detail}")]
    entry = _build_entry(effect.title, effect.value, detail, *bar, pill=_("by default") if effect.is_law else "")
    entry.setProperty("current", effect.key == highlighted_key)
    return entry


def _build_entry(title: str, value: str, detail: str, *more: LayoutItem, pill: str = "") -> QFrame:
    frame = QFrame()
    frame.setProperty("hit", True)
    head = row((label(title, "small", wrap=True), 1))
    if pill:
        head.addWidget(Pill(pill, small=True))
    detail_labels = [label(detail, "small", wrap=True)] if detail else []
    frame.setLayout(
        column(head, label(value, "sub", wrap=True), *more, *detail_labels, spacing=2, margins=(12, 8, 8, 8))
    )
    return frame
