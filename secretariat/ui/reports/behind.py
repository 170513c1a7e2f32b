"""« Derrière ce chiffre »: the rows that a figure was counted from, under its definition."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from PySide6.QtCore import Signal
from PySide6.QtGui import QFontMetrics
from PySide6.QtWidgets import QStackedWidget

from secretariat.base.formats import NOTHING, day_month
from secretariat.base.i18n import N_, _
from secretariat.directory import places
from secretariat.directory.places import Place
from secretariat.reports import phrases
from secretariat.reports.rows import Figure, Line, Report, ReportSheet
from secretariat.reports.rules import Card, Lead, Unit, change
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.reports.cards import ALL
from secretariat.ui.shown_list import export_shown, list_of
from secretariat.ui.widgets.basics import button, column, icon_button, label, line, row
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import EmptyState, Panel, centred
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

CHANGED = "changed"
"""The key of the list of the figures that changed since they were frozen."""
_WIDTH, _AROUND = 364, 24
_LEADS: dict[Lead, tuple[str, Callable[[int], Place]]] = {
    Lead.MEMBER: (N_("Open the record"), places.OneMember),
    Lead.EVENT: (N_("See in Events"), places.OneEvent),
    Lead.MEETING: (N_("See the meeting"), places.OneMeeting),
    Lead.DUES: (N_("See in Dues"), places.DuesOf),
    Lead.HOURS: (N_("See the hours"), lambda _id: places.Bodies(hours=True)),
    Lead.MAILING: (N_("See the mailing"), places.OneMailing),
    Lead.SUBSIDY: (N_("See the subsidy"), places.Subsidies),
    Lead.PROJECT: (N_("See the project"), places.OneProject),
    Lead.ACTION: (N_("See the actions"), lambda _id: places.Objectives()),
    Lead.PLEDGE: (N_("See the signatories"), places.Pledges),
    Lead.PRESS: (N_("See the coverage"), lambda _id: places.Press("coverage")),
}
_AMOUNTS = {Unit.MONEY: (N_("Sum"), 104), Unit.MINUTES: (N_("Duration"), 84)}
_COUNTS = {
    **dict.fromkeys(("jobs", "job", "size"), (N_("Headcount"), 84)),
    **dict.fromkeys(("participations", "events", "kind", "month", "firm", "presence"), (N_("Who were there"), 84)),
    **dict.fromkeys(("came", "area", "comers", "people", "organisations"), (N_("Participations"), 116)),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Behind:
    """A row of the panel: it leads to a place, or to the figure of a ``key``."""

    id: object
    label: str
    on: date | None = None
    amount: str = ""
    value: int | Decimal | None = None
    other: str = ""
    other_value: int | Decimal | None = None
    lead: Lead | None = None
    lead_id: int | None = None
    key: str = ""


@dataclass(frozen=True, slots=True)
class _Shape:
    """The columns of a list: whether it has days, and the titles and widths of its numbers."""

    has_days: bool = False
    amount: tuple[str, int] | None = None
    other: tuple[str, int] | None = None

    def columns(self) -> list[Column]:
        found = [Column(key="label", title=lambda: _("Name"), width=90, stretch=1, tip=lambda it: it.label)]
        if self.has_days:
            found.insert(
                0,
                Column(
                    key="on",
                    title=lambda: _("Day"),
                    kind="muted",
                    width=80,
                    value=lambda it: it.on,
                    text=lambda it: day_month(it.on) if it.on else "",
                ),
            )
        if (amount := self.amount) is not None:
            found.append(
                Column(key="amount", title=lambda: amount[0], kind="number", width=amount[1], value=lambda it: it.value)
            )
        if (other := self.other) is not None:
            found.append(
                Column(
                    key="other", title=lambda: other[0], kind="number", width=other[1], value=lambda it: it.other_value
                )
            )
        return found


class BehindPanel(Panel):
    """``closed`` by its cross; ``key_asked`` gives the figure that a row of figures leads to."""

    closed = Signal()
    key_asked = Signal(str)

    def __init__(self, context: UiContext) -> None:
        super().__init__("surface", margins=(0,), spacing=0)
        self._context = context
        self._tables: dict[_Shape, RowsView] = {}
        self.table: RowsView | None = None
        self.setFixedWidth(_WIDTH)
        self._over, self.title, self.subtitle = label("", "small"), ElidedLabel("", "title"), label("", wrap=True)
        self.definition, self.today = label("", "small", wrap=True), label("", "medium", tone="warn", wrap=True)
        close = icon_button("x", _("Close the panel"), on=self.closed.emit, key="Esc")
        self._stack = QStackedWidget()
        self._stack.addWidget(centred(EmptyState("list", _("Nothing was counted here"))))
        self.go = button("", icon="right", on=lambda: self._follow(self.table.row_in_hand() if self.table else None))
        self.export = button(_("Export"), icon="download", on=self._export)
        self._words = column(self.title, self.subtitle, self.today, self.definition, spacing=3, margins=(16, 0, 16, 8))
        self.add(
            row(self._over, None, close, margins=(16, 4, 8, 0)),
            self._words,
            line(),
            (self._stack, 1),
            line(),
            row(self.go, self.export, None, margins=(16, 8, 16, 8)),
        )

    def show_key(self, sheet: ReportSheet, key: str) -> bool:
        """Show what stands behind a key; false where this report has nothing of the kind."""
        report = sheet.report
        if key == CHANGED:
            self._show_changed(sheet)
            return bool(sheet.changed)
        if key.startswith(ALL):
            card = Card(key.removeprefix(ALL))
            if report.of(card):
                self._show_all(report, card)
            return bool(report.of(card))
        today = sheet.today.get(key)
        figure = report.get(key) or (today and replace(today, value=0, before=None))
        if figure is not None:
            self._show_figure(sheet, figure, today or replace(figure, value=0))
        return figure is not None

    def _show_figure(self, sheet: ReportSheet, figure: Figure, today: Figure) -> None:
        report, unit = sheet.report, figure.indicator.line_unit
        value, lines = phrases.value_text(report, figure), sheet.lines.get(figure.key, ())
        about = (figure.name, phrases.basis_text(report, figure), phrases.before_sentence(report, figure))
        recounted = phrases.value_text(report, today) if sheet.today.get(figure.key) else NOTHING
        said = _("Counted again today: {figure}. These are today’s rows.", figure=recounted)
        what = phrases.label_of(report, replace(figure, name=""))
        self._say(
            _("Behind this figure"),
            _("{name}: {figures}", name=what, figures=value),
            " · ".join(filter(None, about)),
            figure,
            said if figure.key in sheet.changed else "",
        )
        title, wide = _AMOUNTS.get(unit) or _COUNTS.get(figure.key.partition(":")[0], (N_("How many"), 84))
        shape = _Shape(
            any(each.on for each in lines),
            (_(title), wide) if any(each.amount is not None for each in lines) else None,
            (_("Out of"), wide if unit is Unit.MONEY else 56) if any(each.whole for each in lines) else None,
        )
        name = f"{phrases.label_of(report, figure)} {report.label}"
        self._list(shape, name, [_of_line(at, each, unit, report.currency) for at, each in enumerate(lines)])

    def _show_all(self, report: Report, card: Card) -> None:
        figures, title = report.of(card), phrases.card_title(report, card)
        self._say(_("The whole list"), title, _("A click on the title of a column sorts by it."), figures[0])
        is_compared = any(each.before is not None for each in figures)
        rows = [
            Behind(
                id=each.key,
                key=each.key,
                label=each.name,
                amount=phrases.value_text(report, each),
                value=phrases.plain(each.value, None, each.unit, report.currency),
                other=phrases.change_text(each),
                other_value=change(each.value, each.before),
            )
            for each in figures
        ]
        shape = _Shape(False, (report.label, 72), (_("Change (%)"), 92) if is_compared else None)
        self._list(shape, f"{title} {report.label}", rows)

    def _show_changed(self, sheet: ReportSheet) -> None:
        report, rows = sheet.report, []
        kept, found = ({each.key: each for each in it.figures} for it in (report, sheet.today))
        for key in sheet.changed:
            figure = kept.get(key) or found[key]
            (was, old), (now, new) = (
                (phrases.value_text(report, it), phrases.plain(it.value, it.whole, it.unit, report.currency))
                if it
                else (NOTHING, None)
                for it in (kept.get(key), found.get(key))
            )
            what = phrases.label_of(report, replace(figure, name=""))
            name = f"{figure.name} · {what.lower()}" if figure.name else what
            rows.append(Behind(id=key, key=key, label=name, amount=was, value=old, other=now, other_value=new))
        self._say(
            _("Since the report was frozen"),
            phrases.changed_text(len(rows)),
            _("The report stays as it was frozen. “Make the report again” begins another version."),
        )
        metrics = QFontMetrics(theme.current().font("body"))
        then, today = (
            max([least, *(metrics.horizontalAdvance(text) + _AROUND for text in texts)])
            for least, texts in ((72, [each.amount for each in rows]), (104, [each.other for each in rows]))
        )
        self._list(_Shape(False, (_("When frozen"), then), (_("Today"), today)), self.title.whole_text(), rows)

    def _say(self, over: str, title: str, subtitle: str, figure: Figure | None = None, today: str = "") -> None:
        self._over.setText(over)
        self.title.setText(title)
        definition = _(figure.indicator.definition) if figure else ""
        for said, text in ((self.subtitle, subtitle), (self.definition, definition), (self.today, today)):
            said.setText(text)
            said.setVisible(bool(text))
            said.setMinimumHeight(0)  # else it is never measured lower than it was
            said.setFixedHeight(said.heightForWidth(_WIDTH - 32) if text else 0)

    def _list(self, shape: _Shape, name: str, rows: list[Behind]) -> None:
        had_focus = self.table is not None and self.table.hasFocus()
        self.go.setVisible(any(each.lead or each.key for each in rows))
        self.export.setEnabled(bool(rows))
        if not rows:
            self.table = None
            self._stack.setCurrentIndex(0)
            return
        if shape not in self._tables:
            made = self._tables[shape] = RowsView(RowsModel(shape.columns()), row_height=36)
            made.activated_row.connect(self._follow)
            self._stack.addWidget(made)
        table = self.table = self._tables[shape]
        is_other = table.accessibleName() != name
        table.setAccessibleName(name)
        table.rows_model().replace(rows)
        if is_other or table.current_row() is None:
            table.selectRow(0)
            table.scrollToTop()
        self._stack.setCurrentWidget(table)
        self.setTabOrder(self.go, table)
        self.setTabOrder(table, self.go)
        self.setTabOrder(self.go, self.export)
        lead = next((each.lead for each in rows if each.lead), None)
        self.go.setText(_(_LEADS[lead][0]) if lead else _("See its rows"))
        if had_focus:
            table.setFocus()

    def _follow(self, found: Behind | None) -> None:
        if found is not None and found.key:
            self.key_asked.emit(found.key)
        elif found is not None and found.lead is not None and found.lead_id is not None:
            self._context.go_to(_LEADS[found.lead][1](found.lead_id))
        elif found is not None:
            self._context.notify(_("This line has no record to open."), kind="refused")

    def _export(self) -> None:
        if self.table is not None:
            export_shown(self._context, self, list_of(self.table))


def _of_line(rank: int, found: Line, unit: Unit, currency: str) -> Behind:
    (amount, value), (whole, whole_value) = (
        (
            "" if each is None else phrases.amount_text(each, None, unit, currency),
            phrases.plain(each, None, unit, currency),
        )
        for each in (found.amount, found.whole)
    )
    return Behind(
        id=rank,
        label=found.label,
        on=found.on,
        amount=amount,
        value=value,
        other=whole,
        other_value=whole_value,
        lead=found.lead,
        lead_id=found.lead_id,
    )
