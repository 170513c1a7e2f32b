"""Try the program with every library at the newest version that it allows, and name the one that breaks it.

``pip install .`` gives its users those, not the set in ``constraints.txt``. Run by the Python of ``.run/venv``, which
holds that set: what is newer is laid over it, all at once, and in parts only when something fails.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterable, Sequence
from importlib.metadata import PackageNotFoundError, version
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
# Short, and each library has something to say in them.
TESTS = (
    "tests/base",
    "tests/interchange",
    "tests/documents",
    "tests/rules/test_identifiers.py",
    "tests/services/test_undo.py",
    "tests/services/test_files.py",
    "tests/whole/test_selftest.py",
    "tests/ui/test_start.py",
)


def main() -> int:
    """0 when everything passes with the newest libraries, else 1, and their names."""
    with tempfile.TemporaryDirectory() as folder:
        newer = newer_libraries(Path(folder))
        print("newer than what was tried:", ", ".join(newer) or "nothing", flush=True)
        broken = culprits(newer, lambda some: passes(some, Path(folder)))
    for each in broken:
        name = each.partition("==")[0]
        print(f"BROKEN BY {each} (tried: {version_here(name)}): mend it, or bound {name} in pyproject.toml.")
    return int(bool(broken))


def newer_libraries(folder: Path) -> list[str]:
    """What ``pip install .`` would bring today and is not here, as ``name==version``."""
    report = folder / "report.json"
    pip("install", "--dry-run", "--ignore-installed", "--report", str(report), ".[postgresql]")
    found = [each["metadata"] for each in json.loads(report.read_text("utf-8"))["install"]]
    return in_pairs(
        [
            f"{each['name']}=={each['version']}"
            for each in found
            if each["name"] != "secretariat" and each["version"] != version_here(each["name"])
        ]
    )


def in_pairs(libraries: Iterable[str]) -> list[str]:
    """A library and its compiled half only work in the same version: « psycopg-binary==3.3 psycopg==3.3 »."""
    pairs: dict[str, list[str]] = {}
    for each in sorted(libraries, key=str.lower):
        pairs.setdefault(each.partition("==")[0].removesuffix("-binary").lower(), []).append(each)
    return [" ".join(pair) for pair in pairs.values()]


def version_here(name: str) -> str:
    """The version that is installed, empty for none."""
    try:
        return version(name)
    except PackageNotFoundError:
        return ""


def culprits(libraries: Sequence[str], passes: Callable[[Sequence[str]], bool]) -> list[str]:
    """The libraries without which the others pass; halves are tried, so that few runs find one among many.

    None where the tests fail without any of them: it is not their fault, and the tests say so by themselves.
    """
    found: list[str] = []
    while (left := [each for each in libraries if each not in found]) and not passes(left):
        if not found and not passes(()):
            break
        good, bad = 0, len(left)
        while bad - good > 1:
            middle = (good + bad) // 2
            good, bad = (middle, bad) if passes(left[:middle]) else (good, middle)
        found.append(left[good])
    return found


def passes(libraries: Iterable[str], folder: Path) -> bool:
    """Whether the tests pass with these laid over what is here."""
    over = tempfile.mkdtemp(dir=folder)
    wanted = " ".join(libraries).split()
    if wanted:
        pip("install", "--no-deps", "--no-compile", "--target", over, *wanted)
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join((over, str(ROOT)))}
    ran = subprocess.run([sys.executable, "-m", "pytest", "-x", "-n0", "--all", *TESTS], cwd=ROOT, env=environment)
    return ran.returncode == 0


def pip(*arguments: str) -> None:
    """Run pip without the set that was tried."""
    environment = {name: value for name, value in os.environ.items() if not name.endswith("_CONSTRAINT")}
    subprocess.run([sys.executable, "-m", "pip", "--quiet", *arguments], cwd=ROOT, env=environment, check=True)


if __name__ == "__main__":
    sys.exit(main())
