"""Taking an old action back as far as it still stands: what was changed since stays as it is.

Undo (``store.undo``) is all or nothing, and refuses once anything was built on an action. Here each image is looked at
by itself, and what is put back is a new action, journaled like any other.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from typing import Any

from sqlalchemy import Table, UniqueConstraint, select
from sqlalchemy.orm import Session

from secretariat.store.base import Base, Record
from secretariat.store.journal import Image, journal_change, restore
from secretariat.store.units import WriteUnit


@cache
def kind_of(table: str) -> type[Record]:
    """The class of a table's rows."""
    return next(each.class_ for each in Base.registry.mappers if each.class_.__tablename__ == table)


def maker_of(session: Session, kind: type[Record], row_id: int) -> int | None:
    """The entry of the journal that first inserted a row by itself; ``None`` where the journal tells of none."""
    change = journal_change.c
    made = (change.table_name == kind.__tablename__, change.first_id == row_id, change.operation == "insert")
    return session.scalar(select(change.entry_id).where(*made).order_by(change.id).limit(1))


def clashes(session: Session, table: Table, values: Mapping[str, Any]) -> bool:
    """Whether a row with these values, by column, would break a unique constraint that it names whole."""
    for rule in table.constraints:
        if isinstance(rule, UniqueConstraint) and all(values.get(each.name) is not None for each in rule.columns):
            same = (each == values[each.name] for each in rule.columns)
            if session.scalar(select(table.c.id).where(*same, table.c.id != values["id"]).limit(1)) is not None:
                return True
    return False


def values_of(row: Record) -> dict[str, Any]:
    """What a row holds, by column."""
    return {column.name: getattr(row, column.name) for column in row.__table__.columns}


def stands(session: Session, image: Image) -> bool:
    """Whether the row that an image inserted or changed still holds what was written then."""
    row = session.get(kind_of(image.table), image.first_id)
    if row is None or image.after is None:
        return False
    return all(getattr(row, name) == value for name, value in _restored(image.table, image.after).items())


def put_back(unit: WriteUnit, image: Image) -> None:
    """Give a changed row its former values, or insert a deleted one again; nothing where that is no longer possible."""
    session, kind = unit.session, kind_of(image.table)
    if not image.before or (image.operation == "update" and not stands(session, image)):
        return
    table, before = Base.metadata.tables[image.table], _restored(image.table, image.before)
    row = session.get(kind, image.first_id)
    if (row is None) != (image.operation == "delete"):
        return
    if clashes(session, table, (values_of(row) if row else {}) | before):
        return
    for key in table.foreign_keys:
        named = before.get(key.parent.name)
        if named is not None and session.get(kind_of(key.column.table.name), named) is None:
            return
    row = row or kind()
    for name, value in before.items():
        setattr(row, name, value)
    unit.add(row)
    session.expire(row)  # words were given as plain texts


def take_away(unit: WriteUnit, images: Sequence[Image]) -> None:
    """Delete the rows that these images inserted. One that was changed since, or that a later row names, stays with
    those that belong to it."""
    made = {(each.table, each.first_id) for each in images}
    staying: set[tuple[str, int]] = set()
    for image in images:
        row = image.table, image.first_id
        keys = Base.metadata.tables[image.table].foreign_keys
        owners = {(key.column.table.name, (image.after or {}).get(key.parent.name)) for key in keys}
        if owners & staying or not stands(unit.session, image) or {*naming(unit.session, *row)} - made:
            staying.add(row)
    for image in reversed(images):
        if (image.table, image.first_id) not in staying:
            unit.delete(unit.get(kind_of(image.table), image.first_id))


def naming(session: Session, named: str, row_id: int) -> Iterator[tuple[str, int]]:
    """The table and the id of each row that names a row of a table."""
    for table in Base.metadata.sorted_tables:
        for key in (each for each in table.foreign_keys if each.column.table.name == named):
            for id_ in session.scalars(select(table.c.id).where(key.parent == row_id)):
                yield table.name, id_


def _restored(table: str, values: Mapping[str, Any]) -> dict[str, Any]:
    columns = Base.metadata.tables[table].c
    known = (name for name in values if name in columns and name != "version")
    return {name: restore(columns[name], values[name]) for name in known}
