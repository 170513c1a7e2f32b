"""Test the ``secretariat bank`` commands."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from tests.helpers.cli.runner import Run
from tests.helpers.formats.statement_samples import LISTS
from tests.helpers.services.bank_sample import statement


def test_statements_are_imported_listed_and_checked(run: Run, demo: Path, tmp_path: Path) -> None:
    march = tmp_path / "mars.csv"
    march.write_text(LISTS["Crédit mutuel"], encoding="cp1252")
    unclear = tmp_path / "autre.csv"
    unclear.write_text("Date;Texte;Somme\n02/03/2026;VIR;12,00\n", encoding="utf-8")

    (dry_run,) = json.loads(run("--db", demo, "bank", "import", march, "--dry-run", "--json").out)
    assert not dry_run["is_written"]
    assert dry_run["statements"][0]["total"] == "1653.78"

    # A file that raises a question fails the command, but the other file is imported.
    imported = run("--db", demo, "bank", "import", unclear, march)
    assert imported.code == 1
    assert "4 nouvelles lignes" in imported.out
    assert "--sign in" in imported.err

    rows = json.loads(run("--db", demo, "bank", "list", "--year", "2026", "--json").out)
    assert [row["amount"] for row in rows] == ["480.00", "-47.88", "-12.90", "1234.56"]
    assert "ALIZE" in run("--db", demo, "bank", "list").out

    # The check gives the balance, and the financial report warns of the unmatched lines.
    assert "Le solde sera vérifié" in run("--db", demo, "bank", "check").out
    assert "à rapprocher" in run("--db", demo, "finance", "report", "--year", "2026").err
    assert json.loads(run("--db", demo, "bank", "check", "--json").out)["accounts"][0]["balance"] == "2653.78"

    # The error for an unknown account names the command that lists the accounts.
    assert "bank check" in run("--db", demo, "bank", "list", "--account", "Livret").err


def test_lines_are_accepted_matched_classed_and_ignored(run: Run, demo: Path, tmp_path: Path) -> None:
    first, second = json.loads(run("--db", demo, "debts", "--json").out)[:2]
    amounts = [row["balance"].replace(".", ",") for row in (first, second)]
    file = tmp_path / "mai.csv"
    file.write_bytes(
        statement(
            f"20/05/2027;VIR {first['name']} {first['reference']};;{amounts[0]}",
            f"21/05/2027;VIR XY;;{amounts[1]}",
            "22/05/2027;FRAIS DE TENUE DE COMPTE;12,90;",
            "23/05/2027;PRLV SCI;820,00;",
            "24/05/2027;ESSAI;0,01;",
        )
    )

    def run_bank_json(*arguments: object) -> Any:
        return json.loads(run("--db", demo, "bank", *arguments, "--json").out)

    run_bank_json("import", file)
    certain, other, fees, rent, trial = run_bank_json("waiting")
    assert certain["proposals"][0]["certain"] == "reference"
    assert "Référence reconnue" in run("--db", demo, "bank", "waiting").out

    # Only the certain line is accepted; the others are matched one by one, if they have a proposal.
    assert run_bank_json("accept") == {
        "accepted": [certain["id"]],
        "total": first["balance"],
        "waiting": 4,
        "left_out": [],
    }
    assert (
        run_bank_json("match", other["id"], "--dues", second["reference"])["shares"][0]["number"] == second["reference"]
    )
    assert "bank waiting" in run("--db", demo, "bank", "match", rent["id"]).err
    assert run_bank_json("match", fees["id"])["shares"][0]["heading"] == "fees"

    # An unknown category is refused with the list of the known ones.
    assert "Loyer" in run("--db", demo, "bank", "class", rent["id"], "other", "--label", "Loyer").out
    assert run_bank_json("explained")[-1]["shares"][0]["counterpart"] == "Loyers et salles"
    assert "Assurance" in run("--db", demo, "bank", "class", trial["id"], "inconnue").err

    # An ignored line counts as explained until it is reopened.
    run_bank_json("ignore", trial["id"])
    kinds = [row["shares"][0]["kind"] for row in run_bank_json("explained")]
    assert kinds == ["payment", "payment", "classed", "classed", "ignored"]

    assert run("--db", demo, "bank", "reopen", trial["id"]).code == 0
    assert [row["id"] for row in run_bank_json("waiting")] == [trial["id"]]
