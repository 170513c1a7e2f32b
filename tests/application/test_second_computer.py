"""Test that work which cannot reach the others is noticed: on a second computer, or in a copy of a shared file."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from datetime import timedelta
from itertools import count
from pathlib import Path

import pytest

from secretariat.application.collisions import mark_reentered, select_reports
from secretariat.core.clock import read_system_time
from secretariat.core.questions import answering
from secretariat.db.backups import backup
from secretariat.db.backups.backup_restore import restore_backup
from secretariat.db.errors import ReadOnlyError
from secretariat.db.sharing.kept_versions import list_version_files
from tests.helpers.shared_association import Volunteer, create_club, list_amounts, pay

pytestmark = pytest.mark.release


@pytest.fixture
def mirror(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return a folder for backups, which are named a minute apart so that none replaces another."""
    choose_path = backup._choose_backup_path
    minutes = count()
    monkeypatch.setattr(
        backup,
        "_choose_backup_path",
        lambda folder, made_at, **options: choose_path(folder, made_at + timedelta(minutes=next(minutes)), **options),
    )
    (tmp_path / "OneDrive").mkdir()
    return tmp_path / "OneDrive"


@pytest.fixture
def laptop(tmp_path: Path, mirror: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Volunteer]:
    with Volunteer("Portable", tmp_path, monkeypatch) as volunteer:
        volunteer.file = create_club(tmp_path / "Club.secretariat", volunteer.settings)
        volunteer.open().backup_manager.set_mirror(mirror)
        work(volunteer, 1)
        yield volunteer


@pytest.fixture
def newcomer(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Volunteer]:
    with Volunteer("Nadia", tmp_path, monkeypatch) as volunteer:
        volunteer.file = tmp_path / "Nadia.secretariat"
        yield volunteer


def work(volunteer: Volunteer, amount: int) -> Path:
    """Record a payment, close the file, and return the backup that holds the payment."""
    app = volunteer.open()
    pay(app, amount)
    made = app.backup_now()
    volunteer.close()
    return made.path


def recover(volunteer: Volunteer, mirror: Path, source: Path | None = None) -> None:
    """Restore a backup, by default the mirror's latest, and go on backing up to that mirror."""
    volunteer.activate()
    (folder,) = mirror.iterdir()
    restore_backup(source or backup.list_folder_backups(folder)[0].path, volunteer.file, now=read_system_time())
    volunteer.open().backup_manager.set_mirror(mirror)
    volunteer.close()


def list_missing_cents(volunteer: Volunteer) -> list[int | None]:
    """Open the file, and return the amounts that its user is asked to enter again."""
    store = volunteer.open().store
    reports = select_reports(store, store.list_missing_actions(), is_own=True)
    return [record.cents for report in reports for action in report.actions for record in action.records]


def test_each_computer_lists_the_payments_of_the_other(laptop: Volunteer, newcomer: Volunteer, mirror: Path) -> None:
    recover(newcomer, mirror)
    work(newcomer, 2)
    work(newcomer, 3)
    work(laptop, 4)

    assert list_missing_cents(newcomer) == [400]
    newcomer.close()
    assert list_missing_cents(laptop) == [200, 300]
    (report,) = laptop.app.store.list_missing_actions()
    assert len(report.duplicate_numbers) == 1

    mark_reentered(laptop.app.store, [report])
    assert list_missing_cents(laptop) == []


def test_a_backup_that_arrives_after_the_recovery_is_reported(
    laptop: Volunteer, newcomer: Volunteer, mirror: Path
) -> None:
    earlier = work(laptop, 2)
    work(laptop, 3)
    recover(newcomer, mirror, earlier)

    assert list_missing_cents(newcomer) == [300]


def test_a_real_move_reports_and_keeps_nothing(laptop: Volunteer, newcomer: Volunteer, mirror: Path) -> None:
    recover(newcomer, mirror)
    work(newcomer, 2)

    assert list_missing_cents(newcomer) == []
    assert list_version_files(newcomer.file) == []


@pytest.mark.parametrize("works_after_restoring", [True, False])
def test_work_given_up_by_a_restore_is_reported_on_no_computer(
    laptop: Volunteer, newcomer: Volunteer, mirror: Path, works_after_restoring: bool
) -> None:
    earlier = work(laptop, 2)
    work(laptop, 3)
    restore_backup(earlier, laptop.file, now=read_system_time())
    assert list_missing_cents(laptop) == []
    if works_after_restoring:
        pay(laptop.app, 4)
    laptop.app.backup_now()
    laptop.close()

    recover(newcomer, mirror)

    assert list_missing_cents(newcomer) == []
    assert 3 not in list_amounts(newcomer.app)


def test_leaving_a_shared_folder_reports_nothing_from_a_common_mirror(
    marie: Volunteer, paul: Volunteer, mirror: Path
) -> None:
    for volunteer in (marie, paul):
        volunteer.open().backup_manager.set_mirror(mirror)
        volunteer.close()
    marie.open().shared_folder.stop_sharing()
    work(marie, 1)
    work(paul, 2)

    assert list_missing_cents(marie) == []
    assert list_missing_cents(paul) == []


def test_a_downloaded_copy_is_read_only_until_its_user_goes_on_alone(
    marie: Volunteer, newcomer: Volunteer, shared_file: Path
) -> None:
    marie.open()
    shutil.copy(shared_file, newcomer.file)

    with pytest.raises(ReadOnlyError, match="n’en est qu’une copie"):
        pay(newcomer.open(), 1)

    with answering(lambda _question: True):
        pay(newcomer.open(), 2)
    pay(newcomer.open(), 3)
    assert list_amounts(newcomer.app) == [2, 3]


def test_a_file_that_is_no_longer_shared_moves_to_another_computer_without_question(
    marie: Volunteer, newcomer: Volunteer
) -> None:
    marie.open().shared_folder.stop_sharing()
    with answering(lambda question: pytest.fail(question.title)):
        marie.open().copy_to(newcomer.file)
        pay(newcomer.open(), 1)
