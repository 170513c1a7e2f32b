"""Ask from which date a changed rule of the statutes applies."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.meetings.statutes.rows import StatutesInterview
from secretariat.features.meetings.statutes.rules.interview import (
    StatuteQuestion,
)
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    label,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.date_time_fields import DateEdit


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
        self._since = interview.answers[question.key].since  # None if the question has no answer yet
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
