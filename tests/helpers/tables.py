"""Compare the association's data before and after an action."""

from __future__ import annotations

from typing import Any

from sqlalchemy import select, text

from secretariat.db.model_base import Base, Record
from secretariat.db.store import Store


def dump_tables(store: Store) -> dict[str, list[tuple[Any, ...]]]:
    """Return the rows of each journaled table, without the version column, journal and counters."""
    names = sorted(kind.__tablename__ for kind in Record.__subclasses__())
    content: dict[str, list[tuple[Any, ...]]] = {name: [] for name in names}
    exists_clauses = ", ".join(f'EXISTS (SELECT 1 FROM "{name}")' for name in names)

    with store.read() as unit:
        for name, is_filled in zip(names, unit.session.execute(text(f"SELECT {exists_clauses}")).one(), strict=True):
            if not is_filled:  # most tables are empty; one query finds them all
                continue
            table = Base.metadata.tables[name]
            columns = [column for column in table.columns if column.name != "version"]
            content[name] = [tuple(row) for row in unit.session.execute(select(*columns).order_by(table.c.id))]
    return content


def assert_undoable(app: Any, action: Any) -> Any:
    """Run an action, check that undo and redo restore the tables, and return its result."""
    before = dump_tables(app.store)
    result = action()
    after = dump_tables(app.store)
    assert after != before, "the action changed nothing"

    app.undo()
    assert dump_tables(app.store) == before
    app.redo()
    assert dump_tables(app.store) == after
    return result
