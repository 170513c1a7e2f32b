"""A PostgreSQL server of the tests' own, run by the programs that are installed: Debian's, or any on the PATH."""

from __future__ import annotations

import contextlib
import os
import shutil
import signal
import subprocess
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

import psycopg

from tests.helpers.memory import memory_folder

# A test's server may lose everything at a power cut: it need not wait for the disk.
_SETTINGS = {
    "listen_addresses": "",
    "max_connections": "50",
    "shared_buffers": "16MB",  # each database that is dropped is looked for in all of them
    **dict.fromkeys(("fsync", "synchronous_commit", "full_page_writes", "jit", "autovacuum"), "off"),
}


def programs() -> Path | None:
    """The folder of the newest server that is installed; Debian keeps them outside the PATH."""
    packaged = sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb"), key=lambda found: int(found.parts[-3]))
    on_path = shutil.which("initdb")
    return packaged[-1].parent if packaged else Path(on_path).parent if on_path else None


@contextlib.contextmanager
def running(found: Path) -> Iterator[str]:
    """A server that ends with this process, whatever ends it; its address, with a place for the name.

    Not below pytest's own folder: run as root the server is another user, and whoever starts a second pytest closes
    that folder to all others, under the running server's feet.
    """
    folder = Path(tempfile.mkdtemp(prefix="secretariat-pg-", dir=memory_folder()))
    as_user = ["setpriv", "--pdeathsig", "QUIT"] if shutil.which("setpriv") else []
    if os.geteuid() == 0:  # PostgreSQL refuses to be started by root
        shutil.chown(folder, "postgres")
        as_user += ["--reuid", "postgres", "--regid", "postgres", "--clear-groups"]
    data, log = folder / "data", folder / "log"
    settings = [f"--{name}={value}" for name, value in _SETTINGS.items()]
    try:
        create = [found / "initdb", "--auth=trust", "--username=postgres", "--encoding=UTF8", "--no-sync", "-D", data]
        subprocess.run([*as_user, *create], check=True, stdout=subprocess.DEVNULL, cwd=folder)
        with log.open("wb") as said:
            start = [*as_user, found / "postgres", "-D", data, "-k", folder, *settings]
            server = subprocess.Popen(start, stdout=said, stderr=said, cwd=folder)
        try:
            address = f"postgresql://postgres@/{{name}}?host={folder}"
            _wait_for(address.format(name="postgres"), server, log)
            yield address
        finally:
            server.send_signal(signal.SIGQUIT)  # at once: it would wait for whoever is still connected
            server.wait()
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def _wait_for(address: str, server: subprocess.Popen[bytes], log: Path) -> None:
    """Until the server answers, for a minute at most."""
    for _tried in range(600):
        assert server.poll() is None, log.read_text("utf-8")
        with contextlib.suppress(psycopg.OperationalError), psycopg.connect(address):
            return
        time.sleep(0.1)
    raise TimeoutError(log.read_text("utf-8"))
