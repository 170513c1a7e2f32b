"""Show the dashboard's cards: to-do list, key figures, upcoming dates and latest changes."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date, tzinfo
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QGridLayout, QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import join_details
from secretariat.core.roles import Permission
from secretariat.hookspecs.dashboard import (
    KeyFigure,
    MonthChart,
    ShareChart,
    TodoItem,
    TrendChart,
    UpcomingDate,
    Urgency,
)
from secretariat.ui import theme
from secretariat.ui.indicator_painting import BarPart
from secretariat.ui.permissions import restrict
from secretariat.ui.widgets.basic_controls import (
    IconTile,
    ThemedIcon,
    button,
    clear_layout,
    column,
    divider_line,
    fill_layout,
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

_GROUPS = ((Urgency.URGENT, N_("Urgent")), (Urgency.TODAY, N_("Today")), (Urgency.WEEK, N_("This week")))
ROW_HEIGHT = 50
GROUP_HEIGHT = 29
_MAX_LINE_LENGTH = 40
_CHART_HEIGHT = 44


class TodoList(QWidget):
    """List what the program found to do, by urgency. ``chosen`` emits the item whose button was pressed."""

    chosen = Signal(object)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._lines: tuple[TodoItem, ...] = ()
        self._rows = column(spacing=0)
        self.setLayout(self._rows)

    def show_items(self, lines: Sequence[TodoItem]) -> None:
        """Replace the to-do items, keeping the focus on the same item."""
        if self._lines == tuple(lines) and self._rows.count():
            return
        self._lines = tuple(lines)
        self._rebuild()

    def visible_items(self) -> tuple[TodoItem, ...]:
        return self._lines

    def _rebuild(self) -> None:
        focused_rows = [item_row for item_row in self.findChildren(TodoRow) if item_row.action_button.hasFocus()]
        focused_key = focused_rows[0].line.key if focused_rows else ""
        clear_layout(self._rows)

        is_first = True
        for urgency, title in _GROUPS:
            group = [item for item in self._lines if item.urgency is urgency]
            if group:
                self._rows.addWidget(_build_group_header(_(title), len(group)))
            for index, item in enumerate(group):
                if index > 0:
                    self._rows.addWidget(divider_line())
                self._add_row(item, is_primary=is_first, has_focus=item.key == focused_key)
                is_first = False
        show_added_widgets(self._rows)

    def _add_row(self, item: TodoItem, *, is_primary: bool, has_focus: bool) -> None:
        item_row = TodoRow(item, is_primary=is_primary)
        restrict(item.route.permission, item_row.action_button)
        item_row.action_button.clicked.connect(lambda _checked=False: self.chosen.emit(item))
        self._rows.addWidget(item_row)
        if has_focus:
            item_row.action_button.setFocus(Qt.FocusReason.OtherFocusReason)


class TodoRow(QFrame):
    """Show one to-do item: icon, title, details, deadline and button."""

    def __init__(self, item: TodoItem, *, is_primary: bool) -> None:
        super().__init__()
        self.line = item
        self.setMinimumHeight(ROW_HEIGHT)

        title = ElidedLabel(item.title, "medium")
        detail = ElidedLabel(item.detail, "small")
        when = label(item.when, "small", tone="bad" if item.is_late else "")
        if item.is_late:
            when.setProperty("weight", "strong")

        self.action_button = button(item.verb, "primary" if is_primary else "secondary", compact=True)
        self.action_button.setAccessibleName(f"{item.verb} : {item.title}")
        self.action_button.setAccessibleDescription(join_details(item.detail, item.when))

        layout = row(IconTile(item.icon, item.tone, 36), 4, (column(title, detail, spacing=1), 1), spacing=8)
        fill_layout(layout, when, 4)
        fill_layout(layout, self.action_button, 0)
        set_layout_spacing(layout, 16, 6, 16, 6)
        self.setLayout(layout)


def _build_group_header(title: str, count: int) -> QWidget:
    head = Panel("window", margins=(16, 0, 16, 0), spacing=0)
    head.setFixedHeight(GROUP_HEIGHT)
    head.add(row(label(title, "group"), label(str(count), "small"), None, spacing=6))
    return head


class KeyFigureCard(KeyFigureButton):
    """Show a key figure; a click emits ``opened`` with the route of the counted list. Empty until it has one."""

    opened = Signal(object)

    def __init__(self) -> None:
        chart_area = QWidget()
        super().__init__("", graph=chart_area)
        chart_area.setFixedHeight(_CHART_HEIGHT)
        self._chart_layout = column(spacing=0)
        chart_area.setLayout(self._chart_layout)
        self.shown: KeyFigure | None = None
        self.clicked.connect(self._open)

    def show_figure(self, figure: KeyFigure) -> None:
        """Replace the card's texts and chart."""
        if figure == self.shown:
            return

        self.shown = figure
        self.title.setText(figure.title)
        # A label that may wrap asks for a second line even if its text is short.
        self.sentence.setWordWrap(len(figure.sentence) > _MAX_LINE_LENGTH)
        self.set_figure(figure.figure, figure.sentence, figure.tone)

        clear_layout(self._chart_layout)
        self._chart_layout.addWidget(self._build_chart(figure.chart))
        show_added_widgets(self._chart_layout)

    def _build_chart(self, chart: TrendChart | MonthChart | ShareChart) -> QWidget:
        match chart:
            case TrendChart():
                line = Sparkline()
                line.set_values(chart.values, chart.description)
                return line
            case MonthChart():
                bars = MiniBars()
                bars.set_values(chart.values, chart.labels, chart.past_count, chart.description)
                return bars
            case ShareChart():
                parts = [BarPart(value=share.value, token=share.token, text=share.text) for share in chart.shares]
                bar = StackBar()
                self.legend = Legend()
                bar.set_parts(parts, total=chart.total, mark=chart.mark, sentence=chart.description)
                self.legend.set_parts([part for part in parts if part.text])
                return wrap_layout(column(None, bar, self.legend, None, spacing=4))

    def _open(self) -> None:
        if self.shown is not None:
            self.opened.emit(self.shown.route)


def build_figure_grid(cards: Collection[KeyFigureCard]) -> QWidget:
    """Lay out the figure cards in two equal columns. A card alone on the last row takes both."""
    panel = QWidget()
    grid = QGridLayout(panel)
    set_layout_spacing(grid, spacing=16)
    for index, card in enumerate(cards):
        is_alone = index == len(cards) - 1 and index % 2 == 0
        grid.addWidget(card, index // 2, index % 2, 1, 2 if is_alone else 1)
        grid.setColumnStretch(index % 2, 1)
        grid.setRowMinimumHeight(index // 2, card.sizeHint().height())
    return panel


class UpcomingDatesCard(Panel):
    """Show the upcoming dates; a click emits ``opened`` with the date's route."""

    opened = Signal(object)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("card", margins=(16, 12, 12, 12), spacing=6, parent=parent)
        self.add(SectionTitle(_("Upcoming dates")))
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

        day = label(locale_formatting.format_short_day_month(upcoming.on), "strong")
        name = label(f"{locale_formatting.format_weekday(upcoming.on)[:3]}.", "small")
        for date_label in (day, name):
            date_label.setAlignment(Qt.AlignmentFlag.AlignHCenter)
        when = QWidget()
        when.setFixedWidth(theme.current().px(66))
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
        self.add(SectionTitle(_("Recent changes"), link=_("See all"), on_link=self.all_requested.emit))
        self._rows = column(spacing=0)
        self.add(self._rows)

    def show_changes(self, changes: Sequence[Any], zone: tzinfo | None, today: date) -> None:
        """Replace the displayed history entries, given newest first."""
        clear_layout(self._rows)
        for change in changes:
            self._rows.addWidget(self._build_row(change, zone, today))
        if not changes:
            self._rows.addWidget(label(_("Nothing has been changed yet."), "small"))
        show_added_widgets(self._rows)

    def _build_row(self, change: Any, zone: tzinfo | None, today: date) -> QWidget:
        local = change.at.astimezone(zone)
        if local.date() == today:
            when = locale_formatting.format_time(local.time())
        else:
            when = locale_formatting.format_short_day_month(local.date(), today)

        is_in_effect = change.kind == "do" and not change.is_undone
        undo = button(_("Undo"), "link", compact=True, needs=Permission.COMMON)
        undo.setAccessibleName(_("Undo: {label}", label=change.label))
        undo.clicked.connect(lambda _checked=False: self.undo_requested.emit(change.id))
        set_shown(undo, change.is_undoable and is_in_effect)

        icon = ThemedIcon("edit" if is_in_effect else "undo", "text2", 16)
        holder = wrap_layout(row(icon, (ElidedLabel(change.sentence), 1), label(when, "small"), undo, spacing=8))
        holder.setFixedHeight(28)
        return holder
