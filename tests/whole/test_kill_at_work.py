"""STORE-01, STORE-02: a window, commands and ``cp`` on one file, killed at any moment: nothing recorded is lost."""

from __future__ import annotations

import random
import shutil
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.application.founding import Founding
from secretariat.association.commands import CreateAssociation
from secretariat.store.store import Store
from tests.helpers.at_work import AtWork
from tests.helpers.proofs import rounds, takes_its_time

KILLED = rounds(3, 300)
pytestmark = [pytest.mark.slow, takes_its_time]


@pytest.fixture
def file(tmp_path: Path) -> Path:
    """A new association in a folder of its own."""
    file = tmp_path / "association" / "amis.secretariat"
    file.parent.mkdir()
    app = Application(Store.create(file))
    Founding.usual(CreateAssociation(name="Amis")).perform(app)
    app.store.close()
    return file


def _names(file: Path) -> set[str]:
    app = Application(Store.open(file))
    found = {row.name for row in app.directory.rows()}
    assert (app.store.integrity(), app.store.is_altered) == ("ok", False)
    app.store.close()
    return found


def test_whatever_is_killed_while_all_write_what_was_told_is_kept(file: Path, tmp_path: Path) -> None:
    chance, told, copied = random.Random(9), set[str](), 0
    for killed in range(KILLED):
        window = AtWork(file, tmp_path / "seat", f"Fenêtre {killed}", has_window=True)
        commands = AtWork(file, tmp_path / "commands", f"Commande {killed}", has_window=False)
        both = (window, commands)
        window.begin()
        window.listen(chance.random() / 2)
        for each in both:
            each.pause()
        window.listen(1)  # a second of rest
        copy = Path(shutil.copy(file, tmp_path / "stick.secretariat"))
        assert told | window.told | commands.told <= _names(copy), f"the copy of round {killed}"
        copied += 1
        for each in both:
            each.go_on()
        window.listen(chance.random() / 2)
        shutil.copy(file, tmp_path / "meanwhile.secretariat")
        window.listen(chance.random() / 20)
        for each in chance.sample(both, 2):  # in any order
            each.kill()
        told |= window.told | commands.told
        assert told <= _names(file), f"killed in round {killed}"
    print(f"{KILLED} killed at work: {len(told)} members told, none lost; {copied} copies after a second of rest whole")
