"""Run a private CUPS server on loopback, with a network printer that is two-sided by default."""

from __future__ import annotations

import ctypes
import re
import shutil
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest

PRINTER_NAME = "SecretariatTest"
_TIMEOUT_SECONDS = 60
# Like many office lasers, this model takes a PDF behind a PJL header, and leaves copies to the server.
_PPD = """*PPD-Adobe: "4.3"
*FormatVersion: "4.3"
*LanguageVersion: English
*LanguageEncoding: ISOLatin1
*Manufacturer: "Test"
*ModelName: "Test"
*NickName: "Test"
*ColorDevice: True
*cupsManualCopies: True
*cupsFilter: "application/vnd.cups-pdf 0 -"
*JCLBegin: "<1B>%-12345X@PJL JOB<0A>"
*JCLToPDFInterpreter: "@PJL ENTER LANGUAGE = PDF<0A>"
*JCLEnd: "<1B>%-12345X@PJL EOJ<0A>"
*OpenUI *PageSize: PickOne
*DefaultPageSize: A4
*PageSize A4: ""
*CloseUI: *PageSize
*DefaultImageableArea: A4
*ImageableArea A4: "18 18 577 824"
*DefaultPaperDimension: A4
*PaperDimension A4: "595 842"
*JCLOpenUI *Duplex: PickOne
*OrderDependency: 10 JCLSetup *Duplex
*DefaultDuplex: DuplexNoTumble
*Duplex None: "@PJL SET DUPLEX=OFF<0A>"
*Duplex DuplexNoTumble: "@PJL SET DUPLEX=ON<0A>"
*Duplex DuplexTumble: "@PJL SET DUPLEX=ON<0A>@PJL SET BINDING=SHORTEDGE<0A>"
*JCLCloseUI: *Duplex
"""
_SERVER_SETTINGS = """Listen {address}
Browsing No
<Policy default>
<Limit All>
Order deny,allow
</Limit>
</Policy>
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class ReceivedJob:
    name: str
    is_two_sided: bool
    pdf: bytes


class NetworkPrinter:
    """Receive what CUPS sends to the printer, after its filters."""

    def __init__(self, listener: socket.socket) -> None:
        self._listener = listener

    def receive(self) -> ReceivedJob:
        """Wait for the next job. Raises ``TimeoutError`` if none comes."""
        connection, _address = self._listener.accept()
        with connection, connection.makefile("rb") as stream:
            data = stream.read()

        start = data.index(b"%PDF")
        header = data[:start].decode()
        (name,) = re.findall(r'JOB NAME = "(.*?)"', header)
        (duplex,) = re.findall(r"SET DUPLEX=(\w+)", header)
        return ReceivedJob(name=name, is_two_sided=duplex == "ON", pdf=data[start : data.rindex(b"%%EOF") + 6])


def find_cups_program(name: str) -> str:
    """Return the path of a program of CUPS, or skip the test."""
    return shutil.which(name, path="/usr/sbin:/usr/bin") or pytest.skip("CUPS is missing: it is Debian's package cups")


def run_cups_command(name: str, *arguments: str) -> None:
    subprocess.run([find_cups_program(name), *arguments], check=True, timeout=_TIMEOUT_SECONDS)


@contextmanager
def run_cups_server() -> Iterator[NetworkPrinter]:
    """Start the server, and make this process print through it instead of the system's."""
    program = find_cups_program("cupsd")
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]
    address = f"127.0.0.1:{port}"

    # Not pytest's private folder: when started by root, CUPS runs its filters as another user.
    with tempfile.TemporaryDirectory() as name, socket.create_server(("127.0.0.1", 0)) as listener:
        folder = Path(name)
        folder.chmod(0o755)
        _write_settings(folder, address)
        listener.settimeout(_TIMEOUT_SECONDS)
        device = f"socket://127.0.0.1:{listener.getsockname()[1]}/?snmp=false"

        server = subprocess.Popen([program, "-f", "-c", folder / "cupsd.conf", "-s", folder / "cups-files.conf"])
        try:
            _wait_for_port(port)
            with _use_server(address):
                run_cups_command("lpadmin", "-p", PRINTER_NAME, "-E", "-v", device, "-P", str(folder / "model.ppd"))
                yield NetworkPrinter(listener)
        finally:
            server.terminate()
            server.wait()


def _write_settings(folder: Path, address: str) -> None:
    lines = [f"ServerRoot {folder}"]
    for setting in ("RequestRoot", "CacheDir", "StateDir", "TempDir"):
        (folder / setting).mkdir()
        lines.append(f"{setting} {folder / setting}")
    (folder / "TempDir").chmod(0o1777)
    for setting in ("AccessLog", "ErrorLog", "PageLog", "Printcap"):
        lines.append(f"{setting} {folder / setting}")

    (folder / "cups-files.conf").write_text("\n".join(lines) + "\n", "utf-8")
    (folder / "cupsd.conf").write_text(_SERVER_SETTINGS.format(address=address), "utf-8")
    (folder / "model.ppd").write_text(_PPD, "utf-8")


def _wait_for_port(port: int) -> None:
    deadline = time.monotonic() + _TIMEOUT_SECONDS
    while True:
        with socket.socket() as probe:
            if probe.connect_ex(("127.0.0.1", port)) == 0:
                return
        assert time.monotonic() < deadline, "cupsd did not start"
        time.sleep(0.05)


@contextmanager
def _use_server(address: str) -> Iterator[None]:
    # Each thread reads the variable once, and an earlier test may have made this one do so.
    library = ctypes.CDLL("libcups.so.2")
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("CUPS_SERVER", address)
        library.cupsSetServer(address.encode())
        try:
            yield
        finally:
            library.cupsSetServer(None)
