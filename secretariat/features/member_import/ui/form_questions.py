"""Gather in the preview of an import the questions that the rules of the forms ask."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Signal

from secretariat.core.i18n import _
from secretariat.core.questions import ActionQuestion
from secretariat.features.member_import.ui.question_rows import ImportChoiceRow
from secretariat.ui.widgets.basic_controls import clear_layout, column, show_added_widgets
from secretariat.ui.widgets.layout_containers import Panel


class ImportFormQuestions(Panel):
    """A row for each question. One whose proposed answer is not safe or not the likelier starts unanswered."""

    changed = Signal()

    def __init__(self) -> None:
        super().__init__("soft", margins=(14, 6, 14, 6), spacing=4)
        self.rows: dict[ActionQuestion, ImportChoiceRow] = {}
        self._column = column(spacing=4)
        self.add(self._column)
        self.hide()

    def show_questions(self, questions: Sequence[ActionQuestion]) -> None:
        if list(questions) == list(self.rows):
            return

        answers = self.answers()
        clear_layout(self._column)
        self.rows = {question: self._add_row(question, answers.get(question)) for question in questions}
        show_added_widgets(self._column)
        self.setVisible(bool(questions))

    def _add_row(self, question: ActionQuestion, answer: bool | None) -> ImportChoiceRow:
        options: list[tuple[bool | None, str]] = [(False, question.proposed), (True, question.alternative)]
        if question.needs_consent or question.highlights_alternative or not question.has_default:
            options.insert(0, (None, _("Choose…")))

        choice_row = ImportChoiceRow(question.title, options)
        self._column.addWidget(choice_row)
        choice_row.ask(f"{question.title}\n{question.text}")
        choice_row.answer.set_value(answer)
        choice_row.answer.currentIndexChanged.connect(self.changed)
        return choice_row

    def answers(self) -> dict[ActionQuestion, bool]:
        values = {question: choice_row.answer.value() for question, choice_row in self.rows.items()}
        return {question: value for question, value in values.items() if value is not None}

    def focus_problem(self) -> str:
        """Focus the first unanswered question and return what to do; empty if all are answered."""
        for question, choice_row in self.rows.items():
            if choice_row.answer.value() is None:
                choice_row.answer.setFocus()
                return _("First answer this question: {question}", question=question.title)
        return ""
