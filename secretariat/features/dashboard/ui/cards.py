"""Show the dashboard's right column: key figures, upcoming dates and latest changes."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any
from zoneinfo import ZoneInfo

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QGridLayout, QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext
from secretariat.core.routes import (
    DuesRoute,
    EventsRoute,
    MeetingRoute,
    MeetingsRoute,
    MembersRoute,
    Route,
)
from secretariat.features.dashboard.todos import (
    AssemblyFigures,
    DashboardDetail,
    EventFigures,
    MemberFigures,
    UpcomingDate,
)
from secretariat.features.dues.rows import CampaignDetail
from secretariat.ui.badge_and_gauge_painting import BarPart
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    button,
    clear_layout,
    column,
    label,
    row,
    set_layout_spacing,
    set_shown,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.charts import KeyFigureButton, Legend, MiniBars, Sparkline, StackBar
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel, SectionTitle
from secretariat.ui.widgets.row_button import RowButton


class KeyFiguresPanel(QWidget):
    """Show four figure cards; a click emits ``opened`` with the route of the counted list."""

    opened = Signal(object)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._assembly_route: Route = MeetingsRoute()
        self.trend, self.months = Sparkline(), MiniBars()
        self.dues_bar, self.dues_legend = StackBar(), Legend()
        self.quorum_bar, self.quorum_legend = StackBar(), Legend()
        self.members = KeyFigureButton(_("Members"), graph=self.trend)
        self.dues = KeyFigureButton(_("Dues"), graph=_build_bar_with_legend(self.dues_bar, self.dues_legend))
        self.events = KeyFigureButton(_("Events held"), graph=self.months)
        self.assembly = KeyFigureButton(
            _("Next general meeting"), graph=_build_bar_with_legend(self.quorum_bar, self.quorum_legend)
        )
        grid = QGridLayout(self)
        set_layout_spacing(grid, spacing=16)
        for index, card in enumerate((self.members, self.dues, self.events, self.assembly)):
            grid.addWidget(card, index // 2, index % 2)
            grid.setColumnStretch(index % 2, 1)
            grid.setRowMinimumHeight(index // 2, card.sizeHint().height())
        self.members.clicked.connect(lambda: self.opened.emit(MembersRoute()))
        self.dues.clicked.connect(lambda: self.opened.emit(DuesRoute()))
        self.events.clicked.connect(lambda: self.opened.emit(EventsRoute()))
        self.assembly.clicked.connect(lambda: self.opened.emit(self._assembly_route))

    def show_detail(self, dashboard: DashboardDetail) -> None:
        """Show the figures for members, dues, events and the next assembly."""
        self._show_members(dashboard.members)
        self._show_dues(dashboard.campaign)
        self._show_events(dashboard.events, dashboard.today)
        self._show_assembly(dashboard.assembly)
        grid = self.layout()
        if isinstance(grid, QGridLayout):
            for index, pair in enumerate(((self.members, self.dues), (self.events, self.assembly))):
                grid.setRowMinimumHeight(index, max(card.sizeHint().height() for card in pair))

    def _show_members(self, figures: MemberFigures) -> None:
        joined = _("+{count} since January", count=locale_formatting.format_number(figures.joined_count))
        left = ngettext("{count} departure", "{count} departures", figures.left_count)
        sentence = ", ".join(
            part for part, count in ((joined, figures.joined_count), (left, figures.left_count)) if count
        )
        if not sentence:
            sentence = _("no change since January") if figures.is_year_covered else _("as of today")
        self.members.set_figure(locale_formatting.format_number(figures.count), sentence)
        trend, description = figures.trend, _("No data")
        if len(trend) > 1:
            description = _(
                "From {first} to {last} members in {months} months", first=trend[0], last=trend[-1], months=len(trend)
            )
        self.trend.set_values(trend, description)

    def _show_dues(self, detail: CampaignDetail | None) -> None:
        if detail is None or detail.campaign is None:
            self.dues.title.setText(_("Dues"))
            self.dues.set_figure(locale_formatting.NOTHING, _("No dues have been called yet"))
            self.dues_bar.set_parts((), total=1, sentence=_("No dues have been called yet"))
            self.dues_legend.set_parts(())
            return
        figures, currency = detail.figures, detail.currency
        self.dues.title.setText(_("Dues {year}", year=detail.campaign.year))
        called, collected = figures.called.amount, figures.collected.amount
        sentence = _(
            "{collected} of {called}",
            collected=locale_formatting.format_money(collected, currency),
            called=locale_formatting.format_money(called, currency),
        )
        self.dues.set_figure(locale_formatting.format_percent(figures.share), sentence)
        late = _("{amount} late", amount=locale_formatting.format_money(figures.late.amount, currency))
        parts = (
            BarPart(value=float(collected), token="ok_fill"),
            BarPart(value=float(figures.to_come.amount), token="info_fill"),
            BarPart(value=float(figures.late.amount), token="bad_fill", text=late),
        )
        self.dues_bar.set_parts(parts, sentence=f"{sentence}, {late}")
        coming = BarPart(
            value=0,
            token="info_fill",
            text=_("{amount} to come", amount=locale_formatting.format_money(figures.to_come.amount, currency)),
        )
        self.dues_legend.set_parts((parts[2],) if figures.late.amount else (coming,))

    def _show_events(self, figures: EventFigures, today: date) -> None:
        self.events.set_figure(
            _(
                "{held} of {total}",
                held=locale_formatting.format_number(figures.held),
                total=locale_formatting.format_number(figures.total),
            ),
            ngettext(
                "{count} attendance",
                "{count} attendances",
                figures.attendance_count,
                shown=locale_formatting.format_number(figures.attendance_count),
            ),
        )
        letters = tuple(
            locale_formatting.format_month_year(date(figures.year, month, 1))[0].upper() for month in range(1, 13)
        )
        self.months.set_values(
            figures.months,
            letters,
            today.month - 1 + (today.day > 15),
            _("{held} events held of {total} in {year}", held=figures.held, total=figures.total, year=figures.year),
        )

    def _show_assembly(self, figures: AssemblyFigures | None) -> None:
        self._assembly_route = MeetingRoute(figures.meeting_id) if figures else MeetingsRoute()
        if figures is None:
            self.assembly.title.setText(_("Next general meeting"))
            self.assembly.set_figure(locale_formatting.NOTHING, _("None is planned"))
            self.quorum_bar.set_parts((), total=1, sentence=_("None is planned"))
            self.quorum_legend.set_parts(())
            return
        self.assembly.title.setText(
            _("General meeting of {day}", day=locale_formatting.format_short_day_month(figures.held_on))
        )
        countdown = _("D − {days}", days=figures.days_left) if figures.days_left else _("Today")
        needed, counted = figures.threshold, figures.counted
        announced = figures.present_count + figures.proxy_weight if counted is None else counted
        if needed is None:
            sentence, tone = ngettext("{count} voter", "{count} voters", figures.voter_count), ""
        else:
            sentence = (
                _("{announced} announced, {needed} required", announced=announced, needed=needed)
                if counted is None
                else _("Quorum: {counted} there, {needed} required", counted=counted, needed=needed)
            )
            tone = "ok" if announced >= needed else "warn"
        self.assembly.set_figure(countdown, sentence, tone)
        parts = (
            BarPart(
                value=figures.present_count,
                token="info_fill",
                text=ngettext("{count} present", "{count} present", figures.present_count),
            ),
            BarPart(
                value=figures.proxy_weight,
                token="plum_fill",
                text=ngettext("{count} proxy", "{count} proxies", figures.proxy_count),
            ),
        )
        self.quorum_bar.set_parts(
            parts,
            total=max(figures.voter_count + figures.non_voter_count, 1),
            mark=figures.threshold,
            sentence=sentence,
        )
        self.quorum_legend.set_parts(parts)


class UpcomingDatesCard(Panel):
    """Show the upcoming dates; a click emits ``opened`` with the date's route."""

    opened = Signal(object)
    all_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("card", margins=(16, 12, 12, 12), spacing=6, parent=parent)
        self.add(SectionTitle(_("Next dates"), link=_("Calendar"), on_link=self.all_requested.emit))
        self._rows = column(spacing=4)
        self.add(self._rows)

    def show_dates(self, dates: Sequence[UpcomingDate]) -> None:
        """Replace the displayed upcoming dates."""
        clear_layout(self._rows)
        for upcoming in dates:
            date_row = UpcomingDateRow(upcoming)
            date_row.clicked.connect(lambda _checked=False, target=upcoming: self.opened.emit(target.route))
            self._rows.addWidget(date_row)
        if not dates:
            self._rows.addWidget(label(_("Nothing is planned."), "small"))
        show_added_widgets(self._rows)


class UpcomingDateRow(RowButton):
    """Show an upcoming date with its coloured marker, title and details."""

    def __init__(self, upcoming: UpcomingDate) -> None:
        super().__init__()
        self.setFixedHeight(38)
        self.setAccessibleName(
            f"{locale_formatting.format_long_date(upcoming.on)}, {upcoming.title}, {upcoming.detail}"
        )
        day = label(str(upcoming.on.day), "strong")
        name = label(f"{locale_formatting.format_weekday(upcoming.on)[:3]}.", "small")
        for date_label in (day, name):
            date_label.setAlignment(Qt.AlignmentFlag.AlignHCenter)
        when = QWidget()
        when.setFixedWidth(38)
        when.setLayout(column(None, day, name, None, spacing=0))
        mark = QFrame()
        mark.setProperty("mark", upcoming.tone)
        mark.setFixedSize(3, 30)
        text_column = column(
            None, ElidedLabel(upcoming.title, "medium"), ElidedLabel(upcoming.detail, "small"), None, spacing=1
        )
        self.setLayout(row(when, mark, 2, (text_column, 1), spacing=8))
        for child in self.findChildren(QWidget):
            child.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)


class RecentChangesCard(Panel):
    """Show the latest changes, each with an undo link while it can be undone."""

    undo_requested = Signal(int)
    all_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("card", margins=(16, 12, 12, 12), spacing=4, parent=parent)
        self.add(SectionTitle(_("Last changes"), link=_("See all"), on_link=self.all_requested.emit))
        self._rows = column(spacing=0)
        self.add(self._rows)

    def show_changes(self, changes: Sequence[Any], zone: ZoneInfo, today: date) -> None:
        """Replace the displayed history entries, given newest first."""
        clear_layout(self._rows)
        for change in changes:
            local = change.at.astimezone(zone)
            same_day = local.date() == today
            when = (
                locale_formatting.format_time(local.time())
                if same_day
                else locale_formatting.format_short_day_month(local.date(), today)
            )
            undo = button(_("Undo"), "link", compact=True)
            undo.setAccessibleName(_("Undo: {label}", label=change.label))
            undo.clicked.connect(lambda _checked=False, entry=change.id: self.undo_requested.emit(entry))
            set_shown(undo, change.is_undoable and not change.is_undone and change.kind == "do")
            description = ElidedLabel(change.sentence)
            inner = row(
                ThemedIcon("undo" if change.kind != "do" or change.is_undone else "edit", "text2", 16),
                (description, 1),
                label(when, "small"),
                undo,
                spacing=8,
            )
            holder = wrap_layout(inner)
            holder.setFixedHeight(26)
            self._rows.addWidget(holder)
        if not changes:
            self._rows.addWidget(label(_("Nothing has been changed yet."), "small"))
        show_added_widgets(self._rows)


def _build_bar_with_legend(bar: StackBar, legend: Legend) -> QWidget:
    holder = QWidget()
    holder.setFixedHeight(44)
    holder.setLayout(column(None, bar, legend, None, spacing=4))
    return holder
