"""Test that an erased person stays erased when an older state replaces the file, and leaves the old backups."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator
from datetime import date, timedelta
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import InfrastructureError
from secretariat.db.backups.backup import list_set_aside_files
from secretariat.db.backups.backup_restore import RestoreResult, restore_backup
from secretariat.db.backups.repair import repair_file
from secretariat.db.raw_sqlite import raw_connection, read_file_key
from secretariat.db.store import Store
from secretariat.db.table_copy import copy_tables
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.merge.commands import MergeRecords
from secretariat.features.press.commands import SavePressContact
from secretariat.features.press.service import PressService
from secretariat.features.tasks.commands import AddNote
from tests.helpers.encrypted_files import PAGE_SIZE, encrypt_file
from tests.helpers.postgresql import execute_on
from tests.helpers.services import dues_sample
from tests.helpers.services.privacy_sample import (
    GUEST,
    add_event,
    add_person_member,
    attach_file,
    find_person,
    find_values_in_tables,
    resign_member,
)

ODILE = "Odile Zorglubine"


class Club:
    """A file with a few companies and Odile, who is a member."""

    def __init__(self, file: Path, clock: FixedClock) -> None:
        self.file = file
        self.clock = clock
        self.open()
        self.firm = dues_sample.prepare(self.app)["Brume"]
        self.odile = add_person_member(self.app, "Odile", "Zorglubine", email="odile@zorglubine.example")

    def open(self) -> None:
        self.app = Application(Store.open(self.file, clock=self.clock, actor="Marie", workstation="PC"))

    def wait(self, days: int = 1) -> None:
        self.clock.instant += timedelta(days=days)

    def back_up(self, *, is_manual: bool = True) -> Path:
        self.wait()
        backup = self.app.backup_manager.create_backup(is_manual=is_manual)
        self.wait()
        return backup.path

    def erase(self, name: str = ODILE, **options: bool) -> None:
        person = find_person(self.app, name)
        if person.obstacles:
            resign_member(self.app, person.id)
        self.app.anonymise([person.id], **options)
        self.wait()

    def restore(self, backup: Path) -> RestoreResult:
        self.app.close_without_backup()
        result = restore_backup(backup, self.file, now=self.clock.now())
        self.open()
        return result

    def holds(self, word: str = "Zorglubine") -> bool:
        return bool(find_values_in_tables(self.app, (word,)))

    def work(self) -> None:
        self.app.tasks.add_note(AddNote(party_id=self.firm, text=f"Vu le {self.clock.now()}"))


@pytest.fixture
def club(empty_file: Path, tmp_path: Path, clock: FixedClock, monkeypatch: pytest.MonkeyPatch) -> Iterator[Club]:
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "home"))
    club = Club(Path(shutil.copy(empty_file, tmp_path / "club.secretariat")), clock)
    yield club
    club.app.close_without_backup()


def _has_bytes(file: Path) -> bool:
    return b"Zorglubine" in file.read_bytes()


def test_a_restore_erases_again_somebody_who_was_still_a_member_in_the_backup(club: Club) -> None:
    backup = club.back_up()
    club.erase()

    result = club.restore(backup)

    assert not club.holds()
    assert club.app.store.was_copy  # so its queued mail is held
    assert not club.app.store.is_altered
    erased, to_check = result.list_notices()
    assert "1 personne anonymisée depuis cette sauvegarde" in erased
    assert "Personne anonymisée" in to_check
    club.app.close_without_backup()
    assert not _has_bytes(club.file)


def test_a_protected_file_keeps_its_key_when_an_erasure_is_repeated(club: Club) -> None:
    backup = club.back_up()
    club.erase()
    club.app.close_without_backup()
    key = encrypt_file(club.file)

    club.restore(backup)

    assert read_file_key(club.file) == key
    assert not club.holds()


def test_a_backup_made_after_the_erasure_is_restored_without_a_word(club: Club) -> None:
    club.erase()
    assert club.restore(club.back_up()).list_notices() == []


def test_people_without_a_record_are_erased_again_and_the_others_stay(club: Club) -> None:
    app = club.app
    event = add_event(app, date(2027, 3, 9))
    for name in (GUEST, "Firmin Lagardelle"):
        app.events.register(RegisterParticipant(event_id=event, name=name))
    for name in ("Tancrède Plumitif", "Gaspard Rotativier"):
        app.service(PressService).save_contact(SavePressContact(name=name, medium="La Montagne"))
    backup = club.back_up()
    app.members.delete_members([club.odile])
    app.anonymise([find_person(app, name).id for name in (GUEST, "Tancrède Plumitif", ODILE)])

    erasures = club.restore(backup).erasures

    assert (erasures.erased, erasures.missed) == (3, ())
    assert not any(map(club.holds, ("Dratzkow", "Plumitif", "Zorglubine")))
    assert all(map(club.holds, ("Lagardelle", "Rotativier")))


def test_a_duplicate_that_was_merged_since_the_backup_is_erased_too(club: Club) -> None:
    duplicate = add_person_member(club.app, "Odyle", "Zorgloubine")
    backup = club.back_up()
    club.app.merge.merge(MergeRecords(kept_id=club.odile, absorbed_id=duplicate))
    club.erase(club.app.members.member(club.odile).name)

    club.restore(backup)

    assert not club.holds("Zorglubine")
    assert not club.holds("Zorgloubine")


@pytest.mark.parametrize("with_documents", [True, False])
def test_the_documents_that_name_her_go_again_only_if_they_went_the_first_time(
    club: Club, with_documents: bool
) -> None:
    attach_file(club.app, club.firm, "liste.txt", ODILE.encode())
    backup = club.back_up()
    club.erase(with_documents=with_documents)

    club.restore(backup)

    assert club.holds() != with_documents


def test_somebody_else_who_got_the_same_id_after_a_fork_is_not_erased(club: Club) -> None:
    fork = club.back_up()
    other_id = add_person_member(club.app, "Firmin", "Lagardelle")
    other_history = club.back_up()
    club.restore(fork)
    assert add_person_member(club.app, "Berthe", "Plumitif") == other_id
    erased_on = club.app.today
    club.erase("Berthe Plumitif")

    result = club.restore(other_history)

    assert club.holds("Lagardelle")
    assert result.erasures.missed == ((erased_on, 1),)
    assert "Plumitif" not in " ".join(result.list_notices())


def test_an_erasure_outlives_a_restore_of_a_backup_that_lacked_the_person(club: Club) -> None:
    without_her = club.back_up()
    add_person_member(club.app, "Berthe", "Plumitif")
    with_her = club.back_up()
    club.erase("Berthe Plumitif")
    club.restore(without_her)

    club.restore(with_her)

    assert not club.holds("Plumitif")


def test_the_backups_of_this_computer_stand_in_for_a_lost_file(club: Club) -> None:
    backup = club.back_up()
    club.erase()
    club.app.close()
    club.file.unlink()

    restore_backup(backup, club.file, now=club.clock.now())

    assert not _has_bytes(club.file)


def test_a_restore_over_an_unreadable_file_says_that_erasures_may_be_lost(club: Club) -> None:
    backup = club.back_up()
    club.app.close_without_backup()
    club.file.write_bytes(bytes(PAGE_SIZE))

    assert not restore_backup(backup, club.file, now=club.clock.now()).erasures.is_complete


def test_a_restore_that_cannot_finish_erasing_leaves_the_file_as_it_was(
    club: Club, monkeypatch: pytest.MonkeyPatch
) -> None:
    backup = club.back_up()
    club.erase()
    monkeypatch.setattr("secretariat.db.backups.erasure_carryover.wipe_file", lambda _file: False)

    with pytest.raises(InfrastructureError):
        club.restore(backup)

    assert not any(map(_has_bytes, club.file.parent.glob("club*")))


def test_a_repair_takes_no_erased_data_from_an_older_backup(club: Club) -> None:
    club.back_up()
    club.erase()
    club.app.close_without_backup()
    with raw_connection(club.file) as connection:
        (page,) = connection.execute("SELECT rootpage FROM sqlite_master WHERE name = 'party'").fetchone()
    with club.file.open("rb+") as content:
        content.seek((page - 1) * PAGE_SIZE)
        content.write(bytes(PAGE_SIZE))

    assert repair_file(club.file, now=club.clock.now()).copied

    assert not _has_bytes(club.file)
    club.open()
    assert not club.holds()
    assert club.app.members.member(club.odile).name.startswith("Personne anonymisée")


@pytest.mark.postgresql
def test_a_restore_to_a_server_repeats_an_erasure_that_no_backup_has_yet(club: Club, server: str, run: Any) -> None:
    names = [f"erasure_{uuid4().hex}" for _index in range(2)]
    former_url, new_url = (server.format(name=name) for name in names)
    club.app.close_without_backup()
    copy_tables(str(club.file), former_url)
    club.app = Application(Store.open(former_url, clock=club.clock))
    backup = club.back_up()
    club.erase()
    club.app.close_without_backup()

    restored = run("restore", backup, new_url)

    assert "l’a été de nouveau" in restored.out
    club.app = Application(Store.open(new_url, clock=club.clock))
    assert not club.holds()
    club.app.close_without_backup()
    for name in names:
        execute_on(server.format(name="postgres"), f"DROP DATABASE {name} WITH (FORCE)")


def _list_copies_with_her(club: Club) -> set[Path]:
    return {copy for copy in club.file.parent.rglob("*.secretariat") if copy != club.file and _has_bytes(copy)}


def test_the_automatic_copies_older_than_an_erasure_go_a_year_after_it(club: Club, tmp_path: Path) -> None:
    (tmp_path / "CLE").mkdir()
    club.app.backup_manager.set_mirror(tmp_path / "CLE")
    club.work()
    manual = club.back_up()
    club.work()
    given_up = club.back_up(is_manual=False)
    set_aside = club.restore(manual).replaced
    before_upgrade = shutil.copy(manual, club.file.with_stem(f"{club.file.stem}-avant-0041"))  # as 1.0.0 left it
    os.utime(before_upgrade, (club.clock.now().timestamp(),) * 2)
    club.erase()
    club.back_up(is_manual=False)

    club.wait(360)
    club.app.backup_manager.back_up_if_due()
    assert {given_up, set_aside, before_upgrade} < _list_copies_with_her(club)

    club.wait(5)  # with no change, and so no new backup
    club.app.backup_manager.back_up_if_due()
    assert _list_copies_with_her(club) == {manual, *(tmp_path / "CLE").rglob(manual.name)}


def test_an_old_backup_stays_while_the_only_newer_one_is_damaged(club: Club) -> None:
    old = club.back_up(is_manual=False)
    club.erase()
    newer = club.back_up(is_manual=False)
    newer.write_bytes(newer.read_bytes().replace(b"Brume", b"Bruma"))

    club.wait(400)
    club.app.backup_manager.back_up_if_due()

    assert old.exists()


def test_a_set_aside_file_in_which_the_user_went_back_to_work_is_never_deleted(club: Club) -> None:
    club.restore(club.back_up())
    (set_aside,) = list_set_aside_files(club.file)
    other = Application(Store.open(set_aside, clock=club.clock))
    other.tasks.add_note(AddNote(party_id=club.firm, text="Seulement ici"))
    other.close()
    club.wait()
    club.erase()

    club.wait(400)
    club.back_up()

    assert set_aside.exists()
