"""Test that an association shared by version 1.1.0 is upgraded, and goes on being shared."""

from __future__ import annotations

import json
import lzma
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from secretariat.core.questions import answering
from secretariat.core.user_dirs import shared_root
from secretariat.db.checksum import NO_CHECKSUM, write_checksum
from secretariat.db.file_checks import read_file_revision
from secretariat.db.file_lineage_check import read_association_identity, read_last_entry_key
from secretariat.db.journal_actions import count_sent_mail
from secretariat.db.migrate import list_revisions
from secretariat.db.sharing.missing_actions import list_missing_actions
from secretariat.db.sharing.typed_values import read_typed_values
from secretariat.features.members.commands import SaveCategory
from tests.helpers.shared_association import Volunteer
from tests.helpers.stored_formats import unpack_stored_file

pytestmark = pytest.mark.upgrade

OLD_FILE = Path(__file__).parents[1] / "data" / "1.1.0" / "choir.secretariat.xz"


@pytest.fixture
def shared_file(tmp_path: Path) -> Path:
    """Return the shared copy, in a folder as 1.1.0 left it after Marie's turn."""
    file = tmp_path / "Dossier" / "Chorale.secretariat"
    notes = file.with_name("Chorale (partage)")
    notes.mkdir(parents=True)
    file.write_bytes(lzma.decompress(OLD_FILE.read_bytes()))
    with closing(sqlite3.connect(file)) as connection:
        connection.execute("PRAGMA journal_mode=DELETE")
        last_entry = read_last_entry_key(connection)

    note = {"workstation": "Marie", "name": "Marie", "since": "2026-09-01T09:00:00+00:00", "takeovers": 0}
    (notes / "Marie.json").write_text(json.dumps(note | {"last_entry": last_entry}))
    return file


@pytest.fixture
def marie(tmp_path: Path, shared_file: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Volunteer]:
    """Yield a volunteer who joined with 1.1.0. Her ``file`` is the local one."""
    with Volunteer("Marie", tmp_path, monkeypatch) as volunteer:
        identity = read_association_identity(shared_file)
        folder = shared_root() / identity
        folder.mkdir(parents=True)
        volunteer.file = Path(shutil.copy(shared_file, folder))
        paths = {"identity": identity, "local_file": str(volunteer.file), "shared_file": str(shared_file)}
        states = {"is_active": True, "is_restored": False, "is_repaired": False, "has_diverged": False}
        (folder / "link.json").write_text(json.dumps(paths | states | {"seen_copies": []}))
        yield volunteer


@pytest.fixture
def paul(tmp_path: Path, shared_file: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Volunteer]:
    """Yield a newcomer."""
    with Volunteer("Paul", tmp_path, monkeypatch) as volunteer:
        volunteer.file = shared_file
        yield volunteer


def add_old_action(file: Path, actor: str) -> None:
    with closing(sqlite3.connect(file)) as connection, connection:
        connection.execute(
            "INSERT INTO journal_entry (at, actor, seat, kind, message, message_values, is_undoable)"
            " VALUES ('2026-12-30 09:00:00.000000', ?, ?, 'do', 'Sample', '{}', FALSE)",
            (actor, actor),
        )
        connection.execute(f"PRAGMA user_version={NO_CHECKSUM}")
    write_checksum(file)


@pytest.mark.parametrize("is_newcomer_first", [False, True])
def test_an_old_shared_copy_is_upgraded_and_a_computer_that_had_joined_is_not_asked(
    marie: Volunteer, paul: Volunteer, shared_file: Path, is_newcomer_first: bool
) -> None:
    for volunteer in (paul, marie) if is_newcomer_first else (marie, paul):
        with answering(lambda question, volunteer=volunteer: volunteer is marie and pytest.fail(question.title)):
            app = volunteer.open(file=shared_file)
        with answering(lambda _question: False):  # the old file was written after the date of the tests
            app.members.save_category(SaveCategory(name=volunteer.settings.actor))
        volunteer.close()
        assert read_file_revision(shared_file) == list_revisions()[-1]

    for volunteer in (marie, paul):
        assert {"Marie", "Paul"} <= {category.name for category in volunteer.open().members.categories()}
    assert list_missing_actions(paul.app.store.file) == []


def test_looking_at_an_old_shared_copy_does_not_upgrade_it(paul: Volunteer, shared_file: Path) -> None:
    before = shared_file.read_bytes()
    with answering(lambda _question: True):
        assert paul.open().association.detail().name
    paul.close()
    assert shared_file.read_bytes() == before


def test_work_that_the_old_version_did_not_publish_is_listed_after_the_upgrade(
    marie: Volunteer, shared_file: Path
) -> None:
    add_old_action(marie.file, "Marie")
    add_old_action(shared_file, "Léa")

    assert not marie.open().store.is_read_only
    (report,) = list_missing_actions(marie.file)
    assert [action.actor for action in report.actions] == ["Marie"]
    assert report.current_actors == ("Léa",)


def test_an_action_is_read_from_a_copy_that_has_no_table_of_erasures_or_of_mail(tmp_path: Path) -> None:
    with closing(sqlite3.connect(unpack_stored_file("cluster-0004", tmp_path))) as connection:
        query = "SELECT max(entry_id) FROM journal_change WHERE table_name = 'payment' AND operation = 'insert'"
        (entry_id,) = connection.execute(query).fetchone()

        assert count_sent_mail(connection, entry_id) == (0, 0)
        assert read_typed_values(connection, entry_id)
