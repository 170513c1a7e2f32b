"""Create databases with older schema revisions."""

from __future__ import annotations

import shutil
import sqlite3
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from secretariat.application.facade import Application
from secretariat.db.migrate import get_migrations_folder, migrate
from secretariat.db.store import Store

# The rows of tables before revision 0017, read from a current file that is attached as « full ».
FORMER_TABLES = {
    "association": "(SELECT *, 0 AS letters_on_recto FROM full.association)",
    "decision": "(SELECT *, 'to_do' AS state, 'short' AS horizon, NULL AS closed_on, '' AS outcome FROM full.decision)",
    "counter": "(SELECT * FROM full.counter WHERE series NOT LIKE 'BIL-%')",
    "payment": "(SELECT * FROM full.payment WHERE kind = 'payment')",
    "allocation": """(
        SELECT split.id, split.version, transaction_id AS payment_id, receivable_id AS due_id, split.amount
        FROM full.split JOIN full.payment ON payment.id = transaction_id JOIN full.due ON due.id = receivable_id
        WHERE payment.kind = 'payment' AND due.kind = 'due'
    )""",
}


def create_at_revision(revision: str, file: Path | str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Create a database at ``revision``; later migrations stay hidden until the patch is undone."""
    folder = tmp_path / "migrations"
    shutil.copytree(get_migrations_folder(), folder)
    for script in (folder / "versions").glob("0*.py"):
        if script.name[:4] > revision:
            script.unlink()
    monkeypatch.setattr("secretariat.db.migrate.get_migrations_folder", lambda: folder)
    monkeypatch.setattr("secretariat.db.migrate._check_expected_columns", lambda *_of: None)  # its tables are older
    monkeypatch.setattr("secretariat.db.new_schema.create_schema", migrate)  # the models have only the newest schema
    Store.create(file).close()


def open_old_store(target: str, **options: Any) -> Store:
    """Open a database at an old revision, lending its journal the column that today's store writes."""
    store = Store.open(target, **options)
    _alter_journal(store, "ADD COLUMN permission VARCHAR")
    return store


def close_old_store(store: Store) -> None:
    _alter_journal(store, "DROP COLUMN permission")
    store.close()


def _alter_journal(store: Store, change: str) -> None:
    with store.engine.execution_options(secretariat_write=True).begin() as connection:
        connection.exec_driver_sql(f"ALTER TABLE journal_entry {change}")


def copy_rows(app: Application, old_file: Path, *more_tables: str) -> None:
    """Copy the members and the money into an older file, as far as it has their columns."""
    members = ("association", "category", "party", "membership", "scale", "scale_line", "campaign")
    money = ("bank_account", "finance_category", "due", "payment", "split", "books_lock")
    with closing(sqlite3.connect(old_file)) as old, old, app.store.engine.connect() as current:
        for table in (*members, *money, *more_tables):
            old.execute(f"DELETE FROM {table}")
            columns = [name for _cid, name, *_details in old.execute(f"PRAGMA table_info({table})")]
            marks = ", ".join("?" * len(columns))
            for row in current.exec_driver_sql(f"SELECT * FROM {table}").mappings():
                values = {"letters_on_recto": False, **row}  # required until migration 0060 dropped it
                old.execute(f"INSERT INTO {table} VALUES ({marks})", [values.get(name) for name in columns])
