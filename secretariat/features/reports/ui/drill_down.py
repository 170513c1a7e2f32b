"""Show a figure's definition and the rows it was computed from (« Derrière ce chiffre »)."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from PySide6.QtCore import Signal
from PySide6.QtGui import QFontMetrics
from PySide6.QtWidgets import QStackedWidget

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import NOTHING, format_short_day_month, join_details, join_texts
from secretariat.core.routes import AllTasksRoute, EventRoute, MemberRoute, Route
from secretariat.features.dues.routes import MemberDuesRoute
from secretariat.features.mail.routes import MailingRoute
from secretariat.features.meetings.routes import MeetingRoute
from secretariat.features.reports import text as reports_text
from secretariat.features.reports.hookspecs import REPORT_FIGURES
from secretariat.features.reports.indicators import get_indicator_key
from secretariat.features.reports.rows import AnnualReport, IndicatorFigure, ReportDetail
from secretariat.features.reports.rules import (
    FigureSourceLine,
    FigureUnit,
    ReportCard,
    SourceLineKind,
    compute_percent_change,
)
from secretariat.features.reports.ui.figure_cards import ALL_FIGURES_PREFIX
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.list_export import build_exportable_list, export_list_to_file
from secretariat.ui.widgets.basic_controls import button, column, divider_line, icon_button, label, row
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import EmptyState, Panel, make_centred_panel
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

CHANGED = "changed"
"""Key of the list of figures that changed since the report was frozen."""
_WIDTH = 364
_CELL_PADDING = 24
_LINK_TARGETS: dict[str, tuple[str, Callable[[int], Route]]] = {
    SourceLineKind.MEMBER: (N_("Open the record"), MemberRoute),
    SourceLineKind.EVENT: (N_("See in Events"), EventRoute),
    SourceLineKind.MEETING: (N_("See the meeting"), MeetingRoute),
    SourceLineKind.DUES: (N_("See in Dues"), MemberDuesRoute),
    SourceLineKind.MAILING: (N_("See the mailing"), MailingRoute),
    SourceLineKind.ACTION: (N_("See the tasks"), lambda _id: AllTasksRoute()),
}
_AMOUNTS = {FigureUnit.MONEY: (N_("Sum"), 104), FigureUnit.MINUTES: (N_("Duration"), 84)}
_COUNTS = {
    **dict.fromkeys(("jobs", "job", "size"), (N_("Headcount"), 84)),
    **dict.fromkeys(("participations", "events", "kind", "month", "firm", "presence"), (N_("People who attended"), 84)),
    **dict.fromkeys(("came", "area", "comers", "people", "organisations"), (N_("Participations"), 116)),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class DrillDownRow:
    """Hold a row of the panel, which links to a record or to the figure ``key``."""

    id: object
    label: str
    on: date | None = None
    amount: str = ""
    value: int | Decimal | None = None
    other: str = ""
    other_value: int | Decimal | None = None
    lead: str | None = None
    lead_id: int | None = None
    key: str = ""


@dataclass(frozen=True, slots=True)
class _ColumnLayout:
    """Describe a list's columns: an optional date, and the (title, width) of each number."""

    has_days: bool = False
    amount: tuple[str, int] | None = None
    other: tuple[str, int] | None = None

    def build_columns(self) -> list[TableColumn]:
        columns = [TableColumn(key="label", title=lambda: _("Name"), width=90, stretch=1, tip=lambda item: item.label)]
        if self.has_days:
            columns.insert(
                0,
                TableColumn(
                    key="on",
                    title=lambda: _("Day"),
                    kind="muted",
                    width=80,
                    value=lambda item: item.on,
                    text=lambda item: format_short_day_month(item.on) if item.on else "",
                ),
            )
        if (amount := self.amount) is not None:
            columns.append(
                TableColumn(
                    key="amount", title=lambda: amount[0], kind="number", width=amount[1], value=lambda item: item.value
                )
            )
        if (other := self.other) is not None:
            columns.append(
                TableColumn(
                    key="other",
                    title=lambda: other[0],
                    kind="number",
                    width=other[1],
                    value=lambda item: item.other_value,
                )
            )
        return columns


class DrillDownPanel(Panel):
    """List the rows of a figure; ``key_requested`` carries the key of an activated figure row."""

    closed = Signal()
    key_requested = Signal(str)

    def __init__(self, context: UiContext) -> None:
        super().__init__("surface", margins=(0,), spacing=0)
        self._context = context
        self._links = dict(_LINK_TARGETS)
        for contribution in REPORT_FIGURES.enabled(context.features):
            self._links |= contribution.links
        self._tables: dict[_ColumnLayout, RowTableView] = {}
        self.table: RowTableView | None = None
        self.setFixedWidth(_WIDTH)
        self._overline = label("", "small")
        self.title = ElidedLabel("", "title")
        self.subtitle = label("", wrap=True)
        self.definition = label("", "small", wrap=True)
        self.today = label("", "medium", tone="warn", wrap=True)
        close = icon_button("x", _("Close the panel"), on=self.closed.emit, key="Esc")
        self._stack = QStackedWidget()
        self.empty = EmptyState("list", "", has_help=False)
        self._stack.addWidget(make_centred_panel(self.empty))
        self.open_button = button(
            "", icon="right", on=lambda: self._open_row(self.table.select_action_row() if self.table else None)
        )
        self.export = button(_("Export"), icon="download", on=self._export)
        self._text_layout = column(
            self.title, self.subtitle, self.today, self.definition, spacing=3, margins=(16, 0, 16, 8)
        )
        self.add(
            row(self._overline, None, close, margins=(16, 4, 8, 0)),
            self._text_layout,
            divider_line(),
            (self._stack, 1),
            divider_line(),
            row(self.open_button, self.export, None, margins=(16, 8, 16, 8)),
        )

    def show_key(self, detail: ReportDetail, key: str) -> bool:
        """Show the rows for a figure, card or ``CHANGED`` key; return False if the report has none."""
        report = detail.report
        self.empty.set_texts(_("No data for this figure"), "")
        if key == CHANGED:
            self._show_changed(detail)
            return bool(detail.changed)
        if key.startswith(ALL_FIGURES_PREFIX):
            card = ReportCard(key.removeprefix(ALL_FIGURES_PREFIX))
            if report.get_card_figures(card):
                self._show_all(report, card)
            return bool(report.get_card_figures(card))
        today = detail.today.get(key)
        figure = report.get(key) or (today and replace(today, value=0, before=None))
        if figure is not None:
            self._show_figure(detail, figure, today or replace(figure, value=0))
        return figure is not None

    def _show_figure(self, detail: ReportDetail, figure: IndicatorFigure, today: IndicatorFigure) -> None:
        report = detail.report
        unit = figure.indicator.line_unit
        value = reports_text.format_figure_value(report, figure)
        lines = detail.lines.get(figure.key, ())
        about = (
            figure.name,
            reports_text.format_figure_basis(report, figure),
            reports_text.format_compared_value_with_year(report, figure),
        )
        recounted = reports_text.format_figure_value(report, today) if detail.today.get(figure.key) else NOTHING
        recount_notice = _("The current figure is {figure}. The list shows the current data.", figure=recounted)
        indicator_label = reports_text.format_figure_label(report, replace(figure, name=""))
        self._set_header(
            _("Details of this figure"),
            _("{name}: {figures}", name=indicator_label, figures=value),
            join_details(*about),
            reports_text.format_figure_definition(report, figure),
            recount_notice if figure.key in detail.changed else "",
        )
        title, width = _AMOUNTS.get(unit) or _COUNTS.get(figure.key.partition(":")[0], (N_("How many"), 84))
        whole_width = width if unit is FigureUnit.MONEY else 56
        shape = _ColumnLayout(
            any(item.on for item in lines),
            (_(title), width) if any(item.amount is not None for item in lines) else None,
            (_("Out of"), whole_width) if any(item.whole for item in lines) else None,
        )
        name = join_texts(reports_text.format_figure_label(report, figure), report.label)
        if get_indicator_key(figure.key) not in detail.counted_keys:
            self.empty.set_texts(_("The details are no longer available"), "")
        self._show_rows(
            shape, name, [_build_row(index, item, unit, report.currency) for index, item in enumerate(lines)]
        )

    def _show_all(self, report: AnnualReport, card: ReportCard) -> None:
        figures = report.get_card_figures(card)
        title = reports_text.format_card_title(report, card)
        definition = reports_text.format_figure_definition(report, figures[0])
        self._set_header(_("Full list"), title, "", definition)
        is_compared = any(item.before is not None for item in figures)
        rows = [
            DrillDownRow(
                id=item.key,
                key=item.key,
                label=item.name,
                amount=reports_text.format_figure_value(report, item),
                value=reports_text.convert_figure_value(item.value, None, item.unit, report.currency),
                other=reports_text.format_figure_change(item),
                other_value=compute_percent_change(item.value, item.before),
            )
            for item in figures
        ]
        shape = _ColumnLayout(False, (report.label, 72), (_("Change (%)"), 92) if is_compared else None)
        self._show_rows(shape, join_texts(title, report.label), rows)

    def _show_changed(self, detail: ReportDetail) -> None:
        report = detail.report
        rows = []
        frozen, current = ({entry.key: entry for entry in source.figures} for source in (report, detail.today))
        for key in detail.changed:
            figure = frozen.get(key) or current[key]
            was, old = _build_text_and_number(report, frozen.get(key))
            now, new = _build_text_and_number(report, current.get(key))
            indicator_label = reports_text.format_figure_label(report, replace(figure, name=""))
            name = f"{figure.name} · {indicator_label.lower()}" if figure.name else indicator_label
            rows.append(DrillDownRow(id=key, key=key, label=name, amount=was, value=old, other=now, other_value=new))
        self._set_header(
            _("Changes since the report was frozen"),
            reports_text.format_changed_figure_count(len(rows)),
            _("A frozen report does not change. Choose “Create a new version” to update it."),
        )
        metrics = QFontMetrics(theme.current().font("body"))
        frozen_width, today_width = (
            max([least, *(metrics.horizontalAdvance(text) + _CELL_PADDING for text in texts)])
            for least, texts in ((72, [item.amount for item in rows]), (104, [item.other for item in rows]))
        )
        self._show_rows(
            _ColumnLayout(False, (_("When frozen"), frozen_width), (_("Today"), today_width)),
            self.title.whole_text(),
            rows,
        )

    def _set_header(self, overline: str, title: str, subtitle: str, definition: str = "", today: str = "") -> None:
        self._overline.setText(overline)
        self.title.setText(title)
        for text_label, text in ((self.subtitle, subtitle), (self.definition, definition), (self.today, today)):
            text_label.setText(text)
            text_label.setVisible(bool(text))
            text_label.setMinimumHeight(0)  # otherwise the label is never measured smaller than before
            text_label.setFixedHeight(text_label.heightForWidth(_WIDTH - 32) if text else 0)

    def _show_rows(self, shape: _ColumnLayout, name: str, rows: list[DrillDownRow]) -> None:
        had_focus = self.table is not None and self.table.hasFocus()
        self.open_button.setVisible(any(item.lead or item.key for item in rows))
        self.export.setEnabled(bool(rows))
        if not rows:
            self.table = None
            self._stack.setCurrentIndex(0)
            return
        if shape not in self._tables:
            new_table = self._tables[shape] = RowTableView(RowTableModel(shape.build_columns()), row_height=36)
            new_table.activated_row.connect(self._open_row)
            self._stack.addWidget(new_table)
        table = self.table = self._tables[shape]
        is_other = table.accessibleName() != name
        table.set_title(name)
        table.rows_model().replace(rows)
        if is_other or table.current_row() is None:
            table.selectRow(0)
            table.scrollToTop()
        self._stack.setCurrentWidget(table)
        self.setTabOrder(self.open_button, table)
        self.setTabOrder(table, self.open_button)
        self.setTabOrder(self.open_button, self.export)
        lead = next((item.lead for item in rows if item.lead), None)
        self.open_button.setText(_(self._links[lead][0]) if lead else _("Show the underlying rows"))
        if had_focus:
            table.setFocus()

    def _open_row(self, item: DrillDownRow | None) -> None:
        if item is not None and item.key:
            self.key_requested.emit(item.key)
        elif item is not None and item.lead is not None and item.lead_id is not None:
            self._context.go_to(self._links[item.lead][1](item.lead_id))
        elif item is not None:
            self._context.notify(_("This line has no record to open."), kind="refused")

    def _export(self) -> None:
        if self.table is not None:
            export_list_to_file(self._context, self, build_exportable_list(self.table))


def _build_text_and_number(report: AnnualReport, figure: IndicatorFigure | None) -> tuple[str, int | Decimal | None]:
    if figure is None:
        return NOTHING, None
    text = reports_text.format_figure_value(report, figure)
    return text, reports_text.convert_figure_value(figure.value, figure.whole, figure.unit, report.currency)


def _build_row(rank: int, source_line: FigureSourceLine, unit: FigureUnit, currency: str) -> DrillDownRow:
    (amount, value), (whole, whole_value) = (
        (
            "" if number is None else reports_text.format_figure_amount(number, None, unit, currency),
            reports_text.convert_figure_value(number, None, unit, currency),
        )
        for number in (source_line.amount, source_line.whole)
    )
    return DrillDownRow(
        id=rank,
        label=source_line.label,
        on=source_line.on,
        amount=amount,
        value=value,
        other=whole,
        other_value=whole_value,
        lead=source_line.lead,
        lead_id=source_line.lead_id,
    )
