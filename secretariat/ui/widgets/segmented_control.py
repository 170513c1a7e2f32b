"""Offer a few exclusive options side by side."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QButtonGroup, QFrame, QPushButton, QSizePolicy, QWidget

from secretariat.ui.icons import set_icon
from secretariat.ui.widgets.basic_controls import row


class SegmentedControl(QFrame):
    """Show two to four exclusive options side by side. ``chosen`` emits the selected key."""

    chosen = Signal(str)

    def __init__(
        self,
        options: Sequence[tuple[str, str] | tuple[str, str, str]],
        *,
        name: str = "",
        stretch: bool = False,
        parent: QWidget | None = None,
    ) -> None:
        """Create a button for each (key, text) or (key, text, icon) option."""
        super().__init__(parent)
        self.setProperty("segment", True)
        self.setAccessibleName(name)
        self._group = QButtonGroup(self)
        self._buttons: dict[str, QPushButton] = {}
        layout = row(spacing=0, margins=(2,))
        self.setLayout(layout)

        for key, text, *icon in options:
            part = QPushButton(text.replace("&", "&&"))
            part.setProperty("kind", "segment")
            part.setCheckable(True)
            part.setAutoDefault(False)
            part.setSizePolicy(
                QSizePolicy.Policy.Expanding if stretch else QSizePolicy.Policy.Minimum, QSizePolicy.Policy.Fixed
            )
            if icon:
                set_icon(part, icon[0], "text2", on_token="text")
            self._group.addButton(part)
            self._buttons[key] = part
            layout.addWidget(part)

        next(iter(self._buttons.values())).setChecked(True)
        self.setSizePolicy(
            QSizePolicy.Policy.Expanding if stretch else QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Fixed
        )
        self._group.buttonClicked.connect(lambda _button: self.chosen.emit(self.current()))

    def current(self) -> str:
        """Return the key of the selected option."""
        return next((key for key, part in self._buttons.items() if part.isChecked()), "")

    def choose(self, key: str) -> None:
        """Select an option, and emit ``chosen`` if the selection changed."""
        if key in self._buttons and not self._buttons[key].isChecked():
            self._buttons[key].setChecked(True)
            self.chosen.emit(key)

    def set_text(self, key: str, text: str) -> None:
        """Set an option's label. An empty label hides the option."""
        self._buttons[key].setText(text.replace("&", "&&"))
        self._buttons[key].setVisible(bool(text))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Choose the previous or next segment on Left or Right, wrapping around."""
        keys = [key for key, part in self._buttons.items() if part.isChecked() or (part.isEnabled() and part.text())]
        step = {Qt.Key.Key_Left: -1, Qt.Key.Key_Right: 1}.get(Qt.Key(event.key()))
        if step is None:
            super().keyPressEvent(event)
            return
        index = (keys.index(self.current()) + step) % len(keys)
        self._buttons[keys[index]].setFocus()
        self.choose(keys[index])
