"""What the page offers where the cursor is: speakers, things to add, marks for a selection, a fact's correction."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from datetime import datetime
from functools import partial
from typing import Any, NamedTuple

from PySide6.QtCore import QEvent, QModelIndex, QObject, QPersistentModelIndex, QPoint, QRectF, QSize, Qt
from PySide6.QtGui import QInputMethodEvent, QKeyEvent, QPainter, QPen, QTextCursor, QTextDocument
from PySide6.QtWidgets import QStyle, QStyledItemDelegate, QStyleOptionViewItem, QWidget

from secretariat.base.i18n import _, pgettext
from secretariat.meetings.sitting.rules import Mode
from secretariat.meetings.writing.rules.speakers import Speaker, Speakers
from secretariat.ui import draw, theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.meetings.minutes_markdown import Run
from secretariat.ui.meetings.minutes_paint import RIGHT, box_of, ends_of
from secretariat.ui.meetings.minutes_pen import char_format
from secretariat.ui.meetings.minutes_text import MinutesText
from secretariat.ui.meetings.rich_text import ENTER
from secretariat.ui.widgets.basics import KeyCap, button, row
from secretariat.ui.widgets.panels import Panel
from secretariat.ui.widgets.text_list import TextList

_WORD = re.compile(r"[^\W\d_]+$")
_SLASH = re.compile(r"(?:^|\s)/$")


class Offer(NamedTuple):
    """One line of a list: a person where it has no ``icon``; ``cap`` is the key that takes it."""

    text: str
    take: Callable[[], object]
    detail: str = ""
    icon: str = ""
    cap: str = ""


class _OfferLine(QStyledItemDelegate):
    def __init__(self, owner: OfferList) -> None:
        super().__init__(owner)
        self._owner = owner

    def sizeHint(self, _option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex) -> QSize:
        return QSize(0, theme.current().px(32 if self._owner.offers[index.row()].icon else 40))

    def paint(self, painter: QPainter, option: Any, index: QModelIndex | QPersistentModelIndex) -> None:
        look, offer, box = theme.current(), self._owner.offers[index.row()], QRectF(option.rect)
        is_current = bool(option.state & QStyle.StateFlag.State_Selected) and self._owner.shows_current()
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        if is_current or option.state & QStyle.StateFlag.State_MouseOver:
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(look.color("selected" if is_current else "hover"))
            painter.drawRoundedRect(box, 6, 6)
        ratio, size = self._owner.devicePixelRatioF(), look.px(16 if offer.icon else 28)
        picture = (
            icon_pixmap(offer.icon, "text2", size, ratio) if offer.icon else draw.avatar_pixmap(offer.text, size, ratio)
        )
        painter.drawPixmap(round(box.left()) + 8, round(box.center().y() - size / 2), picture)
        words = box.adjusted(size + 18, 0, -8, 0)
        if cap := offer.cap or (pgettext("key", "Enter") if is_current else ""):
            painter.setFont(look.font("caption"))
            width = painter.fontMetrics().horizontalAdvance(cap) + 12
            key = QRectF(
                words.right() - width + 0.5, round(box.center().y()) - look.px(9) + 0.5, width, look.px(18) - 1
            )
            painter.setPen(QPen(look.color("border_strong"), 1))
            painter.setBrush(Qt.BrushStyle.NoBrush)
            painter.drawRoundedRect(key, 4, 4)
            painter.setPen(look.color("text2"))
            painter.drawText(key, int(Qt.AlignmentFlag.AlignCenter), cap)
            words.setRight(key.left() - 8)
        shift = look.px(8) if offer.detail else 0
        for text, step, colour, down in (
            (offer.text, "body" if offer.icon else "bodym", "text", -shift),
            (offer.detail, "small", "text2", shift),
        ):
            painter.setFont(look.font(step))
            painter.setPen(look.color(colour))
            cut = painter.fontMetrics().elidedText(text, Qt.TextElideMode.ElideRight, int(words.width()))
            painter.drawText(words.translated(0, down), int(Qt.AlignmentFlag.AlignVCenter), cut)
        painter.restore()


class OfferList(TextList):
    """Lines of which a click or Entrée takes one; as high as they are."""

    def __init__(self, name: str, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.offers: Sequence[Offer] = ()
        self.setAccessibleName(name)
        self.setItemDelegate(_OfferLine(self))
        self.setMouseTracking(True)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.clicked.connect(self.take)

    def show_offers(self, offers: Sequence[Offer]) -> None:
        self.offers = offers
        self.set_texts([" · ".join(filter(None, (each.text, each.detail))) for each in offers])
        self.setCurrentRow(0)
        self.ensurePolished()
        self.setFixedHeight(sum(map(self.sizeHintForRow, range(len(offers)))) + 2 * self.frameWidth())

    def shows_current(self) -> bool:
        """Whether keys go to its current line."""
        return self.hasFocus() or self.focusPolicy() == Qt.FocusPolicy.NoFocus

    def take(self, _index: object = None) -> None:
        """Take the current line."""
        if 0 <= self.currentRow() < len(self.offers):
            self.offers[self.currentRow()].take()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in (*ENTER, Qt.Key.Key_Space) and not event.isAutoRepeat():
            self.take()
        else:
            super().keyPressEvent(event)


class TextOffers(QObject):
    """Three letters of a name propose speakers, « / » what can be added; Échap leaves the letters.

    ``hour`` tells the instant of the place of the cursor, ``correction`` the words that offer to correct its fact.
    """

    def __init__(
        self, text: MinutesText, *, hour: Callable[[], datetime | None], correct: Callable[[], object]
    ) -> None:
        super().__init__(text)
        self._text, self._hour = text, hour
        self.speakers = Speakers()
        self.additions: Sequence[Offer] = ()
        self.correction: Callable[[], str] = str
        self._is_typing = self._is_slash = False
        self._offered_at = 0
        self._named_at: int | None = None
        self.list = OfferList(_("Proposals"), text)
        self.list.setProperty("popup", True)
        self.list.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.correct = button("", "quiet", icon="edit", compact=True, on=correct)
        self._key = KeyCap("F2")
        self.fact_bar = self._bar(
            self.correct,
            self._key,
            button(_("Write below"), "quiet", icon="plus", compact=True, on=text.make_room),
            KeyCap("Enter"),
        )
        self.marks = self._bar(
            button(_("Bold"), "quiet", compact=True, on=text.toggle_bold, tip=_("Bold (Ctrl+B)")),
            button(_("Italic"), "quiet", compact=True, on=text.toggle_italic, tip=_("Italic (Ctrl+I)")),
            button(_("Bullets"), "quiet", icon="list", compact=True, on=text.toggle_list),
            button(_("Table"), "quiet", icon="table", compact=True, on=text.insert_table),
        )
        self.list.hide()
        text.answers_key = self._answer
        text.installEventFilter(self)
        text.edited.connect(self._propose)
        for signal in (text.cursorPositionChanged, text.selectionChanged, text.verticalScrollBar().valueChanged):
            signal.connect(self._follow)

    def _bar(self, *parts: QWidget) -> Panel:
        made = Panel("card", margins=(3, 2, 6, 2), parent=self._text)
        made.add(row(*parts, spacing=2))
        for each in parts:
            each.setFocusPolicy(Qt.FocusPolicy.NoFocus)  # each has its key, and the cursor stays in the text
        made.hide()
        return made

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        if event.type() in (QEvent.Type.FocusOut, QEvent.Type.Resize):
            for each in (self.list, self.fact_bar, self.marks):
                each.hide()
        elif isinstance(event, QInputMethodEvent):  # an accent of two keys
            self._part_from_name(event.commitString())
            self._is_typing = True
        return False

    def _part_from_name(self, typed: str) -> None:
        """A word typed right after a speaker gets its space; a comma or a space needs none."""
        cursor = self._text.textCursor()
        is_behind = cursor.position() == self._named_at and not cursor.hasSelection()
        if typed:
            self._named_at = None
            if is_behind and (typed[0].isalnum() or typed[0] in "(«"):
                cursor.insertText(" ", char_format())

    def _answer(self, event: QKeyEvent) -> bool:
        key, shown = event.key(), self.list
        self._part_from_name(event.text())
        if event.text() == "/":  # the paragraph that begins behind a fact is not yet what is typed
            self._text.make_room()
        self._is_typing = key == Qt.Key.Key_Backspace or (bool(event.text()) and event.text().isprintable())
        if shown.isHidden():
            return False
        letter = f"/ {event.text().upper()}"
        chosen = next((each for each in shown.offers if self._is_slash and each.cap == letter), None)
        if chosen is not None:
            chosen.take()
        elif key in ENTER:
            shown.take()
        elif key in (Qt.Key.Key_Down, Qt.Key.Key_Up):
            shown.setCurrentRow((shown.currentRow() + (1 if key == Qt.Key.Key_Down else -1)) % shown.count())
        elif key == Qt.Key.Key_Escape:
            shown.hide()
        else:
            return False
        return True

    def _propose(self) -> None:
        is_typing, self._is_typing = self._is_typing, False
        cursor = self._text.textCursor()
        line, at = cursor.block().text(), cursor.positionInBlock()
        offers: list[Offer] = []
        self._is_slash = is_typing and _SLASH.search(line[:at]) is not None
        if self._is_slash:
            offers = [each._replace(take=partial(self._add, each)) for each in self.additions]
        elif is_typing and not line[at : at + 1].isalpha() and (word := _WORD.search(line[max(0, at - 40) : at])):
            hour = self._hour() if self.speakers.found(word[0], None) else None
            offers = [
                Offer(each.name, partial(self._name, each, len(word[0])), _whereabouts(each, hour))
                for each in self.speakers.found(word[0], hour)
            ]
        self._list(offers)

    def offer(self, offers: Sequence[Offer], width: int) -> None:
        """Ask to choose in a list at the cursor."""
        self._is_slash = False
        self._list(offers, width)

    def _list(self, offers: Sequence[Offer], width: int = 320) -> None:
        """Under the cursor, or above it where there is no room; none takes it away."""
        if not offers:
            self.list.hide()
            return
        text, shown = self._text, self.list
        self._offered_at = text.textCursor().position()
        shown.show_offers(offers)
        shown.setFixedWidth(min(theme.current().px(width), text.width() - 16))
        line = text.cursorRect().translated(text.viewport().pos())
        below = line.bottom() + 8
        top = below if below + shown.height() <= text.height() else max(0, line.top() - 8 - shown.height())
        shown.move(max(0, min(line.left() - 24, text.width() - shown.width() - 16)), top)
        shown.show()
        shown.raise_()

    def _take_back(self, count: int) -> QTextCursor:
        self._is_typing = False
        self.list.hide()
        cursor = self._text.textCursor()
        cursor.movePosition(QTextCursor.MoveOperation.PreviousCharacter, QTextCursor.MoveMode.KeepAnchor, count)
        return cursor

    def _add(self, offer: Offer) -> None:
        self._take_back(1).removeSelectedText()
        offer.take()

    def _name(self, speaker: Speaker, letters: int) -> None:
        """« **Mme Toumi** (Cap Horizon Études) », from the second time on without the organisation."""
        cursor, document = self._take_back(letters), self._text.document()
        whole = f"{speaker.calls} ({speaker.organisation})".replace("\u00a0", " ")
        flags = QTextDocument.FindFlag.FindBackward | QTextDocument.FindFlag.FindCaseSensitively
        is_first = bool(speaker.organisation) and document.find(whole, cursor.selectionStart(), flags).isNull()
        cursor.beginEditBlock()
        cursor.insertText(speaker.calls, char_format(Run("", is_bold=True)))
        cursor.insertText(f" ({speaker.organisation})" if is_first else "", char_format())
        cursor.endEditBlock()
        self._text.setTextCursor(cursor)
        self._text.setCurrentCharFormat(char_format())
        self._named_at = cursor.position()

    def _follow(self, _value: int = 0) -> None:
        """The bars follow the cursor; a list goes once the cursor does."""
        text = self._text
        cursor, is_open = text.textCursor(), text.hasFocus() and not text.isReadOnly()
        if cursor.position() != self._offered_at:
            self.list.hide()
        has_marks = is_open and cursor.hasSelection() and text.is_in_typed()
        has_fact = is_open and not cursor.hasSelection() and text.fact() is not None
        if has_marks:
            cursor.setPosition(cursor.selectionStart())
            self._put(self.marks, text.cursorRect(cursor).topLeft())
        if has_fact:
            self.correct.setText(words := self.correction())
            for each in (self.correct, self._key):
                each.setVisible(bool(words))
            self.fact_bar.adjustSize()
            top = round(box_of(text, ends_of(cursor.block())[0]).top())
            right = text.viewport().width() - theme.current().px(RIGHT)
            self._put(self.fact_bar, QPoint(right - self.fact_bar.width(), max(top, self.fact_bar.height() + 4)))
            has_fact = text.viewport().rect().intersects(text.cursorRect())
        self.marks.setVisible(has_marks)
        self.fact_bar.setVisible(has_fact)

    def _put(self, bar: Panel, above: QPoint) -> None:
        bar.adjustSize()
        place = above + self._text.viewport().pos()
        top = place.y() - bar.height() - 4
        bar.move(min(place.x(), self._text.width() - bar.width() - 16), top if top >= 0 else place.y() + 28)


def _whereabouts(speaker: Speaker, hour: datetime | None) -> str:
    ways = {Mode.ROOM: _("in the room"), Mode.REMOTE: _("by video"), None: _("not there at this hour")}
    return " · ".join(filter(None, (speaker.organisation, ways[speaker.mode_at(hour)])))
