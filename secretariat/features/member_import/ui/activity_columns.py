"""Ask in the preview which columns hold the activities."""

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QGridLayout, QSizePolicy

from secretariat.core.i18n import _
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.column_questions import ActivityCandidate
from secretariat.ui.widgets.basic_controls import clear_layout, label
from secretariat.ui.widgets.layout_containers import Panel

_BOXES_PER_ROW = 3
_MAX_BOX_LENGTH = 32  # characters of the title and the sample


class ImportActivityColumns(Panel):
    """The question of which columns give the classes. ``answered`` gives a position and a role."""

    answered = Signal(int, str)

    def __init__(self) -> None:
        super().__init__("soft", margins=(14, 6, 14, 6), spacing=4)
        self.boxes: dict[int, QCheckBox] = {}
        self._shown: list[tuple[int, str, str]] = []
        self._grid = QGridLayout()
        self.add(label(_("Which column gives the classes?"), "strong", wrap=True), self._grid)
        self.hide()

    def show_questions(self, candidates: Sequence[ActivityCandidate]) -> None:
        """Show the columns with their ticks. The boxes, and so the focus, stay if the columns do."""
        shown = [(item.position, item.header, item.sample) for item in candidates]
        if shown != self._shown:
            self._shown = shown
            clear_layout(self._grid)
            self.boxes = {candidate.position: self._build_box(candidate) for candidate in candidates}
            for rank, box in enumerate(self.boxes.values()):
                self._grid.addWidget(box, *divmod(rank, _BOXES_PER_ROW))
                box.show()

        for candidate in candidates:
            self.boxes[candidate.position].setChecked(candidate.is_chosen)
        self.setVisible(bool(shown))

    def _build_box(self, candidate: ActivityCandidate) -> QCheckBox:
        def answer(is_ticked: bool) -> None:
            self.answered.emit(candidate.position, candidate.role if is_ticked else ColumnRole.INFORMATION)

        sample = candidate.sample[: max(_MAX_BOX_LENGTH - len(candidate.header), 0)].rstrip(", ")
        text = f"{candidate.header} ({sample}…)"
        box = QCheckBox(text.replace("&", "&&"))
        box.setToolTip(f"{candidate.header} ({candidate.sample}…)")
        box.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        box.clicked.connect(answer)
        return box
