"""Preview, save and print PDF documents."""

from __future__ import annotations

import sys
from collections.abc import Callable, Collection, Sequence
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

from PySide6.QtCore import QObject, QRectF, QSize, QSizeF, QTimer
from PySide6.QtGui import QPageLayout, QPageRanges, QPageSize
from PySide6.QtPrintSupport import QPrintDialog, QPrinter, QPrinterInfo
from PySide6.QtWidgets import QApplication, QWidget
from shiboken6 import isValid

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import InfrastructureError, OperationCancelledError, UserError
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.progress import Progress
from secretariat.core.tempfiles import make_temp_folder
from secretariat.core.untrusted_files import write_untrusted_file
from secretariat.pdf.front_pages import arrange_two_sided, asks_for_two_sides, prefers_one_sided, read_front_pages
from secretariat.pdf.page_rasterizer import RenderedPdfPage, render_pdf_page
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.cups_jobs import move_page_ranges_to_printer, skips_alternate_pages, was_job_refused
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.print_run import PrintRun, SideRefusedError
from secretariat.ui.widgets.job_progress_bar import JobProgressBar
from secretariat.ui.widgets.pdf_preview import PdfPreview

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


class PrintingStoppedError(OperationCancelledError):
    """Raised when the user stops a printing, at ``page``. ``page_count`` pages were printed or will still be."""

    def __init__(self, page: int, page_count: int) -> None:
        super().__init__()
        self.page = page
        self.page_count = page_count


class PrintingFailedError(InfrastructureError):
    """Raised when the system refuses a page. ``remaining_pages`` starts with the front of a sheet."""

    def __init__(self, printed_pages: Sequence[int], remaining_pages: Sequence[int]) -> None:
        super().__init__(N_("Printing stopped at page {page}."), page=remaining_pages[0])
        self.printed_pages = printed_pages
        self.remaining_pages = remaining_pages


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
        send_to_printer(
            self._context,
            self,
            self._content,
            self.preview.page_count,
            title=self.windowTitle(),
            on_done=lambda _result: self.accept(),
            progress_bar=self.progress,
        )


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
    progress_bar: JobProgressBar | None = None,
) -> None:
    """Ask for a printer and print the chosen pages in the background. After a failure, offer to print the rest.

    Args:
        title: Name of the job in the printer's queue.
        on_done: Called once all the chosen pages are sent, if ``parent`` still exists.
        progress_bar: The parent's own bar, if it has one.
    """
    printer = choose_printer(context, parent, page_count, _propose_duplex(content, page_count))
    if printer is None:
        return
    printer.setDocName(title)
    # The printing goes on if its dialog is closed, and its end must still be told.
    window = find_parent_window(parent)
    printed_pages: set[int] = set()

    def work(progress: Progress) -> PrintResult | PrintingStoppedError | PrintingFailedError:
        try:
            return print_pdf(content, printer, progress, printed_pages)
        except (PrintingStoppedError, PrintingFailedError) as error:
            return error.with_traceback(None)

    def start() -> None:
        on_end = partial(report, wants_two_sided=printer.duplex() != QPrinter.DuplexMode.DuplexNone)
        job = act(context, work, lane="files", title=_("Printing"), on_done=on_end, owner=window)
        job.closing_warning = _("Printing is not finished. If you close now, the remaining pages will not be printed.")
        if progress_bar is not None and isValid(progress_bar):
            progress_bar.follow(job)

    def report(outcome: PrintResult | PrintingStoppedError | PrintingFailedError, *, wants_two_sided: bool) -> None:
        if isinstance(outcome, PrintingFailedError):
            printed_pages.update(outcome.printed_pages)
            # Deferred until the job has ended, so that its progress does not stay behind the question.
            QTimer.singleShot(0, window, partial(resume, outcome))
        elif isinstance(outcome, PrintingStoppedError):
            context.notify(_format_stop(outcome), kind="warning" if outcome.page_count else "done")
        else:
            is_made_one_sided = wants_two_sided and printer.duplex() == QPrinter.DuplexMode.DuplexNone
            context.notify(_format_sent_pages(outcome.page_count, is_made_one_sided=is_made_one_sided))
            if isValid(parent):
                on_done(outcome)

    def resume(failure: PrintingFailedError) -> None:
        front = QApplication.activeModalWidget() or window
        advice = _("Check the printer and the last page that came out. You can then resume from this page or another.")
        if not context.ask(front, str(failure), advice, verb=_("Resume printing…"), is_final=False):
            return
        printer.setPageRanges(QPageRanges.fromString(",".join(map(str, failure.remaining_pages))))
        printer.setPrintRange(QPrinter.PrintRange.PageRange)
        if _run_print_dialog(context, front, printer, max(page_count, *failure.remaining_pages)):
            start()

    start()


def _format_sent_pages(count: int, *, is_made_one_sided: bool) -> str:
    if is_made_one_sided and count > 1:
        return _(
            "{count} pages sent to the printer. They print on one side, so that each has its own sheet.", count=count
        )
    return ngettext("{count} page sent to the printer", "{count} pages sent to the printer", count)


def _format_stop(stop: PrintingStoppedError) -> str:
    if not stop.page_count:
        return _("Printing was cancelled.")
    return ngettext(
        "Printing stopped at page {page}. The printer has already received {count} page, and will print it.",
        "Printing stopped at page {page}. The printer has already received {count} pages, and will print them.",
        stop.page_count,
        page=stop.page,
    )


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
    return printer if _run_print_dialog(context, parent, printer, page_count) else None


def _run_print_dialog(context: UiContext, parent: QWidget, printer: QPrinter, page_count: int) -> bool:
    """Let the user change the printer's settings, remember the printer, and return whether she confirmed."""
    dialog = QPrintDialog(printer, parent)
    dialog.setMinMax(1, max(1, page_count))
    # its file dialog would read nearby files and drop the database locks
    if sys.platform.startswith("linux"):
        dialog.setOption(QPrintDialog.PrintDialogOption.PrintToFile, False)
    if dialog.exec() != QPrintDialog.DialogCode.Accepted:
        return False
    move_page_ranges_to_printer(printer)

    if context.settings is not None and printer.printerName():
        context.settings.last_printer = printer.printerName()
        context.settings.save()
    return True


def print_pdf(
    content: bytes, printer: QPrinter, progress: Progress, printed_pages: Collection[int] = ()
) -> PrintResult:
    """Print the pages chosen in the print dialog. Runs away from the GUI thread.

    Each page gets its own paper size and orientation. It is shrunk only if the printer cannot provide that size.
    A page that the PDF lists as a front is never printed on a back, whatever was chosen.
    ``printed_pages`` came out before a failure, and count towards a complete document.

    Raises ``UserError`` for a damaged page, ``InfrastructureError`` if the printer refuses the job, and
    ``PrintingFailedError`` or ``PrintingStoppedError`` if it ends half-way.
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
    front_pages = read_front_pages(content, page_count)
    sides = _set_up_sides(printer, numbers, front_pages)

    printer.setFullPage(True)
    run = PrintRun(printer, progress, len(sides))
    try:
        for index, number in enumerate(sides):
            progress.update(index, len(sides))
            if number is None:
                run.start_side(starts_document=False)
                continue
            page = render_print_page(number)
            set_paper(*page.points)
            run.start_side(starts_document=number in front_pages)
            run.draw(page, _fit_to_paper(printer, *page.points))
        run.finish()
    except OperationCancelledError:
        side_count = run.abandon()
        _whole_sheets, remaining_pages = _split_at_sheet(printer, sides, side_count)
        raise PrintingStoppedError(remaining_pages[0], sum(map(bool, sides[:side_count]))) from None
    except SideRefusedError as error:
        if not run.has_started:
            raise InfrastructureError(_NO_ANSWER) from error
        raise PrintingFailedError(*_split_at_sheet(printer, sides, run.abandon())) from error
    except Exception:
        run.abandon()
        raise

    if printer.printerState() == QPrinter.PrinterState.Error or was_job_refused(printer):
        raise InfrastructureError(_NO_ANSWER)
    is_complete = len({*numbers, *printed_pages}) == page_count and not skips_alternate_pages(printer)
    return PrintResult(len(numbers), is_complete)


def _split_at_sheet(printer: QPrinter, sides: Sequence[int | None], side_count: int) -> tuple[list[int], list[int]]:
    """Return the pages of the sheets that the first sides fill, then the other pages."""
    if printer.duplex() != QPrinter.DuplexMode.DuplexNone:
        side_count -= side_count % 2
    return list(filter(None, sides[:side_count])), list(filter(None, sides[side_count:]))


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
    with write_atomically(target) as partial_file:
        partial_file.write_bytes(content)


def _read(path: Path) -> bytes:
    try:
        return path.read_bytes()
    except OSError as error:
        raise UserError(N_("“{name}” was moved or deleted."), name=path.name) from error
