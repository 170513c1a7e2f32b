"""Ask which season an imported list is for, and how it changes that season's dues."""

from __future__ import annotations

from PySide6.QtCore import QSignalBlocker, Signal

from secretariat.core.i18n import _, ngettext
from secretariat.features.member_import.rows import (
    ListedSeasonSummary,
)
from secretariat.features.member_import.text import format_lowering_question
from secretariat.features.member_import.ui.question_rows import ImportChoiceRow
from secretariat.ui.widgets.layout_containers import Panel

_NO_SEASON = 0  # the choice for a list that enrols nobody, among starting years; None is no answer


class ImportSeasonQuestions(Panel):
    """Ask which season a list is for, whether its family discount is the rule, and whether paid dues follow it."""

    changed = Signal()

    def __init__(self) -> None:
        super().__init__("soft", margins=(14, 6, 14, 6), spacing=4)
        self.season = ImportChoiceRow(_("Season"))
        self.family = ImportChoiceRow(_("Family discount"), [(True, _("Yes, add it to the rates")), (False, _("No"))])
        self.protected = ImportChoiceRow(
            _("This season or from the next?"),
            [(False, _("Keep this season’s amounts")), (True, _("Change them this season"))],
        )
        self.lowered = ImportChoiceRow(
            _("Lowered dues"),
            [(None, _("Choose…")), (True, _("Yes, follow the list")), (False, _("No, keep the amounts"))],
        )
        self._choices: dict[int, str] = {}
        self._rows = (self.season, self.family, self.protected, self.lowered)
        self.add(*self._rows)
        for choice_row in self._rows:
            choice_row.answer.currentIndexChanged.connect(self.changed)
        self.season.answer.currentIndexChanged.connect(self._withdraw_approval)
        self.hide()

    @property
    def year(self) -> int | None:
        """Return the starting year of the chosen season, or None if none is."""
        year: int | None = self.season.answer.value()
        return None if year == _NO_SEASON else year

    def _withdraw_approval(self) -> None:
        self.protected.answer.setCurrentIndex(0)  # it was given for the dues of another season
        self.lowered.answer.setCurrentIndex(0)

    def show_questions(self, summary: ListedSeasonSummary, currency: str) -> None:
        """Show the questions that a list raises, or hide the panel if there are none."""
        # An answer changes how the payments are read, and must not remove the question that they raised.
        former_choices = {} if self.year is None else self._choices
        self._choices = dict(sorted({**former_choices, **summary.choices}.items()))
        seasons = [(year, _("Enrol for {season}", season=text)) for year, text in self._choices.items()]
        with QSignalBlocker(self):
            self.season.answer.set_options(
                [(None, _("Choose…")), *seasons, (_NO_SEASON, _("Not a list of enrolments"))]
            )
        self.season.ask(_("Which season is this list for?") if seasons else "")

        family = _("Families in this list get {discount}. Is this your family discount?")
        self.family.ask(family.format(discount=summary.family_discount) if summary.family_discount else "")

        changes = summary.protected_changes
        protected = ngettext(
            "{count} due that was requested or paid would change ({first}). This season or from the next?",
            "{count} dues that were requested or paid would change ({first}, etc.). This season or from the next?",
            len(changes),
            first=changes[0] if changes else "",
        )
        self.protected.ask(protected if changes else "")
        self.protected.setToolTip("\n".join(changes))

        lowered = summary.lowered_dues
        self.lowered.ask(format_lowering_question(lowered, currency) if lowered else "")
        self.lowered.setToolTip("\n".join(due.text for due in lowered))

        self.setVisible(bool(seasons or summary.family_discount or changes or lowered))

    def forget(self) -> None:
        with QSignalBlocker(self):
            for choice_row in self._rows:
                choice_row.answer.set_value(None)

    def focus_problem(self) -> str:
        """Focus the first question that waits for an answer, and return what to do; empty if there is none."""
        problems = {
            self.season: _("Choose the season that this list is for."),
            self.lowered: _("Say whether these dues are lowered."),
        }
        for choice_row, problem in problems.items():
            if not choice_row.isHidden() and choice_row.answer.value() is None:
                choice_row.answer.setFocus()
                return problem
        return ""
