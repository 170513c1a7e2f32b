"""Test that an interrupted restore leaves either the former file or the restored one, and that it opens."""

from __future__ import annotations

import random
from datetime import datetime
from multiprocessing.connection import Connection
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.encryption import EncryptionKey, register_key
from secretariat.db.backups.backup_restore import restore_backup
from secretariat.db.raw_sqlite import read_file_key
from secretariat.db.store import Store
from secretariat.features.association.commands import SetTemplate
from tests.helpers.encrypted_files import FILE_KINDS, copy_as
from tests.helpers.stress_rounds import long_timeout, rounds
from tests.helpers.writer_process import run_then_kill

INTERRUPTION_COUNT = rounds(8, 100)
pytestmark = [pytest.mark.release, long_timeout]


def _write_template(file: Path, text: str) -> None:
    app = Application(Store.open(file))
    app.association.set_template(SetTemplate(name="convocation", body=text))
    app.store.close()


def _read_template(file: Path) -> str:
    app = Application(Store.open(file))
    assert app.store.check_integrity() == "ok"
    assert not app.store.is_altered
    template = app.association.template("convocation")
    app.store.close()
    return template


def _restore(backup: Path, file: Path, seconds: float) -> float:
    """Restore in a child process that is killed after ``seconds`` at most, and return how long it ran."""
    keys = [key for key in map(read_file_key, (backup, file)) if key is not None]
    return run_then_kill(_restore_in_child, backup, file, keys, seconds=seconds)


def _restore_in_child(backup: Path, file: Path, keys: list[EncryptionKey], pipe: Connection) -> None:
    for key in keys:
        register_key(key)
    pipe.send("begun")
    restore_backup(backup, file, now=datetime(2027, 6, 1))
    pipe.send("done")


@pytest.mark.parametrize("kind", FILE_KINDS)
def test_interrupted_restore_leaves_a_file_that_opens(demonstration: Path, tmp_path: Path, kind: str) -> None:
    rng = random.Random(9)
    outcomes = {"today": 0, "yesterday": 0}
    file = tmp_path / "amis.secretariat"
    backup = tmp_path / "yesterday.secretariat"
    for copy, text in ((file, "today"), (backup, "yesterday")):
        copy_as(demonstration, copy, kind)  # each under its own key
        _write_template(copy, text)
    today = file.read_bytes()

    full_duration = _restore(backup, file, 60)
    assert _read_template(file) == "yesterday"

    for number in range(INTERRUPTION_COUNT):
        for path in tmp_path.glob("amis*"):
            path.unlink()
        file.write_bytes(today)
        # The end, where the files change places, is tried most.
        _restore(backup, file, full_duration * (0.5 + rng.random()))
        assert file.exists(), f"interruption {number}"
        outcomes[_read_template(file)] += 1
    print(f"{INTERRUPTION_COUNT} restores broken off; each left a file that opens: {outcomes}")
