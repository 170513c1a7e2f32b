"""Copy an association between files and a real PostgreSQL server."""

import json
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest
from sqlalchemy import inspect, select

from secretariat.application import Application
from secretariat.core.errors import InfrastructureError, OperationCancelledError, UserError
from secretariat.core.progress import Progress
from secretariat.db import table_copy
from secretariat.db.engines_and_file_checks import create_server_engine
from secretariat.db.errors import DamagedFileError
from secretariat.db.model_base import Base
from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.store import Store
from secretariat.db.table_copy import DestinationNotEmptyError, copy_tables
from tests.helpers.postgresql import execute_on

pytestmark = pytest.mark.postgresql


@pytest.fixture
def url(server: str) -> Iterator[str]:
    """Yield the address of a database that does not exist yet."""
    name = f"copy_{uuid4().hex}"
    yield server.format(name=name)
    execute_on(server.format(name="postgres"), f"DROP DATABASE IF EXISTS {name} WITH (FORCE)")


@pytest.fixture
def small(run: Any, tmp_path: Path) -> Path:
    file = tmp_path / "small.secretariat"
    assert run("new", file, "--name", "Les Amis").code == 0
    return file


def dump_file(file: Path) -> dict[str, list[Any]]:
    """Return the rows of each table exactly as SQLite stores them, and the last ids."""
    with raw_connection(file) as connection:
        names = [name for (name,) in connection.execute("SELECT name FROM sqlite_master WHERE type = 'table'")]
        tables = {name: connection.execute(f'SELECT * FROM "{name}" ORDER BY 1').fetchall() for name in names}
    return tables | {"sqlite_sequence": [row for row in tables["sqlite_sequence"] if row[1]]}


def list_server_tables(url: str) -> list[str]:
    engine = create_server_engine(url)
    try:
        return inspect(engine).get_table_names()
    finally:
        engine.dispose()


def change_file(file: Path, statement: str) -> None:
    store = Store.open(file)
    with store.engine.execution_options(secretariat_write=True).begin() as connection:
        connection.exec_driver_sql(statement)
    store.close()


def read_last_payment(target: object) -> tuple[Any, ...]:
    store, payment = Store.open(str(target)), Base.metadata.tables["payment"]
    with store.read() as unit:
        row = unit.session.execute(select(payment.c.id, payment.c.number).order_by(payment.c.id.desc())).first()
    store.close()
    return tuple(row)


def test_the_demonstration_goes_to_a_server_and_back_unchanged(run: Any, demo: Path, url: str) -> None:
    payment = ("dues", "pay", "0001", "10", "--credit")
    assert run("--db", demo, *payment).code == 0
    deleted_id, _number = read_last_payment(demo)
    assert run("--db", demo, "undo").code == 0
    back = demo.with_stem("back")

    there = run("copy", demo, url.replace("postgres@", "postgres:hunter2@"))
    assert (there.code, there.err) == (0, "")
    assert "hunter2" not in there.out
    report = json.loads(run("copy", url, back, "--json").out)

    original = dump_file(demo)
    assert dump_file(back) == original
    with raw_connection(demo) as connection:
        (cents,) = connection.execute("SELECT sum(amount) FROM payment").fetchone()
    assert report["tables"]["payment"] == {"rows": len(original["payment"]), "totals": {"amount": f"{cents / 100:.2f}"}}
    results = []
    for target in (demo, url, back):
        check = json.loads(run("--db", target, "check", "--json").out)
        assert (check["register"], check["register_sealed"] > 0) == ("ok", True)
        history = run("--db", target, "history", "--json", "--limit", "10000").out
        assert run("--db", target, "redo").code == 0
        assert run("--db", target, "undo").code == 0
        assert run("--db", target, *payment).code == 0
        results.append((check, history, read_last_payment(target)))
    assert results[0] == results[1] == results[2]
    assert results[0][2][0] == deleted_id + 1


def test_a_copy_never_replaces_an_association(run: Any, small: Path, url: str) -> None:
    assert run("restore", small, url).code == 0
    refused = run("restore", small, url)
    assert refused.code == 1
    assert "n’est pas vide" in refused.err
    before = small.read_bytes()
    with pytest.raises(DestinationNotEmptyError):
        copy_tables(url, str(small))
    assert small.read_bytes() == before


@pytest.mark.parametrize("target", ["postgresql"], indirect=True)
def test_a_server_with_blank_tables_accepts_a_backup(run: Any, small: Path, target: str) -> None:
    assert run("--db", small, "backup", target).code == 0
    assert json.loads(run("--db", target, "check", "--json").out)["association"] == "Les Amis"


@pytest.mark.parametrize(
    ("table", "change"),
    [
        ("association", "name = 'Les' || char(0) || 'Amis'"),
        ("journal_entry", "kind = 'much too long'"),
        ("bank_account", "version = 1 << 40"),
        ("bank_account", "opening_balance = 'NaN'"),
        ("journal_entry", "at = 'yesterday'"),
    ],
)
def test_a_value_that_the_server_refuses_names_its_table(small: Path, url: str, table: str, change: str) -> None:
    change_file(small, f"UPDATE {table} SET {change}")
    with pytest.raises(UserError, match=table):
        copy_tables(str(small), url)
    assert list_server_tables(url) == []


def test_a_value_that_the_server_rounds_is_found_by_reading_back(small: Path, url: str) -> None:
    change_file(small, "UPDATE bank_account SET version = 1.5")
    with pytest.raises(InfrastructureError, match="bank_account"):
        copy_tables(str(small), url)
    assert list_server_tables(url) == []


def test_an_altered_file_is_not_copied(small: Path) -> None:
    small.write_bytes(small.read_bytes().replace(b"Les Amis", b"Les Amos"))
    with pytest.raises(DamagedFileError):
        copy_tables(str(small), str(small.with_stem("copy")))


def test_a_cancelled_copy_leaves_no_file(small: Path) -> None:
    progress = Progress(lambda *_state: progress.cancel())
    with pytest.raises(OperationCancelledError):
        copy_tables(str(small), str(small.with_stem("copy")), progress)
    assert not list(small.parent.glob("copy*"))


_KILLED_COPY = """
import os, sys
from secretariat.db import table_copy
table_copy._write_last_ids = lambda *arguments: os._exit(9)
table_copy.copy_tables(*sys.argv[1:])
"""


def test_a_killed_copy_leaves_nothing_and_can_be_made_again(small: Path, url: str) -> None:
    file = small.with_stem("copy")
    for destination in (url, file):
        assert subprocess.run([sys.executable, "-c", _KILLED_COPY, small, destination], check=False).returncode == 9
    assert list_server_tables(url) == []
    assert not file.exists()
    copy_tables(str(small), url)
    copy_tables(url, str(file))
    assert dump_file(file) == dump_file(small)


def test_the_copy_is_one_snapshot_while_others_write(small: Path, url: str, monkeypatch: pytest.MonkeyPatch) -> None:
    copy_tables(str(small), url)
    start_summary = table_copy._start_summary

    def write_meanwhile(table: Any) -> Any:
        if table.name == "bank_account":
            execute_on(url, "UPDATE journal_entry SET actor = 'Marie'")
        return start_summary(table)

    monkeypatch.setattr(table_copy, "_start_summary", write_meanwhile)
    copy_tables(url, str(small.with_stem("copy")))
    assert dump_file(small.with_stem("copy")) == dump_file(small)


def test_a_copy_holds_its_queued_mail_until_its_first_action(small: Path, url: str) -> None:
    copy_tables(str(small), url)
    copy_tables(url, str(small.with_stem("copy")))
    for target in (url, small.with_stem("copy")):
        app = Application(Store.open(target))
        assert app.store.was_copy
        with app.store.write("") as unit:
            unit.reserve_undoable_numbers("test", 1, 1)
        app.close_without_backup()
        store = Store.open(target)
        store.close()
        assert not store.was_copy


def test_a_login_that_may_not_create_the_database_is_told_so(server: str, small: Path, url: str) -> None:
    login = f"guest_{uuid4().hex}"
    execute_on(server.format(name="postgres"), f"CREATE ROLE {login} LOGIN")
    with pytest.raises(UserError, match="administrateur"):
        copy_tables(str(small), url.replace("postgres@", f"{login}@"))
