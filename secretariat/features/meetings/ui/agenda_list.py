"""List the agenda items of a meeting, to open, move or remove them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QPoint, QRect, QSize, Qt, Signal
from PySide6.QtGui import QContextMenuEvent, QDropEvent, QKeyEvent, QMouseEvent, QPainter
from PySide6.QtWidgets import (
    QAbstractItemView,
    QFrame,
    QMenu,
    QStyle,
    QStyledItemDelegate,
    QStyleOptionViewItem,
    QWidget,
)

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.core.roles import Permission
from secretariat.features.meetings.rows import AgendaRow
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.standard_resolutions import omit_standard_text
from secretariat.features.meetings.rules.states import (
    AssemblyPart,
    Ballot,
)
from secretariat.features.meetings.ui import meeting_labels
from secretariat.ui import indicator_painting, theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.inspector_items import draw_elided_text
from secretariat.ui.widgets.text_list import TextList

_ROW_HEIGHT = 39

_MENU_BUTTON_WIDTH = 40


class _AgendaItemDelegate(QStyledItemDelegate):
    def sizeHint(self, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex) -> QSize:
        return QSize(200, theme.current().px(_ROW_HEIGHT))

    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        view = self.parent()
        assert isinstance(view, AgendaList)
        item = view.rows[index.row()]
        look = theme.current()
        box = option.rect

        has_focus = bool(option.state & QStyle.StateFlag.State_HasFocus)
        is_hovered = bool(option.state & QStyle.StateFlag.State_MouseOver)
        if has_focus:
            painter.fillRect(box, look.color("selected"))
            painter.fillRect(QRect(box.left(), box.top(), 3, box.height()), look.color("accent"))
        elif is_hovered:
            painter.fillRect(box, look.color("hover"))

        half = box.height() // 2
        subtitle = format_agenda_item_subtitle(item)
        title_height = half if subtitle else box.height()
        painter.setFont(look.font("small", 600))
        painter.setPen(look.color("text2"))
        number_box = QRect(box.left() + 16, box.top() + 1, 26, title_height)
        painter.drawText(number_box, int(Qt.AlignmentFlag.AlignVCenter), str(item.position))

        # The menu button and the pills take their width from the right edge.
        more = icon_pixmap("more", "text2", 16, painter.device().devicePixelRatioF())
        painter.drawPixmap(QPoint(box.right() - 31, box.center().y() - 8), more)
        pill = meeting_labels.build_ballot_pill(item.ballot)
        right = self._paint_pill(painter, pill, box, box.right() - _MENU_BUTTON_WIDTH)
        if item.is_late:
            late = indicator_painting.PillSpec(text=_("Not on the convocation"), tone="warn", sign="act")
            right = self._paint_pill(painter, late, box, right - 6)

        left = box.left() + 44
        width = right - left - 8
        draw_elided_text(
            painter, look.font("bodym"), "text", item.title, QRect(left, box.top() + 1, width, title_height)
        )
        draw_elided_text(painter, look.font("small"), "text2", subtitle, QRect(left, box.top() + half, width, half - 1))

    @staticmethod
    def _paint_pill(painter: QPainter, pill: indicator_painting.PillSpec, box: QRect, right: int) -> int:
        """Paint a small pill that ends at ``right``, and return where it starts."""
        size = indicator_painting.pill_size(pill, True)
        left = right - size.width()
        pixmap = indicator_painting.pill_pixmap(pill, painter.device().devicePixelRatioF(), True)
        painter.drawPixmap(QPoint(left, box.center().y() - size.height() // 2), pixmap)
        return left


def format_agenda_item_subtitle(item: AgendaRow) -> str:
    """Format an agenda item's second line: extraordinary part, presenter and first line of details."""
    details = item.details.strip().split("\n")[0]
    part = _("Extraordinary part") if item.part is AssemblyPart.EXTRAORDINARY else ""
    return join_details(part, item.presenter, details)


def _format_accessible_text(item: AgendaRow) -> str:
    parts = (
        str(item.position),
        item.title,
        format_agenda_item_subtitle(item),
        meeting_labels.build_ballot_pill(item.ballot).text,
    )
    return ", ".join(filter(None, parts))


class AgendaList(TextList):
    """List agenda items. ``moved`` carries an item's id and its new position, from 1.

    ``opened``, ``removed``, ``resolution_requested`` and ``election_requested`` carry the item's row;
    ``part_requested`` also the target part of a mixed assembly.
    """

    moved = Signal(int, int)
    opened = Signal(object)
    removed = Signal(object)
    resolution_requested = Signal(object)
    election_requested = Signal(object)
    report_requested = Signal()
    part_requested = Signal(object, object)
    add_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setItemDelegate(_AgendaItemDelegate(self))
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setMouseTracking(True)
        self.setDragDropMode(QAbstractItemView.DragDropMode.InternalMove)
        self.setDefaultDropAction(Qt.DropAction.MoveAction)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setAccessibleName(_("Agenda"))
        self.setToolTip(_("Double-click an item to edit it. Drag it to move it."))

        self.rows: list[AgendaRow] = []
        self.doubleClicked.connect(lambda index: self.opened.emit(self.rows[index.row()]))
        self._is_fixed = False
        self._is_mixed = False

    def set_items(self, items: Sequence[AgendaRow], *, is_fixed: bool, is_mixed: bool = False) -> None:
        """Show the agenda items; ``is_fixed`` if the meeting is over, ``is_mixed`` if it has two parts."""
        selected = self.current_row()
        self._is_fixed = is_fixed
        self._is_mixed = is_mixed
        self.setDragEnabled(not is_fixed)

        # After the meeting, a standard text such as « L’assemblée approuve… » would read as its decision.
        self.rows = [replace(item, details=omit_standard_text(item.details)) if is_fixed else item for item in items]
        self.set_texts([_format_accessible_text(item) for item in self.rows])
        if selected is not None:
            self.setCurrentRow(next((number for number, item in enumerate(items) if item.id == selected.id), -1))
        self.setFixedHeight(theme.current().px(_ROW_HEIGHT) * max(1, len(items)) + 2)

    def current_row(self) -> AgendaRow | None:
        return self.rows[self.currentRow()] if self.currentIndex().isValid() else None

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Move the item on Alt+Up or Alt+Down, open it on Enter or F2, and remove it on Delete."""
        row = self.current_row()
        alt = event.modifiers() & Qt.KeyboardModifier.AltModifier
        step = {Qt.Key.Key_Up: -1, Qt.Key.Key_Down: 1}.get(Qt.Key(event.key()))
        if row is not None and alt and step is not None and not self._is_fixed:
            if 1 <= row.position + step <= self.count():
                self.moved.emit(row.id, row.position + step)
        elif row is not None and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_F2):
            self.opened.emit(row)
        elif row is not None and event.key() == Qt.Key.Key_Delete:
            self.removed.emit(row)
        else:
            super().keyPressEvent(event)

    def dropEvent(self, event: QDropEvent) -> None:
        """Emit `moved` with the dragged item's new position, without reordering the list itself."""
        row = self.current_row()
        point = event.position().toPoint()
        index = self.indexAt(point)
        target = index.row() if index.isValid() else self.count()
        if index.isValid() and point.y() > self.visualRect(index).center().y():
            target += 1

        event.setDropAction(Qt.DropAction.IgnoreAction)
        event.accept()
        if row is not None:
            position = target if target >= row.position else target + 1
            if position != row.position:
                self.moved.emit(row.id, position)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Open the item's menu when the dots at its right edge are clicked."""
        super().mouseReleaseEvent(event)
        row = self.current_row()
        point = event.position().toPoint()
        is_on_dots = point.x() >= self.viewport().width() - _MENU_BUTTON_WIDTH and self.indexAt(point).isValid()
        if row is not None and is_on_dots and event.button() is Qt.MouseButton.LeftButton:
            self.build_item_menu(row).popup(event.globalPosition().toPoint())

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        row = self.current_row()
        if row is None:
            return
        self.build_item_menu(row).exec(event.globalPos())

    def build_item_menu(self, row: AgendaRow) -> QMenu:
        """Build the context menu of an agenda item."""
        menu = PlainMenu(self)
        menu.addAction(_("Edit"), lambda: self.opened.emit(row), needs=Permission.SECRETARIAT)
        if row.subject is AgendaSubject.ACTIVITY:
            menu.addAction(_("Open the annual report"), self.report_requested.emit)

        def add_change(text: str, on: Callable[[], None], *, applies: bool = True) -> None:
            """Add an entry that changes the agenda, hidden once the meeting is over."""
            action = menu.addAction(text, on, needs=Permission.SECRETARIAT)
            action.setVisible(applies and not self._is_fixed)

        if row.ballot is not Ballot.NONE:
            add_change(_("Resolution and voting rule…"), lambda: self.resolution_requested.emit(row))
            add_change(_("Election and candidates…"), lambda: self.election_requested.emit(row))
        if self._is_mixed:
            is_ordinary = row.part is AssemblyPart.ORDINARY
            other = AssemblyPart.EXTRAORDINARY if is_ordinary else AssemblyPart.ORDINARY
            text = _("Move to the extraordinary part") if is_ordinary else _("Move to the ordinary part")
            add_change(text, lambda: self.part_requested.emit(row, other))

        add_change(_("Move up"), lambda: self.moved.emit(row.id, row.position - 1), applies=row.position > 1)
        add_change(
            _("Move down"), lambda: self.moved.emit(row.id, row.position + 1), applies=row.position < self.count()
        )
        add_change(_("Remove"), lambda: self.removed.emit(row))
        return menu
