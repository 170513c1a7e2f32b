"""Test the ``votes`` commands."""

from __future__ import annotations

from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.store import Store
from tests.helpers.cli.runner import Run
from tests.helpers.services.evoting_sample import EVENING, FILES, prepare_evoting


@pytest.fixture
def votes_command(tmp_path: Path) -> tuple[object, ...]:
    """Create a file with a meeting, and return the arguments that start a ``votes`` command on it."""
    clock = FixedClock(EVENING)
    file = tmp_path / "a.secretariat"
    app = Application(Store.create(file, clock=clock, actor="Camille Morel", workstation="s"))
    reference = app.meetings.detail(prepare_evoting(app, clock).meeting).reference
    app.close()
    return "--db", file, "votes", reference


def test_the_voters_are_exported(run: Run, votes_command: tuple[object, ...], tmp_path: Path) -> None:
    assert run(*votes_command, "voters", "--tool", "belenios", tmp_path / "voters.txt").code == 0
    assert (tmp_path / "voters.txt").read_text("utf-8").startswith("lucie.vannier@exemple.example,0001,1\n")


def test_the_questions_are_printed(run: Run, votes_command: tuple[object, ...]) -> None:
    assert "Comptes 2025\nPour\nContre\nAbstention" in run(*votes_command, "questions").out


def test_unknown_words_need_as_proposed_and_a_second_import_needs_replace(
    run: Run, votes_command: tuple[object, ...]
) -> None:
    import_command = (*votes_command, "import", FILES / "limesurvey-codes.csv")
    refused = run(*import_command)
    assert refused.code == 1
    assert "AO01" in refused.err

    assert "AO01 = Pour" in run(*import_command, "--as-proposed", "--dry-run").out
    assert "5 votants" in run(*import_command, "--as-proposed").out

    assert "a déjà voté" in run(*import_command).err
    assert run(*import_command, "--replace").code == 0


def test_a_doubtful_file_is_imported_only_with_confirm(
    run: Run, votes_command: tuple[object, ...], tmp_path: Path
) -> None:
    file = tmp_path / "old.txt"
    file.write_text("2025-05-12T10:03:10 0001\n2025-05-12T11:03:10 0002\n", "utf-8")
    assert run(*votes_command, "import", file).code == 1
    assert run(*votes_command, "import", file, "--confirm").code == 0
