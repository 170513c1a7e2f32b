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
    """Ask once per rate whether orders below the association's price pay it in full."""

    def __init__(self) -> None:
        heading = label(_("Some orders are below your price. Is the rest still owed?"), "strong", wrap=True)
        super().__init__([heading], row_height=40)
        self.fields: dict[str, ComboField] = {}
        self._texts: list[str] = []

    def show_questions(self, questions: Sequence[DepositQuestion]) -> None:
        texts = [question.text for question in questions]
        if texts != self._texts:
            self._texts = texts
            self.fields = {}
            self._show_rows([self._build_row(question) for question in questions])

    def _build_row(self, question: DepositQuestion) -> QWidget:
        field = ComboField([(False, _("Yes, it is a deposit")), (True, _("No, it is the price"))])
        field.set_value(question.is_full_price)
        field.setAccessibleName(question.text)
        field.setFixedWidth(theme.current().px(270))
        field.currentIndexChanged.connect(self.changed)
        self.fields[question.rate] = field
        return wrap_layout(row((ElidedLabel(question.text), 1), field))

    def answers(self) -> dict[str, bool]:
        return {rate: bool(field.value()) for rate, field in self.fields.items()}
