"""Test the ``accounts`` and ``invoices`` commands."""

from __future__ import annotations

import hashlib
from decimal import Decimal
from pathlib import Path

import pytest

from tests.helpers.cli.runner import Run
from tests.helpers.cli.scales import run_json
from tests.helpers.proofreading import extract_pdf_text


@pytest.fixture
def year(run: Run, demo: Path) -> int:
    """Return the calendar year before that of the demonstration's latest debts."""
    return max(int(row["year"]) for row in run_json(run, demo, "debts")) - 1


def test_accounts_show_and_journal_agree_with_the_debts_at_the_end_of_the_year(run: Run, demo: Path, year: int) -> None:
    summary = run_json(run, demo, "accounts", "show", "--year", year)
    lines = run_json(run, demo, "accounts", "journal", "--year", year)
    debts = run_json(run, demo, "debts", "--on", f"31/12/{year}")

    owed = sum(Decimal(row["balance"]) for row in debts)
    # The totals cover dues only. A demonstration built in January also has unpaid places booked in December.
    dues_owed = sum(Decimal(row["balance"]) for row in debts if row["is_due"])
    assert summary["last_on"] == f"{year}-12-31"
    assert summary["lock"] is None
    assert Decimal(summary["totals"][-1]["amount"]) == dues_owed
    assert sum(Decimal(row["debit"]) - Decimal(row["credit"]) for row in lines if row["account"] == "411000") == owed


def test_accounts_file_writes_an_archive_with_the_fec_and_prints_its_digest(
    run: Run, demo: Path, year: int, tmp_path: Path
) -> None:
    export = run_json(run, demo, "accounts", "file", tmp_path / "a.zip", "--year", year, "--without", "dues")

    assert export["sha256"] == hashlib.sha256((tmp_path / "a.zip").read_bytes()).hexdigest()
    assert export["holds"][1].endswith(f"FEC{year}1231.txt")


def test_accounts_lock_and_unlock_move_the_lock_date(run: Run, demo: Path, year: int) -> None:
    assert run_json(run, demo, "accounts", "lock", f"31/12/{year}") == {"locked_until": f"{year}-12-31"}
    assert "Verrouillé le" in run("--db", demo, "accounts", "show", "--from", f"1/1/{year}", "--to", f"31/3/{year}").out

    unlocked = run_json(run, demo, "accounts", "unlock", f"1/1/{year}", "--reason", "Oubli")
    assert unlocked == {"locked_until": f"{year - 1}-12-31"}


def test_accounts_commands_refuse_invalid_arguments_with_one_line(
    run: Run, demo: Path, year: int, tmp_path: Path
) -> None:
    period_without_end = ("show", "--from", "1/1/2020")
    archive_that_is_no_zip = ("file", tmp_path / "a.pdf")
    lock_in_the_future = ("lock", f"31/12/{year + 2}")

    for arguments in (period_without_end, archive_that_is_no_zip, lock_in_the_future):
        refused = run("--db", demo, "accounts", *arguments)
        assert refused.code == 1
        assert len(refused.err.splitlines()) == 1


def test_an_invoice_is_issued_once_printed_and_cancelled(run: Run, demo: Path, tmp_path: Path) -> None:
    earlier = [row["cancelled_by"] for row in run_json(run, demo, "invoices", "list")]
    due = run_json(run, demo, "debts")[-1]  # a place: the demonstration invoices only dues

    # The tax must be chosen. Asked a second time, the command returns the same invoice.
    assert "--tax" in run("--db", demo, "invoices", "issue", due["reference"]).err
    (invoice,) = run_json(run, demo, "invoices", "issue", due["reference"], "--tax", "vat-20", "--order", "BC-12")
    assert run_json(run, demo, "invoices", "issue", due["reference"]) == [invoice]

    assert run("--db", demo, "invoices", "print", invoice["number"], tmp_path / "f.pdf").code == 0
    assert invoice["number"] in extract_pdf_text((tmp_path / "f.pdf").read_bytes())

    (note,) = run_json(run, demo, "invoices", "credit", invoice["number"], "--reason", "Erreur")
    assert [row["cancelled_by"] for row in run_json(run, demo, "invoices", "list")] == [*earlier, note["number"], ""]


def test_an_invoice_is_lowered_by_a_sum_on_one_of_its_places(run: Run, demo: Path) -> None:
    place = run_json(run, demo, "debts")[-1]["reference"]
    (invoice,) = run_json(run, demo, "invoices", "issue", place, "--tax", "vat-20")
    lower = ("invoices", "lower", invoice["number"], "--reason", "Retard")

    (note,) = run_json(run, demo, *lower, "--place", place, "--amount", "1,20")

    assert (note["lowers"], note["cancels"], note["total"]) == (invoice["number"], "", "1.20")
    assert run("--db", demo, *lower).code == 1


def test_crediting_an_unknown_invoice_fails(run: Run, demo: Path) -> None:
    refused = run("--db", demo, "invoices", "credit", "FAC-1", "--reason", "?")

    assert refused.code == 1
    assert "Aucune facture ne porte le numéro" in refused.err
