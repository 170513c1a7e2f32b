"""Export a list with the columns that it shows."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Generic, TypeVar

from secretariat.core.progress import Progress
from secretariat.formats.table_writer import Value, write_table

R = TypeVar("R")


@dataclass(frozen=True, slots=True, kw_only=True)
class ExportColumn(Generic[R]):
    """Describe an exported column: its title and the getter of a row's typed value."""

    title: str
    value: Callable[[R], Value]


def export_rows(
    target: Path,
    columns: Sequence[ExportColumn[R]],
    rows: Sequence[R],
    *,
    title: str = "",
    progress: Progress | None = None,
) -> int:
    """Write the columns and rows, in order, as CSV, XLSX or ODS, and return the row count.

    Raises ``UnknownExtensionError``, ``InfrastructureError`` for a failed write, or ``OperationCancelledError``.
    """
    cells = [[column.value(row) for column in columns] for row in rows]
    write_table(target, [column.title for column in columns], cells, title=title, progress=progress)
    return len(rows)
