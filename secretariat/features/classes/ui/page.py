"""Show the classes of a season (« Cours »)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import time
from functools import partial

from PySide6.QtWidgets import QPushButton

from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import NOTHING, join_details, join_texts
from secretariat.core.roles import Permission
from secretariat.core.routes import Route
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.classes.routes import (
    ClassesRoute,
    EnrolWaitingPupilRoute,
    PrintClassListsRoute,
    PrintTimetableRoute,
)
from secretariat.features.classes.rows import ClassRow, SeasonClasses
from secretariat.features.classes.service import ClassService
from secretariat.features.classes.text import (
    format_class_dates,
    format_places_taken,
    format_pupil_count,
    format_stop,
    format_waiting_pupil,
)
from secretariat.features.classes.ui.merge_dialog import open_class_merge_dialog
from secretariat.features.classes.ui.pupil_dialog import NewPupilDialog
from secretariat.features.classes.ui.schedule_dialog import open_schedule_dialog
from secretariat.features.classes.ui.waiting_dialog import open_waiting_dialog
from secretariat.features.dues.routes import DuesScalesRoute
from secretariat.features.dues.text.class_phrases import format_slot, format_slots
from secretariat.features.dues.ui.shared.enrolment_dialog import open_enrolment_dialog, open_stopping_dialog
from secretariat.features.mail.routes import WriteToMembersRoute
from secretariat.features.members.routes import ActivityMembersRoute
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.indicator_painting import PillSpec
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.list_page import ListPage
from secretariat.ui.kit.menus import MenuItem
from secretariat.ui.kit.record_inspector import RecordSummary
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, set_shown, with_accessible_name
from secretariat.ui.widgets.combo_field import ComboField


class ClassesPage(ListPage[ClassRow]):
    """The list of classes. ``year`` is the starting year of the season that the user chose, if she did."""

    title = N_("Classes")
    empty_icon = "people"
    empty_title = N_("No classes in this season")
    empty_hint = N_("A class is added with its price, under “Rates”.")
    link_count = 3

    def __init__(self, context: UiContext) -> None:
        super().__init__(context)
        self.year: int | None = None
        self._season_labels: Mapping[int, str] = {}
        self._is_next_season_open = False
        self.seasons = with_accessible_name(ComboField(), _("Season"), min_width=180)
        self.seasons.activated.connect(lambda _index: self.show_season(self.seasons.value()))
        self.header.add_filters(self.seasons)
        self.seasons.hide()

        self.print_timetable = button(
            _("Print the timetable"), icon="calendar", on=lambda: context.go_to(PrintTimetableRoute(self.year))
        )
        self.print_lists = button(
            _("Print all the lists"), icon="printer", on=lambda: context.go_to(PrintClassListsRoute(year=self.year))
        )
        self.header.add_actions(self.print_timetable, self.print_lists)
        self.list.bar.insertWidget(self.list.bar.indexOf(self.list.columns), self._build_add_button())
        self.show_season(None)

    def show_season(self, year: int | None) -> None:
        """List the classes of the season that starts in ``year``, or of the running one."""
        self.year = year
        self.live.set_query(lambda app: app.service(ClassService).classes(year), self._show_classes)

    def _show_classes(self, classes: SeasonClasses) -> None:
        labels = self._season_labels = classes.season_labels
        self._is_next_season_open = classes.is_next_season_open
        self.seasons.set_options([(year, _("Season {year}", year=text)) for year, text in labels.items()])
        self.seasons.set_value(classes.season.year)
        set_shown(self.seasons, len(labels) > 1)
        self.header.set_actions_shown(bool(classes.rows))
        self.show_rows(classes.rows)

    def go_to(self, route: Route) -> None:
        if isinstance(route, ClassesRoute):
            self.show_season(route.year)
            if route.activity_id is not None:
                self.live.call_when_loaded(partial(self.select_row, route.activity_id))
        if isinstance(route, EnrolWaitingPupilRoute) and route.activity_id and route.year:
            open_enrolment_dialog(
                self, [route.party_id], route.year, is_year_chosen=True, added_ids=[route.activity_id]
            )

    def build_empty_actions(self) -> list[QPushButton]:
        return [self._build_add_button()]

    def _build_add_button(self) -> QPushButton:
        return button(_("Add a class…"), icon="plus", on=lambda: self.context.go_to(DuesScalesRoute()))

    def add_columns(self, columns: Columns[ClassRow]) -> None:
        columns.add_name("name", _("Class"), lambda row: row.name, width=190, stretch=2)
        columns.add_text("slots", _("Schedule"), _format_hours, width=280, stretch=5, sort=_get_first_lesson)
        columns.add_text("places", _("Place"), _format_places, width=160, stretch=2, is_hidden=True)
        columns.add_text("teacher", _("Teacher"), lambda row: row.schedule.teacher or NOTHING, width=140, stretch=1)
        columns.add_number(
            "pupils", _("Pupils"), lambda row: len(row.pupils), format_places_taken, width=100, is_brief=True
        )
        columns.add_number("to_renew", pgettext("pupils", "To renew"), lambda row: len(row.to_renew), width=112)
        columns.add_number("waiting", pgettext("pupils", "Waiting"), lambda row: len(row.waiting), width=100)

    def format_footer(self, rows: Sequence[ClassRow]) -> str:
        pupil_ids = {party_id for row in rows for party_id in row.pupils}
        return join_details(ngettext("{count} class", "{count} classes", len(rows)), format_pupil_count(len(pupil_ids)))

    def summarize(self, row: ClassRow) -> RecordSummary:
        lessons = (capitalise_first(format_slot(slot)) for slot in row.schedule.slots)
        dates = "" if row.stopped_on else format_class_dates(row.schedule)
        return RecordSummary(
            row.name,
            [row.schedule.teacher],
            {
                _("Schedule"): join_texts(*lessons, dates, separator="\n"),
                _("Waiting list"): "\n".join(map(format_waiting_pupil, row.waiting)),
                format_pupil_count(len(row.pupils)): "\n".join(row.pupils.values()),
                _("{count} to renew", count=len(row.to_renew)): "\n".join(row.to_renew.values()),
            },
            _describe_places(row),
        )

    def list_actions(self, row: ClassRow) -> list[MenuItem]:
        go_to = self.context.go_to
        year = row.season.year
        reader_ids = row.pupils or row.last_pupil_ids
        return [
            (_("Teacher’s list"), partial(go_to, PrintClassListsRoute(row.id, year)), not row.stopped_on),
            (_("Enrol a pupil"), partial(self._enrol_pupil, row), not row.stopped_on and Permission.COMMON),
            *([(_("See the waiting list"), partial(open_waiting_dialog, self, row), True)] if row.waiting else ()),
            (_("Edit the schedule and places"), partial(self.edit, row), Permission.COMMON),
            (_("Write to the pupils"), partial(self._write_to, reader_ids), bool(reader_ids) and Permission.COMMON),
            (_("See the pupils’ records"), partial(go_to, ActivityMembersRoute(row.id, year)), True),
            (
                _("Write to those yet to renew"),
                partial(self._write_to, row.to_renew),
                bool(row.to_renew) and Permission.COMMON,
            ),
            (
                _("Stop the class"),
                partial(open_stopping_dialog, self, row.id, year),
                bool(row.pupils) and Permission.COMMON,
            ),
            (
                _("Merge with another class"),
                partial(self._merge, row),
                len(self.rows) > 1 and Permission.MONEY,
            ),
        ]

    def edit(self, row: ClassRow | None) -> None:
        if row is not None:
            open_schedule_dialog(self, row, self.rows)

    def _request_delete(self, row: ClassRow) -> None:
        self.context.notify(_("A class is removed with its price, under “Rates”."), kind="refused")

    @needs(Permission.COMMON)
    def _enrol_pupil(self, row: ClassRow) -> None:
        app = self.context.opened
        act(
            self.context,
            lambda _progress: app.members.picker_rows(),
            on_done=lambda members: NewPupilDialog(self, row, members).open(),
            owner=self,
        )

    def _merge(self, row: ClassRow) -> None:
        open_class_merge_dialog(self, row, self.rows, self._season_labels, asks_season=self._is_next_season_open)

    def _write_to(self, party_ids: Iterable[int]) -> None:
        self.context.go_to(WriteToMembersRoute(tuple(party_ids)))


def _format_hours(row: ClassRow) -> str:
    if row.stopped_on:
        return format_stop(row)
    return capitalise_first(format_slots(replace(slot, place="") for slot in row.schedule.slots)) or NOTHING


def _format_places(row: ClassRow) -> str:
    return join_details(*dict.fromkeys(slot.place for slot in row.schedule.slots)) or NOTHING


def _get_first_lesson(row: ClassRow) -> tuple[int, time]:
    """Return a key that sorts classes through the week, and last those without a lesson."""
    return min(((slot.weekday, slot.starts or time.min) for slot in row.schedule.slots), default=(7, time.min))


def _describe_places(row: ClassRow) -> PillSpec | None:
    if row.stopped_on:
        return PillSpec(text=format_stop(row), tone="warn")
    if row.schedule.capacity is None:
        return None

    free = row.schedule.capacity - len(row.pupils)
    if free > 0:
        return PillSpec(text=ngettext("{count} place left", "{count} places left", free), tone="ok")
    if free < 0:
        return PillSpec(text=ngettext("{count} pupil too many", "{count} pupils too many", -free), tone="warn")
    return PillSpec(text=pgettext("event", "Full"), tone="warn")
