"""Ask whether online orders below the association's price are deposits."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.features.member_import.rows import (
    DepositQuestion,
)
from secretariat.features.member_import.ui.question_rows import QuestionRowsPanel
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.elided_label import ElidedLabel


class ImportDepositQuestions(QuestionRowsPanel):
    """Ask once per rate whether orders below the association's price pay it in full.

    No answer is proposed, unless the rate's name says that its price is free: a guess would invent or drop a debt.
    """

    def __init__(self) -> None:
        self._heading = label(_("Some orders are below your price. Is the rest still owed?"), "strong", wrap=True)
        super().__init__([self._heading], row_height=40)
        self.fields: dict[str, ComboField] = {}
        self._texts: list[str] = []

    def show_questions(self, questions: Sequence[DepositQuestion]) -> None:
        texts = [question.text for question in questions]
        if texts != self._texts:
            self._texts = texts
            answers = self.answers()
            self.fields = {}
            self._show_rows([self._build_row(question, answers.get(question.rate)) for question in questions])

    def _build_row(self, question: DepositQuestion, answer: bool | None) -> QWidget:
        field = ComboField([(None, _("Choose…")), (False, _("Yes, it is a deposit")), (True, _("No, it is the price"))])
        field.set_value(question.is_full_price or answer)
        field.setAccessibleName(question.text)
        field.setFixedWidth(theme.current().px(270))
        field.currentIndexChanged.connect(self.changed)
        self.fields[question.rate] = field
        return wrap_layout(row((ElidedLabel(question.text), 1), field))

    def answers(self) -> dict[str, bool]:
        return {rate: field.value() for rate, field in self.fields.items() if field.value() is not None}

    def focus_problem(self) -> str:
        """Focus the first unanswered question and return what to do; empty if all are answered."""
        for field in self.fields.values():
            if field.value() is None:
                field.setFocus()
                return _("First answer this question: {question}", question=self._heading.text())
        return ""
