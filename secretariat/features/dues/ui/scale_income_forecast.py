"""Show the forecast or actual income of a dues scale, and the comparison member by member."""

from __future__ import annotations

import re
from collections.abc import Sequence

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtWidgets import QGridLayout, QLabel, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import NOTHING, format_list, format_money, format_percent, format_short_money
from secretariat.features.dues.rows.scales_and_headcounts import ForecastDetail
from secretariat.features.dues.rules.income_forecast import Forecast, PriceComparison, estimate_collected_amount
from secretariat.features.dues.rules.scale_brackets import format_bracket
from secretariat.features.dues.text import format_signed_money
from secretariat.features.dues.text.income_forecast import (
    build_forecast_table,
    format_amount_change,
    format_change_counts,
    format_forecast_basis,
    format_forecast_comparison,
    format_forecast_exclusions,
    format_members_count,
)
from secretariat.features.finance.rules import ZERO
from secretariat.ui.badge_and_gauge_painting import BarPart
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.list_export import build_exportable_list, export_list_to_file, preview_list_print
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    Pill,
    ThemedIcon,
    button,
    clear_layout,
    column,
    divider_line,
    icon_button,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.charts import Legend, StackBar
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel, SidePanel
from secretariat.ui.widgets.table_column import TableColumn

WIDTH = 376
_MAX_NAMES = 3
_RIGHT = Qt.AlignmentFlag.AlignRight


class ForecastTotalLabel(QWidget):
    """Show the forecast total, its change and the comparison year, stacked or on one line."""

    def __init__(self, *, is_line: bool) -> None:
        super().__init__()
        self.figure, self.change = label(NOTHING, "title" if is_line else "hero"), label("", "strong")
        self.against = ElidedLabel("", "small")
        comparison = row(self.change, (self.against, 1), spacing=6)
        self.setLayout(
            row(self.figure, (comparison, 1), spacing=10) if is_line else column(self.figure, comparison, spacing=2)
        )

    def show_detail(self, detail: ForecastDetail | None) -> None:
        """Show the total of a forecast; None asks the user to correct the brackets."""
        figure, change, against, tone = NOTHING, "", _("Correct the brackets first."), ""
        if detail is not None and detail.served:
            year = detail.served[0]
            figure, against = format_money(year.called, detail.currency), _("requested for {year}", year=year.label)
        elif detail is not None:
            total = detail.forecast.total
            figure, against = format_money(total.after, detail.currency), format_members_count(total.count)
            if detail.forecast.former is not None:
                change, against = (
                    format_amount_change(total.change, detail.currency),
                    format_forecast_comparison(detail.forecast),
                )
                tone = "ok" if total.change > 0 else "bad" if total.change else ""
        self.figure.setText(figure)
        self.change.setText(change)
        self.change.setVisible(bool(change))
        set_prop(self.change, tone=tone)
        self.against.setText(against)
        self.setEnabled(True)


class AmountsGrid(QWidget):
    """Show labels on the left and amounts on the right, with a header row and an optional total row."""

    def __init__(self) -> None:
        super().__init__()
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setHorizontalSpacing(14)
        self._grid.setVerticalSpacing(5)
        self._grid.setColumnStretch(0, 1)

    def show_lines(self, lines: Sequence[Sequence[str]], *, has_total: bool) -> None:
        """Fill the grid with a header row, rows of a name and amounts, and an optional total row."""
        clear_layout(self._grid)
        for row_index, (name, *amounts) in enumerate(lines):
            is_total = has_total and row_index == len(lines) - 1
            if is_total:
                self._add_cell(divider_line(), row_index, 0, len(amounts) + 1)
            self._add_cell(
                ElidedLabel(name, "strong" if is_total or not row_index else ""),
                row_index + is_total,
                0,
                1 if amounts else -1,
            )
            for column_index, text in enumerate(amounts, 1):
                role = "muted" if not row_index or column_index < len(amounts) else "strong" if is_total else "medium"
                cell = label(text, role)
                cell.setAlignment(_RIGHT)
                self._add_cell(cell, row_index + is_total, column_index)

    def _add_cell(self, widget: QWidget, row_index: int, column_index: int, span: int = 1) -> None:
        self._grid.addWidget(widget, row_index, column_index, 1, span)
        widget.show()


class ForecastPanel(SidePanel):
    """Show the income forecast of a scale.

    Emits ``list_requested`` for the comparison by member, and ``headcounts_requested`` for missing headcounts.
    """

    list_requested = Signal()
    headcounts_requested = Signal()

    def __init__(self) -> None:
        super().__init__(WIDTH)
        self.title, self.pill = label("", "sub"), Pill(small=True)
        self.close_button = icon_button("x", _("Close the panel"), on=self.closed.emit, key="Esc")
        self.set_head(4, self.title, None, self.pill, self.close_button, can_close=False)
        self.head.setContentsMargins(12, 12, 12, 0)
        self.total, self.left_out = ForecastTotalLabel(is_line=False), label("", "small", tone="warn", wrap=True)
        self.figures, self.bracket_changes, self.basis = AmountsGrid(), AmountsGrid(), label("", "small", wrap=True)
        self.see = button(pgettext("task", "See"), "link", on=self.list_requested.emit, compact=True)
        self._changes_title, self.bar, self.legend = label("", "strong"), StackBar(thickness=8), Legend()
        self.estimate_label, self._estimate_basis = label("", "strong"), label("", "small")
        self.missing_headcounts_label = label("", "strong", wrap=True)
        self.request_button = button(pgettext("headcounts", "Ask"), on=self.headcounts_requested.emit, compact=True)
        note = label(_("Their previous headcounts are used"), "small", wrap=True)
        self._add_part(column(self.total, self.left_out), is_first=True)
        self._parts = (
            self._add_part(column(self.figures, self.basis)),
            self._add_part(column(row(self._changes_title, None, self.see), self.bar, self.legend)),
            self._add_part(column(self.bracket_changes)),
            self._add_part(_build_note("info", self.estimate_label, self._estimate_basis)),
            self._add_part(row((_build_note("people", self.missing_headcounts_label, note), 1), self.request_button)),
        )
        self.body.add(None)
        self.show_detail(None)

    def _add_part(self, content: object, *, is_first: bool = False) -> QWidget:
        inner = Panel("surface", margins=(16, 8 if is_first else 10, 16, 10))
        inner.add(content)  # type: ignore[arg-type]
        section = wrap_layout(column(*([] if is_first else [divider_line()]), inner, spacing=0))
        self.body.add(section)
        return section

    def show_detail(self, detail: ForecastDetail | None) -> None:
        """Show a scale's forecast, or its actual results if it was used; None hides the figures."""
        is_used = detail is not None and bool(detail.served)
        self.title.setText(_("Actual income") if is_used else _("Expected income"))
        self.pill.set_state("" if is_used else _("As you type"), "accent")
        self.total.show_detail(detail)
        self.left_out.setText("\n".join(format_forecast_exclusions(detail.forecast)) if detail and not is_used else "")
        self.left_out.setVisible(bool(self.left_out.text()))
        self.basis.setText(format_forecast_basis(detail) if detail and not is_used else "")
        self.basis.setVisible(bool(self.basis.text()))
        visible = [False] * len(self._parts)
        if detail is not None and is_used:
            years = [
                (year.label, format_money(year.called, detail.currency), format_money(year.received, detail.currency))
                for year in detail.served
            ]
            titles = (_("By year"), pgettext("dues", "Requested"), pgettext("dues", "Received"))
            self.figures.show_lines([titles, *years], has_total=False)
            visible[0] = True
        elif detail is not None:
            forecast = detail.forecast
            self.figures.show_lines(build_forecast_table(forecast, detail.currency), has_total=True)
            self.missing_headcounts_label.setText(
                ngettext(
                    "{count} headcount was not confirmed",
                    "{count} headcounts were not confirmed",
                    detail.silent_count,
                )
            )
            visible = [
                bool(forecast.rows),
                self._show_change_counts(forecast),
                self._show_bracket_changes(forecast, detail.currency),
                self._show_estimate(detail),
                bool(detail.silent_count),
            ]
        for part, is_shown in zip(self._parts, visible, strict=True):
            part.setVisible(is_shown)

    def _show_change_counts(self, forecast: Forecast) -> bool:
        self._changes_title.setText(_("Increases and decreases") if forecast.former else _("Amounts by member"))
        tokens = ("info_fill", "neutral_fill", "ok_fill")
        parts = [
            BarPart(value=count, token=token, text=text)
            for count, token, text in zip(forecast.change_counts, tokens, format_change_counts(forecast), strict=True)
        ]
        self.bar.set_parts([part for part in parts if part.value], sentence=", ".join(format_change_counts(forecast)))
        self.legend.set_parts(parts)
        for widget in (self.bar, self.legend):
            widget.setVisible(forecast.former is not None)
        return bool(forecast.rows)

    def _show_bracket_changes(self, forecast: Forecast, currency: str) -> bool:
        """Name the members most affected by a bracket change; return whether there are any."""
        movers = sorted((item for item in forecast.rows if item.changes_bracket), key=lambda item: -abs(item.change))
        brackets = {item.price.line.bracket for item in movers}
        if len(brackets) == 1 and (bracket := format_bracket(brackets.pop())):
            title = ngettext(
                "{count} goes to the bracket {bracket}",
                "{count} go to the bracket {bracket}",
                len(movers),
                bracket=bracket,
            )
        else:
            title = ngettext("{count} changes bracket", "{count} change bracket", len(movers))
        top_rows = [
            (item.name, format_money(item.before, currency), format_money(item.price.amount, currency))
            for item in movers[:_MAX_NAMES]
        ]
        self.bracket_changes.show_lines([(title,), *top_rows], has_total=False)
        return bool(movers)

    def _show_estimate(self, detail: ForecastDetail) -> bool:
        if not (detail.past and detail.forecast.total.after):
            return False
        amount = format_money(
            estimate_collected_amount(detail.forecast.total.after, detail.collection_rates), detail.currency
        )
        self.estimate_label.setText(_("Estimated receipts: about {amount}", amount=_strip_zero_cents(amount)))
        share = format_percent(round(sum(detail.collection_rates, ZERO) / len(detail.collection_rates), 2))
        self._estimate_basis.setText(
            _("{share}, as in {years}", share=share, years=format_list([e.label for e in detail.past]))
        )
        return True


def _strip_zero_cents(text: str) -> str:
    return re.sub(r"[.,]00(?!\d)", "", text)


def _build_note(icon: str, title: QLabel, detail: QLabel) -> QWidget:
    return wrap_layout(row((ThemedIcon(icon), Qt.AlignmentFlag.AlignTop), (column(title, detail, spacing=2), 1)))


class ScaleComparisonDialog(ModalDialog):
    """List each member's dues under the previous and the new scale."""

    def __init__(self, parent: QWidget, context: UiContext, detail: ForecastDetail) -> None:
        forecast, self._currency = detail.forecast, detail.currency
        title = _("Projected dues for {year}", year=forecast.tariff.label)
        super().__init__(
            parent,
            title,
            _("Calculated for a full year with the current members and headcounts."),
            size=QSize(1060, 660),
        )
        chips = (
            ("more", _("Pay more"), lambda item: item.change > 0),
            ("same", _("Pay the same"), lambda item: not item.change),
            ("less", _("Pay less"), lambda item: item.change < 0),
            ("moved", _("Change bracket"), lambda item: item.changes_bracket),
        )
        self.list = FilteredListCard(
            self._build_columns(forecast),
            (("all", pgettext("debts", "All"), bool), *(chips if forecast.former else ())),
            hint=_("Member"),
            name=title,
            nothing=_("Nobody matches this filter"),
        )
        self._is_compared = forecast.former is not None
        self.list.table.notes = lambda rows: self.list.build_print_notes(*self._format_totals(rows))
        self.list.shown_changed.connect(
            lambda: self.list.footer.set_texts(*self._format_totals(self.list.model.shown_rows()))
        )
        self.list.select_filter("all")
        self.list.set_rows(forecast.rows)
        self.list.hide_unused_filters(("more", "less", "moved") if forecast.former else ())
        self.body.addWidget(self.list, 1)
        self.add_button(
            _("Export"),
            icon="download",
            on=lambda: export_list_to_file(context, self, build_exportable_list(self.list.table)),
        )
        self.add_button(
            _("Print…"),
            icon="printer",
            on=lambda: preview_list_print(context, self, build_exportable_list(self.list.table)),
        )
        self.add_button(_("Close"), "primary", on=self.reject)
        self.list.search.setFocus()

    def _format_totals(self, rows: Sequence[PriceComparison]) -> tuple[str, ...]:
        after, change = (sum(amounts, ZERO) for amounts in ([e.price.amount for e in rows], [e.change for e in rows]))
        texts = (format_members_count(len(rows)), format_money(after, self._currency))
        return (*texts, format_amount_change(change, self._currency)) if self._is_compared else texts

    def _build_columns(self, forecast: Forecast) -> tuple[TableColumn, ...]:
        code, former = self._currency, forecast.former
        before = TableColumn(
            key="before",
            title=lambda: former.label if former else "",
            width=100,
            kind="amount",
            text=lambda item: format_short_money(item.before, code),
            value=lambda item: item.before,
        )
        change = TableColumn(
            key="change",
            title=lambda: _("Difference"),
            width=104,
            kind="amount",
            value=lambda e: e.change,
            text=lambda item: format_signed_money(item.change, code) if item.change else "",
        )
        return (
            TableColumn(
                key="name",
                title=lambda: _("Member"),
                sort=lambda item: item.member.sort_key,
                kind="strong",
                width=180,
                min_width=140,
                stretch=1,
            ),
            TableColumn(
                key="headcount",
                title=lambda: _("Headcount"),
                value=lambda item: item.member.headcount,
                width=76,
                text=lambda item: "" if item.member.headcount is None else str(item.member.headcount),
                kind="number",
            ),
            TableColumn(
                key="bracket",
                title=lambda: _("Bracket"),
                width=150,
                kind="muted",
                text=lambda item: format_bracket(item.price.line.bracket) or item.member.category,
                sort=lambda item: (item.member.category, item.price.line.from_headcount),
            ),
            TableColumn(
                key="reduction",
                title=lambda: _("Reduction"),
                width=130,
                min_width=90,
                stretch=1,
                kind="muted",
                text=lambda item: item.price.reduction.name if item.price.reduction else "",
            ),
            *([before] if former else []),
            TableColumn(
                key="after",
                title=lambda: forecast.tariff.label,
                width=100,
                kind="amount",
                text=lambda item: format_short_money(item.price.amount, code),
                value=lambda item: item.price.amount,
            ),
            *([change] if former else []),
        )
