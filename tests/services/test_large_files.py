"""A large file is sealed, compared and copied without being held in memory."""

from __future__ import annotations

import shutil
import tracemalloc
from collections.abc import Callable
from pathlib import Path

import pytest

from secretariat.base.errors import Refusal
from secretariat.interchange import tables
from secretariat.store.copying import AlteredFile, copy_database, is_intact
from secretariat.store.plain import raw_connection
from secretariat.store.seal import Condition, condition_of, digest_of, seal

pytestmark = pytest.mark.slow

SIZE = 20_000_000


def most_held(work: Callable[[], object]) -> int:
    tracemalloc.start()
    try:
        work()
        return tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()


@pytest.fixture
def file(empty_file: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr("secretariat.store.seal._HELD", 0)
    made = Path(shutil.copy(empty_file, tmp_path / "amis.secretariat"))
    with raw_connection(made, mode="rw") as connection:
        connection.executescript(
            f"PRAGMA journal_mode=WAL; PRAGMA user_version=0; CREATE TABLE large AS SELECT zeroblob({SIZE}) AS zeros"
        )
    return made


def test_it_is_sealed_compared_and_copied_piece_by_piece_while_it_is_open(file: Path, tmp_path: Path) -> None:
    with raw_connection(file, mode="rw") as window:
        window.execute("CREATE TABLE late AS SELECT 'only in the journal' AS said")
        for work in (lambda: copy_database(file, tmp_path / "a"), lambda: copy_database(file, tmp_path / "b")):
            assert most_held(work) < SIZE / 4
        assert most_held(lambda: condition_of(file)) < SIZE / 4
        assert condition_of(file) is Condition.UNCHANGED
    for copy in (tmp_path / "a", tmp_path / "b"):
        assert is_intact(copy)
        with raw_connection(copy) as connection:
            assert connection.execute("SELECT said FROM late").fetchall() == [("only in the journal",)]


def test_its_digest_is_the_one_that_it_has_in_memory(file: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    apart = seal(file)
    monkeypatch.setattr("secretariat.store.seal._HELD", 10 * SIZE)
    with raw_connection(file) as connection:
        assert digest_of(connection) == apart


def test_what_is_still_in_its_journal_counts(file: Path) -> None:
    before = seal(file)
    with raw_connection(file, mode="rw") as window:
        window.execute("PRAGMA wal_autocheckpoint=0")
        window.execute("UPDATE large SET zeros = CAST('x' || substr(zeros, 2) AS BLOB)")
        window.commit()
        assert digest_of(window) != before


def test_one_changed_byte_of_it_is_told(file: Path, tmp_path: Path) -> None:
    seal(file)
    with file.open("rb+") as pages:
        pages.seek(SIZE // 2 + 1_000)
        pages.write(b"x")
    assert condition_of(file) is Condition.ALTERED
    with pytest.raises(AlteredFile):
        copy_database(file, tmp_path / "copy")


def test_a_list_that_is_too_large_is_refused_unread(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tables, "FILE_LIMIT", SIZE)
    (tmp_path / "a.csv").write_bytes(b"x" * (SIZE + 1))

    def read() -> None:
        with pytest.raises(Refusal, match="trop gros"):
            tables.read_bytes(tmp_path / "a.csv")

    assert most_held(read) < SIZE / 4
