"""Test the ``gifts`` commands."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.helpers.cli.runner import Run

GIFT = ("60", "--account", "Banque", "--category", "Dons", "--on", "2025-03-12")


@pytest.fixture
def file(run: Run, tmp_path: Path) -> Path:
    """Create an association that has the gifts feature and received one gift of 60 in 2025."""
    file = tmp_path / "chorale.secretariat"
    assert run("new", file, "--name", "Chorale").code == 0
    assert run("--db", file, "features", "on", "gifts").code == 0
    assert run("--db", file, "finance", "income", *GIFT).code == 0
    return file


def test_an_income_in_the_gifts_category_is_listed_as_a_gift(run: Run, file: Path) -> None:
    listed = json.loads(run("--db", file, "gifts", "list", "--year", "2025", "--json").out)

    assert listed["total"] == "60.00"
    assert [gift["on"] for gift in listed["gifts"]] == ["2025-03-12"]
    assert "60,00" in run("--db", file, "gifts", "list", "--year", "2025").out


def test_there_is_nothing_to_declare_without_tax_receipts(run: Run, file: Path) -> None:
    assert json.loads(run("--db", file, "gifts", "receipts", "--json").out) == []
    assert "rien à déclarer" in run("--db", file, "gifts", "declaration").out

    declaration = json.loads(run("--db", file, "gifts", "declaration", "--year", "2026", "--json").out)
    assert (declaration["count"], declaration["deadline"]) == (0, "2027-05-04")


@pytest.mark.release
def test_a_gift_is_lowered_by_a_refund_and_not_by_an_expense(run: Run, file: Path) -> None:
    assert "finance refund" in run("--db", file, "finance", "expense", *GIFT).err

    listed = json.loads(run("--db", file, "gifts", "list", "--year", "2025", "--json").out)
    refund = ("refund", str(listed["gifts"][0]["id"]), "15", "--account", "Banque", "--on", "2025-04-01")
    assert run("--db", file, "finance", *refund).code == 0
    assert "45,00" in run("--db", file, "gifts", "list", "--year", "2025").out
