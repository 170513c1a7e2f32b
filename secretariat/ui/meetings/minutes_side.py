"""Beside the page of the minutes: its plan, what is missing, and what can be added."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any, NamedTuple

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QPointF, QRectF, QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent, QPainter, QPaintEvent, QPen, QTextCursor
from PySide6.QtWidgets import (
    QAbstractButton,
    QPushButton,
    QSizePolicy,
    QStyle,
    QStyledItemDelegate,
    QStyleOptionViewItem,
    QWidget,
)

from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.meetings.writing.rules.checker import Check, Goal
from secretariat.meetings.writing.rules.entries import Told
from secretariat.meetings.writing.rules.facts import ItemFact
from secretariat.ui import theme
from secretariat.ui.meetings.minutes_markdown import Line, words_of
from secretariat.ui.meetings.minutes_offers import OfferList
from secretariat.ui.meetings.minutes_paint import BADGE, paint_badge
from secretariat.ui.meetings.minutes_text import MinutesText
from secretariat.ui.meetings.rich_text import ENTER
from secretariat.ui.sight import keep_in_sight
from secretariat.ui.widgets.basics import KeyCap, Picture, boxed, button, clear, column, label, row, show_added
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Panel, ScrollColumn
from secretariat.ui.widgets.text_list import TextList

_TOP = Qt.AlignmentFlag.AlignTop


class Section(NamedTuple):
    """One line of the plan: where it begins, and the keys of its facts."""

    number: str
    title: str
    cursor: QTextCursor
    keys: list[str]


class _PlanLine(QStyledItemDelegate):
    def __init__(self, plan: Plan) -> None:
        super().__init__(plan)
        self._plan = plan

    def sizeHint(self, _option: QStyleOptionViewItem, _index: QModelIndex | QPersistentModelIndex) -> QSize:
        return QSize(0, theme.current().px(32))

    def paint(self, painter: QPainter, option: Any, index: QModelIndex | QPersistentModelIndex) -> None:
        look, section = theme.current(), self._plan.sections[index.row()]
        box, is_current = (
            QRectF(option.rect).adjusted(1, 1, -1, -1),
            bool(option.state & QStyle.StateFlag.State_Selected),
        )
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        if is_current:
            painter.setPen(QPen(look.color("focus"), 2) if self._plan.lines.hasFocus() else QPen(Qt.PenStyle.NoPen))
            painter.setBrush(look.color("selected"))
            painter.drawRoundedRect(box, 6, 6)
        number = min((each for key in section.keys for each in self._plan.numbers.get(key, ())), default=0)
        if number:
            paint_badge(painter, QPointF(box.right() - look.px(16), box.center().y()), number)
        middle = int(Qt.AlignmentFlag.AlignVCenter)
        painter.setPen(look.color("accent_text" if is_current else "text2"))
        painter.setFont(look.font("small", 600))
        painter.drawText(box.adjusted(7, 0, 0, 0), middle, section.number)
        painter.setPen(look.color("accent_text" if is_current else "text"))
        painter.setFont(look.font("bodyb" if is_current else "body"))
        words = box.adjusted(look.px(29), 0, -look.px(30 if number else 4), 0)
        cut = painter.fontMetrics().elidedText(section.title, Qt.TextElideMode.ElideRight, int(words.width()))
        painter.drawText(words, middle, cut)
        painter.restore()


class Plan(Panel):
    """The parts of the page; the one that is read is marked. ``gone`` when one was gone to, to write there."""

    gone = Signal()

    def __init__(self, text: MinutesText) -> None:
        super().__init__("surface", margins=(12, 12, 12, 10), spacing=6)
        self._text = text
        self.sections: list[Section] = []
        self.numbers: Mapping[str, tuple[int, ...]] = {}
        self.lines = TextList()
        self.lines.setAccessibleName(_("Plan"))
        self.lines.setItemDelegate(_PlanLine(self))
        self.lines.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.sign, self.saved = Picture("clock", "text2", 14), ElidedLabel("", "small")
        self.add(row(8, label(_("Plan"), "strong")), (self.lines, 1), row(self.sign, (self.saved, 1), spacing=6))
        self._is_following = False
        self.lines.selectionModel().currentRowChanged.connect(self._go)
        self.lines.clicked.connect(self._enter)
        text.laid_out.connect(self._read)
        text.verticalScrollBar().valueChanged.connect(self._follow)

    def say(self, words: str, icon: str = "clock") -> None:
        """Whether the text is kept."""
        if words != self.saved.whole_text():
            self.saved.setText(words)
        self.sign.set_picture(icon, "text2")
        self.sign.setVisible(bool(words))

    def show_numbers(self, numbers: Mapping[str, tuple[int, ...]]) -> None:
        self.numbers = numbers
        self.lines.viewport().update()

    def _read(self) -> None:
        page, document = self._text.page, self._text.document()
        names = {Told.DECISIONS: _("Decisions"), Told.CLOSING: _("Closing and signatures"), Told.ANNEXES: _("Annexes")}
        found = [Section("", _("Opening, attendance"), QTextCursor(document), [])]
        for _source, piece in page.parts():
            entry, number, title = page.entries.get(piece.key), "", ""
            if entry is not None and isinstance(entry.fact, ItemFact):
                number, title = str(entry.fact.number or ""), entry.fact.title
            elif entry is not None:
                title = names.get(entry.told, "")
            elif isinstance(piece.part, Line) and piece.part.heading in (1, 2):
                title = words_of(piece.part.runs)
                first, dot, rest = title.partition(". ")
                number, title = (first, rest) if dot and first.isdigit() else ("", title)
            if title:
                found.append(Section(number, title, QTextCursor(document.findBlock(piece.start)), []))
            found[-1].keys.append(piece.key)
        self._is_following = True
        self.sections = found
        self.lines.set_texts([f"{each.number} {each.title}".strip() for each in found])
        self._follow()

    def _follow(self, _value: int = 0) -> None:
        if (self.sections and not self.lines.hasFocus()) or self._is_following:
            top, self._is_following = self._text.top_position(), True
            self.lines.setCurrentRow(max(0, sum(each.cursor.position() <= top for each in self.sections) - 1))
        self._is_following = False

    def _go(self, index: QModelIndex) -> None:
        if not self._is_following and index.isValid():
            self._text.go(QTextCursor(self.sections[index.row()].cursor))

    def _enter(self, _index: object = None) -> None:
        self._go(self.lines.currentIndex())
        self._text.setFocus()
        self.gone.emit()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in ENTER:
            self._enter()
        else:
            super().keyPressEvent(event)


class _Badge(QWidget):
    def __init__(self, number: int) -> None:
        super().__init__()
        self._number = number
        self.setFixedSize(theme.current().px(BADGE), theme.current().px(BADGE))

    def paintEvent(self, _event: QPaintEvent) -> None:
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        paint_badge(painter, QRectF(self.rect()).center(), self._number)
        painter.end()


class _MissingLine(QAbstractButton):
    """Number, thing, place."""

    def __init__(self, number: int, check: Check) -> None:
        super().__init__()
        self.setAccessibleName(f"{number}. {check.text}, {check.place}")
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        words = column(label(check.text, "medium", wrap=True), ElidedLabel(check.place, "small"), spacing=0)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        self.setLayout(row(_Badge(number), (words, 1), Picture("right"), spacing=10, margins=(2, 6, 2, 6)))

    def paintEvent(self, _event: QPaintEvent) -> None:
        painter, look = QPainter(self), theme.current()
        painter.fillRect(0, self.height() - 1, self.width(), 1, look.color("border"))
        if self.hasFocus():
            painter.setPen(QPen(look.color("focus"), 2))
            painter.drawRect(self.rect().adjusted(1, 1, -1, -1))
        painter.end()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in ENTER:
            self.click()
        else:
            super().keyPressEvent(event)


class MissingList(Panel):
    """``gone_to`` gives the place in the list of a thing that is asked for; ``mended`` the thing to put right, and
    ``taken`` the one whose standard text or usual day will do."""

    gone_to = Signal(int)
    mended = Signal(object)
    taken = Signal(object)

    def __init__(self) -> None:
        super().__init__("surface", margins=(0,), spacing=0)
        self._shown: tuple[Sequence[Check], int] | None = None
        self.title = label("", "sub", wrap=True)
        self.first: QPushButton | None = None
        self._met_texts: list[str] = []
        self._things, self._met = column(spacing=4), column(spacing=4)
        go, back = label(_("go"), "small"), label(_("come back"), "small")
        self._keys = boxed(row(KeyCap("F4"), go, 6, KeyCap("Alt+←"), back, None, spacing=6))
        self._count = label("", "small")
        self.see = button(_("See"), "link", compact=True, on=self._turn)
        self._all = boxed(self._met)
        self._all.hide()
        self.additions = OfferList(_("Add here"))
        self._adding = boxed(column(label(_("Add here"), "sub"), self.additions, spacing=4))
        content = Panel("surface", margins=(16, 12, 14, 12), spacing=6)
        counted = row(Picture("checkcircle", "ok"), (self._count, 1), self.see)
        content.add(self.title, self._things, self._keys, counted, self._all, 4, self._adding, None)
        self.add(ScrollColumn(content))

    def show_additions(self, offers: Sequence[Any]) -> None:
        """What can be added where the cursor is."""
        if [each.text for each in offers] != [each.text for each in self.additions.offers]:
            self.additions.show_offers(offers)
        self._adding.setVisible(bool(offers))

    def show_checks(self, checks: Sequence[Check], current: int) -> None:
        """All that is asked; of what is missing one is open, by its place among them."""
        if self._shown == (checks, current):
            return
        self._shown, self.first = (checks, current), None
        missing, met = [each for each in checks if not each.is_met], [each for each in checks if each.is_met]
        self.title.setText(missing_text(len(missing)))
        clear(self._things)
        for at, each in enumerate(missing):
            if at == current:
                self._things.addWidget(self._card(at + 1, each))
            else:
                self._things.addWidget(made := _MissingLine(at + 1, each))
                made.clicked.connect(partial(self._clicked, at))
        self._keys.setVisible(bool(missing))
        self._count.setText(ngettext("{count} point in order", "{count} points in order", len(met)))
        self._met_texts = [each.text for each in met]
        self._show_met()

    def show_first(self) -> None:
        """Give the keyboard to what puts the open thing right."""
        if self.first is not None:
            show_added(self._things)
            self.first.setFocus(Qt.FocusReason.ShortcutFocusReason)
            keep_in_sight(self.first)

    def _clicked(self, at: int, _checked: bool = False) -> None:
        self.gone_to.emit(at)

    def _card(self, number: int, check: Check) -> Panel:
        card = Panel("soft", margins=(12, 10, 12, 10), spacing=6)
        card.add(row((_Badge(number), _TOP), (label(check.text, "strong", wrap=True), 1)))
        is_day, is_written = isinstance(check.usual, date), check.goal in (Goal.TEXT, Goal.RESOLUTION)
        said = _("Standard text: “{text}”", text=check.usual) if check.usual and not is_day else check.place
        if said:
            card.add(label(said, "small", wrap=True))
        other = pgettext("missing", "Write") if is_written else _("Another day") if is_day else _("Complete")
        buttons = [
            button(other, "quiet" if check.usual else "secondary", compact=True, on=partial(self.mended.emit, check))
        ]
        if check.usual:
            words = _("Confirm") if is_day else _("Take this text")
            buttons.insert(0, button(words, icon="check", compact=True, on=partial(self.taken.emit, check)))
        card.add(row(*buttons, None, spacing=4))
        self.first = buttons[0]
        return card

    def _turn(self) -> None:
        self._all.setVisible(self._all.isHidden())
        self.see.setText(_("See") if self._all.isHidden() else _("Hide"))
        self._show_met()

    def _show_met(self) -> None:
        clear(self._met)
        for text in () if self._all.isHidden() else self._met_texts:
            self._met.addWidget(boxed(row((Picture("check", "ok", 14), _TOP), (label(text, "small", wrap=True), 1))))


def missing_text(count: int) -> str:
    """« Il manque 3 choses »."""
    return (
        ngettext("{count} thing is missing", "{count} things are missing", count) if count else _("Nothing is missing")
    )
