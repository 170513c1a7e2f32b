"""Backups belong to the association: made at rest and on closing, here and in a second place."""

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
from secretariat.core.user_dirs import backups_root
from secretariat.db.backup import find_intact_backup, list_backups
from secretariat.db.backup_restore import restore_backup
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


def test_a_backup_bears_the_hour_of_the_association_whatever_that_of_the_computer(
    app: Application, tmp_path: Path, clock: FixedClock
) -> None:
    """The list said 8 h where the history of the same window said 18 h."""
    app.association.update_association(
        UpdateAssociation(
            version=app.association.detail().version, territory=Territory.CALEDONIE, time_zone="Pacific/Noumea"
        )
    )
    (tmp_path / "CLE USB").mkdir()
    app.backup_manager.set_mirror(tmp_path / "CLE USB")
    hour = clock.now().astimezone(ZoneInfo("Pacific/Noumea")).replace(tzinfo=None)
    status = app.backup_manager.status()
    assert status is not None
    shown = [*app.backups(), *app.backup_manager.list_mirrored()]
    instants = [status.created_at, status.mirrored_at, *(backup.created_at for backup in shown)]
    assert [instant.replace(tzinfo=None) for instant in instants if instant is not None] == [hour] * 4
    assert {backup.path.stem for backup in shown} == {f"{hour:%Y-%m-%d_%H-%M-%S}"}


def test_the_second_place_is_chosen_once_and_served_whenever_it_is_there(
    app: Application, tmp_path: Path, clock: FixedClock
) -> None:
    stick = tmp_path / "CLE USB"
    drawer = tmp_path / "drawer"
    stick.mkdir()
    app.backup_manager.set_mirror(stick)
    status = app.backup_manager.status()
    assert status is not None
    assert (status.created_at, status.mirror, status.mirrored_at) == (clock.now(), stick, clock.now())
    stick.rename(drawer)
    clock.instant += timedelta(days=1)
    app.association.set_template(SetTemplate(name="convocation", body="Bonjour"))
    app.backup_now()
    assert (len(app.backups()), app.backup_manager.list_mirrored()) == (2, [])
    assert not stick.exists()
    drawer.rename(stick)
    clock.instant += timedelta(days=1)
    app.backup_now()
    assert next(backup.created_at for backup in app.backup_manager.list_mirrored()) == clock.now()
    app.backup_manager.set_mirror(None)
    app.backup_now()
    assert app.backup_manager.list_mirrored() == []


def _restore(_app: Application, backup: Path) -> None:
    restore_backup(backup, backup.with_name("restored.secretariat"), now=datetime(2027, 6, 1))


def _repair(app: Application, _backup: Path) -> None:
    assert app.store.file is not None
    assert find_intact_backup(app.store.file) is None


def _bring_elsewhere(app: Application, backup: Path) -> None:
    stick = backup.parent.parent / "CLE USB"
    stick.mkdir()
    app.backup_manager.set_mirror(stick)


@pytest.mark.parametrize("use", [_restore, _repair, _bring_elsewhere])
@pytest.mark.parametrize("harmed", [slice(0, 100), slice(8192, 20_000)], ids=["its beginning", "its contents"])
def test_a_backup_that_proves_damaged_passes_for_whole_no_longer_and_closing_makes_another(
    app: Application, clock: FixedClock, use: Callable[[Application, Path], None], harmed: slice
) -> None:
    backup = app.backup_now()
    assert backup is not None
    content = bytearray(backup.path.read_bytes())
    content[harmed] = b"\xa5" * len(content[harmed])
    backup.path.write_bytes(content)
    with suppress(SecretariatError):
        use(app, backup.path)
    status = app.backup_manager.status()
    assert status is not None
    assert (status.created_at, status.is_damaged) == (None, True)
    clock.instant += timedelta(minutes=1)
    app.store.has_written = False  # opened again since
    app.backup_manager.back_up_if_due()
    status = app.backup_manager.status()
    assert status is not None
    assert (status.created_at, status.is_damaged) == (clock.now(), False)
    assert [backup.is_damaged for backup in app.backup_manager.list_local()] == [False, True]


@pytest.mark.skipif(sys.platform == "win32", reason="Windows keeps what is a user's own from others by his folder")
def test_the_file_and_its_copies_are_for_their_owner_only(app: Application, tmp_path: Path) -> None:
    """They hold the data of every member."""
    new = Store.create(tmp_path / "new.secretariat")
    new.close()
    backup = app.backup_now()
    assert backup is not None
    app.copy_to(tmp_path / "copy.secretariat")
    for file in (tmp_path / "new.secretariat", tmp_path / "copy.secretariat", backup.path):
        assert stat.S_IMODE(file.stat().st_mode) == 0o600, file.name


def test_a_stick_plugged_in_while_nothing_changes_is_served_on_closing(app: Application, tmp_path: Path) -> None:
    stick = tmp_path / "CLE USB"
    pocket = tmp_path / "pocket"
    stick.mkdir()
    app.backup_manager.set_mirror(stick)
    stick.rename(pocket)
    _write(app, "Bonjour")
    app.backup_now()
    pocket.rename(stick)
    app.close()
    assert app.backup_manager.list_mirrored()[0].last == app.backups()[0].last


def test_a_second_place_that_refuses_costs_no_backup_and_is_named(app: Application, tmp_path: Path) -> None:
    stick = tmp_path / "CLE USB"
    stick.mkdir()
    app.backup_manager.set_mirror(stick)
    (folder,) = stick.iterdir()
    shutil.rmtree(folder)
    folder.write_text("in its way")
    _write(app, "Bonjour")
    with pytest.raises(InfrastructureError, match="CLE USB"):
        app.backup_now()
    assert len(app.backups()) == 1
    folder.unlink()


def _write(app: Application, text: str) -> None:
    app.association.set_template(SetTemplate(name="convocation", body=text))


def test_work_that_follows_a_backup_closely_has_its_own_in_the_next_long_pause(
    empty_file: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for rest in (
        "db.store._CHECKPOINT_DELAY_S",
        "db.store._CHECKSUM_DELAY_S",
        "application.backup_manager._IDLE_DELAY_S",
    ):
        monkeypatch.setattr(f"secretariat.{rest}", 0.01)
    monkeypatch.setattr("secretariat.application.backup_manager._MIN_BACKUP_INTERVAL", timedelta(seconds=0.03))
    clock = FixedClock(datetime(2027, 6, 1, 12, tzinfo=UTC))  # it stands still: every backup is recent
    app = Application(Store.open(Path(shutil.copy(empty_file, tmp_path / "amis.secretariat")), clock=clock))
    rested = threading.Event()
    app.store.run_when_idle(0.04, rested.set)
    for work in (lambda: app.association.create_association(CreateAssociation(name="Amis")), lambda: _write(app, "a")):
        rested.clear()
        work()
        assert rested.wait(20)
        assert app.backups()[0].last[0] == app.history(limit=1)[0].id
    app.close()


def test_a_file_that_stays_open_is_true_on_the_disk_and_has_its_backup_at_the_first_pause(
    empty_file: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A laptop that is put to sleep never closes its file."""
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "home"))
    for rest in (
        "db.store._CHECKPOINT_DELAY_S",
        "db.store._CHECKSUM_DELAY_S",
        "application.backup_manager._IDLE_DELAY_S",
    ):
        monkeypatch.setattr(f"secretariat.{rest}", 0.01)
    app = Application(Store.open(Path(shutil.copy(empty_file, tmp_path / "amis.secretariat"))))
    rested = threading.Event()
    app.store.run_when_idle(0.02, rested.set)
    app.association.create_association(CreateAssociation(name="Amis"))
    assert rested.wait(20)
    stick = Path(shutil.copy(tmp_path / "amis.secretariat", tmp_path / "stick.secretariat"))
    for path in (stick, app.backups()[0].path):
        copy = Application(Store.open(path, read_only=True))
        assert copy.association.detail().name == "Amis"
        copy.store.close()
    app.close()


def test_backups_follow_the_association_wherever_its_file_goes(app: Application, tmp_path: Path) -> None:
    """The system moved « Documents » into a synchronised folder, and every backup was out of sight."""
    backup = app.backup_now()
    assert backup is not None
    app.close()
    (tmp_path / "OneDrive").mkdir()
    moved = (tmp_path / "amis.secretariat").rename(tmp_path / "OneDrive" / "cluster 2027.secretariat")
    assert [backup.path for backup in list_backups(moved)] == [backup.path]


def _lose_the_journal(file: Path) -> None:
    """Every page of the table that says what was done, and when."""
    with closing(sqlite3.connect(file)) as connection:
        (page,) = connection.execute("SELECT rootpage FROM sqlite_master WHERE name = 'journal_entry'").fetchone()
    _lose_pages(file, page - 1, page)


def _lose_pages(file: Path, first: int, end: int) -> None:
    content = bytearray(file.read_bytes())
    content[first * 4096 : end * 4096] = bytes((end - first) * 4096)
    file.write_bytes(content)


@pytest.mark.parametrize(
    ("harm", "message"),
    [
        (lambda file: _lose_pages(file, 0, 1), r"est endommagé"),
        (_lose_the_journal, r"est endommagé"),
        pytest.param(
            Path.unlink,
            r"déplacé ou supprimé",
            marks=pytest.mark.skipif(sys.platform == "win32", reason="Windows lets nobody delete a file that is open"),
        ),
    ],
    ids=["start", "journal", "whole"],
)
def test_a_file_that_is_damaged_or_gone_while_it_is_open_is_closed_with_a_sentence(
    app: Application, tmp_path: Path, harm: Callable[[Path], None], message: str
) -> None:
    """Its stick was pulled out: closing told « un imprévu », and the window stayed."""
    app.close()
    again = Application(Store.open(tmp_path / "amis.secretariat"))
    assert again.association.exists()
    harm(tmp_path / "amis.secretariat")
    with pytest.raises(InfrastructureError, match=message):
        again.close()


@pytest.mark.parametrize("harm", [lambda file: _lose_pages(file, 0, 1), _lose_the_journal], ids=["start", "journal"])
def test_a_damaged_file_that_was_moved_finds_its_own_backups_and_never_those_of_another(
    app: Application, tmp_path: Path, clock: FixedClock, harm: Callable[[Path], None]
) -> None:
    """It lay on a stick: « aucune copie n’a été trouvée », although all of them were there."""
    clock.instant += timedelta(microseconds=1)
    _write(app, "Bonjour")
    original_backup = app.backup_now()
    assert original_backup is not None
    app.close()
    destination = tmp_path / "stick" / "amis.secretariat"
    destination.parent.mkdir()
    clock.instant += timedelta(days=1)
    other = Application(Store.create(destination, clock=clock))
    other.association.create_association(CreateAssociation(name="Autres"))
    others = other.backup_now()
    assert others is not None
    other.close()
    for file, backup in ((destination, others), (tmp_path / "amis.secretariat", original_backup)):
        moved = file.replace(tmp_path / "moved.secretariat")
        harm(moved)
        moved.replace(destination)  # where the other one was
        assert [backup.path for backup in list_backups(destination)] == [backup.path]


def test_backups_that_were_kept_by_place_are_found_again(app: Application, tmp_path: Path) -> None:
    """Those of the first versions lie in folders named after the place of the file."""
    backup = app.backup_now()
    assert backup is not None
    former = backups_root() / "ancien nom-0a1b2c3d"
    backup.path.parent.rename(former)
    (former / "about.json").unlink()
    assert [backup.created_at for backup in app.backups()] == [backup.created_at]
    assert not former.exists()


def test_a_backup_that_failed_on_closing_says_why_and_is_due_again(
    app: Application, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """After « Fermer sans sauvegarde » no closing made one again."""

    def full(*_given: object) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    with monkeypatch.context() as patch:
        patch.setattr("secretariat.db.verified_copy.replace_file", full)
        with pytest.raises(InfrastructureError, match=r"full|plein"):
            app.close()
    again = Application(Store.open(tmp_path / "amis.secretariat"))
    assert again.backups() == []
    again.close()
    assert len(list_backups(tmp_path / "amis.secretariat")) == 1


def test_a_damaged_file_is_what_closing_names_not_the_room_on_the_disk(app: Application, tmp_path: Path) -> None:
    """« Vérifiez la place libre et les droits du dossier », with plenty of room and all rights."""
    app.close()
    file = tmp_path / "amis.secretariat"
    file.write_bytes(file.read_bytes().replace(b"Amis", b"Amas"))
    altered = Application(Store.open(file))
    _write(altered, "Bonjour")
    with pytest.raises(InfrastructureError, match=r"est endommagé"):
        altered.close()


def test_a_backup_just_made_stays_whatever_the_clock_says(app: Application, clock: FixedClock) -> None:
    """The computer was set three weeks back, and the backup was deleted as soon as it was made."""
    for day in range(30):
        _write(app, f"{day}")
        app.backup_manager.create_backup()
        clock.instant += timedelta(days=1)
    clock.instant -= timedelta(days=21, hours=1)
    _write(app, "après")
    backup = app.backup_manager.create_backup()
    assert backup is not None
    assert backup.path in [backup.path for backup in app.backups()]


def test_a_backup_made_by_hand_is_never_replaced_by_those_of_the_program(
    app: Application, tmp_path: Path, clock: FixedClock
) -> None:
    """Made at noon before an import, it was gone in the evening."""
    (tmp_path / "CLE USB").mkdir()
    app.backup_manager.set_mirror(tmp_path / "CLE USB")
    clock.instant += timedelta(minutes=1)
    by_hand = app.backup_now()
    assert by_hand is not None
    for _day in range(20):
        for _time in range(2):
            clock.instant += timedelta(hours=12)
            _write(app, f"{clock.instant}")
            app.backup_manager.create_backup()
    for shown in (app.backup_manager.list_local(), app.backup_manager.list_mirrored()):
        assert [backup.path.name for backup in shown if backup.is_manual] == [by_hand.path.name]
        assert len(shown) < 14


def test_a_file_opened_by_a_relative_name_is_known_by_its_whole_path(
    app: Application, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """« Récents » did not find it from another folder, and two files of one name shared their drafts."""
    app.close()
    monkeypatch.chdir(tmp_path)
    for given in ("amis.secretariat", "./amis.secretariat", Path("home", "..", "amis.secretariat")):
        store = Store.open(given)
        assert (store.target, store.file) == (str(tmp_path / "amis.secretariat"), tmp_path / "amis.secretariat")
        store.close()
    store = Store.create("new.secretariat")
    assert store.target == str(tmp_path / "new.secretariat")
    store.close()


def test_the_backups_of_the_morning_stay_until_tomorrow(app: Application, clock: FixedClock) -> None:
    noon = clock.instant
    for minutes in (0, 10, 70, 80, 90):
        clock.instant = noon + timedelta(minutes=minutes)
        app.backup_manager.create_backup()
    assert [f"{backup.created_at:%H:%M}" for backup in app.backups()] == ["13:30", "13:10", "12:00"]
    clock.instant = noon + timedelta(days=1)
    app.backup_manager.create_backup()
    assert len(app.backups()) == 2
