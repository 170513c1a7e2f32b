"""The commands on online votes."""

from __future__ import annotations

from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.store import Store
from tests.helpers.cli.runner import Run
from tests.helpers.services.evoting_sample import EVENING, FILES, prepare_evoting


@pytest.fixture
def votes(tmp_path: Path) -> tuple[object, ...]:
    clock = FixedClock(EVENING)
    file = tmp_path / "a.secretariat"
    app = Application(Store.create(file, clock=clock, actor="Camille Morel", workstation="s"))
    reference = app.meetings.detail(prepare_evoting(app, clock).meeting).reference
    app.close()
    return "--db", file, "votes", reference


def test_the_voters_and_the_questions_leave(run: Run, votes: tuple[object, ...], tmp_path: Path) -> None:
    assert run(*votes, "voters", "--tool", "belenios", tmp_path / "voters.txt").code == 0
    assert (tmp_path / "voters.txt").read_text("utf-8").startswith("lucie.vannier@exemple.example,0001,1\n")
    assert "Comptes 2025\nPour\nContre\nAbstention" in run(*votes, "questions").out


def test_a_file_is_taken_once_and_unknown_words_only_when_told(run: Run, votes: tuple[object, ...]) -> None:
    taking = (*votes, "import", FILES / "limesurvey-codes.csv")
    refused = run(*taking)
    assert (refused.code, "AO01" in refused.err) == (1, True)
    assert "AO01 = Pour" in run(*taking, "--as-proposed", "--dry-run").out
    assert "5 votants" in run(*taking, "--as-proposed").out
    assert "a déjà voté" in run(*taking).err
    assert run(*taking, "--replace").code == 0


def test_a_doubtful_file_is_taken_once_confirmed(run: Run, votes: tuple[object, ...], tmp_path: Path) -> None:
    (file := tmp_path / "old.txt").write_text("2025-05-12T10:03:10 0001\n2025-05-12T11:03:10 0002\n", "utf-8")
    assert [run(*votes, "import", file, *options).code for options in ((), ("--confirm",))] == [1, 0]
