"""Let the user untick the families and guardians that an import makes."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtWidgets import QCheckBox, QSizePolicy

from secretariat.core.i18n import _
from secretariat.features.member_import.rows import (
    ImportProposal,
)
from secretariat.features.member_import.ui.question_rows import QuestionRowsPanel
from secretariat.ui.widgets.basic_controls import (
    button,
    label,
)


class ImportProposalList(QuestionRowsPanel):
    """List families and guardians as tick boxes. What concerns only known members starts unticked."""

    def __init__(self) -> None:
        self.accept_all = button(_("Accept all"), icon="check", compact=True)
        instruction = label(_("Untick the people who are not one family."), "strong", wrap=True)
        super().__init__([instruction, self.accept_all], row_height=28)
        self.boxes: dict[str, QCheckBox] = {}
        self._ticks: dict[str, bool] = {}
        self._accepts_all = False
        self.accept_all.clicked.connect(self._tick_all)

    def show_proposals(self, proposals: Sequence[ImportProposal]) -> None:
        self.accept_all.setVisible(not all(proposal.is_accepted for proposal in proposals))
        if [proposal.key for proposal in proposals] != list(self.boxes):
            self.boxes = {proposal.key: self._build_box(proposal.key) for proposal in proposals}
            self._show_rows(list(self.boxes.values()))
        for proposal in proposals:
            box = self.boxes[proposal.key]
            box.setText(proposal.text.replace("&", "&&"))
            box.setToolTip(proposal.text)
            box.setChecked(proposal.is_accepted)

    def _build_box(self, key: str) -> QCheckBox:
        box = QCheckBox()
        box.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        box.clicked.connect(lambda is_ticked: self._tick(key, is_ticked))
        return box

    def _tick(self, key: str, is_ticked: bool) -> None:
        self._ticks[key] = is_ticked
        self.changed.emit()

    def _tick_all(self) -> None:
        self._ticks = {}
        self._accepts_all = True
        for box in self.boxes.values():
            box.setChecked(True)
        self.changed.emit()

    @property
    def accepts_all(self) -> bool:
        """Return whether proposals are accepted unless unticked, including those that a split brings up."""
        return self._accepts_all

    def answers(self) -> dict[str, bool]:
        return dict(self._ticks)

    def forget(self) -> None:
        self._ticks = {}
        self._accepts_all = False
