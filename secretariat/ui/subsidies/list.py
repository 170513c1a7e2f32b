"""The list of subsidies at the left: its order is their state; below it, what came in the year."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import QRect, Qt
from PySide6.QtGui import QFontMetrics, QPainter
from PySide6.QtWidgets import QFrame

from secretariat.base.formats import money, short_date
from secretariat.base.i18n import _, pgettext
from secretariat.base.text import search_key
from secretariat.subsidies import phrases
from secretariat.subsidies.rows import Overview, SubsidyRow
from secretariat.subsidies.rules import Standing
from secretariat.ui import theme
from secretariat.ui.widgets.basics import button, column, icon_button, label, line, row, stacked
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.lines import write_line
from secretariat.ui.widgets.panels import EmptyState, Panel, centred
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

WIDTH = 272


def _paint(painter: QPainter, subsidy: SubsidyRow, box: QRect) -> None:
    look, (said, tone) = theme.current(), phrases.state(subsidy)
    amount, high = phrases.sum_text(subsidy.amount, subsidy.currency), look.px(16)
    top, small = box.center().y() - high // 2 + 1, look.font("small")
    wide = QFontMetrics(small).horizontalAdvance(amount) + 4
    is_refused = subsidy.standing is Standing.REFUSED
    write_line(
        painter,
        look.font("bodym"),
        "text3" if is_refused else "text",
        subsidy.title,
        QRect(box.left(), top - high - 2, box.width(), high + 2),
    )
    write_line(painter, small, "text2", subsidy.funder, QRect(box.left(), top, box.width() - wide - 6, high))
    write_line(painter, small, "text3" if is_refused else "text", amount, QRect(box.right() - wide, top, wide, high))
    write_line(
        painter,
        look.font("small", 600 if tone == "bad" else 0),
        "text2" if tone == "neutral" else tone,
        said,
        QRect(box.left(), top + high, box.width(), high),
    )


def _group(subsidy: SubsidyRow) -> tuple[int, str]:
    if subsidy.is_over:
        return 2, pgettext("subsidies", "Over")
    return (0, _("To render")) if subsidy.standing is Standing.TO_RENDER else (1, pgettext("subsidies", "Under way"))


def _told(each: SubsidyRow) -> str:
    return ", ".join((each.title, each.funder, phrases.sum_text(each.amount, each.currency), phrases.state(each)[0]))


def _written() -> tuple[Column, ...]:
    """What an export of the list hold."""

    def amount(key: str, title: Callable[[], str]) -> Column:
        return Column(
            key=key,
            title=title,
            kind="amount",
            text=lambda each: money(getattr(each, key), each.currency),
            value=lambda each: getattr(each, key),
        )

    return (
        Column(key="title", title=lambda: _("Title"), width=240),
        Column(key="funder", title=lambda: _("Funder")),
        amount("asked", lambda: _("Amount asked for")),
        amount("granted", lambda: _("Amount granted")),
        amount("received", lambda: _("Amount that came")),
        Column(
            key="due",
            title=lambda: _("Final account"),
            text=lambda each: short_date(each.report_due_on),
            value=lambda each: each.report_due_on,
        ),
        Column(key="state", title=lambda: _("State"), text=lambda each: phrases.state(each)[0], width=160),
    )


class SubsidyList(QFrame):
    """The search, « + », the subsidies under three headings, and the thresholds."""

    def __init__(self, create: Callable[[], object]) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self.search = SearchField(_("Funder, action…"))
        self.create_button = icon_button(
            "plus", _("New request for a subsidy"), on=create, kind="secondary", key="Ctrl+N"
        )
        self.model = RowsModel(
            [
                Column(
                    key="title",
                    title=lambda: _("Subsidies"),
                    text=_told,
                    tip=_told,
                    paint=_paint,
                    stretch=1,
                    is_sortable=False,
                    written=_written(),
                )
            ],
            search=lambda each: search_key(each.title, each.funder, each.reference),
            group=_group,
            parent=self,
        )
        self.table = RowsView(self.model, row_height=61, name=_("Subsidies"))
        self.table.horizontalHeader().hide()
        self.table.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAsNeeded)
        self.search.serve(self.table)
        nothing = EmptyState("search", _("No subsidy matches"), "", [button(_("Show them all"), on=self.search.clear)])
        self._middle = stacked(self.table, centred(nothing))
        self.total, self.rules = label("", "strong", wrap=True), label("", "small", wrap=True)
        foot = Panel("surface", margins=(16, 8, 12, 10), spacing=1)
        foot.add(self.total, self.rules)
        top = row((self.search, 1), self.create_button, margins=(12,))
        self.setLayout(
            row((column(top, (self._middle, 1), line(), foot, spacing=0), 1), line(vertical=True), spacing=0)
        )
        self.model.shown_changed.connect(self._show_middle)

    def _show_middle(self) -> None:
        self._middle.setCurrentIndex(0 if self.model.shown_count() else 1)

    def show_overview(self, overview: Overview) -> None:
        """The foot tells of this year, unless only the last passed a threshold or had money."""
        self.model.replace(overview.rows)
        year = max(
            overview.totals, key=lambda each: (each.needs_auditor, each.tells_salaries, each.received > 0, each.year)
        )
        first, *rules = phrases.total_sentences(year, overview.currency)
        self.total.setText(first)
        self.rules.setText(" ".join(rules))
        self.rules.setVisible(bool(rules))
        both = (phrases.total_sentences(each, overview.currency)[0] for each in overview.totals)
        self.total.setToolTip("\n".join(both))
