"""Test what the versions before 1.2.0 left on a computer: backups, copies, settings and logs."""

from __future__ import annotations

import json
import shutil
import sqlite3
from contextlib import closing
from datetime import UTC, datetime

import pytest

from secretariat.bootstrap import open_association
from secretariat.core import credentials
from secretariat.core.logging_setup import start_logging
from secretariat.core.user_dirs import backups_root, logs_folder
from secretariat.core.workstation_settings import Settings, load_settings
from secretariat.db.backups.backup import list_backups
from secretariat.db.backups.backup_restore import restore_backup
from secretariat.db.file_checks import read_file_revision
from tests.helpers.version_1_2_0 import unpack_file_of_1_1_0

pytestmark = pytest.mark.upgrade


@pytest.fixture
def file(tmp_path):
    return unpack_file_of_1_1_0(tmp_path)


@pytest.fixture
def first_backup(file):
    """Return a backup in a folder named after the file's path, with a time that has no zone."""
    backup = backups_root() / "choir-0a1b2c3d" / "2026-03-01_18-00-00.secretariat"
    backup.parent.mkdir(parents=True)
    shutil.copy(file, backup)
    with closing(sqlite3.connect(backup)) as connection:
        connection.execute("PRAGMA journal_mode=DELETE")
    backup.with_suffix(".json").write_text(json.dumps({"members": 7, "at": "2026-03-01T18:00:00"}))
    return backup


def test_the_upgrade_finds_the_backups_of_the_first_version_and_one_is_restored(file, first_backup):
    open_association(file, Settings()).close()

    (moved,) = [backup for backup in list_backups(file) if backup.path.name == first_backup.name]
    assert moved.member_count == 7
    assert moved.created_at < datetime(2026, 3, 3, tzinfo=UTC)
    assert not first_backup.parent.exists()

    restore_backup(moved.path, file, now=datetime(2026, 12, 31, tzinfo=UTC))
    app = open_association(file, Settings())
    assert app.association.detail().name
    app.close()


def test_a_backup_of_the_first_version_is_only_read(first_backup):
    revision = read_file_revision(first_backup)

    app = open_association(first_backup, Settings())
    assert app.store.is_read_only
    app.close()

    assert read_file_revision(first_backup) == revision


def test_a_password_in_the_settings_moves_to_the_keyring(tmp_path):
    source = tmp_path / "settings.toml"
    address = "postgresql://camille:secret@base.exemple/asso"
    source.write_text(f'last_file = "{address}"\nrecent_files = ["{address}"]\n[ui]\n"place:{address}" = true\n')

    settings = load_settings(source)

    assert settings.recent_files == [settings.last_file] == ["postgresql://camille@base.exemple/asso"]
    assert "secret@" not in source.read_text()
    assert credentials.get_password(settings.last_file) == "secret"


def test_logs_that_may_quote_members_are_deleted_at_start():
    logs_folder().mkdir(parents=True, exist_ok=True)
    former_log = logs_folder() / "secretariat.log.1"
    former_log.write_text("ValueError: Kervadec")

    start_logging()

    assert not former_log.exists()
