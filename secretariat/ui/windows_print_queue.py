"""Read and delete the jobs of a Windows printer, which Qt can neither follow nor abort."""

from __future__ import annotations

import ctypes
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from ctypes import wintypes
from typing import Any, NamedTuple

from PySide6.QtPrintSupport import QPrinter

_ALL_JOBS = 0xFFFF
_JOB_CONTROL_DELETE = 5
# JOB_STATUS_DELETING, PRINTED, DELETED and COMPLETE: a queue may go on listing a job that waits for nothing.
_ENDED_STATUSES = 0x4 | 0x80 | 0x100 | 0x1000
_JOB_STATUS_SPOOLING = 0x8
_DELETED_STATUSES = 0x4 | 0x100
_FILE_PORTS = ("PORTPROMPT:", "FILE:", "NUL:")
_READ_ATTEMPTS = 4


class QueuedPrintJob(NamedTuple):
    """A job in a printer's queue. Some printers never count ``pages_printed``."""

    id: int
    name: str
    pages_printed: int


class _JobInfo(ctypes.Structure):
    """Windows' JOB_INFO_1W."""

    _fields_ = (
        ("JobId", wintypes.DWORD),
        ("pPrinterName", wintypes.LPWSTR),
        ("pMachineName", wintypes.LPWSTR),
        ("pUserName", wintypes.LPWSTR),
        ("pDocument", wintypes.LPWSTR),
        ("pDatatype", wintypes.LPWSTR),
        ("pStatus", wintypes.LPWSTR),
        ("Status", wintypes.DWORD),
        ("Priority", wintypes.DWORD),
        ("Position", wintypes.DWORD),
        ("TotalPages", wintypes.DWORD),
        ("PagesPrinted", wintypes.DWORD),
        ("Submitted", wintypes.WORD * 8),
    )

    @property
    def is_waiting(self) -> bool:
        if self.Status & _JOB_STATUS_SPOOLING:  # even if the printer has caught up with it
            return not self.Status & _DELETED_STATUSES
        return not self.Status & _ENDED_STATUSES


class WindowsPrintQueue:
    """The queue of one printer. A queue that cannot be read looks empty."""

    def __init__(self, spooler: Any, printer_name: str) -> None:
        self._spooler = spooler
        self._printer_name = printer_name

    def list_jobs(self) -> list[QueuedPrintJob]:
        """Return the jobs that have not reached the printer in full, whoever sent them."""
        size = wintypes.DWORD()
        count = wintypes.DWORD()
        with self._open() as handle:
            # A call that fails gives the size that it needs, and the queue may grow before the next one.
            for _attempt in range(_READ_ATTEMPTS):
                buffer = ctypes.create_string_buffer(size.value)
                if self._spooler.EnumJobsW(
                    handle, 0, _ALL_JOBS, 1, buffer, len(buffer), ctypes.byref(size), ctypes.byref(count)
                ):
                    jobs = (_JobInfo * count.value).from_buffer(buffer)
                    return [
                        QueuedPrintJob(job.JobId, job.pDocument, job.PagesPrinted) for job in jobs if job.is_waiting
                    ]
        return []

    def delete_job(self, job_id: int) -> bool:
        """Remove a job from the queue, and return whether Windows agreed."""
        with self._open() as handle:
            return bool(self._spooler.SetJobW(handle, job_id, 0, None, _JOB_CONTROL_DELETE))

    def writes_files(self) -> bool:
        """Return whether each job becomes a file, as with « Microsoft Print to PDF »."""
        size = wintypes.DWORD()
        with self._open() as handle:
            self._spooler.GetPrinterW(handle, 5, None, 0, ctypes.byref(size))
            buffer = ctypes.create_string_buffer(size.value)
            if not self._spooler.GetPrinterW(handle, 5, buffer, len(buffer), ctypes.byref(size)):
                return False
        # PRINTER_INFO_5W starts with these two names.
        _printer_name, port = (wintypes.LPWSTR * 2).from_buffer(buffer)
        return (port or "").upper() in _FILE_PORTS

    @contextmanager
    def _open(self) -> Iterator[wintypes.HANDLE]:
        """Open the printer. If that fails the handle is null, and every call with it fails."""
        handle = wintypes.HANDLE()
        self._spooler.OpenPrinterW(self._printer_name, ctypes.byref(handle), None)
        try:
            yield handle
        finally:
            self._spooler.ClosePrinter(handle)


def find_windows_queue(printer: QPrinter) -> WindowsPrintQueue | None:
    """Return the queue that receives the printer's jobs, or None if they do not go through Windows."""
    if sys.platform == "win32" and printer.outputFormat() == QPrinter.OutputFormat.NativeFormat:
        return WindowsPrintQueue(ctypes.WinDLL("winspool.drv"), printer.printerName())
    return None
