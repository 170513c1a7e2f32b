"""Test backups: when they are made, how long they are kept, their mirror, and how a moved file finds them."""

from __future__ import annotations

import errno
import shutil
import sqlite3
import stat
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import closing, suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import InfrastructureError, SecretariatError
from secretariat.db.backups.backup import list_backups, verify_newest_backup
from secretariat.db.backups.backup_restore import restore_backup
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation, SetTemplate, UpdateAssociation
from secretariat.features.association.rules import Territory

pytestmark = pytest.mark.gate


@pytest.fixture
def app(empty_file: Path, tmp_path: Path, clock: FixedClock, monkeypatch: pytest.MonkeyPatch) -> Iterator[Application]:
    """Create an association in a file of its own."""
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "home"))
    file = Path(shutil.copy(empty_file, tmp_path / "amis.secretariat"))
    application = Application(Store.open(file, clock=clock))
    application.association.create_association(CreateAssociation(name="Amis"))
    yield application
    application.close()


def test_backup_times_are_in_the_time_zone_of_the_association(
    app: Application, tmp_path: Path, clock: FixedClock
) -> None:
    app.association.update_association(
        UpdateAssociation(
            version=app.association.detail().version, territory=Territory.CALEDONIE, time_zone="Pacific/Noumea"
        )
    )
    (tmp_path / "CLE USB").mkdir()
    app.backup_manager.set_mirror(tmp_path / "CLE USB")

    local_time = clock.now().astimezone(ZoneInfo("Pacific/Noumea")).replace(tzinfo=None)
    status = app.backup_manager.status()
    assert status is not None
    backups = [*app.backups(), *app.backup_manager.list_mirrored()]
    instants = [status.created_at, status.mirrored_at, *(backup.created_at for backup in backups)]
    assert [instant.replace(tzinfo=None) for instant in instants if instant is not None] == [local_time] * 4
    assert {backup.path.stem for backup in backups} == {f"{local_time:%Y-%m-%d_%H-%M-%S}"}


def test_mirror_is_skipped_while_unplugged_updated_once_back_and_ignored_once_unset(
    app: Application, tmp_path: Path, clock: FixedClock
) -> None:
    stick = tmp_path / "CLE USB"
    unplugged = tmp_path / "drawer"
    stick.mkdir()

    app.backup_manager.set_mirror(stick)
    status = app.backup_manager.status()
    assert status is not None
    assert (status.created_at, status.mirror, status.mirrored_at) == (clock.now(), stick, clock.now())

    # Renaming the folder stands for unplugging the stick.
    stick.rename(unplugged)
    clock.instant += timedelta(days=1)
    app.association.set_template(SetTemplate(name="convocation", body="Bonjour"))
    app.backup_now()
    assert len(app.backups()) == 2
    assert app.backup_manager.list_mirrored() == []
    assert not stick.exists()

    unplugged.rename(stick)
    clock.instant += timedelta(days=1)
    app.backup_now()
    assert next(backup.created_at for backup in app.backup_manager.list_mirrored()) == clock.now()

    app.backup_manager.set_mirror(None)
    app.backup_now()
    assert app.backup_manager.list_mirrored() == []


def _restore(_app: Application, backup: Path) -> None:
    restore_backup(backup, backup.with_name("restored.secretariat"), now=datetime(2027, 6, 1))


def _look_for_intact_backup(app: Application, _backup: Path) -> None:
    assert app.store.file is not None
    assert verify_newest_backup(app.store.file) is None


def _copy_to_mirror(app: Application, backup: Path) -> None:
    stick = backup.parent.parent / "CLE USB"
    stick.mkdir()
    app.backup_manager.set_mirror(stick)


@pytest.mark.parametrize("use", [_restore, _look_for_intact_backup, _copy_to_mirror])
@pytest.mark.parametrize("damaged_range", [slice(0, 100), slice(8192, 20_000)], ids=["its beginning", "its contents"])
def test_backup_found_damaged_is_marked_and_a_new_one_becomes_due(
    app: Application, clock: FixedClock, use: Callable[[Application, Path], None], damaged_range: slice
) -> None:
    backup = app.backup_now()
    assert backup is not None
    content = bytearray(backup.path.read_bytes())
    content[damaged_range] = b"\xa5" * len(content[damaged_range])
    backup.path.write_bytes(content)

    with suppress(SecretariatError):
        use(app, backup.path)
    status = app.backup_manager.status()
    assert status is not None
    assert status.created_at is None
    assert status.is_damaged

    clock.instant += timedelta(minutes=1)
    app.store.has_written = False  # opened again since
    app.backup_manager.back_up_if_due()
    status = app.backup_manager.status()
    assert status is not None
    assert status.created_at == clock.now()
    assert not status.is_damaged
    assert [backup.is_damaged for backup in app.backup_manager.list_local()] == [False, True]


@pytest.mark.skipif(sys.platform == "win32", reason="Windows protects a user's files through the profile folder")
def test_new_file_copy_and_backup_are_readable_by_their_owner_only(app: Application, tmp_path: Path) -> None:
    new = Store.create(tmp_path / "new.secretariat")
    new.close()
    backup = app.backup_now()
    assert backup is not None
    app.copy_to(tmp_path / "copy.secretariat")

    for file in (tmp_path / "new.secretariat", tmp_path / "copy.secretariat", backup.path):
        assert stat.S_IMODE(file.stat().st_mode) == 0o600, file.name


def test_mirror_plugged_in_after_the_last_backup_is_updated_on_closing(app: Application, tmp_path: Path) -> None:
    stick = tmp_path / "CLE USB"
    unplugged = tmp_path / "pocket"
    stick.mkdir()
    app.backup_manager.set_mirror(stick)

    stick.rename(unplugged)
    _save_template(app, "Bonjour")
    app.backup_now()

    unplugged.rename(stick)
    app.close()
    assert app.backup_manager.list_mirrored()[0].last == app.backups()[0].last


def test_unwritable_mirror_is_named_in_the_error_and_the_local_backup_is_kept(
    app: Application, tmp_path: Path, clock: FixedClock
) -> None:
    stick = tmp_path / "CLE USB"
    stick.mkdir()
    app.backup_manager.set_mirror(stick)
    (folder,) = stick.iterdir()
    clock.instant += timedelta(days=1)
    obstacle = folder / f"{clock.now().astimezone(app.zone):%Y-%m-%d_%H-%M-%S}.secretariat"
    obstacle.mkdir()

    _save_template(app, "Bonjour")
    with pytest.raises(InfrastructureError, match="CLE USB"):
        app.backup_now()
    assert len(app.backups()) == 2
    obstacle.rmdir()  # so that the fixture can close the file


def _save_template(app: Application, text: str) -> None:
    app.association.set_template(SetTemplate(name="convocation", body=text))


def _shorten_idle_delays(monkeypatch: pytest.MonkeyPatch) -> None:
    for delay in (
        "db.store._CHECKPOINT_DELAY_S",
        "db.store._CHECKSUM_DELAY_S",
        "application.backup_manager._IDLE_DELAY_S",
    ):
        monkeypatch.setattr(f"secretariat.{delay}", 0.01)


def test_change_soon_after_a_backup_is_backed_up_in_the_next_long_pause(
    empty_file: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    _shorten_idle_delays(monkeypatch)
    monkeypatch.setattr("secretariat.application.backup_manager._MIN_BACKUP_INTERVAL", timedelta(seconds=0.03))
    clock = FixedClock(datetime(2027, 6, 1, 12, tzinfo=UTC))  # it stands still: every backup is recent
    app = Application(Store.open(Path(shutil.copy(empty_file, tmp_path / "amis.secretariat")), clock=clock))
    became_idle = threading.Event()
    app.store.run_when_idle(0.04, became_idle.set)

    # The first change is backed up at once; the second comes within the minimum interval between two backups.
    for work in (
        lambda: app.association.create_association(CreateAssociation(name="Amis")),
        lambda: _save_template(app, "a"),
    ):
        became_idle.clear()
        work()
        assert became_idle.wait(20)
        assert app.backups()[0].last[0] == app.history(limit=1)[0].id
    app.close()


def test_open_file_is_checkpointed_and_backed_up_at_the_first_pause(
    empty_file: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A laptop that is put to sleep never closes its file."""
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "home"))
    _shorten_idle_delays(monkeypatch)
    app = Application(Store.open(Path(shutil.copy(empty_file, tmp_path / "amis.secretariat"))))
    became_idle = threading.Event()
    app.store.run_when_idle(0.02, became_idle.set)

    app.association.create_association(CreateAssociation(name="Amis"))
    assert became_idle.wait(20)

    stick = Path(shutil.copy(tmp_path / "amis.secretariat", tmp_path / "stick.secretariat"))
    for path in (stick, app.backups()[0].path):
        copy = Application(Store.open(path, read_only=True))
        assert copy.association.detail().name == "Amis"
        copy.store.close()
    app.close()


def test_backups_are_found_after_the_file_is_moved_or_renamed(app: Application, tmp_path: Path) -> None:
    """Test a move such as the system makes when it puts « Documents » into a synchronised folder."""
    backup = app.backup_now()
    assert backup is not None
    app.close()

    (tmp_path / "OneDrive").mkdir()
    moved = (tmp_path / "amis.secretariat").rename(tmp_path / "OneDrive" / "cluster 2027.secretariat")
    assert [backup.path for backup in list_backups(moved)] == [backup.path]


def _zero_journal_page(file: Path) -> None:
    """Overwrite the root page of the journal table with zeros."""
    with closing(sqlite3.connect(file)) as connection:
        (page,) = connection.execute("SELECT rootpage FROM sqlite_master WHERE name = 'journal_entry'").fetchone()
    _zero_pages(file, page - 1, page)


def _zero_pages(file: Path, first: int, end: int) -> None:
    content = bytearray(file.read_bytes())
    content[first * 4096 : end * 4096] = bytes((end - first) * 4096)
    file.write_bytes(content)


@pytest.mark.parametrize(
    ("damage", "message"),
    [
        (lambda file: _zero_pages(file, 0, 1), r"est endommagé"),
        (_zero_journal_page, r"est endommagé"),
        pytest.param(
            Path.unlink,
            r"déplacé ou supprimé",
            marks=pytest.mark.skipif(sys.platform == "win32", reason="Windows lets nobody delete a file that is open"),
        ),
    ],
    ids=["start", "journal", "whole"],
)
def test_closing_a_file_that_was_damaged_or_deleted_while_open_raises_a_clear_error(
    app: Application, tmp_path: Path, damage: Callable[[Path], None], message: str
) -> None:
    app.close()
    reopened = Application(Store.open(tmp_path / "amis.secretariat"))
    assert reopened.association.exists()

    damage(tmp_path / "amis.secretariat")
    with pytest.raises(InfrastructureError, match=message):
        reopened.close()


@pytest.mark.parametrize("damage", [lambda file: _zero_pages(file, 0, 1), _zero_journal_page], ids=["start", "journal"])
def test_a_damaged_file_that_was_moved_finds_its_own_backups_and_never_those_of_another(
    app: Application, tmp_path: Path, clock: FixedClock, damage: Callable[[Path], None]
) -> None:
    clock.instant += timedelta(microseconds=1)
    _save_template(app, "Bonjour")
    original_backup = app.backup_now()
    assert original_backup is not None
    app.close()

    destination = tmp_path / "stick" / "amis.secretariat"
    destination.parent.mkdir()
    clock.instant += timedelta(days=1)
    other = Application(Store.create(destination, clock=clock))
    other.association.create_association(CreateAssociation(name="Autres"))
    other_backup = other.backup_now()
    assert other_backup is not None
    other.close()

    for file, backup in ((destination, other_backup), (tmp_path / "amis.secretariat", original_backup)):
        moved = file.replace(tmp_path / "moved.secretariat")
        damage(moved)
        moved.replace(destination)  # where the other one was
        assert [found.path for found in list_backups(destination)] == [backup.path]


def test_backup_that_fails_on_closing_gives_the_reason_and_is_retried_at_the_next_closing(
    app: Application, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail_with_full_disk(*_arguments: object) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    with monkeypatch.context() as patch:
        patch.setattr("secretariat.db.backups.verified_copy.replace_file", fail_with_full_disk)
        with pytest.raises(InfrastructureError, match=r"full|plein"):
            app.close()

    reopened = Application(Store.open(tmp_path / "amis.secretariat"))
    assert reopened.backups() == []
    reopened.close()
    assert len(list_backups(tmp_path / "amis.secretariat")) == 1


def test_closing_an_altered_file_reports_damage_rather_than_a_full_disk(app: Application, tmp_path: Path) -> None:
    app.close()
    file = tmp_path / "amis.secretariat"
    file.write_bytes(file.read_bytes().replace(b"Amis", b"Amas"))

    altered = Application(Store.open(file))
    _save_template(altered, "Bonjour")
    with pytest.raises(InfrastructureError, match=r"est endommagé"):
        altered.close()


@pytest.mark.release
def test_new_backup_is_kept_when_the_clock_was_set_back(app: Application, clock: FixedClock) -> None:
    for day in range(30):
        _save_template(app, f"{day}")
        app.backup_manager.create_backup()
        clock.instant += timedelta(days=1)

    clock.instant -= timedelta(days=21, hours=1)
    _save_template(app, "après")
    backup = app.backup_manager.create_backup()
    assert backup is not None
    assert backup.path in [backup.path for backup in app.backups()]


@pytest.mark.release
def test_manual_backup_is_not_removed_by_later_automatic_backups(
    app: Application, tmp_path: Path, clock: FixedClock
) -> None:
    (tmp_path / "CLE USB").mkdir()
    app.backup_manager.set_mirror(tmp_path / "CLE USB")
    clock.instant += timedelta(minutes=1)
    by_hand = app.backup_now()
    assert by_hand is not None

    for _half_day in range(40):
        clock.instant += timedelta(hours=12)
        _save_template(app, f"{clock.instant}")
        app.backup_manager.create_backup()

    for backups in (app.backup_manager.list_local(), app.backup_manager.list_mirrored()):
        assert [backup.path.name for backup in backups if backup.is_manual] == [by_hand.path.name]
        assert len(backups) < 14  # most of the 40 automatic backups were removed


def test_file_opened_or_created_by_a_relative_path_is_known_by_its_absolute_path(
    app: Application, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Test the path that identifies a file in « Récents » and for its drafts."""
    app.close()
    monkeypatch.chdir(tmp_path)

    for given in ("amis.secretariat", "./amis.secretariat", Path("home", "..", "amis.secretariat")):
        store = Store.open(given)
        assert (store.target, store.file) == (str(tmp_path / "amis.secretariat"), tmp_path / "amis.secretariat")
        store.close()

    store = Store.create("new.secretariat")
    assert store.target == str(tmp_path / "new.secretariat")
    store.close()


def test_first_backup_of_each_hour_and_the_latest_are_kept_until_the_next_day(
    app: Application, clock: FixedClock
) -> None:
    noon = clock.instant
    for minutes in (0, 10, 70, 80, 90):
        clock.instant = noon + timedelta(minutes=minutes)
        app.backup_manager.create_backup()
    assert [f"{backup.created_at:%H:%M}" for backup in app.backups()] == ["13:30", "13:10", "12:00"]

    clock.instant = noon + timedelta(days=1)
    app.backup_manager.create_backup()
    assert len(app.backups()) == 2
