"""What the letter announces by itself: the coming dates, of which some can be left out, and who joined."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QGridLayout, QWidget

from secretariat.base.formats import time_text
from secretariat.base.i18n import _
from secretariat.newsletter.phrases import day_text
from secretariat.newsletter.rows import DateLine, Newcomer
from secretariat.ui.widgets.basics import clear, column, label, spaced
from secretariat.ui.widgets.elided import ElidedLabel

_DAY_WIDTH, _LINE = 76, 20


class Programme(QWidget):
    """The dates that are announced; while somebody chooses, all of them with a box each.

    ``chosen`` gives the keys of those that stay.
    """

    chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self._grid = QGridLayout()
        spaced(self._grid, spacing=0)
        self._grid.setHorizontalSpacing(8)
        self._grid.setColumnMinimumWidth(0, _DAY_WIDTH)
        self._grid.setColumnStretch(1, 1)
        self.setLayout(self._grid)
        self._dates: tuple[DateLine, ...] = ()
        self._dropped: tuple[str, ...] = ()
        self.is_choosing = False
        self.boxes: dict[str, QCheckBox] = {}

    def show_dates(self, dates: Sequence[DateLine], dropped: Sequence[str]) -> None:
        """Show the coming dates, and the titles of what was called off."""
        if (tuple(dates), tuple(dropped)) != (self._dates, self._dropped):
            self._dates, self._dropped = tuple(dates), tuple(dropped)
            self._write()

    def choose(self, is_choosing: bool) -> None:
        """Show a box at each date, or only those that are announced."""
        self.is_choosing = is_choosing
        self._write()
        first = next(iter(self.boxes.values()), None)
        if first is not None:
            first.setFocus()

    def _write(self) -> None:
        shown = [each for each in self._dates if each.is_chosen or self.is_choosing]
        if self.is_choosing and list(self.boxes) == [each.key for each in shown]:
            for each in shown:
                self.boxes[each.key].blockSignals(True)
                self.boxes[each.key].setChecked(each.is_chosen)
                self.boxes[each.key].blockSignals(False)
            return
        clear(self._grid)
        self.boxes.clear()
        for at, each in enumerate(shown):
            day = label(day_text(each.on), "small")
            if self.is_choosing:
                box = self.boxes[each.key] = QCheckBox(day_text(each.on))
                box.setChecked(each.is_chosen)
                box.setAccessibleName(f"{day_text(each.on)}, {each.title}")
                box.toggled.connect(self._tell)
            self._grid.addWidget(self.boxes.get(each.key, day), at, 0)
            self._grid.addWidget(ElidedLabel(each.title), at, 1)
            self._grid.addWidget(label(time_text(each.at), "small"), at, 2, Qt.AlignmentFlag.AlignRight)
            self._grid.setRowMinimumHeight(at, _LINE)
        if self._dropped:
            gone = _("Taken out: {titles}", titles=", ".join(self._dropped))
            self._grid.addWidget(label(gone, "small", tone="warn", wrap=True), len(shown), 0, 1, 3)

    def _tell(self) -> None:
        self.chosen.emit(tuple(key for key, box in self.boxes.items() if box.isChecked()))


class Newcomers(QWidget):
    """Who joined since the last letter."""

    def __init__(self) -> None:
        super().__init__()
        self._lines = column(spacing=2)
        self.setLayout(self._lines)
        self._shown: tuple[Newcomer, ...] = ()

    def show_newcomers(self, newcomers: Sequence[Newcomer]) -> None:
        """Show their names and towns."""
        if tuple(newcomers) != self._shown:
            self._shown = tuple(newcomers)
            clear(self._lines)
            for each in newcomers:
                self._lines.addWidget(ElidedLabel(", ".join(filter(None, (each.name, each.city)))))
