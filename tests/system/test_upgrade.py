"""Test that the associations of version 1.2.0 upgrade with the same accounts, debts and minute book."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.helpers.cli.runner import Run
from tests.helpers.version_1_2_0 import Demonstration, load_command_outputs, restore_dump, unpack_file

pytestmark = pytest.mark.gate(postgresql=True)


def check_same_outputs(run: Run, target: Path | str, name: Demonstration) -> None:
    for command, expected in load_command_outputs(name).items():
        result = run("--db", target, *command.split())
        assert result.code == 0, result.err
        assert json.loads(result.out) == expected, command

    verification = run("--db", target, "register", "verify")
    assert verification.code == 0, verification.out
    assert "Aucune anomalie dans le registre" in verification.out


@pytest.mark.parametrize("name", ["club", "cluster"])
def test_upgraded_file_keeps_its_reports_debts_and_minute_book(run: Run, tmp_path: Path, name: Demonstration) -> None:
    check_same_outputs(run, unpack_file(name, tmp_path), name)


@pytest.mark.postgresql
def test_upgraded_server_keeps_its_reports_debts_and_minute_book(run: Run, server: str) -> None:
    check_same_outputs(run, restore_dump(server), "cluster")
