"""Create the current schema from the models. See docs/design/storage.md#schema."""

from __future__ import annotations

from collections.abc import Mapping
from importlib import import_module

from sqlalchemy import Column, Connection, Engine, MetaData, PrimaryKeyConstraint, String, Table, insert
from sqlalchemy.schema import CreateIndex, CreateTable

from secretariat.core.registry import import_models
from secretariat.db.migrate import get_head_revision, lock_server_schema, read_revision
from secretariat.db.model_base import Base, Record

_MODULES_WITH_TABLES = ("secretariat.db.attachments", "secretariat.db.change_journal")

# As Alembic defines it. It is outside the models' metadata, which lists the association's data.
_alembic_version = Table(
    "alembic_version",
    MetaData(),
    Column("version_num", String(32), nullable=False),
    PrimaryKeyConstraint("version_num", name="alembic_version_pkc"),
)


def create_schema(engine: Engine) -> None:
    """Give an empty database the current tables, their first rows and the newest revision, in one transaction.

    A server's database that already has a schema keeps it.
    """
    load_declared_tables()
    with engine.execution_options(secretariat_write=True).begin() as connection:
        if connection.dialect.name == "postgresql":
            lock_server_schema(connection)
        if read_revision(connection) is None:
            create_tables(connection, Base.metadata)
            _insert_first_rows(connection)
            create_revision_table(connection, get_head_revision())


def load_declared_tables() -> Mapping[str, Table]:
    """Import the modules that declare tables, and return all the tables by name."""
    import_models()
    for module in _MODULES_WITH_TABLES:
        import_module(module)
    return Base.metadata.tables


def create_revision_table(connection: Connection, revision: str) -> None:
    connection.execute(CreateTable(_alembic_version))
    connection.execute(insert(_alembic_version).values(version_num=revision))


def create_tables(connection: Connection, metadata: MetaData) -> None:
    """Create the tables and their indexes, whose order ``create_all`` leaves to chance though SQLite's plans use it."""
    for table in metadata.sorted_tables:
        connection.execute(CreateTable(table))

        for index in sorted(table.indexes, key=lambda index: str(index.name)):
            if connection.dialect.name == "postgresql":
                # Models give a partial index's condition once: ``postgresql_where`` would import the dialect at start.
                index.dialect_options["postgresql"]["where"] = index.dialect_options["sqlite"]["where"]
            connection.execute(CreateIndex(index))


def _insert_first_rows(connection: Connection) -> None:
    for mapper in Base.registry.mappers:
        model = mapper.class_
        has_own_table = mapper.inherits is None
        if has_own_table and issubclass(model, Record) and (rows := model.list_first_rows()):
            connection.execute(insert(model), rows)
