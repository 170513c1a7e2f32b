"""Choose one option among a few, such as a season."""

from collections.abc import Mapping

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QButtonGroup, QRadioButton, QWidget

from secretariat.ui.widgets.flow_layout import FlowLayout


class RadioField(QWidget):
    """Offer one radio button per label. The value is the label's key, or None until one is chosen.

    ``value_changed`` tells of a click, and ``switched`` of any change, even by the program.
    """

    value_changed = Signal(int)
    switched = Signal()

    def __init__(self, labels: Mapping[int, str]) -> None:
        super().__init__()
        self._group = QButtonGroup(self)
        self.buttons = {key: QRadioButton(text) for key, text in labels.items()}

        layout = FlowLayout(self, spacing=16)
        for key, radio in self.buttons.items():
            layout.addWidget(radio)
            self._group.addButton(radio, key)
        self.setFocusProxy(self.buttons[max(labels)])
        self._group.idClicked.connect(self._tell_of_click)

    def value(self) -> int | None:
        return self._group.checkedId() if self._group.checkedButton() else None

    def set_value(self, key: int | None) -> None:
        self._group.setExclusive(False)  # an exclusive group cannot be cleared
        for offered, radio in self.buttons.items():
            radio.setChecked(offered == key)
        self._group.setExclusive(True)
        self.switched.emit()

    def _tell_of_click(self, key: int) -> None:
        self.switched.emit()
        self.value_changed.emit(key)
