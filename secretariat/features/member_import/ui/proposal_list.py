"""Let the user untick the families and guardians that an import makes."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox

from secretariat.core.i18n import _
from secretariat.features.member_import.rows import ImportProposal
from secretariat.ui.widgets.basic_controls import clear_layout, label, show_added_widgets
from secretariat.ui.widgets.flow_layout import FlowLayout
from secretariat.ui.widgets.layout_containers import Panel


class ImportProposalList(Panel):
    """Show families and guardians as tick boxes, side by side so that they need no scrolling."""

    changed = Signal()

    def __init__(self) -> None:
        super().__init__("soft", margins=(14, 8, 14, 8), spacing=4)
        self.boxes: dict[str, QCheckBox] = {}
        self._ticks: dict[str, bool] = {}
        self._flow = FlowLayout()
        self.add(label(_("The ticked family ties will be saved."), "strong", wrap=True), self._flow)
        self.hide()

    def show_proposals(self, proposals: Sequence[ImportProposal]) -> None:
        if [proposal.key for proposal in proposals] != list(self.boxes):
            clear_layout(self._flow)
            self.boxes = {proposal.key: self._add_box(proposal.key) for proposal in proposals}
            show_added_widgets(self._flow)

        for proposal in proposals:
            box = self.boxes[proposal.key]
            box.setText(proposal.text.replace("&", "&&"))
            box.setToolTip(proposal.text)
            box.setChecked(proposal.is_accepted)
        self.setVisible(bool(proposals))

    def _add_box(self, key: str) -> QCheckBox:
        box = QCheckBox()
        box.setMinimumWidth(1)  # a long text must not widen the window
        box.clicked.connect(lambda is_ticked: self._tick(key, is_ticked))
        self._flow.addWidget(box)
        return box

    def _tick(self, key: str, is_ticked: bool) -> None:
        self._ticks[key] = is_ticked
        self.changed.emit()

    def answers(self) -> dict[str, bool]:
        return dict(self._ticks)

    def forget(self) -> None:
        self._ticks = {}
