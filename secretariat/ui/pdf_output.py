"""Preview and save PDF documents. The preview prints through ``pdf_printing``."""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from PySide6.QtCore import QObject, QRectF, QSize, QSizeF
from PySide6.QtGui import QPageLayout, QPageSize, QPainter
from PySide6.QtPrintSupport import QPrintDialog, QPrinter, QPrinterInfo
from PySide6.QtWidgets import QWidget

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.progress import Progress
from secretariat.core.tempfiles import make_temp_folder
from secretariat.core.untrusted_files import write_untrusted_file
from secretariat.pdf.front_pages import arrange_two_sided, asks_for_two_sides, prefers_one_sided, read_front_pages
from secretariat.pdf.page_rasterizer import RenderedPdfPage, render_pdf_page
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext
from secretariat.ui.cups_jobs import discard_job, move_page_ranges_to_printer, skips_alternate_pages, was_job_refused
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.job_progress_bar import JobProgressBar
from secretariat.ui.widgets.pdf_preview import PdfPreview, rendered_page_to_image

_DPI = 300
_POINTS_PER_INCH = 72
_SIZE = QSize(980, 760)
_NO_ANSWER = N_("The printer does not answer. Check that it is on, or choose another one.")

# Writes the whole document to a file.
PdfWriteFunction = Callable[[Path, Progress], object]


class PrintResult(NamedTuple):
    """Hold the number of pages sent to a printer, without blank backs, and whether they are the whole document."""

    page_count: int
    is_complete: bool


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
        job = send_to_printer(
            self._context,
            self,
            self._content,
            self.preview.page_count,
            title=self.windowTitle(),
            on_done=lambda _result: self.accept(),
        )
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
    context: UiContext,
    parent: QWidget,
    content: bytes,
    page_count: int,
    *,
    title: str,
    on_done: Callable[[PrintResult], Any],
) -> Job | None:
    """Ask for a printer and print the chosen pages in the background. Return the job, or None if cancelled.

    ``title`` names the job in the printer's queue.
    """
    printer = choose_printer(context, parent, page_count, _propose_duplex(content, page_count))
    if printer is None:
        return None
    printer.setDocName(title)
    wants_two_sided = printer.duplex() != QPrinter.DuplexMode.DuplexNone

    def work(progress: Progress) -> PrintResult:
        return print_pdf(content, printer, progress)

    def done(result: PrintResult) -> None:
        count = result.page_count
        if wants_two_sided and count > 1 and printer.duplex() == QPrinter.DuplexMode.DuplexNone:
            text = _(
                "{count} pages sent to the printer. They print on one side, so that each has its own sheet.",
                count=count,
            )
        else:
            text = ngettext("{count} page sent to the printer", "{count} pages sent to the printer", count)
        context.notify(text)
        on_done(result)

    return act(context, work, lane="files", title=_("Printing"), on_done=done, owner=parent)


def _propose_duplex(content: bytes, page_count: int) -> QPrinter.DuplexMode | None:
    """Return the sides on which a document is meant to be printed, or None if the printer's default suits it."""
    if asks_for_two_sides(content):
        return QPrinter.DuplexMode.DuplexLongSide
    # A preview that is still loading has not counted its pages yet.
    is_one_sided = not page_count or prefers_one_sided(read_front_pages(content, page_count), page_count)
    return QPrinter.DuplexMode.DuplexNone if is_one_sided else None


def choose_printer(
    context: UiContext, parent: QWidget, page_count: int, duplex: QPrinter.DuplexMode | None
) -> QPrinter | None:
    """Run the system print dialog, preselecting the last printer; return None if cancelled.

    The dialog proposes ``duplex``, if given, instead of the printer's default.
    """
    printer = QPrinter(QPrinter.PrinterMode.HighResolution)
    printer.setResolution(_DPI)
    last = context.settings.last_printer if context.settings is not None else ""
    if last and last in QPrinterInfo.availablePrinterNames():
        printer.setPrinterName(last)
    if duplex is not None:
        printer.setDuplex(duplex)

    dialog = QPrintDialog(printer, parent)
    dialog.setMinMax(1, max(1, page_count))
    # its file dialog would read nearby files and drop the database locks
    if sys.platform.startswith("linux"):
        dialog.setOption(QPrintDialog.PrintDialogOption.PrintToFile, False)
    if dialog.exec() != QPrintDialog.DialogCode.Accepted:
        return None
    move_page_ranges_to_printer(printer)

    if context.settings is not None and printer.printerName():
        context.settings.last_printer = printer.printerName()
        context.settings.save()
    return printer


def print_pdf(content: bytes, printer: QPrinter, progress: Progress) -> PrintResult:
    """Print the pages chosen in the print dialog. Runs away from the GUI thread.

    Each page gets its own paper size and orientation. It is shrunk only if the printer cannot provide that size.
    A page that the PDF lists as a front is never printed on a back, whatever was chosen.
    Raises ``UserError`` for a damaged page, and ``InfrastructureError`` if the printer refuses the job.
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
        page = render_pdf_page(content, number - 1, _DPI / _POINTS_PER_INCH, progress)
        if not page.pixels:
            message = N_(
                "Printing stopped because page {page} is damaged or too large. Ask for another copy of this PDF."
            )
            raise UserError(message, page=number)
        return page

    # A thumbnail is enough to learn the page count. An unreadable file is reported as a damaged first page.
    page_count = render_pdf_page(content, (printer.fromPage() or 1) - 1, (1, 1), progress).page_count or 1
    numbers = _list_chosen_pages(printer, page_count)
    sides = _set_up_sides(printer, numbers, read_front_pages(content, page_count))

    page = render_print_page(numbers[0])
    printer.setFullPage(True)
    set_paper(*page.points)
    painter = QPainter()
    if not painter.begin(printer):
        raise InfrastructureError(_NO_ANSWER)
    # JPEG would surround black letters with grey dots.
    painter.setRenderHint(QPainter.RenderHint.LosslessImageRendering)

    try:
        for index, number in enumerate(sides):
            progress.update(index, len(sides))
            if number is None:
                printer.newPage()
                continue
            if index:
                page = render_print_page(number)
                set_paper(*page.points)
                printer.newPage()
            painter.drawImage(_fit_to_paper(printer, *page.points), rendered_page_to_image(page))
    except Exception:
        printer.abort()
        discard_job(printer)
        raise
    finally:
        painter.end()

    if printer.printerState() == QPrinter.PrinterState.Error or was_job_refused(printer):
        raise InfrastructureError(_NO_ANSWER)
    return PrintResult(len(numbers), is_complete=len(numbers) == page_count and not skips_alternate_pages(printer))


def _list_chosen_pages(printer: QPrinter, page_count: int) -> list[int]:
    """Return the numbers, from 1, of the pages chosen in the print dialog. Raises ``UserError`` if none exists."""
    ranges = printer.pageRanges()
    numbers = [number for number in range(1, page_count + 1) if ranges.isEmpty() or ranges.contains(number)]
    if not numbers:
        raise UserError(N_("The document ends at page {count}. Choose other pages."), count=page_count)
    return numbers


def _set_up_sides(printer: QPrinter, numbers: Sequence[int], front_pages: Sequence[int]) -> Sequence[int | None]:
    """Adapt the printer's two-sided setting to the document, and return the pages to send, with None for a blank."""
    two_sided = arrange_two_sided(numbers, front_pages)
    backs = two_sided[1::2]
    if not any(backs):
        # Every back would be blank, and turning a sheet of cards or labels over can jam the printer.
        printer.setDuplex(QPrinter.DuplexMode.DuplexNone)
    if printer.duplex() == QPrinter.DuplexMode.DuplexNone:
        return numbers

    if printer.copyCount() > 1:
        # Each copy starts on a front, and no page is printed behind itself.
        printer.setCollateCopies(True)
        if len(two_sided) % 2:
            two_sided.append(None)
    return two_sided


def _fit_to_paper(printer: QPrinter, width: float, height: float) -> QRectF:
    """Return where to draw a page of this size in points, in printer pixels."""
    paper = printer.pageLayout().fullRect(QPageLayout.Unit.Point)
    # Qt rounds paper sizes to whole points, which must not shrink a sheet of labels.
    shrink_factor = min(1, (paper.width() + 1) / width, (paper.height() + 1) / height)
    scale = shrink_factor * printer.resolution() / _POINTS_PER_INCH
    return QRectF(0, 0, width * scale, height * scale)


def _write(content: bytes, target: Path) -> None:
    with write_atomically(target) as partial:
        partial.write_bytes(content)


def _read(path: Path) -> bytes:
    try:
        return path.read_bytes()
    except OSError as error:
        raise UserError(N_("“{name}” was moved or deleted."), name=path.name) from error
