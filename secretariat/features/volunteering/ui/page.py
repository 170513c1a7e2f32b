"""Show « Commissions et bénévolat »: each commission or club, the mandates in them, and volunteer hours."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property, partial

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.core.routes import CommitteeRoute, Route
from secretariat.features.committees.commands import SaveCommittee, SaveMandate
from secretariat.features.committees.rows import CommitteeRow
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.ui.shared.mandates_page import MANDATES, MandatesData, MandatesPage
from secretariat.features.committees.ui.shared.person_choices import describe_person
from secretariat.features.events.rows.events import EventRow
from secretariat.features.events.rules.events import EventState
from secretariat.features.volunteering.routes import VolunteerHoursRoute
from secretariat.features.volunteering.rows import AnnualVolunteerHours, HoursRow, VolunteerOccasion
from secretariat.features.volunteering.service import VolunteeringService
from secretariat.features.volunteering.ui.commissions import ClubPage
from secretariat.features.volunteering.ui.hours import HoursPage
from secretariat.features.volunteering.ui.hours_editor import HoursEditor
from secretariat.features.volunteering.ui.rate_editor import RateEditor
from secretariat.ui.context import UiContext
from secretariat.ui.list_export import ExportableList, build_exportable_list
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, row
from secretariat.ui.widgets.date_time_fields import DateEdit

GROUP = "group"
HOURS = "hours"
_KINDS = (CommitteeKind.COMMISSION, CommitteeKind.CLUB, CommitteeKind.COMMITTEE)


@dataclass(frozen=True, slots=True, kw_only=True)
class _HoursData:
    """Hold a season's hours, and what they can be for: any committee, and the events of that season and the last."""

    hours: AnnualVolunteerHours
    occasions: tuple[VolunteerOccasion, ...]
    committees: tuple[CommitteeRow, ...]
    events: tuple[EventRow, ...]
    today: date
    this_year: int


def _load_hours(app: Application, year: int | None = None) -> _HoursData:
    service = app.service(VolunteeringService)
    today = app.today
    this_year = app.association.period().year
    year = year or this_year
    events = list(dict.fromkeys((*app.events.year_rows(year - 1), *app.events.year_rows(year))))
    return _HoursData(
        hours=service.hours_year(year),
        occasions=service.occasions(year),
        committees=app.committees.committees(today),
        events=tuple(event for event in reversed(events) if event.state is not EventState.CANCELLED),
        today=today,
        this_year=this_year,
    )


class VolunteeringPage(MandatesPage):
    """Show the commissions and clubs, and the volunteer hours."""

    def __init__(self, context: UiContext) -> None:
        self.hours = HoursPage(context)
        super().__init__(context, _("Commissions and volunteering"), _KINDS)

        # A small window's header has no room for these beside the view switch.
        self.body.addLayout(row(self.hours.year, (self.hours.figures, 1), self.hours.rate, self.hours.documents_button))
        self.new_committee_button.hide()
        self.new_commission_button = button(
            _("New commission or club"),
            "primary",
            icon="plus",
            on=lambda: self._open_committee(None),
            needs=Permission.SECRETARIAT,
        )
        self.header.add_main_action(self.new_commission_button, self.hours.add)

        self._service = self._app.service(VolunteeringService)
        self._hours_data: _HoursData | None = None
        self._hours_query = LiveQuery(self, context, _load_hours, self._show_hours)
        self.group = ClubPage(context)
        self._saved_body_id: int | None = None

        parts = {
            GROUP: (_("Clubs and commissions"), self.group),
            MANDATES: (_("Mandates"), self._mandates_part),
            HOURS: (_("Hours"), self.hours),
        }
        self._set_parts(parts)
        self._connect()
        self._show_header()

    def _connect(self) -> None:
        self.parts.chosen.connect(lambda _key: self._show_header())

        self.group.person.value_changed.connect(self._on_person_chosen)
        self.group.person.returnPressed.connect(self._join)
        self.group.since.returnPressed.connect(self._confirm_start)
        self.group.undated_since.returnPressed.connect(self._set_missing_starts)
        self.group.undated_button.clicked.connect(lambda: self._set_missing_starts())
        self.group.mandate_requested.connect(self._open_mandate_by_id)
        self.group.committee_requested.connect(self._open_committee_by_id)

        self.hours.year_chosen.connect(self._choose_year)
        self.hours.entry_requested.connect(self._open_hours)
        self.hours.removal_requested.connect(self._remove_hours)
        self.hours.rate_requested.connect(self._open_rate)

    @cached_property
    def hours_editor(self) -> HoursEditor:
        editor = HoursEditor(self.context.drafts)
        self._add_editor(editor, self._service.save_hours)
        return editor

    @cached_property
    def rate_editor(self) -> RateEditor:
        editor = RateEditor(self.context)
        self._add_editor(editor, self._service.set_hour_rate)
        return editor

    def go_to(self, route: Route) -> None:
        if isinstance(route, VolunteerHoursRoute):
            self.parts.choose(HOURS)
            self.hours.table.setFocus()
        elif isinstance(route, CommitteeRoute):
            self.group.select_club(route.body_id)
            self.parts.choose(GROUP)
            self.group.choice.setFocus()

    def _save_committee(self, command: SaveCommittee) -> int:
        # This runs outside the GUI thread, so the commission is selected when its editor closes.
        body_id = super()._save_committee(command)
        self._saved_body_id = body_id
        return body_id

    def _focus_current_part(self) -> None:
        self.group.select_club(self._saved_body_id)
        self._saved_body_id = None

        if self.group.isVisible():
            self.group.focus_when_loaded()
        elif self.hours.table.isVisible():
            self.hours.table.setFocus()
        else:
            super()._focus_current_part()

    def get_exportable_list(self) -> ExportableList:
        if self.parts.current() == GROUP:
            return self.group.shown_list()
        return build_exportable_list(self.hours.table if self.parts.current() == HOURS else self.table)

    def _on_person_chosen(self, person: object) -> None:
        if person:
            self._join()

    @needs(Permission.SECRETARIAT)
    def _join(self) -> None:
        """Seat a person in the selected commission; leaving the field with half a name seats nobody."""
        person = self.group.person.known_value()
        new_person = self.group.person.outsider()
        body_id = self.group.body_id
        if not (person or new_person) or body_id is None or self.focusWidget() is not self.group.person:
            return
        starts_on = self._read_start(self.group.since)
        if starts_on is None:
            return

        self.group.person.clear()
        command = SaveMandate(
            body_id=body_id,
            person_id=person.person_id if person else None,
            organisation_id=person.organisation_id if person else None,
            new_person=new_person,
            starts_on=starts_on,
        )
        self._run_action(partial(self._app.committees.save_mandate, command))

    def _confirm_start(self) -> None:
        """Go back to the name field, and seat the person whom it already names."""
        self.group.person.setFocus()
        self._join()

    @needs(Permission.SECRETARIAT)
    def _set_missing_starts(self) -> None:
        body_id = self.group.body_id
        if body_id is not None and (starts_on := self._read_start(self.group.undated_since)):
            self._run_action(partial(self._app.committees.set_missing_start_dates, body_id, starts_on))

    def _read_start(self, field: DateEdit) -> date | None:
        """Return a field's date. If it is empty or wrong, say so, give it the focus and return None."""
        try:
            if day := field.checked_value():
                return day
            message = _("Enter the start date of the mandate.")
        except UserError as error:
            message = str(error)

        self.context.notify(message, kind="refused")
        field.setFocus()
        return None

    def _show(self, loaded: MandatesData) -> None:
        if self._loaded is not None:
            for body_id in {body.id for body in loaded.committees} - {body.id for body in self._loaded.committees}:
                self.group.select_club(body_id)  # the next names are for the commission just created
        super()._show(loaded)
        self.group.person.set_choices(map(describe_person, loaded.people))

    @needs(Permission.COMMON)
    def new_record(self) -> None:
        if self.parts.current() == HOURS:
            self._open_hours(None)
        elif self.parts.current() == GROUP:
            self._open_committee(None)
        else:
            self.new_mandate()

    def _show_hours(self, loaded: _HoursData) -> None:
        self._hours_data = loaded
        self.hours.show_hours(loaded.hours, loaded.this_year, loaded.occasions)
        self._show_header()

    def _show_header(self) -> None:
        is_hours = self.parts.current() == HOURS
        self.new_commission_button.setVisible(self.parts.current() == GROUP)
        self.add.setVisible(self.parts.current() == MANDATES)
        for tool in (*self.hours.tools, self.hours.figures):
            tool.setVisible(is_hours)
        self.header.set_subtitle(self.hours.total_text if is_hours else "")

    def _lay_out(self) -> None:
        was_wide = self._is_wide
        super()._lay_out()
        self.group.set_editor_open(not self._side_card.isHidden())
        self.hours.set_editor_open(not self._side_card.isHidden())
        if self._is_wide != was_wide:
            self.hours.set_wide(self._is_wide)

    def _choose_year(self, year: int) -> None:
        self._hours_query.set_query(partial(_load_hours, year=year), self._show_hours)

    @needs(Permission.COMMON)
    def _open_hours(self, entry: HoursRow | None) -> None:
        if (loaded := self._hours_data) is not None and self._loaded is not None:
            self._show_editor(self.hours_editor)
            self.hours_editor.open_hours(
                loaded.committees, loaded.events, self._loaded.people, entry=entry, today=loaded.today
            )

    @needs(Permission.COMMON)
    def _open_rate(self) -> None:
        if self._hours_data is not None:
            self._show_editor(self.rate_editor)
            self.rate_editor.open_rates(self._hours_data.hours)

    @needs(Permission.COMMON)
    def _remove_hours(self, entries: Sequence[HoursRow]) -> None:
        for entry in entries:
            self._run_action(partial(self._service.remove_hours, entry.id, entry.version))
