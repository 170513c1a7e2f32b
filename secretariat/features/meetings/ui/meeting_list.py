"""Show the sidebar list of upcoming and past meetings, with its search field and filters."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import QAbstractListModel, QModelIndex, QPersistentModelIndex, QPoint, QRect, QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent, QPainter, QResizeEvent
from PySide6.QtWidgets import QFrame, QListView, QSizePolicy, QStyle, QStyledItemDelegate, QStyleOptionViewItem, QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_short_date, format_short_day_month, format_time
from secretariat.core.roles import Permission
from secretariat.core.text_normalization import matches_full_text_key, matches_search_key
from secretariat.features.association.rules import MEETING_KIND_LABELS, MeetingKind
from secretariat.features.meetings.rows import MeetingRow
from secretariat.features.meetings.ui import meeting_labels
from secretariat.ui import indicator_painting, theme
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, divider_line, make_stack, row
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.inspector_items import draw_elided_text
from secretariat.ui.widgets.labelled_search_combo_fields import SearchField
from secretariat.ui.widgets.layout_containers import EmptyState, Panel
from secretariat.ui.widgets.table_column import TableColumn

WIDTH = 304
NARROW_WIDTH = 240
LINE_ROLE = int(Qt.ItemDataRole.UserRole)
_ROW_HEIGHT = 49
_HEADING_HEIGHT = 28

MeetingListItem = MeetingRow | str


class MeetingListModel(QAbstractListModel):
    """Hold section headings (strings) and meetings in a single column."""

    def __init__(self) -> None:
        super().__init__()
        self.lines: tuple[MeetingListItem, ...] = ()
        self.today = date.min

    def replace(self, lines: Sequence[MeetingListItem], today: date) -> None:
        """Reset the model with new headings and meetings, and today's date."""
        self.beginResetModel()
        self.lines = tuple(lines)
        self.today = today
        self.endResetModel()

    def rowCount(self, parent: QModelIndex | QPersistentModelIndex = QModelIndex()) -> int:
        return 0 if parent.isValid() else len(self.lines)

    def data(self, index: QModelIndex | QPersistentModelIndex, role: int = int(Qt.ItemDataRole.DisplayRole)) -> Any:
        """Return the heading or meeting for `LINE_ROLE`, or its text for display and screen readers."""
        item = self.lines[index.row()]
        if role == LINE_ROLE:
            return item
        if role in (Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.AccessibleTextRole):
            if isinstance(item, str):
                return item
            pill = meeting_labels.build_list_pill(item, self.today)
            parts = [
                format_short_day_month(item.held_on, self.today),
                meeting_labels.format_short_title(item),
                meeting_labels.format_list_subtitle(item),
            ]
            if pill is not None:
                parts.append(pill.text)
            return ", ".join(parts)
        return None

    def flags(self, index: QModelIndex | QPersistentModelIndex) -> Qt.ItemFlag:
        """Make meetings selectable and headings inert."""
        if isinstance(self.lines[index.row()], str):
            return Qt.ItemFlag.NoItemFlags
        return Qt.ItemFlag.ItemIsEnabled | Qt.ItemFlag.ItemIsSelectable


class MeetingDelegate(QStyledItemDelegate):
    """Paint a meeting row: date, title, second line and status pill."""

    def sizeHint(self, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex) -> QSize:
        is_heading = isinstance(index.data(LINE_ROLE), str)
        return QSize(WIDTH, theme.current().px(_HEADING_HEIGHT if is_heading else _ROW_HEIGHT))

    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        """Paint a section heading, or a meeting's date, title, subtitle and status pill."""
        item = index.data(LINE_ROLE)
        box = option.rect
        look = theme.current()
        if isinstance(item, str):
            painter.fillRect(box, look.color("window"))
            painter.setFont(look.font("small", 600))
            painter.setPen(look.color("text2"))
            painter.drawText(box.adjusted(16, 0, -8, 0), int(Qt.AlignmentFlag.AlignVCenter), item)
            return

        is_selected = bool(option.state & QStyle.StateFlag.State_Selected)
        is_hovered = bool(option.state & QStyle.StateFlag.State_MouseOver)
        if is_selected:
            background = "selected"
        elif is_hovered:
            background = "hover"
        else:
            background = "surface"
        painter.fillRect(box, look.color(background))
        if is_selected:
            painter.fillRect(QRect(box.left(), box.top(), 3, box.height()), look.color("accent"))

        model = index.model()
        today = model.today if isinstance(model, MeetingListModel) else date.min
        self.paint_date(painter, item.held_on, today, box, is_selected)

        pill = meeting_labels.build_list_pill(item, today)
        right = box.right() - 12
        if pill is not None:
            size = indicator_painting.pill_size(pill, True)
            ratio = painter.device().devicePixelRatioF()
            right -= size.width()
            painter.drawPixmap(
                QPoint(right, box.bottom() - 6 - size.height()), indicator_painting.pill_pixmap(pill, ratio, True)
            )
            right -= 6

        left = box.left() + 62
        half = box.height() // 2
        title_font = look.font("bodyb" if is_selected else "bodym")
        title_box = QRect(left, box.top() + 6, box.right() - 10 - left, half - 6)
        draw_elided_text(painter, title_font, "text", meeting_labels.format_short_title(item), title_box)
        subtitle_box = QRect(left, box.top() + half, right - left, half - 5)
        draw_elided_text(painter, look.font("small"), "text2", meeting_labels.format_list_subtitle(item), subtitle_box)

    @staticmethod
    def paint_date(painter: QPainter, day: date, today: date, box: QRect, is_selected: bool) -> None:
        """Paint the day above the month, and the year below them if it differs from that of ``today``."""
        look = theme.current()
        number, _gap, month = format_short_day_month(day).partition("\u00a0")
        year = "" if day.year == today.year else str(day.year)

        # Each line is its text, its font and its share of the height.
        lines = [(number, "sub", 4), (month, "caption" if year else "small", 3)]
        if year:
            lines.append((year, "caption", 3))
        margin = 3 if year else 6
        total_shares = sum(share for _text, _font, share in lines)

        top = box.top() + margin
        for text, font, share in lines:
            height = (box.height() - 2 * margin) * share // total_shares
            painter.setFont(look.font(font))
            if is_selected:
                color = "accent_text"
            elif font == "sub":
                color = "text"
            else:
                color = "text2"
            painter.setPen(look.color(color))
            flags = int(Qt.AlignmentFlag.AlignCenter) | int(Qt.TextFlag.TextDontClip)
            painter.drawText(QRect(box.left() + 12, top, 42, height), flags, text)
            top += height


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
        self._kind: str = ""
        self._is_resetting = False

        self.search = SearchField(_("Meeting, resolution…"))
        self.chips = ChipBar()
        self.chips.add_state("all", pgettext("meetings", "All"), checked=True)
        self.chips.add_state("assembly", _("General"))
        self.chips.add_state("board", pgettext("short", "Board"))
        self.others = self.chips.add_field("other", _("Others"))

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
        holder = Panel("surface", margins=(0,))
        holder.add(None, self.empty, None)
        self._middle = make_stack(self.view, holder)
        content.add((self._middle, 1))
        self.setLayout(row((content, 1), divider_line(vertical=True), spacing=0))
        self._connect_signals()

    def _connect_signals(self) -> None:
        self.search.searched.connect(lambda _text: self._apply_filters())
        self.search.list_focus_requested.connect(self.view.setFocus)
        self.chips.chosen.connect(self._choose_chip)
        self.others.clicked.connect(self._open_others)
        self.others.removed.connect(lambda: self._choose_chip("all"))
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
        self.chips.show_field("other", self.width() >= WIDTH)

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
        self._choose_chip("all")

    def _apply_filters(self, keep_id: int | None = None) -> None:
        current = self.current()
        wanted_id = keep_id
        if wanted_id is None and current:
            wanted_id = current.id

        query = self.search.text()
        kind = self._kind or self.chips.current()
        matches = [meeting for meeting in self._rows if _has_kind(meeting, kind) and self._matches(meeting, query)]

        lines: list[MeetingListItem] = []
        for title, is_past in ((_("Upcoming"), False), (_("Past"), True)):
            section = [meeting for meeting in matches if meeting.is_past is is_past]
            if section:
                lines += [title, *section]

        self._is_resetting = True
        self._model.replace(lines, self._today)
        self._is_resetting = False

        self._middle.setCurrentIndex(0 if lines else 1)
        if not lines:
            self._update_empty_state()
            self.chosen.emit(None)
        elif not self.select_meeting(wanted_id):
            self.select_meeting(matches[0].id)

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
        self._kind = ""
        self.others.set_value("")
        if self.chips.current() != key and key in ("all", "assembly", "board"):
            self.chips.chip(key).setChecked(True)
        self._apply_filters()

    def _open_others(self) -> None:
        menu = PlainMenu(self)
        has_commissions = any(meeting.kind is MeetingKind.COMMISSION for meeting in self._rows)
        kinds = [MeetingKind.BUREAU]
        if has_commissions:
            kinds.append(MeetingKind.COMMISSION)
        for kind in kinds:
            menu.addAction(_(MEETING_KIND_LABELS[kind])).triggered.connect(partial(self._choose_kind, kind.value))
        self.others.open_menu(menu)

    def _choose_kind(self, kind: str, _checked: bool = False) -> None:
        self._kind = kind
        self.others.set_value(_(MEETING_KIND_LABELS[MeetingKind(kind)]))
        self._apply_filters()

    def _on_current_changed(self, current: QModelIndex, _previous: QModelIndex) -> None:
        item = current.data(LINE_ROLE)
        if not self._is_resetting and isinstance(item, MeetingRow):
            self.chosen.emit(item)


def _has_kind(meeting: MeetingRow, kind: str) -> bool:
    """Return whether a meeting passes the filter ``kind``, which is the key of a chip or a kind of meeting."""
    return kind in ("all", "", meeting_labels.get_filter_key(meeting.kind), meeting.kind.value)


def build_meeting_list_columns() -> tuple[TableColumn, ...]:
    """Build the columns used to export or print the list of meetings."""
    return (
        TableColumn(key="reference", title=lambda: _("Reference"), width=110),
        TableColumn(key="title", title=lambda: _("Title"), width=240),
        TableColumn(
            key="day",
            title=lambda: _("Day"),
            text=lambda row: format_short_date(row.held_on),
            value=lambda row: row.held_on,
            width=80,
        ),
        TableColumn(key="hour", title=lambda: _("Time"), text=lambda row: format_time(row.starts), width=70),
        TableColumn(key="place", title=lambda: _("Place"), width=200),
        TableColumn(
            key="minutes",
            title=lambda: _("Minutes"),
            text=lambda row: meeting_labels.format_minutes_state(row.minutes_state, row.has_short_minutes),
            width=130,
        ),
    )
