"""Test that volunteers take turns in an association shared through a folder, and that lost work is reported."""

from __future__ import annotations

import json
import os
import shutil
import sqlite3
import subprocess
import sys
from datetime import datetime, timedelta
from pathlib import Path, PureWindowsPath

import pytest
from sqlalchemy import select

from secretariat import bootstrap
from secretariat.core.clock import read_system_time
from secretariat.core.encryption import EncryptionKey, encrypt_bytes, register_key
from secretariat.core.i18n import set_language
from secretariat.core.lock_preserving_file_reads import build_sqlite_uri
from secretariat.core.questions import answering
from secretariat.core.roles import Role
from secretariat.core.workstation_settings import Settings
from secretariat.db.backups.backup_restore import restore_backup
from secretariat.db.backups.repair import repair_file
from secretariat.db.errors import ReadOnlyError, WrongFileError
from secretariat.db.file_encryption import change_file_key
from secretariat.db.raw_sqlite import raw_connection, read_file_key
from secretariat.db.sharing.missing_actions import list_missing_actions
from secretariat.db.sharing.shared_folder import NotPublishedError, build_busy_error
from secretariat.db.sharing.sharing_links import announce_move, find_shared_original, start_sharing
from secretariat.db.sharing.work_notes import get_notes_folder
from secretariat.features.association.models import Association
from secretariat.features.association.user_accounts import SaveUserAccount
from tests.helpers.encrypted_files import needs_sqlcipher
from tests.helpers.services.mail_sample import add_recipient, build_email, queue_messages, states
from tests.helpers.shared_association import Volunteer, create_club, list_amounts, pay
from tests.helpers.stress_rounds import long_timeout, rounds

pytestmark = pytest.mark.release  # damaged, encrypted or shared files

ROOT = Path(__file__).resolve().parents[2]


def test_volunteers_who_take_turns_see_each_others_payments(
    marie: Volunteer, paul: Volunteer, shared_file: Path
) -> None:
    for volunteer, amount in ((marie, 1), (paul, 2), (marie, 3), (paul, 4)):
        app = volunteer.open()
        assert app.store.file.parent != shared_file.parent
        pay(app, amount)
        assert [path.suffix for path in shared_file.parent.iterdir() if path.is_file()] == [".secretariat"]
        volunteer.close()

    app = marie.open()
    assert list_amounts(app) == [1, 2, 3, 4]
    assert app.store.check_integrity() == "ok"
    assert list_missing_actions(app.store.file) == []


def test_second_volunteer_can_only_read_and_sees_who_is_working(marie: Volunteer, paul: Volunteer) -> None:
    pay(marie.open(), 1)
    marie.app.shared_folder.publish()
    app = paul.open()
    assert list_amounts(app) == [1]
    with pytest.raises(ReadOnlyError, match="Marie travaille dans ce fichier depuis"):
        pay(app, 2)


def test_busy_message_gives_the_date_unless_it_is_today() -> None:
    set_language("fr")
    since = datetime(2026, 9, 3, 9, 12).astimezone()
    today = str(build_busy_error("Marie", since, since + timedelta(hours=1)))
    next_day = str(build_busy_error("Marie", since, since + timedelta(hours=30)))
    assert " ".join(today.split()) == "Marie travaille dans ce fichier depuis 9 h 12."
    assert next_day.split()[-7:] == ["le", "3", "septembre", "à", "9", "h", "12."]


def test_a_take_over_stops_the_first_writer_whose_last_payment_still_arrives(marie: Volunteer, paul: Volunteer) -> None:
    pay(marie.open(), 1)
    paul.open(takes_over=True)

    marie.refresh()
    with pytest.raises(ReadOnlyError, match="Paul travaille"):
        pay(marie.app, 2)

    # Marie's payment has arrived since Paul opened the file, so he has to open it again.
    paul.refresh()
    with pytest.raises(ReadOnlyError, match="plus récente"):
        pay(paul.app, 3)

    assert list_amounts(paul.open()) == [1]
    pay(paul.app, 3)


def test_a_fork_lists_the_missing_payments_and_the_number_used_twice(marie: Volunteer, paul: Volunteer) -> None:
    pay(marie.open(), 111)
    pay(marie.app, 112)
    pay(paul.open(takes_over=True), 222)
    paul.close()
    with pytest.raises(NotPublishedError):
        marie.close()

    app = marie.open()
    assert list_amounts(app) == [222]
    (report,) = list_missing_actions(app.store.file)
    assert [action.actor for action in report.actions] == ["Marie", "Marie"]
    assert [(number.lost.cents, number.current.cents) for number in report.duplicate_numbers] == [(11100, 22200)]

    version_app = bootstrap.open_association(report.version_file, marie.settings, read_only=True)
    assert list_amounts(version_app) == [111, 112]
    version_app.close()


def test_mail_queued_before_a_fork_is_marked_uncertain(marie: Volunteer, paul: Volunteer) -> None:
    app = marie.open()
    mailing = queue_messages(app, build_email(add_recipient(app, "Brume", "a@example.org"), "Brume", "a@example.org"))
    app.shared_folder.publish()
    pay(app, 111)  # this version is lost, with whatever it sent

    pay(paul.open(takes_over=True), 222)
    paul.close()
    with pytest.raises(NotPublishedError):
        marie.close()

    assert states(marie.open().outbox.messages(mailing)) == {"Brume": "uncertain"}


def test_work_done_without_the_stick_is_published_at_the_next_opening(
    marie: Volunteer, paul: Volunteer, shared_file: Path
) -> None:
    unplugged = shared_file.parent.rename(shared_file.parent.with_name("ailleurs"))
    assert "introuvable" in str(marie.open().store.read_only_error)

    pay(marie.open(takes_over=True), 1)
    with pytest.raises(NotPublishedError, match="gardées sur cet ordinateur"):
        marie.close()
    assert not shared_file.parent.exists()

    unplugged.rename(shared_file.parent)
    marie.open()
    marie.close()
    assert list_amounts(paul.open()) == [1]


def test_a_stick_under_another_drive_letter_is_used_once_she_agrees(
    marie: Volunteer, paul: Volunteer, shared_file: Path
) -> None:
    local_file = paul.open().store.file
    paul.close()
    paul.file = shared_file.parent.rename(shared_file.parent.with_name("F")) / shared_file.name
    with answering(lambda question: question.alternative == "Utiliser désormais ce dossier"):
        assert paul.open().store.file == local_file
    pay(paul.app, 1)


@pytest.mark.parametrize("arrived", [0.5, 1], ids=["half of the former copy", "the former copy"])
def test_nobody_starts_before_the_last_copy_has_arrived(
    marie: Volunteer, paul: Volunteer, shared_file: Path, arrived: float
) -> None:
    paul.open()
    paul.close()
    former = shared_file.read_bytes()
    pay(marie.open(), 1)
    marie.close()
    latest = shared_file.read_bytes()

    shared_file.write_bytes(former[: int(len(former) * arrived)])
    assert "pas encore arrivé" in str(paul.open().store.read_only_error)

    shared_file.write_bytes(latest)
    assert list_amounts(paul.open()) == [1]
    assert not paul.app.store.is_read_only


def test_a_conflicted_copy_is_reported_as_soon_as_it_appears(
    marie: Volunteer, paul: Volunteer, shared_file: Path
) -> None:
    pay(marie.open(), 1)
    former = shared_file.read_bytes()
    pay(paul.open(takes_over=True), 2)
    paul.close()
    conflicted = shared_file.rename(shared_file.with_name("Club-PC-PAUL.secretariat"))
    shared_file.write_bytes(former)

    marie.refresh()
    (report,) = list_missing_actions(marie.file)
    assert report.origin == "Club-PC-PAUL"
    assert [action.actor for action in report.actions] == ["Paul"]
    assert find_shared_original(conflicted) == shared_file
    assert not find_shared_original(shared_file)


def test_restored_backup_is_published_and_the_colleague_sees_his_lost_actions(
    marie: Volunteer, paul: Volunteer
) -> None:
    pay(marie.open(), 1)
    backup = marie.app.backup_now()
    marie.close()
    pay(paul.open(), 2)
    paul.close()
    marie.open()
    marie.close()

    restore_backup(backup.path, marie.file, now=read_system_time().astimezone())
    assert list_amounts(marie.open()) == [1]
    marie.close()

    assert list_amounts(paul.open()) == [1]
    (report,) = list_missing_actions(paul.app.store.file)
    assert [action.actor for action in report.actions] == ["Paul"]


@needs_sqlcipher
def test_a_password_set_by_one_volunteer_protects_the_folder_and_the_others_file(
    marie: Volunteer, paul: Volunteer, shared_file: Path
) -> None:
    paul.open()
    paul.close()
    marie.open()
    marie.close()

    key = EncryptionKey.generate()
    register_key(key)
    change_file_key(marie.file, key, now=read_system_time(), actor="Marie", workstation="Marie")

    marie.open()
    content = b"".join(file.read_bytes() for file in shared_file.parent.rglob("*") if file.is_file())
    assert [name for name in (b"Marie", b"Paul", b"Durand") if name in content] == []

    app = paul.open()
    assert read_file_key(app.store.file) == key
    assert "Marie travaille" in str(app.store.read_only_error)


def test_a_folder_that_has_another_association_of_the_same_name_is_refused(
    marie: Volunteer, shared_file: Path, tmp_path: Path
) -> None:
    (tmp_path / "autre").mkdir()
    other = create_club(tmp_path / "autre" / shared_file.name, Settings())
    before = shared_file.read_bytes()
    with pytest.raises(WrongFileError, match="Choisissez un autre dossier"):
        start_sharing(other, shared_file.parent)
    assert shared_file.read_bytes() == before


def test_another_association_put_in_the_folder_is_neither_taken_nor_overwritten(
    marie: Volunteer, shared_file: Path, tmp_path: Path
) -> None:
    shutil.copyfile(create_club(tmp_path / "Autre.secretariat", Settings()), shared_file)
    before = shared_file.read_bytes()
    assert "une autre association" in str(marie.open().store.read_only_error)
    pay(marie.open(takes_over=True), 1)
    with pytest.raises(NotPublishedError):
        marie.close()
    assert shared_file.read_bytes() == before


def test_autosave_after_a_publication_is_not_a_fork(marie: Volunteer, paul: Volunteer) -> None:
    def type_text(text: str) -> None:
        with marie.app.store.write("Typed") as unit:
            unit.session.scalars(select(Association)).one().tagline = text
            unit.coalesce_autosave()

    marie.open()
    type_text("Le")
    marie.app.shared_folder.publish()
    paul.open()
    type_text("Le club")
    marie.close()
    assert paul.open().association.detail().tagline == "Le club"
    assert list_missing_actions(paul.app.store.file) == []


def test_a_computer_that_stops_sharing_keeps_its_file_to_itself(marie: Volunteer, paul: Volunteer) -> None:
    marie.open().shared_folder.stop_sharing()
    pay(marie.open(), 1)
    marie.close()
    assert list_amounts(paul.open()) == []
    assert not paul.app.store.is_read_only


def test_a_repaired_file_is_never_published_over_a_sound_copy(marie: Volunteer, paul: Volunteer) -> None:
    pay(paul.open(), 11)
    paul.app.shared_folder.publish()
    marie.open()
    marie.close()
    paul.close()

    # Damage Marie's file: zero the root page of the payments.
    with raw_connection(marie.file) as connection:
        (page,) = connection.execute("SELECT rootpage FROM sqlite_master WHERE name = 'ledger_transaction'").fetchone()
    with marie.file.open("rb+") as stream:
        stream.seek((page - 1) * 4096)
        stream.write(bytes(4096))

    marie.activate()
    repair_file(marie.file, now=read_system_time().astimezone())
    pay(marie.open(), 12)
    marie.close()
    assert list_amounts(paul.open()) == [11, 12]


@needs_sqlcipher
def test_a_fork_does_not_undo_the_password(marie: Volunteer, paul: Volunteer, shared_file: Path) -> None:
    pay(paul.open(), 1)

    marie.activate()
    key = EncryptionKey.generate()
    register_key(key)
    change_file_key(marie.file, key, now=read_system_time(), actor="Marie", workstation="Marie")

    paul.close()
    with answering(lambda _question: True):
        assert list_amounts(marie.open()) == [1]
    assert read_file_key(marie.file) == read_file_key(shared_file) == key
    assert list_missing_actions(marie.file) == []


def test_note_under_an_unknown_key_is_reported_as_a_copy_not_yet_arrived_until_a_take_over(
    paul: Volunteer, shared_file: Path
) -> None:
    (get_notes_folder(shared_file) / "Marie.json").write_bytes(encrypt_bytes(b"{}", EncryptionKey.generate()))
    assert "pas encore arrivée" in str(paul.open().store.read_only_error)
    paul.open(takes_over=True)
    assert not paul.open().store.is_read_only


def test_sharing_a_file_in_its_own_folder_does_not_undo_an_earlier_restore(paul: Volunteer, tmp_path: Path) -> None:
    (tmp_path / "OneDrive").mkdir()
    paul.file = create_club(tmp_path / "OneDrive" / "Judo.secretariat", paul.settings)
    backup = tmp_path / "backup.secretariat"
    paul.open().copy_to(backup)
    pay(paul.app, 99)
    paul.close()

    shutil.copyfile(paul.file, paul.file.with_stem("Judo - copie"))
    restore_backup(backup, paul.file, now=read_system_time().astimezone())

    start_sharing(paul.file, paul.file.parent)
    assert list_amounts(paul.open()) == []


def test_restoring_over_unseen_work_of_a_colleague_reports_it_as_missing(marie: Volunteer, paul: Volunteer) -> None:
    backup = marie.open().backup_now()
    marie.close()
    pay(paul.open(), 2)
    paul.close()

    marie.activate()
    restore_backup(backup.path, marie.file, now=read_system_time().astimezone())
    assert not marie.open().store.is_read_only
    assert [action.actor for report in list_missing_actions(marie.file) for action in report.actions] == ["Paul"]


def test_someone_whose_role_only_reads_blocks_nobody(marie: Volunteer, paul: Volunteer) -> None:
    marie.open().users.save(SaveUserAccount(name="Paul", role=Role.READ_ONLY))
    marie.close()
    paul.open().users.identify("Paul")
    paul.open()
    pay(marie.open(), 1)


def test_closing_a_command_keeps_the_others_out_while_the_window_is_open(marie: Volunteer, paul: Volunteer) -> None:
    marie.open()
    bootstrap.open_association(marie.file, marie.settings).close()
    assert "Marie travaille" in str(paul.open().store.read_only_error)
    marie.close()
    assert not paul.open().store.is_read_only


def test_file_copied_back_from_a_server_is_not_taken_for_a_copy_of_the_shared_file(
    marie: Volunteer, shared_file: Path
) -> None:
    marie.activate()
    copy = marie.file.with_name("Retour.secretariat")
    copy.write_bytes(shared_file.read_bytes())
    assert find_shared_original(copy)
    assert not find_shared_original(copy, moved_files=[str(marie.file)])


def test_a_move_to_a_server_stops_the_others(marie: Volunteer, paul: Volunteer) -> None:
    paul.open()
    marie.activate()
    announce_move(marie.file, "bureau/club")
    paul.refresh()
    with pytest.raises(ReadOnlyError, match="bureau/club"):
        pay(paul.app, 1)


def test_sqlite_accepts_the_address_of_a_file_on_a_windows_share() -> None:
    uri = build_sqlite_uri(PureWindowsPath(r"\\nas.invalid\asso\Été.secretariat"), "ro")
    assert uri == "file:////nas.invalid/asso/%C3%89t%C3%A9.secretariat?mode=ro"
    with pytest.raises(sqlite3.OperationalError, match="unable to open"):  # and not « invalid uri authority »
        sqlite3.connect(uri, uri=True)


def test_two_computers_of_the_same_name_do_not_both_write_in_a_synchronised_folder(
    marie: Volunteer, paul: Volunteer, tmp_path: Path
) -> None:
    (tmp_path / "Dropbox").mkdir()
    marie.file = paul.file = create_club(tmp_path / "Dropbox" / "Judo.secretariat", marie.settings)
    marie.open()
    assert "Marie travaille" in str(paul.open().store.read_only_error)


@pytest.mark.release
@pytest.mark.skipif(not hasattr(os, "fork"), reason="the simulation forks the processes that it kills")
@long_timeout
@needs_sqlcipher
def test_simulated_histories_lose_no_action_repeat_no_email_and_publish_nothing_in_clear() -> None:
    command = [sys.executable, "-m", "tests.helpers.sharing_simulation", str(rounds(12, 2_000))]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
    assert result.returncode == 0, result.stderr
    events = set(json.loads(result.stdout))
    assert {"kills", "conflicted copies", "offline periods", "actions reported as missing"} < events
    assert {"e-mails sent", "e-mails released", "protections", "key changes", "replayed copies", "questions"} < events
