"""The Événements tab: the month or the list, and one event beside it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from typing import TYPE_CHECKING

from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.base import formats
from secretariat.base.dates import add_months
from secretariat.base.i18n import _
from secretariat.base.text import is_found
from secretariat.directory.places import NewEvent, NextSeason, OneEvent, OneMeeting, Place
from secretariat.ui.context import UiContext
from secretariat.ui.events import words
from secretariat.ui.events.actions import EventActions
from secretariat.ui.events.bar import ALL, EventsBar
from secretariat.ui.events.columns import event_columns
from secretariat.ui.events.entries import AgendaEntry, YearAgenda, chosen, family, next_event, read_year
from secretariat.ui.events.sides import EventSides
from secretariat.ui.live import Live
from secretariat.ui.scans import TakesScans
from secretariat.ui.shown_list import ShownList, list_of
from secretariat.ui.widgets.basics import column
from secretariat.ui.widgets.fields import SearchField

if TYPE_CHECKING:
    from secretariat.seasons.rules.occasions import Occasion


class EventsPage(EventSides, TakesScans):
    """The page the main window shows; it reads and writes through the application only."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(context, parent)
        self.bar = EventsBar()
        self.list, self.model = self.views.list, self.views.model
        self.actions_of = EventActions(context, self)
        self.live = Live(self, context)
        self.setLayout(column(self.bar, (self._split, 1), spacing=0))
        self.bar.set_month(self.month.day)
        self._connect()
        self._restore_state()
        self._load(self.month.day.year)

    def _connect(self) -> None:
        self.bar.view_chosen.connect(self._show_view)
        self.bar.month_moved.connect(self._move_month)
        self.bar.today_asked.connect(self._go_to_today)
        self.bar.group_chosen.connect(lambda _key: self._show_entries())
        self.bar.create_asked.connect(self.new_record)
        self.bar.repeat_asked.connect(self.repeat_record)
        self.actions_of.repeat_asked.connect(self._repeat)
        self.bar.searched.connect(self._search)
        self.bar.search.left_down.connect(self.list.setFocus)
        self.month.day_changed.connect(self._day_changed)
        self.month.entry_chosen.connect(self._open_entry)
        self.month.entry_opened.connect(self._enter_entry)
        self.month.create_asked.connect(self._create_on)
        self.month.menu_asked.connect(self._open_menu)
        self.views.create_asked.connect(self.new_record)
        self.views.repeat_asked.connect(lambda: self._repeat(()))
        self.views.all_asked.connect(self._show_all)
        self.views.search_left.connect(self.step_back)
        self.views.near_chosen.connect(self.bar.search.setText)
        self.list.current_changed.connect(self._row_chosen)
        self.list.activated_row.connect(lambda entry: self._enter_entry(entry.id))
        self.list.edit_asked.connect(lambda _entry: self.edit_record())
        self.list.remove_asked.connect(self._remove)
        self.list.menu_asked.connect(self._open_menu_of)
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
            self.editor.open_sheet(sheet, self._loaded)
            self._show_right(self.editor)

    def repeat_record(self) -> None:
        """Do again the lines that are selected, else the event that is shown, else the season of the month."""
        self.live.when_shown(lambda: self._repeat(self._in_hand()))

    def go_to(self, place: Place) -> None:
        match place:
            case OneEvent(event_id, registration_id):
                self._sought = registration_id
                self.show_record(event_id)
            case NewEvent(body_id):
                self.live.when_shown(lambda: self._create_on(self.month.day, body_id))
            case NextSeason():
                self._repeat(())

    def show_record(self, record_id: int) -> None:
        """Show one event, whatever its month, with the cursor where names are typed."""
        self._is_entering = True
        self._find(record_id)

    def menu_in_hand(self) -> tuple[str, QMenu] | None:
        if (sheet := self.panel.sheet) is None or sheet.row.id != self._chosen:
            return None
        return sheet.row.title, self.actions_of.menu(sheet, self.edit_record)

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

    def _load(self, year: int) -> None:
        self.live.ask(lambda app: read_year(app, year), self._show_loaded)

    def _show_loaded(self, loaded: YearAgenda) -> None:
        is_first = self._loaded is None
        self._loaded = loaded
        self.month.set_today(loaded.defaults.today)
        self.bar.set_year(loaded.counts)
        if "editor" in vars(self):
            self.editor.offer(loaded)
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

    def _row_chosen(self, entry: AgendaEntry | None) -> None:
        if entry is not None and entry.is_event and entry.record_id != self._chosen:
            self._choose(entry.record_id)

    # Actions

    def _remove(self, entries: Sequence[AgendaEntry]) -> None:
        """Suppr: the gentlest removal, which keeps the event and its registrations."""
        events = [entry for entry in entries if entry.is_event and entry.state.tone != "bad"]
        if events:
            self.actions_of.cancel([entry.record_id for entry in events])

    def _in_hand(self) -> list[str]:
        selected = [] if self.views.shows_month else [entry.id for entry in self.list.selected_rows()]
        return selected or ([] if self._chosen is None else [f"event:{self._chosen}"])

    def _repeat(self, keys: Sequence[str]) -> None:
        from secretariat.ui.seasons.dialog import RepeatDialog

        dialog = RepeatDialog(self, self.context, keys, self.month.day)
        dialog.made.connect(self._show_made)
        dialog.open()

    def _show_made(self, first: Occasion) -> None:
        if first.is_meeting or self._split.is_narrow:  # there its panel would cover the month
            self.month.set_day(first.day)
        else:
            self._find(int(first.key.partition(":")[2]))

    def _open_menu_of(self, place: QPoint, entries: Sequence[AgendaEntry]) -> None:
        if len(entries) == 1 and entries[0].is_event:
            self._open_menu(place)
        elif self._loaded is not None:
            menu = self.list.menu_for(entries)
            self.actions_of.offer_for_several(menu, entries, self._loaded.groups)
            menu.popup(place)

    def _open_menu(self, place: QPoint) -> None:
        if (in_hand := self.menu_in_hand()) is not None:
            in_hand[1].popup(place)

    def _print_attendance(self) -> None:
        sheet = self.panel.sheet
        if sheet is not None:
            self.actions_of.print_attendance(sheet)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in (Qt.Key.Key_PageUp, Qt.Key.Key_PageDown) and self.views.shows_month:
            self._move_month(-1 if event.key() == Qt.Key.Key_PageUp else 1)
            return
        super().keyPressEvent(event)
