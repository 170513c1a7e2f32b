"""Run a temporary PostgreSQL server from the installed binaries."""

from __future__ import annotations

import contextlib
import os
import shutil
import signal
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import psycopg

from tests.helpers.ram_disk import find_ram_disk

# Durability is turned off for speed.
_SETTINGS = {
    "listen_addresses": "",
    "max_connections": "50",
    "shared_buffers": "16MB",  # DROP DATABASE scans all buffers
    **dict.fromkeys(("fsync", "synchronous_commit", "full_page_writes", "jit", "autovacuum"), "off"),
}


def find_bin_folder() -> Path | None:
    """Return the newest server's binary folder, or None. Debian keeps it outside the PATH."""
    packaged = sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb"), key=lambda path: int(path.parts[-3]))
    if packaged:
        return packaged[-1].parent
    on_path = shutil.which("initdb")
    return Path(on_path).parent if on_path else None


@contextlib.contextmanager
def run_server(bin_folder: Path, prepare: Callable[[Path], dict[str, str]] | None = None) -> Iterator[str]:
    """Run a server that dies with this process; yield its URL with a ``{name}`` placeholder.

    ``prepare`` receives the data folder before the start, and returns further settings.

    The data is kept outside pytest's folder: under root the server runs as another user, and a second pytest run would
    make that folder inaccessible to it.
    """
    folder = Path(tempfile.mkdtemp(prefix="secretariat-pg-", dir=find_ram_disk()))
    as_user = ["setpriv", "--pdeathsig", "QUIT"] if shutil.which("setpriv") else []
    if os.geteuid() == 0:  # PostgreSQL refuses to be started by root
        shutil.chown(folder, "postgres")
        as_user += ["--reuid", "postgres", "--regid", "postgres", "--clear-groups"]

    data = folder / "data"
    log = folder / "log"
    try:
        create = [
            bin_folder / "initdb",
            "--auth=trust",
            "--username=postgres",
            "--encoding=UTF8",
            "--no-sync",
            "-D",
            data,
        ]
        subprocess.run([*as_user, *create], check=True, stdout=subprocess.DEVNULL, cwd=folder)

        chosen = _SETTINGS | (prepare(data) if prepare else {})
        settings = [f"--{name}={value}" for name, value in chosen.items()]
        with log.open("wb") as log_file:
            start = [*as_user, bin_folder / "postgres", "-D", data, "-k", folder, *settings]
            environment = {**os.environ, "LOCPATH": str(data / "locales")} if prepare else None
            server = subprocess.Popen(start, stdout=log_file, stderr=log_file, cwd=folder, env=environment)

        try:
            address = f"postgresql://postgres@/{{name}}?host={folder}"
            if prepare:
                address += f"&port={chosen['port']}"
            _wait_for(address.format(name="postgres"), server, log)
            yield address
        finally:
            server.send_signal(signal.SIGQUIT)  # immediate shutdown, without waiting for clients
            server.wait()
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def _wait_for(address: str, server: subprocess.Popen[bytes], log: Path) -> None:
    """Wait up to a minute for the server to accept connections."""
    for _tried in range(600):
        assert server.poll() is None, log.read_text("utf-8")
        with contextlib.suppress(psycopg.OperationalError), psycopg.connect(address):
            return
        time.sleep(0.1)
    raise TimeoutError(log.read_text("utf-8"))


def execute_on(url: str, statement: str) -> None:
    """Run and commit one SQL statement, as another program would."""
    with psycopg.connect(url, autocommit=True) as connection:
        connection.execute(statement)
