"""Test that the read-only role is refused the commands that change something outside a unit of work."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.helpers.cli.runner import Run
from tests.helpers.versions import create_small_association

pytestmark = pytest.mark.release


@pytest.mark.parametrize("command", ["privacy wipe", "register forget", "mail send", "mail refusals", "decrypt"])
def test_a_reader_is_told_whom_to_ask(run: Run, tmp_path: Path, command: str) -> None:
    file = create_small_association(run, tmp_path / "drive")
    assert run("--db", file, "users", "add", "Paul", "read_only").code == 0

    refused = run("--db", file, "--user", "Paul", *command.split())
    assert (refused.code, "Votre rôle" in refused.err) == (1, True)
