"""What may be done with an event beside editing it: open, close, cancel, delete, export, print."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from functools import partial

from PySide6.QtCore import QObject, Qt, Signal
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.application import Application
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.bodies.rows import BodyRow
from secretariat.directory.places import OneGroup
from secretariat.events.commands import PostponeEvent
from secretariat.events.rows import EventSheet
from secretariat.events.rules import EventState, EventStatus
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.events import attendance
from secretariat.ui.events.entries import AgendaEntry
from secretariat.ui.events.people import PeopleActions
from secretariat.ui.icons import icon
from secretariat.ui.printing import preview_print
from secretariat.ui.shown_list import OtherFormat, ShownList, export_shown
from secretariat.ui.widgets.plain import PlainMenu


class EventActions(QObject):
    """Asks the application; what was done is said by the notice bar. ``repeat_asked`` gives the ids of entries."""

    repeat_asked = Signal(object)

    def __init__(self, context: UiContext, page: QWidget) -> None:
        super().__init__(page)
        self._context = context
        self._page = page
        self.of_people = PeopleActions(context, page)

    @property
    def _app(self) -> Application:
        return self._context.opened

    def menu(self, sheet: EventSheet, edit: Callable[[], None]) -> QMenu:
        """The actions that make sense for an event as it stands."""
        app, event = self._app, sheet.row
        menu = PlainMenu(self._page)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)

        words = {  # others that the search finds them by
            _("Import participants…"): _("list tickets HelloAsso Eventbrite file registrations"),
            _("Export the people…"): _("registered Excel meals"),
            _("Half-days and attendance…"): _("attestation of attendance half-days trainees"),
        }

        def offer(text: str, name: str, call: Callable[[], object]) -> None:
            action = menu.addAction(icon(name), text)
            action.setData(words.get(text))
            action.triggered.connect(lambda _checked=False: call())

        offer(_("Edit"), "edit", edit)
        offer(_("Do again…"), "copy", lambda: self.repeat_asked.emit([f"event:{event.id}"]))
        if event.body_id is not None:
            page = OneGroup(body_id=event.body_id)
            offer(_("Page of “{name}”", name=event.body), "people", lambda: self._context.go_to(page))
        if event.state is EventState.DRAFT:
            offer(_("Open registrations"), "check", lambda: self._do(app.events.open_event, sheet))
        elif event.state in (EventState.CANCELLED, EventState.POSTPONED):
            offer(_("Restore the event"), "refresh", lambda: self._do(app.events.open_event, sheet))
        elif event.state is EventState.CLOSED:
            offer(_("Reopen registrations"), "check", lambda: self._do(app.events.open_event, sheet))
        elif event.status is not EventStatus.HELD:
            offer(_("Close registrations"), "lock", lambda: self._do(app.events.close_registrations, sheet))
        if event.status not in (EventStatus.HELD, EventStatus.CANCELLED, EventStatus.POSTPONED):
            offer(_("Postpone without a date"), "pause", lambda: self._postpone(sheet))
        menu.addSeparator()
        for entry in (*self.of_people.of_event(sheet), *attendance.entries(self._page, self._context, sheet)):
            offer(*entry)
        menu.addSeparator()
        if event.state is not EventState.CANCELLED:
            offer(_("Cancel the event"), "x", lambda: self.cancel([event.id]))
        if not sheet.registrations:
            offer(_("Delete the event"), "trash", lambda: self._do(app.events.delete_event, sheet))
        return menu

    def offer_for_several(self, menu: QMenu, entries: Sequence[AgendaEntry], groups: Sequence[BodyRow]) -> None:
        """What may be done with some lines at once; meetings among them are done again, and left alone otherwise."""
        events, ids = self._app.events, [entry.record_id for entry in entries if entry.is_event]

        def offer(there: QMenu, text: str, call: Callable[[], None]) -> None:
            there.addAction(text, lambda: act(self._context, lambda _progress: call()))

        menu.addAction(icon("copy"), _("Do again…"), lambda: self.repeat_asked.emit([each.id for each in entries]))
        if not ids:
            return
        offer(menu, _("Open registrations"), partial(events.open_events, ids))
        if groups:
            choice = PlainMenu(_("Club or commission"), menu)
            menu.addMenu(choice)
            for body_id, name in (*((each.id, each.name) for each in groups), (None, pgettext("body", "None"))):
                offer(choice, name, partial(events.give_events, ids, body_id))
        menu.addSeparator()
        for text, call in (
            (ngettext("Cancel {count} event", "Cancel {count} events", len(ids)), events.cancel_events),
            (ngettext("Delete {count} event", "Delete {count} events", len(ids)), events.delete_events),
        ):
            offer(menu, text, partial(call, ids))

    def cancel(self, event_ids: Sequence[int]) -> None:
        """Give events up; they keep their registrations."""
        events, (first, *others) = self._app.events, event_ids
        act(self._context, lambda _progress: events.cancel_events(event_ids) if others else events.cancel_event(first))

    def _do(self, call: Callable[[int, int | None], None], sheet: EventSheet) -> None:
        act(self._context, lambda _progress: call(sheet.row.id, sheet.row.version))

    def _postpone(self, sheet: EventSheet) -> None:
        app = self._app
        command = PostponeEvent(event_id=sheet.row.id, version=sheet.row.version)
        act(self._context, lambda _progress: app.events.postpone(command))

    def export(self, shown: ShownList, day: date) -> None:
        """Write what is shown as a table, or the year as a calendar, by the extension that is chosen."""
        first, last, events = date(day.year, 1, 1), date(day.year, 12, 31), self._app.events
        year = OtherFormat(
            name=_("Calendar of the year"),
            pattern="*.ics",
            write=lambda target: events.export_calendar(target, first, last),
        )
        export_shown(self._context, self._page, shown, year)

    def print_attendance(self, sheet: EventSheet) -> None:
        """Show the sheet to sign, to print or to keep."""
        name = _("Attendance sheet {title} {date}", title=sheet.row.title, date=sheet.row.starts_on.isoformat())
        app, event_id = self._app, sheet.row.id
        preview_print(
            self._context,
            self,
            lambda target, progress: app.events.write_attendance_sheet(event_id, target, progress),
            title=_("Print the sheet to sign"),
            file_name=f"{name}.pdf",
            waiting=_("Writing the attendance sheet"),
        )
