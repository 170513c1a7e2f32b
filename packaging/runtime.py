"""Install the Windows Python of ``runtime.lock`` into a folder, from any system that has micromamba.

The folder has the layout of python.org's builds, so it needs no activation and PyInstaller finds every library.
"""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

LOCK = Path(__file__).with_name("runtime.lock")


def read_lock() -> dict[str, str]:
    """Return the SHA-256 of each ``name=version=build``."""
    return dict(line.split() for line in LOCK.read_text("utf-8").splitlines() if not line.startswith("#"))


def check_hashes(environment: Path) -> None:
    """Exit unless each package has its locked hash; micromamba has checked the downloads against these records."""
    records = [json.loads(file.read_bytes()) for file in (environment / "conda-meta").glob("*.json")]
    installed = {"{name}={version}={build}".format_map(record): record["sha256"] for record in records}
    if different := dict(read_lock().items() - installed.items()):
        raise SystemExit(f"These packages differ from {LOCK.name}: {', '.join(sorted(different))}")


def install(target: Path) -> None:
    """Download the packages and copy the interpreter, the standard library and their DLLs to the new ``target``."""
    with tempfile.TemporaryDirectory() as folder:
        source = Path(folder, "python")
        options = ["--yes", "--quiet", "--no-deps", "--platform", "win-64", "--override-channels", "-c", "conda-forge"]
        subprocess.run(["micromamba", "create", *options, "--prefix", str(source), *read_lock()], check=True)
        check_hashes(source)
        for name in ("DLLs", "Lib"):
            shutil.copytree(source / name, target / name, ignore=shutil.ignore_patterns("site-packages"))
        for pattern in ("python*.exe", "python*.dll", "vcruntime*.dll", "zlib.dll"):
            for file in source.glob(pattern):
                shutil.copy(file, target)
        for pattern in ("lib*.dll", "ffi-*.dll", "sqlite3.dll"):
            for file in (source / "Library" / "bin").glob(pattern):
                shutil.copy(file, target / "DLLs")
        shutil.copy(source / "LICENSE_PYTHON.txt", target / "LICENSE.txt")


if __name__ == "__main__":
    install(Path(sys.argv[1]))
