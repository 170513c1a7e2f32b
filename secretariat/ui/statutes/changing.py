"""The foot of a card where one rule is changed later: from which day, or as a correction of what was recorded."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.association.rules import ASSEMBLIES, MeetingKind
from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_, _
from secretariat.meetings.statutes.rows import Interview
from secretariat.meetings.statutes.rules import Question
from secretariat.ui.widgets.basics import boxed, button, column, label, named, row
from secretariat.ui.widgets.dates import DateEdit


def proposed_day(interview: Interview, after: date, meeting_id: int | None) -> date:
    """The day of the assembly that is meant, else of the last one that changed the statutes since, else today."""
    meant = (each for each in interview.adoptions if each.meeting_id == meeting_id)
    voted = (each for each in interview.adoptions if each.number is not None and each.held_on > after)
    found = next(meant, None) or next(voted, None)
    return found.held_on if found else max(interview.today, after)


class ChangeFoot(QWidget):
    """``changed`` when the day that the rule would hold from is another."""

    changed = Signal()

    def __init__(
        self,
        interview: Interview,
        question: Question,
        meeting_id: int | None,
        *,
        on_save: Callable[[], None],
        on_cancel: Callable[[], None],
    ) -> None:
        super().__init__()
        self._interview, self._question = interview, question
        self._since = interview.answers[question.key].since
        self.is_correction = False
        is_first = self._since is None and meeting_id is None
        day = interview.since if is_first else proposed_day(interview, self._since or date.min, meeting_id)
        self.day = named(DateEdit(Tense.ENTRY, day, today=lambda: interview.today), _("From"), width=132)
        self.day.textChanged.connect(self._say)
        self.said = label("", "small", wrap=True)
        self._dated = boxed(row(label(_("From")), self.day))
        self.correct = button("", "link", icon="edit", compact=True, on=self._switch)
        self.save = button("", "primary", icon="check", on=on_save)
        cancel = button(_("Cancel"), "quiet", on=on_cancel)
        self.setLayout(column(row(self._dated, (self.said, 1)), row(self.correct, None, cancel, self.save), spacing=10))
        self.correct.setVisible(self._since is not None)
        self._say()

    def effective_on(self) -> date:
        """The day to record. Raises the ``Refusal`` that says what to type."""
        day = self._since if self.is_correction else self.day.checked_value()
        if day is None:
            raise Refusal(N_("Type the day from which the rule holds."))
        if self._since is not None and day < self._since:
            raise Refusal(N_("The present rule holds since {day}: choose a later day."), day=date_text(self._since))
        return day

    def _switch(self) -> None:
        self.is_correction = not self.is_correction
        self._dated.setVisible(not self.is_correction)
        self._say()

    def _say(self) -> None:
        is_correction, day = self.is_correction, self.day.value()
        self.correct.setText(_("Change from a day on") if is_correction else _("Correct without changing the day"))
        self.save.setText(_("Correct the rule") if is_correction else _("Record the new rule"))
        self.said.setText(self._touched() if is_correction else self._of_day(day) if day else "")
        self.changed.emit()

    def _of_day(self, day: date) -> str:
        if day > self._interview.today:
            return _("applies from {day}", day=date_text(day))
        held = next((each for each in self._interview.adoptions if each.held_on == day), None)
        said = _("Assembly of {day}", day=date_text(day)) if held else ""
        return _("{assembly}, resolution {number}", assembly=said, number=held.number) if held and held.number else said

    def _touched(self) -> str:
        assert self._since is not None
        is_of_assemblies = self._question.main.kind is not MeetingKind.BOARD
        touched = ", ".join(
            _("{meeting} of {date}", meeting=title, date=date_text(day))
            for title, day, kind in self._interview.drafts
            if day >= self._since and (kind in ASSEMBLIES if is_of_assemblies else kind is MeetingKind.BOARD)
        )
        since = date_text(self._since)
        if not touched:
            return _("Corrected since {day}. No meeting is touched: those convened keep their rules.", day=since)
        return _("Corrected since {day}. It touches: {meetings}.", day=since, meetings=touched)
