"""Test the commands for scales, headcounts and prices, and that every command about money accepts ``--json``."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest

from secretariat.shell.cli.main import build_parser
from tests.helpers.cli.runner import Run
from tests.helpers.cli.scales import run_json


def get_subcommands(parser: Any) -> dict[str, Any]:
    return next((action.choices for action in parser._actions if isinstance(action.choices, dict)), {})


def test_every_command_of_the_treasurer_takes_json() -> None:
    commands = get_subcommands(build_parser())

    without_json = []
    for name in ("debts", "payments", "slips", "bank", "invoices", "accounts", "scales"):
        parsers = get_subcommands(commands[name]) or {"": commands[name]}
        for action, parser in parsers.items():
            if "--json" not in parser._option_string_actions:
                without_json.append(f"{name} {action}")

    assert without_json == []


def test_a_scale_is_added_by_turnover_and_before_tax(run: Run, demo: Path) -> None:
    category = run_json(run, demo, "scales", "list")[0]["lines"][0]["category"]
    add = ("scales", "add", "Nouveau", "31/12")
    options = ("--by", "turnover", "--before-tax", "vat-20")

    assert run("--db", demo, *add, *options).code == 1  # its brackets would be the former headcounts
    run_json(run, demo, *add, f"{category}=100", f"{category}:50000000=500", *options)

    scale = run_json(run, demo, "scales", "list")[0]
    assert (scale["measure"], scale["taxation"]) == ("turnover", "vat-20")
    assert [line["amount"] for line in scale["lines"][:2]] == ["120.00", "600.00"]


def test_a_scale_is_simulated_with_dry_run_then_added(run: Run, demo: Path) -> None:
    before = run_json(run, demo, "scales", "list")
    category = before[0]["lines"][0]["category"]
    arguments = ("scales", "add", "Nouveau", "31/12", f"{category}:20=2 000", f"{category.lower()}=100")

    dry_run = run_json(run, demo, *arguments, "--dry-run")
    assert run_json(run, demo, "scales", "list") == before

    assert run_json(run, demo, *arguments) == dry_run | {"saved": True}
    lines = [line for line in run_json(run, demo, "scales", "list")[0]["lines"] if line["category"] == category]
    assert [(line["to_headcount"], line["amount"]) for line in lines] == [(19, "100.00"), (None, "2000.00")]

    # An unknown category, brackets that do not start at zero and an unreadable amount are refused.
    for wrong in ("Inconnue=5", f"{category}:3=5", f"{category}=x"):
        assert run("--db", demo, *arguments[:4], wrong).code == 1


def test_the_headcount_of_a_call_is_corrected_by_enrolling_again(run: Run, demo: Path) -> None:
    (member, *_others) = (row for row in run_json(run, demo, "members", "list") if row["headcount"] == 2)
    before = {row["number"]: Decimal(row["called"]) for row in run_json(run, demo, "dues", "list")}

    result = run("--db", demo, "dues", "enrol", member["number"], "--headcount", "300")

    assert member["name"] in result.out
    after = {row["number"]: Decimal(row["called"]) for row in run_json(run, demo, "dues", "list")}
    assert [number for number in after if after[number] > before[number]] == [member["number"]]
    assert run("--db", demo, "dues", "enrol", member["number"], "--headcount", "-1").code == 1


def test_activities_are_added_then_repriced_for_one_season(run: Run, demo: Path) -> None:
    year = run_json(run, demo, "dues", "list")[0]["year"]
    assert str(year) in run("--db", demo, "dues", "activities", "Salon=90", "Club=10").out

    following = run_json(run, demo, "dues", "activities", "--year", year + 1, "salon=95")
    assert following == [
        {"name": "Salon", "amount": "95.00", "never_reduced": False, "supplement": False},
        {"name": "Club", "amount": "10.00", "never_reduced": False, "supplement": False},
    ]
    assert run_json(run, demo, "dues", "activities")[0]["amount"] == "90.00"

    # A missing, unreadable or negative price is refused.
    for wrong in ("Salon", "Salon=x", "Salon=-1"):
        assert run("--db", demo, "dues", "activities", wrong).code == 1


def test_a_year_that_is_not_called_lists_the_members_enrolled_for_it(run: Run, demo: Path) -> None:
    first = run_json(run, demo, "dues", "list")[0]
    year = first["year"] + 1
    assert run_json(run, demo, "dues", "list", "--year", year) == []
    assert str(first["year"]) in run("--db", demo, "dues", "enrol", first["number"]).err

    assert str(year) in run("--db", demo, "dues", "enrol", "--year", year, first["number"]).out
    (row,) = run_json(run, demo, "dues", "list", "--year", year)
    assert row["number"] == first["number"]
    assert row.keys() == first.keys()


@pytest.mark.release
def test_a_price_stays_never_reduced_until_marked_as_reducible(run: Run, tmp_path: Path) -> None:
    club = tmp_path / "club.secretariat"
    run("new", club, "--name", "Club", "--members", "persons", "--rate", "Licence=20")
    for command in ("activities", "rates"):
        assert (
            "Licence (exclu des réductions)"
            in run("--db", club, "dues", command, "Licence=50", "--never-reduced", "licence").out
        )
        assert run_json(run, club, "dues", command, "Licence=55")[0]["never_reduced"]
        assert not run_json(run, club, "dues", command, "--reducible", "Licence")[0]["never_reduced"]
        assert run("--db", club, "dues", command, "--never-reduced", "Inconnu").code == 1

    # A later scale inherits the mark from the previous one.
    run_json(run, club, "scales", "add", "A", "01/01/2028", "--never-reduced", "Licence")
    run_json(run, club, "scales", "add", "B", "01/01/2029", "Licence=60")
    assert run_json(run, club, "scales", "list")[0]["lines"][0]["is_never_reduced"]
