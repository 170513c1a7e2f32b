"""Show the searchable list of grants."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtCore import QRect, Qt
from PySide6.QtGui import QFontMetrics, QPainter
from PySide6.QtWidgets import QFrame

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.text_normalization import search_key
from secretariat.features.grants import text as grants_text
from secretariat.features.grants.rows import GrantRow, GrantsOverview
from secretariat.features.grants.rules import GrantStatus
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import button, column, divider_line, label, make_stack, row
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.inspector_items import draw_elided_text
from secretariat.ui.widgets.layout_containers import Panel, make_centred_panel
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView


def _paint_row(painter: QPainter, grant: GrantRow, box: QRect) -> None:
    look = theme.current()
    status_text, tone = grants_text.format_grant_status(grant)
    amount = grants_text.format_grant_amount(grant.amount, grant.currency)

    line_height = look.px(16)
    top = box.center().y() - line_height // 2 + 1
    small = look.font("small")
    amount_width = QFontMetrics(small).horizontalAdvance(amount) + 4
    is_refused = grant.standing is GrantStatus.REFUSED

    draw_elided_text(
        painter,
        look.font("bodym"),
        "text3" if is_refused else "text",
        grant.title,
        QRect(box.left(), top - line_height - 2, box.width(), line_height + 2),
    )

    draw_elided_text(
        painter, small, "text2", grant.funder, QRect(box.left(), top, box.width() - amount_width - 6, line_height)
    )
    draw_elided_text(
        painter,
        small,
        "text3" if is_refused else "text",
        amount,
        QRect(box.right() - amount_width, top, amount_width, line_height),
    )

    draw_elided_text(
        painter,
        look.font("small", 600 if tone == "bad" else 0),
        "text2" if tone == "neutral" else tone,
        status_text,
        QRect(box.left(), top + line_height, box.width(), line_height),
    )


def _get_group(grant: GrantRow) -> tuple[int, str]:
    """Return the rank and the title of the group in which a grant is listed."""
    if grant.is_over:
        return 2, pgettext("subsidies", "Closed")
    return (0, _("Report due")) if grant.standing is GrantStatus.TO_RENDER else (1, pgettext("subsidies", "Under way"))


def _format_row(grant: GrantRow) -> str:
    return ", ".join(
        (
            grant.title,
            grant.funder,
            grants_text.format_grant_amount(grant.amount, grant.currency),
            grants_text.format_grant_status(grant).text,
        )
    )


def _build_export_columns() -> tuple[TableColumn, ...]:
    def build_amount_column(key: str, title: Callable[[], str], get_amount: Callable[[GrantRow], Any]) -> TableColumn:
        return TableColumn(
            key=key,
            title=title,
            kind="amount",
            text=lambda grant: format_money(get_amount(grant), grant.currency),
            value=get_amount,
        )

    return (
        TableColumn(key="title", title=lambda: _("Title"), width=240),
        TableColumn(key="funder", title=lambda: _("Funder")),
        build_amount_column("asked", lambda: _("Amount requested"), lambda grant: grant.asked),
        build_amount_column("granted", lambda: _("Amount granted"), lambda grant: grant.granted),
        build_amount_column("received", lambda: _("Amount received"), lambda grant: grant.received),
        TableColumn(
            key="due",
            title=lambda: _("Grant report"),
            text=lambda grant: format_short_date(grant.report_due_on),
            value=lambda grant: grant.report_due_on,
        ),
        TableColumn(
            key="state",
            title=lambda: _("State"),
            text=lambda grant: grants_text.format_grant_status(grant).text,
            width=160,
        ),
    )


class GrantList(QFrame):
    """Show the searchable list of grants in three groups, with the legal thresholds exceeded."""

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self.search = SearchField(_("Funder, action…"))

        self.model = RowTableModel(
            [
                TableColumn(
                    key="title",
                    title=lambda: _("Grants"),
                    text=_format_row,
                    tip=_format_row,
                    paint=_paint_row,
                    stretch=1,
                    is_sortable=False,
                    export_columns=_build_export_columns(),
                )
            ],
            search=lambda grant: search_key(grant.title, grant.funder, grant.reference),
            group=_get_group,
            parent=self,
        )

        self.table = RowTableView(self.model, row_height=61, name=_("Grants"))
        self.table.horizontalHeader().hide()
        self.table.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAsNeeded)
        self.search.connect_table(self.table)

        empty_state = EmptyState(
            "search", _("No grant matches"), "", [button(_("Show all grants"), on=self.search.clear)]
        )
        self._no_match_page = make_centred_panel(empty_state)
        self._stack = make_stack(self.table, self._no_match_page)

        self.total = label("", "strong", wrap=True)
        self.rules = label("", "small", wrap=True)
        foot = Panel("surface", margins=(16, 8, 12, 10), spacing=1)
        foot.add(self.total, self.rules)

        top = row(self.search, margins=(12,))
        self.setLayout(
            row(
                (column(top, (self._stack, 1), divider_line(), foot, spacing=0), 1),
                divider_line(vertical=True),
                spacing=0,
            )
        )
        self.model.shown_changed.connect(self._update_empty_state)

    def _update_empty_state(self) -> None:
        self._stack.setCurrentWidget(self.table if self.model.shown_count() else self._no_match_page)

    def show_overview(self, overview: GrantsOverview) -> None:
        """Show the grants and a yearly total.

        The total is this year's, unless only last year exceeded a threshold or had payments.
        """
        self.model.replace(overview.rows)
        year = max(
            overview.totals,
            key=lambda year_total: (
                year_total.needs_auditor,
                year_total.must_disclose_salaries,
                year_total.received > 0,
                year_total is overview.totals[-1],
            ),
        )

        first, *rules = grants_text.format_year_total(year, overview.currency)
        self.total.setText(first)
        self.rules.setText(" ".join(rules))
        self.rules.setVisible(bool(rules))

        summaries = []
        for year_total in overview.totals:
            summary, *_rules = grants_text.format_year_total(year_total, overview.currency)
            summaries.append(summary)
        self.total.setToolTip("\n".join(summaries))
