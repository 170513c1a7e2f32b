"""List the suggestions of the minutes editor: people, or things to add."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import NamedTuple

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QRectF, QSize, Qt
from PySide6.QtGui import QKeyEvent, QPainter, QPen
from PySide6.QtWidgets import QStyle, QStyledItemDelegate, QStyleOptionViewItem, QWidget

from secretariat.core.i18n import pgettext
from secretariat.core.locale_formatting import join_details
from secretariat.ui import indicator_painting, theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.widgets.rich_text_edit import ENTER
from secretariat.ui.widgets.text_list import TextList


class MinutesSuggestion(NamedTuple):
    """Hold one entry of a suggestion list. An entry without ``icon`` is a person; ``cap`` is its shortcut."""

    text: str
    take: Callable[[], object]
    detail: str = ""
    icon: str = ""
    cap: str = ""


class _MinutesSuggestionDelegate(QStyledItemDelegate):
    def __init__(self, owner: MinutesSuggestionList) -> None:
        super().__init__(owner)
        self._owner = owner

    def sizeHint(self, _option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex) -> QSize:
        return QSize(0, theme.current().px(32 if self._owner.suggestions[index.row()].icon else 40))

    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        look = theme.current()
        suggestion = self._owner.suggestions[index.row()]
        box = QRectF(option.rect)
        is_current = bool(option.state & QStyle.StateFlag.State_Selected) and self._owner.should_highlight_current()

        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        if is_current or option.state & QStyle.StateFlag.State_MouseOver:
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(look.color("selected" if is_current else "hover"))
            painter.drawRoundedRect(box, 6, 6)

        ratio = self._owner.devicePixelRatioF()
        size = look.px(16 if suggestion.icon else 28)
        if suggestion.icon:
            picture = icon_pixmap(suggestion.icon, "text2", size, ratio)
        else:
            picture = indicator_painting.avatar_pixmap(suggestion.text, size, ratio)
        painter.drawPixmap(round(box.left()) + 8, round(box.center().y() - size / 2), picture)

        text_rect = box.adjusted(size + 18, 0, -8, 0)
        cap = suggestion.cap
        if not cap and is_current:
            cap = pgettext("key", "Enter")
        if cap:
            key_left = self._paint_key(painter, cap, text_rect)
            text_rect.setRight(key_left - 8)

        shift = look.px(8) if suggestion.detail else 0
        for text, font_name, colour, y_offset in (
            (suggestion.text, "body" if suggestion.icon else "bodym", "text", -shift),
            (suggestion.detail, "small", "text2", shift),
        ):
            painter.setFont(look.font(font_name))
            painter.setPen(look.color(colour))
            elided = painter.fontMetrics().elidedText(text, Qt.TextElideMode.ElideRight, int(text_rect.width()))
            painter.drawText(text_rect.translated(0, y_offset), int(Qt.AlignmentFlag.AlignVCenter), elided)
        painter.restore()

    @staticmethod
    def _paint_key(painter: QPainter, cap: str, box: QRectF) -> float:
        """Paint a key cap at the right of ``box``, and return where it starts."""
        look = theme.current()
        painter.setFont(look.font("caption"))
        width = painter.fontMetrics().horizontalAdvance(cap) + 12
        key = QRectF(box.right() - width + 0.5, round(box.center().y()) - look.px(9) + 0.5, width, look.px(18) - 1)

        painter.setPen(QPen(look.color("border_strong"), 1))
        painter.setBrush(Qt.BrushStyle.NoBrush)
        painter.drawRoundedRect(key, 4, 4)
        painter.setPen(look.color("text2"))
        painter.drawText(key, int(Qt.AlignmentFlag.AlignCenter), cap)
        return key.left()


class MinutesSuggestionList(TextList):
    """List suggestions that a click or Enter activates. The widget is as tall as its rows."""

    def __init__(self, name: str, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.suggestions: Sequence[MinutesSuggestion] = ()
        self.setAccessibleName(name)
        self.setItemDelegate(_MinutesSuggestionDelegate(self))
        self.setMouseTracking(True)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.clicked.connect(self.activate_current)

    def show_suggestions(self, suggestions: Sequence[MinutesSuggestion]) -> None:
        self.suggestions = suggestions
        self.set_texts([join_details(suggestion.text, suggestion.detail) for suggestion in suggestions])
        self.setCurrentRow(0)
        self.ensurePolished()
        rows_height = sum(self.sizeHintForRow(index) for index in range(len(suggestions)))
        self.setFixedHeight(rows_height + 2 * self.frameWidth())

    def should_highlight_current(self) -> bool:
        """Return whether key presses act on the current row, which is then highlighted."""
        return self.hasFocus() or self.focusPolicy() == Qt.FocusPolicy.NoFocus

    def activate_current(self, _index: object = None) -> None:
        """Run the action of the current suggestion."""
        if 0 <= self.currentRow() < len(self.suggestions):
            self.suggestions[self.currentRow()].take()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Apply the current suggestion on Enter or Space."""
        if event.key() in (*ENTER, Qt.Key.Key_Space) and not event.isAutoRepeat():
            self.activate_current()
        else:
            super().keyPressEvent(event)
