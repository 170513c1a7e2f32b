"""Choose one season among a few, each with its amount."""

from collections.abc import Mapping

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QButtonGroup, QRadioButton, QWidget

from secretariat.ui.widgets.flow_layout import FlowLayout


class SeasonField(QWidget):
    """Offer one radio button per season. The value is its starting year, or None until one is chosen."""

    value_changed = Signal(int)

    def __init__(self, labels: Mapping[int, str]) -> None:
        super().__init__()
        self._labels = labels
        self._group = QButtonGroup(self)
        self.buttons = {year: QRadioButton(text) for year, text in labels.items()}

        layout = FlowLayout(self, spacing=16)
        for year, radio in self.buttons.items():
            layout.addWidget(radio)
            self._group.addButton(radio, year)
        self.setFocusProxy(self.buttons[max(labels)])
        self._group.idClicked.connect(self.value_changed)

    def value(self) -> int | None:
        return self._group.checkedId() if self._group.checkedButton() else None

    def set_value(self, year: int | None) -> None:
        self._group.setExclusive(False)  # an exclusive group cannot be cleared
        for offered, radio in self.buttons.items():
            radio.setChecked(offered == year)
        self._group.setExclusive(True)

    def show_amounts(self, amounts: Mapping[int, str]) -> None:
        """Write amounts beside the seasons, by starting year."""
        for year, text in self._labels.items():
            self.buttons[year].setText(f"{text} ({amounts[year]})" if year in amounts else text)
