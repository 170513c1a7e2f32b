"""The list of meetings at the left: search, chips, coming ones and past ones."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import QAbstractListModel, QModelIndex, QPersistentModelIndex, QPoint, QRect, QSize, Qt, Signal
from PySide6.QtGui import QFontMetrics, QKeyEvent, QPainter, QResizeEvent
from PySide6.QtWidgets import QFrame, QListView, QSizePolicy, QStyle, QStyledItemDelegate, QStyleOptionViewItem, QWidget

from secretariat.association.rules import MEETING_KIND_LABELS, MeetingKind
from secretariat.base.formats import day_month, short_date, time_text
from secretariat.base.i18n import _, pgettext
from secretariat.base.text import is_found, is_written
from secretariat.directory.places import Objectives, Projects
from secretariat.meetings.rows import MeetingRow
from secretariat.ui import draw, theme
from secretariat.ui.meetings import words
from secretariat.ui.widgets.basics import button, icon_button, line, row, stacked
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.panels import EmptyState, Panel
from secretariat.ui.widgets.plain import PlainMenu

WIDTH = 304
LINE_ROLE = int(Qt.ItemDataRole.UserRole)
_ROW, _HEADING = 49, 28

Line = MeetingRow | str


class MeetingLines(QAbstractListModel):
    """Headings (texts) and meetings in one column."""

    def __init__(self) -> None:
        super().__init__()
        self.lines: tuple[Line, ...] = ()
        self.today = date.min

    def replace(self, lines: Sequence[Line], today: date) -> None:
        self.beginResetModel()
        self.lines, self.today = tuple(lines), today
        self.endResetModel()

    def rowCount(self, parent: QModelIndex | QPersistentModelIndex = QModelIndex()) -> int:
        return 0 if parent.isValid() else len(self.lines)

    def data(self, index: QModelIndex | QPersistentModelIndex, role: int = int(Qt.ItemDataRole.DisplayRole)) -> Any:
        found = self.lines[index.row()]
        if role == LINE_ROLE:
            return found
        if role in (Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.AccessibleTextRole):
            if isinstance(found, str):
                return found
            pill = words.list_pill(found, self.today)
            parts = (day_month(found.held_on, self.today), words.short_title(found), words.second_line(found))
            return ", ".join((*parts, pill.text) if pill else parts)
        return None

    def flags(self, index: QModelIndex | QPersistentModelIndex) -> Qt.ItemFlag:
        if isinstance(self.lines[index.row()], str):
            return Qt.ItemFlag.NoItemFlags
        return Qt.ItemFlag.ItemIsEnabled | Qt.ItemFlag.ItemIsSelectable


class MeetingDelegate(QStyledItemDelegate):
    """Day and month (with the year when it is another one), title, second line, small pill."""

    def sizeHint(self, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex) -> QSize:
        is_heading = isinstance(index.data(LINE_ROLE), str)
        return QSize(WIDTH, theme.current().px(_HEADING if is_heading else _ROW))

    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        found, box, look = index.data(LINE_ROLE), option.rect, theme.current()
        if isinstance(found, str):
            painter.fillRect(box, look.color("window"))
            painter.setFont(look.font("small", 600))
            painter.setPen(look.color("text2"))
            painter.drawText(box.adjusted(16, 0, -8, 0), int(Qt.AlignmentFlag.AlignVCenter), found)
            return
        is_selected = bool(option.state & QStyle.StateFlag.State_Selected)
        is_hovered = bool(option.state & QStyle.StateFlag.State_MouseOver)
        painter.fillRect(box, look.color("selected" if is_selected else "hover" if is_hovered else "surface"))
        if is_selected:
            painter.fillRect(QRect(box.left(), box.top(), 3, box.height()), look.color("accent"))
        model = index.model()
        today = model.today if isinstance(model, MeetingLines) else date.min
        self.paint_date(painter, found.held_on, today, box, is_selected)
        pill = words.list_pill(found, today)
        right = box.right() - 12
        if pill is not None:
            size, ratio = draw.pill_size(pill, True), painter.device().devicePixelRatioF()
            right -= size.width()
            painter.drawPixmap(QPoint(right, box.bottom() - 6 - size.height()), draw.pill_pixmap(pill, ratio, True))
            right -= 6
        title, small = look.font("bodyb" if is_selected else "bodym"), look.font("small")
        left, half = box.left() + 62, box.height() // 2
        painter.setFont(title)
        painter.setPen(look.color("text"))
        room = QRect(left, box.top() + 6, box.right() - 10 - left, half - 6)
        shown = QFontMetrics(title).elidedText(words.short_title(found), Qt.TextElideMode.ElideRight, room.width())
        painter.drawText(room, int(Qt.AlignmentFlag.AlignVCenter), shown)
        painter.setFont(small)
        painter.setPen(look.color("text2"))
        room = QRect(left, box.top() + half, right - left, half - 5)
        shown = QFontMetrics(small).elidedText(words.second_line(found), Qt.TextElideMode.ElideRight, room.width())
        painter.drawText(room, int(Qt.AlignmentFlag.AlignVCenter), shown)

    @staticmethod
    def paint_date(painter: QPainter, day: date, today: date, box: QRect, is_selected: bool) -> None:
        """The day, the month below it, and below that the year when it is not the one of ``today``."""
        look = theme.current()
        number, _gap, month = day_month(day).partition("\u00a0")
        year = "" if day.year == today.year else str(day.year)
        lines = [(number, "sub", 4), (month, "caption" if year else "small", 3)]
        if year:
            lines.append((year, "caption", 3))
        margin = 3 if year else 6
        parts, top = sum(part for *_line, part in lines), box.top() + margin
        for text, font, part in lines:
            high = (box.height() - 2 * margin) * part // parts
            painter.setFont(look.font(font))
            painter.setPen(look.color("accent_text" if is_selected else "text" if font == "sub" else "text2"))
            flags = int(Qt.AlignmentFlag.AlignCenter) | int(Qt.TextFlag.TextDontClip)
            painter.drawText(QRect(box.left() + 12, top, 42, high), flags, text)
            top += high


NARROW_WIDTH = 240


class _ListView(QListView):
    entered_line = Signal(object)
    edit_asked = Signal()
    menu_asked = Signal(QPoint)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.entered_line.emit(self.currentIndex().data(LINE_ROLE))
        elif event.key() == Qt.Key.Key_F2:
            self.edit_asked.emit()
        elif event.key() == Qt.Key.Key_Menu:
            self.menu_asked.emit(self.viewport().mapToGlobal(self.visualRect(self.currentIndex()).center()))
        else:
            super().keyPressEvent(event)


class MeetingList(QFrame):
    """``chosen`` gives the meeting to show (or None), ``clicked`` also the one shown already, ``create_asked``,
    ``bodies_asked`` for the mandates, ``decisions_asked`` and ``seals_asked`` for what was decided and its register."""

    chosen = Signal(object)
    clicked = Signal(object)
    entered = Signal(object)
    create_asked = Signal()
    edit_asked = Signal()
    bodies_asked = Signal()
    decisions_asked = Signal()
    seals_asked = Signal()
    place_asked = Signal(object)
    menu_asked = Signal(QPoint)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "surface")
        self.setMinimumWidth(NARROW_WIDTH)
        self.setMaximumWidth(WIDTH)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Expanding)
        self._rows: tuple[MeetingRow, ...] = ()
        self._today = date.min
        self._written: Mapping[int, str] = {}
        self._kind: str = ""
        self._keeps = False
        self.search = SearchField(_("Meeting, resolution…"))
        self.create_button = icon_button(
            "plus", _("New meeting"), on=self.create_asked.emit, kind="primary", key="Ctrl+N"
        )
        self.chips = ChipBar()
        self.chips.add_state("all", pgettext("meetings", "All"), checked=True)
        self.chips.add_state("assembly", _("GM"))
        self.chips.add_state("board", pgettext("short", "Board"))
        self.others = self.chips.add_field("other", _("Others"))
        self._model = MeetingLines()
        self.view = _ListView()
        self.view.setModel(self._model)
        self.view.setItemDelegate(MeetingDelegate(self.view))
        self.view.setFrameShape(QFrame.Shape.NoFrame)
        self.view.setMouseTracking(True)
        self.view.setVerticalScrollMode(QListView.ScrollMode.ScrollPerPixel)
        self.view.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.view.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        self.view.setAccessibleName(_("Meetings"))
        self.empty = EmptyState("meeting", "")
        self.bodies = button(_("Bodies and mandates"), "link", icon="people", on=self.bodies_asked.emit)
        top = Panel("surface", margins=(12, 12, 12, 12), spacing=0)
        top.add(row(self.search, self.create_button))
        filters = Panel("surface", margins=(12, 8, 8, 7), spacing=0)
        filters.add(row(self.chips, None))
        foot = Panel("surface", margins=(12, 4, 12, 4), spacing=0)
        self.decisions = button(_("Decisions"), "link", on=self.decisions_asked.emit)
        self.seals = button(pgettext("short", "Register of minutes"), "link", on=self.seals_asked.emit)
        self.seals.setAccessibleName(_("Register of minutes"))
        self.seals.setToolTip(_("Register of minutes"))
        self.projects = button(
            _("Projects"), "link", on=lambda: self.place_asked.emit(Projects()), tip=_("Labelled projects")
        )
        self.objectives = button(
            _("Objectives"), "link", on=lambda: self.place_asked.emit(Objectives()), tip=_("Objectives and actions")
        )
        foot.add(
            row(self.bodies, None),
            row(self.decisions, 12, self.seals, None),
            row(self.projects, 12, self.objectives, None),
        )
        whole = Panel("surface", margins=(0,), spacing=0)
        whole.add(top, line(), filters)
        holder = Panel("surface", margins=(0,))
        holder.add(None, self.empty, None)
        self._middle = stacked(self.view, holder)
        whole.add((self._middle, 1), line(), foot)
        self.setLayout(row((whole, 1), line(vertical=True), spacing=0))
        self._connect()

    def _connect(self) -> None:
        self.search.searched.connect(lambda _text: self._show())
        self.search.left_down.connect(self.view.setFocus)
        self.chips.chosen.connect(self._choose_chip)
        self.others.clicked.connect(self._open_others)
        self.others.removed.connect(lambda: self._choose_chip("all"))
        self.view.entered_line.connect(self.entered)
        self.view.edit_asked.connect(self.edit_asked)
        self.view.menu_asked.connect(self.menu_asked)
        self.view.clicked.connect(lambda index: self.clicked.emit(index.data(LINE_ROLE)))
        self.view.doubleClicked.connect(lambda index: self.entered.emit(index.data(LINE_ROLE)))
        self.view.customContextMenuRequested.connect(
            lambda place: self.menu_asked.emit(self.view.viewport().mapToGlobal(place))
        )
        self.view.selectionModel().currentChanged.connect(self._announce)

    def sizeHint(self) -> QSize:
        return QSize(WIDTH, super().sizeHint().height())

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        # The rarer filter goes away where there is no room for it.
        self.chips.show_field("other", self.width() >= WIDTH)

    def show_rows(
        self, rows: Sequence[MeetingRow], today: date, keep_id: int | None, written: Mapping[int, str] | None = None
    ) -> None:
        """Show other meetings and stay on one of them, else on the first; ``written`` is what a search also finds."""
        self._rows, self._today, self._written = tuple(rows), today, written or {}
        self._show(keep_id)

    def shown_rows(self) -> tuple[MeetingRow, ...]:
        """What the list shows, without its headings."""
        return tuple(each for each in self._model.lines if not isinstance(each, str))

    def current(self) -> MeetingRow | None:
        found = self.view.currentIndex().data(LINE_ROLE)
        return found if isinstance(found, MeetingRow) else None

    def choose(self, meeting_id: int | None) -> bool:
        """Go to a meeting; false when the list does not show it."""
        for at, found in enumerate(self._model.lines):
            if isinstance(found, MeetingRow) and found.id == meeting_id:
                self.view.setCurrentIndex(self._model.index(at))
                return True
        return False

    def show_everything(self) -> None:
        """Leave the search and the chips."""
        self.search.clear()
        self._choose_chip("all")

    def _show(self, keep_id: int | None = None) -> None:
        current = self.current()
        wanted = keep_id if keep_id is not None else current.id if current else None
        typed = self.search.text()
        kind = self._kind or self.chips.current()
        shown = [
            each
            for each in self._rows
            if (kind in ("all", "") or kind in (words.group_key(each.kind), each.kind.value))
            and (is_found(typed, each.search_key) or is_written(typed, self._written.get(each.id, "")))
        ]
        lines: list[Line] = []
        for title, is_past in ((_("Coming"), False), (_("Past"), True)):
            part = [each for each in shown if each.is_past is is_past]
            lines += [title, *part] if part else []
        self._keeps = True
        self._model.replace(lines, self._today)
        self._keeps = False
        self._middle.setCurrentIndex(0 if lines else 1)
        if not lines:
            self._explain_empty()
            self.chosen.emit(None)
        elif not self.choose(wanted):
            self.choose(shown[0].id)

    def _explain_empty(self) -> None:
        if self._rows:
            clear = button(_("Show all meetings"), on=self.show_everything)
            self.empty.set_texts(_("No meeting matches"), _("Change the search or the filter."))
            self.empty.offer_near(self.search.text(), (each.title for each in self._rows), self.search.setText)
            self.empty.set_actions([clear])
        else:
            self.empty.set_texts(_("No meeting"), _("Create the first one: an assembly, a board meeting…"))
            self.empty.set_actions([button(_("New meeting"), on=self.create_asked.emit)])

    def _choose_chip(self, key: str) -> None:
        self._kind = ""
        self.others.set_value("")
        if self.chips.current() != key and key in ("all", "assembly", "board"):
            self.chips.chip(key).setChecked(True)
        self._show()

    def _open_others(self) -> None:
        menu = PlainMenu(self)
        for kind in (MeetingKind.BUREAU, MeetingKind.COMMISSION):
            menu.addAction(_(MEETING_KIND_LABELS[kind])).triggered.connect(partial(self._choose_kind, kind.value))
        self.others.open_menu(menu)

    def _choose_kind(self, kind: str, _checked: bool = False) -> None:
        self._kind = kind
        self.others.set_value(_(MEETING_KIND_LABELS[MeetingKind(kind)]))
        self._show()

    def _announce(self, current: QModelIndex, _previous: QModelIndex) -> None:
        found = current.data(LINE_ROLE)
        if not self._keeps and isinstance(found, MeetingRow):
            self.chosen.emit(found)


def list_columns() -> tuple[Column, ...]:
    """What an export and a print of the list of meetings hold."""
    return (
        Column(key="reference", title=lambda: _("Reference"), width=110),
        Column(key="title", title=lambda: _("Title"), width=240),
        Column(
            key="day",
            title=lambda: _("Day"),
            text=lambda row: short_date(row.held_on),
            value=lambda row: row.held_on,
            width=80,
        ),
        Column(key="hour", title=lambda: _("Hour"), text=lambda row: time_text(row.starts), width=70),
        Column(key="place", title=lambda: _("Place"), width=200),
        Column(
            key="minutes", title=lambda: _("Minutes"), text=lambda row: words.minutes_line(row.minutes_state), width=130
        ),
    )
