"""Scales and headcounts on the command line, and that the commands about money all speak JSON."""

from __future__ import annotations

import json
from collections.abc import Iterator
from decimal import Decimal
from pathlib import Path
from typing import Any

from secretariat.cli.main import build_parser
from tests.cli.conftest import Run
from tests.helpers.reading import pages_of


def told(run: Run, demo: Path, *words: object) -> Any:
    ran = run("--db", demo, *words, "--json")
    assert ran.code == 0, ran.err
    return json.loads(ran.out)


def test_every_command_of_the_treasurer_takes_json() -> None:
    def below(parser: Any) -> dict[str, Any]:
        return next((each.choices for each in parser._actions if isinstance(each.choices, dict)), {})

    def without(name: str) -> Iterator[str]:
        for action, parser in (below(commands[name]) or {"": commands[name]}).items():
            if "--json" not in parser._option_string_actions:
                yield f"{name} {action}"

    commands = below(build_parser())
    names = ("debts", "payments", "slips", "bank", "invoices", "accounts", "scales", "headcounts")
    assert [each for name in names for each in without(name)] == []


def test_a_scale_is_tried_added_and_printed(run: Run, demo: Path, tmp_path: Path) -> None:
    before = told(run, demo, "scales", "list")
    category = before[0]["lines"][0]["category"]
    words = ("scales", "add", "Nouveau", "31/12", f"{category}:20=2 000", f"{category.lower()}=100")
    tried = told(run, demo, *words, "--dry-run")
    assert told(run, demo, "scales", "list") == before
    assert told(run, demo, *words) == tried | {"saved": True}
    lines = [each for each in told(run, demo, "scales", "list")[0]["lines"] if each["category"] == category]
    assert [(each["to_headcount"], each["amount"]) for each in lines] == [(19, "100.00"), (None, "2000.00")]
    told(run, demo, "scales", "print", "nouveau", tmp_path / "a.pdf")
    assert "Nouveau" in pages_of((tmp_path / "a.pdf").read_bytes())
    for wrong in ("Inconnue=5", f"{category}:3=5", f"{category}=x"):
        assert run("--db", demo, *words[:4], wrong).code == 1


def test_headcounts_are_noted_then_their_calls_corrected(run: Run, demo: Path, tmp_path: Path) -> None:
    first, second = sorted(told(run, demo, "headcounts", "list"), key=lambda row: row["known"])[:2]
    assert run("--db", demo, "headcounts", "note", first["number"]).code == 1
    assert run("--db", demo, "headcounts", "correct").code == 1
    (noted,) = told(run, demo, "headcounts", "note", f"{first['number']}=300")
    assert Decimal(noted["change"]) > 0
    (tmp_path / "a.csv").write_text(f"Nom;Effectif\n{second['name']};300\nPersonne;4\n", encoding="utf-8")
    assert "Personne" in run("--db", demo, "headcounts", "import", tmp_path / "a.csv").err
    assert {row["number"] for row in told(run, demo, "headcounts", "correct")} == {first["number"], second["number"]}
    called = {row["number"]: row["called"] for row in told(run, demo, "dues", "list")}
    assert called[first["number"]] == noted["price"]
