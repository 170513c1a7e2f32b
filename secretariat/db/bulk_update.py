"""Update many rows at once. The ORM sends one statement for each row that has a version."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from sqlalchemy import Table, bindparam, update
from sqlalchemy.orm import Session

from secretariat.core.errors import StaleRecordError


class RowUpdate(NamedTuple):
    """The new values of a row by column name, with the version that it must still have."""

    table: Table
    row_id: int
    version: int
    values: Mapping[str, Any]


def update_rows(session: Session, updates: Iterable[RowUpdate]) -> None:
    """Update distinct rows and increment their versions, without journaling, in a statement for each set of columns.

    Raises ``StaleRecordError`` if one of them was changed or deleted meanwhile.
    """
    groups = defaultdict(list)
    for table, row_id, version, values in updates:
        groups[table, frozenset(values)].append({"row_id": row_id, "row_version": version, **values})

    for (table, _names), rows in groups.items():
        statement = update(table).filter_by(id=bindparam("row_id"), version=bindparam("row_version"))
        result = session.connection().execute(statement.values(version=table.c.version + 1), rows)
        if result.rowcount != len(rows):
            raise StaleRecordError
