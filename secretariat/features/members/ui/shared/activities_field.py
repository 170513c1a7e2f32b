"""Provide the input for a member's activities, which works alone or as a field of a form."""

from collections.abc import Collection, Mapping, Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.ui.widgets.flow_layout import FlowLayout


class ActivitiesField(QWidget):
    """Offer one check box per activity. The value is the ticked ids, sorted.

    For several members, the box of an activity that only some of them take is mixed.
    """

    value_changed = Signal(object)

    def __init__(self, labels: Mapping[int, str]) -> None:
        super().__init__()
        self._labels = dict(labels)
        self.boxes = {id_: QCheckBox(text.replace("&", "&&")) for id_, text in labels.items()}
        layout = FlowLayout(self, spacing=12)
        for box in self.boxes.values():
            layout.addWidget(box)
            box.clicked.connect(self._emit_value)
        if self.boxes:
            self.setFocusProxy(next(iter(self.boxes.values())))

    def value(self) -> tuple[int, ...]:
        return tuple(sorted(id_ for id_, box in self.boxes.items() if box.checkState() is Qt.CheckState.Checked))

    def get_mixed_ids(self) -> frozenset[int]:
        return frozenset(id_ for id_, box in self.boxes.items() if box.checkState() is Qt.CheckState.PartiallyChecked)

    def set_value(self, activity_ids: Collection[int], mixed_ids: Collection[int] = ()) -> None:
        for id_, box in self.boxes.items():
            box.setTristate(id_ in mixed_ids)
            if id_ in mixed_ids:
                box.setCheckState(Qt.CheckState.PartiallyChecked)
            else:
                box.setCheckState(Qt.CheckState.Checked if id_ in activity_ids else Qt.CheckState.Unchecked)

    def tick(self, activity_ids: Collection[int]) -> None:
        """Tick some more activities as the user would, if they are offered."""
        for id_, box in self.boxes.items():
            if id_ in activity_ids and not box.isHidden() and id_ not in self.value():
                box.setCheckState(Qt.CheckState.Checked)
                self._emit_value()

    def get_raw_input(self) -> tuple[int, ...]:
        """Return for a draft the ticked ids, then the mixed ones negated, which is how drafts store them."""
        return (*self.value(), *sorted(-id_ for id_ in self.get_mixed_ids()))

    def set_raw_input(self, raw_input: Sequence[int]) -> None:
        """Show again what :meth:`get_raw_input` returned."""
        ticked_ids = [id_ for id_ in raw_input if id_ > 0]
        mixed_ids = [-id_ for id_ in raw_input if id_ < 0]
        self.set_value(ticked_ids, mixed_ids)

    def show_prices(self, prices: Mapping[int, str]) -> None:
        """Write prices beside the activities, by id. One without a price is not offered: untick and hide it."""
        for id_, box in self.boxes.items():
            box.setVisible(id_ in prices)
            if id_ in prices:
                box.setText(f"{self._labels[id_]} ({prices[id_]})".replace("&", "&&"))
            else:
                box.setCheckState(Qt.CheckState.Unchecked)

    def describe_value(self) -> str:
        return ", ".join(self._labels[id_] for id_ in self.value())

    def _emit_value(self) -> None:
        self.value_changed.emit(self.value())
