"""Choose the sheet of a workbook that holds the list to import."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from secretariat.core.text_normalization import normalize
from secretariat.formats.header_detection import HeaderLayout, find_header_layout
from secretariat.formats.table_types import Row

_YEAR = re.compile(r"\b20\d\d\b")

_MAIN_SHEET = re.compile(r"adherent|membre|member|inscrit|participant|licencie")

_SIDE_SHEET = re.compile(r"\b(?:ancien|archive|radie|sorti|demission|former|old\b|bureau|conseil|ca\b|board|prospect)")

_NAME_HEADER = re.compile(r"\b(?:nom|prenom|name|entreprise|societe|organisation|raison sociale)\b")


def choose_worksheet(sheets: Mapping[str, tuple[Sequence[Row], int]]) -> str:
    """Return the name of the sheet that looks most like the current list, given (first rows, row count) by name.

    A sheet with few header words is a read-me. Of the others, the name decides, then the length of a list of names.
    """
    layouts = {name: find_header_layout(rows) for name, (rows, _count) in sheets.items() if rows}
    most = max((layout.known_count for layout in layouts.values()), default=0)
    likely = [
        name for name, layout in layouts.items() if layout.known_count * 2 >= most or _is_main_sheet(name, layout)
    ]
    likely = [name for name in likely if not _SIDE_SHEET.search(normalize(name))] or likely

    main = [name for name in likely if _is_main_sheet(name, layouts[name])]
    candidates = main or likely
    if candidates and all(map(_YEAR.search, candidates)):
        return max(candidates, key=_YEAR.findall)  # a sheet for each year: the latest

    def count_names(name: str) -> int:
        rows, count = sheets[name]
        index = layouts[name].header_index
        return count if index is not None and _NAME_HEADER.search(normalize(" ".join(rows[index].cells))) else 0

    return main[0] if main else max(likely, key=count_names, default="")


def _is_main_sheet(name: str, layout: HeaderLayout) -> bool:
    return layout.known_count > 1 and bool(_MAIN_SHEET.search(normalize(name)))
