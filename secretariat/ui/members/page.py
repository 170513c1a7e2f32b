"""The Adhérents tab: find members, read one beside the list, type and change them."""

from __future__ import annotations

from functools import partial
from typing import Any

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QMenu, QSizePolicy, QWidget

from secretariat.application import Application
from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.directory.criteria import ALL, CANDIDATES, FORMER
from secretariat.directory.places import (
    Candidates,
    CardsToPrint,
    LabelsToPrint,
    Members,
    MessageToMembers,
    NewList,
    NewMember,
    OneEvent,
    OneList,
    OneMeeting,
    OneMember,
    Place,
    Pledges,
    Separating,
    Twins,
    UndatedMembers,
    UnreachableMembers,
)
from secretariat.directory.rows import AttendedRow, MemberRow, MemberSheet, Occasion, WholeRecord
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.mailing.message import open_message
from secretariat.ui.mailing.messages import open_written
from secretariat.ui.members.arrangement import Arrangement
from secretariat.ui.members.columns import member_columns
from secretariat.ui.members.filters import Filtering, keeps_state
from secretariat.ui.members.foot import Foot, counted, say_empty
from secretariat.ui.members.inspector import MemberInspector
from secretariat.ui.members.noting import Noting
from secretariat.ui.members.record_parts import unfinished
from secretariat.ui.members.setting import PageData, Setting, first_setting, read_page
from secretariat.ui.members.toolbar import MembersToolbar
from secretariat.ui.page import Page, Searched
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import button, column, line, stacked
from secretariat.ui.widgets.notices import BulkBar, ListFoot, StatusFooter
from secretariat.ui.widgets.panels import EmptyState, centred
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView
from secretariat.ui.widgets.split import PanelSplit

_FOLLOW_MS, _COUNT_MS = 80, 60


class MembersPage(Page):
    """Search, chips, table and footer at the left; the inspector, or the editor, at the right."""

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self.context = context
        self.setting: Setting = first_setting()
        self.sheet: MemberSheet | None = None
        self._is_loaded = False
        self._wanted_id: int | None = None
        self._build_list()
        self._build_panel()
        self.setLayout(column(self.toolbar, (self.split, 1), spacing=0))
        self._follow = pause(self, _FOLLOW_MS, self.read_record)
        self._count = pause(self, _COUNT_MS, self.footing.say_counts)
        self.live, self._live_sheet = Live(self, context), Live(self.right, context)
        self.arrangement.restore()
        self._connect()
        self.read()

    @property
    def app(self) -> Application:
        return self.context.opened

    def _build_list(self) -> None:
        from secretariat.ui.members.actions import MemberActions

        self.toolbar = MembersToolbar()
        self.model = RowsModel(member_columns(lambda: self.setting), parent=self)
        self.model.set_filter("state", keeps_state(ALL))
        self.view = RowsView(self.model, lead=16, name=_("Members"), several=True)
        self.view.notes = lambda rows: (self.filtering.in_force(self.toolbar.search.text().strip()), *counted(rows))
        self.actions_, self.filtering, self.footing = MemberActions(self), Filtering(self), Foot(self)
        self.footer = StatusFooter(
            button(_("Import…"), "link", icon="upload", compact=True, tip="Ctrl+I", on=self.actions_.import_file),
            button(_("Export…"), "link", icon="download", compact=True, tip="Ctrl+Shift+E", on=self.export_records),
        )
        self.bulk = BulkBar(self.actions_.bulk_bar(), self.actions_.bulk_others())
        self.foot = ListFoot(self.footer, self.bulk)
        self.foot.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self.empty = EmptyState("people", "", tone="accent")
        self.lists = stacked(self.view, centred(self.empty))
        self.left = QWidget()
        self.left.setMinimumWidth(320)
        self.left.setProperty("panel", "surface")
        self.left.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.left.setLayout(column((self.lists, 1), line(), self.foot, spacing=0))

    def _build_panel(self) -> None:
        from secretariat.ui.members.editing import Editing

        self.inspector = MemberInspector(self)
        self.right = QWidget()
        self.split = PanelSplit(self.left, self.right)
        self.arrangement = Arrangement(self)
        self.editing, self.noting = Editing(self), Noting(self)

    def _connect(self) -> None:
        toolbar, view, inspector, acts = self.toolbar, self.view, self.inspector, self.actions_
        filtering = self.filtering
        toolbar.search.searched.connect(filtering.search)
        toolbar.search.left_down.connect(view.setFocus)
        toolbar.state_chosen.connect(filtering.choose_state)
        toolbar.field_chosen.connect(filtering.set_field)
        toolbar.cleared.connect(filtering.clear)
        toolbar.list_dropped.connect(filtering.drop_criteria)
        toolbar.lists_asked.connect(filtering.offer_lists)
        toolbar.archived_asked.connect(filtering.show_archived)
        toolbar.columns_asked.connect(view.show_columns_menu)
        toolbar.new_asked.connect(self.new_record)
        toolbar.pledges.clicked.connect(lambda: self.context.go_to(Pledges()))
        self.model.shown_changed.connect(self._shown)
        view.current_changed.connect(self._current)
        view.selection_count.connect(self.footing.select)
        view.activated_row.connect(lambda _row: self.arrangement.go_further())
        view.clicked.connect(lambda _index: self.arrangement.bring_back())
        view.edit_asked.connect(lambda _row: self.edit_record())
        view.remove_asked.connect(acts.archive)
        where = Qt.ShortcutContext
        for part, context in ((view, where.WidgetShortcut), (self.empty, where.WindowShortcut)):
            paste = QShortcut(QKeySequence("Ctrl+V"), part, context=context, autoRepeat=False)
            paste.activated.connect(acts.paste_list)
        view.menu_asked.connect(acts.show_menu)
        view.columns_changed.connect(self.arrangement.columns_changed)
        self.bulk.clear_asked.connect(self.footing.deselect)
        inspector.previous_asked.connect(lambda: view.step(-1))
        inspector.next_asked.connect(lambda: view.step(1))
        inspector.enlarge_asked.connect(self.arrangement.enlarge)
        inspector.back_asked.connect(self._come_back)
        inspector.closed.connect(self.arrangement.close_panel)
        inspector.edit_asked.connect(self.edit_record)
        inspector.email_asked.connect(lambda: acts.write_to(self.current_rows()))
        inspector.address_clicked.connect(lambda: acts.write_to(self.current_rows(), by_email=True))
        inspector.payment_asked.connect(acts.record_payment)
        inspector.menu_asked.connect(lambda at: acts.show_menu(at, self.current_rows()))
        inspector.add_contact_asked.connect(acts.add_contact)
        inspector.contact_asked.connect(acts.edit_contact)
        inspector.occasion_asked.connect(self._open_occasion)
        inspector.message_asked.connect(lambda message: open_message(self, self.context, message))
        inspector.written_asked.connect(self._show_written)
        inspector.copied.connect(lambda text: self.context.notify(_("Copied: {text}", text=text)))
        self.split.layout_changed.connect(self.arrangement.arrange)
        self.context.feed.changed.connect(self._changed)

    # What the window asks

    def activate(self) -> None:
        """The cursor goes to the list, or stays in what is typed."""
        if not self.editing.is_open:
            (self.inspector.panel if self.left.isHidden() else self.view).setFocus()

    def search_field(self) -> Searched:
        """Within an enlarged record, that of its journal."""
        is_within = self.left.isHidden() or self.inspector.isAncestorOf(self.focusWidget() or self)
        return self.inspector.journal if self.inspector.is_large and is_within else self.toolbar.search

    def note_call(self) -> bool:
        return self.noting.begin()

    def areas(self) -> list[QWidget]:
        """The stations of F6."""
        shown: list[QWidget] = [self.toolbar, self.view if self.lists.currentIndex() == 0 else self.empty]
        if self.split.is_panel_shown:
            shown.append(self.right)
        return shown

    def new_record(self) -> None:
        self.editing.open_new()

    def edit_record(self) -> None:
        row = self.view.current_row()
        if row is not None and not self.noting.edit_in_hand():
            self.editing.open_edit(row.id)

    def menu_in_hand(self) -> tuple[str, QMenu] | None:
        row = self.view.current_row()
        return None if row is None or self.editing.is_open else (row.name, self.actions_.menu((row,)))

    def export_records(self) -> None:
        self.actions_.export_records(self.view.shown_rows())

    def go_to(self, place: Place) -> None:
        if not isinstance(place, OneMember):
            self.arrangement.set_large(False)
        match place:
            case OneMember(party_id):
                self.inspector.composer.recall_unless(party_id)
                self.show_record(party_id)
                self.noting.go_to(place)
            case NewMember():
                self.editing.open_begun(place)
            case Candidates():
                self.live.when_shown(lambda: self.toolbar.chips.choose(CANDIDATES))
            case UnreachableMembers():
                self.live.when_shown(lambda: self.filtering.set_field("missing", "address"))
            case UndatedMembers():
                self.live.when_shown(lambda: self.filtering.set_field("missing", "founded_on"))
            case CardsToPrint():
                self.live.when_shown(lambda: self.actions_.make_cards(self._in_hand()))
            case LabelsToPrint():
                self.live.when_shown(lambda: self.actions_.make_labels(self._in_hand()))
            case MessageToMembers():
                self.live.when_shown(lambda: self.actions_.write_to(self._in_hand()))
            case Twins() | Separating() | OneList() | NewList():
                self.live.when_shown(lambda: self.actions_.go_to(place))
            case Members():
                self.live.when_shown(self.filtering.clear)

    def _in_hand(self) -> tuple[MemberRow, ...]:
        """The members that are ticked, else all those of the list."""
        ticked = self.view.selected_rows()
        return ticked if len(ticked) > 1 else self.view.shown_rows()

    def show_record(self, record_id: int) -> None:
        """Go to a member, over the filters if need be; what is to be known first is at the top of the record."""
        if (shown := self.view.current_row()) is not None and shown.id != record_id:
            self.inspector.panel.scroller.verticalScrollBar().setValue(0)
        if not self._is_loaded:
            self._wanted_id = record_id
            return
        if self.view.select_id(record_id):
            self.arrangement.open_on_current()
            return
        self.filtering.clear()
        row = next((each for each in self.model.rows if each.id == record_id), None)
        if row is None:
            self._wanted_id = record_id
            self.read()
            return
        if not self.view.select_id(record_id):
            self.toolbar.chips.choose(FORMER)
            self.view.select_id(record_id)
        self.arrangement.open_on_current()

    def step_back(self) -> None:
        """Échap: leave the editor, the enlarged record, the search, the selection; put the panel aside."""
        if self.editing.is_open:
            self.editing.close_keeping()
        elif self.inspector.is_large:
            self._come_back()
        elif self.toolbar.search.text():
            self.toolbar.search.clear()
        elif len(self.view.selected_rows()) > 1:
            self.footing.deselect()
        elif self.split.is_panel_shown:
            self.arrangement.put_aside()

    def _come_back(self) -> None:
        if self.inspector.is_large:
            self.arrangement.enlarge()
        else:
            self.view.setFocus()

    def save_state(self) -> None:
        """Keep columns and panel in the seat's settings."""
        self.arrangement.save()

    # Reading

    def read(self) -> None:
        """Read the members again."""
        self.live.ask(partial(read_page, archived=self.filtering.is_archived), self._loaded)

    def _loaded(self, data: PageData) -> None:
        first = not self._is_loaded
        self._is_loaded = True
        self.setting = data.setting
        self.arrangement.follow_fields()
        with self.noting.following(data.survivors):
            self.model.replace(data.rows)
        self.toolbar.set_territory(data.setting.territory)
        self.filtering.follow(data.rows)
        self.arrangement.arrange(keeps_panel=not first)
        wanted, self._wanted_id = data.survivors.get(self._wanted_id or 0, self._wanted_id), None
        if wanted is not None and (self.filtering.is_archived or any(row.id == wanted for row in data.rows)):
            self.show_record(wanted)  # which leaves the records put away
        elif wanted is not None:
            self.context.notify(_("This record is not in the list of members."), kind="refused")
        elif first and data.rows and self.view.current_row() is None and self.model.rowCount():
            self.view.selectRow(0)
        else:
            current = self.view.current_row()
            if current is not None and (self.sheet is None or self.sheet.detail.id != current.id):
                self._follow.start()
        self.offer_unfinished()
        self._shown()
        if first and self.view.isVisible() and not self.inspector.isAncestorOf(self.window().focusWidget()):
            self.view.setFocus()

    def _changed(self, changes: Any) -> None:
        if self.context.app is not None and changes.seat == self.app.store.seat:
            self.footing.saved_at = formats.time_text(self.context.local(self.app.clock.now()).time())
            self.refresh_counts()

    def _current(self, row: MemberRow | None) -> None:
        self._say_position()
        if row is None:
            self.inspector.composer.set_party(None)
            self._follow.stop()
        else:
            self.inspector.composer.set_party(row.id, row.name, is_archived=self.filtering.is_archived)
            self.noting.arrive()
            self._follow.start()

    def read_record(self) -> None:
        """Read the member that the cursor is on; while it moves, this waits for it to rest."""
        self._follow.stop()
        row = self.view.current_row()
        if row is None:
            return
        wanted = row.id
        self._live_sheet.ask(lambda app: app.directory.record(wanted), self._sheet_read, on_refused=_say_nothing)

    def _sheet_read(self, record: WholeRecord) -> None:
        row, sheet = self.view.current_row(), record.sheet
        if row is None or row.id != sheet.detail.id:
            return
        self.sheet = sheet
        self.inspector.set_record(record, self.setting)
        self.offer_unfinished()
        self._say_position()
        self.noting.arrive(record)

    def current_rows(self) -> tuple[MemberRow, ...]:
        """The row that the inspector shows, as a tuple."""
        row = self.view.current_row()
        return (row,) if row is not None else ()

    # What is shown

    def _shown(self) -> None:
        has_rows = self.model.rowCount() > 0
        self.lists.setCurrentIndex(0 if has_rows or not self._is_loaded else 1)
        if not has_rows and self._is_loaded:
            say_empty(self)
        self._say_position()
        self._count.start()

    def _say_position(self) -> None:
        at = self.view.currentIndex().row()
        has_sheet = at >= 0 and self.model.rowCount() > 0
        self.inspector.set_position(at + 1 if has_sheet else 0, self.model.shown_count() if has_sheet else 0)

    # What its rooms ask

    def follow_record(self, record_id: int) -> None:
        """Go to a record that was just recorded, once the list holds it."""
        self._wanted_id = record_id
        self.live.again()

    def offer_unfinished(self) -> None:
        """Offer on the card what was typed for the member shown and is not recorded."""
        self.inspector.unfinished.offer(unfinished(self))

    def refresh_counts(self) -> None:
        """Say the footer again."""
        self._count.start()

    def _show_written(self) -> None:
        if self.sheet is not None:
            open_written(self, self.context, self.sheet.detail.id, self.sheet.detail.name)

    def _open_occasion(self, row: AttendedRow) -> None:
        self.context.go_to(OneEvent(row.id) if row.occasion is Occasion.EVENT else OneMeeting(row.id))


def _say_nothing(_refusal: object) -> None:
    """The record was deleted meanwhile: the list says so by itself."""
