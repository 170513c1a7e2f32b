"""The list of answers: headings and lines of two rows, the words sought marked."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from datetime import date

from PySide6.QtCore import QEvent, Qt, Signal
from PySide6.QtGui import QMouseEvent, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QAbstractScrollArea, QFrame

from secretariat.base.formats import number
from secretariat.base.i18n import _
from secretariat.ui import theme
from secretariat.ui.search.hits import Hit, Part
from secretariat.ui.search.pieces import Layer, Piece, bounds, marks, paint, words

_ROW, _HALF, _HEADING, _AROUND = 42, 18, 26, 6
_EDGE, _INSET, _ICON, _TEXT = 8, 12, 20, 48


class Lines(QAbstractScrollArea):
    """Never takes the keyboard, which stays in the field. ``chosen`` when another line is, by hand; ``opened`` on a
    click; ``all_asked`` gives the group whose « Tout voir » was clicked."""

    chosen = Signal()
    opened = Signal()
    all_asked = Signal(str)

    def __init__(self, today: Callable[[], date]) -> None:
        super().__init__()
        self._today = today
        self.parts: Sequence[Part] = ()
        self.hits: list[Hit] = []
        self.at = -1
        self.opens_at_once = False
        self._rows: list[tuple[int, int, Part | int]] = []  # top, height, a heading or the rank of a hit
        self._pieces: set[Piece] = set()
        self._offers_all = False
        self._pointed = -1
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.setAccessibleName(_("Search results"))
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.viewport().setAttribute(Qt.WidgetAttribute.WA_OpaquePaintEvent)
        self.viewport().setMouseTracking(True)

    @property
    def current(self) -> Hit | None:
        """The line that Entrée opens."""
        return self.hits[self.at] if 0 <= self.at < len(self.hits) else None

    @property
    def whole_height(self) -> int:
        return sum(self._rows[-1][:2]) + _AROUND if self._rows else 0

    def show_parts(self, parts: Sequence[Part], *, at: int, offers_all: bool, stays: bool = False) -> None:
        """Show other lines, the one of rank ``at`` chosen; where it ``stays``, at the height of the one before."""
        look, bar = theme.current(), self.verticalScrollBar()
        scrolled, was = bar.value(), self.whole_height
        above = self._top_of(self.at) - scrolled
        self.parts, self._offers_all, self.hits, self._rows, self._pointed = parts, offers_all, [], [], -1
        top = _AROUND
        for part in parts:
            for each in (*([part] if part.heading else ()), *range(len(self.hits), len(self.hits) + len(part.hits))):
                self._rows.append((top, look.px(_HEADING if each is part else _ROW), each))
                top += self._rows[-1][1]
            self.hits += part.hits
        self.at = at
        if self.whole_height != was:
            self._measure()
        if stays or scrolled:
            bar.setValue(self._top_of(at) - above if stays else 0)
        self._show()

    def step(self, by: int) -> None:
        """Choose a line further on; one step past an end comes round to the other."""
        if self.hits:
            there = (self.at if self.at >= 0 or by > 0 else 0) + by
            self.choose(there % len(self.hits) if abs(by) == 1 else max(0, min(there, len(self.hits) - 1)))

    def choose(self, at: int) -> None:
        """Choose a line, and bring it into sight with its heading."""
        self.at, bar, look = at, self.verticalScrollBar(), theme.current()
        top = self._top_of(at)
        lowest = top + look.px(_ROW) + _AROUND - self.viewport().height()
        bar.setValue(max(lowest, min(bar.value(), top - look.px(_HEADING) - _AROUND)))
        self._show()
        self.chosen.emit()

    def _top_of(self, at: int) -> int:
        return next((top for top, _height, each in self._rows if each == at), 0)

    def _measure(self) -> None:
        bar = self.verticalScrollBar()
        bar.setRange(0, max(0, self.whole_height - self.viewport().height()))
        bar.setPageStep(self.viewport().height())
        bar.setSingleStep(_ROW // 2)

    def resizeEvent(self, event: QResizeEvent) -> None:
        self._measure()
        self._show()

    def _under(self, event: QMouseEvent) -> Part | int | None:
        y = event.position().y() + self.verticalScrollBar().value()
        found = next((each for top, height, each in self._rows if top <= y < top + height), None)
        return None if isinstance(found, Part) and not self._has_more(found) else found

    def _has_more(self, part: Part) -> bool:
        return self._offers_all and part.count > len(part.hits)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        # The pointer only shows what a click would open: on its way to the buttons it crosses other lines.
        under = self._under(event)
        self.viewport().setCursor(Qt.CursorShape.ArrowCursor if under is None else Qt.CursorShape.PointingHandCursor)
        if (pointed := under if isinstance(under, int) else -1) != self._pointed:
            self._pointed = pointed
            self._show()

    def leaveEvent(self, event: QEvent) -> None:
        self._pointed = -1
        self._show()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """A click shows a line in the panel, and opens the one that is shown already; without a panel, any."""
        under = self._under(event) if event.button() == Qt.MouseButton.LeftButton else None
        if isinstance(under, Part):
            self.all_asked.emit(under.group)
        elif under is not None and (under == self.at or self.opens_at_once):
            self.at = under
            self.opened.emit()
        elif under is not None:
            self.at = under
            self._show()
            self.chosen.emit()

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        if self._under(event) == self.at:
            self.opened.emit()

    def _picture(self, scrolled: int, width: int, height: int) -> set[Piece]:
        """What is in sight, piece by piece."""
        look, today, pieces = theme.current(), self._today(), set[Piece]()
        for top, high, each in self._rows:
            if -high < (top := top - scrolled) < height:
                if isinstance(each, Part):
                    pieces.update(self._heading(each, top + 2, high - 2, width))
                else:
                    pieces.update(self._line(each, top, high, width, today, look.px(_HALF)))
        return pieces

    def _heading(self, part: Part, top: int, high: int, width: int) -> Iterator[Piece]:
        text, font, right = part.heading, ("small", 600), width - _EDGE - _INSET
        if part.count > len(part.hits):
            text = _("{group} · {shown} of {total}", group=text, shown=len(part.hits), total=number(part.count))
        yield words(text, font, "text2", _ICON, top, right - _ICON, high)
        if self._has_more(part):
            yield words(_("See all"), font, "accent_text", _ICON, top, right - _ICON, high, is_right=True)

    def _line(self, at: int, top: int, high: int, width: int, today: date, half: int) -> Iterator[Piece]:
        hit, room, middle = self.hits[at], width - _EDGE - _INSET - _TEXT, top + (high - 1) // 2
        if at in (self.at, self._pointed):
            yield Piece(Layer.GROUND, _EDGE, top, width - 2 * _EDGE, high, "selected" if at == self.at else "hover")
        yield Piece(Layer.ICON, _ICON, middle - 7, 16, 16, "text2", hit.icon)
        if aside := hit.aside(today):
            yield (right := words(aside, ("small", 0), "text2", _TEXT, top, room, high, is_right=True))
            room -= right.width + 16
        top = middle + 1 - (half if hit.detail.text else half // 2)
        for said, step, token in ((hit.title, "bodym", "text"), (hit.detail, "small", "text2")):
            if said.text:
                piece = words(said.text, (step, 0), "text3" if hit.is_greyed else token, _TEXT, top, room, half)
                yield from (piece, *marks(piece, said.marks))
            top += half

    def _show(self) -> None:
        """Have painted again what differs: at most keys, one more letter is marked."""
        view, before = self.viewport(), self._pieces
        self._pieces = self._picture(self.verticalScrollBar().value(), view.width(), view.height())
        if changed := before ^ self._pieces:
            view.update(*bounds(changed))

    def scrollContentsBy(self, dx: int, dy: int) -> None:
        self._show()

    def changeEvent(self, event: QEvent) -> None:
        super().changeEvent(event)
        if event.type() in (QEvent.Type.StyleChange, QEvent.Type.FontChange):
            self._show()

    def paintEvent(self, event: QPaintEvent) -> None:
        paint(self.viewport(), event.rect(), self._pieces)
