"""Test that an encrypted file works like a plain one, leaks nothing, and survives a wrong key or a crash."""

from __future__ import annotations

import os
import shutil
import signal
import sqlite3
import subprocess
import sys
from datetime import UTC, datetime
from itertools import count
from pathlib import Path
from typing import Any

import pytest

from secretariat.core import encryption
from secretariat.core.atomic_write import write_atomically
from secretariat.core.draft_storage import drafts_file, read_drafts, write_drafts
from secretariat.core.encryption import KEY_VARIABLE, EncryptionKey, KeyRequiredError, encrypt_bytes, register_key
from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.lock_preserving_file_reads import is_database, read_user_file
from secretariat.core.user_dirs import logs_folder
from secretariat.core.workstation_settings import Settings
from secretariat.db.backups.backup import list_backups, make_backup, verify_newest_backup
from secretariat.db.backups.backup_mirror import list_mirrored_backups, set_backup_mirror, sync_backup_mirror
from secretariat.db.backups.backup_restore import restore_backup
from secretariat.db.backups.repair import repair_file
from secretariat.db.backups.verified_copy import DamagedSourceError, copy_database, copy_database_under_key
from secretariat.db.error_translation import translate_access_error
from secretariat.db.errors import DamagedFileError
from secretariat.db.file_encryption import change_file_key, list_outdated_copies, reencrypt_copies
from secretariat.db.raw_sqlite import raw_connection, read_file_key
from secretariat.db.secure_erase import wipe_file
from secretariat.db.sharing.kept_versions import keep_version
from secretariat.db.store import Store
from secretariat.features.members.models import Category
from tests.helpers.encrypted_files import PAGE_SIZE, encrypt_file, needs_sqlcipher, read_clear_pages
from tests.helpers.shared_association import create_club
from tests.helpers.writer_process import PROCESSES

pytestmark = [needs_sqlcipher, pytest.mark.release]  # damaged, encrypted or shared files

NOW = datetime(2027, 6, 1, 12, tzinfo=UTC)
SECRET = "Marguerite Dupuis"
LONG_NAME = "long " * 4_000 + "THE END"  # stored twice: in an index, then in its row


@pytest.fixture
def file(empty_file: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Create a plain file with a name in it, in a process that knows no key."""
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "home"))
    monkeypatch.setattr(encryption, "_keys", {})
    copy = Path(shutil.copy(empty_file, tmp_path / "amis.secretariat"))
    _add_category(copy, SECRET)
    return copy


def _add_category(file: Path, name: str) -> None:
    store = Store.open(file)
    with store.write("Added") as unit:
        unit.add(Category(name=name))
    store.close()


def _read_names(file: Path) -> set[str]:
    store = Store.open(file)
    try:
        assert store.check_integrity() == "ok"
        with store.read() as unit:
            return {category.name for category in unit.session.query(Category)}
    finally:
        store.close()


def _flip_bit(file: Path, offset: int) -> None:
    content = bytearray(file.read_bytes())
    content[offset] ^= 1
    file.write_bytes(content)


def _find_readable(folder: Path, text: str) -> list[Path]:
    return [path for path in folder.rglob("*") if path.is_file() and text.encode() in path.read_bytes()]


def _dump(file: Path) -> dict[str, list[Any]]:
    with raw_connection(file) as connection:
        names = [name for (name,) in connection.execute("SELECT name FROM sqlite_master WHERE type = 'table'")]
        return {name: sorted(connection.execute(f'SELECT * FROM "{name}"'), key=repr) for name in names}


def test_encrypted_then_decrypted_copy_has_the_same_rows(demo: Path, tmp_path: Path) -> None:
    copy_database_under_key(demo, tmp_path / "protected", key=EncryptionKey.generate())
    copy_database_under_key(tmp_path / "protected", tmp_path / "plain", key=None)
    assert _dump(demo) == _dump(tmp_path / "protected") == _dump(tmp_path / "plain")
    assert read_file_key(tmp_path / "plain") is None


def test_no_copy_holds_a_readable_name_after_reencryption(file: Path, tmp_path: Path) -> None:
    # Leave five plain copies: a backup, its mirror, the file that a restoration replaces, an upgrade copy and a kept
    # version.
    (tmp_path / "stick").mkdir()
    set_backup_mirror(file, tmp_path / "stick")
    backup = make_backup(file, now=NOW, member_count=0)
    sync_backup_mirror(file)
    restore_backup(backup.path, file, now=NOW)
    keep_version(backup.path, file)
    copy_database(file, file.with_stem("amis-avant-0037"))

    key = encrypt_file(file)
    assert sorted(list_outdated_copies(file)) == sorted(_find_readable(tmp_path, SECRET))

    assert len(reencrypt_copies(file)) == 5
    assert _find_readable(tmp_path, SECRET) == []
    assert list_outdated_copies(file) == []
    assert verify_newest_backup(file).path == backup.path
    assert read_file_key(backup.path) == key
    assert list(tmp_path.rglob("*partial*")) == []


def test_the_encrypt_command_leaves_no_plain_draft_or_conflicted_copy(run: Any, tmp_path: Path) -> None:
    (tmp_path / "Dropbox").mkdir()
    file = create_club(tmp_path / "Dropbox" / "Club.secretariat", Settings())
    shutil.copy(file, file.with_stem("Club (conflit)"))
    drafts = {"member:new": {"name": "Durand"}}
    write_drafts(drafts_file(str(file)), drafts, None)

    assert run("--db", file, "encrypt").code == 0
    assert _find_readable(tmp_path, "Durand") == _find_readable(logs_folder().parent, "Durand") == []
    assert read_drafts(drafts_file(str(file))) == drafts


@pytest.mark.parametrize(
    ("free", "expected"), [(0, "is full"), (1 << 30, "not responding")], ids=["no free space", "a gigabyte free"]
)
def test_sqlciphers_vague_disk_error_is_explained_by_the_free_space(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, free: int, expected: str
) -> None:
    usage = shutil.disk_usage(tmp_path)._replace(free=free)
    monkeypatch.setattr(shutil, "disk_usage", lambda _folder: usage)
    error = sqlite3.OperationalError("disk I/O error")
    error.sqlite_errorname = "SQLITE_IOERR"
    assert expected in translate_access_error(error, tmp_path / "amis.secretariat").message


def test_commands_encrypt_use_change_and_remove_the_key(
    run: Any, demo: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def forget_keys_but(text: str) -> None:
        monkeypatch.setattr(encryption, "_keys", {})
        monkeypatch.setenv(KEY_VARIABLE, text)

    make_backup(demo, now=NOW, member_count=184)

    # The first command encrypts the file and the second changes its key. Each prints the key last.
    for _round in range(2):
        result = run("--db", demo, "encrypt")
        assert result.code == 0, result.err
        forget_keys_but(result.out.splitlines()[-1])
        assert list_outdated_copies(demo) == []
        assert verify_newest_backup(demo) is not None

    # Other commands work with the key, and leave nothing readable.
    copy = tmp_path / "copy.secretariat"
    for command in (("--db", demo, "backup", copy), ("restore", copy, demo), ("repair", demo), ("--db", demo, "check")):
        assert run(*command).code == 0, command
    assert _find_readable(tmp_path, "Arvenne") == _find_readable(tmp_path, "FR76") == []

    # Decrypting also decrypts the backups. The history shows all three changes.
    assert run("--db", demo, "decrypt").code == 0
    forget_keys_but("")
    history = run("--db", demo, "history").out
    for text in ("Fichier protégé", "Clé de secours du fichier changée", "Protection par mot de passe"):
        assert text in history
    assert {read_file_key(backup.path) for backup in list_backups(demo)} == {None}


@pytest.mark.parametrize("given", ["", EncryptionKey(bytes(16)).text], ids=["missing", "wrong"])
def test_commands_report_a_missing_or_wrong_key_and_change_nothing(
    run: Any, file: Path, monkeypatch: pytest.MonkeyPatch, given: str
) -> None:
    plain = Path(shutil.copy(file, file.with_stem("plain")))
    encrypt_file(file)
    monkeypatch.setattr(encryption, "_keys", {})
    monkeypatch.setenv(KEY_VARIABLE, given)
    before = file.read_bytes()

    for command in (
        ("--db", file, "check"),
        ("--db", file, "encrypt"),
        ("repair", file),
        ("restore", plain, file),
        ("restore", file, plain),
    ):
        result = run(*command)
        assert result.code == 1, command
        assert result.out == "", command
        assert KEY_VARIABLE in result.err, command

    assert file.read_bytes() == before
    assert list(file.parent.glob("amis*")) == [file]


def test_backup_under_a_forgotten_key_is_skipped_and_not_marked_damaged(file: Path, tmp_path: Path) -> None:
    encrypt_file(file)
    make_backup(file, now=NOW, member_count=0)
    key = encrypt_file(file)
    encryption._keys.clear()
    register_key(key)

    set_backup_mirror(file, tmp_path)
    assert verify_newest_backup(file) is None
    assert sync_backup_mirror(file) is None
    assert list_outdated_copies(file) == []
    assert [backup.is_damaged for backup in list_backups(file)] == [False]


def test_a_plain_backup_is_encrypted_when_it_is_mirrored_or_restored(file: Path, tmp_path: Path) -> None:
    backup = make_backup(file, now=NOW, member_count=0)
    key = encrypt_file(file)

    (tmp_path / "stick").mkdir()
    set_backup_mirror(file, tmp_path / "stick")
    sync_backup_mirror(file)
    restore_backup(backup.path, file, now=NOW)
    assert read_file_key(file) == read_file_key(list_mirrored_backups(file)[0].path) == key


def test_a_file_that_lost_its_header_is_not_repaired_from_an_older_plain_backup(file: Path) -> None:
    make_backup(file, now=NOW.replace(day=1), member_count=0)
    encrypt_file(file)
    make_backup(file, now=NOW.replace(day=2), member_count=0)
    file.write_bytes(bytes(PAGE_SIZE) + file.read_bytes()[PAGE_SIZE:])
    encryption._keys.clear()

    with pytest.raises(KeyRequiredError):
        repair_file(file, now=NOW)


@pytest.mark.parametrize("place", ["prefix", "identifier", "first page", "free page", "end of a long value"])
def test_a_flipped_bit_is_found_is_never_copied_and_is_repaired(
    file: Path, place: str, capfd: pytest.CaptureFixture[str]
) -> None:
    key = encrypt_file(file)
    _add_category(file, LONG_NAME)
    with raw_connection(file, mode="rw") as connection:  # leave some free pages in the file
        connection.executescript("CREATE TABLE freed AS SELECT zeroblob(50000); DROP TABLE freed")
    make_backup(file, now=NOW, member_count=0)

    pages = read_clear_pages(file)
    offsets = {
        "prefix": 2,
        "identifier": 12,
        "first page": 60,
        "free page": pages.rindex(bytes(PAGE_SIZE)) + 2_000,
        "end of a long value": pages.rindex(b"THE END"),
    }
    _flip_bit(file, offsets[place])

    with pytest.raises(DamagedFileError):
        Store.open(file)
    with pytest.raises(DamagedSourceError):
        copy_database(file, file.with_stem("copy"))

    assert repair_file(file, now=NOW).missing == 0
    assert _read_names(file) == {SECRET, LONG_NAME}
    assert read_file_key(file) == key
    assert capfd.readouterr().err == ""


def test_a_long_value_damaged_while_the_file_is_open_goes_into_no_backup(file: Path) -> None:
    """SQLCipher reads a damaged page as zeros, which no check of the structure notices at the end of a value."""
    encrypt_file(file)
    _add_category(file, LONG_NAME)
    offset = read_clear_pages(file).rindex(b"THE END")
    store = Store.open(file)
    with store.write("Added") as unit:  # pages are not checked one by one while the WAL holds some
        unit.add(Category(name="Dernière"))
    store.stop_background_checkpoints()
    _flip_bit(file, offset)

    with pytest.raises(DamagedSourceError):
        make_backup(file, now=NOW, member_count=0)
    assert store.check_integrity() != "ok"
    store.close()

    assert repair_file(file, now=NOW).lost["category"] == 1
    assert _read_names(file) == {SECRET, "Dernière"}


def test_an_open_encrypted_file_keeps_its_locks_and_is_neither_read_nor_overwritten(file: Path) -> None:
    key = encrypt_file(file)
    store = Store.open(file)
    assert store.key == read_file_key(file) == key

    # The open file is refused as an input and as an output.
    with pytest.raises(UserError):
        read_user_file(file, 100)
    with pytest.raises(UserError), write_atomically(file):
        pass

    # After these other uses of the file, another process must still find it locked.
    make_backup(file, now=NOW, member_count=0)
    copy_database_under_key(file, file.with_stem("plain"), key=None)
    assert wipe_file(file)

    script = "import sys, pathlib, secretariat.db.file_checks as m; m.check_file_not_open(pathlib.Path(sys.argv[1]))"
    other = subprocess.run(
        [sys.executable, "-c", script, file], env=os.environ | {KEY_VARIABLE: key.text}, capture_output=True
    )
    store.close()
    assert b"InfrastructureError" in other.stderr


def test_an_encrypted_draft_is_not_taken_for_a_database(tmp_path: Path) -> None:
    (tmp_path / "draft").write_bytes(encrypt_bytes(bytes(PAGE_SIZE), EncryptionKey.generate()))
    assert not is_database(tmp_path / "draft")


def test_an_open_file_is_not_encrypted(file: Path) -> None:
    store = Store.open(file)
    with pytest.raises(InfrastructureError):
        encrypt_file(file)
    store.close()

    assert read_file_key(file) is None
    assert list(file.parent.glob("*partial*")) == []


def test_a_damaged_file_is_not_encrypted(file: Path) -> None:
    _flip_bit(file, file.read_bytes().index(SECRET.encode()))
    with pytest.raises(DamagedSourceError):
        encrypt_file(file)

    assert read_file_key(file) is None
    assert list(file.parent.glob("*partial*")) == []


def _encrypt_and_die(file: Path, key: EncryptionKey, fatal_step: int) -> None:
    """Encrypt a file, and get killed just before the n-th time that a file is connected to, renamed or removed."""
    steps = count()

    def on_event(event: str, _arguments: object) -> None:
        if event in ("os.rename", "os.remove", "os.chmod", "sqlite3.connect") and next(steps) == fatal_step:
            os.kill(os.getpid(), getattr(signal, "SIGKILL", signal.SIGTERM))

    sys.addaudithook(on_event)
    change_file_key(file, key, now=NOW, actor="Marie", workstation="PC")


@pytest.mark.release
def test_a_kill_at_any_step_of_encryption_leaves_one_usable_file(file: Path, tmp_path: Path) -> None:
    key = EncryptionKey.generate()
    outcomes = set()
    register_key(key)

    for step in count(0, 2):
        folder = tmp_path / str(step)
        folder.mkdir()
        victim = Path(shutil.copy(file, folder))
        process = PROCESSES.Process(target=_encrypt_and_die, args=(victim, key, step))
        process.start()
        process.join()
        if process.exitcode == 0:
            break

        assert process.exitcode != 1  # killed, not stopped by an exception
        outcomes.add(read_file_key(victim))
        assert _find_readable(folder, SECRET) == ([] if read_file_key(victim) else [victim]), step
        assert _read_names(victim) == {SECRET}, step
    assert outcomes == {None, key}


def test_a_former_online_mirror_is_encrypted_and_its_history_mentioned(run: Any, tmp_path: Path) -> None:
    online = tmp_path / "OneDrive"
    online.mkdir()
    file = create_club(tmp_path / "Club.secretariat", Settings())
    _add_category(file, SECRET)
    set_backup_mirror(file, online)
    make_backup(file, now=NOW, member_count=0)
    sync_backup_mirror(file)
    set_backup_mirror(file, None)

    result = run("--db", file, "encrypt")
    assert _find_readable(online, SECRET) == []
    assert "OneDrive" in result.err
