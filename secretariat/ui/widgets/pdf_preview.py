"""Shows the pages of a PDF sharply, and keeps the old page until the new one is there."""

from __future__ import annotations

from typing import Any

from PySide6.QtCore import QRect, QRectF, QSize, Qt, Signal
from PySide6.QtGui import QImage, QPainter, QPaintEvent, QWheelEvent
from PySide6.QtWidgets import QScrollArea, QSizePolicy, QWidget

from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.documents.rendering import Rendered, rendered
from secretariat.ui import theme
from secretariat.ui.jobs import Job, JobRunner
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import boxed, column, fill, icon_button, label, line, row

_PAPER = 1.15  # a screen stands a little further away than a sheet is held
ZOOMS = (0.5, 0.75, 1.0, 1.25, 1.5, 2.0, 3.0)


def image_of(page: Rendered) -> QImage:
    """A page that could be drawn, as an image, which holds on to its bytes."""
    return QImage(page.pixels, page.width, page.height, QImage.Format.Format_RGBX8888)


class _Sheet(QWidget):
    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.image: QImage | None = None
        self.shown = QSize(1, 1)
        said = _("This page cannot be shown: it is damaged, locked or too heavy. Ask for another copy of this PDF.")
        self.fault = label(said, wrap=True)
        self.fault.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self.setLayout(column(self.fault, margins=(24, 0, 24, 0)))
        self.fault.hide()
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Expanding)

    def paintEvent(self, event: QPaintEvent) -> None:
        look = theme.current()
        painter = QPainter(self)
        painter.fillRect(event.rect(), look.color("sunken"))
        if self.image is not None:
            left, top = max(0, (self.width() - self.shown.width()) // 2), 12
            if self.height() > self.shown.height() + 24:
                top = (self.height() - self.shown.height()) // 2
            box = QRect(left, top, self.shown.width(), self.shown.height())
            painter.fillRect(box.adjusted(-1, -1, 1, 1), look.color("border"))
            painter.drawImage(QRectF(box), self.image)
        painter.end()


class PdfPreview(QWidget):
    """A page on a grey desk, with previous, next and zoom. ``page_changed`` gives (page from 1, count)."""

    page_changed = Signal(int, int)

    def __init__(self, runner: JobRunner, *, has_bar: bool = True, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._runner = runner
        self._source: bytes | None = None
        self._job: Job | None = None
        self._is_slow = False
        self._failed: dict[int, Rendered] = {}  # pages that are not tried again
        self._page, self._count, self._zoom = 0, 0, 0.0
        self._whole = 0
        self._ticket = self._begun = 0
        self._page_size: tuple[float, float] = (595.0, 842.0)
        self._sheet = _Sheet()
        self._sheet.setAccessibleName(_("Preview"))
        self._scroll = QScrollArea()
        self._scroll.setWidget(self._sheet)
        self._scroll.setWidgetResizable(True)
        self._scroll.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self._scroll.setAccessibleName(_("Preview"))
        self.where = label("", "small")
        self._previous = icon_button("left", _("Previous page"), on=lambda: self.turn(-1), steps=True)
        self._next = icon_button("right", _("Next page"), on=lambda: self.turn(1), steps=True)
        self._bar = boxed(
            row(
                self.where,
                None,
                self._previous,
                self._next,
                icon_button("minus", _("Smaller"), on=lambda: self.step_zoom(-1), steps=True),
                icon_button("plus", _("Larger"), on=lambda: self.step_zoom(1), steps=True),
                icon_button("expand", _("Fit the page"), on=self.fit),
                spacing=4,
                margins=(12, 6, 12, 6),
            )
        )
        layout = column(spacing=0)
        self.setLayout(layout)
        if has_bar:
            fill(layout, self._bar, line())
        else:
            self._bar.setParent(self)
            self._bar.hide()
        layout.addWidget(self._scroll, 1)
        self._delay = pause(self, 150, self._render)

    @property
    def page_count(self) -> int:
        return self._count

    @property
    def page(self) -> int:
        """The page shown, from 1; 0 when there is none."""
        return self._page + 1 if self._count else 0

    def show_pdf(self, source: bytes, page: int = 1, *, whole: int = 0) -> None:
        """Show another document, once it is rendered; the page shown stays until then.

        ``whole`` says how many pages there will be when these are only the first ones.
        """
        self._whole = whole
        if source != self._source:
            self._source, self._failed = source, {}
        self._page = page - 1
        self._render()

    def go_to(self, page: int) -> None:
        """Show a page, counted from 1."""
        if self._count:
            self._page = max(0, min(page - 1, self._count - 1))
            self._render()

    def turn(self, by: int) -> None:
        """Go to the next or previous page."""
        self.go_to(self._page + 1 + by)

    def fit(self) -> None:
        """Show the whole page."""
        self._zoom = 0.0
        self._render()

    def read(self) -> None:
        """Show the page at the size of paper, or as wide as there is room for."""
        room = self._scroll.viewport().width() - 32 - self._scroll.verticalScrollBar().sizeHint().width()
        self._zoom = max(0.5, min(_PAPER, room / self._page_size[0] * 72 / 96))
        self._render()

    def step_zoom(self, by: int) -> None:
        """Next larger (1) or smaller (-1) zoom."""
        now = self._scale() * 72 / 96
        larger, smaller = [z for z in ZOOMS if z > now + 0.01], [z for z in ZOOMS if z < now - 0.01]
        self._zoom = (larger[0] if larger else ZOOMS[-1]) if by > 0 else (smaller[-1] if smaller else ZOOMS[0])
        self._render()

    def resizeEvent(self, event: Any) -> None:
        super().resizeEvent(event)
        if self._source is not None and not self._zoom:
            self._delay.start()

    def wheelEvent(self, event: QWheelEvent) -> None:
        if event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            self.step_zoom(1 if event.angleDelta().y() > 0 else -1)
            event.accept()
        else:
            super().wheelEvent(event)

    def keyPressEvent(self, event: Any) -> None:
        if event.key() in (Qt.Key.Key_PageDown, Qt.Key.Key_PageUp):
            self.turn(1 if event.key() == Qt.Key.Key_PageDown else -1)
        else:
            super().keyPressEvent(event)

    def _scale(self) -> float:
        """Logical pixels per point."""
        if self._zoom:
            return self._zoom * 96 / 72
        room = self._scroll.viewport().size() - QSize(24, 24)
        width, height = self._page_size
        return max(0.2, min(room.width() / width, room.height() / height))

    def _render(self) -> None:
        if self._source is None:
            return
        self._ticket += 1
        if self._job is not None:  # one at a time: a heavy page must not fill the lane
            self._drop_stale()
            return
        self._begun = self._ticket
        source, page, ratio, failed = self._source, self._page, self.devicePixelRatioF(), self._failed
        room = self._scroll.viewport().size() - QSize(24, 24)
        size = self._zoom * 96 / 72 * ratio or (room.width() * ratio, room.height() * ratio)

        def work(progress: Progress) -> tuple[Rendered, QImage | None]:
            made = failed.get(page) or rendered(source, page, size, progress)
            if not made.pixels:
                failed[made.page] = made
            return made, image_of(made) if made.pixels else None

        self._job = self._runner.submit(work, lane="files", title=_("Preview"), on_done=self._rendered)
        for end in (self._job.finished, self._job.failed, self._job.cancelled):  # before the runner says it is idle
            end.connect(self._ended)
        self._job.slow.connect(self._slowed)
        self.destroyed.connect(self._job.cancel)

    def _slowed(self) -> None:
        self._is_slow = True
        self._drop_stale()

    def _drop_stale(self) -> None:
        """A quick page is waited for, since stopping it costs a new process."""
        if self._job is not None and self._is_slow and self._begun != self._ticket:
            self._job.cancel()

    def _ended(self) -> None:
        self._job, self._is_slow = None, False
        if self._begun != self._ticket:
            self._render()

    def _rendered(self, result: tuple[Rendered, QImage | None]) -> None:
        if self._begun != self._ticket:
            return
        made, image = result
        page, count = made.page, made.page_count or 1
        self._page, self._count, self._page_size = page, count, made.points
        self._sheet.image = image
        self._sheet.fault.setVisible(image is None)
        self._sheet.shown = QSize(made.width, made.height) / self.devicePixelRatioF()
        self._sheet.setMinimumSize(self._sheet.shown + QSize(24, 24) if self._zoom else QSize(1, 1))
        self._sheet.update()
        said = _("page {page} of {count}", page=page + 1, count=max(count, self._whole))
        self.where.setText(said)
        self._sheet.setAccessibleDescription(said)
        self._previous.setEnabled(page > 0)
        self._next.setEnabled(page < count - 1)
        self.page_changed.emit(page + 1, count)
