"""Import a club's list from the command line."""

import json
from decimal import Decimal
from pathlib import Path

import pytest

from tests.helpers.cli.runner import Run

pytestmark = pytest.mark.slow  # imports of whole files

LIST = """Nom;Prénom;Adresse;CP;Tarif;Payé
BARBIER;Paul;4 impasse du Moulin;35830;couple;65
BARBIER;Monique;4 impasse du Moulin;35830;couple;
GARNIER;Luc;9 square du Berry;35000;réduit;oui
"""


def test_command_asks_about_a_rate_then_proposes_households_then_accepts_them(run: Run, tmp_path: Path) -> None:
    file, source = tmp_path / "club.secretariat", tmp_path / "liste.csv"
    source.write_text(LIST, encoding="utf-8")
    run("new", file, "--name", "Chorale", "--members", "persons", "--rate", "Couple=65/household")
    command = ("--db", file, "members", "import", source)
    refused = run(*command)
    assert (refused.code, "réduit" in refused.err, "--rate" in refused.err) == (1, True, True)
    first = run(*command, "--rate", "Réduit=25")
    assert (first.code, "--households" in first.out, "--paid-on" in first.out) == (0, True, True)
    assert "Monique" in run("--db", file, "debts").out
    assert run(*command, "--households", "--dues").code == 0
    assert "BARBIER" not in run("--db", file, "debts").out
    payments = json.loads(run("--db", file, "payments", "list", "--json").out)
    assert sorted(Decimal(payment["amount"]) for payment in payments) == [25, 65]
