"""Show the committees screen: today's overview, club pages, mandates on any date and volunteer hours."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QStackedWidget, QWidget

from secretariat.application import Application
from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.i18n import _, ngettext
from secretariat.core.routes import CommitteeRoute, CommitteesRoute, Route
from secretariat.core.text_normalization import search_key
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.commands import EndMandate, RecordDeclaration
from secretariat.features.committees.rows import CommitteePersonChoice, CommitteeRow, DeclarationRow, MandateRow
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.service import CommitteesService
from secretariat.features.committees.ui.committee_and_mandate_editors import CommitteeEditor, MandateEditor
from secretariat.features.committees.ui.mandate_columns import build_mandate_columns
from secretariat.features.committees.ui.overview_page import CommitteeOverviewData, CommitteeOverviewPage
from secretariat.features.events.rows import EventRow
from secretariat.features.events.rules import EventState
from secretariat.features.meetings.rules import MeetingState
from secretariat.features.volunteering.rows import AnnualVolunteerHours, HoursRow, VolunteerOccasion
from secretariat.features.volunteering.service import VolunteeringService
from secretariat.features.volunteering.ui.commissions import ClubPage
from secretariat.features.volunteering.ui.hours import HoursEditor, HoursPage, RateEditor
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.kit.subview_frame import MeetingSubview
from secretariat.ui.list_export import ExportableList, build_exportable_list
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.pdf_preview_and_printing import preview_print
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    button,
    fill_layout,
    label,
    make_stack,
    row,
    set_layout_spacing,
    with_accessible_name,
)
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField, SearchField
from secretariat.ui.widgets.layout_containers import EmptyState, Panel, make_centred_panel, wrap_in_card
from secretariat.ui.widgets.record_editor import RecordEditor
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView


@dataclass(frozen=True, slots=True, kw_only=True)
class CommitteesViewData:
    """Hold today's overview, the mandates as of ``on``, and the volunteer hours and events for ``year``."""

    committees: tuple[CommitteeRow, ...]
    mandates: tuple[MandateRow, ...]
    people: tuple[CommitteePersonChoice, ...]
    board: CommitteeOverviewData
    hours: AnnualVolunteerHours
    occasions: tuple[VolunteerOccasion, ...]
    events: tuple[EventRow, ...]
    year: int
    on: date
    today: date


def load_committees_view_data(app: Application, year: int | None, on: date | None) -> CommitteesViewData:
    """Load the data of the committees screen, by default for this year and today.

    Events cover ``year`` and the year before.
    """
    today = app.clock.today(app.association.detail().time_zone)
    year, on = year or today.year, on or today
    assembly_dates = [
        meeting.held_on
        for meeting in app.meetings.meetings()
        if meeting.kind in ASSEMBLIES and meeting.held_on >= today and meeting.state is not MeetingState.CANCELLED
    ]
    events = app.events.rows(date(year - 1, 1, 1), date(year, 12, 31))
    return CommitteesViewData(
        committees=app.committees.committees(today),
        mandates=app.committees.mandates(on=on),
        people=app.committees.person_choices(),
        board=CommitteeOverviewData(
            today=today,
            details=app.committees.committee_details(today, min(assembly_dates, default=None)),
            declarations=app.committees.declarations(today),
            absences=app.meetings.absences(today),
        ),
        hours=app.service(VolunteeringService).hours_year(year),
        occasions=app.service(VolunteeringService).occasions(year),
        events=tuple(event for event in reversed(events) if event.state is not EventState.CANCELLED),
        year=year,
        on=on,
        today=today,
    )


_WIDE = 900
BOARD, GROUP, MANDATES, HOURS = "board", "group", "mandates", "hours"


def _end_mandate(service: CommitteesService, command: EndMandate, _progress: object) -> None:
    service.end_mandate(command)


class CommitteesView(MeetingSubview):
    """Switch between the four committee pages, with editors opening on the right."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._context, self._app = context, context.opened
        self._loaded: CommitteesViewData | None = None
        self._year: int | None = None
        self._is_wide = True
        self.add = button(_("New mandate"), "primary", icon="plus", on=self.new_mandate)
        self.new_committee_button = button(_("New body"), on=lambda: self._open_committee(None))
        self.hours = HoursPage(context)
        super().__init__("", self.new_committee_button, self.add, *self.hours.tools, parent=parent)
        self.context = context
        self._live = LiveQuery(self, context, partial(load_committees_view_data, year=None, on=None), self._show)
        self.parts = SegmentedControl(
            [(BOARD, _("Today")), (GROUP, _("Clubs and commissions")), (MANDATES, _("Mandates")), (HOURS, _("Hours"))],
            name=_("Part of the bodies"),
        )
        self.board, self.group = CommitteeOverviewPage(), ClubPage(context)
        self._parts = QStackedWidget()
        for part in (self.board, self.group, self._build_mandates_page(), self.hours):
            self._parts.addWidget(part)
        self.mandate_editor, self.committee_editor = MandateEditor(context.drafts), CommitteeEditor(context.drafts)
        self.hours_editor, self.rate_editor = HoursEditor(context.drafts), RateEditor(context)
        self._side = QStackedWidget()
        for editor in (self.mandate_editor, self.committee_editor, self.hours_editor, self.rate_editor):
            self._side.addWidget(editor)
            editor.closed.connect(self._close_side)
        side = wrap_in_card(self._side)
        side.setFixedWidth(420)
        side.hide()
        self._side_card = side
        above = row((self.parts, Qt.AlignmentFlag.AlignLeft), (self.hours.figures, 1), spacing=16)
        fill_layout(self.body, above, (row((self._parts, 1), side, spacing=16), 1))
        self._connect()
        self._show_part()

    def _build_mandates_page(self) -> QWidget:
        self.choice = with_accessible_name(ComboField([(None, _("All bodies"))]), _("Body"), min_width=140)
        self.on = with_accessible_name(
            DateEdit(DateTense.EITHER, self._context.today(), today=self._context.today), _("Who sat on"), width=136
        )
        self.search = SearchField(_("Person, organisation…"), widths=(120, 216))
        self.edit_committee_button = button(_("Edit the body"), "link", on=self._edit_selected_committee)
        self.model = RowTableModel(
            build_mandate_columns(lambda: self._loaded.on if self._loaded is not None else self._context.today()),
            search=lambda mandate: search_key(mandate.person, mandate.organisation, mandate.title, mandate.body),
            group=lambda mandate: (not mandate.is_sitting, mandate.body),
        )
        self.table = RowTableView(self.model, row_height=46, name=_("Mandates"))
        self.empty = EmptyState(
            "people",
            _("Nobody sits here yet"),
            _("Add the first mandate."),
            [button(_("New mandate"), on=self.new_mandate)],
        )
        self._stack = make_stack(self.table, make_centred_panel(self.empty))
        card = wrap_in_card(self._stack)
        page = Panel("window", margins=(0,), spacing=12)
        page.add(
            row(
                label(_("Who sat on"), "small"),
                self.on,
                8,
                self.search,
                8,
                self.choice,
                self.edit_committee_button,
                None,
            ),
            (card, 1),
        )
        set_layout_spacing(page.content, spacing=12)
        return page

    def _connect(self) -> None:
        self.parts.chosen.connect(lambda _key: self._show_part())
        self.search.connect_table(self.table)
        self.choice.currentIndexChanged.connect(lambda _index: self._show_mandates())
        self.on.value_changed.connect(lambda day: self.load() if day is not None else None)
        self.table.activated_row.connect(self._open_mandate)
        self.table.edit_requested.connect(self._open_mandate)
        self.table.remove_requested.connect(self._end_mandates)
        self.table.menu_requested.connect(self._show_context_menu)
        self.board.ratify_requested.connect(self._ratify)
        self.board.mandate_requested.connect(self._open_mandate_by_id)
        self.board.person_requested.connect(partial(self._open_mandate, None))
        self.board.committee_requested.connect(self._open_committee_by_id)
        self.board.page_requested.connect(self.show_club)
        self.group.person_requested.connect(partial(self._open_mandate, None))
        self.group.mandate_requested.connect(self._open_mandate_by_id)
        self.group.committee_requested.connect(self._open_committee_by_id)
        self.board.list_requested.connect(self._print_officers)
        self.board.declared.connect(self._declare)
        self.hours.year_chosen.connect(self._choose_year)
        self.hours.entry_requested.connect(self._open_hours)
        self.hours.removal_requested.connect(self._remove_hours)
        self.hours.rate_requested.connect(self._open_rate)
        self.committee_editor.delete_requested.connect(self._delete_committee)
        service = self._app.committees
        saved: tuple[tuple[RecordEditor, Callable[[Any], Any]], ...] = (
            (self.mandate_editor, service.save_mandate),
            (self.committee_editor, service.save_committee),
            (self.hours_editor, self._app.service(VolunteeringService).save_hours),
            (self.rate_editor, self._app.service(VolunteeringService).set_hour_rate),
        )
        for editor, save in saved:
            editor.recorded.connect(partial(editor.execute_command, self._context, call=save))

    def load(self) -> None:
        """Reload the committees, mandates and volunteer hours."""
        self._live.set_query(partial(load_committees_view_data, year=self._year, on=self.on.value()), self._show)

    def get_exportable_list(self) -> ExportableList:
        """Return the current table for export or printing: hours, club data or mandates."""
        if self.parts.current() == GROUP:
            return self.group.shown_list()
        return build_exportable_list(self.hours.table if self.parts.current() == HOURS else self.table)

    def new_mandate(self) -> None:
        """Open the form for a new mandate in the selected committee."""
        self._open_mandate(None, self.group.choice.value() if self.parts.current() == GROUP else None)

    def new_record(self) -> None:
        if self.shows_hours:
            self.hours.entry_requested.emit(None)
        else:
            self.new_mandate()

    def go_to(self, route: Route) -> None:
        """Show the page for a route; the general route keeps the overview or mandates page if it is open."""
        if isinstance(route, CommitteeRoute):
            self.show_club(route.body_id)
        elif isinstance(route, CommitteesRoute) and (route.hours or self.parts.current() in (HOURS, GROUP)):
            self.parts.choose(HOURS if route.hours else BOARD)
            if route.hours:
                self.hours.table.setFocus()

    @property
    def shows_hours(self) -> bool:
        return self.parts.current() == HOURS

    def show_club(self, body_id: int | None) -> None:
        """Show the page of a club or commission."""
        self.group.select_club(body_id)
        self.parts.choose(GROUP)
        self.group.choice.setFocus()

    def _show(self, loaded: CommitteesViewData) -> None:
        self._loaded = loaded
        chosen = self.choice.value()
        self.choice.set_options(
            [(None, _("All bodies")), *((body.id, f"{body.name} ({body.sitting_count})") for body in loaded.committees)]
        )
        self.choice.set_value(chosen)
        self.board.show_overview(loaded.board)
        self.hours.show_hours(loaded.hours, loaded.today.year, loaded.occasions)
        self._show_mandates()
        self._show_part()

    def _show_part(self) -> None:
        self._parts.setCurrentIndex((BOARD, GROUP, MANDATES, HOURS).index(self.parts.current()))
        is_hours, hours_widgets = self.shows_hours, (*self.hours.tools, self.hours.figures)
        for widget in (self.new_committee_button, self.add, *hours_widgets):
            widget.setVisible((widget in hours_widgets) == is_hours)
        self.header.title.setText(_("Hours given") if is_hours else _("Bodies and mandates"))
        if self._loaded is not None:
            people_count = len({mandate.person_id for detail in self._loaded.board.details for mandate in detail.seats})
            subtitle = ngettext("{count} person in office", "{count} persons in office", people_count)
            self.header.subtitle.setText(self.hours.total if is_hours else subtitle)

    def _show_mandates(self) -> None:
        if self._loaded is None:
            return
        chosen = self.choice.value()
        rows = [mandate for mandate in self._loaded.mandates if chosen in (None, mandate.body_id)]
        self.model.replace(rows)
        self._stack.setCurrentIndex(0 if rows else 1)
        self.edit_committee_button.setVisible(chosen is not None)

    def _show_editor(self, editor: RecordEditor) -> None:
        self._side.setCurrentWidget(editor)
        self._side_card.show()
        self._lay_out()

    def _lay_out(self) -> None:
        """Place the open editor beside the list, or instead of it in a narrow window."""
        is_wide = self.width() >= _WIDE
        self._parts.setVisible(self._side_card.isHidden() or is_wide)
        self.hours.set_editor_open(not self._side_card.isHidden())
        if is_wide != self._is_wide:
            self._is_wide = is_wide
            for key in ("since", "origin"):
                self.table.column_layout.set_shown(key, is_wide)
            self.hours.set_wide(is_wide)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Adapt the layout to the new size."""
        super().resizeEvent(event)
        self._lay_out()

    def _open_mandate(self, mandate: MandateRow | None, body_id: int | None = None) -> None:
        if self._loaded is None:
            return
        # The assembly has no mandates: every member belongs to it.
        committees = [body for body in self._loaded.committees if body.kind is not CommitteeKind.ASSEMBLY]
        if not committees:
            self._open_committee(None)
            return
        self._show_editor(self.mandate_editor)
        self.mandate_editor.open_mandate(
            committees,
            self._loaded.people,
            mandates=self._loaded.mandates,
            mandate=mandate,
            body_id=body_id or self.choice.value(),
            today=self._loaded.today,
        )

    def _open_mandate_by_id(self, mandate_id: int) -> None:
        if self._loaded is not None:
            self._open_mandate(next((mandate for mandate in self._loaded.mandates if mandate.id == mandate_id), None))

    def _open_committee(self, body: CommitteeRow | None) -> None:
        self._show_editor(self.committee_editor)
        self.committee_editor.open_committee(body)

    def _delete_committee(self, body: CommitteeRow) -> None:
        act(
            self._context,
            lambda _progress: self._app.committees.remove_committee(body.id, body.version),
            on_done=lambda _result: self.committee_editor.close_after_save(),
            on_refused=self.committee_editor.show_error,
            owner=self,
        )

    def _open_committee_by_id(self, body_id: int) -> None:
        if self._loaded is not None:
            self._open_committee(next((body for body in self._loaded.committees if body.id == body_id), None))

    def _edit_selected_committee(self) -> None:
        self._open_committee_by_id(self.choice.value())

    def _open_hours(self, entry: HoursRow | None) -> None:
        if self._loaded is not None:
            self._show_editor(self.hours_editor)
            self.hours_editor.open_hours(
                self._loaded.committees, self._loaded.events, self._loaded.people, entry=entry, today=self._loaded.today
            )

    def _open_rate(self) -> None:
        if self._loaded is not None:
            self._show_editor(self.rate_editor)
            self.rate_editor.open_rates(self._loaded.hours)

    def _choose_year(self, year: int) -> None:
        self._year = year
        self.load()

    def _run_action(self, work: Callable[[], Any]) -> None:
        act(self._context, lambda _progress: work(), owner=self)

    def _remove_hours(self, entries: Sequence[HoursRow]) -> None:
        for entry in entries:
            self._run_action(partial(self._app.service(VolunteeringService).remove_hours, entry.id, entry.version))

    def _ratify(self, mandate_id: int) -> None:
        if self._loaded is not None:
            self._run_action(partial(self._app.committees.ratify, mandate_id, self._loaded.today))

    def _declare(self, change: DeclarationRow) -> None:
        if self._loaded is not None:
            command = RecordDeclaration(changed_on=change.changed_on, declared_on=self._loaded.today)
            self._run_action(partial(self._app.committees.record_declaration, command))

    def _print_officers(self, changed_on: date) -> None:
        service = self._app.committees
        preview_print(
            self._context,
            self,
            lambda target, progress: service.print_officers(target, changed_on, progress),
            title=_("Persons in charge of the administration"),
            file_name=_("officers {date}.pdf", date=changed_on.isoformat()),
            progress_title=_("Writing the list"),
        )

    def _end_mandates(self, mandates: Sequence[MandateRow]) -> None:
        """End the active mandates today; the Delete key calls this instead of erasing them."""
        today = self._loaded.today if self._loaded is not None else self._context.today()
        for mandate in mandates:
            if mandate.is_sitting:
                command = EndMandate(mandate_id=mandate.id, ended_on=max(today, mandate.starts_on))
                act(self._context, partial(_end_mandate, self._app.committees, command), owner=self)

    def _show_context_menu(self, position: QPoint, mandates: Sequence[MandateRow]) -> None:
        if not mandates:
            return
        mandate = mandates[0]
        menu = PlainMenu(self)
        menu.addAction(_("Edit"), lambda: self._open_mandate(mandate))
        menu.addAction(_("End today"), lambda: self._end_mandates(mandates)).setEnabled(mandate.is_sitting)
        menu.addAction(_("All mandates of {name}", name=mandate.person), lambda: self._show_person(mandate.person))
        menu.addAction(
            _("Remove (typed by mistake)"),
            lambda: self._run_action(partial(self._app.committees.remove_mandate, mandate.id, mandate.version)),
        )
        menu.popup(position)

    def _show_person(self, name: str) -> None:
        self.choice.set_value(None)
        self.search.setText(name)
        self.model.set_search(name)

    def _close_side(self) -> None:
        self._side_card.hide()
        self._lay_out()
        self.table.setFocus()
