"""Test the switches of the optional features, through the command line."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.helpers.cli.runner import Run

pytestmark = pytest.mark.gate


@pytest.fixture
def file(run: Run, tmp_path: Path) -> Path:
    path = tmp_path / "chorale.secretariat"
    assert run("new", path, "--name", "Chorale").code == 0
    return path


def list_switched_off(run: Run, file: Path) -> list[str]:
    features = json.loads(run("--db", file, "features", "list", "--json").out)
    assert {"bank", "press"} <= {feature["name"] for feature in features}
    return [feature["name"] for feature in features if not feature["enabled"]]


def test_a_switch_is_kept_in_the_file_and_can_be_undone(run: Run, file: Path) -> None:
    assert list_switched_off(run, file) == ["gifts"]
    assert run("--db", file, "features", "off", "press").out == "Fonctionnalité «\xa0Presse\xa0» désactivée\n"
    assert list_switched_off(run, file) == ["gifts", "press"]
    assert run("--db", file, "undo").code == 0
    assert list_switched_off(run, file) == ["gifts"]


@pytest.mark.release
@pytest.mark.parametrize(
    ("name", "command"),
    [
        ("bank", "bank list"),
        ("evoting", "votes 2027-AGO-01 voters voters.csv"),
        ("gifts", "gifts list"),
        ("invoices", "invoices list"),
    ],
)
def test_a_command_of_a_feature_that_is_off_says_how_to_switch_it_on(
    run: Run, file: Path, name: str, command: str
) -> None:
    run("--db", file, "features", "off", name)
    refused = run("--db", file, *command.split())
    assert refused.code == 1
    assert refused.err.endswith(f"features on {name}\n")
    run("--db", file, "features", "on", name)
    assert "features on" not in run("--db", file, *command.split()).err


def test_a_feature_that_is_always_on_has_no_switch(run: Run, file: Path) -> None:
    assert run("--db", file, "features", "off", "members").code == 2
