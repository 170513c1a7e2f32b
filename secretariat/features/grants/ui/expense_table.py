"""Show the budget of a grant's action, and its expenses with their shares as bars."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from PySide6.QtCore import QModelIndex, QRect, QRectF, Qt, Signal
from PySide6.QtGui import QFontMetrics, QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import NOTHING, format_short_date
from secretariat.core.roles import Permission
from secretariat.core.tones import ForegroundColour
from secretariat.features.grants import text as grants_text
from secretariat.features.grants.rows import GrantDetail, GrantExpenseRow, GrantStatementLine
from secretariat.ui import chart_painting, theme
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, label, row
from secretariat.ui.widgets.charts import Legend
from secretariat.ui.widgets.inspector_items import draw_elided_text
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.table_column import ColumnKind, TableColumn
from secretariat.ui.widgets.table_delegate import PADDING, CellPainter
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

_ROW_HEIGHT = 34
_HEADER_HEIGHT = 32
_MAX_VISIBLE_ROWS = 8
_LEAD = 15
_AMOUNT_WIDTH = 116
_OTHER_ACTION_COLORS = ("info_fill", "plum_fill", "warn_fill")
_MAX_NAMED_ACTIONS = 2  # in the legend
_MAX_NAME_LENGTH = 32  # in the legend


class _ExpenseTotalRow(QWidget):
    """Paint the totals below the table, aligned with its columns."""

    def __init__(self, table: RowTableView) -> None:
        super().__init__()
        self._table = table
        self.texts: dict[str, str] = {}
        table.horizontalHeader().sectionResized.connect(self._on_section_resized)

    def _on_section_resized(self) -> None:
        self.update()

    def paintEvent(self, event: QPaintEvent) -> None:
        painter = QPainter(self)
        header = self._table.horizontalHeader()
        cells = CellPainter()
        for index, column in enumerate(self._table.rows_model().columns):
            if column.key not in self.texts or header.isSectionHidden(index):
                continue

            total = TableColumn(
                key=column.key,
                title=column.title,
                text=lambda text: text,
                align=column.alignment,
                kind="muted" if column.key == "planned" else "strong",
            )
            cells.paint_cell(
                painter,
                total,
                self.texts[column.key],
                header.sectionViewportPosition(index),
                1,
                header.sectionSize(index),
                self.height(),
                self._table.left_padding(index),
                is_ticked=False,
            )
        painter.end()


class _AmountsCard(CardPanel):
    """Show a titled table of amounts with its totals. ``edit_requested`` emits the row on Enter or F2."""

    edit_requested = Signal(object)
    _detail: GrantDetail | None = None

    def __init__(self, title: str, hint: str, *buttons: QWidget) -> None:
        super().__init__(margins=(1, 8, 1, 6), spacing=0)
        self.title = label(title, "sub")
        self.hint = label(hint, "small", wrap=True)
        self.hint.setContentsMargins(_LEAD, 4, _LEAD, 8)

        self.model = RowTableModel(self._build_columns(), parent=self)
        self.table = RowTableView(self.model, row_height=_ROW_HEIGHT, lead=_LEAD, name=title)
        self.table.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAsNeeded)
        self.total = _ExpenseTotalRow(self.table)

        self.add(row(self.title, None, *buttons, margins=(_LEAD, 0, 8, 0)), self.hint, self.table, self.total)
        self.table.activated_row.connect(self.edit_requested)
        self.table.edit_requested.connect(self.edit_requested)

    def _build_columns(self) -> list[TableColumn]:
        raise NotImplementedError

    def _format_amount(self, amount: Decimal) -> str:
        return (
            grants_text.format_grant_amount(amount, self._detail.row.currency) if self._detail and amount else NOTHING
        )

    def _build_amount_column(
        self,
        key: str,
        title: Callable[[], str],
        get_amount: Callable[[Any], Decimal],
        *,
        kind: ColumnKind,
        tip: Callable[[Any], str] | None = None,
        tone: Callable[[Any], ForegroundColour] | None = None,
    ) -> TableColumn:
        """Build a column that is wide enough for the longest amount."""
        detail = self._detail
        look = theme.current()
        amounts = [detail.actual_cost, detail.planned, *(cost.paid for cost in detail.costs)] if detail else []
        metrics = QFontMetrics(theme.with_tabular_figures(look.font("bodym")))
        longest = max((metrics.horizontalAdvance(self._format_amount(amount)) for amount in amounts), default=0)

        return TableColumn(
            key=key,
            title=title,
            text=lambda line: self._format_amount(get_amount(line)),
            value=get_amount,
            align="right",
            width=max(_AMOUNT_WIDTH, (longest + 2 * PADDING) * 100 // look.px(100) + 2),
            min_width=104,
            kind=kind,
            tip=tip,
            tone=tone,
        )

    def _show_rows(self, detail: GrantDetail, rows: Sequence[Any], **totals: Decimal) -> None:
        """Show the rows, and below them the totals, which are given by column key."""
        self._detail = detail
        look = theme.current()
        self.model.replace(rows)
        self.table.column_layout.set_columns(self._build_columns())
        self.table.column_layout.fit()
        self.table.setFixedHeight(
            look.px(_HEADER_HEIGHT) + look.px(_ROW_HEIGHT) * min(len(rows), _MAX_VISIBLE_ROWS) + 1
        )

        self.total.setFixedHeight(look.px(_ROW_HEIGHT))
        self.total.texts = {"label": _("Total")} | {key: self._format_amount(total) for key, total in totals.items()}
        self.total.setAccessibleName(", ".join(self.total.texts.values()))
        self.total.update()

        for widget in (self.table, self.total):
            widget.setVisible(bool(rows))
        self.hint.setVisible(not rows)


class ActionBudgetCard(_AmountsCard):
    """Show the budget of a grant's action beside what it spent, by category."""

    def __init__(self, on_copy_last_year: Callable[[], object]) -> None:
        carry_button = button("", "link", icon="copy", on=on_copy_last_year, compact=True, needs=Permission.MONEY)
        edit_button = button(_("Enter the budget"), "link", icon="edit", on=self._request_edit, compact=True)
        super().__init__(
            _("Budget of the action"), _("Type what you plan to spend in each category."), carry_button, edit_button
        )
        self.carry_button = carry_button
        self.edit_button = edit_button

    @needs(Permission.MONEY)
    def _request_edit(self) -> None:
        self.edit_requested.emit(None)

    def _format_variance(self, line: GrantStatementLine) -> str:
        detail = self._detail
        if detail is None or not detail.uses_actual_cost or line not in detail.lines_to_explain:
            return ""
        return grants_text.format_budget_variance(line.planned, line.charged, detail.row.currency)

    def _build_columns(self) -> list[TableColumn]:
        return [
            TableColumn(key="label", title=lambda: _("Category"), kind="strong", stretch=1, min_width=150, width=160),
            self._build_amount_column(
                "planned",
                lambda: _("Forecast"),
                lambda line: line.planned,
                kind="muted",
                tip=self._format_variance,
                tone=lambda line: "warn" if self._format_variance(line) else "",
            ),
            self._build_amount_column("kept", lambda: _("Actual spending"), lambda line: line.charged, kind="strong"),
        ]

    def show_detail(self, detail: GrantDetail, *, is_editable: bool) -> None:
        """Show the budget of a grant."""
        self._show_rows(detail, detail.lines, planned=detail.planned, kept=detail.actual_cost)
        self.edit_button.setVisible(is_editable)
        self.carry_button.setText(_("Copy from {year}", year=str(detail.row.previous_year)))
        self.carry_button.setVisible(is_editable and detail.can_carry)


def build_day_column() -> TableColumn:
    """Build the column of an expense's date, or of its year if it has none."""
    return TableColumn(
        key="on",
        title=lambda: _("Day"),
        text=lambda cost: format_short_date(cost.on) if cost.on else str(cost.year),
        sort=lambda cost: (cost.year, cost.on or date.min),
        width=112,
    )


class GrantExpensesCard(_AmountsCard):
    """Show the expenses charged to a grant's action; a click on a bar emits ``edit_requested`` too."""

    def __init__(self, on_add: Callable[[], object], on_import: Callable[[], object]) -> None:
        add_button = button(_("Choose expenses"), "link", icon="plus", on=on_add, compact=True, needs=Permission.MONEY)
        import_button = button(_("Import…"), "link", icon="upload", on=on_import, compact=True, needs=Permission.MONEY)
        hint = _("Choose the expenses from your existing transactions.")
        super().__init__(_("Expenses of the action"), hint, import_button, add_button)
        self.add_button = add_button
        self.import_button = import_button
        self.legend = Legend()
        self._colors_by_action: dict[int, str] = {}
        self.add(row(self.legend, margins=(_LEAD, 0, 8, 2)))
        self.table.clicked.connect(self._on_clicked)

    def _build_columns(self) -> list[TableColumn]:
        return [
            TableColumn(key="label", title=lambda: _("Expense"), kind="strong", stretch=3, min_width=130, width=140),
            build_day_column(),
            self._build_amount_column("paid", lambda: _("Total paid"), lambda cost: cost.paid, kind="muted"),
            TableColumn(
                key="shares",
                title=lambda: _("Share of the action"),
                text=grants_text.format_shares,
                tip=grants_text.format_shares,
                paint=self._paint_bar,
                stretch=1,
                min_width=110,
                width=130,
                sort=lambda cost: cost.action_share.percent,
            ),
            self._build_amount_column(
                "kept",
                lambda: _("Charged here"),
                lambda cost: cost.action_share.charged,
                kind="strong",
                tone=lambda cost: "bad" if cost.overclaimed else "",
            ),
        ]

    def _paint_bar(self, painter: QPainter, cost: GrantExpenseRow, box: QRect) -> None:
        look = theme.current()
        total_percent = sum(share.percent for share in cost.shares)
        parts = [_build_bar_part(cost.action_share.percent, "accent")]
        for share in cost.shares:
            if share is not cost.action_share:
                color = self._colors_by_action.get(share.action_id, _OTHER_ACTION_COLORS[-1])
                parts.append(_build_bar_part(share.percent, color))
        if total_percent < 100:
            parts.append(_build_bar_part(100 - total_percent, "neutral_fill"))

        label_width = look.px(48)
        bar = QRectF(box.left(), box.center().y() - 4, box.width() - label_width, 10)
        chart_painting.draw_stack_bar(painter, bar, parts, mark=100 if total_percent > 100 else None)
        draw_elided_text(
            painter,
            look.font("small"),
            "bad" if total_percent > 100 else "text",
            grants_text.format_whole_percent(cost.action_share.percent),
            QRect(box.right() - label_width + 10, box.top(), label_width, box.height()),
        )

    def _on_clicked(self, index: QModelIndex) -> None:
        if self.model.columns[index.column()].key == "shares":
            self.edit_requested.emit(self.model.row_at(index.row()))

    def show_detail(self, detail: GrantDetail, *, is_editable: bool) -> None:
        """Show the expenses of a grant."""
        names: dict[int, str] = {}
        for cost in detail.costs:
            names |= {share.action_id: share.action for share in cost.shares if share is not cost.action_share}
        self._colors_by_action = dict(zip(names, _OTHER_ACTION_COLORS[:_MAX_NAMED_ACTIONS], strict=False))

        parts = [_build_bar_part(1, "accent", _("this action"))]
        parts += (_build_bar_part(1, token, _elide(names[id_])) for id_, token in self._colors_by_action.items())
        if len(names) > _MAX_NAMED_ACTIONS:
            parts.append(_build_bar_part(1, _OTHER_ACTION_COLORS[-1], _("other actions")))
        if any(sum(share.percent for share in cost.shares) < 100 for cost in detail.costs):
            parts.append(_build_bar_part(1, "neutral_fill", _("unallocated")))
        self.legend.set_parts(parts)

        self._show_rows(detail, detail.costs, kept=detail.actual_cost)
        self.legend.setVisible(len(parts) > 1)
        self.add_button.setVisible(is_editable)
        self.import_button.setVisible(is_editable)


def _elide(name: str) -> str:
    return name if len(name) <= _MAX_NAME_LENGTH else name[: _MAX_NAME_LENGTH - 1] + "…"


def _build_bar_part(value: int, token: str, text: str = "") -> chart_painting.BarPart:
    return chart_painting.BarPart(value=value, token=token, text=text)
