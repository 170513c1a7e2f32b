"""« Vos statuts »: the interview while questions wait; later, one rule at a time from a day on."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QKeyEvent, QKeySequence, QResizeEvent, QShortcut

from secretariat.association.rules.statutes import article_name
from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_, _
from secretariat.directory.places import YourStatutes
from secretariat.meetings.phrases import capitalised
from secretariat.meetings.statutes.phrases import answer_text
from secretariat.meetings.statutes.rows import Interview, Outcome, StatutesText
from secretariat.meetings.statutes.rules import Answer
from secretariat.meetings.statutes.rules.questions import QUESTION_OF
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.statutes import papers
from secretariat.ui.statutes.card import SILENCE_KEY, QuestionCard
from secretariat.ui.statutes.changing import ChangeFoot, proposed_day
from secretariat.ui.statutes.effects import for_assembly
from secretariat.ui.statutes.frame import StatutesFrame
from secretariat.ui.widgets.basics import KeyCap, boxed, button, row
from secretariat.ui.widgets.plain import opening_line

_KEYS = tuple(QUESTION_OF)
_DOUBLED = 300  # milliseconds: Entrée struck twice confirms nothing that was not seen


class StatutesDialog(StatutesFrame):
    """Each answer of the interview is kept at once; a change made later waits for its button."""

    def __init__(self, window: Any, context: UiContext, place: YourStatutes) -> None:
        super().__init__(window, context)
        self._window, self._context, self._place = window, context, place
        self.interview: Interview | None = None
        self.card: QuestionCard | None = None
        self.change: ChangeFoot | None = None
        self._text: StatutesText | None = None
        self._since = self._asked_since = date.min  # the day of the answers; older ones are asked again
        self._typed: dict[str, Answer] = {}
        self._is_recording = False
        self._resting = QTimer(self, singleShot=True, interval=_DOUBLED)
        self._live, self._outcome = Live(self, context), Live(self, context)
        self._passages = Live(self, context)
        self._passages.ask(lambda app: app.statutes.text(), self._show_text)
        self._live.ask(lambda app: app.statutes.interview(), self._show_interview)
        self.list.chosen.connect(self.choose)
        self.effects.forget_asked.connect(self._forget)
        self.since.editingFinished.connect(self._move)
        QShortcut(QKeySequence(SILENCE_KEY), self, self.say_silent, autoRepeat=False)

    def _show_interview(self, interview: Interview) -> None:
        before, self.interview, card = self.interview, interview, self.card
        if before is None:
            self._since = interview.since
            self.since.set_value(self._since)
            self.is_asking = bool(interview.open_keys()) and self._place == YourStatutes() and not self.is_read_only
        self._show_answers()
        if before is None:
            self._begin(interview)
        elif card is not None and not card.is_edited:
            key = card.question.key
            if before.answers[key].lines != interview.answers[key].lines:  # undone, or changed at another seat
                self._open(key)

    def _begin(self, interview: Interview) -> None:
        wanted = article_name(self._place.article)
        cited = interview.citing(self._place.article)
        if wanted and not cited:
            self.say(_("No rule cites {article}: click the sentence that changed, if one did.", article=wanted), "info")
        self._open(next(iter(interview.open_keys() if self.is_asking else cited), ""))

    def _show_answers(self) -> None:
        assert self.interview is not None
        waiting = self.interview.open_keys(self._asked_since)
        for key, line in self.list.lines.items():
            line.show_answer(self.interview, is_open=key in waiting, is_typed=key in self._typed)
        self.show_standing(self.interview, len(waiting))

    def _show_text(self, text: StatutesText | None) -> None:
        self._text = text
        self.file.setText(text.file_name[-32:] if text else _("Attach the PDF of the statutes…"))
        if text is not None and not text.has_text and self.is_asking:
            self.say(_("This PDF is a picture: keep it before your eyes."), "info")
        if self.card is not None and not self.card.is_edited:
            self._open(self.card.question.key)

    def choose(self, key: str) -> None:
        """Open another question; what was chosen in the one that is left is not lost."""
        card = self.card
        if self.is_read_only:
            return
        if card is not None and card.is_edited and self.is_asking and not card.empty_fields():
            self._record(partial(self._open, key))
            return
        if card is not None and card.is_edited and not self.is_asking:
            self._typed[card.question.key] = card.typed()
        self._open(key)

    def _open(self, key: str) -> None:
        assert self.interview is not None
        left, self.card, self.change = self.card, None, None
        if key and not self.is_read_only:
            self.card = self._make_card(self.interview, key)
        self.list.open_card(key if self.card else "", self.card)
        self._show_answers()
        if self.card is not None:
            self.card.focus_first()
            QTimer.singleShot(0, self.card, self._reveal)
        else:
            self.list.lines[left.question.key if left else _KEYS[0]].setFocus()
        self._fit()
        self._ask_outcome()

    def _make_card(self, interview: Interview, key: str) -> QuestionCard:
        question, answer = QUESTION_OF[key], interview.answers[key]
        passage = self._text.passages.get(key) if self._text and self.is_asking else None
        shown = self._typed.get(key, answer)
        is_former = (answer.since or date.min) < self._asked_since
        was_read = self.is_asking and self._text is not None and self._text.has_text
        if was_read and is_former:
            shown = replace(shown, since=None)  # new statutes: their words come before the former answer
        card = QuestionCard(question, shown, interview.board, passage, was_read=was_read)
        card.is_edited = self._typed.pop(key, None) is not None
        card.changed.connect(self._ask_outcome)
        card.page_asked.connect(self.open_page)
        card.others_asked.connect(self._open_others)
        if self.is_asking:
            card.place.setText(_("{at} of {count}", at=_KEYS.index(key) + 1, count=len(_KEYS)))
            self._next = boxed(row(KeyCap("Return"), button(_("Next question"), "primary", icon="down", on=self.go_on)))
            card.beside.addWidget(self._next)
            if passage is None and was_read and shown.since is None:
                card.note.setText(_("Nothing was found in your PDF: fill this sentence, or say that it is silent."))
                card.note.show()
            return card
        if answer.since is not None:
            card.note.setText(_("Since {day}: {rule}", day=date_text(answer.since), rule=answer_text(question, answer)))
            card.note.show()
        self.change = ChangeFoot(interview, question, self._place.meeting_id, on_save=self.go_on, on_cancel=self.cancel)
        self.change.changed.connect(self._ask_outcome)
        self.change.changed.connect(self._fit)
        card.foot.addWidget(self.change)
        return card

    def _reveal(self) -> None:
        if self.card is not None:
            self.reveal(self.card)

    def go_on(self) -> None:
        """Keep the answer, then open the next question; of a change, record it."""
        card, interview = self.card, self.interview
        if card is None or interview is None:
            return
        key = card.question.key
        if not self.is_asking:
            self._record(partial(self._open, ""))
        elif card.is_edited or key in interview.open_keys(self._asked_since):
            self._record(partial(self._open_after, key))
        else:
            self._open_after(key)

    def _open_after(self, key: str) -> None:
        assert self.interview is not None
        later = [each for each in _KEYS[_KEYS.index(key) + 1 :] if each not in self.interview.useless]
        waiting = self.interview.open_keys(self._asked_since)
        following = next(iter(waiting if set(later).isdisjoint(waiting) else later), "")
        self.is_asking = bool(following)
        self._open(following)
        self._resting.start()

    def go_back(self) -> None:
        """The question before."""
        if self.card is not None and self.interview is not None:
            before = _KEYS[: _KEYS.index(self.card.question.key)]
            if asked := [each for each in before if each not in self.interview.useless]:
                self.choose(asked[-1])

    def say_silent(self) -> None:
        """« Nos statuts n’en parlent pas »: in the interview that is the answer, and the next question comes."""
        if self.card is not None and not self._is_recording and not self._resting.isActive():
            self.card.silent.toggle()
            if self.is_asking and self.card.silent.isChecked():
                self.go_on()

    def cancel(self) -> None:
        """Leave a rule as it was."""
        self._open("")

    def _day(self) -> date:
        if self.change is not None:
            return self.change.effective_on()
        if self.since.checked_value() is None:
            raise Refusal(N_("Type the day from which the rule holds."))
        return self._since

    def _record(self, then: Callable[[], Any]) -> None:
        card, app = self.card, self._context.opened
        if card is None or self._is_recording:
            return
        if card.empty_fields():
            card.refuse(_("Choose what your statutes say, or tick that they do not speak of it."))
            card.focus_first()
            return
        try:
            command = card.command(self._day())
        except Refusal as refusal:
            card.refuse(str(refusal))
            return

        def work(_progress: Any) -> Interview:
            app.statutes.answer(command)
            return app.statutes.interview()

        def done(interview: Interview) -> None:
            self._is_recording, card.is_edited, self.interview = False, False, interview
            self.say("")
            then()

        self._is_recording = True
        job = act(self._context, work, on_done=done, on_refused=self.refuse, owner=self, is_quiet=self.is_asking)
        job.ended.connect(self._recorded)

    def _recorded(self) -> None:
        self._is_recording = False

    def _move(self) -> None:
        """One day for all: the answers that were given follow it."""
        try:
            day = self.since.checked_value()
        except Refusal as refusal:
            self.refuse(refusal)
            return
        before, app = self._since, self._context.opened
        if day is None or day == before or self.interview is None:
            return

        def take(new: date) -> None:
            self._since = new
            self._asked_since = new if self._asked_since > date.min else date.min
            self.since.set_value(new)
            self.say(_("These statutes apply from {day}.", day=date_text(new)) if new > self.today() else "", "info")
            self._ask_outcome()

        def refused(refusal: Refusal) -> None:
            take(before)
            self.refuse(refusal)

        take(day)
        if self._text is not None or any(each.since == before for each in self.interview.answers.values()):
            act(self._context, lambda _progress: app.statutes.move(before, day), on_refused=refused, owner=self)

    def _forget(self, day: date) -> None:
        if self.card is not None:
            key, app = self.card.question.key, self._context.opened
            act(
                self._context,
                lambda _progress: app.statutes.forget(key, day),
                on_done=lambda _nothing: self.cancel(),
                on_refused=self.refuse,
                owner=self,
            )

    def ask_again(self) -> None:
        """The questions that wait; where none does, all of them for statutes that were rewritten."""
        if self.interview is None or self.is_read_only:
            return
        if not self.interview.open_keys():
            self._since = self._asked_since = proposed_day(self.interview, self.interview.since, self._place.meeting_id)
        self.since.set_value(self._since)
        self.search.clear()
        self.is_asking = True
        self._open(next(iter(self.interview.open_keys(self._asked_since)), _KEYS[0]))

    def _ask_outcome(self) -> None:
        card = self.card
        try:
            day = self._day()
            command = card.command(day) if card is not None and not card.empty_fields() else None
        except Refusal:
            return
        if self.change is not None and card is not None and not card.is_edited:
            command = None
        self._outcome.ask(lambda app: app.statutes.outcome(day, command), self._show_outcome)

    def _show_outcome(self, outcome: Outcome) -> None:
        card = self.card
        if card is not None and self.change is not None and self.interview is not None:
            history = self.interview.histories[card.question.key]
            self.effects.show_change(outcome, card.question, history)
        else:
            self.effects.show_effects(outcome, card.question.effect if card else "")
            self.reveal_effect()
        if card is not None:
            effect = outcome.after[card.question.effect]
            said = ", ".join(filter(None, (effect.value, effect.detail)))
            said = _("{title}: {said}.", title=effect.title, said=said)
            card.show_effect("" if card.empty_fields() else f"{capitalised(for_assembly(outcome))} · {said}")

    def attach(self) -> None:
        papers.attach_statutes(self._context, self, self._since, self.refuse)

    def open_page(self, page: int = 1) -> None:
        if self._text is not None:
            papers.open_page(self._context, self, self._text.file_name, page)

    def print_rules(self) -> None:
        if self.interview is not None:
            papers.print_rules(self._context, self, self.interview)

    def _open_others(self) -> None:
        from secretariat.ui.settings.dialog import open_settings

        self.finished.connect(lambda _result: open_settings(self._window, self._context, "statutes"))
        self.leave()

    def leave(self) -> None:
        """Close; a choice of the interview is kept first, and a change that was not recorded is asked about."""
        is_edited = self.card is not None and self.card.is_edited and not self.card.empty_fields()
        if is_edited and self.is_asking:
            self._record(self.accept)
        elif not (is_edited or self._typed) or self._context.ask(
            self, _("Leave without recording the new rule?"), _("What you typed here is forgotten."), verb=_("Leave")
        ):
            self.accept()

    def reject(self) -> None:
        if self.card is not None and self.is_asking and not self.card.refusal.isHidden():
            self.card.is_edited = False  # it was told why this cannot be kept
        self.leave()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            if event.key() == Qt.Key.Key_Escape and self.change is not None:
                self.cancel()
            else:
                super().keyPressEvent(event)
        elif (line := opening_line(self.focusWidget())) is not None:
            if not event.isAutoRepeat() and not self._resting.isActive():
                self._resting.start()
                line.click()
        elif self.card is not None and self.focusWidget() is self.since:
            self.card.focus_first()
        elif self.card is not None and not event.isAutoRepeat():
            if event.modifiers() & Qt.KeyboardModifier.ShiftModifier:
                self.go_back()
            elif self.card.is_edited or not self._resting.isActive():
                self.go_on()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit()

    def _fit(self) -> None:
        if self.card is not None:
            self.card.set_narrow(self.is_narrow)
            if self.is_asking:
                self._next.setVisible(not self.is_narrow)
        self.show_change(self.change)
        if self.interview is not None:
            self._show_answers()


def open_statutes(window: Any, context: UiContext, place: YourStatutes) -> StatutesDialog:
    """Show the statutes over the window, unless they are shown already."""
    dialog = next((each for each in window.findChildren(StatutesDialog) if each.isVisible()), None)
    if dialog is None:
        dialog = StatutesDialog(window, context, place)
        dialog.open()
    return dialog
