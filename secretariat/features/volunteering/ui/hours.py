"""Show and edit a year's volunteer hours, with the totals per member, the hourly rates and the documents."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from pathlib import Path
from typing import Any

from PySide6.QtCore import QPoint, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.clock import read_system_date
from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, for_document, ngettext, pgettext
from secretariat.core.locale_formatting import format_duration, format_number, format_short_date, format_year_containing
from secretariat.core.money import get_currency
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.features.committees.rows import CommitteePersonChoice, CommitteeRow
from secretariat.features.committees.ui.shared.person_choices import (
    build_person_picker,
    describe_person,
)
from secretariat.features.events.rows.events import EventRow
from secretariat.features.volunteering.commands import SaveHours, SetHourRate
from secretariat.features.volunteering.rows import (
    AnnualVolunteerHours,
    HoursRow,
    MemberVolunteerTotal,
    VolunteerOccasion,
)
from secretariat.features.volunteering.rules import minutes_to_workdays, parse_duration_minutes
from secretariat.features.volunteering.service import VolunteeringService
from secretariat.features.volunteering.text import (
    format_hourly_rate,
    format_hours_purpose,
    format_hours_summary,
    format_rate_warning,
)
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.pdf_output import PdfWriteFunction, preview_print
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, column, label, row, with_accessible_name
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.notice_bar import ResultStrip
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import MoneyEdit

_LENGTHS = (*range(30, 240, 30), *range(240, 481, 60))  # minutes
_MAX_NAMES = 3
_SEASON_COUNT = 6
_MEMBER_COLUMN_MIN_WIDTH = 1000


def _format_calculation(occasion: VolunteerOccasion, minutes: int) -> str:
    count = len(occasion.people)
    return ngettext(
        "{count} person × {length} = {time}",
        "{count} persons × {length} = {time}",
        count,
        length=format_duration(minutes),
        time=format_duration(count * minutes),
    )


class HoursSuggestionStrip(ResultStrip):
    """Offer to record meeting attendance as volunteer hours, for all meetings or one at a time."""

    def __init__(self, context: UiContext) -> None:
        super().__init__("info")
        self._context = context
        self._year = 0
        self._occasions: Sequence[VolunteerOccasion] = ()
        self._is_allowed = True
        self.choose_button = button(_("Choose meetings"), "link", compact=True, on=self.show_occasions_menu)
        self.record_all_button = button(
            _("Record these hours"),
            icon="check",
            compact=True,
            on=lambda: self._record_hours(self._occasions),
            needs=Permission.COMMON,
        )
        self.add_action(self.choose_button)
        self.add_action(self.record_all_button)
        self.set_result("info", "")

    def show_occasions(self, year: int, occasions: Sequence[VolunteerOccasion]) -> None:
        """Show the meetings whose attendance is not yet recorded as hours, in the season that starts in ``year``."""
        self._year = year
        self._occasions = occasions
        minutes = sum(occasion.total_minutes for occasion in occasions)
        message = ngettext(
            "Attendance at {count} meeting adds {time} of volunteering to record.",
            "Attendance at {count} meetings adds {time} of volunteering to record.",
            sum(occasion.minutes > 0 for occasion in occasions),
            time=format_duration(minutes),
        )
        details = ""

        if not minutes:
            message = ngettext(
                "The duration of {count} meeting is unknown. Choose it to count the hours.",
                "The duration of {count} meetings is unknown. Choose it to count the hours.",
                len(occasions),
            )
            names = [f"{occasion.title} ({format_short_date(occasion.on)})" for occasion in occasions[:_MAX_NAMES]]
            if len(occasions) > _MAX_NAMES:
                names.append("…")
            details = ", ".join(names)

        self.set_result("info", message if occasions else "", details)
        self.choose_button.setText(_("Choose meetings") if minutes else _("Choose the duration"))
        self.record_all_button.setVisible(minutes > 0)
        self.set_allowed(self._is_allowed)

    def set_allowed(self, is_allowed: bool) -> None:
        """Keep the strip hidden, or let it show when it has meetings to offer."""
        self._is_allowed = is_allowed
        self.setVisible(is_allowed and bool(self._occasions))

    @needs(Permission.COMMON)
    def show_occasions_menu(self) -> PlainMenu:
        """Show and return a menu for recording one meeting's hours, with a submenu if its length is unknown."""
        menu = PlainMenu(self)
        menu.aboutToHide.connect(menu.deleteLater)
        for occasion in self._occasions:
            counted = _format_calculation(occasion, occasion.minutes) if occasion.minutes else _("duration unknown")
            entry = menu.addAction(" · ".join((format_short_date(occasion.on), occasion.title, counted)))
            if occasion.minutes:
                entry.triggered.connect(lambda _checked=False, occasion=occasion: self._record_hours((occasion,)))
                continue

            lengths = PlainMenu(menu)
            for length in _LENGTHS:
                lengths.addAction(
                    _format_calculation(occasion, length), partial(self._record_hours, (occasion,), length)
                )
            entry.setMenu(lengths)
        menu.popup(self.choose_button.mapToGlobal(self.choose_button.rect().bottomLeft()))
        return menu

    @needs(Permission.COMMON)
    def _record_hours(self, occasions: Sequence[VolunteerOccasion], length: int = 0) -> None:
        service = self._context.opened.service(VolunteeringService)
        year = self._year
        keys = {occasion.key for occasion in occasions}
        act(self._context, lambda _progress: service.record_hours(year, keys, length), owner=self)


class RateEditor(FormPanel):
    """List the hourly rates and produce a ``SetHourRate`` command."""

    def __init__(self, context: UiContext) -> None:
        self.rates_label = label("", "", wrap=True)
        self.amount = MoneyEdit()

        form = FormWidget(context)
        form.add_date("since", _("Effective from"), tense=DateTense.EITHER, span=6, required=True)
        form.add("amount", _("Value of one hour"), self.amount, 6)
        form.add_widget(
            label(
                _(
                    "Hours are valued at the rate in force on their date. To delete a rate, enter its start date and "
                    "leave the amount empty."
                ),
                "small",
                wrap=True,
            )
        )
        form.add_widget(self.rates_label)

        super().__init__(
            form, lambda values: SetHourRate(**values), title=_("Hourly rate"), verb=_("Save"), drafts=context.drafts
        )

    def open_rates(self, year_hours: AnnualVolunteerHours) -> None:
        """Open the form with the existing rates, proposing the first day of the year as the start date."""
        self.amount.set_currency(get_currency(year_hours.currency))
        self.rates_label.setText(
            "\n".join(format_hourly_rate(rate, year_hours.currency) for rate in reversed(year_hours.rates))
        )
        self.begin({"since": year_hours.period.starts_on, "amount": None}, draft_name="hour rate")


def build_hours_documents_menu(
    context: UiContext, owner: QWidget, hours: AnnualVolunteerHours, entry: HoursRow | None
) -> PlainMenu:
    """Build the print menu for a year's volunteer documents, starting with those of the entry's person."""
    service = context.opened.service(VolunteeringService)
    period = hours.period
    menu = PlainMenu(owner)
    menu.aboutToHide.connect(menu.deleteLater)

    def add_entry(title: str, write: PdfWriteFunction, year: str = period.label) -> None:
        menu.addAction(
            title if year == period.label else f"{title} {year}",
            lambda: preview_print(
                context,
                owner,
                write,
                title=title,
                progress_title=title,
                file_name=f"{for_document(title)} {year}.pdf",
            ),
        )

    def write_hours(
        target: Path, progress: Progress, person_id: int | None = None, is_attestation: bool = False
    ) -> int:
        return service.print_hours(target, period.year, progress, person_id=person_id, is_attestation=is_attestation)

    def write_annex(year: int, target: Path, _progress: Progress) -> int:
        return service.print_hours_annex(target, year)

    if entry is not None:
        add_entry(_("Sheet to sign: {name}", name=entry.person), partial(write_hours, person_id=entry.person_id))
        add_entry(
            _("Certificate: {name}", name=entry.person),
            partial(write_hours, person_id=entry.person_id, is_attestation=True),
        )
        menu.addSeparator()
    add_entry(_("Sheets to sign, one for each person"), write_hours)
    add_entry(_("Volunteering certificates"), partial(write_hours, is_attestation=True))

    # This paper goes with the accounts, and a season may overlap two financial years.
    for year in reversed(hours.financial_years.list_between(period.starts_on, min(period.ends_on, context.today()))):
        add_entry(_("Notes to the accounts"), partial(write_annex, year.key), year.label)
    return menu


@dataclass(frozen=True, slots=True, kw_only=True)
class _MemberTotalRow:
    id: int
    row: MemberVolunteerTotal


def _get_time_title() -> str:
    return pgettext("hours", "Time")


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
            title=_get_time_title,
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
            title=_get_time_title,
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

    ``tools``, ``total`` and ``figures`` are displayed by the parent page.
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
        self.total = ""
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
        self.total = ngettext(
            "{time} volunteered, {count} entry",
            "{time} volunteered, {count} entries",
            len(entries),
            time=format_duration(minutes),
        )


class HoursEditor(FormPanel):
    """Edit a volunteer hours entry and produce a ``SaveHours`` command."""

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        self._entry: HoursRow | None = None
        self._today = read_system_date()
        self._events: dict[int, EventRow] = {}
        self.person = build_person_picker()
        self.body_field = ComboField([(None, "—")])
        self.event_field = ComboField([(None, "—")])

        form = FormWidget()
        form.add("person", _("Person"), self.person, required=True)
        self.day = DateEdit(DateTense.PAST, today=lambda: self._today)
        form.add("given_on", _("Day"), self.day, 6, required=True)
        form.add("minutes", _get_time_title(), DurationEdit(), 6, required=True, help=_("For example 2 h 30 or 45 min"))
        form.add("body_id", _("Body"), self.body_field)
        form.add("event_id", _("Event"), self.event_field)
        form.add_text("task", _("Task"), help=_("Preparing the assembly, running a stand…"))

        super().__init__(
            form, self._build_command, title=_("Record hours"), verb=_("Save"), drafts=drafts, parent=parent
        )
        self.event_field.activated.connect(self._on_event_selected)

    def open_hours(
        self,
        committees: Sequence[CommitteeRow],
        events: Sequence[EventRow],
        people: Sequence[CommitteePersonChoice],
        *,
        entry: HoursRow | None,
        today: date,
    ) -> None:
        """Open the form for an entry, or for a new one if None; ``events`` are listed in the given order."""
        self._entry = entry
        self._today = today
        self._events = {event.id: event for event in events}

        event_options = [(event.id, f"{format_short_date(event.starts_at)} · {event.title}") for event in events]
        if entry is not None and entry.event_id is not None and entry.event_id not in self._events:
            event_options.append((entry.event_id, entry.event))
        self.event_field.set_options([(None, "—"), *event_options])
        self.body_field.set_options([(None, "—"), *((body.id, body.name) for body in committees)])

        values = dict.fromkeys(self.form.fields) | {"given_on": today}
        if entry is not None:
            chosen = CommitteePersonChoice(
                person_id=entry.person_id,
                name=entry.person,
                organisation_id=entry.organisation_id,
                organisation=entry.organisation,
                search_key="",
            )
            people = people if chosen in people else [*people, chosen]
            values = {key: getattr(entry, key) for key in self.form.fields} | {"person": chosen}
        self.person.set_choices(map(describe_person, people))

        name = f"hours:{entry.id}" if entry else "hours:new"
        self.begin(values, title=_("Edit the hours") if entry else _("Record hours"), draft_name=name)

    def _on_event_selected(self, _index: int) -> None:
        """Use the event's date for a new entry, unless the user changed the date."""
        event = self._events.get(self.event_field.value() or 0)
        if event is not None and self._entry is None and self.day.value() == self._today:
            self.day.set_value(event.starts_at.date())

    def _build_command(self, values: dict[str, Any]) -> SaveHours:
        person: CommitteePersonChoice | None = values.pop("person")
        return SaveHours(
            **values,
            person_id=person.person_id if person else None,
            organisation_id=person.organisation_id if person else None,
            hours_id=self._entry.id if self._entry else None,
            version=self._entry.version if self._entry else None,
        )


class DurationEdit(QLineEdit):
    """Edit a duration such as « 2 h 30 »; the value is in minutes."""

    def checked_value(self) -> int | None:
        """Return the minutes, or None if empty. Raises ``UserError`` for invalid text."""
        if not self.text().strip():
            return None
        minutes = parse_duration_minutes(self.text())
        if minutes is None:
            raise UserError(N_("Type a duration, for example 2 h 30 or 1,5."))
        return minutes

    def value(self) -> int | None:
        return parse_duration_minutes(self.text())

    def set_value(self, value: Any) -> None:
        self.setText(format_duration(value) if isinstance(value, int) else "")
