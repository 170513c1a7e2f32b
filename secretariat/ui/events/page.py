"""The Événements tab: the month or the list, and one event beside it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from functools import cached_property

from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from secretariat.base import formats
from secretariat.base.dates import add_months
from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.base.text import is_found
from secretariat.directory.places import NewEvent, OneEvent, OneMeeting, Place
from secretariat.events.commands import CreateEvent, EditEvent
from secretariat.events.rows import EventSheet, Promoted
from secretariat.ui.context import UiContext
from secretariat.ui.events import editor as editor_module
from secretariat.ui.events import panel as panel_module
from secretariat.ui.events import words
from secretariat.ui.events.actions import EventActions
from secretariat.ui.events.bar import ALL, EventsBar
from secretariat.ui.events.columns import event_columns
from secretariat.ui.events.editor import EventEditor
from secretariat.ui.events.entries import AgendaEntry, YearAgenda, chosen, family, heading, next_event, read_year
from secretariat.ui.events.month import MonthView
from secretariat.ui.events.panel import EventPanel
from secretariat.ui.events.views import EventViews
from secretariat.ui.live import Live
from secretariat.ui.page import Page
from secretariat.ui.scans import TakesScans
from secretariat.ui.shown_list import ShownList, list_of
from secretariat.ui.widgets.basics import column, stacked
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.split import PanelSplit


class EventsPage(Page, TakesScans):
    """The page the main window shows; it reads and writes through the application only."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self._app = context.opened
        self._loaded: YearAgenda | None = None
        self._chosen: int | None = None
        self._asked: int | None = None
        self._is_entering = False
        self.bar = EventsBar()
        self.month = MonthView(self.context.today())
        self.views = EventViews(self.month, lambda entry: heading(entry, self._today))
        self.list, self.model = self.views.list, self.views.model
        self.panel = EventPanel(context)
        self.actions_of = EventActions(context, self)
        self.live, self._live_sheet = Live(self, context), Live(self, context)
        self._build()
        self._connect()
        self._restore_state()
        self._load(self.month.day.year)

    def _build(self) -> None:
        self._right = stacked(self.panel)
        self._split = PanelSplit(self.views, self._right)
        self.setLayout(column(self.bar, (self._split, 1), spacing=0))
        self.bar.set_month(self.month.day)

    def _connect(self) -> None:
        self.bar.view_chosen.connect(self._show_view)
        self.bar.month_moved.connect(self._move_month)
        self.bar.today_asked.connect(self._go_to_today)
        self.bar.group_chosen.connect(lambda _key: self._show_entries())
        self.bar.create_asked.connect(self.new_record)
        self.bar.searched.connect(self._search)
        self.bar.search.left_down.connect(self.list.setFocus)
        self.month.day_changed.connect(self._day_changed)
        self.month.entry_chosen.connect(self._open_entry)
        self.month.entry_opened.connect(self._enter_entry)
        self.month.create_asked.connect(self._create_on)
        self.month.menu_asked.connect(self._open_menu)
        self.views.create_asked.connect(self.new_record)
        self.views.all_asked.connect(self._show_all)
        self.views.search_left.connect(self.step_back)
        self.views.near_chosen.connect(self.bar.search.setText)
        self.list.current_changed.connect(self._row_chosen)
        self.list.activated_row.connect(lambda entry: self._enter_entry(entry.id))
        self.list.edit_asked.connect(lambda _entry: self.edit_record())
        self.list.remove_asked.connect(self._remove)
        self.list.menu_asked.connect(lambda place, _rows: self._open_menu(place))
        self.panel.closed.connect(self._close_panel)
        self.panel.edit_asked.connect(self.edit_record)
        self.panel.menu_asked.connect(self._open_menu)
        self.panel.sheet_asked.connect(self._print_attendance)

    # What the window asks

    def search_field(self) -> SearchField:
        """The search of the year's events, which shows them as a list."""
        self.bar.segment.choose("list")
        return self.bar.open_search()

    def take_scan(self, code: str) -> bool:
        """At the door of the event that is shown; over the list, the letters of a code may have chosen another."""
        door = self.panel.door
        is_open = door.field.isVisible() and door.field.isEnabled() and not self.list.hasFocus()
        if is_open:
            door.desk.identify(code)
        return is_open

    def new_record(self) -> None:
        """Type a new event, on the day the keyboard is on."""
        self._create_on(self.month.day)

    def edit_record(self) -> None:
        """Edit the event beside the list."""
        sheet = self.panel.sheet
        if sheet is not None and self._loaded is not None and not self._right.isHidden():
            self.editor.open_sheet(sheet, self._loaded.defaults)
            self._show_right(self.editor)

    def go_to(self, place: Place) -> None:
        match place:
            case OneEvent(event_id):
                self.show_record(event_id)
            case NewEvent():
                self.live.when_shown(self.new_record)

    def show_record(self, record_id: int) -> None:
        """Show one event, whatever its month, with the cursor where names are typed."""
        self._is_entering = True
        self._find(record_id)

    def shown_list(self) -> ShownList:
        """What the list shows, or the month as a list with all its columns."""
        title = _("Events {month}", month=formats.month_year(self.month.day))
        if self.views.shows_month:
            return ShownList(title=title, columns=event_columns(), rows=self._shown())
        return replace(list_of(self.list), title=title)

    def export_rows(self) -> None:
        self.actions_of.export(self.shown_list(), self.month.day)

    def save_state(self) -> None:
        """Keep the view and the columns for the next start."""
        settings = self.context.settings
        if settings is not None:
            self.views.spare_columns(False)
            settings.ui["events"] = {"view": self.bar.segment.current(), "columns": self.list.columns_state()}

    def _restore_state(self) -> None:
        settings = self.context.settings
        kept = settings.ui.get("events") if settings is not None else None
        if kept:
            self.list.restore_columns_state(kept.get("columns", {}))
            self.bar.segment.choose(kept.get("view", "month"))

    def areas(self) -> list[QWidget]:
        """Where F6 goes."""
        return [self.bar, self.views.focus_target, self._right]

    def step_back(self) -> None:
        """Échap: empty and leave the search, then close the panel."""
        if self.bar.is_searching:
            self.bar.close_search()
            self._show_entries()
        elif not self._right.isHidden():
            if self._right.currentWidget() is self.panel:
                self._close_panel()
            else:
                self._leave_editor()

    # Reading

    @property
    def _today(self) -> date:
        return self._loaded.defaults.today if self._loaded is not None else self.context.today()

    def _load(self, year: int) -> None:
        self.live.ask(lambda app: read_year(app, year), self._show_loaded)

    def _show_loaded(self, loaded: YearAgenda) -> None:
        is_first = self._loaded is None
        self._loaded = loaded
        self.month.set_today(loaded.defaults.today)
        self.bar.set_year(loaded.counts)
        if is_first:
            self.month.set_day(loaded.defaults.today)
        self._show_entries()
        if is_first and self._chosen is None:
            self._choose_next()

    def _choose_next(self) -> None:
        """What runs or comes next is beside the month from the start, unless it would cover it."""
        if self._split.is_narrow:
            return
        found = next_event(self._shown(), self._app.clock.now())
        if found is not None:
            self._choose(found.record_id)

    # Showing

    def _shown(self) -> tuple[AgendaEntry, ...]:
        """The entries of the month on screen, of the family chosen; of the whole year while searching."""
        return tuple(chosen(self._in_view(), self.bar.group))

    def _in_view(self) -> list[AgendaEntry]:
        if self._loaded is None:
            return []
        day = self.month.day
        return self._loaded.of_year(day.year) if self.bar.is_searching else self._loaded.of_month(day)

    def _show_entries(self) -> None:
        if self._loaded is None:
            return
        text = self.bar.search.text() if self.bar.is_searching else ""
        view = [entry for entry in self._in_view() if is_found(text, entry.search_key)]
        counts = {key: sum(family(entry) == key for entry in view) for key, _word in words.chips()}
        self.bar.set_counts({ALL: len(view), **counts})
        self.bar.set_month(self.month.day)
        self.month.set_entries(chosen(self._loaded.entries, self.bar.group))
        self.model.replace(self._shown())
        self.month.set_chosen(f"event:{self._chosen}" if self._chosen is not None else "")
        self._show_view(self.bar.segment.current())

    def _show_view(self, view: str) -> None:
        if view == "month":
            if self.bar.is_searching:
                self.bar.close_search()
            self.views.show_month()
            return
        if self._loaded is not None and not self.model.shown_count():
            named = dict(words.chips()).get(self.bar.group, "")
            text = self.bar.search.text() if self.bar.is_searching else ""
            self.views.say_empty(text=text, family=named, has_any=bool(self._loaded.entries))
        self.views.show_list(f"event:{self._chosen}" if self._chosen is not None else "")

    def _show_all(self) -> None:
        self.bar.choose_group(ALL)

    def _search(self, text: str) -> None:
        self.model.set_search(text)
        self._show_entries()

    # The month

    def _move_month(self, by: int) -> None:
        self.month.set_day(add_months(self.month.day, by))

    def _go_to_today(self) -> None:
        self.month.set_day(self._today)

    def _day_changed(self, day: date) -> None:
        if self._asked is None and self.panel.isVisible() and self.panel.shows_elsewhere(self._chosen, day):
            self._close_panel()
        if self._loaded is None or day.year != self._loaded.year:
            self.bar.set_month(day)
            self._load(day.year)
        else:
            self._show_entries()

    # One event

    def _open_entry(self, entry_id: str) -> None:
        kind, _colon, number = entry_id.partition(":")
        if kind == "event":
            self._choose(int(number))
        else:
            self.context.go_to(OneMeeting(int(number)))

    def _enter_entry(self, entry_id: str) -> None:
        """Open an entry; the cursor goes to its door once its people are there, and not to those of another one."""
        self._is_entering = entry_id.startswith("event:")
        self._open_entry(entry_id)

    def _find(self, event_id: int) -> None:
        """Show one event in its month."""
        self._asked = event_id
        self._choose(event_id)

    def _row_chosen(self, entry: AgendaEntry | None) -> None:
        if entry is not None and entry.is_event and entry.record_id != self._chosen:
            self._choose(entry.record_id)

    def _choose(self, event_id: int) -> None:
        self._chosen = event_id
        self.month.set_chosen(f"event:{event_id}")
        self._read_sheet(event_id)

    def _read_sheet(self, event_id: int) -> None:
        self._live_sheet.ask(lambda app: app.events.sheet(event_id), self._show_sheet, on_refused=self._sheet_gone)

    def _show_sheet(self, sheet: EventSheet) -> None:
        if sheet.row.id != self._chosen:
            return
        self.panel.set_sheet(sheet)
        if self._right.isHidden() or self._right.currentWidget() is self.panel:
            self._show_right(self.panel)
        if self._asked == sheet.row.id:
            self.month.set_day(sheet.row.starts_on)
            self._asked = None
        if self._is_entering:
            self._is_entering = False
            self.panel.door.field.setFocus()

    def _sheet_gone(self, _refusal: Refusal) -> None:
        self._close_panel()

    def _show_right(self, which: QWidget) -> None:
        # Only the page shown decides how narrow the panel may be.
        (self._right.currentWidget() or which).setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        which.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        self._right.setCurrentWidget(which)
        self.views.spare_columns(which is not self.panel)
        self._split.show_panel(panel_module.WIDTH if which is self.panel else editor_module.WIDTH)

    def _close_panel(self) -> None:
        self._chosen = None
        self._live_sheet.forget()
        self.month.set_chosen("")
        self._split.hide_panel()
        self.views.focus_target.setFocus()

    # The editor

    @cached_property
    def editor(self) -> EventEditor:
        """The form of an event, built when it is first needed."""
        made = EventEditor(self.context)
        made.closed.connect(self._leave_editor)
        made.recorded.connect(self._record)
        self._right.addWidget(made)
        return made

    def _create_on(self, day: date) -> None:
        if self._loaded is not None:
            self.editor.open_new(self._loaded.defaults, day)
            self._show_right(self.editor)
            self.editor.form.focus("title")

    def _leave_editor(self) -> None:
        if self._chosen is not None and self.panel.sheet is not None:
            self._show_right(self.panel)
        else:
            self.views.spare_columns(False)
            self._split.hide_panel()
        self.views.focus_target.setFocus()

    def _record(self, command: CreateEvent | EditEvent) -> None:
        app = self._app

        def write(command: CreateEvent | EditEvent) -> tuple[int, tuple[Promoted, ...]]:
            if isinstance(command, CreateEvent):
                return app.events.create_event(command), ()
            return command.event_id, app.events.edit_event(command)

        self.editor.carry_out(self.context, command, write, self._recorded)

    def _recorded(self, found: tuple[int, tuple[Promoted, ...]]) -> None:
        event_id, promoted = found
        self._find(event_id)
        self.editor.close_recorded()
        self.panel.door.desk.say_promoted(promoted)

    # Actions

    def _remove(self, entries: Sequence[AgendaEntry]) -> None:
        """Suppr: the gentlest removal, which keeps the event and its registrations."""
        events = [entry for entry in entries if entry.is_event and entry.state.tone != "bad"]
        if events:
            self.actions_of.cancel(events[0].record_id)

    def _open_menu(self, place: QPoint) -> None:
        sheet = self.panel.sheet
        if sheet is not None and sheet.row.id == self._chosen:
            self.actions_of.menu(sheet, self.edit_record).popup(place)

    def _print_attendance(self) -> None:
        sheet = self.panel.sheet
        if sheet is not None:
            self.actions_of.print_attendance(sheet)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in (Qt.Key.Key_PageUp, Qt.Key.Key_PageDown) and self.views.shows_month:
            self._move_month(-1 if event.key() == Qt.Key.Key_PageUp else 1)
            return
        super().keyPressEvent(event)
