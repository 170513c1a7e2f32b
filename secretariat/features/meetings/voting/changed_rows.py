"""Tell the rows that an action updated from those that it only inserted."""

from __future__ import annotations

from typing import Any

from secretariat.db.model_base import Record
from secretariat.db.unit_of_work import WriteUnit

ColumnValues = dict[str, Any]


def find_updated_rows(
    unit: WriteUnit, model: type[Record], *columns: str
) -> dict[int, tuple[ColumnValues, ColumnValues]]:
    """Return by id the values before and after, for the rows in which this action updated any of ``columns``."""
    rows = unit.find_changed_rows(model, *columns)
    return {
        row_id: (before, after) for row_id, (before, after) in rows.items() if before
    }  # An insert has no former values.


def list_inserted_rows(unit: WriteUnit, model: type[Record], *columns: str) -> list[ColumnValues]:
    """Return the values of the rows in which this action wrote any of ``columns`` only by inserting them."""
    return [after for before, after in unit.find_changed_rows(model, *columns).values() if not before]
