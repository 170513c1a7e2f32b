"""Show the outline beside the minutes editor."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QPointF, QRectF, QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent, QPainter, QPen, QTextCursor
from PySide6.QtWidgets import QStyle, QStyledItemDelegate, QStyleOptionViewItem

from secretariat.core.i18n import _
from secretariat.core.rich_text import MarkdownLine, join_run_texts
from secretariat.features.meetings.minutes.rules.meeting_facts import ItemFact
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind
from secretariat.features.meetings.ui.minutes.background_painting import paint_badge
from secretariat.features.meetings.ui.minutes.text_edit import MinutesTextEdit
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import ThemedIcon, icon_button, label, row
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.rich_text_edit import ENTER
from secretariat.ui.widgets.text_list import TextList


class MinutesOutlineSection(NamedTuple):
    """Hold one outline entry: its number, title, start position and the keys of its facts."""

    number: str
    title: str
    cursor: QTextCursor
    keys: list[str]

    @property
    def heading_key(self) -> str:
        """Return the key of the paragraph that starts the section."""
        return self.keys[0]


class _MinutesOutlineDelegate(QStyledItemDelegate):
    def __init__(self, outline: MinutesOutline) -> None:
        super().__init__(outline)
        self._outline = outline

    def sizeHint(self, _option: QStyleOptionViewItem, _index: QModelIndex | QPersistentModelIndex) -> QSize:
        return QSize(0, theme.current().px(32))

    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        look = theme.current()
        section = self._outline.sections[index.row()]
        box = QRectF(option.rect).adjusted(1, 1, -1, -1)
        is_current = bool(option.state & QStyle.StateFlag.State_Selected)

        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        if is_current:
            painter.setPen(QPen(look.color("focus"), 2) if self._outline.lines.hasFocus() else QPen(Qt.PenStyle.NoPen))
            painter.setBrush(look.color("selected"))
            painter.drawRoundedRect(box, 6, 6)

        badges = [badge for key in section.keys for badge in self._outline.numbers.get(key, ())]
        first_badge = min(badges, default=None)
        if first_badge is not None:
            paint_badge(painter, QPointF(box.right() - look.px(16), box.center().y()), first_badge)

        middle = int(Qt.AlignmentFlag.AlignVCenter)
        painter.setPen(look.color("accent_text" if is_current else "text2"))
        painter.setFont(look.font("small", 600))
        painter.drawText(box.adjusted(7, 0, 0, 0), middle, section.number)
        painter.setPen(look.color("accent_text" if is_current else "text"))
        painter.setFont(look.font("bodyb" if is_current else "body"))
        text_rect = box.adjusted(look.px(29), 0, -look.px(4 if first_badge is None else 30), 0)
        elided = painter.fontMetrics().elidedText(section.title, Qt.TextElideMode.ElideRight, int(text_rect.width()))
        painter.drawText(text_rect, middle, elided)
        painter.restore()


class MinutesOutline(Panel):
    """List the sections of the minutes and highlight the one in view.

    ``section_activated`` fires when the user jumps to a section to edit it.
    """

    section_activated = Signal()
    move_requested = Signal(int, int)  # the id of an agenda item, and its new position

    def __init__(self, text: MinutesTextEdit) -> None:
        super().__init__("surface", margins=(12, 12, 12, 10), spacing=6)
        self._text = text
        self.sections: list[MinutesOutlineSection] = []
        self.numbers: Mapping[str, tuple[int, ...]] = {}

        self.lines = TextList()
        self.lines.setAccessibleName(_("Plan"))
        self.lines.setItemDelegate(_MinutesOutlineDelegate(self))
        self.lines.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)

        self.save_icon = ThemedIcon("clock", "text2", 14)
        self.save_status = ElidedLabel("", "small")
        self.move_up = icon_button("up", _("Move up"), on=lambda: self._move_item(-1), compact=True)
        self.move_down = icon_button("down", _("Move down"), on=lambda: self._move_item(1), compact=True)
        self._moved_key = ""  # stays selected, so that it can be moved again
        self.lines.selectionModel().currentRowChanged.connect(self._update_move_buttons)
        title = row(8, label(_("Plan"), "strong"), None, self.move_up, self.move_down, spacing=2)
        self.add(title, (self.lines, 1), row(self.save_icon, (self.save_status, 1), spacing=6))

        self._is_syncing = False  # The selection is following the text, and must not scroll it.
        self.lines.selectionModel().currentRowChanged.connect(self._scroll_to_section)
        self.lines.clicked.connect(self._activate_section)
        self._is_jumping = False  # The text is following the selection, and must not change it.
        text.edited.connect(self._forget_move)
        text.laid_out.connect(self._rebuild)
        text.verticalScrollBar().valueChanged.connect(self._sync_with_scroll)

    def allow_moves(self, is_allowed: bool) -> None:
        """Show or hide the buttons that move the selected agenda item."""
        for control in (self.move_up, self.move_down):
            control.setVisible(is_allowed)

    def _get_item(self, index: int) -> ItemFact | None:
        """Return the agenda item of a line, or None for any other line."""
        if not 0 <= index < len(self.sections):
            return None
        entry = self._text.page.entries.get(self.sections[index].heading_key)
        return entry.fact if entry and isinstance(entry.fact, ItemFact) and entry.fact.id else None

    def _update_move_buttons(self) -> None:
        item = self._get_item(self.lines.currentRow())
        count = sum(self._get_item(index) is not None for index in range(len(self.sections)))
        self.move_up.setEnabled(item is not None and item.number > 1)
        self.move_down.setEnabled(item is not None and item.number < count)

    def _move_item(self, step: int) -> None:
        if item := self._get_item(self.lines.currentRow()):
            self._moved_key = self.sections[self.lines.currentRow()].heading_key
            self.move_requested.emit(item.id, item.number + step)

    def _forget_move(self) -> None:
        self._moved_key = ""

    def set_save_status(self, text: str, icon: str = "clock") -> None:
        """Show the save status of the minutes under the outline."""
        if text != self.save_status.whole_text():
            self.save_status.setText(text)
        self.save_icon.set_picture(icon, "text2")
        self.save_icon.setVisible(bool(text))

    def show_numbers(self, numbers: Mapping[str, tuple[int, ...]]) -> None:
        """Show the missing-item badges. ``numbers`` maps each fact key to its badge numbers."""
        self.numbers = numbers
        self.lines.viewport().update()

    def _list_sections(self) -> list[MinutesOutlineSection]:
        page = self._text.page
        document = self._text.document()
        names = {
            MinutesEntryKind.DECISIONS: _("Decisions"),
            MinutesEntryKind.END: _("Closing and signatures"),
            MinutesEntryKind.ANNEXES: _("Annexes"),
        }
        sections = [MinutesOutlineSection("", _("Opening, attendance"), QTextCursor(document), [])]

        for _source, span in page.read_paragraphs():
            entry = page.entries.get(span.key)
            number = ""
            title = ""
            if entry is not None and isinstance(entry.fact, ItemFact):
                number = str(entry.fact.number or "")
                title = entry.fact.title
            elif entry is not None:
                title = names.get(entry.kind, "")
            elif isinstance(span.part, MarkdownLine) and span.part.heading in (1, 2):
                title = join_run_texts(span.part.runs)
                prefix, dot, rest = title.partition(". ")
                if dot and prefix.isdigit():
                    number = prefix
                    title = rest
            if title:
                sections.append(MinutesOutlineSection(number, title, QTextCursor(document.findBlock(span.start)), []))
            sections[-1].keys.append(span.key)

        return sections

    def _rebuild(self) -> None:
        sections = self._list_sections()
        self._is_syncing = True
        self.sections = sections
        self.lines.set_texts([f"{section.number} {section.title}".strip() for section in sections])
        self._sync_with_scroll()

        for index, section in enumerate(sections):
            if self._moved_key and self._moved_key in section.keys:
                self._is_syncing = True
                self.lines.setCurrentRow(index)
                self._is_syncing = False
        self._update_move_buttons()

    def _sync_with_scroll(self, _value: int = 0) -> None:
        if self._is_jumping:  # The last sections cannot reach the top, and must stay selected all the same.
            return
        if (self.sections and not self.lines.hasFocus()) or self._is_syncing:
            top = self._text.get_reading_position()
            self._is_syncing = True
            passed_count = sum(section.cursor.position() <= top for section in self.sections)
            self.lines.setCurrentRow(max(0, passed_count - 1))
        self._is_syncing = False

    def _scroll_to_section(self, index: QModelIndex) -> None:
        if not self._is_syncing and index.isValid():
            self._forget_move()
            self._is_jumping = True
            self._text.scroll_to(QTextCursor(self.sections[index.row()].cursor))
            self._is_jumping = False

    def _activate_section(self, _index: object = None) -> None:
        self._scroll_to_section(self.lines.currentIndex())
        self._text.setFocus()
        self.section_activated.emit()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Go to the selected section on Enter."""
        if event.key() in ENTER:
            self._activate_section()
        else:
            super().keyPressEvent(event)
