"""Ask what the values of an imported table mean when they are not understood."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.importing.ui.choosers import ROW_HEIGHT, ImportChooser, ImportRowList
from secretariat.importing.values import ValueAnswers, ValueQuestion
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    label,
    row,
    set_shown,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel

_VISIBLE_QUESTIONS = 3


class ValueQuestionList(Panel):
    """Ask once what each unknown value means. Nothing is preselected; without questions the panel is hidden."""

    answers_changed = Signal()

    def __init__(self, *, scrolls: bool = True) -> None:
        super().__init__("soft", margins=(14, 8, 14, 8), spacing=4)
        self._scrolls = scrolls
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Maximum)
        self.choosers: dict[tuple[int, str], ImportChooser] = {}
        self._questions: tuple[ValueQuestion, ...] = ()
        self._list = ImportRowList()
        self.add(label(_("What do these values mean?"), "strong"), self._list)
        self.hide()

    def set_questions(self, questions: Sequence[ValueQuestion], restored: ValueAnswers | None = None) -> None:
        """Show the questions. One that was already shown keeps its answer; ``restored`` come from a draft."""
        if tuple(questions) == self._questions:
            return

        answers = {**(restored or {}), **self.answers()}
        self._questions = tuple(questions)
        self.choosers = {}
        self._list.show_rows([self._build_row(question, answers.get(question.key, "")) for question in questions])
        shown_count = min(len(questions), _VISIBLE_QUESTIONS) if self._scrolls else len(questions)
        self._list.setFixedHeight(theme.current().px(ROW_HEIGHT) * shown_count)
        set_shown(self, bool(questions))

    def _build_row(self, question: ValueQuestion, answer: str) -> QWidget:
        text = question.text
        chooser = self.choosers[question.key] = ImportChooser(text)
        chooser.set_options([("", _("Choose…")), *((choice.key, _(choice.title)) for choice in question.choices)])
        chooser.choose(answer)
        chooser.currentIndexChanged.connect(self.answers_changed)
        return wrap_layout(row((ElidedLabel(text), 1), chooser))

    def answers(self) -> ValueAnswers:
        return {key: chooser.key() for key, chooser in self.choosers.items() if chooser.key()}

    @property
    def is_complete(self) -> bool:
        return all(chooser.key() for chooser in self.choosers.values())

    def focus_problem(self) -> str:
        """Focus the first unanswered question and return what to do; empty if all are answered."""
        for chooser in self.choosers.values():
            if not chooser.key():
                chooser.setFocus()
                self._list.ensureWidgetVisible(chooser)
                return _("Choose what this value means: {value}.", value=chooser.accessibleName())
        return ""
