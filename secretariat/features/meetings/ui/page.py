"""Show the « Réunions » page: the list of meetings and the views of the selected meeting."""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property, partial
from typing import TYPE_CHECKING, TypeVar

from PySide6.QtCore import QObject, QPoint, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.core.routes import MemberRoute, Route, StatutesRoute, TaskMeetingRoute
from secretariat.db.change_feed import Changes
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.mail.routes import MailingRoute
from secretariat.features.meetings.commands import SaveAgendaItem, SaveDocument, SaveMeeting
from secretariat.features.meetings.routes import (
    AttendanceSheetRoute,
    CertifiedExtractRoute,
    FilingPackRoute,
    MeetingRoute,
    MeetingStep,
    NewMeetingRoute,
)
from secretariat.features.meetings.rows import AgendaRow, DocumentRow, MeetingDetail, MeetingRow
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.ui.alert_strip import MeetingAlertStrip
from secretariat.features.meetings.ui.attendance_table import is_tick_change
from secretariat.features.meetings.ui.electoral_roll import ElectoralRollView
from secretariat.features.meetings.ui.meeting_actions import MeetingActions
from secretariat.features.meetings.ui.meeting_list import MeetingList
from secretariat.features.meetings.ui.meeting_list_columns import build_meeting_list_columns
from secretariat.features.meetings.ui.meeting_menus import MeetingMenus
from secretariat.features.meetings.ui.meeting_overview import MeetingView
from secretariat.features.meetings.ui.minutes.editor_screen import MinutesView, is_minutes_only_change
from secretariat.features.meetings.ui.minutes.search_highlight import MinutesSearchHighlighter
from secretariat.features.meetings.ui.page_data import (
    MeetingListData,
    MeetingOverviewData,
    NewMeetingData,
    load_meeting_list,
    load_meeting_overview,
    load_new_meeting_data,
)
from secretariat.features.meetings.ui.prefecture_pack_dialog import open_prefecture_pack_dialog
from secretariat.features.meetings.ui.shared.hookspecs import MEETING_TOOLS
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.barcode_scanner import ScanHandler
from secretariat.ui.context import UiContext
from secretariat.ui.kit.subview_frame import MeetingSubview
from secretariat.ui.list_export import ExportableList, build_exportable_list
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, column, make_stack, row
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.file_drop import FileDropFilter
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.layout_containers import make_centred_panel
from secretariat.ui.widgets.page_header import PageHeader
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_view import RowTableView

if TYPE_CHECKING:
    from secretariat.features.committees.rows import CommitteeRow
    from secretariat.features.meetings.ui.agenda_item_editor import AgendaItemEditor
    from secretariat.features.meetings.ui.attendance_entry_view import AttendanceView
    from secretariat.features.meetings.ui.document_title_editor import DocumentTitleEditor
    from secretariat.features.meetings.ui.meeting_forms import MeetingEditor
    from secretariat.features.meetings.ui.proxies_view import ProxiesView

P = TypeVar("P", bound="MeetingSubview | MinutesView")
E = TypeVar("E", bound=FormPanel)

_MIN_DETAIL_WIDTH = 640
_MIN_WIDTH_BESIDE_ATTENDANCE = 1180  # in a narrower page, the list of meetings would squeeze its buttons


class MeetingsPage(Page, ScanHandler):
    """Show the meetings in the main window. All reads and writes go through the application."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self.app = context.opened
        self._requested_id: int | None = None
        self._is_editing_minutes = False
        self._is_ticking = False
        self._came_from_minutes = False

        self.list = MeetingList()
        self.view = MeetingView(is_club=not context.member_kind.has_organisations)
        self.record_actions = MeetingActions(self, self.view)
        self.record_menus = MeetingMenus(self, self.view, self.record_actions)
        self.editing = MeetingEditorController(self)
        self._empty = EmptyState("meeting", _("Select a meeting"), _("Its details will appear here."), has_help=False)
        self._empty_panel = make_centred_panel(self._empty, "window")
        self.right = make_stack(self._empty_panel, self.view)

        self.header = PageHeader(_("Meetings"), export=self.export_rows)
        self.header.add_main_action(button(_("New meeting"), "primary", icon="plus", on=self.new_record, tip="Ctrl+N"))
        self.setLayout(column(self.header, (row(self.list, (self.right, 1), spacing=0), 1), spacing=0))
        # Keep hidden sub-views from widening the window.
        self.right.setMinimumWidth(_MIN_DETAIL_WIDTH)

        self._list_query = LiveQuery(self, context, load_meeting_list, self._show_rows)
        self._meeting_query = LiveQuery(self, context)
        self._alerts = MeetingAlertStrip(context, self.view)
        self.view.rules.add_alerts(self._alerts)
        self.right.currentChanged.connect(self._on_subview_changed)
        connect_page_signals(self)

    # Called by the main window

    def search_field(self) -> SearchField | None:
        return None if self.list.isHidden() else self.list.search

    def get_help_page(self) -> str:
        """Return the page of the guide about the minutes, or about the step shown of a general assembly."""
        detail = self.view.detail
        if detail is None or not self.is_on_meeting():
            return ""
        if detail.kind not in ASSEMBLIES:
            return "compte-rendu" if self._is_showing("minutes") else ""

        if self._is_showing("proxies"):
            return "ag-pouvoirs"
        if self._is_showing("attendance"):
            return "ag-seance"
        if self._is_showing("minutes"):
            return "ag-proces-verbal"
        return "ag-preparer" if detail.state is MeetingState.DRAFT else "ag-calendrier"

    def _is_showing(self, subview: str) -> bool:
        """Return whether a sub-view is the current one, without reading its cached property, which would build it."""
        return self.right.currentWidget() is vars(self).get(subview)

    def handle_scan(self, code: str) -> bool:
        """Pass a scanned code to the current sub-view. Return whether it was handled."""
        subview = self.right.currentWidget()
        return isinstance(subview, ScanHandler) and subview.handle_scan(code)

    def is_on_meeting(self) -> bool:
        """Return whether the current sub-view belongs to one existing meeting."""
        if self._is_showing("editor"):
            return not self.editor.is_new
        return self.view.detail is not None

    @needs(Permission.SECRETARIAT)
    def new_record(self) -> None:
        """Open the form for a new meeting."""
        app = self.app
        act(self.context, lambda _progress: load_new_meeting_data(app), on_done=self.editing.open_new, owner=self)

    @needs(Permission.SECRETARIAT)
    def edit_record(self) -> None:
        """Edit the meeting shown or, in its minutes, the block under the cursor."""
        if self._is_showing("minutes"):
            self.minutes.edit_current_passage()
        elif self.view.detail is not None:
            act(
                self.context, lambda _p: self.app.committees.committees(), on_done=self.editing.edit_meeting, owner=self
            )

    def go_to(self, route: Route) -> None:
        """Open the meeting or action that the route names."""
        for tool in MEETING_TOOLS.enabled(self.context.features):
            if isinstance(route, tool.route):
                self._call_when_loaded(partial(self.record_actions.open_tool_for_nearest_meeting, tool))

        match route:
            case TaskMeetingRoute(task_meeting_id):
                self.go_to(MeetingRoute(task_meeting_id))
            case MeetingRoute(meeting_id, step, quoted):
                if quoted is not None:
                    MinutesSearchHighlighter(self.minutes, meeting_id, quoted)
                self._list_query.call_when_loaded(lambda: self._go_to_meeting(meeting_id, step))
            case NewMeetingRoute():
                self.new_record()
            case AttendanceSheetRoute():
                self._call_when_loaded(self.record_actions.print_attendance)
            case CertifiedExtractRoute():
                self._call_when_loaded(self._ask_extract)
            case FilingPackRoute():
                self._call_when_loaded(self._open_filing_pack)

    def _go_to_meeting(self, meeting_id: int | None, step: MeetingStep) -> None:
        if meeting_id is not None:
            self.show_record(meeting_id)
        if step is not MeetingStep.PREPARE:
            self._meeting_query.call_when_loaded(lambda: self._go_to_step_if_shown(meeting_id, step))

    def _go_to_step_if_shown(self, meeting_id: int | None, step: MeetingStep) -> None:
        """Go to a step, unless the requested meeting no longer exists and another one is shown."""
        if meeting_id is None or (self.view.detail is not None and self.view.detail.id == meeting_id):
            self.go_to_step(step)

    def _open_filing_pack(self) -> None:
        if self.view.detail is not None:
            open_prefecture_pack_dialog(self.context, self, self.view.detail)

    def _ask_extract(self) -> None:
        if self.view.detail is not None:
            self.record_actions.print_actions.open_extract_dialog(self.view.detail)

    def _call_when_loaded(self, call: Callable[[], object]) -> None:
        """Call a function once the list and the selected meeting are loaded."""
        self._list_query.call_when_loaded(lambda: self._meeting_query.call_when_loaded(call))

    def show_record(self, record_id: int) -> None:
        """Show a meeting, clearing the filters if they hide it."""
        self._requested_id = record_id
        is_listed = self.list.select_meeting(record_id)
        if not is_listed:
            self.list.clear_filters()
            self.list.select_meeting(record_id)
        self.right.setCurrentWidget(self.view)

    def show_new(self, meeting_id: int) -> None:
        """Reload the list and show a newly created meeting."""
        self.list.clear_filters()  # this reselects the previous meeting, so it must come first
        self._requested_id = meeting_id
        self.load()

    def show_saved(self, meeting_id: int) -> None:
        """Close the editor and show the saved meeting."""
        self.editor.close_after_save()
        self.show_new(meeting_id)

    def get_exportable_list(self) -> ExportableList:
        """Return the table to print or export: that of the current sub-view, even if empty, or else the meetings."""
        subview = self.right.currentWidget() or self.view
        if exportable := super().get_exportable_list():
            return exportable
        if tables := subview.findChildren(RowTableView):
            return build_exportable_list(next(iter(tables)))
        return ExportableList(title=_("Meetings"), columns=build_meeting_list_columns(), rows=self.list.shown_rows())

    def export_rows(self) -> None:
        """Preview the minutes if they are shown, otherwise export the current list."""
        if self._is_showing("minutes"):
            self.minutes.workflow.show_pdf()
        else:
            super().export_rows()

    def print_rows(self) -> None:
        """Preview the minutes if they are shown, otherwise print the current list."""
        if self._is_showing("minutes"):
            self.minutes.workflow.show_pdf()
        else:
            super().print_rows()

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        subview = self.right.currentWidget()
        return subview.focus_areas() if isinstance(subview, MinutesView) else [self.header, self.list, self.right]

    def on_escape(self) -> None:
        """Handle Escape: go from a sub-view back to the meeting, then to the list."""
        if self.right.currentWidget() is self.view:
            self.view.show_side(None)
            self.list.view.setFocus()
        else:
            self._go_back()

    # Loading

    def load(self) -> None:
        """Reload the list of meetings and the meeting shown."""
        self._list_query.reload()

    def _show_rows(self, data: MeetingListData) -> None:
        self.list.show_rows(data.rows, data.today, self._requested_id, data.search_texts)

    def on_meeting_selected(self, row: MeetingRow | None) -> None:
        """Load and show the meeting selected in the list. ``row`` is None if the list is empty."""
        if row is None:  # the form of the very first meeting may be open
            if self.view.detail is not None:
                self.right.setCurrentWidget(self._empty_panel)
            return

        is_other_meeting = self.view.detail is None or self.view.detail.id != row.id
        self._requested_id = row.id
        if is_other_meeting:
            self.view.show_side(None)
            self.right.setCurrentWidget(self.view)
        self._meeting_query.set_query(partial(load_meeting_overview, meeting_id=row.id), self._on_meeting_loaded)

    def _on_meeting_loaded(self, overview: MeetingOverviewData) -> None:
        if overview.detail.id != self._requested_id:
            return

        self.view.show_meeting(overview.detail, overview.roll, overview.plan, overview.suggestions)
        self.view.quorum.show_quorum(overview.roll, overview.quorum)
        self.view.show_later_statutes(overview.later_statutes_on)
        self.view.show_advice(overview.offers_statutes, overview.minors_without_guardian)
        self.view.show_unrenewed(overview.unrenewed_names, overview.unlisted_ids)
        self.view.can_quote_minutes = overview.can_quote_minutes

        self._alerts.watch(overview.detail.id)

        if self.right.currentWidget() is self._empty_panel:
            self.right.setCurrentWidget(self.view)
        subview = self.right.currentWidget()
        if isinstance(subview, ElectoralRollView):
            subview.show_roll(overview.detail, overview.roll)

    # Navigation

    def go_to_step(self, step: str) -> None:
        """Go to a :class:`MeetingStep` of the meeting shown. Qt signals pass the step as a plain string."""
        detail = self.view.detail
        step = MeetingStep(step)
        if detail is None:
            return

        if step is MeetingStep.PREPARE:
            self.view.show_side(None)
            self.view.agenda.items.setFocus()
        elif step is MeetingStep.CONVENE:
            self._go_to_convocations(detail)
        elif step is MeetingStep.SECOND:
            self.record_actions.call_second_meeting()
        elif step is MeetingStep.ROLL:
            if self.view.roll is not None:
                self.roll.show_roll(detail, self.view.roll)
            self.right.setCurrentWidget(self.roll)
            self.roll.table.setFocus()
        elif step is MeetingStep.PROXIES:
            self.proxies.open_meeting(detail)
            self.right.setCurrentWidget(self.proxies)
        elif step is MeetingStep.ATTEND:
            self.attendance.open_meeting(detail)
            self.right.setCurrentWidget(self.attendance)
            self.attendance.search.take_focus()
        else:
            self.minutes.open_meeting(detail.id)
            self.right.setCurrentWidget(self.minutes)
            self.minutes.take_focus()

    def _go_to_convocations(self, detail: MeetingDetail) -> None:
        """Go to the mailing that is under way or has unsent convocations, or else to the composer."""
        if detail.sending_id:
            self.context.go_to(MailingRoute(detail.sending_id))
        elif detail.to_send_count:
            self.context.go_to(MailingRoute(next(mailing.id for mailing in detail.mailings if mailing.has_unsent)))
        else:
            self.record_actions.compose_convocations()

    def _open_attendance_from_minutes(self) -> None:
        """Show the attendance list, and the totals over it for a past assembly whose names are not ticked."""
        detail = self.view.detail
        self.go_to_step(MeetingStep.ATTEND)
        if detail is None or detail.kind not in ASSEMBLIES or not self.context.can_write(Permission.SECRETARIAT):
            return
        if detail.totals is not None or (detail.held_on < detail.today and not detail.has_attendance):
            self.attendance.offer_totals()

    def _go_back(self) -> None:
        """Leave a sub-view for the minutes if it was opened from them, or else for the overview."""
        if self._came_from_minutes and self._is_showing("attendance"):
            self.go_to_step(MeetingStep.MINUTES)
        else:
            self.show_meeting()

    def show_meeting(self) -> None:
        """Return to the meeting overview and focus the list."""
        self.right.setCurrentWidget(self.view if self.view.detail is not None else self._empty_panel)
        self.list.view.setFocus()

    def _on_subview_changed(self, _index: int) -> None:
        """Give the whole tab to the minutes editor, and ignore its autosaves, or the ticks, in the other queries."""
        is_writing = isinstance(self.right.currentWidget(), MinutesView)
        self._show_list_if_room()
        # These views bring their own header, and need the height.
        self.header.setHidden(isinstance(self.right.currentWidget(), (MinutesView, MeetingSubview)))

        was_writing = self._is_editing_minutes
        self._is_editing_minutes = is_writing
        self._came_from_minutes = was_writing
        was_ticking = self._is_ticking
        self._is_ticking = self._is_showing("attendance")
        for live in (self._list_query, self._meeting_query):
            live.is_already_shown = self._is_hidden_change
            if was_writing or was_ticking:
                live.refresh()

    def _show_list_if_room(self) -> None:
        is_narrow = self.width() < theme.current().px(_MIN_WIDTH_BESIDE_ATTENDANCE)
        self.list.setHidden(self._is_showing("minutes") or (is_narrow and self._is_showing("attendance")))

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._show_list_if_room()

    def _is_hidden_change(self, changes: Changes) -> bool:
        if self._is_ticking:
            return is_tick_change(changes)
        return self._is_editing_minutes and is_minutes_only_change(changes)

    def open_menu_at(self, position: QPoint) -> None:
        """Open the actions menu of the meeting shown at a screen position."""
        self.record_menus.build_menu().popup(position)

    # Sub-views and editors, created on first use

    def _add_subview(self, view: P) -> P:
        view.left.connect(self._go_back)
        if isinstance(view, MeetingSubview):
            view.back.show()
        self.right.addWidget(view)
        return view

    def _connect_editor(self, editor: E, save: Callable[..., None]) -> E:
        editor.closed.connect(self.editing.leave_editor)
        editor.recorded.connect(save)
        return editor

    @cached_property
    def roll(self) -> ElectoralRollView:
        """Return the view of the electoral roll."""
        return self._add_subview(ElectoralRollView(self.context))

    @cached_property
    def attendance(self) -> AttendanceView:
        """Return the attendance view."""
        from secretariat.features.meetings.ui.attendance_entry_view import AttendanceView

        view = self._add_subview(AttendanceView(self.context))
        view.minutes_requested.connect(lambda: self.go_to_step(MeetingStep.MINUTES))
        view.second_meeting_added.connect(self.show_new)
        return view

    @cached_property
    def proxies(self) -> ProxiesView:
        """Return the view in which proxies are recorded."""
        from secretariat.features.meetings.ui.proxies_view import ProxiesView

        return self._add_subview(ProxiesView(self.context))

    @cached_property
    def minutes(self) -> MinutesView:
        """Return the view in which minutes are edited."""
        view = self._add_subview(MinutesView(self.context))
        view.attendance_requested.connect(self._open_attendance_from_minutes)
        return view

    @cached_property
    def editor(self) -> MeetingEditor:
        """Return the meeting editor."""
        from secretariat.features.meetings.ui.meeting_forms import MeetingEditor

        editor = self._connect_editor(
            MeetingEditor(
                self.context.drafts, self.context.features, is_short=not self.context.member_kind.has_organisations
            ),
            self.editing.save_meeting,
        )
        self.right.addWidget(editor)
        return editor

    @cached_property
    def item_editor(self) -> AgendaItemEditor:
        """Return the agenda item editor."""
        from secretariat.features.meetings.ui.agenda_item_editor import AgendaItemEditor

        return self._connect_editor(AgendaItemEditor(self.context), self.editing.save_item)

    @cached_property
    def document_editor(self) -> DocumentTitleEditor:
        """Return the editor of document titles."""
        from secretariat.features.meetings.ui.document_title_editor import DocumentTitleEditor

        return self._connect_editor(DocumentTitleEditor(self.context.drafts), self.editing.save_document)


def connect_page_signals(page: MeetingsPage) -> None:
    """Connect the signals of the meetings page's widgets to their actions."""
    editing = page.editing
    page.list.chosen.connect(page.on_meeting_selected)
    page.view.rules.statutes_requested.connect(lambda: page.context.go_to(StatutesRoute()))
    page.view.departures_button.clicked.connect(lambda: page.context.go_to(page.view.departures_route))
    page.view.member_requested.connect(lambda party_id: page.context.go_to(MemberRoute(party_id)))
    page.list.entered.connect(lambda _row: page.view.main.setFocus())
    page.list.create_requested.connect(page.new_record)
    page.list.edit_requested.connect(page.edit_record)
    page.list.menu_requested.connect(page.open_menu_at)
    page.record_actions.step_requested.connect(page.go_to_step)
    page.record_actions.create_requested.connect(page.new_record)
    page.record_actions.edit_requested.connect(page.edit_record)
    page.record_actions.meeting_added.connect(page.show_new)

    view = page.view
    for tool in MEETING_TOOLS.enabled(page.context.features):
        if tool.file_extensions:
            FileDropFilter(page, partial(page.record_actions.open_tool, tool), page.is_on_meeting, tool.file_extensions)

    view.step_requested.connect(page.go_to_step)
    view.documents_requested.connect(page.record_menus.open_documents_menu)
    view.more_requested.connect(page.record_menus.open_menu)

    view.agenda.add_requested.connect(lambda: editing.edit_item(None))
    view.agenda.items.opened.connect(editing.edit_item)
    view.agenda.items.moved.connect(page.record_actions.move_item)
    view.agenda.items.removed.connect(page.record_actions.remove_item)
    view.agenda.suggestions_accepted.connect(page.record_actions.add_suggested_items)

    view.planning.calendar_requested.connect(page.record_actions.export_calendar)
    view.documents.announce_requested.connect(lambda: editing.edit_document(None))
    view.documents.rename_requested.connect(editing.edit_document)
    view.quorum.roll_requested.connect(lambda: page.go_to_step(MeetingStep.ROLL))


class MeetingEditorController(QObject):
    """Open the editors of the meetings page and run the commands that they emit."""

    def __init__(self, page: MeetingsPage) -> None:
        super().__init__(page)
        self._page = page

    @needs(Permission.SECRETARIAT)
    def open_new(self, data: NewMeetingData) -> None:
        """Open the editor for a new meeting."""
        page = self._page
        page.editor.open_new(data.committees, data.today, data.last_meetings)
        page.right.setCurrentWidget(page.editor)

    @needs(Permission.SECRETARIAT)
    def edit_meeting(self, committees: tuple[CommitteeRow, ...]) -> None:
        """Open the editor for the meeting shown."""
        page = self._page
        if page.view.detail is not None:
            page.editor.open_existing(page.view.detail, committees)
            page.right.setCurrentWidget(page.editor)

    @needs(Permission.SECRETARIAT)
    def edit_item(self, item: AgendaRow | None) -> None:
        """Open the agenda item editor in the right column; None starts a new item."""
        page = self._page
        if page.view.detail is not None:
            page.view.show_side(page.item_editor)
            page.item_editor.open_item(page.view.detail, item)

    @needs(Permission.SECRETARIAT)
    def edit_document(self, document: DocumentRow | None) -> None:
        """Open the document title editor in the right column; None starts a new document."""
        page = self._page
        if page.view.detail is not None:
            page.view.show_side(page.document_editor)
            page.document_editor.open_document(page.view.detail.id, document)

    def leave_editor(self) -> None:
        """Return from an editor to the view from which it was opened."""
        page = self._page
        if page.right.currentWidget() is not page.view:
            page.show_meeting()
        else:
            page.view.show_side(None)
            page.view.agenda.items.setFocus(Qt.FocusReason.OtherFocusReason)

    def save_meeting(self, command: SaveMeeting) -> None:
        """Save a meeting and show it."""
        page = self._page
        meetings = page.app.meetings
        is_held = command.adds_held_meeting(page.context.today())

        def show(meeting_id: int) -> None:
            page.show_saved(meeting_id)
            if is_held:
                page.go_to(MeetingRoute(meeting_id, MeetingStep.MINUTES))

        save = meetings.add_held_meeting if is_held else meetings.save_meeting
        page.editor.execute_command(page.context, command, save, show)

    def save_item(self, command: SaveAgendaItem) -> None:
        """Save an agenda item."""
        page = self._page
        page.item_editor.execute_command(page.context, command, page.app.meetings.save_agenda_item)

    def save_document(self, command: SaveDocument) -> None:
        """Save the title of a meeting document."""
        page = self._page
        page.document_editor.execute_command(page.context, command, page.app.meetings.save_document)
