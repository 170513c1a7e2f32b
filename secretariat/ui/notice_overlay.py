"""Float the latest notice and the job progress over the page or dialog, clear of its controls."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from PySide6.QtCore import QEvent, QObject, QPoint, QRect, QSize, Qt, QTimer
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractSpinBox,
    QApplication,
    QComboBox,
    QFrame,
    QLineEdit,
    QWidget,
)

from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.widgets.basic_controls import row
from secretariat.ui.widgets.job_progress_bar import JobProgressBar
from secretariat.ui.widgets.list_footer import BulkActionBar, StatusFooter
from secretariat.ui.widgets.notice_bar import NoticeBar

if TYPE_CHECKING:
    from secretariat.ui.context import Notice

MARGIN = 12
MAX_BAR_WIDTH = 720
_WRAPPED_WIDTH = 560
_REPOSITION_MS = 200
_SEARCH_STEP = 4  # pixels between the heights at which a bar is tried
_CONTROL_TYPES = (QAbstractButton, QLineEdit, QComboBox, QAbstractSpinBox, StatusFooter, BulkActionBar)


class JobProgressCard(QFrame):
    """Show the progress of a slow job on a card."""

    def __init__(self, runner: JobRunner, parent: QWidget) -> None:
        super().__init__(parent)
        self.setProperty("panel", "card")
        self._bar = JobProgressBar(self, shows_key=True)
        self.setLayout(row(self._bar, spacing=12, margins=(16, 10, 12, 10)))
        self.setFixedHeight(64)
        self.hide()
        self._bar.installEventFilter(self)
        self._bar.watch(runner)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Show and hide the card together with its job bar."""
        if watched is self._bar and event.type() in (QEvent.Type.ShowToParent, QEvent.Type.HideToParent):
            self.setVisible(event.type() == QEvent.Type.ShowToParent)
        return False

    def set_escape_hint_visible(self, is_visible: bool) -> None:
        """Show or hide the hint that Escape stops the job. Over a dialog, Escape closes the dialog instead."""
        self._bar.key.setVisible(is_visible)

    def stop(self) -> bool:
        """Cancel the displayed job; return False if there is none."""
        if self.isHidden():
            return False
        self._bar.cancel_job()
        return True


class NoticeOverlay(QObject):
    """Keep the notice and job bars near the bottom of a widget, clear of buttons, fields and footers."""

    def __init__(self, host: QWidget, runner: JobRunner) -> None:
        super().__init__(host)
        self._host = host
        self.notice = NoticeBar(host)
        self.jobs = JobProgressCard(runner, host)
        self._bar_hosts: dict[QWidget, QWidget] = {self.notice: host, self.jobs: host}
        self._last_obstacles: dict[QWidget, list[QRect]] = {}  # per bar, at its last placement
        self._last_layouts: dict[QWidget, tuple[QRect, list[QSize], QRect]] = {}  # its bounds, sizes and place then

        host.installEventFilter(self)
        self.notice.installEventFilter(self)
        self.jobs.installEventFilter(self)

        self._poll_timer = QTimer(self)  # polled, because a selection may add controls to the page
        self._poll_timer.setInterval(_REPOSITION_MS)
        self._poll_timer.timeout.connect(self.reposition)
        self._defer_timer = QTimer(self)
        self._defer_timer.setSingleShot(True)
        self._defer_timer.timeout.connect(self.reposition)
        self._dialog_timer = QTimer(self)
        self._dialog_timer.setSingleShot(True)
        self._dialog_timer.timeout.connect(self._move_notice_to_front)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Move the bars between the window and its dialogs, and reposition them on layout changes."""
        if event.type() == QEvent.Type.Hide and watched is not self._host:
            hosted_bars = [bar for bar, bar_host in self._bar_hosts.items() if bar_host is watched]
            for bar in hosted_bars:  # they would be hidden with the dialog
                self._move_bar(bar, self._find_host_below(watched) if bar is self.notice else self._host)
        elif event.type() == QEvent.Type.ShowToParent and watched is self.jobs:
            dialog = self.active_dialog()
            # some dialogs have their own progress bar
            if dialog is None or not dialog.findChildren(JobProgressBar):
                self._move_bar(self.jobs, dialog or self._host)

        if event.type() in (QEvent.Type.Resize, QEvent.Type.Show, QEvent.Type.Hide, QEvent.Type.LayoutRequest):
            self._defer_timer.start(0)
        return False

    def show_notice(self, notice: Notice) -> None:
        """Show a notice over the active dialog, or else over the page."""
        if self.active_dialog() is None:
            self._move_bar(self.notice, self._host)
        else:
            # Moving the bar restyles it, and most dialogs close right after the action that the notice is about.
            self._dialog_timer.start(0)
        self.notice.show_notice(notice)

    def _move_notice_to_front(self) -> None:
        self._move_bar(self.notice, self.active_dialog() or self._host)
        self.reposition()

    def active_dialog(self) -> QWidget | None:
        """Return the modal dialog in front of this window, or None."""
        front = QApplication.activeModalWidget()
        return front if front is not None and _is_descendant(front, self._host.window()) else None

    def _find_host_below(self, closing_dialog: QObject) -> QWidget:
        """Return the widget that a closing dialog reveals: its parent dialog, or the page."""
        parent = closing_dialog.parent()
        below = parent.window() if isinstance(parent, QWidget) else self._host.window()
        return below if below is not self._host.window() and below.isVisible() else self._host

    def _move_bar(self, bar: QWidget, host: QWidget) -> None:
        old_host = self._bar_hosts[bar]
        if host is old_host:
            return
        self._bar_hosts[bar] = host

        is_shown = not bar.isHidden()
        if old_host is not self._host and old_host not in self._bar_hosts.values():
            old_host.removeEventFilter(self)
        bar.setParent(host)
        self.jobs.set_escape_hint_visible(self._bar_hosts[self.jobs] is self._host)
        bar.setVisible(is_shown)
        host.installEventFilter(self)

    def reposition(self) -> None:
        """Position the notice and job bars over the current page. A bar under the pointer does not move."""
        visible_bars = [bar for bar, host in self._bar_hosts.items() if bar.isVisibleTo(host)]
        if not visible_bars:
            self._poll_timer.stop()
            return

        if not self._poll_timer.isActive():
            self._poll_timer.start()
        for host in {self._bar_hosts[bar] for bar in visible_bars}:
            self._position_bars(host, [bar for bar in visible_bars if self._bar_hosts[bar] is host])

    def _position_bars(self, host: QWidget, visible_bars: Sequence[QWidget]) -> None:
        obstacles = self._find_control_rects(host)
        bounds = host.rect()
        for bar in visible_bars:
            geometry = self._position_floating_bar(bar, bounds, obstacles)
            obstacles.append(geometry.adjusted(0, -8, 0, 8))

    def _position_floating_bar(self, bar: QWidget, bounds: QRect, obstacles: list[QRect]) -> QRect:
        """Move a bar to the lowest free place, unless it can stay where it is, and return its rectangle."""

        def is_free(rect: QRect) -> bool:
            return not any(rect.intersects(obstacle) for obstacle in obstacles)

        sizes = self._list_possible_sizes(bar, bounds)
        geometry = bar.geometry()
        has_same_obstacles = self._last_obstacles.get(bar) == obstacles
        should_stay = has_same_obstacles or bar.underMouse()
        # On a page without any free place, each poll would search the whole height again.
        is_settled = has_same_obstacles and self._last_layouts.get(bar) == (bounds, sizes, geometry)
        self._last_obstacles[bar] = list(obstacles)

        can_stay = geometry.size() in sizes and bounds.contains(geometry) and is_free(geometry)
        if not (is_settled or (should_stay and can_stay)):
            candidates = (find_free_rect(bounds, size, obstacles) for size in sizes)
            geometry = max(candidates, key=lambda rect: (is_free(rect), rect.bottom()))
            bar.setGeometry(geometry)
        self._last_layouts[bar] = (bounds, sizes, geometry)
        bar.raise_()
        return geometry

    def _list_possible_sizes(self, bar: QWidget, bounds: QRect) -> list[QSize]:
        widest = min(bounds.width() - 2 * MARGIN, MAX_BAR_WIDTH)
        if bar is self.notice:
            single_line_width = min(widest, self.notice.compute_single_line_width())
            widths = [single_line_width]
            if single_line_width > _WRAPPED_WIDTH:
                widths.append(_WRAPPED_WIDTH)  # on two lines, the notice may fit lower
        else:
            widths = [widest]
        return [QSize(width, max(bar.minimumHeight(), bar.heightForWidth(width))) for width in widths]

    def _find_control_rects(self, host: QWidget) -> list[QRect]:
        """Return the rectangles of the visible controls, which must not be covered."""
        rects = []
        pending = host.children()
        while pending:  # skip hidden pages, because this runs five times per second
            widget = pending.pop()
            if not isinstance(widget, QWidget) or widget.isHidden() or widget in self._bar_hosts:
                continue
            if not isinstance(widget, _CONTROL_TYPES) and not widget.property("is_needed"):
                pending += widget.children()
            elif not (visible := widget.visibleRegion().boundingRect()).isEmpty():
                rects.append(visible.translated(widget.mapTo(host, QPoint())))
        return rects


def _iter_visible_children(host: QWidget, depth: int = 4) -> Iterator[QWidget]:
    """Yield the visible descendants of a widget, down to ``depth`` levels."""
    if not depth:
        return
    for child in host.children():
        if isinstance(child, QWidget) and not child.isHidden() and not child.isWindow():
            yield child
            yield from _iter_visible_children(child, depth - 1)


def _is_descendant(dialog: QWidget, window: QWidget) -> bool:
    ancestor: QWidget | None = dialog
    while ancestor is not None and ancestor is not window:
        ancestor = ancestor.parentWidget()
    return ancestor is window


def find_free_rect(bounds: QRect, size: QSize, obstacles: Sequence[QRect]) -> QRect:
    """Return the lowest left, right or centred rectangle of ``size`` that avoids all obstacles.

    If there is none, returns the one with the least overlap.
    """
    lefts = (MARGIN, bounds.width() - MARGIN - size.width(), (bounds.width() - size.width()) // 2)
    best = QRect(QPoint(MARGIN, bounds.height() - MARGIN - size.height()), size)
    least_covered: int | None = None

    # A crowded page tries every position, so precompute the obstacles as integers.
    strips = [(left, _find_strip_obstacles(QRect(left, 0, size.width(), bounds.height()), obstacles)) for left in lefts]

    for top in range(bounds.height() - MARGIN - size.height(), MARGIN, -_SEARCH_STEP):
        end = top + size.height()
        for left, spans in strips:
            covered = sum(
                width * (min(end, stop) - max(top, start)) for start, stop, width in spans if start < end and stop > top
            )
            if not covered:
                return QRect(QPoint(left, top), size)
            if least_covered is None or covered < least_covered:
                best = QRect(QPoint(left, top), size)
                least_covered = covered
    return best


def _find_strip_obstacles(strip: QRect, obstacles: Sequence[QRect]) -> list[tuple[int, int, int]]:
    """Return (top, bottom, width) for each obstacle within a vertical strip."""
    parts = (part for part in map(strip.intersected, obstacles) if not part.isEmpty())
    return [(part.top(), part.top() + part.height(), part.width()) for part in parts]


def filter_visible_areas(*widgets: QWidget | None) -> list[QWidget]:
    """Return the visible widgets among those given, in order, as the areas that F6 cycles through."""
    return [widget for widget in widgets if widget is not None and widget.isVisible()]


def focus_into(area: QWidget) -> None:
    """Put the focus on the first control of an area."""
    if area.focusPolicy() != Qt.FocusPolicy.NoFocus and area.isEnabled():
        area.setFocus(Qt.FocusReason.ShortcutFocusReason)
        return
    for child in area.findChildren(QWidget):
        if child.isVisible() and child.isEnabled() and child.focusPolicy() & Qt.FocusPolicy.TabFocus:
            child.setFocus(Qt.FocusReason.ShortcutFocusReason)
            return
