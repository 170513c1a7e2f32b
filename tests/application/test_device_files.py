"""What has no end is refused wherever a file is taken in, and reading stops when the user wants it."""

from __future__ import annotations

import os
from collections.abc import Callable
from datetime import datetime
from pathlib import Path

import pytest

from secretariat.core.errors import OperationCancelledError, UserError
from secretariat.core.lock_preserving_file_reads import check_not_database, read_user_file
from secretariat.core.progress import Progress
from secretariat.db.backup import export_database_copy
from secretariat.db.backup_restore import restore_backup
from secretariat.db.repair import can_be_repaired, repair_file
from secretariat.db.store import Store
from secretariat.formats.sandboxed_readers import open_table

WAYS: dict[str, Callable[[Path], object]] = {
    "attached": lambda file: read_user_file(file, 1_000),
    "imported": open_table,
    "opened": Store.open,
    "looked at": lambda file: Store.open(file, read_only=True),
    "looked at before it is repaired": can_be_repaired,
    "repaired": lambda file: repair_file(file, now=datetime(2027, 6, 1)),
    "restored": lambda file: restore_backup(file, file.with_name("new.secretariat"), now=datetime(2027, 6, 1)),
    "copied": lambda file: export_database_copy(file, file.with_name("new.secretariat")),
}


@pytest.fixture(params=["a pipe", "a device"])
def endless(request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Create a FIFO without a writer, or a symlink to ``/dev/zero``."""
    if os.name != "posix":
        pytest.skip("Windows gives devices no names in folders")
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "home"))
    file = tmp_path / "sans fin.secretariat"
    if request.param == "a pipe":
        os.mkfifo(file)
    else:
        file.symlink_to("/dev/zero")
    return file


@pytest.mark.timeout(20)
@pytest.mark.parametrize("way", WAYS)
def test_what_has_no_end_is_refused_with_one_sentence(endless: Path, way: str) -> None:
    with pytest.raises(UserError, match=r"ordinary file|fichier ordinaire"):
        WAYS[way](endless)


@pytest.mark.timeout(20)
def test_the_name_of_a_pipe_for_a_new_document_is_not_waited_for(endless: Path) -> None:
    check_not_database(endless)


def test_stopping_stops_while_a_file_is_read(tmp_path: Path) -> None:
    file = tmp_path / "long.pdf"
    file.write_bytes(bytes(5_000_000))
    pieces: list[int] = []

    def stop(_done: int, _total: int, _text: str) -> None:
        pieces.append(1)
        progress.cancel()

    progress = Progress(stop)
    with pytest.raises(OperationCancelledError):
        read_user_file(file, 25_000_000, progress)
    assert len(pieces) == 1


def test_no_more_is_read_than_may_be_taken(tmp_path: Path) -> None:
    file = tmp_path / "long.pdf"
    file.write_bytes(bytes(5_000_000))
    assert len(read_user_file(file, 2_000_000)) == 2_000_001
