"""« Ce que l'action a coûté »: each expense with its shares as a bar; the total stays while the lines scroll."""

from __future__ import annotations

from collections.abc import Callable
from decimal import Decimal

from PySide6.QtCore import QModelIndex, QRect, QRectF, Qt, Signal
from PySide6.QtGui import QFontMetrics, QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from secretariat.base.formats import NOTHING
from secretariat.base.i18n import _
from secretariat.subsidies import phrases
from secretariat.subsidies.rows import CostRow, SubsidySheet
from secretariat.ui import draw, theme
from secretariat.ui.widgets.basics import button, label, row
from secretariat.ui.widgets.charts import Legend
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.lines import write_line
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.rows_lines import PADDING, CellPainter
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

_ROW, _HEAD, _MOST_ROWS, _LEAD, _AMOUNT = 34, 32, 8, 15, 116
_OTHERS = ("info_fill", "plum_fill", "warn_fill")
_NAMED, _LONGEST_NAME = 2, 32  # in the legend


class _Total(QWidget):
    """Stands below the columns of the table."""

    def __init__(self, table: RowsView) -> None:
        super().__init__()
        self._table = table
        self.texts: dict[str, str] = {}
        table.horizontalHeader().sectionResized.connect(self._follow)

    def _follow(self) -> None:
        self.update()

    def paintEvent(self, event: QPaintEvent) -> None:
        painter, header, cells = QPainter(self), self._table.horizontalHeader(), CellPainter()
        for at, column in enumerate(self._table.rows_model().columns):
            if column.key in self.texts and not header.isSectionHidden(at):
                total = Column(
                    key=column.key,
                    title=column.title,
                    text=lambda text: text,
                    align=column.alignment,
                    kind="muted" if column.key == "planned" else "strong",
                )
                cells.cell(
                    painter,
                    total,
                    self.texts[column.key],
                    header.sectionViewportPosition(at),
                    1,
                    header.sectionSize(at),
                    self.height(),
                    self._table.lead(at),
                    is_ticked=False,
                )
        painter.end()


class CostsCard(Card):
    """``edit_asked`` gives the line of Entrée, F2 or a click on its bar."""

    edit_asked = Signal(object)

    def __init__(self, add: Callable[[], object], carry: Callable[[], object], bring: Callable[[], object]) -> None:
        super().__init__(margins=(1, 8, 1, 6), spacing=0)
        self._sheet: SubsidySheet | None = None
        self._tokens: dict[int, str] = {}
        self.title, self.legend = label("", "sub"), Legend()
        self.add_button = button(_("Expense"), "link", icon="plus", on=add, compact=True, tip=_("Add an expense"))
        self.import_button = button(_("Import…"), "link", icon="upload", on=bring, compact=True)
        self.carry_button = button("", "link", icon="copy", on=carry, compact=True)
        self.hint = label(_("Each expense is typed once, then shared between the actions."), "small", wrap=True)
        self.hint.setContentsMargins(_LEAD, 4, _LEAD, 8)
        self.model = RowsModel(self._columns(), parent=self)
        self.table = RowsView(self.model, row_height=_ROW, lead=_LEAD, name=_("Expenses of the action"))
        self.table.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAsNeeded)
        self.total = _Total(self.table)
        self.add(
            row(self.title, None, self.carry_button, self.import_button, self.add_button, margins=(_LEAD, 0, 8, 0)),
            self.hint,
            self.table,
            self.total,
            row(self.legend, margins=(_LEAD, 0, 8, 2)),
        )
        self.table.activated_row.connect(self.edit_asked)
        self.table.edit_asked.connect(self.edit_asked)
        self.table.clicked.connect(self._click)

    def _sum(self, amount: Decimal) -> str:
        return phrases.sum_text(amount, self._sheet.row.currency) if self._sheet and amount else NOTHING

    def _name(self, cost: CostRow) -> str:
        is_long = self._sheet is not None and self._sheet.row.year_from != self._sheet.row.year_to
        return f"{cost.year} · {cost.label}" if is_long else cost.label

    def _gap(self, cost: CostRow) -> str:
        sheet = self._sheet
        is_gap = sheet is not None and sheet.is_spent and cost in sheet.gaps
        return phrases.gap_text(cost.own.planned, cost.own.kept, sheet.row.currency) if sheet and is_gap else ""

    def _amount_width(self) -> int:
        """Room for the longest amount, which is mostly a total; at 100 %, as columns are told."""
        sheet, look = self._sheet, theme.current()
        amounts = [sheet.kept, sheet.planned] if sheet else []
        for each in sheet.costs if sheet else ():
            amounts += (each.paid, each.own.kept, each.own.planned)
        metrics = QFontMetrics(theme.with_equal_figures(look.font("bodym")))
        longest = max((metrics.horizontalAdvance(self._sum(each)) for each in amounts), default=0)
        return max(_AMOUNT, (longest + 2 * PADDING) * 100 // look.px(100) + 2)

    def _columns(self) -> list[Column]:
        def amount(key: str, title: Callable[[], str], of: Callable[[CostRow], Decimal], **more: object) -> Column:
            return Column(
                key=key,
                title=title,
                text=lambda each: self._sum(of(each)),
                value=of,
                align="right",
                width=self._amount_width(),
                min_width=104,
                **more,  # type: ignore[arg-type]
            )

        return [
            Column(
                key="label",
                title=lambda: _("Expense"),
                text=self._name,
                kind="strong",
                stretch=2,
                min_width=150,
                width=160,
            ),
            amount("paid", lambda: _("Paid in all"), lambda each: each.paid, kind="muted"),
            Column(
                key="shares",
                title=lambda: _("Shared between the actions"),
                text=_shares,
                tip=_shares,
                paint=self._paint_bar,
                stretch=3,
                min_width=110,
                width=180,
                sort=lambda each: each.own.percent,
            ),
            amount(
                "kept",
                lambda: _("Kept here"),
                lambda each: each.own.kept,
                kind="strong",
                tone=lambda each: "bad" if each.twice else "",
            ),
            amount(
                "planned",
                lambda: _("Forecast"),
                lambda each: each.own.planned,
                kind="muted",
                tip=self._gap,
                tone=lambda each: "warn" if self._gap(each) else "",
            ),
        ]

    def _paint_bar(self, painter: QPainter, cost: CostRow, box: QRect) -> None:
        look, whole = theme.current(), sum(each.percent for each in cost.shares)
        others = (each for each in cost.shares if each is not cost.own)
        parts = [
            _part(cost.own.percent, "accent"),
            *(_part(each.percent, self._tokens.get(each.action_id, _OTHERS[-1])) for each in others),
        ]
        parts += [_part(100 - whole, "neutral_fill")] * (whole < 100)
        wide = look.px(48)
        bar = QRectF(box.left(), box.center().y() - 4, box.width() - wide, 10)
        draw.draw_stack_bar(painter, bar, parts, mark=100 if whole > 100 else None)
        write_line(
            painter,
            look.font("small"),
            "bad" if whole > 100 else "text",
            phrases.percent_text(cost.own.percent),
            QRect(box.right() - wide + 10, box.top(), wide, box.height()),
        )

    def _click(self, index: QModelIndex) -> None:
        if self.model.columns[index.column()].key == "shares":
            self.edit_asked.emit(self.model.row_at(index.row()))

    def show_sheet(self, sheet: SubsidySheet, *, can_write: bool) -> None:
        """Show the costs of another subsidy, or as they are now."""
        self._sheet, look = sheet, theme.current()
        names = {
            share.action_id: share.action for cost in sheet.costs for share in cost.shares if share is not cost.own
        }
        self._tokens = dict(zip(names, _OTHERS[:_NAMED], strict=False))
        parts = [_part(1, "accent", _("this action"))]
        parts += (_part(1, token, _short(names[id_])) for id_, token in self._tokens.items())
        parts += [_part(1, _OTHERS[-1], _("other actions"))] * (len(names) > _NAMED)
        if any(sum(share.percent for share in cost.shares) < 100 for cost in sheet.costs):
            parts.append(_part(1, "neutral_fill", _("no action")))
        self.legend.set_parts(parts)
        self.title.setText(_("What the action cost") if sheet.is_spent else _("What the action will cost"))
        self.model.replace(sheet.costs)
        self.table.layout_of_columns.follow(self._columns())
        self.table.layout_of_columns.fit()
        self.table.setFixedHeight(look.px(_HEAD) + look.px(_ROW) * min(len(sheet.costs), _MOST_ROWS) + 1)
        self.total.setFixedHeight(look.px(_ROW))
        self.total.texts = {"label": _("Total"), "kept": self._sum(sheet.kept), "planned": self._sum(sheet.planned)}
        self.total.setAccessibleName(", ".join(self.total.texts.values()))
        self.total.update()
        for each in (self.table, self.total):
            each.setVisible(bool(sheet.costs))
        self.legend.setVisible(len(parts) > 1)
        self.hint.setVisible(not sheet.costs)
        self.add_button.setVisible(can_write)
        self.import_button.setVisible(can_write)
        self.carry_button.setText(_("Take over {year}", year=str(sheet.row.year_from - 1)))
        self.carry_button.setVisible(can_write and sheet.can_carry)


def _shares(cost: CostRow) -> str:
    return ", ".join(f"{each.action} {phrases.percent_text(each.percent)}" for each in cost.shares)


def _short(name: str) -> str:
    return name if len(name) <= _LONGEST_NAME else name[: _LONGEST_NAME - 1] + "…"


def _part(value: int, token: str, text: str = "") -> draw.BarPart:
    return draw.BarPart(value=value, token=token, text=text)
