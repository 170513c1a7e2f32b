"""Debts and payments on the command line."""

from __future__ import annotations

import json
from pathlib import Path

from tests.helpers.cli.runner import Run


def test_debts_and_payments_are_listed_moved_and_cancelled(run: Run, demo: Path) -> None:
    def run_output(*arguments: str) -> str:
        ran = run("--db", demo, *arguments)
        assert ran.code == 0, ran.err
        return ran.out

    debts = json.loads(run_output("debts", "--json"))
    first, second = (
        next(row for row in debts if row["number"] == number)
        for number in list(dict.fromkeys(row["number"] for row in debts))[:2]
    )
    assert first["reference"] in run_output("debts")
    assert len(json.loads(run_output("debts", "--json", "--on", "31/12/2020"))) == 0
    run_output("dues", "pay", first["number"], "10", "--for", second["number"], "--operation", "HA-1")
    run_output("dues", "pay", first["number"], "10", "--for", second["number"], "--operation", "HA-1")
    run_output("dues", "pay", "SARL Untel", "25", "--unknown")
    unknown, other = json.loads(run_output("payments", "list", "--json"))[:2]
    assert (other["dues"], unknown["name"], unknown["credit"]) == (second["reference"], "SARL Untel", "25.00")
    assert first["reference"] in run_output("payments", "share", unknown["number"], first["reference"])
    assert second["reference"] in run_output("payments", "assign", unknown["number"], second["number"])
    edit = ("payments", "edit", unknown["number"], "--amount", "20", "--payer", "Holding Untel", "--json")
    assert [(row["amount"], row["payer"]) for row in json.loads(run_output(*edit))] == [("20.00", "Holding Untel")]
    assert unknown["number"] in run_output("payments", "cancel", unknown["number"], "--reason", "Erreur")
    run_output("dues", "pay", "SARL Autre", "40", "--unknown")
    assert "15,00" in run_output(
        "payments", "refund", json.loads(run_output("payments", "list", "--json"))[0]["number"], "25"
    )
    run_output("dues", "change", first["reference"], "--entry-fee", "50", "--reason", "Oubli")
    owed = next(row for row in json.loads(run_output("debts", "--json")) if row["reference"] == first["reference"])
    assert float(owed["balance"]) == float(first["balance"]) + 50
    year = max(row["year"] for row in debts) + 2
    run_output("dues", "instalments", first["reference"], f"31/12/{year}={owed['balance'].replace('.', ',')}")
    owed = next(row for row in json.loads(run_output("debts", "--json")) if row["reference"] == first["reference"])
    assert owed["due_on"] == f"{year}-12-31"
    assert run("--db", demo, "payments", "bank", other["number"]).code == 1
    assert run("--db", demo, "payments", "cancel", "PAI-1", "--reason", "?").code == 1
    assert run("--db", demo, "dues", "change", "COT-0", "--vat", "20").code == 1


def test_cheques_are_slipped_printed_and_unslipped(run: Run, demo: Path, tmp_path: Path) -> None:
    def run_output(*arguments: object) -> str:
        ran = run("--db", demo, *arguments)
        assert ran.code == 0, ran.err
        return ran.out

    assert run("--db", demo, "slips", "make").code == 1, "the cheques of years gone by wait for no slip"
    cheque = ("dues", "pay", "SARL Untel", "25", "--unknown", "--cheque", "12", "--bank", "Banque du Val")
    run_output(*cheque)
    assert run("--db", demo, *cheque, "--again").code == 1
    assert "25,00" in run_output("slips", "list")
    deposit_slip = json.loads(run_output("slips", "make", "--json"))
    assert (deposit_slip["cheques"], deposit_slip["total"]) == (1, "25.00")
    assert json.loads(run_output("payments", "list", "--json"))[0]["slip"] == deposit_slip["number"]
    run_output("slips", "print", deposit_slip["number"], tmp_path / "remise.pdf")
    assert (tmp_path / "remise.pdf").read_bytes().startswith(b"%PDF")
    run_output("slips", "undo", deposit_slip["number"])
    assert json.loads(run_output("slips", "list", "--json"))[0]["cancelled_on"]
    assert run("--db", demo, "slips", "undo", "REM-1").code == 1


def test_a_payment_says_its_season_and_can_name_the_next(run: Run, demo: Path) -> None:
    due = max(json.loads(run("--db", demo, "debts", "--json").out), key=lambda row: (row["is_due"], row["year"]))
    pay = ("--db", demo, "dues", "pay", due["number"])
    assert f"Payé pour {due['year']}" in run(*pay, "10").out
    assert f"Payé pour {due['year'] + 1}" in run(*pay, "11", "--year", str(due["year"] + 1)).out
