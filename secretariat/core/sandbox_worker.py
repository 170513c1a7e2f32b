"""Serve the requests of ``sandbox`` inside its subprocess, within limits of time and memory."""

from __future__ import annotations

import json
import os
import sys
from contextlib import suppress
from pathlib import Path
from typing import IO

from secretariat.core.errors import SecretariatError

MEMORY = 4_000_000_000
"""Memory limit of the subprocess, in bytes."""

# Constants of the Windows API.
_SEM_FAILCRITICALERRORS = 0x0001
_SEM_NOGPFAULTERRORBOX = 0x0002
_JOB_OBJECT_LIMIT_PROCESS_MEMORY = 0x0100
_JOB_OBJECT_EXTENDED_LIMIT_INFORMATION = 9


def serve() -> int:
    """Run the sandbox's main loop: read requests on stdin and reply on stdout until end of input."""
    import faulthandler
    import gc
    import importlib

    from secretariat.core.i18n import set_language

    gc.disable()
    requests, replies = _open_standard_streams()
    _apply_limits()

    def send(*reply: object) -> None:
        replies.write(json.dumps(reply, default=str).encode() + b"\n")
        replies.flush()

    with open(os.devnull, "w") as devnull:
        sys.stdout = sys.stderr = devnull
        while line := requests.readline():
            request = json.loads(line)
            data = requests.read(request["size"])

            # The watchdog thread does not need the GIL, so it also stops a native library that hangs.
            faulthandler.dump_traceback_later(request["seconds"], exit=True, file=devnull)
            set_language(request["language"])

            module, _colon, name = request["work"].partition(":")
            try:
                for part in getattr(importlib.import_module(module), name)(data, **request["how"]):
                    if isinstance(part, bytes):
                        send("bytes", len(part))
                        replies.write(part)
                    else:
                        send("part", part)
                send("end")
            except SecretariatError as user_error:
                send("refused", user_error.message, user_error.values)
            except BaseException as error:  # a Rust panic does not derive from Exception
                send("failed", _describe_error(error))

            faulthandler.cancel_dump_traceback_later()
            data = part = b""  # free the memory while idle
            gc.collect(0)
    return 0


def _describe_error(error: BaseException) -> str:
    """Return an error's type and source location, without any content of the processed file."""
    trace = error.__traceback__
    while trace is not None and trace.tb_next is not None:
        trace = trace.tb_next
    where = f" ({Path(trace.tb_frame.f_code.co_filename).name}:{trace.tb_lineno})" if trace is not None else ""
    return type(error).__name__ + where


def _open_standard_streams() -> tuple[IO[bytes], IO[bytes]]:
    if sys.platform != "win32":
        return open(0, "rb"), open(1, "wb")
    # A Windows GUI program has no standard streams, but it still inherits their handles.
    import _winapi
    import msvcrt

    input_handle = _winapi.GetStdHandle(_winapi.STD_INPUT_HANDLE)
    output_handle = _winapi.GetStdHandle(_winapi.STD_OUTPUT_HANDLE)
    requests = msvcrt.open_osfhandle(input_handle, os.O_RDONLY)
    replies = msvcrt.open_osfhandle(output_handle, 0)
    return open(requests, "rb"), open(replies, "wb")


def _apply_limits() -> None:
    """Limit memory and disable crash reports; where that fails, only the time limit applies."""
    if sys.platform == "win32":
        _apply_windows_limits()
        return
    import resource

    with suppress(ValueError, OSError):
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        resource.setrlimit(resource.RLIMIT_AS, (MEMORY, MEMORY))


def _apply_windows_limits() -> None:
    import ctypes
    from ctypes import wintypes

    class Basic(ctypes.Structure):
        _fields_ = (
            ("process_time", ctypes.c_int64),
            ("job_time", ctypes.c_int64),
            ("flags", wintypes.DWORD),
            ("least", ctypes.c_size_t),
            ("most", ctypes.c_size_t),
            ("processes", wintypes.DWORD),
            ("affinity", ctypes.c_size_t),
            ("priority", wintypes.DWORD),
            ("scheduling", wintypes.DWORD),
        )

    class Extended(ctypes.Structure):
        _fields_ = (
            ("basic", Basic),
            ("counters", ctypes.c_uint64 * 6),
            ("process_memory", ctypes.c_size_t),
            ("job_memory", ctypes.c_size_t),
            ("peak_process", ctypes.c_size_t),
            ("peak_job", ctypes.c_size_t),
        )

    kernel = ctypes.CDLL("kernel32")  # 64-bit Windows has a single calling convention
    kernel.SetErrorMode(_SEM_FAILCRITICALERRORS | _SEM_NOGPFAULTERRORBOX)  # no dialog for critical errors or crashes

    kernel.CreateJobObjectW.restype = kernel.GetCurrentProcess.restype = wintypes.HANDLE
    job = wintypes.HANDLE(kernel.CreateJobObjectW(None, None))
    limits = Extended(basic=Basic(flags=_JOB_OBJECT_LIMIT_PROCESS_MEMORY), process_memory=MEMORY)
    kernel.SetInformationJobObject(
        job, _JOB_OBJECT_EXTENDED_LIMIT_INFORMATION, ctypes.byref(limits), ctypes.sizeof(limits)
    )
    kernel.AssignProcessToJobObject(job, wintypes.HANDLE(kernel.GetCurrentProcess()))
