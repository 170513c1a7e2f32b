"""Show a year's volunteer hours, with the totals per member."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from PySide6.QtCore import QPoint, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_duration, format_number, format_short_date, format_year_containing
from secretariat.core.roles import Permission
from secretariat.features.volunteering.rows import (
    AnnualVolunteerHours,
    HoursRow,
    MemberVolunteerTotal,
    VolunteerOccasion,
)
from secretariat.features.volunteering.rules import minutes_to_workdays
from secretariat.features.volunteering.text import (
    format_hours_purpose,
    format_hours_summary,
    format_rate_warning,
    get_time_title,
)
from secretariat.features.volunteering.ui.documents_menu import build_hours_documents_menu
from secretariat.features.volunteering.ui.suggestion_strip import HoursSuggestionStrip
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import button, column, label, row, with_accessible_name
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

_SEASON_COUNT = 6
_MEMBER_COLUMN_MIN_WIDTH = 1000


@dataclass(frozen=True, slots=True, kw_only=True)
class _MemberTotalRow:
    id: int
    row: MemberVolunteerTotal


def _build_entry_columns() -> tuple[TableColumn, ...]:
    return (
        TableColumn(
            key="given_on",
            title=lambda: _("Day"),
            text=lambda entry: format_short_date(entry.given_on),
            width=112,
            sort=lambda entry: entry.given_on,
        ),
        TableColumn(
            key="person",
            title=lambda: _("Person"),
            width=140,
            stretch=1,
            tip=lambda entry: f"{entry.person}\n{entry.organisation}".strip(),
        ),
        TableColumn(key="organisation", title=lambda: _("Member"), kind="muted", width=130, stretch=1),
        TableColumn(key="to", title=lambda: _("Volunteer activity"), text=format_hours_purpose, width=160, stretch=2),
        TableColumn(
            key="minutes",
            title=get_time_title,
            text=lambda entry: format_duration(entry.minutes),
            width=80,
            sort=lambda entry: entry.minutes,
        ),
    )


def _build_total_columns() -> tuple[TableColumn, ...]:
    return (
        TableColumn(
            key="name",
            title=lambda: _("Member"),
            text=lambda entry: entry.row.name,
            width=140,
            stretch=1,
            sort=lambda entry: entry.row.sort_key,
        ),
        TableColumn(
            key="minutes",
            title=get_time_title,
            text=lambda entry: format_duration(entry.row.minutes),
            width=90,
            sort=lambda entry: entry.row.minutes,
        ),
        TableColumn(
            key="days",
            title=lambda: _("Days given"),
            kind="number",
            width=72,
            text=lambda entry: format_number(minutes_to_workdays(entry.row.minutes)),
            value=lambda entry: minutes_to_workdays(entry.row.minutes),
        ),
    )


class HoursPage(QWidget):
    """Show the entries on the left and the totals per member on the right.

    ``tools``, ``total_text`` and ``figures`` are displayed by the parent page.
    """

    year_chosen = Signal(int)
    entry_requested = Signal(object)
    removal_requested = Signal(object)
    rate_requested = Signal()

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._year_hours: AnnualVolunteerHours | None = None

        self.proposal = HoursSuggestionStrip(context)
        self.figures = label("", "small", wrap=True)
        self.rate = button(_("Hourly rate"), on=self.rate_requested.emit, needs=Permission.COMMON)
        self.documents_button = button(
            _("Print"), tip=_("Print time sheets and certificates"), on=self._on_documents_clicked
        )
        self.year = with_accessible_name(ComboField(), _("Year"))
        self.year.activated.connect(lambda _index: self.year_chosen.emit(self.year.value()))
        self.total_text = ""
        self.add = button(
            _("Record hours"),
            "primary",
            icon="plus",
            on=lambda: self.entry_requested.emit(None),
            needs=Permission.COMMON,
        )

        self.model = RowTableModel(_build_entry_columns())
        self.sums = RowTableModel(_build_total_columns())
        self.table = RowTableView(self.model, row_height=32, name=_("Volunteer hours"))
        self.sum_table = RowTableView(self.sums, row_height=32, name=_("Hours by member"))
        self.sum_table.setMinimumWidth(330)

        both = row(spacing=16)
        self._sums_card = CardPanel(margins=(1,), spacing=0)
        for table, card, stretch in (
            (self.table, CardPanel(margins=(1,), spacing=0), 3),
            (self.sum_table, self._sums_card, 1),
        ):
            card.add(table)
            both.addWidget(card, stretch)

        self.tools = (self.year, self.rate, self.documents_button, self.add)
        self.setLayout(column(self.proposal, (both, 1), spacing=10))

        self.table.menu_requested.connect(self._on_menu_requested)
        self.table.activated_row.connect(self.entry_requested.emit)
        self.table.edit_requested.connect(self.entry_requested.emit)
        self.table.remove_requested.connect(self.removal_requested.emit)

    def _on_menu_requested(self, position: QPoint, entries: Sequence[HoursRow]) -> None:
        if entries:
            self._show_documents_menu(position, entries[0])

    def _on_documents_clicked(self) -> None:
        self._show_documents_menu(
            self.documents_button.mapToGlobal(self.documents_button.rect().bottomLeft()), self.table.current_row()
        )

    def _show_documents_menu(self, position: QPoint, entry: HoursRow | None) -> None:
        if self._year_hours is not None:
            build_hours_documents_menu(self._context, self, self._year_hours, entry).popup(position)

    def set_editor_open(self, is_open: bool) -> None:
        """Hide the totals and the suggested hours while an editor is open beside the entries."""
        self._sums_card.setVisible(not is_open)
        self.proposal.set_allowed(not is_open)

    def set_wide(self, is_wide: bool) -> None:
        """Show the purpose and days columns only in a wide window."""
        self.table.column_layout.set_shown("to", is_wide)
        self.sum_table.column_layout.set_shown("days", is_wide)
        self.sum_table.setMinimumWidth(330 if is_wide else 230)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Show the organisation column only when the page is wide enough."""
        super().resizeEvent(event)
        is_useful = self._context.member_kind.has_organisations
        self.table.column_layout.set_shown("organisation", is_useful and self.width() >= _MEMBER_COLUMN_MIN_WIDTH)

    def show_hours(
        self, year_hours: AnnualVolunteerHours, this_year: int, occasions: Sequence[VolunteerOccasion]
    ) -> None:
        """Show a season's hours and those suggested from attendance. The current season starts in ``this_year``."""
        month = year_hours.period.starts_on.month
        years = range(this_year, this_year - _SEASON_COUNT, -1)
        self.year.set_options([(year, format_year_containing(date(year, month, 1), month)) for year in years])
        self.year.set_value(year_hours.period.year)

        self._year_hours = year_hours
        entries = year_hours.entries
        self.model.replace(list(entries))
        self.sums.replace(
            [_MemberTotalRow(id=member_total.party_id, row=member_total) for member_total in year_hours.sums]
        )
        self.proposal.show_occasions(year_hours.period.year, occasions)

        sentences = []
        if summary := format_hours_summary(year_hours):
            sentences.append(f"{summary}.")
        if warning := format_rate_warning(year_hours):
            sentences.append(warning)
        self.figures.setText(" ".join(sentences))

        minutes = sum(entry.minutes for entry in entries)
        self.total_text = ngettext(
            "{time} volunteered, {count} entry",
            "{time} volunteered, {count} entries",
            len(entries),
            time=format_duration(minutes),
        )
