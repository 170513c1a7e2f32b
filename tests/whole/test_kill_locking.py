"""Killed while it makes the accountant's file, locks or unlocks, the program leaves no half of any of them."""

from __future__ import annotations

import random
import shutil
import subprocess
import sys
import zipfile
from contextlib import suppress
from pathlib import Path

from sqlalchemy import select

from secretariat.application import Application
from secretariat.association.records import Lock
from secretariat.books.records import Handover
from secretariat.store.attachments import content_of
from secretariat.store.store import Store
from tests.helpers.proofs import rounds, takes_its_time

pytestmark = takes_its_time


def test_whenever_it_is_killed_a_lock_and_a_file_are_whole_or_were_never(demonstration: Path, tmp_path: Path) -> None:
    file, archive = shutil.copy(demonstration, tmp_path / "a.secretariat"), tmp_path / "a.zip"
    chance, told, figures = random.Random(13), 0, set[str]()
    for killed in range(1, rounds(2, 200) + 1):
        words = [sys.executable, "-m", "tests.whole.kill_locking", str(file), str(archive)]
        process = subprocess.Popen(words, stdout=subprocess.PIPE, text=True, cwd=Path(__file__).parents[2])
        assert process.stdout is not None
        said = [process.stdout.readline()]
        with suppress(subprocess.TimeoutExpired):
            process.wait(timeout=chance.random() / 2)
        assert process.returncode is None, "it ended by itself"
        process.kill()
        told += [*said, *process.stdout].count("locked\n")
        process.communicate()
        app = Application(Store.open(file, seat="seat-1"))
        span = app.books.accounts().years[1]
        figures.add(app.books.accounts(span).figures)
        history = [row.message for row in app.history(limit=1_000_000)]
        with app.store.read() as unit:
            locks = unit.session.scalars(select(Lock).where(Lock.until == span.last_on)).all()
            lifted = [lock for lock in locks if lock.unlocked_on and lock.reason]
            assert told <= len(locks) == history.count("Accounts locked until {date}") <= told + killed
            assert len(locks) - 1 <= len(lifted) == history.count("Accounts unlocked from {date} on: {reason}")
            made = unit.session.scalars(select(Handover)).all()
            assert all(content_of(unit.session, each.digest) for each in made)
            assert sum(not each.is_withdrawn for each in made) <= 1
            assert app.books.locked_until() in ({span.eve, span.last_on} if locks else {None})
        assert (app.store.integrity(), len(figures)) == ("ok", 1)
        app.let_go()
        with zipfile.ZipFile(archive) as opened:
            assert opened.testzip() is None
