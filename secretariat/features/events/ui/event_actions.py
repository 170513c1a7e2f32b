"""Provide the event actions other than editing: open, close, cancel, delete, export and print."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from datetime import date
from functools import partial
from pathlib import Path

from PySide6.QtCore import QObject, Qt, Signal
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.application import Application
from secretariat.core.i18n import _, for_document, ngettext, pgettext
from secretariat.core.roles import Permission
from secretariat.features.events.commands.events import PostponeEvent
from secretariat.features.events.rows.events import EventDetail
from secretariat.features.events.rules.events import (
    CALLED_OFF_STATES,
    CLUB_KINDS,
    EventGroup,
    EventKind,
    EventMode,
    EventState,
    EventStatus,
)
from secretariat.features.events.ui.change_date_form import is_typed_late
from secretariat.features.events.ui.event_dialogs import (
    can_tick_attendance,
    open_attendance,
    open_badges,
    open_half_days,
)
from secretariat.features.events.ui.participant_actions import (
    ParticipantActions,
    ParticipantMenuEntry,
    add_menu_entries,
)
from secretariat.features.events.ui.participant_lists import build_caterer_list, build_organiser_list
from secretariat.features.events.ui.shared.calendar_entry import EventCalendarEntry
from secretariat.features.events.ui.shared.hookspecs import EventOrganiser
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.icons import icon
from secretariat.ui.list_export import ExportableList, ExtraExportFormat, export_list_to_file
from secretariat.ui.pdf_output import preview_print
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu

_OVER_OR_CALLED_OFF = (EventStatus.HELD, EventStatus.CANCELLED, EventStatus.POSTPONED)


class EventActions(QObject):
    """Run event actions; the notice bar shows the result. ``repeat_requested`` carries event ids."""

    repeat_requested = Signal(object)

    def __init__(self, context: UiContext, page: QWidget) -> None:
        super().__init__(page)
        self._context = context
        self._page = page
        self.participant_actions = ParticipantActions(context, page)

    @property
    def _app(self) -> Application:
        return self._context.opened

    def build_menu(self, detail: EventDetail, edit: Callable[[], None], groups: Sequence[EventOrganiser] = ()) -> QMenu:
        """Build the menu of the actions available in an event's current state."""
        event = detail.row
        menu = PlainMenu(self._page)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)

        menu.addAction(icon("edit"), _("Edit"), edit, needs=Permission.SECRETARIAT)
        menu.addAction(
            icon("copy"), _("Duplicate…"), lambda: self.repeat_requested.emit([event.id]), needs=Permission.SECRETARIAT
        )
        for group in groups:
            if group.id == event.committee_id:
                title = _("Page of “{name}”", name=group.name)
                menu.addAction(icon("people"), title, partial(self._context.go_to, group.route))

        menu.addSeparator()
        if can_tick_attendance(self._context, event):
            menu.addAction(
                icon("check"), _("Tick who was present…"), partial(open_attendance, self._page, self._context, detail)
            )
        add_menu_entries(menu, self._iter_registration_entries(detail), _("Registrations"))
        add_menu_entries(menu, self._iter_day_entries(detail), _("Day of the event"))
        add_menu_entries(menu, self.participant_actions.iter_money_actions(detail), _("Income and expenses"))

        menu.addSeparator()
        if event.state in CALLED_OFF_STATES:
            menu.addAction(
                icon("refresh"),
                _("Restore the event"),
                partial(self._run_on_event, self._app.events.open_event, detail),
            )
        title = _("Postpone or cancel") if event.status not in _OVER_OR_CALLED_OFF else _("Cancel or delete")
        add_menu_entries(menu, self._iter_removal_entries(detail), title)
        return menu

    def _iter_registration_entries(self, detail: EventDetail) -> Iterator[ParticipantMenuEntry]:
        events = self._app.events
        event = detail.row
        if event.state is EventState.DRAFT:
            yield _("Open registrations"), "check", partial(self._run_on_event, events.open_event, detail)
        elif event.state is EventState.CLOSED:
            yield _("Reopen registrations"), "check", partial(self._run_on_event, events.open_event, detail)
        elif event.status not in _OVER_OR_CALLED_OFF:
            yield _("Close registrations"), "lock", partial(self._run_on_event, events.close_registrations, detail)
        yield from self.participant_actions.iter_event_actions(detail)

    def _iter_day_entries(self, detail: EventDetail) -> Iterator[ParticipantMenuEntry]:
        event = detail.row
        if event.state is EventState.CANCELLED:
            return
        print_list = self.participant_actions.print_list
        if event.counts.taken:
            yield _("List for the organiser…"), "printer", partial(print_list, build_organiser_list, detail)
        if event.kind is not EventKind.REHEARSAL and event.mode is not EventMode.REMOTE:
            yield _("Badges…"), "card", lambda: open_badges(self._page, self._context, detail)
            if event.counts.taken:
                yield _("List for the caterer…"), "printer", partial(print_list, build_caterer_list, detail)
        if event.kind not in CLUB_KINDS and (event.group is EventGroup.TRAINING or event.starts_on != event.ends_on):
            yield _("Half-days and attendance…"), "grid", lambda: open_half_days(self._page, detail)

    def _iter_removal_entries(self, detail: EventDetail) -> Iterator[ParticipantMenuEntry]:
        event = detail.row
        if event.status not in _OVER_OR_CALLED_OFF:
            yield _("Postpone without a date"), "pause", partial(self._postpone, detail)
        if is_typed_late(event, self._context.today()) and any(row.price for row in detail.registrations):
            yield _("Cancel the event"), "x", partial(self.participant_actions.cancel_event_on_date, detail)
        elif event.state is not EventState.CANCELLED:
            yield _("Cancel the event"), "x", partial(self.cancel, [event.id])
        if not detail.registrations:
            yield _("Delete the event"), "trash", partial(self._run_on_event, self._app.events.delete_event, detail)

    def add_bulk_actions(
        self, menu: PlainMenu, entries: Sequence[EventCalendarEntry], groups: Sequence[EventOrganiser]
    ) -> None:
        """Add the actions for several selected entries to a menu, ignoring meetings."""
        events = self._app.events
        ids = [entry.record_id for entry in entries if entry.is_event]

        def add_action(target_menu: PlainMenu, text: str, call: Callable[[], None]) -> None:
            target_menu.addAction(
                text, lambda: act(self._context, lambda _progress: call()), needs=Permission.SECRETARIAT
            )

        if not ids:
            return

        menu.addAction(
            icon("copy"), _("Duplicate…"), lambda: self.repeat_requested.emit(ids), needs=Permission.SECRETARIAT
        )
        add_action(menu, _("Open registrations"), partial(events.open_events, ids))

        if groups:
            choice = PlainMenu(_("Club or commission"), menu)
            restrict(Permission.SECRETARIAT, menu.addMenu(choice))
            for group in groups:
                add_action(choice, group.name, partial(events.assign_events_to_committee, ids, group.id))
            add_action(choice, pgettext("body", "None"), partial(events.assign_events_to_committee, ids, None))

        menu.addSeparator()
        cancel_text = ngettext("Cancel {count} event", "Cancel {count} events", len(ids))
        add_action(menu, cancel_text, partial(events.cancel_events, ids))
        delete_text = ngettext("Delete {count} event", "Delete {count} events", len(ids))
        add_action(menu, delete_text, partial(events.delete_events, ids))

    @needs(Permission.SECRETARIAT)
    def cancel(self, event_ids: Sequence[int]) -> None:
        """Cancel events; they keep their registrations."""
        events = self._app.events
        if len(event_ids) == 1:
            act(self._context, lambda _progress: events.cancel_event(event_ids[0]))
        else:
            act(self._context, lambda _progress: events.cancel_events(event_ids))

    @needs(Permission.SECRETARIAT)
    def _run_on_event(self, call: Callable[[int, int | None], None], detail: EventDetail) -> None:
        act(self._context, lambda _progress: call(detail.row.id, detail.row.version))

    @needs(Permission.SECRETARIAT)
    def _postpone(self, detail: EventDetail) -> None:
        app = self._app
        command = PostponeEvent(event_id=detail.row.id, version=detail.row.version)
        act(self._context, lambda _progress: app.events.postpone(command))

    def export(self, shown: ExportableList, day: date) -> None:
        """Export the displayed list as a table, or the season of ``day`` as a calendar, by the file's extension."""
        app = self._app

        def write_calendar(target: Path) -> int:
            period = app.association.period(day)
            return app.events.export_calendar(target, period.starts_on, period.ends_on)

        calendar_format = ExtraExportFormat(
            name=_("Calendar of the year"),
            pattern="*.ics",
            write=write_calendar,
        )
        export_list_to_file(self._context, self._page, shown, calendar_format)

    def print_attendance(self, detail: EventDetail) -> None:
        """Open the print preview of an event's attendance sheet."""
        name = _("Attendance sheet {title} {date}", title=detail.row.title, date=detail.row.starts_on.isoformat())
        app = self._app
        event_id = detail.row.id
        preview_print(
            self._context,
            self,
            lambda target, progress: app.events.write_attendance_sheet(event_id, target, progress),
            title=_("Print the attendance sheet"),
            file_name=f"{for_document(name)}.pdf",
            progress_title=_("Preparing the attendance sheet"),
        )
