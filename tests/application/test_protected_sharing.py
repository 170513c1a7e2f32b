"""Test that somebody who can write in the shared folder cannot weaken the protection of a colleague's file."""

from __future__ import annotations

import shutil
import sys
from pathlib import Path

import pytest

from secretariat.core.clock import read_system_time
from secretariat.core.encryption import EncryptionKey, KeyRequiredError, forget_keys, register_key
from secretariat.core.questions import ActionQuestion, answering
from secretariat.core.workstation_settings import Settings
from secretariat.db.backups.backup_restore import restore_backup
from secretariat.db.file_encryption import change_file_key
from secretariat.db.raw_sqlite import read_file_key
from secretariat.db.sharing.kept_versions import list_version_files
from secretariat.db.sharing.sharing_links import announce_move
from secretariat.db.sharing.work_notes import get_notes_folder
from tests.helpers.cli.runner import Run
from tests.helpers.encrypted_files import encrypt_file, protect_then_hide_sqlcipher
from tests.helpers.protection import find_readable_files
from tests.helpers.shared_association import Volunteer, create_club, list_amounts, pay

pytestmark = pytest.mark.release

JOIN = False  # the proposed answer to the question that a newcomer is asked


def open_and_close(volunteer: Volunteer, *answers: bool) -> Path:
    """Open and close the association, which must ask one question per answer, and return the local file."""
    asked: list[ActionQuestion] = []

    def answer(question: ActionQuestion) -> bool:
        asked.append(question)
        return answers[len(asked) - 1]

    with answering(answer):
        file = Path(volunteer.open().store.target)
    volunteer.close()
    assert len(asked) == len(answers)
    return file


def decrypt_file(file: Path) -> None:
    change_file_key(file, None, now=read_system_time(), actor="Paul", workstation="Paul")


def remove_protection_as_colleague(marie: Volunteer, paul: Volunteer) -> EncryptionKey:
    """Let Marie protect the file, then Paul decrypt it and record a payment of 1. Return Marie's key."""
    key = encrypt_file(open_and_close(marie))
    open_and_close(marie)
    decrypt_file(open_and_close(paul, JOIN))
    pay(paul.open(), 1)
    paul.close()
    return key


def test_refusing_a_colleagues_decrypted_version_keeps_the_protection(
    marie: Volunteer, paul: Volunteer, shared_file: Path
) -> None:
    key = remove_protection_as_colleague(marie, paul)

    files = open_and_close(marie, False), open_and_close(paul), open_and_close(marie), shared_file
    assert {read_file_key(file) for file in files} == {key}
    assert list_amounts(marie.open()) == []
    assert not marie.app.store.is_read_only


def test_a_colleagues_decrypted_version_can_be_taken_and_protected_again(
    marie: Volunteer, paul: Volunteer, shared_file: Path
) -> None:
    key = remove_protection_as_colleague(marie, paul)

    # Marie takes the version, and refuses to drop the protection.
    files = open_and_close(marie, True, False), open_and_close(paul), open_and_close(marie), shared_file
    assert {read_file_key(file) for file in files} == {key}
    assert list_amounts(marie.open()) == [1]
    assert not marie.app.store.is_read_only


def test_a_colleague_removes_the_protection_if_the_user_agrees(
    marie: Volunteer, paul: Volunteer, shared_file: Path
) -> None:
    remove_protection_as_colleague(marie, paul)

    # Marie takes the version, and agrees to drop the protection.
    files = open_and_close(marie, True, True), open_and_close(paul), open_and_close(marie), shared_file
    assert {read_file_key(file) for file in files} == {None}
    assert list_amounts(marie.open()) == [1]
    assert not marie.app.store.is_read_only


def test_a_former_key_never_comes_back_even_to_a_computer_that_joined_later(
    marie: Volunteer, paul: Volunteer, shared_file: Path, tmp_path: Path
) -> None:
    former = encrypt_file(open_and_close(marie))
    forged = Path(shutil.copy(marie.file, tmp_path / "forged"))
    key = encrypt_file(marie.file)
    open_and_close(marie)
    open_and_close(paul, JOIN)

    decrypt_file(forged)
    change_file_key(forged, former, now=read_system_time(), actor="Marie", workstation="Marie")
    shutil.copy(forged, shared_file)
    assert read_file_key(open_and_close(paul, True)) == read_file_key(shared_file) == key

    shutil.copy(forged, shared_file)
    forget_keys()
    register_key(key)
    marie.open(takes_over=True)  # she is not asked for the former key
    assert read_file_key(shared_file) == key


def test_a_computer_that_missed_a_change_of_key_still_takes_the_newer_key(
    marie: Volunteer, paul: Volunteer, shared_file: Path, tmp_path: Path
) -> None:
    encrypt_file(open_and_close(marie))
    open_and_close(marie)
    open_and_close(paul, JOIN)

    newer_key = encrypt_file(marie.file)
    decrypted = Path(shutil.copy(marie.file, tmp_path / "decrypted"))
    decrypt_file(decrypted)
    shutil.copy(decrypted, shared_file)

    open_and_close(paul, True, False)  # he keeps his key, with a journal that calls both keys former
    open_and_close(marie, False)
    assert read_file_key(open_and_close(paul)) == read_file_key(shared_file) == newer_key


def test_a_plain_conflicted_copy_is_kept_encrypted_and_removed_but_not_taken(
    marie: Volunteer, shared_file: Path, tmp_path: Path
) -> None:
    shutil.copy(shared_file, shared_file.with_stem("Club-ancien"))
    key = encrypt_file(open_and_close(marie))
    decrypt_file(Path(shutil.copy(marie.file, shared_file.with_stem("Club-PC"))))

    assert read_file_key(open_and_close(marie)) == key
    assert [read_file_key(file) for file in list_version_files(marie.file)] == [key, key]
    assert find_readable_files(shared_file.parent, ["Durand"]) == set()


def test_a_plain_file_in_the_place_of_the_shared_copy_is_not_opened_instead(
    marie: Volunteer, shared_file: Path, tmp_path: Path
) -> None:
    local_file = marie.file
    encrypt_file(local_file)
    marie.file = shared_file
    shutil.copy(create_club(tmp_path / "Sosie.secretariat", marie.settings), shared_file)
    assert open_and_close(marie) == local_file

    shutil.rmtree(get_notes_folder(shared_file))
    assert open_and_close(marie) == local_file


def test_a_lost_local_file_does_not_lose_the_protection(marie: Volunteer, shared_file: Path) -> None:
    key = encrypt_file(marie.file)
    marie.file.unlink()
    assert read_file_key(open_and_close(marie, False)) == read_file_key(shared_file) == key


def test_a_restored_plain_backup_is_published_under_the_key_of_the_folder(
    marie: Volunteer, paul: Volunteer, shared_file: Path, tmp_path: Path
) -> None:
    backup = Path(shutil.copy(shared_file, tmp_path / "backup.secretariat"))
    restore_backup(backup, open_and_close(paul, JOIN), now=read_system_time().astimezone())
    key = encrypt_file(open_and_close(marie))
    open_and_close(marie)
    assert read_file_key(open_and_close(paul)) == read_file_key(shared_file) == key


def test_a_plain_note_does_not_send_a_protected_association_to_a_server(marie: Volunteer) -> None:
    announce_move(marie.file, "pirate/club")
    encrypt_file(marie.file)
    assert not marie.open().store.is_read_only


def test_a_command_asks_before_it_uses_a_file_that_lost_its_protection(
    run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    plain = create_club(tmp_path / "Club.secretariat", Settings())
    file = Path(shutil.copy(plain, tmp_path / "seul.secretariat"))
    key = encrypt_file(file)
    shutil.copy(plain, file)

    result = run("--db", file, "history")
    assert result.code == 1
    assert "terminal" in result.err
    assert read_file_key(file) is None

    # In a terminal, the first answer protects the file again.
    monkeypatch.setattr(sys.stdin, "isatty", lambda: True)
    monkeypatch.setattr("builtins.input", lambda: "1")
    assert run("--db", file, "history").code == 0
    assert read_file_key(file) == key


def test_an_old_plain_copy_is_replaced_without_waiting_for_a_change(marie: Volunteer, shared_file: Path) -> None:
    plain = shared_file.read_bytes()
    key = encrypt_file(marie.file)
    folder = marie.open().shared_folder
    shared_file.write_bytes(plain)
    folder.refresh()
    assert read_file_key(shared_file) == key


def test_without_sqlcipher_a_protected_shared_copy_is_not_replaced_by_the_plain_one(
    marie: Volunteer, paul: Volunteer, shared_file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    open_and_close(marie)
    protect_then_hide_sqlcipher(shared_file, monkeypatch)
    before = shared_file.read_bytes()

    for volunteer in (marie, paul):  # she has a plain local file, and he is joining
        with pytest.raises(KeyRequiredError, match=r"Python 3\.11 à 3\.14"):
            volunteer.open()

    assert shared_file.read_bytes() == before
