"""Show the dashboard's card of upcoming dates."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.hookspecs.dashboard import (
    UpcomingDate,
)
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    clear_layout,
    column,
    label,
    row,
    show_added_widgets,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel, SectionTitle
from secretariat.ui.widgets.row_button import RowButton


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
