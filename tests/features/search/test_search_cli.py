"""Test the ``search`` command."""

from __future__ import annotations

import json
from pathlib import Path

from tests.helpers.cli.runner import Run


def test_results_are_listed_by_group(run: Run, demo: Path) -> None:
    output = json.loads(run("--db", demo, "search", "relancer", "cotisations", "--most", 1, "--json").out)
    assert [answer["group"] for answer in output["answers"]] == list(output["counts"])
    assert output["answers"][0]["sentence"].startswith("Relancer les cotisations")


def test_a_corrected_typo_is_announced_before_the_results(run: Run, demo: Path) -> None:
    lines = run("--db", demo, "search", "cotisatoins", "--in", "decisions").out.splitlines()
    assert (
        " ".join(lines[0].split()) == "Aucun résultat pour « cotisatoins ». Voici les résultats pour « cotisations »."
    )
    assert lines[1].startswith("Décisions")


def test_a_search_without_a_result_is_no_error(run: Run, demo: Path) -> None:
    nothing = run("--db", demo, "search", "zzzyx")
    assert nothing.code == 0
    assert "zzzyx" in nothing.out


def test_the_ignored_word_is_named(run: Run, demo: Path) -> None:
    lines = run("--db", demo, "search", "zzzyx", "cotisations").out.splitlines()
    assert " ".join(lines[0].split()) == "La recherche a été faite sans le mot « zzzyx »."
    assert json.loads(run("--db", demo, "search", "zzzyx", "cotisations", "--json").out)["ignored"] == ["zzzyx"]
