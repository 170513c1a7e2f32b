"""A window, commands and ``cp`` on one file, killed at any moment: nothing recorded is lost."""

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

KILLED = rounds(3, 300)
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


def _names(file: Path) -> set[str]:
    app = Application(Store.open(file))
    stored_names = {row.name for row in app.overview.rows()}
    assert (app.store.check_integrity(), app.store.is_altered) == ("ok", False)
    app.store.close()
    return stored_names


def test_whatever_is_killed_while_all_write_what_was_told_is_kept(file: Path, tmp_path: Path) -> None:
    chance = random.Random(9)
    acknowledged = set[str]()
    copied = 0
    for killed in range(KILLED):
        window = WriterProcess(file, tmp_path / "seat", f"Fenêtre {killed}", has_window=True)
        commands = WriterProcess(file, tmp_path / "commands", f"Commande {killed}", has_window=False)
        both = (window, commands)
        window.wait_for_first_save()
        window.listen(chance.random() / 2)
        for writer in both:
            writer.pause()
        window.listen(1)  # a second of rest
        copy = Path(shutil.copy(file, tmp_path / "stick.secretariat"))
        assert acknowledged | window.saved_names | commands.saved_names <= _names(copy), f"the copy of round {killed}"
        copied += 1
        for writer in both:
            writer.resume()
        window.listen(chance.random() / 2)
        shutil.copy(file, tmp_path / "meanwhile.secretariat")
        window.listen(chance.random() / 20)
        for writer in chance.sample(both, 2):  # in any order
            writer.kill()
        acknowledged |= window.saved_names | commands.saved_names
        assert acknowledged <= _names(file), f"killed in round {killed}"
    print(
        f"{KILLED} killed at work: {len(acknowledged)} members told, "
        f"none lost; {copied} copies after a second of rest whole"
    )
