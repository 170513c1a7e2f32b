"""Locate the bundled icons, fonts, templates and catalogues in a wheel, frozen program or checkout."""

from __future__ import annotations

import sys
from functools import cache
from pathlib import Path


@cache
def resources_folder() -> Path:
    """Return the folder of the bundled resources."""
    package = Path(__file__).resolve().parent.parent
    candidates = [package / "resources", package.parent / "resources"]
    frozen = getattr(sys, "_MEIPASS", None)
    if frozen:
        candidates.insert(0, Path(frozen) / "secretariat" / "resources")
    for folder in candidates:
        if (folder / "locale").is_dir():
            return folder
    raise FileNotFoundError("the program's resources folder is missing: install the program again")


def resource_path(*parts: str) -> Path:
    """Return the path of a bundled file from its path components under the resources folder."""
    return resources_folder().joinpath(*parts)


@cache
def read_icon_svg(name: str) -> str:
    """Read the SVG source of an icon, whose stroke is black."""
    return resource_path("icons", f"{name}.svg").read_text(encoding="utf-8")
