"""A damaged file gives back all that can still be read; its last good backup gives the rest."""

from __future__ import annotations

import shutil
import sqlite3
from collections.abc import Callable
from contextlib import closing
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path

import pytest

from secretariat.__main__ import main
from secretariat.core.errors import SecretariatError
from secretariat.db.backup import find_intact_backup, find_original_database, list_backups, make_backup
from secretariat.db.backup_mirror import list_mirrored_backups, set_backup_mirror, sync_backup_mirror
from secretariat.db.backup_restore import restore_backup, stage_backup
from secretariat.db.checksum import write_checksum
from secretariat.db.errors import DamagedFileError, WrongFileError
from secretariat.db.file_checks import passes_integrity_check
from secretariat.db.raw_sqlite import connect_to_file
from secretariat.db.repair import can_be_repaired, repair_file
from secretariat.db.store import Store
from secretariat.db.verified_copy import DamagedSourceError, copy_database
from secretariat.features.members.models import Category
from tests.helpers.encrypted_files import FILE_KINDS, copy_as, read_clear_pages

pytestmark = pytest.mark.release  # damaged, encrypted or shared files

NOW = datetime(2027, 6, 1, 12)
ROWS = 3_000
PAGE = 4_096


plain_only = pytest.mark.parametrize("file", ["plain"], indirect=True)


@pytest.fixture(params=FILE_KINDS)
def file(empty_file: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest) -> Path:
    """Create a file with three thousand categories."""
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "home"))
    copy = copy_as(empty_file, tmp_path / "amis.secretariat", request.param)
    _add(copy, *(f"Catégorie {index}" for index in range(ROWS)))
    return copy


def _add(file: Path, *names: str) -> None:
    store = Store.open(file)
    with store.write("Added") as unit:
        ids = unit.allocate_ids(Category, len(names))
        unit.insert_rows(
            Category, [{"id": category_id, "name": name} for category_id, name in zip(ids, names, strict=True)]
        )
    store.close()


def _names(file: Path) -> set[str]:
    store = Store.open(file)
    with store.read() as unit:
        names = {row.name for row in unit.session.query(Category)}
    assert (store.check_integrity(), store.is_altered) == ("ok", False)
    store.close()
    return names


def _zero(file: Path, *, page: int) -> None:
    content = bytearray(file.read_bytes())
    content[page * PAGE : (page + 1) * PAGE] = bytes(PAGE)
    file.write_bytes(content)


def _full_page(file: Path) -> int:
    """Return the index of the SQLite table leaf page that holds the middle category."""
    content = read_clear_pages(file)
    name = f"Catégorie {ROWS // 2}".encode()
    leaf = 13
    return next(
        at // PAGE for at in range(0, len(content), PAGE) if content[at] == leaf and name in content[at : at + PAGE]
    )


def test_what_cannot_be_read_comes_from_the_last_good_backup(file: Path) -> None:
    backup = make_backup(file, now=NOW, member_count=0)
    _add(file, "Ajoutée depuis")
    _zero(file, page=_full_page(file))
    damaged = read_clear_pages(file)
    with pytest.raises(DamagedFileError):
        Store.open(file)
    repaired = repair_file(file, now=NOW)
    assert repaired.copied > 0
    assert (repaired.missing, repaired.copied_at) == (0, backup.created_at)
    assert repaired.kept is not None
    assert read_clear_pages(repaired.kept)[100:] == damaged[100:]
    assert _names(file) == {f"Catégorie {index}" for index in range(ROWS)} | {"Ajoutée depuis"}


@plain_only
def test_a_letter_that_nobody_changed_comes_from_the_backup_and_what_was_recorded_since_stays(file: Path) -> None:
    make_backup(file, now=NOW, member_count=0)
    store = Store.open(file)
    with store.write("Changed") as unit:
        unit.session.get_one(Category, 7).name = "Renommée"
    store.close()
    content = file.read_bytes()
    file.write_bytes(content.replace("Catégorie 1234".encode(), "Catégorie 1834".encode()))
    repaired = repair_file(file, now=NOW)
    assert (repaired.copied, repaired.missing) == (1, 0)
    assert 1 <= repaired.unsure < 5  # what was recorded since the backup
    names = _names(file)
    assert {"Renommée", "Catégorie 1234"} <= names
    assert len(names) == ROWS


@plain_only
def test_without_a_backup_nobody_vouches_for_what_was_read(file: Path) -> None:
    """A changed row was taken for right, and the repair told « 0 perdue » without a word more."""
    file.write_bytes(file.read_bytes().replace("Catégorie 1234".encode(), "Catégorie 12E4".encode()))
    repaired = repair_file(file, now=NOW)
    assert (repaired.copied, repaired.missing) == (0, 0)
    assert repaired.unsure == repaired.read > ROWS


def test_a_row_from_the_backup_that_was_changed_since_is_counted_as_lost(file: Path) -> None:
    """A cancelled payment came back as received, and nothing said where to look."""
    make_backup(file, now=NOW, member_count=0)
    store = Store.open(file)
    with store.write("Changed") as unit:
        for row in unit.session.query(Category):
            row.position = 1
    store.close()
    _zero(file, page=_full_page(file))
    repaired = repair_file(file, now=NOW)
    assert repaired.lost == {Category.__tablename__: repaired.copied}


def test_without_a_backup_all_but_the_damaged_page_is_saved_and_the_loss_is_counted(file: Path) -> None:
    _zero(file, page=_full_page(file))
    repaired = repair_file(file, now=NOW)
    assert 0 < repaired.missing < ROWS / 5
    assert len(_names(file)) == ROWS - repaired.missing


def test_a_file_that_was_cut_short_gives_what_is_left_of_it(file: Path) -> None:
    """A stick was pulled out while it was copied."""
    file.write_bytes(file.read_bytes()[: -20 * PAGE])
    assert can_be_repaired(file)
    repair_file(file, now=NOW)
    assert 0 < len(_names(file)) < ROWS


@plain_only
def test_what_cannot_be_opened_is_not_called_repaired(file: Path) -> None:
    """One letter of a column's name was another: the repaired file could be opened by nothing."""
    content = file.read_bytes()
    at = content.index(b"name", content.index(b"CREATE TABLE association"))
    file.write_bytes(content[:at] + b"nane" + content[at + 4 :])
    before = file.read_bytes()
    with pytest.raises(WrongFileError, match=r"amis"):
        repair_file(file, now=NOW)
    assert file.read_bytes() == before


def test_a_file_that_lost_its_beginning_is_its_last_backup_again(file: Path) -> None:
    make_backup(file, now=NOW, member_count=0)
    _zero(file, page=0)
    repaired = repair_file(file, now=NOW)
    assert (repaired.read, repaired.missing) == (0, 0)
    assert repaired.copied > ROWS
    assert len(_names(file)) == ROWS
    assert len(list_backups(file)) == 1


def test_a_file_of_which_nothing_is_left_stays_as_it_is(file: Path) -> None:
    _zero(file, page=0)
    before = file.read_bytes()
    with pytest.raises(WrongFileError, match=r"amis"):
        repair_file(file, now=NOW)
    assert file.read_bytes() == before
    assert [path.name for path in file.parent.glob("amis*")] == [file.name]


def test_lost_index_rows_lose_no_contents(file: Path) -> None:
    with connect_to_file(file) as connection:
        connection.execute("CREATE INDEX extra ON category (name)")
        connection.execute("PRAGMA writable_schema=ON")
        connection.execute("UPDATE sqlite_master SET sql = replace(sql, '(name)', '(name, id)') WHERE name = 'extra'")
    connection.close()
    assert not passes_integrity_check(file)
    repaired = repair_file(file, now=NOW)
    assert (repaired.copied, repaired.missing) == (0, 0)
    assert len(_names(file)) == ROWS


def test_the_journal_of_another_day_is_left_out_of_a_file_that_was_put_back(file: Path) -> None:
    """After a crash, yesterday's copy was put back with the file manager; its journal still lies there."""
    yesterday = file.read_bytes()
    _add(file, "Aujourd’hui")
    store = Store.open(file)
    with store.write("Added") as unit:
        unit.add(Category(name="Perdue"))
    journal = Path(f"{file}-wal").read_bytes()
    store.close()
    file.write_bytes(yesterday)
    Path(f"{file}-wal").write_bytes(journal)
    repaired = repair_file(file, now=NOW)
    assert (repaired.copied, repaired.missing, repaired.unsure) == (0, 0, 0)
    assert _names(file) == {f"Catégorie {index}" for index in range(ROWS)}


@pytest.mark.parametrize("gesture", ["copied", "restored elsewhere"])
@pytest.mark.parametrize("is_sealed", [True, False], ids=["sealed", "unsealed"])
def test_a_copy_that_is_refused_brings_no_journal_of_another_day_into_the_file(
    file: Path, tmp_path: Path, gesture: str, is_sealed: bool
) -> None:
    yesterday = file.read_bytes()
    _add(file, "Aujourd’hui")
    store = Store.open(file)
    with store.write("Added") as unit:
        unit.add(Category(name="Perdue"))
    if is_sealed:
        write_checksum(file)
    journal = Path(f"{file}-wal").read_bytes()
    store.close()
    file.write_bytes(yesterday)
    Path(f"{file}-wal").write_bytes(journal)
    target = tmp_path / "other.secretariat"
    with pytest.raises(SecretariatError, match=r"endommagé"):
        copy_database(file, target) if gesture == "copied" else restore_backup(file, target, now=NOW)
    assert (file.read_bytes() == yesterday, Path(f"{file}-wal").read_bytes() == journal) == (True, True)


@pytest.mark.parametrize("is_open", [True, False], ids=["open", "after a crash"])
def test_a_file_found_damaged_when_it_is_copied_is_still_known_for_it_when_it_is_opened(
    file: Path, tmp_path: Path, is_open: bool
) -> None:
    """It is sealed before its copy is checked."""
    store = Store.open(file)
    with store.write("Added") as unit:
        unit.add(Category(name="Dernière"))
    damaged = file
    if not is_open:
        damaged = Path(shutil.copy(file, tmp_path / "stopped.secretariat"))
        shutil.copy(f"{file}-wal", f"{damaged}-wal")
    with damaged.open("r+b", buffering=0) as content:
        content.seek(_full_page(file) * PAGE)
        content.write(bytes(PAGE))
    with pytest.raises(DamagedSourceError):
        copy_database(damaged, tmp_path / "copy.secretariat")
    store.close()
    with pytest.raises(DamagedFileError):
        Store.open(damaged)


def _lose_a_page(file: Path) -> None:
    _zero(file, page=_full_page(file))


def _lay_an_old_journal_beside(file: Path) -> None:
    whole = file.read_bytes()
    store = Store.open(file)
    with store.write("Added") as unit:
        unit.add(Category(name="Perdue"))
    journal = Path(f"{file}-wal").read_bytes()
    store.close()
    file.write_bytes(whole)
    Path(f"{file}-wal").write_bytes(journal)


def _lose_all(file: Path) -> None:
    file.write_bytes(b"")


@pytest.mark.parametrize("harm", [_lose_a_page, _lay_an_old_journal_beside])
@pytest.mark.parametrize("harm_of_backup", [_lose_a_page, _lose_all, lambda path: _zero(path, page=0)])
@pytest.mark.parametrize("has_older", [True, False])
def test_a_damaged_backup_is_passed_over_and_never_keeps_a_file_from_being_repaired(
    file: Path, harm: Callable[[Path], None], harm_of_backup: Callable[[Path], None], has_older: bool
) -> None:
    older = make_backup(file, now=NOW - timedelta(days=1), member_count=0) if has_older else None
    harm_of_backup(make_backup(file, now=NOW, member_count=0).path)
    harm(file)
    repaired = repair_file(file, now=NOW)
    assert repaired.copied_at in (None, older.created_at if older is not None else None)
    assert repaired.missing == 0 or not has_older
    assert len(_names(file)) == ROWS - repaired.missing > ROWS * 4 / 5


def test_another_programs_file_is_not_repaired(tmp_path: Path) -> None:
    foreign = tmp_path / "photos.db"
    sqlite3.connect(foreign).execute("CREATE TABLE a (b)").connection.close()
    with pytest.raises(WrongFileError):
        repair_file(foreign, now=NOW)


@pytest.mark.parametrize("damage", ["damaged", "emptied", "gone"])
def test_the_backup_of_a_copy_that_went_its_own_way_never_stands_for_the_file(file: Path, damage: str) -> None:
    trial = Path(shutil.copy(file, file.with_stem("essai")))
    for index, path in enumerate((file, trial)):
        _add(path, path.stem)
        make_backup(path, now=NOW + timedelta(hours=index), member_count=0)
    if damage == "gone":
        file.unlink()
        backup = find_intact_backup(file)
        assert backup is not None
        shutil.copy(backup.path, file)
    else:
        content = read_clear_pages(file)
        pages = range(len(content) // PAGE)
        for page in (index for index in pages if damage == "emptied" or b"amis" in content[index * PAGE :][:PAGE]):
            _zero(file, page=page)
        repair_file(file, now=NOW)
    assert _names(file) & {"amis", "essai"} == {"amis"}


@pytest.mark.parametrize("way", [stage_backup, copy_database, partial(restore_backup, now=NOW)])
def test_the_journal_of_a_deleted_file_is_not_played_over_what_takes_its_name(
    file: Path, way: Callable[[Path, Path], object]
) -> None:
    backup = make_backup(file, now=NOW, member_count=0)
    journal = Path(f"{file}-wal")
    with closing(connect_to_file(file, isolation_level=None)) as connection:
        connection.execute("DELETE FROM category WHERE id > 10")
        left = journal.read_bytes()
    file.unlink()
    journal.write_bytes(left)
    way(backup.path, file)
    assert len(_names(file)) == ROWS


@pytest.mark.parametrize("is_restored", [False, True], ids=["one history", "after a restore"])
def test_the_newest_backup_has_the_latest_work_whatever_the_clock_said(file: Path, is_restored: bool) -> None:
    set_backup_mirror(file, file.parent)
    first = make_backup(file, now=NOW - timedelta(days=1), member_count=0)
    for name in ("Un", "Deux"):
        _add(file, name)
    make_backup(file, now=NOW + timedelta(days=400), member_count=0)
    sync_backup_mirror(file)
    if is_restored:  # the abandoned history keeps the higher journal numbers
        restore_backup(first.path, file, now=NOW)
    _add(file, "Dernière")
    latest = make_backup(file, now=NOW, member_count=0)
    sync_backup_mirror(file)
    assert list_backups(file)[0].last == list_mirrored_backups(file)[0].last == latest.last
    _zero(file, page=0)
    repair_file(file, now=NOW)
    assert "Dernière" in _names(file)


def test_repair_that_read_nothing_says_since_when_work_is_missing(
    file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    make_backup(file, now=NOW, member_count=0)
    _add(file, "Perdue")
    _zero(file, page=0)
    assert main(["repair", str(file)]) == 0
    output = " ".join(capsys.readouterr().out.split())
    assert "Aucune ligne" not in output
    assert "juin 2027 à 12 h" in output


def test_repair_that_cannot_count_reports_a_loss_even_with_a_backup(file: Path) -> None:
    make_backup(file, now=NOW, member_count=0)
    _add(file, "Perdue")
    with closing(connect_to_file(file)) as connection:
        roots = dict(connection.execute("SELECT name, rootpage FROM sqlite_master"))
    for table in ("category", "sqlite_sequence"):
        _zero(file, page=roots[table] - 1)
    assert "category" in repair_file(file, now=NOW).lost
    assert "Perdue" not in _names(file)


TRIGGER = "CREATE TRIGGER extra AFTER INSERT ON category BEGIN DELETE FROM payment; END"
RETYPED = f"{TRIGGER}; PRAGMA writable_schema=ON; UPDATE sqlite_master SET type = '{{}}' WHERE name = 'extra'"
VIEW = "ALTER TABLE journal_entry RENAME TO hidden; CREATE VIEW journal_entry AS SELECT * FROM hidden"


def _tamper(file: Path, script: str) -> None:
    with closing(connect_to_file(file)) as connection:
        connection.executescript(f"{script}; PRAGMA user_version=0")


@pytest.mark.parametrize("script", [TRIGGER, VIEW, RETYPED.format("TRIGGER")], ids=["trigger", "view", "capitals"])
@pytest.mark.parametrize("command", ["check", "repair", "restore"])
def test_a_file_with_a_trigger_or_a_view_is_refused_untouched(
    file: Path, script: str, command: str, capsys: pytest.CaptureFixture[str]
) -> None:
    _tamper(file, script)
    before = file.read_bytes()
    target = file.with_stem("restored")
    arguments = {"check": ["--db", file, "check"], "repair": ["repair", file], "restore": ["restore", file, target]}
    assert main([str(argument) for argument in arguments[command]]) != 0
    assert "pourrait fausser vos données" in capsys.readouterr().err
    assert (file.read_bytes() == before, target.exists()) == (True, False)


def test_a_trigger_that_is_only_in_the_write_ahead_log_is_refused(file: Path) -> None:
    with closing(connect_to_file(file)) as connection:
        connection.executescript(TRIGGER)
        with pytest.raises(WrongFileError, match="pourrait fausser vos données"):
            Store.open(file, read_only=True).close()


def test_no_view_is_run_to_recognise_a_copy(file: Path) -> None:
    copy = Path(shutil.copy(file, file.with_stem("received")))
    _tamper(copy, VIEW)
    assert find_original_database(copy, [str(file)]) is None


def test_repair_does_not_rebuild_a_trigger_listed_as_an_index(file: Path) -> None:
    _tamper(file, RETYPED.format("index"))
    with pytest.raises(WrongFileError):
        repair_file(file, now=NOW)


def test_a_file_with_a_trigger_is_restored_from_the_last_backup_without_one(file: Path) -> None:
    clean = make_backup(file, now=NOW - timedelta(days=1), member_count=0)
    _tamper(make_backup(file, now=NOW, member_count=0).path, TRIGGER)
    _tamper(file, TRIGGER)
    assert find_intact_backup(file) == clean
    restore_backup(clean.path, file, now=NOW)
    assert len(_names(file)) == ROWS


@plain_only
def test_the_ids_of_a_table_that_was_wholly_lost_are_not_given_again(file: Path) -> None:
    with closing(connect_to_file(file)) as connection:
        query = "SELECT rootpage FROM sqlite_master WHERE name = ?"
        (root,) = connection.execute(query, (Category.__tablename__,)).fetchone()
    _zero(file, page=root - 1)
    assert repair_file(file, now=NOW).missing == ROWS
    with closing(Store.open(file)) as store, store.write("Added") as unit:
        assert unit.add(Category(name="Nouvelle")).id == ROWS + 1
