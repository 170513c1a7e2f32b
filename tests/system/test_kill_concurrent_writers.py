"""Test that no saved member is lost when a window and commands write to one file, are copied, then killed."""

from __future__ import annotations

import random
import shutil
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation
from tests.helpers.stress_rounds import long_timeout, rounds
from tests.helpers.writer_process import WriterProcess

ROUND_COUNT = rounds(3, 300)
pytestmark = [pytest.mark.release, long_timeout]


@pytest.fixture
def file(tmp_path: Path) -> Path:
    """Create a new association in a folder of its own."""
    file = tmp_path / "association" / "amis.secretariat"
    file.parent.mkdir()
    app = Application(Store.create(file))
    InitialSetup(CreateAssociation(name="Amis")).perform(app)
    app.store.close()
    return file


def _read_member_names(file: Path) -> set[str]:
    app = Application(Store.open(file))
    stored_names = {row.name for row in app.overview.rows()}
    assert app.store.check_integrity() == "ok"
    assert not app.store.is_altered
    app.store.close()
    return stored_names


def test_acknowledged_members_survive_when_concurrent_writers_are_killed(file: Path, tmp_path: Path) -> None:
    rng = random.Random(9)
    acknowledged = set[str]()
    copied = 0

    for round_number in range(ROUND_COUNT):
        window = WriterProcess(file, tmp_path / "seat", f"Fenêtre {round_number}", has_window=True)
        commands = WriterProcess(file, tmp_path / "commands", f"Commande {round_number}", has_window=False)
        writers = (window, commands)
        window.wait_for_first_save()
        window.listen(rng.random() / 2)

        # A copy made while the writers rest must be complete.
        for writer in writers:
            writer.pause()
        window.listen(1)  # a second of rest
        copy = Path(shutil.copy(file, tmp_path / "stick.secretariat"))
        assert acknowledged | window.saved_names | commands.saved_names <= _read_member_names(copy), (
            f"the copy of round {round_number}"
        )
        copied += 1

        # Copy the file again while they write, then kill them.
        for writer in writers:
            writer.resume()
        window.listen(rng.random() / 2)
        shutil.copy(file, tmp_path / "meanwhile.secretariat")
        window.listen(rng.random() / 20)
        for writer in rng.sample(writers, 2):  # in any order
            writer.kill()
        acknowledged |= window.saved_names | commands.saved_names
        assert acknowledged <= _read_member_names(file), f"killed in round {round_number}"

    print(
        f"{ROUND_COUNT} killed at work: {len(acknowledged)} members acknowledged, "
        f"none lost; {copied} complete copies after a second of rest"
    )
