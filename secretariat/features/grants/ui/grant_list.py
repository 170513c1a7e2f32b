"""Show the list of grants, grouped by status, above the total received in the year."""

from __future__ import annotations

from collections.abc import Callable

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
from secretariat.ui.widgets.basic_controls import button, column, divider_line, icon_button, label, make_stack, row
from secretariat.ui.widgets.inspector_items import draw_elided_text
from secretariat.ui.widgets.labelled_search_combo_fields import SearchField
from secretariat.ui.widgets.layout_containers import EmptyState, Panel, make_centred_panel
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

WIDTH = 272


def _paint_row(painter: QPainter, grant: GrantRow, box: QRect) -> None:
    look, (status_text, tone) = theme.current(), grants_text.format_grant_status(grant)
    amount, line_height = grants_text.format_grant_amount(grant.amount, grant.currency), look.px(16)
    top, small = box.center().y() - line_height // 2 + 1, look.font("small")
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
    if grant.is_over:
        return 2, pgettext("subsidies", "Over")
    return (0, _("To render")) if grant.standing is GrantStatus.TO_RENDER else (1, pgettext("subsidies", "Under way"))


def _format_row(grant: GrantRow) -> str:
    return ", ".join(
        (
            grant.title,
            grant.funder,
            grants_text.format_grant_amount(grant.amount, grant.currency),
            grants_text.format_grant_status(grant)[0],
        )
    )


def _build_export_columns() -> tuple[TableColumn, ...]:

    def build_amount_column(key: str, title: Callable[[], str]) -> TableColumn:
        return TableColumn(
            key=key,
            title=title,
            kind="amount",
            text=lambda grant: format_money(getattr(grant, key), grant.currency),
            value=lambda grant: getattr(grant, key),
        )

    return (
        TableColumn(key="title", title=lambda: _("Title"), width=240),
        TableColumn(key="funder", title=lambda: _("Funder")),
        build_amount_column("asked", lambda: _("Amount asked for")),
        build_amount_column("granted", lambda: _("Amount granted")),
        build_amount_column("received", lambda: _("Amount that came")),
        TableColumn(
            key="due",
            title=lambda: _("Final account"),
            text=lambda grant: format_short_date(grant.report_due_on),
            value=lambda grant: grant.report_due_on,
        ),
        TableColumn(
            key="state",
            title=lambda: _("State"),
            text=lambda grant: grants_text.format_grant_status(grant)[0],
            width=160,
        ),
    )


class GrantList(QFrame):
    """Show the searchable list of grants in three groups, with the legal thresholds exceeded."""

    def __init__(self, create: Callable[[], object]) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self.search = SearchField(_("Funder, action…"))
        self.create_button = icon_button(
            "plus", _("New request for a subsidy"), on=create, kind="secondary", key="Ctrl+N"
        )
        self.model = RowTableModel(
            [
                TableColumn(
                    key="title",
                    title=lambda: _("Subsidies"),
                    text=_format_row,
                    tip=_format_row,
                    paint=_paint_row,
                    stretch=1,
                    is_sortable=False,
                    written=_build_export_columns(),
                )
            ],
            search=lambda grant: search_key(grant.title, grant.funder, grant.reference),
            group=_get_group,
            parent=self,
        )
        self.table = RowTableView(self.model, row_height=61, name=_("Subsidies"))
        self.table.horizontalHeader().hide()
        self.table.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAsNeeded)
        self.search.connect_table(self.table)
        empty_state = EmptyState(
            "search", _("No subsidy matches"), "", [button(_("Show them all"), on=self.search.clear)]
        )
        self._stack = make_stack(self.table, make_centred_panel(empty_state))
        self.total, self.rules = label("", "strong", wrap=True), label("", "small", wrap=True)
        foot = Panel("surface", margins=(16, 8, 12, 10), spacing=1)
        foot.add(self.total, self.rules)
        top = row((self.search, 1), self.create_button, margins=(12,))
        self.setLayout(
            row(
                (column(top, (self._stack, 1), divider_line(), foot, spacing=0), 1),
                divider_line(vertical=True),
                spacing=0,
            )
        )
        self.model.shown_changed.connect(self._update_empty_state)

    def _update_empty_state(self) -> None:
        self._stack.setCurrentIndex(0 if self.model.shown_count() else 1)

    def show_overview(self, overview: GrantsOverview) -> None:
        """Show the grants and a yearly total.

        The total is this year's, unless only last year exceeded a threshold or had payments.
        """
        self.model.replace(overview.rows)
        year = max(
            overview.totals,
            key=lambda year_total: (
                year_total.needs_auditor,
                year_total.tells_salaries,
                year_total.received > 0,
                year_total.year,
            ),
        )
        first, *rules = grants_text.format_year_total(year, overview.currency)
        self.total.setText(first)
        self.rules.setText(" ".join(rules))
        self.rules.setVisible(bool(rules))
        summaries = (grants_text.format_year_total(year_total, overview.currency)[0] for year_total in overview.totals)
        self.total.setToolTip("\n".join(summaries))
