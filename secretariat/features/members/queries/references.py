"""Find the rows to which other tables refer."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from secretariat.db.id_chunks import chunk_ids
from secretariat.db.model_base import Base, Record
from secretariat.db.unit_of_work import WriteUnit


def find_referenced_ids(
    unit: WriteUnit, kind: type[Record], ids: Sequence[int], *, ignored_tables: Collection[str] = ()
) -> set[int]:
    """Return the ids that a foreign key in any table references, except in ``ignored_tables``."""
    referenced: set[int] = set()
    for table in Base.metadata.sorted_tables:
        if table.name in ignored_tables:
            continue
        for key in table.foreign_keys:
            if key.column.table.name != kind.__tablename__:
                continue
            for chunk in chunk_ids(ids):
                query = unit.session.query(key.parent).filter(key.parent.in_(chunk)).distinct()
                referenced.update(id_ for (id_,) in query)
    return referenced
