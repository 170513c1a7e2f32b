"""Say or ask what an imported list is, for which season, and how it changes that season's dues."""

from __future__ import annotations

from typing import NamedTuple

from PySide6.QtCore import QSignalBlocker, Signal

from secretariat.core.i18n import _
from secretariat.features.member_import.list_kinds import ListedTax, ListKind
from secretariat.features.member_import.rows import ImportReport, TaxQuestion
from secretariat.features.member_import.text import (
    format_list_kind,
    format_lowering_question,
    format_protected_question,
)
from secretariat.features.member_import.ui.question_rows import ImportChoiceRow
from secretariat.ui.widgets.layout_containers import Panel

_DATED_KINDS = (ListKind.ENROLMENTS, ListKind.PAYMENTS)


class ListKindAnswer(NamedTuple):
    """What a file is, with the starting year of its season if the user has to name one."""

    kind: ListKind
    year: int | None = None


class ImportSeasonQuestions(Panel):
    """The questions of what a list is, whether its family discount is the rule, and whether paid dues follow it."""

    changed = Signal()
    kind_chosen = Signal()

    def __init__(self) -> None:
        super().__init__("soft", margins=(14, 6, 14, 6), spacing=4)
        self.kind = ImportChoiceRow(_("This file holds"))
        self.family = ImportChoiceRow(_("Family discount"), [(True, _("Yes, add it to the rates")), (False, _("No"))])
        self.protected = ImportChoiceRow(
            _("This season or from the next?"),
            [(None, _("Choose…")), (False, _("Keep this season’s amounts")), (True, _("Change them this season"))],
        )
        self.lowered = ImportChoiceRow(
            _("Lowered dues"),
            [(None, _("Choose…")), (True, _("Yes, follow the list")), (False, _("No, keep the amounts"))],
        )
        self.tax = ImportChoiceRow(_("Tax"))
        self._tax_choices: tuple[ListedTax, ...] = ()
        self._choices: dict[int, str] = {}
        self._answers: dict[str, ListKindAnswer] = {}
        self._answer: ListKindAnswer | None = None
        self.add(self.kind, self.tax, self.family, self.protected, self.lowered)
        for choice_row in (self.tax, self.family, self.protected, self.lowered):
            choice_row.answer.currentIndexChanged.connect(self.changed)
        self.kind.answer.currentIndexChanged.connect(self._on_kind_chosen)

    @property
    def answer(self) -> ListKindAnswer | None:
        """Return what the user chose that the file is; None while she leaves it to the program."""
        return self._answer

    @property
    def tax_answer(self) -> ListedTax | None:
        value = self.tax.answer.value()
        return ListedTax(value) if value else None

    def _show_tax(self, question: TaxQuestion | None) -> None:
        self.tax.ask(question.text if question else "")
        if question is None or question.choices == self._tax_choices:
            return

        # An answer about the amounts due says nothing of a column of payments that is read afterwards.
        self._tax_choices = question.choices
        texts = {
            ListedTax.INCLUDED: _("With tax"),
            ListedTax.EXCLUDED: _("Before tax"),
            ListedTax.ONLY_IN_PAYMENTS: _("Dues before tax, payments with tax"),
        }
        options: list[tuple[str | None, str]] = [(choice.value, texts[choice]) for choice in question.choices]
        with QSignalBlocker(self.tax.answer):
            self.tax.answer.set_options([(None, _("Choose…")), *options])
            self.tax.answer.set_value(None)

    def _on_kind_chosen(self) -> None:
        self._answer = self._answers.get(self.kind.answer.value())
        with QSignalBlocker(self):
            self.protected.answer.setCurrentIndex(0)  # it was given for the dues of another season
            self.lowered.answer.setCurrentIndex(0)
        self.kind_chosen.emit()

    def _show_kind(self, report: ImportReport) -> None:
        # An answer changes how the payments are read, and must not remove the question that they raised.
        former_choices = {} if self._answer is None else self._choices
        self._choices = dict(sorted({**former_choices, **report.season.choices}.items()))
        if self._choices and self._answer and self._answer.year is None and self._answer.kind in _DATED_KINDS:
            self._answer = None  # it has only now turned out that the season is in doubt
        seasons: list[tuple[int | None, str]] = [*self._choices.items()] or [(None, report.season.label)]

        texts = {
            ListKindAnswer(kind, year): format_list_kind(kind, season)
            for kind in _DATED_KINDS
            for year, season in seasons
        }
        texts[ListKindAnswer(ListKind.CONTACTS)] = format_list_kind(ListKind.CONTACTS, "")
        self._answers = {_build_key(answer): answer for answer in texts}
        options: list[tuple[str | None, str]] = [(_build_key(answer), text) for answer, text in texts.items()]

        is_open = self._answer is None and (report.is_kind_open or bool(self._choices))
        with QSignalBlocker(self.kind.answer):
            self.kind.answer.set_options([(None, _("Choose…")), *options] if is_open else options)
            self.kind.answer.set_value(None if is_open else _build_key(self._answer or ListKindAnswer(report.kind)))

        if report.is_kind_open:
            self.kind.ask(_("This file seems to list payments. What does it hold?"))
        elif self._choices:
            self.kind.ask(_("What does this file hold, and for which season?"))
        else:
            self.kind.ask(_("This file holds"))

    def show_questions(self, report: ImportReport) -> None:
        """Say what the file is, and show the questions that it raises."""
        summary = report.season
        self._show_kind(report)
        self._show_tax(summary.tax_question)

        family = _("Families in this list get {discount}. Is this your family discount?")
        self.family.ask(family.format(discount=summary.family_discount) if summary.family_discount else "")

        changes = summary.protected_changes
        self.protected.ask(format_protected_question(changes) if changes else "")
        self.protected.setToolTip("\n".join(changes))

        lowered = summary.lowered_dues
        self.lowered.ask(format_lowering_question(lowered, report.currency) if lowered else "")
        self.lowered.setToolTip("\n".join(due.text for due in lowered))

    def forget(self) -> None:
        self._answer = None
        with QSignalBlocker(self):
            for choice_row in (self.tax, self.family, self.protected, self.lowered):
                choice_row.answer.set_value(None)

    def focus_problem(self) -> str:
        """Focus the first question that waits for an answer, and return what to do; empty if there is none."""
        problems = {
            self.kind: _("Choose what this file holds, and for which season."),
            self.tax: _("Say whether the amounts include the tax."),
            self.lowered: _("Say whether these dues are lowered."),
        }
        for choice_row, problem in problems.items():
            if not choice_row.isHidden() and choice_row.answer.value() is None:
                choice_row.answer.setFocus()
                return problem
        return ""

    def focus_protected_problem(self) -> str:
        """Focus the question about paid dues if it waits for an answer, and return what to do; empty otherwise."""
        if self.protected.isHidden() or self.protected.answer.value() is not None:
            return ""
        self.protected.answer.setFocus()
        return _("Say whether these dues change this season.")


def _build_key(answer: ListKindAnswer) -> str:
    return str(answer.kind) if answer.year is None else f"{answer.kind} {answer.year}"
