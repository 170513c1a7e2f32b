"""Show tables of the financial report, with links to the transactions and editable budgets."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from decimal import Decimal
from functools import partial
from itertools import pairwise
from typing import NamedTuple

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QLabel, QPushButton, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.money import get_currency
from secretariat.core.roles import Permission
from secretariat.features.accounts_tab.transaction_routes import ReceivablesRoute
from secretariat.features.ledger.report_tables import (
    ReportCell,
    ReportLine,
    ReportTable,
)
from secretariat.features.ledger.routes import TransactionsRoute
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.permissions import restrict
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    button,
    divider_line,
    label,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.value_edits import MoneyEdit

_AMOUNT_WIDTH = 118
_LINE_HEIGHT = 28  # that of a link, so that lines without one are no tighter


class CellPosition(NamedTuple):
    """Locate a cell among the tables of a card."""

    table: int
    line: int
    column: int


class BudgetEdit(MoneyEdit):
    """Edit one budget, and call ``save`` when the user leaves it changed."""

    def __init__(self, context: UiContext, save: Callable[[Decimal | None], object]) -> None:
        super().__init__()
        self._context = context
        self._save = save
        self._saved = self.value()
        self.setAlignment(Qt.AlignmentFlag.AlignRight)
        self.setFixedWidth(theme.current().px(_AMOUNT_WIDTH))
        self.editingFinished.connect(self.commit)
        self.returnPressed.connect(self._go_down)

    def show_saved(self, amount: Decimal | None, currency: str) -> None:
        """Show the stored amount, unless the user has typed another."""
        if self.value() == self._saved and not self._has_invalid_text():
            self.set_currency(get_currency(currency))
            self.set_value(amount)
        self._saved = amount

    def _has_invalid_text(self) -> bool:
        return self.value() is None and bool(self.text().strip())

    def commit(self) -> None:
        try:
            amount = self.checked_value()
        except UserError as error:
            self._show_refusal(error)
            return

        set_prop(self, state="")
        if amount != self._saved:
            former = self._saved
            self._saved = amount

            def on_refused(error: UserError) -> None:
                self._saved = former
                self._show_refusal(error)

            act(self._context, lambda _progress: self._save(amount), on_refused=on_refused, owner=self)

    def _go_down(self) -> None:
        if not self._has_invalid_text():
            self.focusNextChild()

    def _show_refusal(self, error: UserError) -> None:
        set_prop(self, state="error")
        self._context.notify(str(error), kind="refused")


class ReportTablesCard(CardPanel):
    """Show tables of the report in one grid. Its widgets are kept while the lines stay, so typing is not disturbed."""

    def __init__(self, context: UiContext) -> None:
        super().__init__(spacing=4)
        self._context = context
        self._tables = list[ReportTable]()
        self._shape = list[object]()
        self._body = QWidget()
        self.add(self._body)
        self.cells: dict[CellPosition, QPushButton | QLabel | BudgetEdit] = {}
        self._labels: dict[tuple[int, int], QLabel] = {}
        self.note: QLabel  # built with the grid

    def show_tables(self, tables: Sequence[ReportTable], currency: str, note: str = "") -> None:
        """Show the tables, with ``note`` under the first one."""
        self._tables = list(tables)
        shape: list[object] = [
            (table.title, table.headers, [_describe_shape(line) for line in table.lines]) for table in tables
        ]
        if shape != self._shape:
            self._shape = shape
            self._build_grid()

        self.note.setText(note)
        self.note.setVisible(bool(note))
        for (table_index, line_index), name in self._labels.items():
            name.setText(tables[table_index].lines[line_index].label)
        for position, widget in self.cells.items():
            cell = self._get_cell(position)
            text = cell.format(currency)
            if isinstance(widget, BudgetEdit):
                widget.show_saved(cell.amount, currency)
                widget.setAccessibleName(self._format_name(position))
            else:
                widget.setText(text)
                widget.setAccessibleName(f"{self._format_name(position)} {text}")
                widget.setVisible(bool(text))

    def _build_grid(self) -> None:
        self.cells = {}
        self._labels = {}
        grid = QGridLayout()
        grid.setContentsMargins(0, 0, 0, 0)
        grid.setHorizontalSpacing(8)
        grid.setVerticalSpacing(2)
        grid.setColumnStretch(0, 1)

        width = max(len(table.headers) for table in self._tables)
        for table_index, table in enumerate(self._tables):
            if table_index:
                grid.setRowMinimumHeight(grid.rowCount(), 12)
            self._add_table(grid, table_index, table, width)
            if not table_index:
                self.note = label("", "small", wrap=True)
                grid.addWidget(self.note, grid.rowCount(), 0, 1, width + 1)
        self._replace_body(wrap_layout(grid))

        # Tab and Enter go down a column, as one types a budget.
        positions = sorted(self.cells, key=lambda position: (position.column, position.table, position.line))
        focusable = [self.cells[position] for position in positions if not isinstance(self.cells[position], QLabel)]
        for first, second in pairwise(focusable):
            QWidget.setTabOrder(first, second)

    def _add_table(self, grid: QGridLayout, table_index: int, table: ReportTable, width: int) -> None:
        """Append a table to a grid that has ``width`` columns of amounts; a narrower table takes the last ones."""
        right = Qt.AlignmentFlag.AlignRight
        first_column = 1 + width - len(table.headers)
        if table.title:
            grid_row = grid.rowCount()
            grid.addWidget(label(table.title, "sub"), grid_row, 0, 1, first_column)
            for index, header in enumerate(table.headers, start=first_column):
                grid.addWidget(_pad(label(header, "small")), grid_row, index, right)
                grid.setColumnMinimumWidth(index, theme.current().px(_AMOUNT_WIDTH - 14))

        for line_index, line in enumerate(table.lines):
            if line.is_total:
                grid.addWidget(divider_line(), grid.rowCount(), 0, 1, width + 1)

            grid_row = grid.rowCount()
            grid.setRowMinimumHeight(grid_row, theme.current().px(_LINE_HEIGHT))
            name = ElidedLabel("", "strong" if line.is_total else "")
            self._labels[table_index, line_index] = name
            grid.addWidget(name, grid_row, 0, 1, first_column)
            for index, cell in enumerate(line.cells):
                position = CellPosition(table_index, line_index, index)
                self.cells[position] = self._build_cell(position, cell, is_total=line.is_total)
                grid.addWidget(self.cells[position], grid_row, first_column + index, right)

    def _replace_body(self, body: QWidget) -> None:
        former = self._body
        self._body = body
        self.content.removeWidget(former)
        former.hide()
        former.deleteLater()
        self.content.insertWidget(0, body)
        body.show()

    def _build_cell(
        self, position: CellPosition, cell: ReportCell, *, is_total: bool
    ) -> QPushButton | QLabel | BudgetEdit:
        if cell.budget_key is not None:
            edit = BudgetEdit(self._context, partial(self._context.opened.ledger.set_budget, *cell.budget_key))
            restrict(Permission.MONEY, edit)
            return edit
        if cell.filter is None:
            return _pad(label("", "strong" if is_total else ""))
        link = button("", "link", on=partial(self._open, position), compact=True, tip=_("See the transactions"))
        link.setProperty("total", is_total)
        return link

    def _get_line(self, position: CellPosition) -> ReportLine:
        return self._tables[position.table].lines[position.line]

    def _get_cell(self, position: CellPosition) -> ReportCell:
        return self._get_line(position).cells[position.column]

    def _format_name(self, position: CellPosition) -> str:
        header = self._tables[position.table].headers[position.column]
        return f"{self._get_line(position).label} · {header}"

    def _open(self, position: CellPosition) -> None:
        chosen = self._get_cell(position).filter
        if isinstance(chosen, ReceivableFilter):
            self._context.go_to(ReceivablesRoute(chosen, self._format_name(position)))
        elif chosen is not None:
            self._context.go_to(TransactionsRoute(chosen, self._get_line(position).label))


def _describe_shape(line: ReportLine) -> object:
    """Return what decides the widgets of a line."""
    return line.is_total, [(cell.budget_key, cell.filter is None) for cell in line.cells]


def _pad(text: QLabel) -> QLabel:
    """Align a label's right edge with the text of the links in its column."""
    text.setContentsMargins(0, 0, 4, 0)
    return text
