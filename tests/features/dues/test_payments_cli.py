"""Test the commands for debts, payments and deposit slips."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from tests.helpers.cli.runner import Run
from tests.helpers.cli.scales import run_json


def run_output(run: Run, demo: Path, *arguments: object) -> str:
    """Run a command on the demonstration, check that it succeeds and return its output."""
    result = run("--db", demo, *arguments)
    assert result.code == 0, result.err
    return result.out


def list_debts_of_two_members(run: Run, demo: Path) -> list[Any]:
    """Return the first debt of each of the first two members who owe something."""
    first_debts: dict[str, Any] = {}
    for row in run_json(run, demo, "debts"):
        first_debts.setdefault(row["number"], row)
    return list(first_debts.values())[:2]


def find_debt(run: Run, demo: Path, reference: str) -> Any:
    return next(row for row in run_json(run, demo, "debts") if row["reference"] == reference)


def test_debts_are_listed_for_today_or_for_a_past_date(run: Run, demo: Path) -> None:
    first, _second = list_debts_of_two_members(run, demo)

    assert first["reference"] in run_output(run, demo, "debts")
    assert len(run_json(run, demo, "debts", "--on", "31/12/2020")) == 0


def test_payments_are_recorded_shared_reassigned_edited_and_cancelled(run: Run, demo: Path) -> None:
    first, second = list_debts_of_two_members(run, demo)

    # The operation key is the same, so the second command records nothing.
    run_output(run, demo, "dues", "pay", first["number"], "10", "--for", second["number"], "--operation", "HA-1")
    run_output(run, demo, "dues", "pay", first["number"], "10", "--for", second["number"], "--operation", "HA-1")
    run_output(run, demo, "dues", "pay", "SARL Untel", "25", "--unknown")
    unknown, other = run_json(run, demo, "payments", "list")[:2]
    assert other["dues"] == second["reference"]
    assert unknown["name"] == "SARL Untel"
    assert unknown["credit"] == "25.00"

    assert first["reference"] in run_output(run, demo, "payments", "share", unknown["number"], first["reference"])
    assert second["reference"] in run_output(run, demo, "payments", "assign", unknown["number"], second["number"])

    edited = run_json(run, demo, "payments", "edit", unknown["number"], "--amount", "20", "--payer", "Holding Untel")
    assert [(row["amount"], row["payer"]) for row in edited] == [("20.00", "Holding Untel")]

    assert unknown["number"] in run_output(run, demo, "payments", "cancel", unknown["number"], "--reason", "Erreur")

    # A payment that is not a held cheque cannot be deposited.
    assert run("--db", demo, "payments", "bank", other["number"]).code == 1


def test_a_refund_prints_the_credit_that_remains(run: Run, demo: Path) -> None:
    run_output(run, demo, "dues", "pay", "SARL Autre", "40", "--unknown")
    number = run_json(run, demo, "payments", "list")[0]["number"]

    assert "15,00" in run_output(run, demo, "payments", "refund", number, "25")


def test_a_due_takes_an_entry_fee_and_an_instalment_plan(run: Run, demo: Path) -> None:
    debts = run_json(run, demo, "debts")
    first = debts[0]

    run_output(run, demo, "dues", "change", first["reference"], "--entry-fee", "50", "--reason", "Oubli")
    owed = find_debt(run, demo, first["reference"])
    assert float(owed["balance"]) == float(first["balance"]) + 50

    year = max(row["year"] for row in debts) + 2
    run_output(
        run, demo, "dues", "instalments", first["reference"], f"31/12/{year}={owed['balance'].replace('.', ',')}"
    )
    assert find_debt(run, demo, first["reference"])["due_on"] == f"{year}-12-31"


def test_an_unknown_payment_is_refused(run: Run, demo: Path) -> None:
    assert run("--db", demo, "payments", "cancel", "PAI-1", "--reason", "?").code == 1


def test_an_unknown_due_is_refused(run: Run, demo: Path) -> None:
    assert run("--db", demo, "dues", "change", "COT-0", "--vat", "20").code == 1


def test_a_deposit_slip_is_made_printed_and_undone(run: Run, demo: Path, tmp_path: Path) -> None:
    assert run("--db", demo, "slips", "make").code == 1, "the cheques of past years wait for no slip"

    cheque = ("dues", "pay", "SARL Untel", "25", "--unknown", "--cheque", "12", "--bank", "Banque du Val")
    run_output(run, demo, *cheque)

    # The same cheque is refused, even with --again.
    assert run("--db", demo, *cheque, "--again").code == 1
    assert "25,00" in run_output(run, demo, "slips", "list")

    deposit_slip = run_json(run, demo, "slips", "make")
    assert (deposit_slip["cheques"], deposit_slip["total"]) == (1, "25.00")
    assert run_json(run, demo, "payments", "list")[0]["slip"] == deposit_slip["number"]

    run_output(run, demo, "slips", "print", deposit_slip["number"], tmp_path / "remise.pdf")
    assert (tmp_path / "remise.pdf").read_bytes().startswith(b"%PDF")

    run_output(run, demo, "slips", "undo", deposit_slip["number"])
    assert run_json(run, demo, "slips", "list")[0]["cancelled_on"]

    # An unknown slip is refused.
    assert run("--db", demo, "slips", "undo", "REM-1").code == 1


def test_dues_pay_prints_the_season_paid_and_accepts_the_next_one(run: Run, demo: Path) -> None:
    due = max(json.loads(run("--db", demo, "debts", "--json").out), key=lambda row: (row["is_due"], row["year"]))
    pay = ("--db", demo, "dues", "pay", due["number"])
    assert f"Payé pour {due['year']}" in run(*pay, "10").out
    assert f"Payé pour {due['year'] + 1}" in run(*pay, "11", "--year", str(due["year"] + 1)).out
