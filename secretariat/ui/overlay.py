"""What lies over the page or the dialog before it, beside all that can be pressed: the newest notice, a long action."""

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

from secretariat.ui.jobs import JobRunner
from secretariat.ui.widgets.basics import row
from secretariat.ui.widgets.notices import BulkBar, NoticeBar, StatusFooter
from secretariat.ui.widgets.progress import JobBar

if TYPE_CHECKING:
    from secretariat.ui.context import Notice

MARGIN = 12
WIDEST, _WRAPPED = 720, 560
_HIGHEST_ASIDE = 84
_LOOK_MS = 200
_NEEDED = (QAbstractButton, QLineEdit, QComboBox, QAbstractSpinBox, StatusFooter, BulkBar)


class JobCard(QFrame):
    """The progress of the slow job of a runner, on a card."""

    def __init__(self, runner: JobRunner, parent: QWidget) -> None:
        super().__init__(parent)
        self.setProperty("panel", "card")
        self._bar = JobBar(self, shows_key=True)
        self.setLayout(row(self._bar, spacing=12, margins=(16, 10, 12, 10)))
        self.setFixedHeight(64)
        self.hide()
        self._bar.installEventFilter(self)
        self._bar.watch(runner)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if watched is self._bar and event.type() in (QEvent.Type.ShowToParent, QEvent.Type.HideToParent):
            self.setVisible(event.type() == QEvent.Type.ShowToParent)
        return False

    def name_key(self, is_there: bool) -> None:
        """Tell whether Échap stops the job, or leaves the dialog that the card lies on."""
        self._bar.key.setVisible(is_there)

    def stop(self) -> bool:
        """Stop the job that is shown; false when there is none."""
        if self.isHidden():
            return False
        self._bar.ask_stop()
        return True


class Overlay(QObject):
    """Keeps the notice and the job bar near the foot of a widget, where they cover no button, field or foot."""

    def __init__(self, host: QWidget, runner: JobRunner) -> None:
        super().__init__(host)
        self._host = host
        self.notice = NoticeBar(host)
        self.jobs = JobCard(runner, host)
        self._stands: dict[QWidget, QWidget] = {self.notice: host, self.jobs: host}
        self._placed: dict[QWidget, list[QRect]] = {}  # what was in the way when each was last looked at
        host.installEventFilter(self)
        self.notice.installEventFilter(self)
        self.jobs.installEventFilter(self)
        self._look = QTimer(self)  # the page changes below: what one selects brings its own actions
        self._look.setInterval(_LOOK_MS)
        self._look.timeout.connect(self.place)
        self._later = QTimer(self)
        self._later.setSingleShot(True)
        self._later.timeout.connect(self.place)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.Hide and watched is not self._host:
            for bar in [bar for bar, stands in self._stands.items() if stands is watched]:
                self._bring(bar, self._below(watched) if bar is self.notice else self._host)  # it would go along
        elif event.type() == QEvent.Type.ShowToParent and watched is self.jobs:
            dialog = self.dialog()
            if dialog is None or not dialog.findChildren(JobBar):  # those that work long have a bar of their own
                self._bring(self.jobs, dialog or self._host)
        if event.type() in (QEvent.Type.Resize, QEvent.Type.Show, QEvent.Type.Hide, QEvent.Type.LayoutRequest):
            self._later.start(0)
        return False

    def say(self, notice: Notice) -> None:
        """Show a notice where people look: over the dialog that stands before the window, or over the page."""
        self._bring(self.notice, self.dialog() or self._host)
        self.notice.show_notice(notice)

    def dialog(self) -> QWidget | None:
        """The dialog that stands before the window."""
        front = QApplication.activeModalWidget()
        return front if front is not None and _stands_before(front, self._host.window()) else None

    def _below(self, leaving: QObject) -> QWidget:
        """What people look at once a dialog is gone: the dialog that it was opened from, or the page."""
        parent = leaving.parent()
        below = parent.window() if isinstance(parent, QWidget) else self._host.window()
        return below if below is not self._host.window() and below.isVisible() else self._host

    def _bring(self, bar: QWidget, host: QWidget) -> None:
        left = self._stands[bar]
        if host is left:
            return
        self._stands[bar], is_shown = host, not bar.isHidden()
        if left is not self._host and left not in self._stands.values():
            left.removeEventFilter(self)
        bar.setParent(host)
        self.jobs.name_key(self._stands[self.jobs] is self._host)
        bar.setVisible(is_shown)
        host.installEventFilter(self)

    def place(self) -> None:
        """Put the bars over the page that has come to the front; one below the pointer stays where it is."""
        shown = [bar for bar, host in self._stands.items() if bar.isVisibleTo(host)]
        if not shown:
            self._look.stop()
            return
        if not self._look.isActive():
            self._look.start()
        for host in {self._stands[bar] for bar in shown}:
            self._place_over(host, [bar for bar in shown if self._stands[bar] is host])

    def _place_over(self, host: QWidget, shown: Sequence[QWidget]) -> None:
        taken, room = self._needed(host), host.rect()
        widest = min(room.width() - 2 * MARGIN, WIDEST)
        for bar in shown:
            if bar is self.notice and self._place_aside(host):
                taken.append(bar.geometry())
                continue
            width = min(widest, self.notice.whole_width()) if bar is self.notice else widest
            widths = (width, min(width, _WRAPPED)) if bar is self.notice else (width,)  # on two lines it may fit lower
            sizes = [QSize(each, max(bar.minimumHeight(), bar.heightForWidth(each))) for each in dict.fromkeys(widths)]
            now = bar.geometry()
            is_kept = self._placed.get(bar) == taken or bar.underMouse()
            self._placed[bar] = list(taken)
            if not is_kept or now.size() not in sizes or not room.contains(now) or any(map(now.intersects, taken)):
                places = (free_place(room, size, taken) for size in sizes)
                now = max(places, key=lambda place: (not any(map(place.intersects, taken)), place.bottom()))
                bar.setGeometry(now)
            bar.raise_()
            taken.append(now.adjusted(0, -8, 0, 8))

    def _place_aside(self, host: QWidget) -> bool:
        """A page may keep a column for short notices, where all the rest is read; whether the notice stands there."""
        side = next((each for each in _shown_in(host) if each.property("holds_notices")), None)
        self.notice.set_brief(side is not None)
        if side is not None:
            width = side.width() - MARGIN
            height = max(self.notice.minimumHeight(), self.notice.heightForWidth(width))
            if height <= _HIGHEST_ASIDE and self.notice.minimumSizeHint().width() <= width:
                corner = side.mapTo(host, QPoint(MARGIN // 2, side.height() - MARGIN // 2 - height))
                self.notice.setGeometry(QRect(corner, QSize(width, height)))
                self.notice.raise_()
                return True
        return False

    def _needed(self, host: QWidget) -> list[QRect]:
        """Where the page has what may be needed next."""
        found, below = [], host.children()
        while below:  # not through the pages that are hidden: this is asked five times a second
            each = below.pop()
            if not isinstance(each, QWidget) or each.isHidden() or each in self._stands:
                continue
            if not isinstance(each, _NEEDED) and not each.property("is_needed"):
                below += each.children()
            elif not (seen := each.visibleRegion().boundingRect()).isEmpty():
                found.append(seen.translated(each.mapTo(host, QPoint())))
        return found


def _shown_in(host: QWidget, depth: int = 4) -> Iterator[QWidget]:
    """The large parts of what is shown."""
    for each in host.children() if depth else ():
        if isinstance(each, QWidget) and not each.isHidden() and not each.isWindow():
            yield each
            yield from _shown_in(each, depth - 1)


def _stands_before(dialog: QWidget, window: QWidget) -> bool:
    above: QWidget | None = dialog
    while above is not None and above is not window:
        above = above.parentWidget()
    return above is window


def free_place(room: QRect, size: QSize, taken: Sequence[QRect]) -> QRect:
    """The lowest place that touches nothing taken: left, right or between; where there is none, what covers least."""
    lefts = (MARGIN, room.width() - MARGIN - size.width(), (room.width() - size.width()) // 2)
    best, least = QRect(QPoint(MARGIN, room.height() - MARGIN - size.height()), size), -1
    # On a crowded page all places are tried, five times a second: in plain numbers, what is in each way found once.
    ways = [(left, _in_the_way(QRect(left, 0, size.width(), room.height()), taken)) for left in lefts]
    for top in range(room.height() - MARGIN - size.height(), MARGIN, -4):
        end = top + size.height()
        for left, way in ways:
            covered = sum(wide * (min(end, to) - max(top, at)) for at, to, wide in way if at < end and to > top)
            if not covered:
                return QRect(QPoint(left, top), size)
            if least < 0 or covered < least:
                best, least = QRect(QPoint(left, top), size), covered
    return best


def _in_the_way(strip: QRect, taken: Sequence[QRect]) -> list[tuple[int, int, int]]:
    """Top, end and width of what lies in an upright strip."""
    parts = (part for part in map(strip.intersected, taken) if not part.isEmpty())
    return [(part.top(), part.top() + part.height(), part.width()) for part in parts]


def focus_areas(*widgets: QWidget | None) -> list[QWidget]:
    """The areas among which F6 goes, those that are visible, in order."""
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
