"""A restore that is broken off at any moment leaves the former file or the restored one, and it opens."""

from __future__ import annotations

import random
from datetime import datetime
from pathlib import Path
from time import monotonic

import pytest

from secretariat.application import Application
from secretariat.core.encryption import EncryptionKey, register_key
from secretariat.db.backup_restore import restore_backup
from secretariat.db.raw_sqlite import read_file_key
from secretariat.db.store import Store
from secretariat.features.association.commands import SetTemplate
from tests.helpers.encrypted_files import FILE_KINDS, copy_as
from tests.helpers.stress_rounds import long_timeout, rounds
from tests.helpers.writer_process import PROCESSES

BROKEN_OFF = rounds(8, 100)
pytestmark = [pytest.mark.release, long_timeout]


def _write(file: Path, text: str) -> None:
    app = Application(Store.open(file))
    app.association.set_template(SetTemplate(name="convocation", body=text))
    app.store.close()


def _read(file: Path) -> str:
    app = Application(Store.open(file))
    assert (app.store.check_integrity(), app.store.is_altered) == ("ok", False)
    template = app.association.template("convocation")
    app.store.close()
    return template


def _restore(backup: Path, file: Path, seconds: float) -> float:
    """Restore in a process of its own and end that by force after so long; how long it took."""
    keys = [key for key in map(read_file_key, (backup, file)) if key is not None]
    ours, theirs = PROCESSES.Pipe()
    process = PROCESSES.Process(target=_work, args=(backup, file, keys, theirs), daemon=True)
    process.start()
    assert ours.recv() == "begun"
    begun = monotonic()
    ours.poll(seconds)
    took = monotonic() - begun
    process.kill()
    process.join()
    return took


def _work(backup: Path, file: Path, keys: list[EncryptionKey], line: object) -> None:
    for key in keys:
        register_key(key)
    line.send("begun")  # type: ignore[attr-defined]
    restore_backup(backup, file, now=datetime(2027, 6, 1))
    line.send("done")  # type: ignore[attr-defined]


@pytest.mark.parametrize("kind", FILE_KINDS)
def test_a_restore_broken_off_at_any_moment_leaves_a_file_that_opens(
    demonstration: Path, tmp_path: Path, kind: str
) -> None:
    chance = random.Random(9)
    left = {"today": 0, "yesterday": 0}
    file = tmp_path / "amis.secretariat"
    backup = tmp_path / "yesterday.secretariat"
    for copy, text in ((file, "today"), (backup, "yesterday")):
        copy_as(demonstration, copy, kind)  # each under its own key
        _write(copy, text)
    today = file.read_bytes()
    whole = _restore(backup, file, 60)
    assert _read(file) == "yesterday"
    for number in range(BROKEN_OFF):
        for path in tmp_path.glob("amis*"):
            path.unlink()
        file.write_bytes(today)
        # The end, where the files change places, is tried most.
        _restore(backup, file, whole * (0.5 + chance.random()))
        assert file.exists(), f"interruption {number}"
        left[_read(file)] += 1
    print(f"{BROKEN_OFF} restores broken off; each left a file that opens: {left}")
