"""Show the dashboard's key figures, each with a small chart."""

from __future__ import annotations

from collections.abc import Collection

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QGridLayout, QWidget

from secretariat.hookspecs.dashboard import (
    KeyFigure,
    MonthChart,
    ShareChart,
    TrendChart,
)
from secretariat.ui.chart_painting import BarPart
from secretariat.ui.widgets.basic_controls import (
    clear_layout,
    column,
    set_layout_spacing,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.charts import KeyFigureButton, Legend, MiniBars, Sparkline, StackBar

_MAX_LINE_LENGTH = 40

_CHART_HEIGHT = 44


class KeyFigureCard(KeyFigureButton):
    """Show a key figure; a click emits ``opened`` with the route of the counted list. Empty until it has one."""

    opened = Signal(object)

    def __init__(self) -> None:
        chart_area = QWidget()
        super().__init__("", graph=chart_area)
        chart_area.setFixedHeight(_CHART_HEIGHT)
        self._chart_layout = column(spacing=0)
        chart_area.setLayout(self._chart_layout)
        self.shown: KeyFigure | None = None
        self.clicked.connect(self._open)

    def show_figure(self, figure: KeyFigure) -> None:
        """Replace the card's texts and chart."""
        if figure == self.shown:
            return

        self.shown = figure
        self.title.setText(figure.title)
        # A label that may wrap asks for a second line even if its text is short.
        self.sentence.setWordWrap(len(figure.sentence) > _MAX_LINE_LENGTH)
        self.set_figure(figure.figure, figure.sentence, figure.tone)

        clear_layout(self._chart_layout)
        self._chart_layout.addWidget(self._build_chart(figure.chart))
        show_added_widgets(self._chart_layout)

    def _build_chart(self, chart: TrendChart | MonthChart | ShareChart) -> QWidget:
        match chart:
            case TrendChart():
                line = Sparkline()
                line.set_values(chart.values, chart.description)
                return line
            case MonthChart():
                bars = MiniBars()
                bars.set_values(chart.values, chart.labels, chart.past_count, chart.description)
                return bars
            case ShareChart():
                parts = [BarPart(value=share.value, token=share.token, text=share.text) for share in chart.shares]
                bar = StackBar()
                self.legend = Legend()
                bar.set_parts(parts, total=chart.total, mark=chart.mark, sentence=chart.description)
                self.legend.set_parts([part for part in parts if part.text])
                return wrap_layout(column(None, bar, self.legend, None, spacing=4))

    def _open(self) -> None:
        if self.shown is not None:
            self.opened.emit(self.shown.route)


def build_figure_grid(cards: Collection[KeyFigureCard]) -> QWidget:
    """Lay out the figure cards in two equal columns. A card alone on the last row takes both."""
    panel = QWidget()
    grid = QGridLayout(panel)
    set_layout_spacing(grid, spacing=16)
    for index, card in enumerate(cards):
        is_alone = index == len(cards) - 1 and index % 2 == 0
        grid.addWidget(card, index // 2, index % 2, 1, 2 if is_alone else 1)
        grid.setColumnStretch(index % 2, 1)
        grid.setRowMinimumHeight(index // 2, card.sizeHint().height())
    return panel
