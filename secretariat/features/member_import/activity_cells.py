"""Split the cells of a list into names of activities."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterable

from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.member_import.amount_cells import is_blank
from secretariat.features.member_import.rate_keys import build_rate_key


def split_activities(cell: str, is_known: Callable[[str], object]) -> list[str]:
    """Split a cell into names of activities. A known name stays whole, even with a « + » or a comma."""
    if is_known(cell):
        return [collapse_spaces(cell)]

    names = []
    for part in map(collapse_spaces, re.split(r"[;\n]|,(?!\d)|\+(?! ?\d+ ans)", cell)):
        pieces = [piece.strip() for piece in re.split(r"/|&| et | - ", part)]
        if is_known(part):
            names.append(part)
        elif all(map(is_known, pieces)):
            names += pieces
        else:
            names += part.split(" / ")
    return [name for name in names if not is_blank(name)]


def find_compound_names(cells: Iterable[str], is_known: Callable[[str], object]) -> set[str]:
    """Return the cells, such as « Solfège + instrument », that are repeated and of which no part comes alone."""
    counts = Counter(cells)
    whole_keys = set(map(build_rate_key, counts))
    names = set()
    for cell, count in counts.items():
        parts = split_activities(cell, is_known)
        if "+" not in cell or count == 1:
            continue
        if not any(is_known(part) or build_rate_key(part) in whole_keys for part in parts):
            names.add(cell)
    return names
