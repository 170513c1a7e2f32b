"""Test the ``merge`` command, the saved lists of ``members``, and errors in options."""

from __future__ import annotations

import json
from pathlib import Path

from tests.helpers.cli.runner import Run


def test_two_records_are_compared_merged_and_separated_by_their_numbers(run: Run, demo: Path) -> None:
    def run_json(*arguments: str) -> object:
        return json.loads(run("--db", demo, *arguments, "--json").out)

    before = run_json("members", "list")
    kept, absorbed = [row for row in before if row["representative"] and row["status"] == "active"][:2]
    merge_command = ("merge", kept["number"], absorbed["number"])

    assert "Rien n’a été enregistré" in run("--db", demo, *merge_command, "--dry-run").out
    # An unknown field is refused with the list of the known ones.
    wrong = run("--db", demo, *merge_command, "--take", "couleur")
    assert wrong.code == 1
    assert "name" in wrong.err

    # The two companies have different SIRENs.
    assert "--yes" in run("--db", demo, *merge_command).err
    assert run_json("--yes", *merge_command, "--take", "name")["fields"][0]["chosen"] == absorbed["name"]
    assert [(row["number"], row["kept"]) for row in run_json("merge", "--done")] == [
        (absorbed["number"], absorbed["name"])
    ]

    # A merge is separated by the number of the absorbed record only.
    assert run("--db", demo, "merge", "--separate", kept["number"]).code == 1
    assert "séparée" in run("--db", demo, "merge", "--separate", absorbed["number"]).out
    assert run_json("members", "list") == before
    assert run_json("merge") == []

    # One number is not enough for a merge.
    assert run("--db", demo, "merge", kept["number"]).code == 1


def test_criteria_are_saved_as_a_list_that_is_then_used_by_name(run: Run, demo: Path) -> None:
    listing = ("--db", demo, "members", "list", "--json")
    large = json.loads(run(*listing, "--where", "headcount at_least 100", "--save", "Grandes").out)
    assert min(row["headcount"] for row in large) >= 100
    assert json.loads(run(*listing, "--list", "grandes").out) == large
    assert json.loads(run("--db", demo, "members", "lists", "--json").out)[0]["count"] == len(large)


def test_an_unknown_operator_is_answered_with_the_known_ones(run: Run, demo: Path) -> None:
    assert "at_least" in run("--db", demo, "members", "list", "--json", "--where", "headcount over 100").err


def test_an_unknown_saved_list_is_refused(run: Run, demo: Path) -> None:
    assert run("--db", demo, "members", "list", "--json", "--list", "Petites").code == 1


def test_conflicting_missing_or_invalid_options_are_explained_in_french(run: Run, demo: Path) -> None:
    for typed, message in (
        ("merge 0001 0002 --keep name --take name", "Retirez l’une des deux options"),
        ("events import 1", "indiquez l’une de ces options"),
        ("events import 1 a.csv --text a", "ne peut pas être utilisée avec"),
        ("badges 1 a.pdf --blank 100", "de 0 à 99"),
    ):
        result = run("--db", demo, *typed.split())
        assert result.code > 0, typed
        assert message in result.err
