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
    assert run(*votes_command, "voters", tmp_path / "voters.csv").code == 0
    assert "lucie.vannier@exemple.example" in (tmp_path / "voters.csv").read_text("utf-8")


def test_unknown_answers_must_be_explained(run: Run, votes_command: tuple[object, ...]) -> None:
    import_command = (*votes_command, "import", FILES / "limesurvey-codes.csv", "--map", "R02=2. Comptes 2025")
    refused = run(*import_command)
    assert refused.code == 1
    assert "AO01" in refused.err

    assert "5 votants" in run(*import_command, "--value", "AO01=for_count", "--value", "AO02=against_count").out


def test_a_file_with_imported_votes_passes_its_check(run: Run, votes_command: tuple[object, ...]) -> None:
    assert run(*votes_command, "import", FILES / "limesurvey.csv").code == 0
    assert run(*votes_command[:2], "check").code == 0


def test_two_answers_without_times_need_the_line_that_counts(
    run: Run, votes_command: tuple[object, ...], tmp_path: Path
) -> None:
    file = tmp_path / "votes.csv"
    file.write_text("Nom;Rapport moral\nLucie Vannier;Contre\nLucie Vannier;Pour\n", "utf-8")
    refused = run(*votes_command, "import", file)
    assert refused.code == 1
    assert '--value "1:Lucie Vannier 2 3=…"' in refused.err

    assert run(*votes_command, "import", file, "--value", "1:Lucie Vannier 2 3=2").code == 0
