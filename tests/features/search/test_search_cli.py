"""The command ``search``."""

from __future__ import annotations

import json
from pathlib import Path

from tests.helpers.cli.runner import Run


def test_words_are_found_by_group_and_nothing_is_no_failure(run: Run, demo: Path) -> None:
    output = json.loads(run("--db", demo, "search", "relancer", "cotisations", "--most", 1, "--json").out)
    assert [answer["group"] for answer in output["answers"]] == list(output["counts"])
    assert output["answers"][0]["sentence"].startswith("Relancer les cotisations")
    lines = run("--db", demo, "search", "cotisatoins", "--in", "decisions").out.splitlines()
    assert [" ".join(lines[0].split()), lines[1][:9]] == [
        "Aucun résultat pour « cotisatoins ». Voici les résultats pour « cotisations ».",
        "Décisions",
    ]
    nothing = run("--db", demo, "search", "zzzyx")
    assert (nothing.code, "zzzyx" in nothing.out) == (0, True)


def test_the_ignored_word_is_named(run: Run, demo: Path) -> None:
    lines = run("--db", demo, "search", "zzzyx", "cotisations").out.splitlines()
    assert " ".join(lines[0].split()) == "La recherche a été faite sans le mot « zzzyx »."
    assert json.loads(run("--db", demo, "search", "zzzyx", "cotisations", "--json").out)["ignored"] == ["zzzyx"]
