"""Lay out a work area beside a column of cards, or one at a time in a narrow window."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.ui.widgets.basic_controls import divider_line, row
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

_CARDS_WIDTH = 332
_UNLIMITED_WIDTH = 16_777_215  # Qt's QWIDGETSIZE_MAX


class EvotingSplitView(QWidget):
    """Provide the ``work`` and ``cards`` panels for subclasses to fill."""

    def __init__(self) -> None:
        super().__init__()
        self.work = Panel("surface", margins=(26, 12, 16, 12), spacing=10)
        self.cards = Panel("window", margins=(16, 14), spacing=12)
        self._edge = divider_line(vertical=True)
        self.scroller = ScrollColumn(self.cards)
        self.is_narrow = False
        self.setLayout(row((self.work, 1), self._edge, self.scroller, spacing=0))
        self._arrange_panels(is_narrow=False, shows_cards=True)

    def arrange(self, *, is_narrow: bool, shows_cards: bool) -> None:
        """Show both panels side by side or, in a narrow window, only one of them."""
        self._arrange_panels(is_narrow=is_narrow, shows_cards=shows_cards)

    def _arrange_panels(self, *, is_narrow: bool, shows_cards: bool) -> None:
        self.is_narrow = is_narrow
        if is_narrow:
            self.work.content.setContentsMargins(20, 6, 20, 6)
            self.work.content.setSpacing(6)
            self.scroller.setMinimumWidth(0)
            self.scroller.setMaximumWidth(_UNLIMITED_WIDTH)
        else:
            self.work.content.setContentsMargins(26, 12, 16, 12)
            self.work.content.setSpacing(10)
            self.scroller.setMinimumWidth(_CARDS_WIDTH)
            self.scroller.setMaximumWidth(_CARDS_WIDTH)

        self.scroller.setVisible(shows_cards)
        self._edge.setVisible(shows_cards and not is_narrow)
        self.work.setHidden(shows_cards and is_narrow)
