"""Show a large figure with its caption, for summary cards."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.core.tones import OptionalTone
from secretariat.ui.chart_painting import BarPart
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import column, label
from secretariat.ui.widgets.charts import Legend


class CardFigure(QWidget):
    """Show an amount under its colour legend, with a count below."""

    def __init__(self, text: str, token: str, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._title = text
        self._legend = Legend([BarPart(value=1, token=token, text=text)])
        self._amount = label("", "title")
        self._detail = label("", "small")
        self.setLayout(column(self._legend, self._amount, self._detail, spacing=1))

    def show_amount(self, amount: str, detail: str, *, tone: OptionalTone = "") -> None:
        """Show the formatted amount and the caption below it."""
        self._amount.setText(amount)
        self._detail.setText(detail)
        set_prop(self._amount, tone=tone)
        self.setAccessibleName(f"{self._title} : {amount}, {detail}")
        self.setToolTip(detail)

    def set_compact(self, is_compact: bool) -> None:
        """Hide the count in compact mode; it remains in the tooltip."""
        self._detail.setVisible(not is_compact)
