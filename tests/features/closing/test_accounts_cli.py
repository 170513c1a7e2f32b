"""The accounts and the invoices on the command line."""

from __future__ import annotations

import hashlib
import json
from decimal import Decimal
from pathlib import Path
from typing import Any

from tests.helpers.cli.runner import Run
from tests.helpers.proofreading import extract_pdf_text


def test_a_year_is_shown_given_locked_and_unlocked(run: Run, demo: Path, tmp_path: Path) -> None:
    def run_json(*arguments: object) -> Any:
        ran = run("--db", demo, *arguments, "--json")
        assert ran.code == 0, ran.err
        return json.loads(ran.out)

    year = max(row["year"] for row in run_json("debts")) - 1
    shown = run_json("accounts", "show", "--year", year)
    lines = run_json("accounts", "journal", "--year", year)
    debts = run_json("debts", "--on", f"31/12/{year}")
    owed = sum(Decimal(row["balance"]) for row in debts)
    # The totals cover dues only. A demonstration built in January also has unpaid places booked in December.
    dues_owed = sum(Decimal(row["balance"]) for row in debts if row["is_due"])
    assert (shown["last_on"], shown["lock"]) == (f"{year}-12-31", None)
    assert Decimal(shown["totals"][-1]["amount"]) == dues_owed
    assert sum(Decimal(row["debit"]) - Decimal(row["credit"]) for row in lines if row["account"] == "411000") == owed
    export = run_json("accounts", "file", tmp_path / "a.zip", "--year", year, "--without", "dues")
    assert export["sha256"] == hashlib.sha256((tmp_path / "a.zip").read_bytes()).hexdigest()
    assert export["holds"][1].endswith(f"FEC{year}1231.txt")
    assert run_json("accounts", "lock", f"31/12/{year}") == {"locked_until": f"{year}-12-31"}
    assert "Verrouillé le" in run("--db", demo, "accounts", "show", "--from", f"1/1/{year}", "--to", f"31/3/{year}").out
    assert run_json("accounts", "unlock", f"1/1/{year}", "--reason", "Oubli") == {"locked_until": f"{year - 1}-12-31"}
    for wrong in (("show", "--from", "1/1/2020"), ("file", tmp_path / "a.pdf"), ("lock", f"31/12/{year + 2}")):
        refused = run("--db", demo, "accounts", *wrong)
        assert (refused.code, len(refused.err.splitlines())) == (1, 1)


def test_an_invoice_is_issued_once_printed_and_cancelled(run: Run, demo: Path, tmp_path: Path) -> None:
    def run_json(*arguments: object) -> Any:
        return json.loads(run("--db", demo, *arguments, "--json").out)

    earlier = [row["cancelled_by"] for row in run_json("invoices", "list")]
    due = run_json("debts")[-1]  # a place: the demonstration invoices only dues
    assert "--tax" in run("--db", demo, "invoices", "issue", due["reference"]).err
    (invoice,) = run_json("invoices", "issue", due["reference"], "--tax", "vat-20", "--order", "BC-12")
    assert run_json("invoices", "issue", due["reference"]) == [invoice]
    assert run("--db", demo, "invoices", "print", invoice["number"], tmp_path / "f.pdf").code == 0
    assert invoice["number"] in extract_pdf_text((tmp_path / "f.pdf").read_bytes())
    (note,) = run_json("invoices", "credit", invoice["number"], "--reason", "Erreur")
    assert [row["cancelled_by"] for row in run_json("invoices", "list")] == [*earlier, note["number"], ""]
    assert run("--db", demo, "invoices", "credit", "FAC-1", "--reason", "?").code == 1
