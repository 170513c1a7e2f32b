"""Show the sidebar list of upcoming and past meetings, with its search field and filters."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial

from PySide6.QtCore import QModelIndex, QPoint, QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QFrame, QListView, QSizePolicy, QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.core.roles import Permission
from secretariat.core.text_normalization import matches_full_text_key, matches_search_key
from secretariat.features.association.rules import ASSEMBLIES, MEETING_KIND_LABELS, MeetingKind
from secretariat.features.meetings.rows import MeetingRow
from secretariat.features.meetings.ui.meeting_list_model import (
    LINE_ROLE,
    WIDTH,
    MeetingDelegate,
    MeetingListItem,
    MeetingListModel,
)
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, divider_line, make_stack, row
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.search_field import SearchField

NARROW_WIDTH = 240

_ALL_CHIP = "all"
_ASSEMBLY_CHIP = "assembly"
_BOARD_CHIP = "board"
_OTHERS_CHIP = "other"  # opens a menu of the other kinds of meeting


class _MeetingListView(QListView):
    item_activated = Signal(object)
    edit_requested = Signal()
    menu_requested = Signal(QPoint)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.item_activated.emit(self.currentIndex().data(LINE_ROLE))
        elif event.key() == Qt.Key.Key_F2:
            self.edit_requested.emit()
        elif event.key() == Qt.Key.Key_Menu:
            self.menu_requested.emit(self.viewport().mapToGlobal(self.visualRect(self.currentIndex()).center()))
        else:
            super().keyPressEvent(event)


class MeetingList(QFrame):
    """List the meetings.

    ``chosen`` emits the meeting to show, or None if the list is empty. ``clicked`` also fires for the current meeting.
    """

    chosen = Signal(object)
    clicked = Signal(object)
    entered = Signal(object)
    create_requested = Signal()
    edit_requested = Signal()
    menu_requested = Signal(QPoint)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "surface")
        self.setMinimumWidth(NARROW_WIDTH)
        self.setMaximumWidth(WIDTH)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Expanding)

        self._rows: tuple[MeetingRow, ...] = ()
        self._today = date.min
        self._search_texts: Mapping[int, str] = {}
        self._other_kind: MeetingKind | None = None  # chosen under « Others »; it overrides the chips
        self._is_resetting = False

        self.search = SearchField(_("Meeting, resolution…"))
        self.chips = ChipBar()
        self.chips.add_state(_ALL_CHIP, pgettext("meetings", "All"), checked=True)
        self.chips.add_state(_ASSEMBLY_CHIP, _("General"))
        self.chips.add_state(_BOARD_CHIP, pgettext("short", "Board"))
        self.others = self.chips.add_field(_OTHERS_CHIP, _("Others"))

        self._model = MeetingListModel()
        self.view = _MeetingListView()
        self.view.setModel(self._model)
        self.view.setItemDelegate(MeetingDelegate(self.view))
        self.view.setFrameShape(QFrame.Shape.NoFrame)
        self.view.setMouseTracking(True)
        self.view.setVerticalScrollMode(QListView.ScrollMode.ScrollPerPixel)
        self.view.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.view.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        self.view.setAccessibleName(_("Meetings"))

        self.empty = EmptyState("meeting", "")
        top = Panel("surface", margins=(12, 8, 12, 0))
        top.add(self.search)
        filters = Panel("surface", margins=(12, 8, 8, 7), spacing=0)
        filters.add(row(self.chips, None))
        content = Panel("surface", margins=(0,), spacing=0)
        content.add(top, filters)
        self._empty_panel = Panel("surface", margins=(0,))
        self._empty_panel.add(None, self.empty, None)
        self._middle = make_stack(self.view, self._empty_panel)
        content.add((self._middle, 1))
        self.setLayout(row((content, 1), divider_line(vertical=True), spacing=0))
        self._connect_signals()

    def _connect_signals(self) -> None:
        self.search.searched.connect(lambda _text: self._apply_filters())
        self.search.list_focus_requested.connect(self.view.setFocus)
        self.chips.chosen.connect(self._choose_chip)
        self.others.clicked.connect(self._open_others)
        self.others.removed.connect(lambda: self._choose_chip(_ALL_CHIP))
        self.view.item_activated.connect(self.entered)
        self.view.edit_requested.connect(self.edit_requested)
        self.view.menu_requested.connect(self.menu_requested)
        self.view.clicked.connect(lambda index: self.clicked.emit(index.data(LINE_ROLE)))
        self.view.doubleClicked.connect(lambda index: self.entered.emit(index.data(LINE_ROLE)))
        self.view.customContextMenuRequested.connect(
            lambda position: self.menu_requested.emit(self.view.viewport().mapToGlobal(position))
        )
        self.view.selectionModel().currentChanged.connect(self._on_current_changed)

    def sizeHint(self) -> QSize:
        return QSize(WIDTH, super().sizeHint().height())

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Hide the least used filter, « Others », when the list is narrow."""
        super().resizeEvent(event)
        self.chips.show_field(_OTHERS_CHIP, self.width() >= WIDTH)

    def show_rows(
        self,
        rows: Sequence[MeetingRow],
        today: date,
        keep_id: int | None,
        search_texts: Mapping[int, str] | None = None,
    ) -> None:
        """Replace the listed meetings and select ``keep_id``, else the current meeting, else the first one.

        ``search_texts`` maps meeting ids to further text that the search matches.
        """
        self._rows = tuple(rows)
        self._today = today
        self._search_texts = search_texts or {}
        self._apply_filters(keep_id)

    def shown_rows(self) -> tuple[MeetingRow, ...]:
        """Return the meetings that pass the search and filters, without the headings."""
        return tuple(meeting for meeting in self._model.lines if not isinstance(meeting, str))

    def current(self) -> MeetingRow | None:
        """Return the selected meeting, if any."""
        item = self.view.currentIndex().data(LINE_ROLE)
        return item if isinstance(item, MeetingRow) else None

    def select_meeting(self, meeting_id: int | None) -> bool:
        """Select a meeting. Return False if it is not listed."""
        for index, item in enumerate(self._model.lines):
            if isinstance(item, MeetingRow) and item.id == meeting_id:
                self.view.setCurrentIndex(self._model.index(index))
                return True
        return False

    def clear_filters(self) -> None:
        """Clear the search and the filter chips."""
        self.search.clear()
        self._choose_chip(_ALL_CHIP)

    def _apply_filters(self, keep_id: int | None = None) -> None:
        selected = self.current()
        wanted_id = keep_id
        if wanted_id is None and selected:
            wanted_id = selected.id

        query = self.search.text()
        matches = [
            meeting for meeting in self._rows if self._has_chosen_kind(meeting) and self._matches(meeting, query)
        ]

        lines: list[MeetingListItem] = []
        for title, is_past in ((_("Upcoming"), False), (_("Past"), True)):
            section = [meeting for meeting in matches if meeting.is_past is is_past]
            if section:
                lines += [title, *section]

        self._is_resetting = True
        self._model.replace(lines, self._today)
        self._is_resetting = False

        self._middle.setCurrentWidget(self.view if lines else self._empty_panel)
        if not lines:
            self._update_empty_state()
            self.chosen.emit(None)
            return

        is_wanted_listed = self.select_meeting(wanted_id)
        if not is_wanted_listed:
            self.select_meeting(matches[0].id)

    def _has_chosen_kind(self, meeting: MeetingRow) -> bool:
        if self._other_kind is not None:
            return meeting.kind is self._other_kind
        chip = self.chips.current()
        return not chip or chip in (_ALL_CHIP, _get_chip(meeting.kind))

    def _matches(self, meeting: MeetingRow, query: str) -> bool:
        if matches_search_key(query, meeting.search_key):
            return True
        return matches_full_text_key(query, self._search_texts.get(meeting.id, ""))

    def _update_empty_state(self) -> None:
        if self._rows:
            clear = button(_("Show all meetings"), on=self.clear_filters)
            self.empty.set_texts(_("No meeting matches"), _("Change the search or the filter."))
            self.empty.suggest_similar_names(
                self.search.text(), (meeting.title for meeting in self._rows), self.search.setText
            )
            self.empty.set_actions([clear])
        else:
            self.empty.set_texts(_("No meeting"), _("Create your first meeting."))
            self.empty.set_actions(
                [button(_("New meeting"), on=self.create_requested.emit, needs=Permission.SECRETARIAT)]
            )

    def _choose_chip(self, key: str) -> None:
        self._other_kind = None
        self.others.set_value("")
        if self.chips.current() != key and key in (_ALL_CHIP, _ASSEMBLY_CHIP, _BOARD_CHIP):
            self.chips.chip(key).setChecked(True)
        self._apply_filters()

    def _open_others(self) -> None:
        menu = PlainMenu(self)
        has_commissions = any(meeting.kind is MeetingKind.COMMISSION for meeting in self._rows)
        kinds = [MeetingKind.BUREAU]
        if has_commissions:
            kinds.append(MeetingKind.COMMISSION)
        for kind in kinds:
            menu.addAction(_(MEETING_KIND_LABELS[kind])).triggered.connect(partial(self._choose_kind, kind))
        self.others.open_menu(menu)

    def _choose_kind(self, kind: MeetingKind, _checked: bool = False) -> None:
        self._other_kind = kind
        self.others.set_value(_(MEETING_KIND_LABELS[kind]))
        self._apply_filters()

    def _on_current_changed(self, current: QModelIndex, _previous: QModelIndex) -> None:
        item = current.data(LINE_ROLE)
        if not self._is_resetting and isinstance(item, MeetingRow):
            self.chosen.emit(item)


def _get_chip(kind: MeetingKind) -> str:
    """Return the key of the filter chip that covers a kind of meeting."""
    if kind in ASSEMBLIES:
        return _ASSEMBLY_CHIP
    return _BOARD_CHIP if kind is MeetingKind.BOARD else _OTHERS_CHIP
