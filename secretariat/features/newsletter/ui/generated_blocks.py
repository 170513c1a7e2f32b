"""Show the blocks that the association's data fills: upcoming dates and new members."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QGridLayout, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_day_month, format_time
from secretariat.features.newsletter.rows import (
    IssueDetail,
    Newcomer,
    NewsletterProgrammeLine,
)
from secretariat.features.newsletter.text import format_programme_date
from secretariat.ui.widgets.basic_controls import (
    clear_layout,
    column,
    label,
    set_layout_spacing,
)
from secretariat.ui.widgets.elided_label import ElidedLabel

_DAY_WIDTH = 76

_LINE_HEIGHT = 20


class UpcomingDatesBlock(QWidget):
    """Show the announced dates or, in selection mode, all dates with a check box each.

    ``chosen`` is emitted with the keys of the checked dates.
    """

    chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self._grid = QGridLayout()
        set_layout_spacing(self._grid, spacing=0)
        self._grid.setHorizontalSpacing(8)
        self._grid.setColumnMinimumWidth(0, _DAY_WIDTH)
        self._grid.setColumnStretch(1, 1)
        self.setLayout(self._grid)

        self._dates: tuple[NewsletterProgrammeLine, ...] = ()
        self._dropped: tuple[str, ...] = ()
        self.is_choosing = False
        self.boxes: dict[str, QCheckBox] = {}

    def show_dates(self, dates: Sequence[NewsletterProgrammeLine], dropped: Sequence[str]) -> None:
        """Show the upcoming dates and the titles of the cancelled ones (``dropped``)."""
        if (tuple(dates), tuple(dropped)) != (self._dates, self._dropped):
            self._dates = tuple(dates)
            self._dropped = tuple(dropped)
            self._refresh()

    def set_selection_mode(self, is_choosing: bool) -> None:
        """Show all dates with check boxes, or only the announced dates."""
        self.is_choosing = is_choosing
        self._refresh()
        first = next(iter(self.boxes.values()), None)
        if first is not None:
            first.setFocus()

    def _refresh(self) -> None:
        visible_dates = [date_line for date_line in self._dates if date_line.is_chosen or self.is_choosing]

        # The check boxes are kept while they list the same dates.
        if self.is_choosing and list(self.boxes) == [date_line.key for date_line in visible_dates]:
            for date_line in visible_dates:
                self.boxes[date_line.key].blockSignals(True)
                self.boxes[date_line.key].setChecked(date_line.is_chosen)
                self.boxes[date_line.key].blockSignals(False)
            return

        clear_layout(self._grid)
        self.boxes.clear()
        for index, date_line in enumerate(visible_dates):
            self._grid.addWidget(self._build_day_widget(date_line), index, 0)
            self._grid.addWidget(ElidedLabel(date_line.title), index, 1)
            self._grid.addWidget(label(format_time(date_line.at), "small"), index, 2, Qt.AlignmentFlag.AlignRight)
            self._grid.setRowMinimumHeight(index, _LINE_HEIGHT)

        if self._dropped:
            dropped_text = _("Removed: {titles}", titles=", ".join(self._dropped))
            self._grid.addWidget(label(dropped_text, "small", tone="warn", wrap=True), len(visible_dates), 0, 1, 3)

    def _build_day_widget(self, date_line: NewsletterProgrammeLine) -> QWidget:
        """Build the label of a date or, in selection mode, its check box."""
        day = format_programme_date(date_line.on)
        if not self.is_choosing:
            return label(day, "small")

        box = QCheckBox(day)
        box.setChecked(date_line.is_chosen)
        box.setAccessibleName(f"{day}, {date_line.title}")
        box.toggled.connect(self._emit_selection)
        self.boxes[date_line.key] = box
        return box

    def _emit_selection(self) -> None:
        self.chosen.emit(tuple(key for key, box in self.boxes.items() if box.isChecked()))


class NewcomersBlock(QWidget):
    """List the members who joined since the last issue."""

    def __init__(self) -> None:
        super().__init__()
        self._lines = column(spacing=2)
        self.setLayout(self._lines)
        self._newcomers: tuple[Newcomer, ...] = ()

    def show_newcomers(self, newcomers: Sequence[Newcomer]) -> None:
        """Show the name and town of each new member."""
        if tuple(newcomers) != self._newcomers:
            self._newcomers = tuple(newcomers)
            clear_layout(self._lines)
            for newcomer in newcomers:
                self._lines.addWidget(ElidedLabel(", ".join(filter(None, (newcomer.name, newcomer.city)))))


def format_programme_summary(issue: IssueDetail) -> str:
    """Summarise the announced dates: « 5 rendez-vous, jusqu’au 26 janvier »."""
    dates = issue.chosen_dates
    if not dates:
        return _("nothing in the next six weeks") if not issue.dates else _("nothing chosen")
    last = format_day_month(dates[-1].on)
    return ngettext("{count} date, on {last}", "{count} dates, until {last}", len(dates), last=last)


def format_newcomer_count(issue: IssueDetail) -> str:
    """Format the number of new members: « 3 depuis la dernière lettre »."""
    count = len(issue.newcomers)
    if not count:
        return _("no new member since the last newsletter")
    return ngettext("{count} since the last letter", "{count} since the last letter", count)
