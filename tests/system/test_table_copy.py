"""Copy an association between files and a real PostgreSQL server, and back the server up."""

import json
import subprocess
import sys
import threading
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest
from sqlalchemy import inspect, select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.encryption import EncryptionKey
from secretariat.core.errors import InfrastructureError, OperationCancelledError, UserError
from secretariat.core.progress import Progress
from secretariat.core.user_dirs import backups_root
from secretariat.db import migrate, table_copy
from secretariat.db.backups.backup import find_backup_folder
from secretariat.db.engines import create_server_engine
from secretariat.db.errors import DamagedFileError
from secretariat.db.file_encryption import change_file_key
from secretariat.db.model_base import Base
from secretariat.db.raw_sqlite import raw_connection, read_file_key
from secretariat.db.store import Store
from secretariat.db.table_copy import DestinationNotEmptyError, copy_tables
from tests.helpers.encrypted_files import needs_sqlcipher
from tests.helpers.postgresql import execute_on
from tests.helpers.schemas import describe_file, describe_server, list_differences
from tests.helpers.version_1_2_0 import restore_dump

pytestmark = pytest.mark.postgresql


@pytest.fixture
def url(server: str) -> Iterator[str]:
    """Yield the address of a database that does not exist yet."""
    name = f"copy_{uuid4().hex}"
    yield server.format(name=name)
    execute_on(server.format(name="postgres"), f"DROP DATABASE IF EXISTS {name} WITH (FORCE)")


@pytest.fixture
def small_file(run: Any, tmp_path: Path) -> Path:
    file = tmp_path / "small.secretariat"
    assert run("new", file, "--name", "Les Amis").code == 0
    return file


def dump_file(file: Path) -> dict[str, list[Any]]:
    """Return the rows of each table exactly as SQLite stores them, columns sorted by name, and the last ids."""
    with raw_connection(file) as connection:
        names = [name for (name,) in connection.execute("SELECT name FROM sqlite_master WHERE type = 'table'")]
        tables = {}
        for name in names:
            columns = sorted(
                f'"{column}"' for _index, column, *_rest in connection.execute(f'PRAGMA table_info("{name}")')
            )
            selected = ", ".join(columns)
            tables[name] = connection.execute(f'SELECT {selected} FROM "{name}" ORDER BY {selected}').fetchall()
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
    store = Store.open(str(target))
    payment = Base.metadata.tables["ledger_transaction"]
    with store.read() as unit:
        row = unit.session.execute(select(payment.c.id, payment.c.number).order_by(payment.c.id.desc())).first()
    store.close()
    return tuple(row)


def test_the_demonstration_goes_to_a_server_and_back_unchanged(run: Any, demo: Path, url: str) -> None:
    # An undone payment leaves a used id without a row, and an action to redo.
    payment = ("dues", "pay", "0001", "10", "--credit")
    assert run("--db", demo, *payment).code == 0
    deleted_id, _number = read_last_payment(demo)
    assert run("--db", demo, "undo").code == 0
    returned_file = demo.with_stem("back")

    copied = run("copy", demo, url.replace("postgres@", "postgres:hunter2@"))
    assert (copied.code, copied.err) == (0, "")
    assert "hunter2" not in copied.out
    report = json.loads(run("copy", url, returned_file, "--json").out)

    original = dump_file(demo)
    assert dump_file(returned_file) == original
    with raw_connection(demo) as connection:
        (cents,) = connection.execute("SELECT sum(amount) FROM ledger_transaction").fetchone()
    assert report["tables"]["ledger_transaction"] == {
        "rows": len(original["ledger_transaction"]),
        "totals": {"amount": f"{cents / 100:.2f}", "counted_balance": "0.00"},
    }

    # The three copies then behave alike, and none reuses the id.
    results = []
    for target in (demo, url, returned_file):
        check = json.loads(run("--db", target, "check", "--json").out)
        assert check["register"] == "ok"
        assert check["register_sealed"] > 0
        history = run("--db", target, "history", "--json", "--limit", "10000").out
        assert run("--db", target, "redo").code == 0
        assert run("--db", target, "undo").code == 0
        assert run("--db", target, *payment).code == 0
        results.append((check, history, read_last_payment(target)))
    assert results[0] == results[1] == results[2]
    _check, _history, (last_payment_id, _number) = results[0]
    assert last_payment_id == deleted_id + 1


def test_a_copy_never_replaces_an_association(run: Any, small_file: Path, url: str) -> None:
    assert run("restore", small_file, url).code == 0
    refused = run("restore", small_file, url)
    assert refused.code == 1
    assert "n’est pas vide" in refused.err

    before = small_file.read_bytes()
    with pytest.raises(DestinationNotEmptyError):
        copy_tables(url, str(small_file))
    assert small_file.read_bytes() == before


@pytest.mark.parametrize("target", ["postgresql"], indirect=True)
def test_a_server_with_blank_tables_accepts_a_backup(run: Any, small_file: Path, target: str) -> None:
    assert run("--db", small_file, "backup", target).code == 0
    assert json.loads(run("--db", target, "check", "--json").out)["association"] == "Les Amis"


@pytest.mark.parametrize(
    ("table", "change"),
    [
        ("association", "name = 'Les' || char(0) || 'Amis'"),
        ("journal_entry", "kind = 'much too long'"),
        ("account", "version = 1 << 40"),
        ("account", "opening_balance = 'NaN'"),
        ("journal_entry", "at = 'yesterday'"),
    ],
)
def test_a_value_that_the_server_refuses_names_its_table(small_file: Path, url: str, table: str, change: str) -> None:
    change_file(small_file, f"UPDATE {table} SET {change}")
    with pytest.raises(UserError, match=table):
        copy_tables(str(small_file), url)
    assert list_server_tables(url) == []


def test_a_value_that_the_server_rounds_is_found_by_reading_back(small_file: Path, url: str) -> None:
    change_file(small_file, "UPDATE account SET version = 1.5")
    with pytest.raises(InfrastructureError, match="account"):
        copy_tables(str(small_file), url)
    assert list_server_tables(url) == []


def test_an_altered_file_is_not_copied(small_file: Path) -> None:
    small_file.write_bytes(small_file.read_bytes().replace(b"Les Amis", b"Les Amos"))
    with pytest.raises(DamagedFileError):
        copy_tables(str(small_file), str(small_file.with_stem("copy")))


def test_a_cancelled_copy_leaves_no_file(small_file: Path) -> None:
    progress = Progress(lambda *_state: progress.cancel())
    with pytest.raises(OperationCancelledError):
        copy_tables(str(small_file), str(small_file.with_stem("copy")), progress)
    assert not list(small_file.parent.glob("copy*"))


_KILLED_COPY = """
import os, sys
from secretariat.db import table_copy
table_copy._write_last_ids = lambda *arguments: os._exit(9)
table_copy.copy_tables(*sys.argv[1:])
"""


def test_a_killed_copy_leaves_nothing_and_can_be_made_again(small_file: Path, url: str) -> None:
    file = small_file.with_stem("copy")
    for destination in (url, file):
        assert (
            subprocess.run([sys.executable, "-c", _KILLED_COPY, small_file, destination], check=False).returncode == 9
        )
    assert list_server_tables(url) == []
    assert not file.exists()

    copy_tables(str(small_file), url)
    copy_tables(url, str(file))
    assert dump_file(file) == dump_file(small_file)


def test_the_copy_is_one_snapshot_while_others_write(
    small_file: Path, url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    copy_tables(str(small_file), url)
    start_summary = table_copy._start_summary

    def write_meanwhile(table: Any) -> Any:
        if table.name == "account":
            execute_on(url, "UPDATE journal_entry SET actor = 'Marie'")
        return start_summary(table)

    monkeypatch.setattr(table_copy, "_start_summary", write_meanwhile)
    copy_tables(url, str(small_file.with_stem("copy")))
    assert dump_file(small_file.with_stem("copy")) == dump_file(small_file)


def test_a_copy_is_known_as_such_until_its_first_action(small_file: Path, url: str) -> None:
    copy_tables(str(small_file), url)
    copy_tables(url, str(small_file.with_stem("copy")))
    for target in (url, small_file.with_stem("copy")):
        app = Application(Store.open(target))
        assert app.store.was_copy
        write_action(app, 1)
        app.close_without_backup()
        store = Store.open(target)
        store.close()
        assert not store.was_copy


def test_login_that_cannot_create_the_database_is_referred_to_the_administrator(
    server: str, small_file: Path, url: str
) -> None:
    login = f"guest_{uuid4().hex}"
    execute_on(server.format(name="postgres"), f"CREATE ROLE {login} LOGIN")
    with pytest.raises(UserError, match="administrateur"):
        copy_tables(str(small_file), url.replace("postgres@", f"{login}@"))


@needs_sqlcipher
def test_copy_of_an_encrypted_file_keeps_its_key_or_warns_that_a_server_is_not_protected(
    run: Any, small_file: Path, url: str, clock: FixedClock
) -> None:
    key = EncryptionKey.generate()
    file = small_file.with_stem("copy")
    change_file_key(small_file, key, now=clock.now(), actor="Marie", workstation="here")

    assert run("copy", small_file, file).err == ""
    assert read_file_key(file) == key
    assert b"Les Amis" not in file.read_bytes()
    assert dump_file(file) == dump_file(small_file)

    copied = run("copy", file, url)
    assert copied.code == 0
    assert "ne protège pas le serveur" in copied.err


def write_action(app: Application, number: int) -> None:
    with app.store.write() as unit:
        unit.reserve_undoable_numbers("test", number, number)


def test_a_server_is_backed_up_once_a_day_if_it_changed(
    small_file: Path, url: str, clock: FixedClock, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    copy_tables(str(small_file), url)
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "colleague"))
    monkeypatch.setattr("secretariat.application.backup_manager._IDLE_DELAY_S", 0.0)

    store = Store.open(url, clock=clock)
    is_idle = threading.Event()
    store.run_when_idle(0.01, is_idle.set)
    app = Application(store)
    assert is_idle.wait(60), "the first backup follows the opening, without any action"
    store.stop_background_checkpoints()
    manager = app.backup_manager
    (first,) = manager.list_local()
    assert first.path.parent == find_backup_folder(small_file)
    assert dump_file(first.path) == dump_file(small_file)

    # A day later, nothing has changed: no backup.
    clock.instant += timedelta(days=1)
    manager.back_up_if_due()
    assert manager.list_local() == [first]

    # After a change, the backup is made and mirrored.
    write_action(app, 1)
    stick = tmp_path / "stick"
    stick.mkdir()
    manager.set_mirror(stick)
    manager.back_up_if_due()

    # Another change on the same day waits.
    write_action(app, 2)
    clock.instant += timedelta(hours=1)
    manager.back_up_if_due()
    assert (len(manager.list_local()), len(manager.list_mirrored())) == (2, 1)  # a new stick gets only the present data
    assert manager.status().mirrored_at == manager.status().created_at == clock.now() - timedelta(hours=1)
    app.close()


def test_an_older_server_is_upgraded_only_after_a_backup(server: str) -> None:
    url = restore_dump(server)
    engine = create_server_engine(url)

    # No backup can be written, so the upgrade is refused, also to somebody who creates an association there.
    backups_root().parent.mkdir(parents=True, exist_ok=True)
    backups_root().write_text("not a folder")
    for open_store in (Store.open, Store.create):
        with pytest.raises(InfrastructureError, match="pas pu passer à la nouvelle version"):
            open_store(url)
    assert migrate.read_current_revision(engine) == "0062"

    backups_root().unlink()
    Store.open(url).close()
    assert migrate.read_current_revision(engine) == migrate.get_head_revision()
    engine.dispose()


def test_a_copy_has_the_schema_that_the_models_create(server: str, small_file: Path, url: str) -> None:
    created = server.format(name="created_from_models")
    execute_on(server.format(name="postgres"), "CREATE DATABASE created_from_models TEMPLATE template0")
    Store.create(created).close()
    returned_file = small_file.with_stem("back")

    copy_tables(str(small_file), url)
    copy_tables(url, str(returned_file))

    assert not list_differences(describe_server(created), describe_server(url))
    assert not list_differences(describe_file(small_file), describe_file(returned_file))


def test_check_of_a_server_states_its_limits_and_finds_a_missing_column(run: Any, small_file: Path, url: str) -> None:
    copy_tables(str(small_file), url)
    checked = run("--db", url, "check")
    assert checked.code == 0
    assert "un autre programme" in checked.out

    execute_on(url, "ALTER TABLE volunteer_hours DROP COLUMN minutes")
    checked = run("--db", url, "check")
    assert checked.code == 1
    assert "volunteer_hours" in checked.err
