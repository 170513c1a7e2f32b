"""Read the keys by which a ``ValidationError`` names one row of a list."""

from __future__ import annotations

from typing import NamedTuple


class RowKey(NamedTuple):
    """Hold the command's field that an error concerns and, if it is about one row of that field, the row's index."""

    field: str
    row: int | None


def parse_row_key(key: str) -> RowKey:
    """Parse a key such as ``lines.2``, which names the third of the ``lines``."""
    field, _dot, index = key.partition(".")
    return RowKey(field, int(index) if index.isdecimal() else None)
