"""Ask in the preview which columns hold the activities, and what the doubtful amounts are."""

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QGridLayout, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.features.member_import.column_questions import ActivityCandidate, ColumnRoleQuestion
from secretariat.features.member_import.rows import ImportReport
from secretariat.features.member_import.ui.question_rows import ImportChoiceRow
from secretariat.ui.widgets.basic_controls import clear_layout, column, label, show_added_widgets, wrap_layout
from secretariat.ui.widgets.layout_containers import Panel

_BOXES_PER_ROW = 3
_MAX_BOX_LENGTH = 32  # characters of the title and the sample


class ImportColumnQuestions(Panel):
    """Show the questions on columns. ``answered`` gives a position and a role, which is empty for no answer."""

    answered = Signal(int, str)

    def __init__(self) -> None:
        super().__init__("soft", margins=(14, 6, 14, 6), spacing=4)
        self.boxes: dict[int, QCheckBox] = {}
        self.rows: dict[int, ImportChoiceRow] = {}
        self._shown: list[object] = []
        self._content = column(spacing=4)
        self.add(wrap_layout(self._content))
        self.hide()

    def show_questions(self, report: ImportReport) -> None:
        """Show the questions with their answers. The controls, and so the focus, stay if the questions do."""
        shown: list[object] = [(item.position, item.header, item.sample) for item in report.activity_candidates]
        shown += [question.position for question in report.column_questions]
        if shown != self._shown:
            self._shown = shown
            self._build_controls(report)

        for candidate in report.activity_candidates:
            self.boxes[candidate.position].setChecked(candidate.is_chosen)
        for question in report.column_questions:
            choice_row = self.rows[question.position]
            choice_row.ask(question.text)
            choice_row.answer.blockSignals(True)
            choice_row.answer.set_options([("", _("Choose…")), *((str(role), text) for role, text in question.choices)])
            choice_row.answer.set_value(str(question.answer or ""))
            choice_row.answer.blockSignals(False)
        self.setVisible(bool(shown))

    def _build_controls(self, report: ImportReport) -> None:
        clear_layout(self._content)
        self.boxes = {candidate.position: self._build_box(candidate) for candidate in report.activity_candidates}
        self.rows = {question.position: self._build_row(question) for question in report.column_questions}

        if self.boxes:
            self._content.addWidget(label(_("Which column gives the classes?"), "strong", wrap=True))
            holder = QWidget()
            grid = QGridLayout(holder)
            grid.setContentsMargins(0, 0, 0, 0)
            for rank, box in enumerate(self.boxes.values()):
                grid.addWidget(box, *divmod(rank, _BOXES_PER_ROW))
            self._content.addWidget(holder)
        for choice_row in self.rows.values():
            self._content.addWidget(choice_row)
        show_added_widgets(self._content)

    def _build_box(self, candidate: ActivityCandidate) -> QCheckBox:
        def answer(is_ticked: bool) -> None:
            role = candidate.role if is_ticked else candidate.declined_role
            self.answered.emit(candidate.position, role or "")

        sample = candidate.sample[: max(_MAX_BOX_LENGTH - len(candidate.header), 0)].rstrip(", ")
        text = f"{candidate.header} ({sample}…)"
        box = QCheckBox(text.replace("&", "&&"))
        box.setToolTip(f"{candidate.header} ({candidate.sample}…)")
        box.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        box.clicked.connect(answer)
        return box

    def _build_row(self, question: ColumnRoleQuestion) -> ImportChoiceRow:
        choice_row = ImportChoiceRow(question.text)
        field = choice_row.answer
        field.currentIndexChanged.connect(lambda: self.answered.emit(question.position, field.value()))
        return choice_row

    def focus_problem(self) -> str:
        """Focus the first unanswered question and return it; empty if all are answered."""
        for choice_row in self.rows.values():
            if not choice_row.answer.value():
                choice_row.answer.setFocus()
                return _("First answer this question: {question}", question=choice_row.text.text())
        return ""
