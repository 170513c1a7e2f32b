"""Test the ``events copy`` command."""

from __future__ import annotations

import json
from datetime import date
from pathlib import Path

import pytest

from secretariat import bootstrap
from secretariat.core.clock import read_system_date
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.events.rules.events import EventKind
from tests.helpers.cli.runner import Run
from tests.helpers.season_sample import add_events, build_event

YEAR = read_system_date().year + 2


@pytest.fixture
def file(tmp_path: Path) -> Path:
    """Create a file with one breakfast, in June of a future year."""
    app = bootstrap.new_association(tmp_path / "s.secretariat", Settings())
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    add_events(app, build_event(date(YEAR, 6, 17), "Petit déjeuner RGPD", EventKind.BREAKFAST))
    app.close_without_backup()
    return tmp_path / "s.secretariat"


def test_a_dry_run_warns_that_the_copy_falls_on_a_holiday(run: Run, file: Path) -> None:
    assert "férié" in run("--db", file, "events", "copy", 1, "--on", f"14/07/{YEAR}", "--dry-run").out


def test_an_event_is_copied_to_a_day_only_once(run: Run, file: Path) -> None:
    copy = ("--db", file, "events", "copy", 1, "--on", f"14/07/{YEAR}")
    run(*copy, "--dry-run")  # creates nothing, so it does not count
    assert [line["date"] for line in json.loads(run(*copy, "--json").out)] == [f"{YEAR}-07-14"]

    refused = run(*copy)
    assert refused.code == 1
    assert "figurent déjà au calendrier" in refused.err


@pytest.mark.parametrize(("option", "days"), [("--weekly", ["06-24", "07-01", "07-08"]), ("--fortnightly", ["07-01"])])
def test_an_event_is_repeated_until_a_date(run: Run, file: Path, option: str, days: list[str]) -> None:
    result = run("--db", file, "events", "copy", 1, option, "--until", f"10/07/{YEAR}", "--json")
    assert [line["date"] for line in json.loads(result.out)] == [f"{YEAR}-{day}" for day in days]


def test_an_event_is_copied_to_next_season_on_its_weekday(run: Run, file: Path) -> None:
    (line,) = json.loads(run("--db", file, "events", "copy", 1, "--next-season", "--json").out)
    day = date.fromisoformat(line["date"])
    assert (day.year, day.month, day.weekday()) == (YEAR + 1, 6, date(YEAR, 6, 17).weekday())


@pytest.mark.parametrize(
    "arguments",
    [("9", "--next-season"), ("1", "--weekly"), ("1", "--weekly", "--until", "01/01/2020")],
    ids=["unknown event", "frequency without an end", "end in the past"],
)
def test_invalid_copy_arguments_are_refused_in_one_line(run: Run, file: Path, arguments: tuple[str, ...]) -> None:
    result = run("--db", file, "events", "copy", *arguments)
    assert result.code == 1
    assert len(result.err.splitlines()) == 1
