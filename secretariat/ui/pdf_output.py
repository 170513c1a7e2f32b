"""Preview, save and print PDF documents."""

from __future__ import annotations

import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

from PySide6.QtCore import QObject, QRectF, QSize, QSizeF
from PySide6.QtGui import QPageLayout, QPageSize, QPainter
from PySide6.QtPrintSupport import QPrintDialog, QPrinter, QPrinterInfo
from PySide6.QtWidgets import QWidget

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import InfrastructureError, OperationCancelledError, UserError
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.progress import Progress
from secretariat.core.tempfiles import make_temp_folder
from secretariat.core.untrusted_files import write_untrusted_file
from secretariat.pdf.page_rasterizer import RenderedPdfPage, render_pdf_page
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.job_progress_bar import JobProgressBar
from secretariat.ui.widgets.pdf_preview import PdfPreview, rendered_page_to_image

_DPI = 300
_SIZE = QSize(980, 760)

# Writes the whole document to a file.
PdfWriteFunction = Callable[[Path, Progress], object]


class PrintPreview(ModalDialog):
    """Preview a PDF page by page, with buttons to print and save it."""

    def __init__(
        self,
        window: QWidget,
        context: UiContext,
        title: str,
        file_name: str,
        content: bytes,
        *,
        is_stored: bool = False,
    ) -> None:
        super().__init__(window, title, size=_SIZE)
        self._context = context
        self._file_name = file_name
        self._content = content
        self._is_stored = is_stored
        self.preview = PdfPreview(context.runner)
        self.body.addWidget(self.preview, 1)
        self.progress = JobProgressBar()
        self.footer.insertWidget(0, self.progress, 1)
        self.save_button = self.add_button(_("Save as PDF…"), icon="download", on=self.save_as)
        self.close_button = self.add_button(_("Close"), on=self.reject)
        self.print_button = self.add_button(
            _("Print…"), "primary", icon="printer", on=self.print_pages, is_default=True
        )
        self.preview.page_changed.connect(lambda _page, count: self._show_page_count(count))

    def _show_page_count(self, count: int) -> None:
        self.set_subtitle(ngettext("{count} page", "{count} pages", count))

    def save_as(self) -> None:
        """Ask for a file name and save the PDF."""
        save_pdf(self._context, self, self._file_name, self._content, is_stored=self._is_stored)

    def print_pages(self) -> None:
        """Ask for a printer and print the PDF. The preview closes once the pages are sent."""
        job = send_to_printer(self._context, self, self._content, self.preview.page_count, on_done=self.accept)
        if job is not None:
            self.progress.follow(job)


def save_pdf(context: UiContext, parent: QWidget, file_name: str, content: bytes, *, is_stored: bool = False) -> None:
    """Ask for a file name and write a PDF to it. One that ``is_stored`` in the database is marked as downloaded."""
    target = context.ask_save(parent, _("Save as"), file_name, [(_("PDF document"), "*.pdf")])
    if target is not None:
        act(
            context,
            lambda _progress: write_untrusted_file(target, content) if is_stored else _write(content, target),
            lane="files",
            owner=parent,
            on_done=lambda _done: context.notify(_("“{name}” saved", name=target.name), written=target),
        )


def preview_print(
    context: UiContext, owner: QObject, work: PdfWriteFunction, *, title: str, file_name: str, progress_title: str = ""
) -> None:
    """Run ``work`` in the background to write a PDF, then open the print preview."""
    window = find_parent_window(owner)

    def write(progress: Progress) -> bytes:
        with make_temp_folder() as folder:
            target = folder / "print.pdf"
            work(target, progress)
            return target.read_bytes()

    act(
        context,
        write,
        lane="files",
        title=progress_title or _("Creating the list"),
        owner=owner,
        on_done=lambda content: show_pdf(context, window, title, file_name, content),
    )


def open_pdf(context: UiContext, window: QWidget, path: Path) -> None:
    """Open a PDF file in the built-in print preview."""
    act(
        context,
        lambda _progress: _read(path),
        lane="files",
        owner=window,
        on_done=lambda content: show_pdf(context, window, path.stem, path.name, content),
    )


def show_pdf(
    context: UiContext,
    window: QWidget,
    title: str,
    file_name: str,
    content: bytes,
    page: int = 1,
    *,
    is_stored: bool = False,
) -> PrintPreview:
    """Open the print preview of a PDF's bytes over a window, and return the dialog."""
    dialog = PrintPreview(window, context, title, safe_file_name(file_name), content, is_stored=is_stored)
    dialog.preview.show_pdf(content, page)
    dialog.open()
    return dialog


def find_parent_window(owner: QObject) -> QWidget:
    """Return the window that contains ``owner``; for a dialog, the window behind it, which outlives it."""
    part: QObject | None = owner
    while part is not None and not isinstance(part, QWidget):
        part = part.parent()
    assert isinstance(part, QWidget)
    window = part.window()
    parent = window.parentWidget()
    return parent.window() if parent is not None else window


def send_to_printer(
    context: UiContext, parent: QWidget, content: bytes, page_count: int, *, on_done: Callable[[], Any]
) -> Job | None:
    """Ask for a printer and print the chosen pages in the background. Return the job, or None if cancelled."""
    printer = ask_printer(context, parent, page_count)
    if printer is None:
        return None

    def work(progress: Progress) -> int:
        return print_pdf(content, printer, progress)

    def done(count: int) -> None:
        context.notify(ngettext("{count} page sent to the printer", "{count} pages sent to the printer", count))
        on_done()

    return act(context, work, lane="files", title=_("Printing"), on_done=done, owner=parent)


def ask_printer(context: UiContext, parent: QWidget, page_count: int) -> QPrinter | None:
    """Run the system print dialog, preselecting the last printer; return None if cancelled."""
    printer = QPrinter(QPrinter.PrinterMode.HighResolution)
    printer.setResolution(_DPI)
    last = context.settings.last_printer if context.settings is not None else ""
    if last and last in QPrinterInfo.availablePrinterNames():
        printer.setPrinterName(last)
    dialog = QPrintDialog(printer, parent)
    dialog.setMinMax(1, max(1, page_count))
    # its file dialog would read nearby files and drop the database locks
    if sys.platform.startswith("linux"):
        dialog.setOption(QPrintDialog.PrintDialogOption.PrintToFile, False)
    if dialog.exec() != QPrintDialog.DialogCode.Accepted:
        return None
    if context.settings is not None and printer.printerName():
        context.settings.last_printer = printer.printerName()
        context.settings.save()
    return printer


def print_pdf(content: bytes, printer: QPrinter, progress: Progress) -> int:
    """Print the printer's page range and return the number of pages. Runs away from the GUI thread.

    Each page gets its own paper size and orientation. It is shrunk only if the printer cannot provide that size.
    """
    chosen_size = printer.pageLayout().pageSize()
    supported_sizes = QPrinterInfo(printer).supportedPageSizes()

    def set_paper(width: float, height: float) -> None:
        size = QPageSize(QSizeF(min(width, height), max(width, height)), QPageSize.Unit.Point)
        is_supported = not supported_sizes or any(map(size.isEquivalentTo, supported_sizes))
        # Not setPageLayout(): a printer that refuses a new size during a job would refuse the orientation with it.
        printer.setPageSize(size if is_supported else chosen_size)
        printer.setPageOrientation(
            QPageLayout.Orientation.Landscape if width > height else QPageLayout.Orientation.Portrait
        )

    def render_print_page(number: int) -> RenderedPdfPage:
        page = render_pdf_page(content, number - 1, _DPI / 72, progress)
        if not page.pixels:
            message = N_(
                "Printing stopped because page {page} is damaged or too large. Ask for another copy of this PDF."
            )
            raise UserError(message, page=number)
        return page

    first = printer.fromPage() or 1
    page = render_print_page(first)
    count = min(printer.toPage() or page.page_count, page.page_count) - first + 1
    printer.setFullPage(True)
    set_paper(*page.points)
    painter = QPainter()
    if not painter.begin(printer):
        raise InfrastructureError(N_("The printer does not answer. Check that it is on, or choose another one."))
    try:
        for index in range(count):
            progress.update(index, count)
            if index:
                page = render_print_page(first + index)
                set_paper(*page.points)
                printer.newPage()
            painter.drawImage(_fit_to_paper(printer, *page.points), rendered_page_to_image(page))
    except (OperationCancelledError, UserError):
        printer.abort()
        raise
    finally:
        painter.end()
    return count


def _fit_to_paper(printer: QPrinter, width: float, height: float) -> QRectF:
    """Return where to draw a page of this size in points, in printer pixels."""
    paper = printer.pageLayout().fullRect(QPageLayout.Unit.Point)
    # Qt rounds paper sizes to whole points, which must not shrink a sheet of labels.
    scale = min(1, (paper.width() + 1) / width, (paper.height() + 1) / height) * printer.resolution() / 72
    return QRectF(0, 0, width * scale, height * scale)


def _write(content: bytes, target: Path) -> None:
    with write_atomically(target) as partial:
        partial.write_bytes(content)


def _read(path: Path) -> bytes:
    try:
        return path.read_bytes()
    except OSError as error:
        raise UserError(N_("“{name}” was moved or deleted."), name=path.name) from error
