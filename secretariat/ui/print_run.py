"""Send rendered pages to a printer, within what its queue can hold, and know how many of them come out.

See docs/design/mail.md#printing-on-windows.
"""

from __future__ import annotations

import logging
import math
import threading
from collections.abc import Iterator
from contextlib import contextmanager

from PySide6.QtCore import QMessageLogContext, QRectF, QtMsgType, qInstallMessageHandler
from PySide6.QtGui import QPainter
from PySide6.QtPrintSupport import QPrinter

from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.pdf.inked_areas import iter_inked_areas
from secretariat.pdf.page_rasterizer import RenderedPdfPage
from secretariat.ui.cups_jobs import discard_job
from secretariat.ui.widgets.pdf_preview import rendered_page_to_image
from secretariat.ui.windows_print_queue import QueuedPrintJob, find_windows_queue

logger = logging.getLogger(__name__)

_JOB_BYTES = 500_000_000
_MAX_QUEUED_JOBS = 2
_BYTES_PER_PIXEL = 4  # Qt hands Windows uncompressed pictures
_POLL_SECONDS = 0.5

_message_handler_lock = threading.Lock()


class SideRefusedError(Exception):
    """Raised when the system refuses to start or to end a side."""


class PrintRun:
    """The sides of one printing, in order. On Windows, a heavy run is cut into several jobs.

    Call ``start_side`` then ``draw`` for each side, and end with ``finish`` or ``abandon``.
    """

    def __init__(self, printer: QPrinter, progress: Progress, side_count: int) -> None:
        self._printer = printer
        self._progress = progress
        self._side_count = side_count
        self._painter = QPainter()
        self._queue = find_windows_queue(printer)
        # A second job would ask for another file, or overwrite the first.
        self._may_cut = self._queue is not None and not printer.outputFileName() and not self._queue.writes_files()

        self._first_sides: dict[int, int] = {}  # by id, for the jobs that were seen in the queue
        self._job_id: int | None = None
        self._job_first_side = 0
        self._job_bytes = 0
        self._sent_count = 0
        self._printed_count = 0
        self.has_started = False

    def start_side(self, *, starts_document: bool) -> None:
        """Start a side, blank until it is drawn. Waits while the queue is full. Raises ``SideRefusedError``."""
        if not self.has_started:
            self._begin_job()
        elif self._is_job_full(starts_document):
            self.finish()
            self._begin_job()
        else:
            with _collect_spooler_failures() as failures:
                is_accepted = self._printer.newPage()
            if failures:
                self._sent_count -= 1
            if not is_accepted:
                raise SideRefusedError

        while len(self._follow_jobs()) > _MAX_QUEUED_JOBS:
            self._progress.update(self._sent_count, self._side_count, _("Waiting for the printer…"))
            self._progress.sleep(_POLL_SECONDS)
        self._sent_count += 1

    def draw(self, page: RenderedPdfPage, target: QRectF) -> None:
        """Draw a page on the current side. ``target`` starts at the corner of the paper, in printer pixels."""
        image = rendered_page_to_image(page)
        if self._queue is None:
            self._painter.drawImage(target, image)
            return

        scale = target.height() / page.height
        # A page is rendered to whole pixels. Making up for that fraction would resample every area.
        if math.isclose(scale, round(scale), rel_tol=1 / page.height):
            scale = round(scale)
        for left, top, width, height in iter_inked_areas(page):
            area = QRectF(left * scale, top * scale, width * scale, height * scale)
            self._painter.drawImage(area, image.copy(left, top, width, height))
            self._job_bytes += width * height * _BYTES_PER_PIXEL

    def finish(self) -> None:
        """End the current job. Raises ``SideRefusedError``."""
        with _collect_spooler_failures() as failures:
            self._painter.end()
        if failures:
            self._sent_count = self._job_first_side
            raise SideRefusedError

    def abandon(self) -> int:
        """Take back what can be, and return how many sides were printed or will still be."""
        if not self.has_started:
            return 0
        try:
            if self._queue is None:
                is_discarded = self._printer.abort() or discard_job(self._printer)
                return 0 if is_discarded else self._sent_count

            side_count = self._sent_count
            if self._job_id is None:
                return side_count
            # The last job first, so that it does not start printing when the one before it goes.
            for job in reversed(self._follow_jobs()):
                if not self._queue.delete_job(job.id):
                    return side_count
                side_count = self._first_sides[job.id]
            return self._printed_count
        finally:
            if self._painter.isActive():
                self._painter.end()

    def _is_job_full(self, starts_document: bool) -> bool:
        if not self._may_cut:
            return False
        if starts_document:
            return self._job_bytes >= _JOB_BYTES
        # A document is cut only as a last resort, and never if that would mix up its copies.
        starts_sheet = self._printer.duplex() == QPrinter.DuplexMode.DuplexNone or self._sent_count % 2 == 0
        return self._job_bytes >= 2 * _JOB_BYTES and starts_sheet and self._printer.copyCount() == 1

    def _begin_job(self) -> None:
        # Qt drops the id that Windows gives to the job.
        earlier_ids = {job.id for job in self._list_jobs()}
        if not self._painter.begin(self._printer):
            raise SideRefusedError
        # JPEG would surround black letters with grey dots.
        self._painter.setRenderHint(QPainter.RenderHint.LosslessImageRendering)
        self.has_started = True
        self._job_first_side = self._sent_count
        self._job_bytes = 0

        name = self._printer.docName()
        new_ids = [job.id for job in self._list_jobs() if job.id not in earlier_ids and job.name == name]
        self._job_id = new_ids[0] if len(new_ids) == 1 else None
        if self._job_id is not None:
            self._first_sides[self._job_id] = self._sent_count

    def _list_jobs(self) -> list[QueuedPrintJob]:
        return self._queue.list_jobs() if self._queue is not None else []

    def _follow_jobs(self) -> list[QueuedPrintJob]:
        """Note how far the printer is, and return the jobs of this run that still wait, in order."""
        queued_jobs = {job.id: job for job in self._list_jobs()}
        jobs = [queued_jobs[job_id] for job_id in self._first_sides if job_id in queued_jobs]
        # If the current job is gone too, the queue was emptied, and the earlier ones were not printed.
        if self._job_id in queued_jobs:
            # Drivers differ on how they count copies.
            page_count = jobs[0].pages_printed if self._printer.copyCount() == 1 else 0
            side_count = min(self._first_sides[jobs[0].id] + page_count, self._sent_count)
            self._printed_count = max(self._printed_count, side_count)
        return jobs


@contextmanager
def _collect_spooler_failures() -> Iterator[list[str]]:
    """Collect this thread's failures of Windows' ``EndPage`` and ``EndDoc``. At the end of a job, Qt only logs them."""
    failures: list[str] = []
    thread = threading.get_ident()

    def on_message(_kind: QtMsgType, _context: QMessageLogContext, text: str) -> None:
        if threading.get_ident() == thread and ("EndPage" in text or "EndDoc" in text):
            logger.info("Windows refused a printed page")
            failures.append(text)

    with _message_handler_lock:
        previous_handler = qInstallMessageHandler(on_message)
        try:
            yield failures
        finally:
            qInstallMessageHandler(previous_handler)
