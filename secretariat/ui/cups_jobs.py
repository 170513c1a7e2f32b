"""Make up for what Qt lacks when it prints through CUPS, on Linux. Elsewhere these functions do nothing."""

from __future__ import annotations

import ctypes
import sys

from PySide6.QtGui import QPageRanges
from PySide6.QtPrintSupport import QPrintEngine, QPrinter

# Qt's PPK_CupsOptions: a flat list of names and values.
_OPTIONS_KEY = 0xFE00
_FIRST_IPP_ERROR = 0x0400


def move_page_ranges_to_printer(printer: QPrinter) -> None:
    """Turn a list of pages such as "2,5-6" into the printer's own ranges.

    Qt leaves such a list to the server, which would count the blank backs as pages.
    """
    options = _read_options(printer)
    if "page-ranges" in options:
        printer.setPageRanges(QPageRanges.fromString(options.pop("page-ranges")))
        _write_options(printer, options)


def skips_alternate_pages(printer: QPrinter) -> bool:
    """Return whether the server is asked to print only the odd or only the even pages."""
    return _read_options(printer).get("page-set") in ("odd", "even")


def discard_job(printer: QPrinter) -> bool:
    """Make the server refuse the job being drawn, which Qt sends even after ``QPrinter.abort``. False without CUPS."""
    if not _uses_cups(printer):
        return False
    _write_options(printer, {"copies": "0"})
    return True


def was_job_refused(printer: QPrinter) -> bool:
    """Return whether the job that this thread has just sent was refused. Qt ignores the server's answer."""
    if not _uses_cups(printer):
        return False
    # Qt has already loaded this library.
    status: int = ctypes.CDLL("libcups.so.2").cupsLastError()
    return status >= _FIRST_IPP_ERROR


def _uses_cups(printer: QPrinter) -> bool:
    return sys.platform.startswith("linux") and printer.outputFormat() == QPrinter.OutputFormat.NativeFormat


def _read_options(printer: QPrinter) -> dict[str, str]:
    if not _uses_cups(printer):
        return {}
    words = printer.printEngine().property(QPrintEngine.PrintEnginePropertyKey(_OPTIONS_KEY)) or []
    return dict(zip(words[::2], words[1::2], strict=True))


def _write_options(printer: QPrinter, options: dict[str, str]) -> None:
    words = [word for option in options.items() for word in option]
    printer.printEngine().setProperty(QPrintEngine.PrintEnginePropertyKey(_OPTIONS_KEY), words)
