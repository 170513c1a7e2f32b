"""Test that an older file is backed up, then upgraded atomically and only once, even by two windows."""

from __future__ import annotations

import shutil
import threading
from datetime import timedelta
from pathlib import Path

import pytest
from sqlalchemy import text

from secretariat.core.clock import FixedClock
from secretariat.db import migrate
from secretariat.db.backups.backup import list_backups, make_backup
from secretariat.db.file_checks import passes_integrity_check
from secretariat.db.store import Store

ADD_COLUMN = f'''
"""Adds a column."""
from alembic import op
import sqlalchemy as sa
revision = "9999"
down_revision = "{migrate.get_head_revision()}"
def upgrade() -> None:
    op.add_column("college", sa.Column("remark", sa.String(), nullable=True))
'''
FAILING_MIGRATION = ADD_COLUMN + '    op.execute("INSERT INTO nowhere VALUES (1)")\n'


@pytest.fixture
def newer_program(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest) -> None:
    """Simulate a newer version by adding a migration."""
    folder = tmp_path / "migrations"
    shutil.copytree(migrate.get_migrations_folder(), folder, ignore=shutil.ignore_patterns("__pycache__"))
    (folder / "versions" / "9999_next.py").write_text(getattr(request, "param", ADD_COLUMN), encoding="utf-8")
    monkeypatch.setattr(migrate, "get_migrations_folder", lambda: folder)


def list_upgrade_backups(file: Path) -> list[Path]:
    return [backup.path for backup in list_backups(file) if backup.is_before_upgrade and backup.is_verified]


def list_college_columns(target: str | Path) -> list[str]:
    store = Store.open(target, read_only=True)
    with store.engine.connect() as connection:
        column_names = list(connection.execute(text("SELECT * FROM college")).keys())
    store.close()
    return column_names


@pytest.fixture
def old_file(empty_file: Path, tmp_path: Path) -> Path:
    return Path(shutil.copy(empty_file, tmp_path / "Ma société.secretariat"))


def test_an_older_file_is_copied_before_it_is_upgraded(old_file: Path, newer_program: None) -> None:
    Store.open(old_file).close()
    assert "remark" in list_college_columns(old_file)
    (copy,) = list_upgrade_backups(old_file)
    assert passes_integrity_check(copy)
    assert "remark" not in list_college_columns(copy)


@pytest.mark.parametrize("newer_program", [FAILING_MIGRATION], ids=["failing migration"], indirect=True)
def test_an_upgrade_that_fails_leaves_the_file_as_it_was(old_file: Path, newer_program: None) -> None:
    before = old_file.read_bytes()
    with pytest.raises(Exception, match="nowhere"):
        Store.open(old_file)
    assert old_file.read_bytes() == before
    assert "remark" not in list_college_columns(old_file)


def test_older_file_opened_read_only_is_not_upgraded(old_file: Path, newer_program: None) -> None:
    before = old_file.read_bytes()
    Store.open(old_file, read_only=True).close()
    assert old_file.read_bytes() == before


def test_two_windows_upgrade_once_and_the_backup_keeps_the_old_format(old_file: Path, newer_program: None) -> None:
    failures: list[Exception] = []

    def open_store() -> None:
        try:
            Store.open(old_file).close()
        except Exception as error:
            failures.append(error)

    windows = [threading.Thread(target=open_store) for _index in range(2)]
    for window in windows:
        window.start()
    for window in windows:
        window.join()

    assert not failures
    assert "remark" in list_college_columns(old_file)
    copies = list_upgrade_backups(old_file)
    assert copies
    assert all("remark" not in list_college_columns(copy) for copy in copies)


def test_a_second_upgrade_never_overwrites_the_copy_of_the_first(old_file: Path, newer_program: None) -> None:
    original = shutil.copy(old_file, old_file.with_name("kept.secretariat"))
    Store.open(old_file).close()
    shutil.copy(original, old_file)
    Store.open(old_file).close()
    assert len(list_upgrade_backups(old_file)) == 2


def test_the_backup_before_an_upgrade_is_kept_for_a_year(
    old_file: Path, newer_program: None, clock: FixedClock
) -> None:
    Store.open(old_file, clock=clock).close()
    make_backup(
        old_file, now=clock.now() + timedelta(minutes=1), member_count=0
    )  # the usual retention prefers this one

    # A single day, such as the one of a wrong clock, does not end the year.
    for days, count in ((300, 1), (400, 1), (401, 1), (402, 0)):
        make_backup(old_file, now=clock.now() + timedelta(days=days), member_count=0)
        assert len(list_upgrade_backups(old_file)) == count


@pytest.mark.postgresql
def test_an_older_server_database_is_upgraded_on_opening(server: str, newer_program: None) -> None:
    import psycopg

    with psycopg.connect(server.format(name="postgres"), autocommit=True) as connection:
        connection.execute("CREATE DATABASE upgraded TEMPLATE empty")
    target = server.format(name="upgraded")
    Store.open(target).close()
    assert "remark" in list_college_columns(target)
