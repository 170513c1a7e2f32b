"""Describe the tables of a database so that they can be created again, in a file or on a server.

See docs/design/storage.md#copies.
"""

from __future__ import annotations

import re
from collections.abc import Collection
from typing import Any

from sqlalchemy import (
    Boolean,
    Column,
    Constraint,
    DateTime,
    DefaultClause,
    Dialect,
    ForeignKeyConstraint,
    Index,
    Integer,
    MetaData,
    PrimaryKeyConstraint,
    String,
    Table,
    UniqueConstraint,
    false,
    text,
    true,
)
from sqlalchemy.sql.elements import ColumnElement
from sqlalchemy.types import TypeEngine

from secretariat.db.column_types import Identifier
from secretariat.db.former_names import get_current_column_name, get_current_table_name
from secretariat.db.model_base import NAMING_CONVENTION, Base

_CAST = re.compile(r"::(character varying|\w+)")  # PostgreSQL adds them to the expressions that it stores

# A file has one size of integer. On a server these columns have 32 bits until the revision that adds the given table.
_WIDENED_WITH = {("scale_line", "from_headcount"): "turnover", ("scale_line", "to_headcount"): "turnover"}


def build_portable_schema(tables: Collection[Table], dialect: Dialect) -> MetaData:
    """Declare reflected tables again, without what only their ``dialect`` understands. Import the models first."""
    metadata = MetaData(naming_convention=NAMING_CONVENTION)
    names = {table.name for table in tables}
    narrow = {key for key, later_table in _WIDENED_WITH.items() if later_table not in names}
    for table in tables:
        columns = [
            Column(
                column.name,
                Integer() if (table.name, column.name) in narrow else _choose_type(column, dialect),
                nullable=column.nullable,
                server_default=_convert_default(column),
            )
            for column in table.c
        ]
        has_numbered_rows = table.primary_key.columns.keys() == ["id"]
        Table(
            table.name,
            metadata,
            *columns,
            *_list_constraints(table),
            *(_convert_index(index, dialect) for index in table.indexes),
            sqlite_autoincrement=has_numbered_rows,
        )
    return metadata


def _choose_type(column: Column[Any], dialect: Dialect) -> TypeEngine[Any]:
    """Return the model's type if the column is stored as it, else the nearest type that both databases have.

    A file does not say which integers are ids or how texts are sorted, which only matters on a server.
    """
    model = Base.metadata.tables.get(get_current_table_name(column.table.name))
    declared = None if model is None else model.c.get(get_current_column_name(model.name, column.name))
    if declared is not None and declared.type.compile(dialect) == column.type.compile(dialect):
        return declared.type

    generic = column.type.as_generic()
    if isinstance(generic, Integer) and (column.primary_key or column.foreign_keys or column.name.endswith("_id")):
        return Identifier
    if isinstance(generic, DateTime):
        return DateTime(timezone=True)
    if isinstance(generic, String):
        generic.collation = None
    return generic


def _convert_default(column: Column[Any]) -> str | ColumnElement[bool] | None:
    """Return a column's default, which is always a constant, apart from the sequence of a server's ids."""
    if column.primary_key or not isinstance(column.server_default, DefaultClause):
        return None

    literal = _CAST.sub("", str(column.server_default.arg))
    if isinstance(column.type, Boolean):
        return true() if literal.strip("'").lower() in ("1", "true") else false()
    return literal.removeprefix("'").removesuffix("'").replace("''", "'")


def _list_constraints(table: Table) -> list[PrimaryKeyConstraint | UniqueConstraint | ForeignKeyConstraint]:
    unique = [constraint for constraint in table.constraints if isinstance(constraint, UniqueConstraint)]
    return [
        PrimaryKeyConstraint(*table.primary_key.columns.keys(), name=_get_name(table.primary_key)),
        *(
            UniqueConstraint(*key.columns.keys(), name=_get_name(key))
            for key in sorted(unique, key=lambda key: str(key.name))
        ),
        *(
            ForeignKeyConstraint(
                key.column_keys,
                [element.target_fullname for element in key.elements],
                name=_get_name(key),
                ondelete=key.ondelete,
            )
            for key in sorted(table.foreign_key_constraints, key=lambda key: str(key.name))
        ),
    ]


def _get_name(constraint: Constraint) -> str | None:
    """Return a constraint's name; None for one that a file leaves unnamed, which gets the conventional name."""
    return constraint.name if isinstance(constraint.name, str) else None


def _convert_index(index: Index, dialect: Dialect) -> Index:
    """Return an index with its condition, if any, given as the models give it."""
    condition = index.dialect_options[dialect.name]["where"]
    if condition is not None and dialect.name == "postgresql":
        # ``((kind)::text = 'person'::text)`` was declared as ``kind = 'person'``.
        condition = text(re.sub(r"(?<![\w ])\((\w+)\)", r"\1", _CAST.sub("", condition))[1:-1])
    return Index(index.name, *index.columns.keys(), unique=bool(index.unique), sqlite_where=condition)
