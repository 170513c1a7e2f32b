"""Test that a large file is checksummed, verified and copied with little memory, and an oversized list refused."""

from __future__ import annotations

import shutil
import tracemalloc
from collections.abc import Callable
from functools import partial
from pathlib import Path

import pytest

from secretariat.core.errors import UserError
from secretariat.db.backups.verified_copy import DamagedSourceError, copy_database, is_intact
from secretariat.db.checksum import ChecksumStatus, compute_database_checksum, verify_checksum, write_checksum
from secretariat.db.raw_sqlite import raw_connection
from secretariat.formats import table_reader
from secretariat.formats.sandboxed_readers import open_table

pytestmark = pytest.mark.release

SIZE = 20_000_000


def measure_peak_memory(work: Callable[[], object]) -> int:
    tracemalloc.start()
    try:
        work()
        return tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()


@pytest.fixture
def file(empty_file: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr("secretariat.db.checksum._MAX_IN_MEMORY_SIZE", 0)
    path = Path(shutil.copy(empty_file, tmp_path / "amis.secretariat"))
    with raw_connection(path, mode="rw") as connection:
        connection.executescript(
            f"PRAGMA journal_mode=WAL; PRAGMA user_version=0; CREATE TABLE large AS SELECT zeroblob({SIZE}) AS zeros"
        )
    return path


def test_open_large_file_is_copied_and_verified_with_little_memory(file: Path, tmp_path: Path) -> None:
    with raw_connection(file, mode="rw") as open_connection:
        open_connection.execute("CREATE TABLE late AS SELECT 'only in the journal' AS said")
        for name in ("a", "b"):
            assert measure_peak_memory(partial(copy_database, file, tmp_path / name)) < SIZE / 4
        assert measure_peak_memory(lambda: verify_checksum(file)) < SIZE / 4
        assert verify_checksum(file) is ChecksumStatus.UNCHANGED

    for copy in (tmp_path / "a", tmp_path / "b"):
        assert is_intact(copy)
        with raw_connection(copy) as connection:
            assert connection.execute("SELECT said FROM late").fetchall() == [("only in the journal",)]


def test_streamed_checksum_equals_the_checksum_computed_in_memory(file: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    checksum = write_checksum(file)
    monkeypatch.setattr("secretariat.db.checksum._MAX_IN_MEMORY_SIZE", 10 * SIZE)
    with raw_connection(file) as connection:
        assert compute_database_checksum(connection) == checksum


def test_checksum_covers_changes_still_in_the_write_ahead_log(file: Path) -> None:
    before = write_checksum(file)
    with raw_connection(file, mode="rw") as open_connection:
        open_connection.execute("PRAGMA wal_autocheckpoint=0")
        open_connection.execute("UPDATE large SET zeros = CAST('x' || substr(zeros, 2) AS BLOB)")
        open_connection.commit()
        assert compute_database_checksum(open_connection) != before


def test_one_changed_byte_in_a_large_file_is_detected(file: Path, tmp_path: Path) -> None:
    write_checksum(file)
    with file.open("rb+") as pages:
        pages.seek(SIZE // 2 + 1_000)
        pages.write(b"x")
    assert verify_checksum(file) is ChecksumStatus.ALTERED
    with pytest.raises(DamagedSourceError):
        copy_database(file, tmp_path / "copy")


def test_a_list_that_is_too_large_is_refused_unread(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(table_reader, "FILE_LIMIT", SIZE)
    (tmp_path / "a.csv").write_bytes(b"x" * (SIZE + 1))

    def read() -> None:
        with pytest.raises(UserError, match="dépasse"):
            table_reader.read_import_file(tmp_path / "a.csv")

    assert measure_peak_memory(read) < SIZE / 4


def test_a_csv_file_over_30_mb_is_refused(tmp_path: Path) -> None:
    file = tmp_path / "a.csv"
    file.write_bytes(b"Nom;Remarque\n" + (b"Aubert;" + b"x" * 10_000 + b"\n") * 3_000)
    with pytest.raises(UserError, match=r"a\.csv.*dépasse 30\sMo.*plusieurs fichiers"):
        open_table(file)
