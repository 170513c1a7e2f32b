"""Show the « Vos statuts » dialog: first as an interview, later to change one rule at a time."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date, timedelta
from functools import partial

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QKeyEvent, QKeySequence, QResizeEvent, QShortcut
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date
from secretariat.core.roles import Permission
from secretariat.core.routes import StatutesRoute
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS, prefix_article_number
from secretariat.features.meetings.routes import StatuteSettingsRoute
from secretariat.features.meetings.statutes.rows import StatuteEffectsPreview, StatutesInterview, StatutesText
from secretariat.features.meetings.statutes.rules.interview import StatuteAnswer
from secretariat.features.meetings.statutes.rules.questions import BUREAU_MEETING_QUESTION
from secretariat.features.meetings.statutes.text import format_answer
from secretariat.features.meetings.ui.statutes.effects_panel import format_assembly_caption
from secretariat.features.meetings.ui.statutes.question_card import SILENCE_KEY, QuestionCard
from secretariat.features.meetings.ui.statutes.questionnaire_layout import StatutesDialogBase
from secretariat.features.meetings.ui.statutes.rule_change_footer import RuleChangeFooter, suggest_effective_date
from secretariat.features.meetings.ui.statutes.rule_printing import print_rules
from secretariat.features.meetings.ui.statutes.statutes_pdf import attach_statutes, open_statutes_page
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import as_navigation_button
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    row,
    wrap_layout,
)

_DOUBLE_PRESS_MS = 300  # A double press of Enter must not confirm a question that was not seen.
_MAX_FILE_NAME_LENGTH = 32
_NO_QUESTION = ""  # in place of a question's key, to leave no card open


class StatutesDialog(StatutesDialogBase):
    """Edit the rules of the statutes. Interview answers are saved at once, later changes on confirmation."""

    def __init__(self, window: QWidget, context: UiContext, route: StatutesRoute) -> None:
        super().__init__(window, context)
        self._context = context
        self._route = route
        self.interview: StatutesInterview | None = None
        self.card: QuestionCard | None = None
        self.change: RuleChangeFooter | None = None
        self._text: StatutesText | None = None
        self._since = date.min  # the effective date of the answers
        self._asked_since = date.min  # Older answers are asked again; later than ``date.min`` for rewritten statutes.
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
        keys = interview.unanswered_keys() if self.is_asking else cited
        self._open_question(next(iter(keys), _NO_QUESTION))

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

        if card is not None and card.is_edited:
            if not self.is_asking:
                self._unsaved_answers[card.question.key] = card.current_answer()
            elif not card.empty_fields():
                self._save_answer(partial(self._open_question, key))
                return
        self._open_question(key)

    def _open_question(self, key: str) -> None:
        assert self.interview is not None
        previous_card = self.card
        self.card = None
        self.change = None

        if key != _NO_QUESTION and not self.is_read_only:
            self.card = self._make_card(self.interview, key)
        self.list.open_card(key if self.card else _NO_QUESTION, self.card)
        self._show_answers()

        if self.card is not None:
            self.card.focus_first()
            QTimer.singleShot(0, self.card, self._scroll_to_current_card)
        else:
            self.list.lines[previous_card.question.key if previous_card else self._keys[0]].setFocus()

        self._adapt_to_width()
        self._request_outcome()

    def _make_card(self, interview: StatutesInterview, key: str) -> QuestionCard:
        """Make the card of a question, which takes over any unsaved answer to it."""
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
            self._save_answer(partial(self._open_question, _NO_QUESTION))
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
        next_key = next(iter(waiting if set(later).isdisjoint(waiting) else later), _NO_QUESTION)
        self.is_asking = next_key != _NO_QUESTION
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
        self._open_question(_NO_QUESTION)

    def _get_effective_date(self) -> date:
        if self.change is not None:
            return self.change.effective_on()
        if self._since != SINCE_ALWAYS and self.since.checked_value() is None:
            raise UserError(N_("Enter the date from which the rule applies."))
        return self._since

    def _save_answer(self, on_saved: Callable[[], object]) -> None:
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

        def work(_progress: object) -> StatutesInterview:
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


def open_statutes(window: QWidget, context: UiContext, route: StatutesRoute) -> StatutesDialog:
    """Open the statutes dialog over the window, or return the one that is already open."""
    dialog = next((child for child in window.findChildren(StatutesDialog) if child.isVisible()), None)
    if dialog is None:
        dialog = StatutesDialog(window, context, route)
        dialog.open()
    return dialog
