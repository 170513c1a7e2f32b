"""List the project's own files, for the tests of its conventions."""

from __future__ import annotations

from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
_FOLDERS = (".ci", ".github", "benchmarks", "docs", "guide_builder", "packaging", "resources", "secretariat", "tests")
_FROZEN_MIGRATIONS = "secretariat/db/migrations/versions/"


def read_project_files(*suffixes: str) -> dict[str, str]:
    """Return the text of the files with these suffixes by relative path, except the migrations, which are frozen."""
    paths = list(ROOT.iterdir())
    for folder in _FOLDERS:
        paths.extend((ROOT / folder).rglob("*"))
    names = sorted(path.relative_to(ROOT).as_posix() for path in paths if path.suffix in suffixes)
    return {name: (ROOT / name).read_text("utf-8") for name in names if not name.startswith(_FROZEN_MIGRATIONS)}
