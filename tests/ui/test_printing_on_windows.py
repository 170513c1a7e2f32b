"""Test heavy, stopped and failed printings, on a model of Windows' spooler behind Qt's print engine."""

# ruff: noqa: N802

from __future__ import annotations

import ctypes
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from io import BytesIO
from typing import Any

import pytest
from PySide6.QtCore import QRectF, qCritical
from PySide6.QtGui import QImage, QPageSize, QPaintEngine, QPainter
from PySide6.QtPrintSupport import QPrinter
from reportlab.pdfgen.canvas import Canvas

from secretariat.core.progress import Progress
from secretariat.pdf.page_rasterizer import render_pdf_page
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui import pdf_output, print_run
from secretariat.ui.context import Notice
from secretariat.ui.pdf_output import PrintResult, print_pdf, send_to_printer
from secretariat.ui.widgets.pdf_preview import rendered_page_to_image
from secretariat.ui.windows_print_queue import WindowsPrintQueue, _JobInfo
from tests.helpers.pdf.batches import build_cards
from tests.helpers.ui.windows import settle

_TITLE = "Convocations"
_PRINTED_STATUS = 0x80
Side = list[tuple[QRectF, QImage]]


@dataclass
class SpooledJob:
    id: int
    name: str = _TITLE
    sides: list[Side] = field(default_factory=list)
    pages_printed: int = 0
    status: int = 0
    is_deleted: bool = False


class Spooler:
    """The functions of winspool.drv, over a list of jobs. Nothing prints until a test says so."""

    def __init__(self) -> None:
        self.jobs: list[SpooledJob] = []
        self.port = "USB001"
        self.is_readable = True
        self.allows_deleting = True

    def OpenPrinterW(self, *_arguments: object) -> bool:
        return True

    ClosePrinter = OpenPrinterW

    def EnumJobsW(self, *arguments: Any) -> bool:
        buffer, size, needed, count = arguments[4:]
        jobs = [job for job in self.jobs if not job.is_deleted]
        self._records = (_JobInfo * len(jobs))(
            *(_JobInfo(job.id, pDocument=job.name, Status=job.status, PagesPrinted=job.pages_printed) for job in jobs)
        )
        count._obj.value = len(jobs)
        return self.is_readable and self._copy_records(buffer, size, needed)

    def GetPrinterW(self, _handle: object, _level: int, *output: Any) -> bool:
        self._records = (ctypes.c_wchar_p * 2)("Bureau", self.port)
        return self._copy_records(*output)

    def SetJobW(self, _handle: object, job_id: int, *arguments: object) -> bool:
        assert arguments == (0, None, 5)
        self.jobs[job_id].is_deleted = self.allows_deleting
        return self.allows_deleting

    def _copy_records(self, buffer: Any, size: int, needed: Any) -> bool:
        needed._obj.value = ctypes.sizeof(self._records)
        if size < needed._obj.value:
            return False
        ctypes.memmove(buffer, self._records, needed._obj.value)
        return True


class SpoolingEngine(QPaintEngine):
    def __init__(self, spooler: Spooler) -> None:
        super().__init__(QPaintEngine.PaintEngineFeature.AllFeatures)
        self._spooler = spooler
        self.fails_at_end = False

    def begin(self, _device: object) -> bool:
        self.job = SpooledJob(len(self._spooler.jobs), sides=[[]])
        self._spooler.jobs.append(self.job)
        return True

    def end(self) -> bool:
        if self.fails_at_end:
            qCritical("QWin32PrintEngine::end: EndDoc failed")
        return True

    def updateState(self, _state: object) -> None:
        pass

    def drawImage(self, target: QRectF, image: QImage, *_options: object) -> None:
        self.job.sides[-1].append((QRectF(target), image.copy()))


class WindowsPrinter(QPrinter):
    """A printer that, like Qt's on Windows, cannot abort and never enters the error state."""

    def __init__(self) -> None:
        super().__init__()
        self.spooler = Spooler()
        self.engine = SpoolingEngine(self.spooler)
        self.accepts_page: Callable[[], bool] = lambda: True
        self.sides = QPrinter.DuplexMode.DuplexNone
        self.setOutputFormat(QPrinter.OutputFormat.PdfFormat)
        self.setPageSize(QPageSize(QPageSize.PageSizeId.A4))
        self.setResolution(300)
        self.setDocName(_TITLE)

    def paintEngine(self) -> QPaintEngine:
        return self.engine

    def duplex(self) -> QPrinter.DuplexMode:
        return self.sides

    def newPage(self) -> bool:
        is_accepted = self.accepts_page()
        if is_accepted:
            self.engine.job.sides.append([])
        return is_accepted

    def list_pages(self) -> list[list[int | None]]:
        """Return the pages of ``build_letters`` in each job that was not deleted; None for a blank side."""
        jobs = [job for job in self.spooler.jobs if not job.is_deleted]
        return [[round(side[0][0].left() / 300) if side else None for side in job.sides] for job in jobs]


class ImpatientProgress(Progress):
    """A progress that calls ``on_wait`` instead of sleeping."""

    def __init__(self, on_wait: Callable[[], object]) -> None:
        super().__init__()
        self._on_wait = on_wait

    def sleep(self, _seconds: float) -> bool:
        self._on_wait()
        return self.is_cancelled


@pytest.fixture
def printer(qapp: object, monkeypatch: pytest.MonkeyPatch) -> WindowsPrinter:
    device = WindowsPrinter()
    monkeypatch.setattr(print_run, "find_windows_queue", lambda _printer: WindowsPrintQueue(device.spooler, "Bureau"))
    monkeypatch.setattr(pdf_output, "choose_printer", lambda *_arguments: device)
    monkeypatch.setattr(pdf_output, "_run_print_dialog", lambda *_arguments: True)
    return device


@pytest.fixture
def small_jobs(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make one page fill a job, and two pages overfill it."""
    monkeypatch.setattr(print_run, "_JOB_BYTES", 7_000)


def build_letters(front_pages: Sequence[int] = (1, 2, 3, 4, 5, 6)) -> bytes:
    """Build six small pages. Each has a square, as many inches from the left as its number."""
    canvas = Canvas(buffer := BytesIO(), pagesize=(500, 72))
    for number in range(1, 7):
        canvas.rect(72 * number, 30, 10, 10, stroke=0, fill=1)
        canvas.showPage()
    canvas.save()
    return buffer.getvalue() + f"%/SecretariatFrontPages[{' '.join(map(str, front_pages))}]".encode()


def send_letters(window: MainWindow, content: bytes) -> tuple[list[PrintResult], list[Notice]]:
    results: list[PrintResult] = []
    notices: list[Notice] = []
    window.context.notices.posted.connect(notices.append)
    send_to_printer(window.context, window, content, 6, title=_TITLE, on_done=results.append)
    settle(window)
    return results, notices


def record_questions(window: MainWindow, *, answer: bool) -> list[str]:
    titles: list[str] = []

    def ask(_parent: object, title: str, *_text: str, **_options: object) -> bool:
        titles.append(title.replace("\xa0", " ").replace("\u202f", " "))
        return answer

    window.context.ask = ask
    return titles


@pytest.mark.parametrize("resolution", [300, 600])
def test_only_the_inked_areas_are_sent_and_each_pixel_keeps_its_place(printer: WindowsPrinter, resolution: int) -> None:
    content = build_cards()
    printer.setResolution(resolution)
    printer.setFromTo(1, 1)
    print_pdf(content, printer, Progress())

    page = rendered_page_to_image(render_pdf_page(content, 0, 300 / 72, Progress()))
    paper = QImage(page.size(), page.format())
    paper.fill("white")
    (side,) = printer.spooler.jobs[0].sides
    with QPainter(paper) as painter:
        painter.scale(300 / resolution, 300 / resolution)
        for target, image in side:
            painter.drawImage(target, image)
    is_identical = paper == page
    assert is_identical
    assert sum(image.sizeInBytes() for _target, image in side) < 8_000_000


@pytest.mark.usefixtures("small_jobs")
def test_a_heavy_batch_is_cut_between_letters_and_waits_for_the_printer(printer: WindowsPrinter) -> None:
    waiting_sides: list[list[int]] = []

    def print_first_job() -> None:
        jobs = [job for job in printer.spooler.jobs if not job.status]
        waiting_sides.append([sum(map(bool, job.sides)) for job in jobs])
        jobs[0].status = _PRINTED_STATUS

    printer.sides = QPrinter.DuplexMode.DuplexLongSide
    result = print_pdf(build_letters([1, 3, 4, 6]), printer, ImpatientProgress(print_first_job))

    assert printer.list_pages() == [[1, 2], [3, None], [4, 5], [6]]
    assert waiting_sides == [[2, 1, 0], [1, 2, 0]]
    assert result == PrintResult(6, is_complete=True)


@pytest.mark.usefixtures("small_jobs")
@pytest.mark.parametrize(
    ("port", "copies", "jobs"),
    [("USB001", 1, [[1, 2], [3, 4]]), ("USB001", 2, [[1, 2, 3, 4]]), ("PORTPROMPT:", 1, [[1, 2, 3, 4]])],
)
def test_one_heavy_document_is_cut_between_sheets_unless_it_has_copies_or_goes_to_a_file(
    printer: WindowsPrinter, port: str, copies: int, jobs: list[list[int]]
) -> None:
    printer.spooler.port = port
    printer.sides = QPrinter.DuplexMode.DuplexLongSide
    printer.setCopyCount(copies)
    printer.setFromTo(1, 4)
    print_pdf(build_letters([1]), printer, ImpatientProgress(pytest.fail))
    assert printer.list_pages() == jobs


@pytest.mark.usefixtures("small_jobs")
def test_stopping_deletes_the_jobs_of_this_printing_and_no_other(
    window: MainWindow, printer: WindowsPrinter, monkeypatch: pytest.MonkeyPatch
) -> None:
    def stop(progress: Progress, _seconds: float) -> None:
        printer.spooler.jobs[1].pages_printed = 1
        progress.cancel()

    printer.spooler.jobs.append(SpooledJob(0))
    monkeypatch.setattr(Progress, "sleep", stop)
    results, notices = send_letters(window, build_letters([1, 3, 5]))

    assert [job.is_deleted for job in printer.spooler.jobs] == [False, True, True, True]
    assert notices[-1].text.startswith("L’impression s’est arrêtée à la page 2. L’imprimante a déjà reçu 1 page")
    assert not results


@pytest.mark.parametrize("ability", ["is_readable", "allows_deleting"])
def test_a_job_that_cannot_be_deleted_says_how_many_pages_will_come_out(
    window: MainWindow, printer: WindowsPrinter, ability: str
) -> None:
    def stop_at_third_page() -> bool:
        if len(printer.engine.job.sides) == 2:
            window.context.runner.cancel_all()
        return True

    setattr(printer.spooler, ability, False)
    printer.accepts_page = stop_at_third_page
    results, notices = send_letters(window, build_letters())

    assert printer.list_pages() == [[1, 2, 3]]
    assert notices[-1].text.startswith("L’impression s’est arrêtée à la page 4. L’imprimante a déjà reçu 3 pages")
    assert not results


@pytest.mark.parametrize(
    ("sides", "rest"),
    [(QPrinter.DuplexMode.DuplexNone, [4, 5, 6]), (QPrinter.DuplexMode.DuplexLongSide, [3, 4, 5, 6])],
)
def test_a_failed_printing_resumes_at_the_first_sheet_that_did_not_come_out(
    window: MainWindow, printer: WindowsPrinter, sides: QPrinter.DuplexMode, rest: list[int]
) -> None:
    def refuse_last_page() -> bool:
        job = printer.spooler.jobs[0]
        job.pages_printed = min(len(job.sides) - 1, 3)
        return job is not printer.engine.job or len(job.sides) < 5

    printer.sides = sides
    printer.accepts_page = refuse_last_page
    questions = record_questions(window, answer=True)
    results, _notices = send_letters(window, build_letters([1, 3, 5]))

    assert questions == [f"L’impression s’est arrêtée à la page {rest[0]}."]
    assert printer.list_pages() == [rest]
    assert results == [PrintResult(len(rest), is_complete=True)]


@pytest.mark.usefixtures("small_jobs")
def test_jobs_emptied_from_the_queue_do_not_count_as_printed(window: MainWindow, printer: WindowsPrinter) -> None:
    def empty_queue_during_second_job() -> bool:
        if len(printer.spooler.jobs) < 2:
            return True
        for job in printer.spooler.jobs:
            job.is_deleted = True
        return False

    printer.accepts_page = empty_queue_during_second_job
    questions = record_questions(window, answer=False)
    results, _notices = send_letters(window, build_letters([1, 3, 5]))
    assert (questions, results) == (["L’impression s’est arrêtée à la page 1."], [])


def test_a_job_refused_at_its_very_end_is_not_announced_as_sent(window: MainWindow, printer: WindowsPrinter) -> None:
    printer.engine.fails_at_end = True
    questions = record_questions(window, answer=False)
    assert send_letters(window, build_letters()) == ([], [])
    assert questions == ["L’impression s’est arrêtée à la page 1."]


def test_closing_the_window_asks_before_it_stops_a_printing(window: MainWindow, printer: WindowsPrinter) -> None:
    questions = record_questions(window, answer=False)
    send_to_printer(window.context, window, build_letters(), 6, title=_TITLE, on_done=lambda _result: None)
    assert not window.close()
    settle(window)

    assert questions == ["Fermer Secrétariat ?"]
    assert printer.list_pages() == [[1, 2, 3, 4, 5, 6]]
