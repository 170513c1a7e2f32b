"""Show the palette's rows in a scrolling list, repainting only those that changed."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date

from PySide6.QtCore import QEvent, Qt, Signal
from PySide6.QtGui import QMouseEvent, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QAbstractScrollArea, QFrame

from secretariat.core.i18n import _
from secretariat.features.search.ui.draw_items import (
    DrawItem,
    compute_dirty_rect,
    paint_draw_items,
)
from secretariat.features.search.ui.palette_items import PaletteItem, PaletteSection
from secretariat.features.search.ui.results_layout import (
    NO_ROW,
    RESULT_HEADING_HEIGHT,
    RESULT_ROW_HEIGHT,
    RESULTS_PADDING,
    PaletteResultsLayout,
    ResultsViewport,
)
from secretariat.ui import theme


class PaletteResultsView(QAbstractScrollArea):
    """List the results without ever taking the focus from the search field.

    ``chosen`` is emitted when the user selects a row and ``opened`` when a click opens it. ``all_requested`` carries
    the group whose « Tout voir » was clicked.
    """

    chosen = Signal()
    opened = Signal()
    all_requested = Signal(str)

    def __init__(self, today: Callable[[], date]) -> None:
        super().__init__()
        self._today = today
        self.current_index = NO_ROW
        self.opens_on_single_click = False
        self._draw_items: set[DrawItem] = set()
        self._listing = PaletteResultsLayout(())
        self._scroll_offset = 0
        self._size = (0, 0)
        self._hovered_index = NO_ROW

        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.setAccessibleName(_("Search results"))
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.viewport().setAttribute(Qt.WidgetAttribute.WA_OpaquePaintEvent)
        self.viewport().setMouseTracking(True)

    @property
    def current(self) -> PaletteItem | None:
        """Return the selected item, or None."""
        return self.hits[self.current_index] if 0 <= self.current_index < len(self.hits) else None

    @property
    def sections(self) -> Sequence[PaletteSection]:
        return self._listing.sections

    @property
    def hits(self) -> list[PaletteItem]:
        return self._listing.hits

    @property
    def content_height(self) -> int:
        return self._listing.height

    def show_listing(self, listing: PaletteResultsLayout, *, index: int, keeps_position: bool = False) -> None:
        """Show new results with row ``index`` selected.

        With ``keeps_position``, scroll so that it appears where the previous selection was.
        """
        former_listing = self._listing
        former_offset = self._scroll_offset
        selection_y = former_listing.get_row_top(self.current_index) - former_offset if keeps_position else 0

        self._listing = listing
        self.current_index = index
        self._hovered_index = NO_ROW
        if listing.height != former_listing.height:
            self._update_scroll_range()

        if keeps_position:
            self.verticalScrollBar().setValue(listing.get_row_top(index) - selection_y)
        elif former_offset:
            self.verticalScrollBar().setValue(0)
        self._repaint_changes()

    def step(self, by: int) -> None:
        """Move the selection by some rows; a single step wraps around at the ends."""
        if not self.hits:
            return

        # Without a selection, a step up starts from the first row, and so reaches the last.
        start = 0 if self.current_index == NO_ROW and by <= 0 else self.current_index
        if abs(by) == 1:
            self.select_row((start + by) % len(self.hits))
        else:
            self.select_row(max(0, min(start + by, len(self.hits) - 1)))

    def select_row(self, index: int) -> None:
        """Select a row and scroll it into view with its heading."""
        self.current_index = index
        bar = self.verticalScrollBar()
        look = theme.current()
        top = self._listing.get_row_top(index)
        lowest = top + look.px(RESULT_ROW_HEIGHT) + RESULTS_PADDING - self.viewport().height()
        bar.setValue(max(lowest, min(bar.value(), top - look.px(RESULT_HEADING_HEIGHT) - RESULTS_PADDING)))
        self._repaint_changes()
        self.chosen.emit()

    def _update_scroll_range(self) -> None:
        bar = self.verticalScrollBar()
        bar.setRange(0, max(0, self.content_height - self.viewport().height()))
        bar.setPageStep(self.viewport().height())
        bar.setSingleStep(RESULT_ROW_HEIGHT // 2)

    def resizeEvent(self, event: QResizeEvent) -> None:
        self._size = self.viewport().width(), self.viewport().height()
        self._update_scroll_range()
        self._repaint_changes()

    def _hit_test(self, event: QMouseEvent) -> PaletteSection | int | None:
        """Return the index of the item under the pointer, the section of a clickable heading, or None."""
        y = event.position().y() + self._scroll_offset
        target = next((row.content for row in self._listing.rows if row.top <= y < row.top + row.height), None)
        return None if isinstance(target, PaletteSection) and not self._listing.has_more(target) else target

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Highlight the hovered result and show a hand cursor over clickable items."""
        # Hovering does not select, because the pointer crosses other rows on its way to the buttons.
        target = self._hit_test(event)
        self.viewport().setCursor(Qt.CursorShape.ArrowCursor if target is None else Qt.CursorShape.PointingHandCursor)
        hovered = target if isinstance(target, int) else NO_ROW
        if hovered != self._hovered_index:
            self._hovered_index = hovered
            self._repaint_changes()

    def leaveEvent(self, event: QEvent) -> None:
        """Clear the hover highlight."""
        self._hovered_index = NO_ROW
        self._repaint_changes()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Select the clicked row, or open it if it is already selected or there is no preview panel."""
        target = self._hit_test(event) if event.button() == Qt.MouseButton.LeftButton else None
        if isinstance(target, PaletteSection):
            self.all_requested.emit(target.group)
        elif target is not None and (target == self.current_index or self.opens_on_single_click):
            self.current_index = target
            self.opened.emit()
        elif target is not None:
            self.current_index = target
            self._repaint_changes()
            self.chosen.emit()

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Open the current result when it is double-clicked."""
        if self._hit_test(event) == self.current_index:
            self.opened.emit()

    def _repaint_changes(self) -> None:
        """Repaint only what changed, which for most keystrokes is one more highlighted letter."""
        before = self._draw_items
        self._draw_items = self._listing.build_draw_items(
            ResultsViewport(self.current_index, self._hovered_index, self._scroll_offset, *self._size, self._today())
        )
        if changed := before ^ self._draw_items:
            self.viewport().update(*compute_dirty_rect(changed))

    def scrollContentsBy(self, dx: int, dy: int) -> None:
        self._scroll_offset = self.verticalScrollBar().value()
        self._repaint_changes()

    def changeEvent(self, event: QEvent) -> None:
        """Lay out the results again when the style or font changes."""
        super().changeEvent(event)
        if event.type() in (QEvent.Type.StyleChange, QEvent.Type.FontChange):
            self._listing = PaletteResultsLayout(self.sections, has_see_all=self._listing.has_see_all)
            self._repaint_changes()

    def paintEvent(self, event: QPaintEvent) -> None:
        paint_draw_items(self.viewport(), event.rect(), self._draw_items)
