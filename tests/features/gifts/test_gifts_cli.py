"""Test the ``gifts`` commands."""

from __future__ import annotations

import json
from pathlib import Path

from tests.helpers.cli.runner import Run


def test_an_income_of_the_category_is_listed_and_nothing_is_to_declare(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "chorale.secretariat"
    assert run("new", file, "--name", "Chorale").code == 0
    assert run("--db", file, "features", "on", "gifts").code == 0
    income = ("income", "60", "--account", "Banque", "--category", "Dons", "--on", "2025-03-12")
    assert run("--db", file, "finance", *income).code == 0
    listed = json.loads(run("--db", file, "gifts", "list", "--year", "2025", "--json").out)
    assert (listed["total"], [gift["on"] for gift in listed["gifts"]]) == ("60.00", ["2025-03-12"])
    assert "60,00" in run("--db", file, "gifts", "list", "--year", "2025").out
    assert json.loads(run("--db", file, "gifts", "receipts", "--json").out) == []
    assert "rien à déclarer" in run("--db", file, "gifts", "declaration").out
    declaration = json.loads(run("--db", file, "gifts", "declaration", "--year", "2026", "--json").out)
    assert (declaration["count"], declaration["deadline"]) == (0, "2027-05-04")
    assert "finance refund" in run("--db", file, "finance", "expense", *income[1:]).err
    refund = ("refund", str(listed["gifts"][0]["id"]), "15", "--account", "Banque", "--on", "2025-04-01")
    assert run("--db", file, "finance", *refund).code == 0
    assert "45,00" in run("--db", file, "gifts", "list", "--year", "2025").out
