"""The list of answers: headings and lines of two rows, the words sought marked."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date

from PySide6.QtCore import QEvent, Qt, Signal
from PySide6.QtGui import QMouseEvent, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QAbstractScrollArea, QFrame

from secretariat.base.i18n import _
from secretariat.ui import theme
from secretariat.ui.search.hits import Hit, Part
from secretariat.ui.search.listing import AROUND, HEADING, ROW, Listing, Sight
from secretariat.ui.search.pieces import Piece, bounds, paint


class Lines(QAbstractScrollArea):
    """Never takes the keyboard, which stays in the field. ``chosen`` when another line is, by hand; ``opened`` on a
    click; ``all_asked`` gives the group whose « Tout voir » was clicked."""

    chosen = Signal()
    opened = Signal()
    all_asked = Signal(str)

    def __init__(self, today: Callable[[], date]) -> None:
        super().__init__()
        self._today = today
        self.at = -1
        self.opens_at_once = False
        self._pieces: set[Piece] = set()
        self._listing = Listing(())
        self._scrolled, self._size = 0, (0, 0)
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
    def parts(self) -> Sequence[Part]:
        return self._listing.parts

    @property
    def hits(self) -> list[Hit]:
        return self._listing.hits

    @property
    def whole_height(self) -> int:
        return self._listing.height

    def show_listing(self, listing: Listing, *, at: int, stays: bool = False) -> None:
        """Show other lines, the one of rank ``at`` chosen; where it ``stays``, at the height of the one before."""
        before, scrolled = self._listing, self._scrolled
        above = before.top_of(self.at) - scrolled if stays else 0
        self._listing, self.at, self._pointed = listing, at, -1
        if listing.height != before.height:
            self._measure()
        if stays or scrolled:
            self.verticalScrollBar().setValue(listing.top_of(at) - above if stays else 0)
        self._show()

    def step(self, by: int) -> None:
        """Choose a line further on; one step past an end comes round to the other."""
        if self.hits:
            there = (self.at if self.at >= 0 or by > 0 else 0) + by
            self.choose(there % len(self.hits) if abs(by) == 1 else max(0, min(there, len(self.hits) - 1)))

    def choose(self, at: int) -> None:
        """Choose a line, and bring it into sight with its heading."""
        self.at, bar, look = at, self.verticalScrollBar(), theme.current()
        top = self._listing.top_of(at)
        lowest = top + look.px(ROW) + AROUND - self.viewport().height()
        bar.setValue(max(lowest, min(bar.value(), top - look.px(HEADING) - AROUND)))
        self._show()
        self.chosen.emit()

    def _measure(self) -> None:
        bar = self.verticalScrollBar()
        bar.setRange(0, max(0, self.whole_height - self.viewport().height()))
        bar.setPageStep(self.viewport().height())
        bar.setSingleStep(ROW // 2)

    def resizeEvent(self, event: QResizeEvent) -> None:
        self._size = self.viewport().width(), self.viewport().height()
        self._measure()
        self._show()

    def _under(self, event: QMouseEvent) -> Part | int | None:
        y = event.position().y() + self._scrolled
        found = next((each for top, height, each in self._listing.rows if top <= y < top + height), None)
        return None if isinstance(found, Part) and not self._listing.has_more(found) else found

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

    def _show(self) -> None:
        """Have painted again what differs: at most keys, one more letter is marked."""
        before = self._pieces
        self._pieces = self._listing.picture(Sight(self.at, self._pointed, self._scrolled, *self._size, self._today()))
        if changed := before ^ self._pieces:
            self.viewport().update(*bounds(changed))

    def scrollContentsBy(self, dx: int, dy: int) -> None:
        self._scrolled = self.verticalScrollBar().value()
        self._show()

    def changeEvent(self, event: QEvent) -> None:
        super().changeEvent(event)
        if event.type() in (QEvent.Type.StyleChange, QEvent.Type.FontChange):
            self._listing = Listing(self.parts, offers_all=self._listing.offers_all)
            self._show()

    def paintEvent(self, event: QPaintEvent) -> None:
        paint(self.viewport(), event.rect(), self._pieces)
