"""Test that the associations of version 1.2.0 upgrade with the same accounts, debts and minute book."""

from __future__ import annotations

import json
from contextlib import closing
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.bootstrap import open_association
from secretariat.core.clock import FixedClock
from secretariat.core.user_dirs import backups_root
from secretariat.core.workstation_settings import Settings
from secretariat.db.backups.backup import list_backups, read_backup
from secretariat.db.file_checks import read_file_revision
from secretariat.db.store import Store
from secretariat.db.undo import NothingToUndoError
from secretariat.features.association.queries import load_association, load_enabled_features
from secretariat.features.mail.rules.message_states import MessageState
from tests.helpers.cli.runner import Run
from tests.helpers.schemas import describe_file, describe_server, list_differences
from tests.helpers.version_1_2_0 import Demonstration, load_command_outputs, restore_dump, unpack_file

pytestmark = pytest.mark.gate(postgresql=True)


def check_same_outputs(run: Run, target: Path | str, name: Demonstration) -> None:
    for command, expected in load_command_outputs(name).items():
        result = run("--db", target, *command.split())
        assert result.code == 0, result.err
        output = json.loads(result.out)
        if isinstance(expected, dict):  # a later version may add keys
            output = {key: output[key] for key in expected}
        assert output == expected, command

    verification = run("--db", target, "register", "verify")
    assert verification.code == 0, verification.out
    assert "Aucune anomalie dans le registre" in verification.out


@pytest.mark.parametrize("name", ["club", "cluster"])
def test_upgraded_file_keeps_its_reports_debts_and_minute_book(run: Run, tmp_path: Path, name: Demonstration) -> None:
    check_same_outputs(run, unpack_file(name, tmp_path), name)


@pytest.mark.postgresql
def test_upgraded_server_keeps_its_reports_debts_and_minute_book(run: Run, server: str) -> None:
    check_same_outputs(run, restore_dump(server), "cluster")


@pytest.mark.release
@pytest.mark.postgresql
def test_backup_before_the_upgrade_of_a_server_is_a_file_of_1_2_0(run: Run, server: str, tmp_path: Path) -> None:
    Store.open(restore_dump(server)).close()

    (backup,) = backups_root().glob("*/*.secretariat")
    assert read_backup(backup).is_before_upgrade
    assert read_file_revision(backup) == "0062"
    assert not list_differences(describe_file(unpack_file("cluster", tmp_path)), describe_file(backup))

    restored = tmp_path / "restored.secretariat"
    assert run("restore", backup, restored).code == 0
    check_same_outputs(run, restored, "cluster")


@pytest.mark.release
@pytest.mark.postgresql
def test_file_of_1_2_0_is_copied_to_a_server_as_it_is(run: Run, server: str, tmp_path: Path) -> None:
    url = server.format(name="copied_from_1_2_0")
    assert run("copy", unpack_file("cluster", tmp_path), url).code == 0

    assert not list_differences(describe_server(restore_dump(server)), describe_server(url))
    check_same_outputs(run, url, "cluster")


@pytest.mark.release
def test_backup_before_the_upgrade_of_a_file_can_be_read_and_stays_as_it_is(run: Run, tmp_path: Path) -> None:
    file = unpack_file("club", tmp_path)
    Store.open(file).close()
    (backup,) = list_backups(file)
    before = backup.path.read_bytes()

    check_same_outputs(run, backup.path, "club")
    assert read_file_revision(backup.path) == "0062"
    assert backup.path.read_bytes() == before


def test_features_stay_switched_on_under_their_own_names(tmp_path: Path) -> None:
    switches = """UPDATE association SET enabled_features = '["bank", "bookkeeping", "mobile_checkin"]'"""

    with closing(Store.open(unpack_file("club", tmp_path, switches))) as store, store.read() as unit:
        assert load_association(unit.session).enabled_features == ["accounts_tab", "bank"]
        assert "accounts_tab" in load_enabled_features(unit.session)


def test_actions_of_1_2_0_can_be_neither_undone_nor_redone(tmp_path: Path) -> None:
    last_id = "(SELECT max(id) FROM journal_entry WHERE is_undoable)"
    file = unpack_file(
        "club",
        tmp_path,
        "UPDATE journal_entry SET seat = 'office' WHERE is_undoable",
        f"UPDATE journal_entry SET undone_by = id WHERE id = {last_id}",
    )

    with closing(Application(Store.open(file, workstation="office"))) as app:
        with pytest.raises(NothingToUndoError, match="ne peut plus"):
            app.undo()
        with pytest.raises(NothingToUndoError, match="rien à"):
            app.redo()

        app.association.set_feature_enabled("bank", False)
        app.undo()
        assert "bank" in app.enabled_features


def test_records_merged_by_1_2_0_can_be_separated(tmp_path: Path, clock: FixedClock) -> None:
    kept_id = 5
    absorbed_id = 15

    with closing(Application(Store.open(unpack_file("merged", tmp_path), clock=clock))) as app:
        assert absorbed_id not in {row.id for row in app.overview.rows()}
        app.merge.unmerge(1)

        assert {kept_id, absorbed_id} <= {row.id for row in app.overview.rows()}
        assert app.store.check_integrity() == "ok"


@pytest.mark.release
@pytest.mark.parametrize("kind", ["press_release", "pledge_request", "pledge_certificate"])
def test_queued_mail_that_nothing_can_check_any_more_is_not_sent(tmp_path: Path, kind: str) -> None:
    of_releases = "mailing_id IN (SELECT id FROM mailing WHERE kind = 'press_release')"
    file = unpack_file(
        "cluster",
        tmp_path,
        f"UPDATE message SET state = 'waiting', sent_on = NULL WHERE {of_releases}",
        f"UPDATE mailing SET kind = '{kind}', title = 'En attente' WHERE kind = 'press_release'",
    )

    with closing(open_association(file, Settings())) as app:
        (mailing,) = (row for row in app.outbox.mailings() if row.title == "En attente")
        assert {message.state for message in app.outbox.messages(mailing.id)} == {MessageState.WITHDRAWN}
