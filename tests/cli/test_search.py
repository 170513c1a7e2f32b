"""The command ``search``."""

from __future__ import annotations

import json
from pathlib import Path

from tests.cli.conftest import Run


def test_words_are_found_by_group_and_nothing_is_no_failure(run: Run, demo: Path) -> None:
    told = json.loads(run("--db", demo, "search", "relancer", "cotisations", "--most", 1, "--json").out)
    assert [each["group"] for each in told["answers"]] == list(told["counts"])
    assert told["answers"][0]["sentence"].startswith("Relancer les cotisations")
    said = run("--db", demo, "search", "cotisatoins", "--in", "decisions").out.splitlines()
    assert [" ".join(said[0].split()), said[1][:9]] == ["Aucun « cotisatoins ». Voici « cotisations ».", "Décisions"]
    nothing = run("--db", demo, "search", "zzzyx")
    assert (nothing.code, "zzzyx" in nothing.out) == (0, True)
