"""Provide the members page (« Adhérents »): search, view, create and edit members."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QMenu, QSizePolicy, QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, pgettext
from secretariat.core.roles import Permission
from secretariat.core.routes import (
    EventRoute,
    MemberRoute,
    MembersRoute,
    NewMemberRoute,
    Route,
    SavedListRoute,
)
from secretariat.db.change_feed import Changes
from secretariat.features.classes.routes import PrintClassListsRoute
from secretariat.features.mail.rows import MessageRow
from secretariat.features.meetings.routes import MeetingRoute
from secretariat.features.members.routes import ActivityMembersRoute, TickMembersRoute
from secretariat.features.members.rules.members import State
from secretariat.features.members_tab.member_filter_fields import ACTIVITY, ALL, CANDIDATES, FORMER
from secretariat.features.members_tab.routes import (
    ApplicantsRoute,
    DuplicatesRoute,
    FamilyReviewRoute,
    ImportPhotosRoute,
    MessageListedMembersRoute,
    MissingPapersRoute,
    NewSavedListRoute,
    PrintCardsRoute,
    PrintLabelsRoute,
    UnmergeRoute,
    UnreachableMembersRoute,
)
from secretariat.features.members_tab.rows import AttendedRow, FullMemberRecord, GatheringKind, MemberRow
from secretariat.features.members_tab.ui.empty_list import update_members_empty_state
from secretariat.features.members_tab.ui.filter_controller import MemberFilterController
from secretariat.features.members_tab.ui.filter_definitions import build_state_predicate
from secretariat.features.members_tab.ui.footer_controller import MemberFooterController
from secretariat.features.members_tab.ui.list_totals_text import (
    format_print_summary,
)
from secretariat.features.members_tab.ui.member_actions import MemberActions
from secretariat.features.members_tab.ui.notes_controller import MemberNotesController
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.features.members_tab.ui.page_data import MembersPageData, load_members_page
from secretariat.features.members_tab.ui.pending_drafts import list_member_drafts
from secretariat.features.members_tab.ui.photo_actions import MemberPhotoController
from secretariat.features.members_tab.ui.side_panel import MembersPageLayout
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import SearchInput
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, column, divider_line, label, make_stack, with_accessible_name
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.layout_containers import make_centred_panel
from secretariat.ui.widgets.list_footer import BulkActionBar, ListFooterStack, StatusFooter

_RECORD_LOAD_DELAY_MS = 80
_COUNT_DELAY_MS = 60

# Pages of the stack that shows the list.
_TABLE_PAGE = 0
_EMPTY_PAGE = 1

# These come from figures and suggestions about today.
_RUNNING_SEASON_ROUTES = (
    MembersRoute,
    ActivityMembersRoute,
    ApplicantsRoute,
    UnreachableMembersRoute,
    SavedListRoute,
    MissingPapersRoute,
    TickMembersRoute,
)


class MembersPage(BaseMembersPage):
    """Show the filterable member table on the left, and the inspector or the editor on the right."""

    def __init__(self, context: UiContext) -> None:
        super().__init__(context)
        self._is_loaded = False
        self.page_layout = MembersPageLayout(self)
        self.editing = self.page_layout.editing
        self.note_actions = MemberNotesController(self, self.page_layout)
        self.photo_actions = MemberPhotoController(self)
        self.filtering = MemberFilterController(self)
        self.actions_ = MemberActions(self, self.filtering, self.note_actions)

        self._build_list()
        self.footer_controller = MemberFooterController(
            self, self.page_layout, self.filtering, stack=self.foot, footer=self.footer, bulk_bar=self.bulk
        )
        self._fill_header()
        self.setLayout(column(self.header, self.toolbar, (self.split, 1), spacing=0))

        self._record_timer = make_debounce_timer(self, _RECORD_LOAD_DELAY_MS, self.load_current_record)
        self._count_timer = make_debounce_timer(self, _COUNT_DELAY_MS, self.footer_controller.update_counts)
        self._live_record = LiveQuery(self.right, context)
        self.page_layout.restore()
        self._connect()
        self.load_members()

    def _fill_header(self) -> None:
        self.seasons = with_accessible_name(ComboField(), _("Season"))
        self.seasons.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToContents)
        self.seasons.activated.connect(lambda _index: self.show_season(self.seasons.value()))
        self.seasons.hide()
        self.season_note = label("", "muted")
        self.header.add_filters(self.seasons, self.season_note)

        if not self.setting.member_kind.has_organisations:
            self.header.add_actions(button(_("Enrolment sheet…"), icon="printer", on=self._print_enrolment_sheets))
            self.header.add_actions(button(_("Cards…"), icon="card", on=lambda: self.go_to(PrintCardsRoute())))
        self.header.add_actions(button(_("Import…"), icon="upload", tip="Ctrl+I", on=self.actions_.import_file))
        self.header.add_main_action(
            button(_("New member"), "primary", icon="plus", tip="Ctrl+N", on=self.new_record, needs=Permission.COMMON)
        )

    def _build_list(self) -> None:
        self.model.set_filter("state", build_state_predicate(ALL))
        self.view.notes = self._format_print_notes

        self.footer = StatusFooter()
        self.bulk = BulkActionBar(self.actions_.build_bulk_bar_actions(), self.actions_.fill_selection_menu)
        self.foot = ListFooterStack(self.footer, self.bulk)
        self.foot.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self.empty = EmptyState("people", "", tone="accent")
        self.lists = make_stack(self.view, make_centred_panel(self.empty))

        self.left.setProperty("panel", "surface")
        self.left.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.left.setLayout(column((self.lists, 1), divider_line(), self.foot, spacing=0))

    def _format_print_notes(self, rows: Sequence[MemberRow]) -> tuple[str, ...]:
        season = self._format_season(self.setting.season.label)
        return (
            self.filtering.format_active_filters(self.toolbar.search.text().strip()),
            *format_print_summary(rows, self.setting.member_kind),
            locale_formatting.join_details(season, self.setting.format_listed_day()),
        )

    def _connect(self) -> None:
        self._connect_toolbar()
        self._connect_list()
        self._connect_inspector()
        self.page_layout.compact_changed.connect(self.footer_controller.update_counts)
        self.split.layout_changed.connect(self.page_layout.update_layout)
        self.context.feed.changed.connect(self._on_data_changed)

    def _connect_toolbar(self) -> None:
        toolbar = self.toolbar
        view = self.view
        actions = self.actions_
        filtering = self.filtering

        toolbar.search.searched.connect(filtering.search)
        toolbar.search.list_focus_requested.connect(view.setFocus)
        toolbar.state_chosen.connect(filtering.choose_state)
        toolbar.field_chosen.connect(filtering.set_field_filter)
        toolbar.with_renewals.toggled.connect(lambda _is_checked: filtering.refresh_activity_filter())
        toolbar.cleared.connect(filtering.clear)
        toolbar.list_dropped.connect(filtering.clear_criteria)
        toolbar.lists_requested.connect(filtering.add_saved_list_actions)
        toolbar.archived_requested.connect(filtering.show_archived)
        toolbar.columns_requested.connect(view.show_columns_menu)
        toolbar.message_requested.connect(self._write_to_listed_members)
        toolbar.class_list_requested.connect(self._print_class_list)
        toolbar.papers_requested.connect(lambda: actions.ask_for_papers(self._selected_or_visible_rows()))
        toolbar.reminders_requested.connect(self._remind_listed_members)
        toolbar.departure_requested.connect(
            lambda: actions.change_state(view.selected_rows() or self.current_rows(), state=State.RESIGNED)
        )

    def _connect_list(self) -> None:
        view = self.view
        actions = self.actions_

        self.model.shown_changed.connect(self._on_visible_rows_changed)
        view.current_changed.connect(self._on_current_row_changed)
        view.selection_count.connect(self.footer_controller.show_selection_count)
        view.activated_row.connect(lambda _row: self.page_layout.open_or_enlarge_panel())
        view.clicked.connect(lambda _index: self.page_layout.reopen_panel())
        view.edit_requested.connect(lambda _row: self.edit_record())
        view.remove_requested.connect(lambda rows: actions.change_state(rows, state=State.RESIGNED))

        scope = Qt.ShortcutContext
        for part, context in ((view, scope.WidgetShortcut), (self.empty, scope.WindowShortcut)):
            paste = QShortcut(QKeySequence("Ctrl+V"), part, context=context, autoRepeat=False)
            paste.activated.connect(actions.paste_list)

        view.menu_requested.connect(actions.show_menu)
        view.columns_changed.connect(self.page_layout.on_columns_changed)
        self.bulk.clear_requested.connect(self.footer_controller.deselect)

    def _connect_inspector(self) -> None:
        view = self.view
        inspector = self.inspector
        actions = self.actions_

        inspector.previous_requested.connect(lambda: view.step(-1))
        inspector.next_requested.connect(lambda: view.step(1))
        inspector.enlarge_requested.connect(self.page_layout.toggle_enlarged)
        inspector.back_requested.connect(self._return_to_list)
        inspector.closed.connect(self.page_layout.close_panel)

        inspector.edit_requested.connect(self.edit_record)
        inspector.email_requested.connect(lambda: actions.write_to(self.current_rows()))
        inspector.address_clicked.connect(lambda: actions.write_to(self.current_rows(), by_email=True))
        inspector.payment_requested.connect(actions.record_payment)
        inspector.due_payment_requested.connect(actions.pay_due)
        inspector.statement_requested.connect(actions.show_statement)
        inspector.enrolment_requested.connect(lambda: actions.change_enrolment(self.current_rows()))
        inspector.relative_requested.connect(actions.open_relative)
        inspector.menu_requested.connect(lambda position: actions.show_menu(position, self.current_rows()))
        inspector.add_contact_requested.connect(actions.add_contact)
        inspector.contact_requested.connect(actions.edit_contact)

        inspector.occasion_requested.connect(self._open_occasion)
        inspector.message_requested.connect(self._open_message)
        inspector.all_messages_requested.connect(self._show_all_messages)
        inspector.copied.connect(lambda text: self.context.notify(_("Copied: {text}", text=text)))

    # Page interface, called by the main window

    def activate(self) -> None:
        """Focus the list, or the inspector if it covers the list. Do nothing while the editor is open."""
        if self.editing.is_open:
            return
        if self.left.isHidden():
            self.inspector.panel.setFocus()
        else:
            self.view.setFocus()

    def search_field(self) -> SearchInput:
        """Return the history's search if the enlarged inspector has the focus, otherwise the toolbar's."""
        is_within = self.left.isHidden() or self.inspector.isAncestorOf(self.focusWidget() or self)
        return self.inspector.journal if self.inspector.is_large and is_within else self.toolbar.search

    def note_call(self) -> bool:
        return self.note_actions.start_note()

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        widgets: list[QWidget] = [
            self.header,
            self.toolbar,
            self.view if self.lists.currentIndex() == _TABLE_PAGE else self.empty,
        ]
        if self.split.is_panel_shown:
            widgets.append(self.right)
        return widgets

    @needs(Permission.COMMON)
    def new_record(self) -> None:
        self.editing.open_new()

    @needs(Permission.COMMON)
    def edit_record(self) -> None:
        """Edit the focused note or task, otherwise the current member."""
        row = self.view.current_row()
        if row is not None and not self.note_actions.edit_focused_item():
            self.editing.open_edit(row.id)

    def build_current_record_menu(self) -> tuple[str, QMenu] | None:
        """Return the current member's name and menu, or None without one or while editing."""
        row = self.view.current_row()
        return None if row is None or self.editing.is_open else (row.name, self.actions_.build_menu((row,)))

    def export_records(self) -> None:
        self.actions_.export_records(self.view.shown_rows())

    def go_to(self, route: Route) -> None:
        """Show the member, apply the filter or start the action that the route names."""
        if not isinstance(route, MemberRoute):
            self.page_layout.set_large(False)
        if self.year is not None and type(route) in _RUNNING_SEASON_ROUTES:
            self.show_season(None)

        match route:
            case MemberRoute(party_id):
                self.inspector.composer.warn_of_unsaved_note(party_id)
                self.show_record(party_id)
                self.note_actions.go_to(route)
            case NewMemberRoute():
                self.editing.open_prefilled(route)
            case ActivityMembersRoute(activity_id, year):
                if year is not None:
                    self.show_season(year)
                self.live.call_when_loaded(lambda: self.filtering.show_activity(activity_id))
            case TickMembersRoute(party_ids) if party_ids:
                self.live.call_when_loaded(lambda: self._tick_members(party_ids))
            case ApplicantsRoute():
                self.live.call_when_loaded(lambda: self.toolbar.chips.choose(CANDIDATES))
            case UnreachableMembersRoute():
                self.live.call_when_loaded(lambda: self.filtering.set_field_filter("missing", "address_and_email"))
            case MissingPapersRoute():
                self.live.call_when_loaded(self.filtering.show_missing_papers)
            case PrintCardsRoute():
                self.live.call_when_loaded(self._make_cards)
            case ImportPhotosRoute():
                self.photo_actions.import_folder()
            case PrintLabelsRoute():
                self.live.call_when_loaded(lambda: self.actions_.make_labels(self._selected_or_visible_rows()))
            case MessageListedMembersRoute():
                self.live.call_when_loaded(self._write_to_listed_members)
            case DuplicatesRoute() | FamilyReviewRoute() | UnmergeRoute() | SavedListRoute() | NewSavedListRoute():
                self.live.call_when_loaded(lambda: self.actions_.go_to(route))
            case MembersRoute():
                self.live.call_when_loaded(self.filtering.clear)

    def _tick_members(self, party_ids: tuple[int, ...]) -> None:
        self.filtering.clear()
        self.show_record(party_ids[0])
        self.view.select_ids(party_ids)

    def _write_to_listed_members(self) -> None:
        self.actions_.write_to(self._selected_or_visible_rows())

    def _print_class_list(self) -> None:
        self.context.go_to(PrintClassListsRoute(int(self.toolbar.values[ACTIVITY]), self.year))

    def _remind_listed_members(self) -> None:
        self.actions_.remind([row for row in self.model.matching_rows(ignoring="state") if row.is_unpaid])

    def _print_enrolment_sheets(self) -> None:
        ticked = self.view.selected_rows()
        self.actions_.print_enrolment_sheets(ticked if len(ticked) > 1 else ())

    def _make_cards(self) -> None:
        self.actions_.make_cards(self._selected_or_visible_rows(), are_ticked=len(self.view.selected_rows()) > 1)

    def _selected_or_visible_rows(self) -> tuple[MemberRow, ...]:
        """Return the selected members if there are several, otherwise all visible ones."""
        ticked = self.view.selected_rows()
        return ticked if len(ticked) > 1 else self.view.shown_rows()

    def show_record(self, record_id: int) -> None:
        current_row = self.view.current_row()
        if current_row is not None and current_row.id != record_id:
            self.inspector.panel.scroller.verticalScrollBar().setValue(0)
        if not self._is_loaded:
            self._wanted_id = record_id
            return

        if self.view.select_id(record_id):
            self.page_layout.open_panel_on_current_row()
            return

        self.filtering.clear()
        if all(row.id != record_id for row in self.model.rows):
            ward = next((row for row in self.model.rows if row.guardian_id == record_id), None)
            if ward is not None:
                self.show_record(ward.id)  # a guardian who is no member appears on the child's record
            else:
                self._wanted_id = record_id
                self.load_members()
            return

        if not self.view.select_id(record_id):
            self.toolbar.chips.choose(FORMER)
            self.view.select_id(record_id)
        self.page_layout.open_panel_on_current_row()

    def on_escape(self) -> None:
        """Handle Escape: dismiss the first of editor, enlarged inspector, search, selection and panel."""
        if self.editing.is_open:
            self.editing.close_keeping()
        elif self.inspector.is_large:
            self._return_to_list()
        elif self.toolbar.search.text():
            self.toolbar.search.clear()
        elif len(self.view.selected_rows()) > 1:
            self.footer_controller.deselect()
        elif self.split.is_panel_shown:
            self.page_layout.close_panel()

    def _return_to_list(self) -> None:
        if self.inspector.is_large:
            self.page_layout.toggle_enlarged()
        else:
            self.view.setFocus()

    def save_state(self) -> None:
        """Save the state of the columns and the panel in the workstation's settings."""
        self.page_layout.save()

    def export_rows(self) -> None:
        """Export the list on screen with its season."""
        if self.view.isVisible():
            self.actions_.export(self.view.shown_rows())
        else:
            super().export_rows()

    # Loading

    def show_season(self, year: int | None) -> None:
        """List the members of the season that starts in ``year``, or of the running one, with the same filters."""
        today = self.setting.today
        running_year = today.year if today.month >= self.setting.season.starts_on.month else today.year - 1
        self.year = None if year == running_year else year
        self.load_members()

    def _format_season(self, season_label: str) -> str:
        if self.setting.member_kind.has_organisations:
            return pgettext("membership", "Year {year}", year=season_label)
        return _("Season {year}", year=season_label)

    def _show_seasons(self, labels: dict[int, str]) -> None:
        season = self.setting.season
        self.seasons.set_options([(year, self._format_season(text)) for year, text in labels.items()])
        self.seasons.set_value(season.year)
        self.seasons.setVisible(len(labels) > 1)

        self.season_note.setText(self.setting.format_listed_day())
        self.season_note.setVisible(not self.setting.is_season_running)

    def load_members(self) -> None:
        self.live.set_query(
            partial(load_members_page, archived=self.filtering.is_archived, year=self.year), self._on_members_loaded
        )
        self.footer_controller.load_totals()

    def _on_members_loaded(self, data: MembersPageData) -> None:
        is_first_load = not self._is_loaded
        self._is_loaded = True
        if not is_first_load and data.setting.season != self.setting.season:
            self._record_timer.start()

        self.setting = data.setting
        self._show_seasons(data.season_labels)
        self.page_layout.update_custom_field_columns()
        with self.note_actions.follow_merges(data.survivors):
            self.model.replace(data.rows)
        self.toolbar.set_territory(data.setting.territory)
        self.filtering.refresh_filters(data.rows)
        self.page_layout.update_layout(keeps_panel=not is_first_load)

        wanted_id = self._wanted_id
        self._wanted_id = None
        if wanted_id is not None:
            self._show_wanted_record(data.survivors.get(wanted_id, wanted_id), data.rows)
        elif is_first_load and data.rows and self.view.current_row() is None and self.model.rowCount():
            self.view.selectRow(0)
        else:
            current_row = self.view.current_row()
            if current_row is not None and (self.member is None or self.member.detail.id != current_row.id):
                self._record_timer.start()

        self.show_pending_drafts()
        self._on_visible_rows_changed()
        if is_first_load and self.view.isVisible() and not self.inspector.isAncestorOf(self.window().focusWidget()):
            self.view.setFocus()

    def _show_wanted_record(self, party_id: int, rows: Sequence[MemberRow]) -> None:
        """Show a record that was asked for before these rows were loaded, or look for it in the running season."""
        if self.filtering.is_archived or any(party_id in (row.id, row.guardian_id) for row in rows):
            self.show_record(party_id)  # leaves the archive view if necessary
        elif self.year is not None:
            self._wanted_id = party_id
            self.show_season(None)
        else:
            self.context.notify(_("This record is not in the list of members."), kind="refused")

    def _on_data_changed(self, changes: Changes) -> None:
        if self.context.app is not None and changes.workstation == self.app.store.workstation:
            self.footer_controller.saved_at = locale_formatting.format_time(
                self.context.to_local_time(self.app.clock.now()).time()
            )
            self.refresh_counts()

    def _on_current_row_changed(self, row: MemberRow | None) -> None:
        self._update_position()
        if row is None:
            self.inspector.composer.set_party(None)
            self._record_timer.stop()
        else:
            self.inspector.composer.set_party(row.id, row.name, is_archived=self.filtering.is_archived)
            self.note_actions.apply_pending_route()
            self._record_timer.start()

    def load_current_record(self) -> None:
        self._record_timer.stop()
        row = self.view.current_row()
        if row is None:
            return
        wanted_id = row.id
        year = self.year
        self._live_record.set_query(
            lambda app: app.overview.load_record(wanted_id, year), self._on_record_loaded, on_refused=_ignore_error
        )

    def _on_record_loaded(self, record: FullMemberRecord) -> None:
        row = self.view.current_row()
        member = record.overview
        if row is None or row.id != member.detail.id:
            return
        self.member = member
        self.inspector.set_record(record, self.setting)
        self.show_pending_drafts()
        self._update_position()
        self.note_actions.apply_pending_route(record)

    # Display

    def _on_visible_rows_changed(self) -> None:
        has_rows = self.model.rowCount() > 0
        self.lists.setCurrentIndex(_TABLE_PAGE if has_rows or not self._is_loaded else _EMPTY_PAGE)
        if not has_rows and self._is_loaded:
            update_members_empty_state(
                self,
                self.empty,
                self.filtering,
                self.editing,
                on_import=self.actions_.import_file,
                on_add=self.new_record,
            )
        self._update_position()
        self._count_timer.start()

    def _update_position(self) -> None:
        index = self.view.currentIndex().row()
        has_current = index >= 0 and self.model.rowCount() > 0
        self.inspector.set_position(index + 1 if has_current else 0, self.model.shown_count() if has_current else 0)

    # Called by the page's controllers and dialogs

    def show_pending_drafts(self) -> None:
        """List the displayed member's unsaved drafts in the inspector."""
        self.inspector.unfinished.set_drafts(list_member_drafts(self, self.actions_, self.edit_record))

    def refresh_counts(self) -> None:
        self._count_timer.start()

    def _open_message(self, message: MessageRow) -> None:
        from secretariat.features.mail.ui.shared.message_dialogs import open_sent_message

        open_sent_message(self, self.context, message)

    def _show_all_messages(self) -> None:
        if self.member is not None:
            from secretariat.features.mail.ui.shared.message_list_dialog import open_member_messages

            open_member_messages(self, self.context, self.member.detail.id, self.member.detail.name)

    def _open_occasion(self, row: AttendedRow) -> None:
        self.context.go_to(EventRoute(row.id) if row.occasion is GatheringKind.EVENT else MeetingRoute(row.id))


def _ignore_error(_error: object) -> None:
    """Ignore the error of a record deleted meanwhile: the list refreshes by itself."""
