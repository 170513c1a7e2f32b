"""The parts of a page, right below the tabs of the window."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QMouseEvent
from PySide6.QtWidgets import QButtonGroup, QFrame, QPushButton, QWidget

from secretariat.ui.widgets.basics import column, fill, line, row


class _Tab(QPushButton):
    pointed = Signal()

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        super().mouseReleaseEvent(event)
        if event.button() == Qt.MouseButton.LeftButton and self.isChecked():
            self.pointed.emit()


class SubTabs(QFrame):
    """One part of the screen is always chosen; ``chosen`` gives its key, and ``pointed`` follows a click on it, or
    a ``step``."""

    chosen = Signal(str)
    pointed = Signal()

    def __init__(self, options: Sequence[tuple[str, str]], *beside: QWidget, parent: QWidget | None = None) -> None:
        """``options`` are (key, text); what stands ``beside`` them is at the right end."""
        super().__init__(parent)
        self.setProperty("panel", "surface")
        self._group = QButtonGroup(self)
        self._tabs: dict[str, QPushButton] = {}
        bar = row(spacing=16, margins=(10, 0, 16, 0))
        for key, text in options:
            tab = _Tab(text.replace("&", "&&"))
            tab.pointed.connect(self.pointed)
            tab.setProperty("kind", "subtab")
            tab.setCheckable(True)
            tab.setAutoDefault(False)
            self._group.addButton(tab)
            self._tabs[key] = tab
            bar.addWidget(tab)
        fill(bar, None, *beside)
        next(iter(self._tabs.values())).setChecked(True)
        self.setLayout(column(bar, line(), spacing=0))
        self._group.buttonClicked.connect(lambda _tab: self.chosen.emit(self.current()))

    def step(self, by: int) -> None:
        """Go into the next part (1) or the one before (-1), round to the other end."""
        keys = list(self._tabs)
        self.choose(keys[(keys.index(self.current()) + by) % len(keys)])
        self.pointed.emit()

    def current(self) -> str:
        """The key of the chosen part."""
        return next(key for key, tab in self._tabs.items() if tab.isChecked())

    def choose(self, key: str) -> None:
        """Choose a part."""
        if not self._tabs[key].isChecked():
            self._tabs[key].setChecked(True)
            self.chosen.emit(key)

    def set_text(self, key: str, text: str) -> None:
        """Say a part otherwise."""
        self._tabs[key].setText(text.replace("&", "&&"))
