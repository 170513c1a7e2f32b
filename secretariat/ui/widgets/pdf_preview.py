"""Show the pages of a PDF, keeping the old page visible until the new one is rendered."""

from __future__ import annotations

from PySide6.QtCore import QRect, QRectF, QSize, Qt, Signal
from PySide6.QtGui import QImage, QKeyEvent, QPainter, QPaintEvent, QResizeEvent, QWheelEvent
from PySide6.QtWidgets import QScrollArea, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.pdf.page_rasterizer import RenderedPdfPage, render_pdf_page
from secretariat.ui import theme
from secretariat.ui.background_jobs import Job, JobRunner
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.widgets.basic_controls import (
    column,
    divider_line,
    fill_layout,
    icon_button,
    label,
    row,
    wrap_layout,
)

_READING_ZOOM = 1.15  # a screen is a little further from the eyes than a sheet of paper
ZOOMS = (0.5, 0.75, 1.0, 1.25, 1.5, 2.0, 3.0)
_ZOOM_TOLERANCE = 0.01
_POINTS_PER_INCH = 72
_PIXELS_PER_INCH = 96
_A4_POINTS = (595.0, 842.0)
_RESIZE_PAUSE_MS = 150


def rendered_page_to_image(page: RenderedPdfPage) -> QImage:
    """Wrap the pixels of a rendered PDF page in a ``QImage``, which keeps a reference to them."""
    return QImage(page.pixels, page.width, page.height, QImage.Format.Format_RGBX8888)


class _PdfPageCanvas(QWidget):
    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.image: QImage | None = None
        self.display_size = QSize(1, 1)
        text = _(
            "This page cannot be shown because it is damaged, locked or too large. Ask for another copy of this PDF."
        )
        self.error_label = label(text, wrap=True)
        self.error_label.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self.setLayout(column(self.error_label, margins=(24, 0, 24, 0)))
        self.error_label.hide()
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Expanding)

    def paintEvent(self, event: QPaintEvent) -> None:
        look = theme.current()
        painter = QPainter(self)
        painter.fillRect(event.rect(), look.color("sunken"))
        if self.image is not None:
            left = max(0, (self.width() - self.display_size.width()) // 2)
            top = 12
            if self.height() > self.display_size.height() + 24:
                top = (self.height() - self.display_size.height()) // 2
            box = QRect(left, top, self.display_size.width(), self.display_size.height())
            painter.fillRect(box.adjusted(-1, -1, 1, 1), look.color("border"))
            painter.drawImage(QRectF(box), self.image)
        painter.end()


class PdfPreview(QWidget):
    """Show a PDF page with paging and zoom. ``page_changed`` emits (1-based page, page count)."""

    page_changed = Signal(int, int)

    def __init__(self, runner: JobRunner, *, has_bar: bool = True, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._runner = runner
        self._source: bytes | None = None
        self._job: Job | None = None
        self._is_slow = False
        self._failed: dict[int, RenderedPdfPage] = {}  # pages that are not tried again
        self._page = 0  # counted from 0
        self._count = 0
        self._zoom: float | None = None  # None fits the whole page in the view
        self._total_pages = 0
        self._latest_request = 0
        self._running_request = 0
        self._page_size: tuple[float, float] = _A4_POINTS

        self._canvas = _PdfPageCanvas()
        self._canvas.setAccessibleName(_("Preview"))
        self._scroll = QScrollArea()
        self._scroll.setWidget(self._canvas)
        self._scroll.setWidgetResizable(True)
        self._scroll.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self._scroll.setAccessibleName(_("Preview"))

        self.position_label = label("", "small")
        self._previous = icon_button("left", _("Previous page"), on=lambda: self.turn(-1), repeatable=True)
        self._next = icon_button("right", _("Next page"), on=lambda: self.turn(1), repeatable=True)
        self._bar = wrap_layout(
            row(
                self.position_label,
                None,
                self._previous,
                self._next,
                icon_button("minus", _("Zoom out"), on=lambda: self.step_zoom(-1), repeatable=True),
                icon_button("plus", _("Zoom in"), on=lambda: self.step_zoom(1), repeatable=True),
                icon_button("expand", _("Fit the page"), on=self.fit),
                spacing=4,
                margins=(12, 6, 12, 6),
            )
        )

        layout = column(spacing=0)
        self.setLayout(layout)
        if has_bar:
            fill_layout(layout, self._bar, divider_line())
        else:
            self._bar.setParent(self)
            self._bar.hide()
        layout.addWidget(self._scroll, 1)
        self._delay = make_debounce_timer(self, _RESIZE_PAUSE_MS, self._render)

    @property
    def page_count(self) -> int:
        return self._count

    @property
    def page(self) -> int:
        """Return the 1-based number of the page shown, or 0 if there is none."""
        return self._page + 1 if self._count else 0

    def show_pdf(self, source: bytes, page: int = 1, *, total_pages: int = 0) -> None:
        """Render and show a page of a PDF. The previous page stays visible until then.

        ``total_pages`` is the final page count if ``source`` holds only the first pages.
        """
        self._total_pages = total_pages
        if source != self._source:
            self._source = source
            self._failed = {}
        self._page = page - 1
        self._render()

    def go_to(self, page: int) -> None:
        """Show a page, counted from 1."""
        if self._count:
            self._page = max(0, min(page - 1, self._count - 1))
            self._render()

    def turn(self, by: int) -> None:
        """Move forward or back by a number of pages."""
        self.go_to(self._page + 1 + by)

    def fit(self) -> None:
        """Zoom so that the whole page is visible."""
        self._zoom = None
        self._render()

    def zoom_to_reading_size(self) -> None:
        """Zoom to about the printed size, limited to the available width."""
        available = self._scroll.viewport().width() - 32 - self._scroll.verticalScrollBar().sizeHint().width()
        page_width, _page_height = self._page_size
        full_width_zoom = available / page_width * _POINTS_PER_INCH / _PIXELS_PER_INCH
        self._zoom = max(ZOOMS[0], min(_READING_ZOOM, full_width_zoom))
        self._render()

    def step_zoom(self, by: int) -> None:
        """Zoom in (1) or out (-1) by one level."""
        shown_zoom = self._scale() * _POINTS_PER_INCH / _PIXELS_PER_INCH
        larger = [zoom for zoom in ZOOMS if zoom > shown_zoom + _ZOOM_TOLERANCE]
        smaller = [zoom for zoom in ZOOMS if zoom < shown_zoom - _ZOOM_TOLERANCE]
        if by > 0:
            self._zoom = larger[0] if larger else ZOOMS[-1]
        else:
            self._zoom = smaller[-1] if smaller else ZOOMS[0]
        self._render()

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Schedule a new rendering when the page is fitted to the view."""
        super().resizeEvent(event)
        if self._source is not None and self._zoom is None:
            self._delay.start()

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Zoom on Ctrl+wheel."""
        if event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            self.step_zoom(1 if event.angleDelta().y() > 0 else -1)
            event.accept()
        else:
            super().wheelEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Turn the page on Page Up and Page Down."""
        if event.key() in (Qt.Key.Key_PageDown, Qt.Key.Key_PageUp):
            self.turn(1 if event.key() == Qt.Key.Key_PageDown else -1)
        else:
            super().keyPressEvent(event)

    def _scale(self) -> float:
        """Return the number of logical pixels per point."""
        if self._zoom is not None:
            return self._zoom * _PIXELS_PER_INCH / _POINTS_PER_INCH
        available = self._scroll.viewport().size() - QSize(24, 24)
        width, height = self._page_size
        return max(0.2, min(available.width() / width, available.height() / height))

    def _render(self) -> None:
        if self._source is None:
            return
        self._latest_request += 1
        if self._job is not None:  # one at a time, so that a heavy page cannot fill the thread pool
            self._cancel_stale_job()
            return

        self._running_request = self._latest_request
        source = self._source
        page = self._page
        failed = self._failed
        size = self._compute_render_size()

        def work(progress: Progress) -> tuple[RenderedPdfPage, QImage | None]:
            rendered_page = failed.get(page) or render_pdf_page(source, page, size, progress)
            if not rendered_page.pixels:
                failed[rendered_page.page] = rendered_page
                return rendered_page, None
            return rendered_page, rendered_page_to_image(rendered_page)

        self._job = self._runner.submit(work, lane="files", title=_("Preview"), on_done=self._on_rendered)
        for end in (self._job.finished, self._job.failed, self._job.cancelled):  # before the runner says it is idle
            end.connect(self._on_job_ended)
        self._job.slow.connect(self._on_job_slow)
        self.destroyed.connect(self._job.cancel)

    def _compute_render_size(self) -> float | tuple[float, float]:
        """Return the device pixels per point, or without a zoom the (width, height) that the page must fit in."""
        ratio = self.devicePixelRatioF()
        if self._zoom is not None:
            return self._scale() * ratio
        available = self._scroll.viewport().size() - QSize(24, 24)
        return available.width() * ratio, available.height() * ratio

    @property
    def _is_superseded(self) -> bool:
        """Return whether another rendering was requested after the last one started."""
        return self._running_request != self._latest_request

    def _on_job_slow(self) -> None:
        self._is_slow = True
        self._cancel_stale_job()

    def _cancel_stale_job(self) -> None:
        """Cancel a superseded render only if it is slow, because cancelling costs a new process."""
        if self._job is not None and self._is_slow and self._is_superseded:
            self._job.cancel()

    def _on_job_ended(self) -> None:
        self._job = None
        self._is_slow = False
        if self._is_superseded:
            self._render()

    def _on_rendered(self, result: tuple[RenderedPdfPage, QImage | None]) -> None:
        if self._is_superseded:
            return
        rendered_page, image = result
        page = rendered_page.page
        count = rendered_page.page_count or 1

        self._page = page
        self._count = count
        self._page_size = rendered_page.points

        self._canvas.image = image
        self._canvas.error_label.setVisible(image is None)
        self._canvas.display_size = QSize(rendered_page.width, rendered_page.height) / self.devicePixelRatioF()
        self._canvas.setMinimumSize(QSize(1, 1) if self._zoom is None else self._canvas.display_size + QSize(24, 24))
        self._canvas.update()

        text = _("page {page} of {count}", page=page + 1, count=max(count, self._total_pages))
        self.position_label.setText(text)
        self._canvas.setAccessibleDescription(text)
        self._previous.setEnabled(page > 0)
        self._next.setEnabled(page < count - 1)
        self.page_changed.emit(page + 1, count)
