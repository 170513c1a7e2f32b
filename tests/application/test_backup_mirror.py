"""Test which disks receive the backups, what a full one loses, and that nothing plain joins protected backups."""

from __future__ import annotations

import errno
import shutil
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.encryption import KEY_VARIABLE, forget_keys, register_key
from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.lock_preserving_file_reads import read_encrypted_header
from secretariat.core.workstation_settings import Settings
from secretariat.db.backups import verified_copy
from secretariat.db.backups.backup_restore import restore_backup
from secretariat.db.file_encryption import change_file_key, reencrypt_copies
from secretariat.db.raw_sqlite import read_file_key
from secretariat.db.table_copy import copy_tables
from secretariat.features.association.commands import SetTemplate
from tests.helpers.encrypted_files import encrypt_file
from tests.helpers.postgresql import execute_on
from tests.helpers.shared_association import create_club

pytestmark = pytest.mark.release


class Computer:
    """Open ``target`` with this computer's settings, a day later each time."""

    def __init__(self, name: str, root: Path, clock: FixedClock, monkeypatch: pytest.MonkeyPatch) -> None:
        self.home = root / name
        self.file = root / f"{name}.secretariat"
        self.target = str(self.file)
        self.settings = Settings(actor=name, seat=name)
        self.clock = clock
        self._monkeypatch = monkeypatch

    def activate(self) -> None:
        self._monkeypatch.setenv("SECRETARIAT_HOME", str(self.home))

    def open(self) -> Application:
        self.activate()
        self.clock.instant += timedelta(days=1)
        return bootstrap.open_association(self.target, self.settings, clock=self.clock)

    def choose_mirror(self, folder: Path) -> None:
        app = self.open()
        try:
            app.backup_manager.set_mirror(folder)
        finally:
            app.close()

    def work(self) -> Application:
        """Change something and close, which makes a backup."""
        app = self.open()
        app.association.set_template(SetTemplate(name="convocation", body=f"{self.clock.now()}"))
        app.close()
        return app

    def read(self, method: str) -> Any:
        app = self.open()
        result = getattr(app.backup_manager, method)()
        app.close_without_backup()
        return result


@pytest.fixture
def stick(tmp_path: Path) -> Path:
    (tmp_path / "E").mkdir()
    return tmp_path / "E"


@pytest.fixture
def laptop(tmp_path: Path, stick: Path, clock: FixedClock, monkeypatch: pytest.MonkeyPatch) -> Computer:
    computer = Computer("laptop", tmp_path, clock, monkeypatch)
    computer.activate()
    create_club(computer.file, computer.settings)
    computer.choose_mirror(stick)
    return computer


def _list_backups(folder: Path) -> list[Path]:
    return sorted(folder.rglob("20*.secretariat"))


def _list_plain(folder: Path) -> list[Path]:
    return [backup for backup in _list_backups(folder) if read_encrypted_header(backup) is None]


def test_another_stick_with_the_same_letter_receives_nothing_and_counts_as_unplugged(
    laptop: Computer, stick: Path
) -> None:
    own = stick.rename(stick.with_name("drawer"))
    stick.mkdir()

    laptop.work()

    assert list(stick.iterdir()) == []
    assert not laptop.read("status").is_mirror_available

    count = len(_list_backups(own))
    stick.rmdir()
    own.rename(stick)
    laptop.open().close()
    assert len(_list_backups(stick)) == count + 1


def test_a_renamed_file_keeps_its_mirror(laptop: Computer, stick: Path) -> None:
    count = len(_list_backups(stick))
    laptop.target = str(laptop.file.rename(laptop.file.with_stem("other name")))
    laptop.work()

    assert len(list(stick.iterdir())) == 1
    assert len(_list_backups(stick)) == count + 1


def test_choosing_the_association_s_own_subfolder_nests_no_other_in_it(laptop: Computer, stick: Path) -> None:
    (subfolder,) = stick.iterdir()
    laptop.choose_mirror(subfolder)
    assert laptop.read("status").mirror == stick


def test_a_folder_that_cannot_be_written_leaves_the_former_choice(laptop: Computer, stick: Path) -> None:
    with pytest.raises(InfrastructureError):
        laptop.choose_mirror(laptop.file)
    assert laptop.read("status").mirror == stick


def _limit_backups(stick: Path, room: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """Make the stick full as soon as it holds ``room`` backups."""
    create_file = verified_copy.create_private_file

    def create_unless_full(file: Path) -> None:
        if file.is_relative_to(stick) and len(_list_backups(stick)) >= room:
            raise OSError(errno.ENOSPC, "No space left on device")
        create_file(file)

    monkeypatch.setattr(verified_copy, "create_private_file", create_unless_full)


def test_a_full_stick_drops_its_oldest_backup(laptop: Computer, stick: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    laptop.work()
    laptop.work()
    before = _list_backups(stick)
    _limit_backups(stick, len(before), monkeypatch)

    laptop.work()

    *kept, new = _list_backups(stick)
    assert kept == before[1:]
    assert new.name == _list_backups(laptop.home)[-1].name


def test_a_full_stick_keeps_its_last_intact_backup_even_if_a_later_one_looks_verified(
    laptop: Computer, stick: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    laptop.work()
    laptop.work()
    *_older, intact, damaged = _list_backups(stick)
    damaged.write_bytes(damaged.read_bytes().replace(b"Durand", b"Dupond"))
    _limit_backups(stick, 1, monkeypatch)

    with pytest.raises(InfrastructureError, match="plein"):
        laptop.work()

    assert _list_backups(stick) == [intact]


@pytest.fixture
def desktop(laptop: Computer, stick: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Computer:
    """Recover the association on a second computer, which protects it and its backups."""
    computer = Computer("desktop", tmp_path, laptop.clock, monkeypatch)
    computer.activate()
    restore_backup(_list_backups(stick)[-1], computer.file, now=laptop.clock.now())
    computer.choose_mirror(stick)
    encrypt_file(computer.file)
    reencrypt_copies(computer.file)
    computer.work()
    return computer


@pytest.mark.usefixtures("desktop")
def test_a_plain_file_is_told_of_a_later_protected_version_and_adds_nothing_to_its_folder(
    laptop: Computer, stick: Path
) -> None:
    forget_keys()

    laptop.work()

    assert _list_plain(stick) == []
    assert "version plus récente" in laptop.read("find_warning").title
    assert laptop.read("status").is_mirror_withheld
    with pytest.raises(UserError, match="Choisissez un autre dossier"):
        laptop.choose_mirror(stick)


def test_a_plain_backup_left_by_another_computer_is_encrypted(laptop: Computer, desktop: Computer, stick: Path) -> None:
    laptop.work()
    (subfolder,) = stick.iterdir()
    for file in laptop.home.rglob(f"{_list_backups(laptop.home)[-1].stem}.*"):  # as earlier versions did
        shutil.copy(file, subfolder)
    assert _list_plain(stick)

    desktop.open().close()

    assert _list_plain(stick) == []


def test_a_stick_that_was_unplugged_when_the_key_changed_is_protected_when_it_comes_back(
    laptop: Computer, stick: Path
) -> None:
    laptop.work()
    for _change in ("first key", "new key"):
        drawer = stick.rename(stick.with_name("drawer"))
        key = encrypt_file(laptop.file)
        reencrypt_copies(laptop.file)
        assert "«\u00a0E\u00a0»" in laptop.read("describe_unplugged_mirrors")

        drawer.rename(stick)
        laptop.open().close()

        assert len(_list_backups(stick)) > 1
        assert {read_file_key(backup) for backup in _list_backups(stick)} == {key}
        assert laptop.read("describe_unplugged_mirrors") == ""


def test_the_backups_that_a_command_was_told_to_keep_stay_plain_on_the_stick(
    laptop: Computer, stick: Path, run: Any
) -> None:
    pytest.importorskip("sqlcipher3")
    laptop.work()
    plain = _list_plain(stick)

    assert run("--yes", "--db", laptop.file, "encrypt", "--keep-backups").code == 0
    laptop.work()

    assert plain
    assert plain[-1] in _list_plain(stick)


def test_a_stick_that_is_chosen_receives_the_present_data(laptop: Computer, tmp_path: Path) -> None:
    other_stick = tmp_path / "F"
    other_stick.mkdir()
    app = laptop.open()
    app.association.set_template(SetTemplate(name="convocation", body="Saisi à l’instant"))

    app.backup_manager.set_mirror(other_stick)

    (backup,) = app.backup_manager.list_mirrored()
    assert backup.last.id == app.history()[0].id
    app.close_without_backup()


def test_backups_go_on_once_the_user_has_removed_the_protection(desktop: Computer, stick: Path) -> None:
    change_file_key(desktop.file, None, now=desktop.clock.now(), actor="", workstation="desktop")
    desktop.work()

    assert _list_plain(stick) == _list_backups(stick)[-1:]
    assert desktop.read("find_warning") is None


@pytest.fixture
def url(server: str) -> Iterator[str]:
    name = f"mirror_{uuid4().hex}"
    yield server.format(name=name)
    execute_on(server.format(name="postgres"), f"DROP DATABASE IF EXISTS {name} WITH (FORCE)")


@pytest.mark.postgresql
def test_the_backups_of_a_server_stay_under_the_key_of_its_file(
    laptop: Computer, stick: Path, url: str, tmp_path: Path
) -> None:
    key = encrypt_file(laptop.file)
    reencrypt_copies(laptop.file)
    laptop.target = copy_tables(str(laptop.file), url).destination
    before = _list_backups(tmp_path)

    forget_keys()
    laptop.work()
    assert _list_backups(tmp_path) == before
    assert laptop.read("find_warning").key_identifier == key.identifier

    register_key(key)
    laptop.work()
    assert len(set(_list_backups(tmp_path)) - set(before)) == 2  # here, and on the stick
    assert _list_plain(tmp_path) == []
    assert laptop.read("find_warning") is None


@pytest.mark.postgresql
def test_a_colleague_without_the_key_backs_the_server_up_only_once_she_agrees(
    laptop: Computer, url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    encrypt_file(laptop.file)
    colleague = Computer("colleague", tmp_path, laptop.clock, monkeypatch)
    colleague.target = copy_tables(str(laptop.file), url).destination
    forget_keys()

    colleague.work()
    assert _list_backups(colleague.home) == []

    colleague.read("accept_plain_backups")
    colleague.work()
    assert len(_list_plain(colleague.home)) == 1


@pytest.mark.postgresql
def test_the_commands_write_no_plain_copy_of_a_server_whose_file_was_protected(
    run: Any, laptop: Computer, url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    key = encrypt_file(laptop.file)
    copy_tables(str(laptop.file), url)
    forget_keys()
    copy = tmp_path / "copy.secretariat"

    listed = run("--db", url, "members", "list")
    assert listed.code == 0
    assert KEY_VARIABLE in listed.err
    assert run("--db", url, "backup", copy).code != 0
    assert run("copy", url, copy).code != 0
    assert not copy.exists()

    monkeypatch.setenv(KEY_VARIABLE, key.text)
    assert run("copy", url, copy).code == 0
    assert read_encrypted_header(copy) == key.identifier
