"""Show the « Vos statuts » dialog: first as an interview, later to change one rule at a time."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Callable
from dataclasses import replace
from datetime import date, timedelta
from functools import partial
from typing import Any, NamedTuple

from PySide6.QtCore import QEvent, QPoint, QSize, Qt, QTimer
from PySide6.QtGui import QKeyEvent, QKeySequence, QResizeEvent, QShortcut, QShowEvent
from PySide6.QtWidgets import QApplication, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, document_language, ngettext
from secretariat.core.locale_formatting import format_date
from secretariat.core.roles import Permission
from secretariat.core.routes import StatutesRoute
from secretariat.core.text_normalization import capitalise_first
from secretariat.core.tones import Tone
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS, prefix_article_number
from secretariat.features.meetings.routes import StatuteSettingsRoute
from secretariat.features.meetings.statutes.rows import StatuteEffectsPreview, StatutesInterview, StatutesText
from secretariat.features.meetings.statutes.rules.interview import StatuteAnswer
from secretariat.features.meetings.statutes.rules.questions import BUREAU_MEETING_QUESTION, list_questions
from secretariat.features.meetings.statutes.text import format_answer, format_unanswered_count
from secretariat.features.meetings.ui.statutes.question_card import SILENCE_KEY, QuestionCard
from secretariat.features.meetings.ui.statutes.rule_change_footer import RuleChangeFooter, suggest_effective_date
from secretariat.features.meetings.ui.statutes.side_panels import (
    QuestionList,
    StatuteEffectsPanel,
    format_assembly_caption,
)
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.indicator_painting import BarPart
from secretariat.ui.list_export import ExportableList, preview_list_print
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.notice_overlay import focus_into
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import as_navigation_button
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    column,
    divider_line,
    fill_layout,
    label,
    row,
    set_layout_spacing,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import SearchField
from secretariat.ui.widgets.layout_containers import ScrollColumn
from secretariat.ui.widgets.notice_bar import ResultStrip
from secretariat.ui.widgets.tab_key_navigation import TabKeyWatcher, focus_next_tab_stop
from secretariat.ui.widgets.table_column import TableColumn

_SIZE = QSize(1224, 720)
_NARROW_WIDTH = 1000
_SIDE_WIDTH = 330
_DOUBLE_PRESS_MS = 300  # A double press of Enter must not confirm a question that was not seen.
_MAX_FILE_NAME_LENGTH = 32


class StatutesDialogBase(ModalDialog):
    """Lay out the statutes dialog; ``is_asking`` is true during the interview.

    In a narrow window, a toggle shows the effects instead of the questions.
    """

    help_page = "statuts"

    def __init__(self, window: Any, context: UiContext) -> None:
        super().__init__(window, _("Your statutes"), size=_SIZE)
        self.is_asking = False
        self.is_read_only = not context.can_write(Permission.SECRETARIAT)
        self._today = context.today()
        self._tab_key = TabKeyWatcher(self)

        self.file = button("", icon="file", on=self.attach_pdf)
        self.since = with_accessible_name(DateEdit(DateTense.ENTRY, today=self.today), _("In force since"), width=132)
        self._since_row = wrap_layout(row(label(_("In force since"), "small"), self.since, spacing=10))
        self._interview_tools = wrap_layout(row(self.file, self._since_row, spacing=10))

        self._questions = list_questions(context.member_kind)
        self._keys = tuple(self._questions)
        self.list = QuestionList(self._questions.values())
        self.effects = StatuteEffectsPanel(self._keys)

        self.search = SearchField(_("Quorum, proxies…"), key="Ctrl+F", scope=self, widths=(220, 220))
        self.search.setAccessibleName(_("Find a rule"))
        self.search.searched.connect(self.list.filter_questions)
        self.search.list_focus_requested.connect(self._focus_first_match)
        self._review_tools = wrap_layout(
            row(self.search, button(_("Print"), icon="printer", on=self.print_rules), spacing=10)
        )
        self.head.insertWidget(1, self._interview_tools)
        self.head.insertWidget(2, self._review_tools)

        self.strip = ResultStrip("info")
        self.scroller = ScrollColumn(self.list)
        self._side = ScrollColumn(self.effects)
        self._edge = divider_line(vertical=True)
        set_layout_spacing(self.body, spacing=0)
        sides = row((self.scroller, 1), self._edge, self._side, spacing=0)
        self.body.addLayout(column(divider_line(), self.strip, (sides, 1), spacing=0))

        self.progress = StackBar(thickness=8)
        self.status_label = label("", "small")
        self.progress.setFixedWidth(160)
        self.resume_button = button(_("Go through the questions again"), "link", compact=True, on=self.resume_interview)
        # On the left, notices would hide them.
        fill_layout(self.footer, self.progress, self.status_label, self.resume_button, 8)

        self.effects_toggle = button(_("Effect of your rules"), icon="list", on=self._update_layout)
        self.effects_toggle.setCheckable(True)
        self.next = button(_("Next question"), "primary", icon="down", on=self.save_and_continue)
        self.close_button = button(_("Close"), on=self.request_close)
        self.save = button("", "primary", icon="check", on=self.save_and_continue)
        self.save.hide()
        fill_layout(self.footer, self.effects_toggle, self.close_button, self.next, self.save)

        for widget in (
            self._interview_tools,
            self._review_tools,
            self.strip,
            self.progress,
            self.resume_button,
            self.effects_toggle,
            self.next,
        ):
            widget.hide()

    @abstractmethod
    @needs(Permission.SECRETARIAT)
    def attach_pdf(self) -> None:
        """Ask for the PDF of the statutes and store it."""

    @abstractmethod
    def print_rules(self) -> None:
        """Print the recorded rules of the statutes."""

    @abstractmethod
    @needs(Permission.SECRETARIAT)
    def resume_interview(self) -> None:
        """Resume the interview about the statutes."""

    @abstractmethod
    def save_and_continue(self) -> None:
        """Save the current answer and move on."""

    @abstractmethod
    def request_close(self) -> None:
        """Close the dialog after dealing with unsaved edits."""

    def showEvent(self, event: QShowEvent) -> None:
        """Start watching the window for Tab key presses."""
        super().showEvent(event)
        self.windowHandle().installEventFilter(self._tab_key)

    def focusNextPrevChild(self, is_forward: bool) -> bool:
        """Move the focus in reading order when Tab was pressed."""
        # Cards and sentences are created on the fly, so Tab follows reading order, not creation order.
        if self._tab_key.consume_press() and focus_next_tab_stop(self, is_forward):
            return True
        return super().focusNextPrevChild(is_forward)

    def today(self) -> date:
        return self._today

    @property
    def is_narrow(self) -> bool:
        return self.width() < theme.current().px(_NARROW_WIDTH)

    def show_message(self, text: str, tone: Tone = "info") -> None:
        """Show a message above the questions; an empty text hides it."""
        self.strip.set_result(tone, text)

    def show_error(self, error: UserError) -> None:
        self.show_message(str(error), "bad")

    def _focus_first_match(self) -> None:
        """Focus the first question that matches the search, else the open card."""
        focus_into(
            next((answer_line for answer_line in self.list.lines.values() if not answer_line.isHidden()), self.list)
        )

    def position_save_button(self, change: RuleChangeFooter | None) -> None:
        """Move a rule change's save button to the always visible footer if the window is narrow."""
        self.save.setVisible(change is not None and self.is_narrow)
        if change is not None:
            self.save.setText(change.save.text())
            change.save.setVisible(not self.is_narrow)

    def scroll_to_card(self, card: QWidget) -> None:
        """Scroll until a card is fully visible, with the preceding questions if they fit."""
        _flush_layout_requests()
        free_height = self.scroller.viewport().height() - card.height()
        self.scroller.verticalScrollBar().setValue(card.mapTo(self.list, QPoint()).y() - max(4, free_height * 3 // 5))

    def scroll_to_effect(self) -> None:
        """Scroll just far enough to show the highlighted effect."""
        if (highlighted := self.effects.highlighted) is not None and self._side.isVisible():
            _flush_layout_requests()
            bottom = highlighted.mapTo(self.effects, QPoint(0, highlighted.height())).y() + theme.current().px(24)
            self._side.verticalScrollBar().setValue(bottom - self._side.viewport().height())

    def show_progress(self, interview: StatutesInterview, unanswered_count: int) -> None:
        """Show the progress of the interview and the buttons of the current mode."""
        is_asking = self.is_asking
        is_narrow = self.is_narrow
        if is_asking:
            self._show_interview_progress(len(interview.answers), unanswered_count)
        else:
            self._show_review_summary(interview, unanswered_count)

        self.next.setVisible(is_asking and is_narrow)
        self.resume_button.setVisible(not is_asking and not self.is_read_only and self.save.isHidden())
        self._review_tools.setVisible(not is_asking)
        self._interview_tools.setVisible(is_asking)
        self.progress.setVisible(is_asking)
        self._update_layout()

    def _show_interview_progress(self, count: int, unanswered_count: int) -> None:
        silence = _("If your statutes say nothing, the default rule applies.")
        intro = _("{count} questions.", count=count)
        self.set_subtitle(silence if self.is_narrow else f"{intro} {silence}")

        answered = count - unanswered_count
        progress_text = ngettext("{count} answer of {all}", "{count} answers of {all}", answered, all=count)
        self.status_label.setText(_("{at} of {count}", at=answered, count=count) if self.is_narrow else progress_text)
        self.progress.set_parts(
            [BarPart(value=answered, token="accent", text=progress_text)], total=count, sentence=progress_text
        )

    def _show_review_summary(self, interview: StatutesInterview, unanswered_count: int) -> None:
        from_statutes = sum(bool(answer.lines) for answer in interview.answers.values())
        rules = ngettext(
            "{count} rule comes from your statutes. Default rules: {law}.",
            "{count} rules come from your statutes. Default rules: {law}.",
            from_statutes,
            law=len(interview.answers) - from_statutes,
        )
        hide_hints = self.is_narrow or self.is_read_only
        self.set_subtitle(rules if hide_hints else rules + " " + _("Click a sentence to change it."))

        if hide_hints:
            status = ""
        elif unanswered_count:
            status = format_unanswered_count(unanswered_count)
        else:
            status = _("If your statutes were completely rewritten, go through the questions again.")
        self.status_label.setText(status)

    def _update_layout(self) -> None:
        is_narrow = self.is_narrow
        effects_only = is_narrow and self.effects_toggle.isChecked()
        self.effects_toggle.setVisible(is_narrow)
        self.scroller.setVisible(not effects_only)
        self._edge.setVisible(not is_narrow)
        self._side.setVisible(effects_only or not is_narrow)
        self._side.setFixedWidth(self.width() - 2 if effects_only else theme.current().px(_SIDE_WIDTH))
        self.scroll_to_effect()


def _flush_layout_requests() -> None:
    for _pass in range(3):  # each layout measures the one inside it first
        QApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)


def attach_statutes(context: UiContext, owner: QWidget, since: date, on_refused: Callable[[UserError], Any]) -> None:
    """Ask the user for the PDF of the statutes and store it as in force from ``since``."""
    from secretariat.formats.table_reader import read_import_file

    app = context.opened
    path = context.ask_open(owner, _("Choose the PDF of your statutes"), [(_("PDF document"), "*.pdf")])
    if path is not None:
        act(
            context,
            lambda progress: app.statutes.attach_pdf(read_import_file(path, progress), path.name, since),
            on_refused=on_refused,
            title=_("Reading the statutes"),
            owner=owner,
        )


def open_statutes_page(context: UiContext, owner: QWidget, file_name: str, page: int) -> None:
    """Show the attached PDF of the statutes at a given page."""
    from secretariat.ui.pdf_output import show_pdf

    app = context.opened

    def show(content: bytes) -> None:
        if content:
            show_pdf(context, owner, _("Your statutes"), file_name, content, page, is_stored=True)

    act(context, lambda _progress: app.statutes.load_sanitized_pdf(), on_done=show, owner=owner)


def print_rules(context: UiContext, owner: QWidget, interview: StatutesInterview) -> None:
    """Print each question with the rule in force and its source, the statutes or the default."""
    preview_list_print(context, owner, _build_rule_list(context, interview))


class _PrintedRule(NamedTuple):
    question: str
    rule: str
    source: str


@document_language()
def _build_rule_list(context: UiContext, interview: StatutesInterview) -> ExportableList:
    rows = []
    for question in list_questions(context.member_kind).values():
        answer = interview.answers[question.key]
        articles = ", ".join(dict.fromkeys(filter(None, answer.articles.values())))
        source = (articles or _("the statutes")) if answer.lines else _("by default")
        rule_text = format_answer(question, answer) if answer.since else _("No answer yet.") + " " + _(question.silence)
        if answer.since is not None or question.key not in interview.inapplicable:
            rows.append(_PrintedRule(_(question.title), rule_text, source))

    columns = (
        TableColumn(key="question", title=lambda: _("Question"), text=lambda row: row.question, width=150),
        TableColumn(key="rule", title=lambda: _("Rule"), text=lambda row: row.rule, width=420),
        TableColumn(key="source", title=lambda: _("Source"), text=lambda row: row.source, width=80),
    )
    return ExportableList(title=_("Rules of the statutes"), columns=columns, rows=rows)


class StatutesDialog(StatutesDialogBase):
    """Edit the rules of the statutes. Interview answers are saved at once, later changes on confirmation."""

    def __init__(self, window: Any, context: UiContext, route: StatutesRoute) -> None:
        super().__init__(window, context)
        self._window = window
        self._context = context
        self._route = route
        self.interview: StatutesInterview | None = None
        self.card: QuestionCard | None = None
        self.change: RuleChangeFooter | None = None
        self._text: StatutesText | None = None
        self._since = date.min  # the effective date of the answers
        self._asked_since = date.min  # Older answers are asked again.
        self._unsaved_answers: dict[str, StatuteAnswer] = {}
        self._is_recording = False

        self._double_press_timer = QTimer(self, singleShot=True, interval=_DOUBLE_PRESS_MS)
        self._live = LiveQuery(self, context)
        self._outcome = LiveQuery(self, context)
        self._passages = LiveQuery(self, context)
        self._passages.set_query(lambda app: app.statutes.text(), self._show_text)
        self._live.set_query(lambda app: app.statutes.interview(), self._show_interview)

        self.list.chosen.connect(self.select_question)
        self.effects.delete_requested.connect(self._delete_answer)
        self.since.editingFinished.connect(self._on_effective_date_edited)
        QShortcut(QKeySequence(SILENCE_KEY), self, self.toggle_statutes_silent, autoRepeat=False)

    def _show_interview(self, interview: StatutesInterview) -> None:
        before = self.interview
        self.interview = interview
        card = self.card
        if before is None:
            self._since = interview.since
            self._show_since(self._since)
            self.is_asking = (
                bool(interview.unanswered_keys()) and self._route == StatutesRoute() and not self.is_read_only
            )

        self._show_answers()
        if before is None:
            self._open_first_question(interview)
        elif card is not None and not card.is_edited:
            key = card.question.key
            # Undone, or changed on another workstation.
            if before.answers[key].lines != interview.answers[key].lines:
                self._open_question(key)

    def _show_since(self, day: date | None) -> None:
        """Show the effective date, empty if it must be typed. First statutes have none."""
        self.since.set_value(None if day == SINCE_ALWAYS else day)
        self._since_row.setVisible(day != SINCE_ALWAYS)

    def _open_first_question(self, interview: StatutesInterview) -> None:
        article = prefix_article_number(self._route.article)
        cited = interview.find_questions_citing(self._route.article)
        if article and not cited:
            self.show_message(
                _("No rule cites {article}. If a rule has changed, click it to edit it.", article=article), "info"
            )
        self._open_question(next(iter(interview.unanswered_keys() if self.is_asking else cited), ""))

    def _show_answers(self) -> None:
        assert self.interview is not None
        waiting = self.interview.unanswered_keys(self._asked_since)
        for key, line in self.list.lines.items():
            line.show_answer(self.interview, is_open=key in waiting, is_typed=key in self._unsaved_answers)
        self.show_progress(self.interview, len(waiting))

    def _show_text(self, text: StatutesText | None) -> None:
        self._text = text
        self.file.setText(text.file_name[-_MAX_FILE_NAME_LENGTH:] if text else _("Attach the PDF of the statutes…"))
        if text is not None and not text.has_text and self.is_asking:
            self.show_message(
                _("The program cannot read this PDF, because it is a scan. Refer to it as you answer the questions."),
                "info",
            )
        if self.card is not None and not self.card.is_edited:
            self._open_question(self.card.question.key)

    def select_question(self, key: str) -> None:
        """Open another question, first saving the current edit or keeping it as a draft."""
        card = self.card
        if self.is_read_only:
            return

        if card is not None and card.is_edited and self.is_asking and not card.empty_fields():
            self._save_answer(partial(self._open_question, key))
            return
        if card is not None and card.is_edited and not self.is_asking:
            self._unsaved_answers[card.question.key] = card.current_answer()
        self._open_question(key)

    def _open_question(self, key: str) -> None:
        assert self.interview is not None
        previous_card = self.card
        self.card = None
        self.change = None

        if key and not self.is_read_only:
            self.card = self._make_card(self.interview, key)
        self.list.open_card(key if self.card else "", self.card)
        self._show_answers()

        if self.card is not None:
            self.card.focus_first()
            QTimer.singleShot(0, self.card, self._scroll_to_current_card)
        else:
            self.list.lines[previous_card.question.key if previous_card else self._keys[0]].setFocus()

        self._adapt_to_width()
        self._request_outcome()

    def _make_card(self, interview: StatutesInterview, key: str) -> QuestionCard:
        question = self._questions[key]
        answer = interview.answers[key]
        passage = self._text.passages.get(key) if self._text and self.is_asking else None
        if key == "board_meeting" and "vacancy" in interview.inapplicable:  # There is no board.
            question = BUREAU_MEETING_QUESTION
            passage = None

        initial_answer = self._unsaved_answers.get(key, answer)
        is_former = (answer.since or date.min) < self._asked_since
        was_read = self.is_asking and self._text is not None and self._text.has_text
        if was_read and is_former:
            initial_answer = replace(initial_answer, since=None)  # The new PDF overrides the former answer.

        card = QuestionCard(question, initial_answer, interview.board, passage, was_read=was_read)
        card.is_edited = self._unsaved_answers.pop(key, None) is not None
        card.changed.connect(self._request_outcome)
        card.page_requested.connect(self.open_pdf_page)
        card.other_rules_requested.connect(self._open_other_rules)

        if self.is_asking:
            self._add_interview_controls(card, key)
            if passage is None and was_read and initial_answer.since is None:
                card.note.setText(
                    _(
                        "The answer was not found in your PDF. Complete the sentence, or tick “Our statutes do not "
                        "mention it”."
                    )
                )
                card.note.show()
        else:
            self._add_change_controls(card, interview, answer)
        return card

    def _add_interview_controls(self, card: QuestionCard, key: str) -> None:
        card.position_label.setText(_("{at} of {count}", at=self._keys.index(key) + 1, count=len(self._keys)))
        self._next = wrap_layout(
            row(KeyCap("Return"), button(_("Next question"), "primary", icon="down", on=self.save_and_continue))
        )
        card.button_row.addWidget(self._next)

    def _add_change_controls(self, card: QuestionCard, interview: StatutesInterview, answer: StatuteAnswer) -> None:
        """Recall the rule in force on a card, and add the footer that dates and saves its change."""
        if answer.since is not None:
            rule = format_answer(card.question, answer)
            if answer.since != SINCE_ALWAYS:
                rule = _("Since {day}: {rule}", day=format_date(answer.since), rule=rule)
            card.note.setText(rule)
            card.note.show()

        self.change = RuleChangeFooter(
            interview, card.question, self._route.meeting_id, on_save=self.save_and_continue, on_cancel=self.cancel
        )
        self.change.changed.connect(self._request_outcome)
        self.change.changed.connect(self._adapt_to_width)
        card.foot.addWidget(self.change)

    def _scroll_to_current_card(self) -> None:
        if self.card is not None:
            self.scroll_to_card(self.card)

    def save_and_continue(self) -> None:
        """Save the answer, then open the next question of the interview or close the edited rule."""
        card = self.card
        interview = self.interview
        if card is None or interview is None:
            return
        key = card.question.key
        if not self.is_asking:
            self._save_answer(partial(self._open_question, ""))
        elif card.is_edited or key in interview.unanswered_keys(self._asked_since):
            self._save_answer(partial(self._open_next_question, key))
        else:
            self._open_next_question(key)

    def _open_next_question(self, key: str) -> None:
        assert self.interview is not None
        later = [
            later_key
            for later_key in self._keys[self._keys.index(key) + 1 :]
            if later_key not in self.interview.inapplicable
        ]
        waiting = self.interview.unanswered_keys(self._asked_since)

        # Go on in order while a later question is unanswered; then go back to those that were skipped.
        next_key = next(iter(waiting if set(later).isdisjoint(waiting) else later), "")
        self.is_asking = bool(next_key)
        self._open_question(next_key)
        self._double_press_timer.start()

    def open_previous_question(self) -> None:
        """Open the previous question that applies, if any."""
        if self.card is not None and self.interview is not None:
            before = self._keys[: self._keys.index(self.card.question.key)]
            if applicable := [key for key in before if key not in self.interview.inapplicable]:
                self.select_question(applicable[-1])

    def toggle_statutes_silent(self) -> None:
        """Toggle the check box stating that the statutes do not cover the question.

        During the interview, ticking it saves the answer and opens the next question.
        """
        if self.card is not None and not self._is_recording and not self._double_press_timer.isActive():
            self.card.silent.toggle()
            if self.is_asking and self.card.silent.isChecked():
                self.save_and_continue()

    def cancel(self) -> None:
        """Close the open question without saving."""
        self._open_question("")

    def _get_effective_date(self) -> date:
        if self.change is not None:
            return self.change.effective_on()
        if self._since != SINCE_ALWAYS and self.since.checked_value() is None:
            raise UserError(N_("Enter the date from which the rule applies."))
        return self._since

    def _save_answer(self, on_saved: Callable[[], Any]) -> None:
        card = self.card
        app = self._context.opened
        if card is None or self._is_recording:
            return
        if card.empty_fields():
            card.show_error(_("Complete the sentence, or tick “Our statutes do not mention it”."))
            card.focus_first()
            return

        try:
            command = card.build_command(self._get_effective_date())
        except UserError as error:
            card.show_error(str(error))
            return

        def work(_progress: Any) -> StatutesInterview:
            app.statutes.record_answer(command)
            return app.statutes.interview()

        def on_recorded(interview: StatutesInterview) -> None:
            self._is_recording = False
            card.is_edited = False
            self.interview = interview
            self.show_message("")
            on_saved()

        self._is_recording = True
        job = act(
            self._context, work, on_done=on_recorded, on_refused=self.show_error, owner=self, is_quiet=self.is_asking
        )
        job.ended.connect(self._on_save_ended)

    def _on_save_ended(self) -> None:
        self._is_recording = False

    def _on_effective_date_edited(self) -> None:
        """Move the answers already given to the new effective date."""
        try:
            day = self.since.checked_value()
        except UserError as error:
            self.show_error(error)
            return

        before = self._since
        app = self._context.opened
        if day is None or day == before or self.interview is None:
            return

        def apply_date(new: date) -> None:
            self._since = new
            self._asked_since = new if self._asked_since > date.min else date.min
            self._show_since(new)
            self.show_message(
                _("These statutes apply from {day}.", day=format_date(new)) if new > self.today() else "", "info"
            )
            self._request_outcome()

        def on_error(error: UserError) -> None:
            apply_date(before)
            self.show_error(error)

        apply_date(day)
        if self._text is not None or any(answer.since == before for answer in self.interview.answers.values()):
            act(
                self._context,
                lambda _progress: app.statutes.change_effective_date(before, day),
                on_refused=on_error,
                owner=self,
            )

    def _delete_answer(self, day: date) -> None:
        if self.card is not None:
            key = self.card.question.key
            app = self._context.opened
            act(
                self._context,
                lambda _progress: app.statutes.delete_answer(key, day),
                on_done=lambda _nothing: self.cancel(),
                on_refused=self.show_error,
                owner=self,
            )

    @needs(Permission.SECRETARIAT)
    def resume_interview(self) -> None:
        """Resume the unanswered questions or, if there are none, ask all again for rewritten statutes."""
        if self.interview is None or self.is_read_only:
            return

        needs_date = False
        if not self.interview.unanswered_keys():
            day = suggest_effective_date(self.interview, self.interview.since, self._route.meeting_id)
            # Until a date is typed, any day after the present answers serves to ask them all again.
            self._since = day or max(self.today(), self.interview.since + timedelta(days=1))
            self._asked_since = self._since
            needs_date = day is None
            self._show_since(day)

        self.search.clear()
        self.is_asking = True
        self._open_question(next(iter(self.interview.unanswered_keys(self._asked_since)), self._keys[0]))
        if needs_date:
            self.show_message(_("Enter the date on which the new statutes take effect."))
            self.since.setFocus()

    def _request_outcome(self) -> None:
        card = self.card
        try:
            day = self._get_effective_date()
        except UserError:
            day = max(self.today(), self._since)  # The effects are shown before the date is typed.
        try:
            command = card.build_command(day) if card is not None and not card.empty_fields() else None
        except UserError:
            return
        if self.change is not None and card is not None and not card.is_edited:
            command = None
        self._outcome.set_query(lambda app: app.statutes.preview_outcome(day, command), self._show_outcome)

    def _show_outcome(self, outcome: StatuteEffectsPreview) -> None:
        card = self.card
        if card is not None and self.change is not None and self.interview is not None:
            history = self.interview.histories[card.question.key]
            self.effects.show_change(outcome, card.question, history)
        else:
            self.effects.show_effects(outcome, card.question.effect if card else "")
            self.scroll_to_effect()

        if card is not None:
            effect = outcome.after[card.question.effect]
            text = ", ".join(filter(None, (effect.value, effect.detail)))
            text = _("{title}: {said}.", title=effect.title, said=text)
            card.show_effect(
                "" if card.empty_fields() else f"{capitalise_first(format_assembly_caption(outcome))} · {text}"
            )

    @needs(Permission.SECRETARIAT)
    def attach_pdf(self) -> None:
        try:
            attach_statutes(self._context, self, self._get_effective_date(), self.show_error)
        except UserError as error:
            self.show_error(error)

    def open_pdf_page(self, page: int = 1) -> None:
        """Open the attached statutes, if any, at this page."""
        if self._text is not None:
            open_statutes_page(self._context, self, self._text.file_name, page)

    def print_rules(self) -> None:
        if self.interview is not None:
            print_rules(self._context, self, self.interview)

    def _open_other_rules(self) -> None:
        self.finished.connect(lambda _result: self._context.go_to(StatuteSettingsRoute()))
        self.request_close()

    def request_close(self) -> None:
        """Close the dialog, saving an interview answer first or confirming the loss of an unsaved change."""
        is_edited = self.card is not None and self.card.is_edited and not self.card.empty_fields()
        if is_edited and self.is_asking:
            self._save_answer(self.accept)
            return

        if is_edited or self._unsaved_answers:
            title = _("Leave without saving the new rule?")
            if not self._context.ask(self, title, _("Your changes will be lost."), verb=_("Leave"), safe=_("Back")):
                return
        self.accept()

    def reject(self) -> None:
        """Ask to close, dropping an interview answer that shows an error."""
        if self.card is not None and self.is_asking and not self.card.error_label.isHidden():
            self.card.is_edited = False  # The user has already seen why this cannot be saved.
        self.request_close()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Save and continue on Enter, go back on Shift+Enter, and cancel a rule change on Escape."""
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self._on_enter(event)
        elif event.key() == Qt.Key.Key_Escape and self.change is not None:
            self.cancel()
        else:
            super().keyPressEvent(event)

    def _on_enter(self, event: QKeyEvent) -> None:
        line = as_navigation_button(self.focusWidget())
        if line is not None:
            if not event.isAutoRepeat() and not self._double_press_timer.isActive():
                self._double_press_timer.start()
                line.click()
        elif self.card is not None and self.focusWidget() is self.since:
            self.card.focus_first()
        elif self.card is not None and not event.isAutoRepeat():
            if event.modifiers() & Qt.KeyboardModifier.ShiftModifier:
                self.open_previous_question()
            elif self.card.is_edited or not self._double_press_timer.isActive():
                self.save_and_continue()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._adapt_to_width()

    def _adapt_to_width(self) -> None:
        if self.card is not None:
            self.card.set_narrow(self.is_narrow)
            if self.is_asking:
                self._next.setVisible(not self.is_narrow)
        self.position_save_button(self.change)
        if self.interview is not None:
            self._show_answers()


def open_statutes(window: Any, context: UiContext, route: StatutesRoute) -> StatutesDialog:
    """Open the statutes dialog over the window, or return the one that is already open."""
    dialog = next((child for child in window.findChildren(StatutesDialog) if child.isVisible()), None)
    if dialog is None:
        dialog = StatutesDialog(window, context, route)
        dialog.open()
    return dialog
