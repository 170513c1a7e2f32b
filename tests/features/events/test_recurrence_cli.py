"""``events copy``."""

from __future__ import annotations

import json
from datetime import date
from pathlib import Path

import pytest

from secretariat import bootstrap
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.events.rules import EventKind
from tests.helpers.cli.runner import Run
from tests.helpers.season_sample import add_events, build_event

YEAR = date.today().year + 2


@pytest.fixture
def file(tmp_path: Path) -> Path:
    """One breakfast, in the June of a year to come."""
    app = bootstrap.new_association(tmp_path / "s.secretariat", Settings())
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    add_events(app, build_event(date(YEAR, 6, 17), "Petit déjeuner RGPD", EventKind.BREAKFAST))
    app.close_without_backup()
    return tmp_path / "s.secretariat"


def test_an_event_is_copied_to_a_day_once_however_often_it_is_asked(run: Run, file: Path) -> None:
    (listed,) = json.loads(run("--db", file, "events", "list", "--year", YEAR, "--json").out)
    copy = ("--db", file, "events", "copy", listed["id"], "--on", f"06/10/{YEAR}", "--at", "9h", "--theme", "IA")
    assert "1 événement serait créé" in run(*copy, "--dry-run").out
    (first,), (second,) = (json.loads(run(*copy, "--json").out) for _twice in range(2))
    assert (first["date"], first["hour"], first["title"]) == (f"{YEAR}-10-06", "09:00:00", "Petit déjeuner IA")
    assert (first["is_made"], second["is_made"], second["remarks"]) == (True, False, ["planned"])


def test_a_series_takes_its_themes_in_order_and_a_season_all_of_the_one_before(run: Run, file: Path) -> None:
    copies = json.loads(run("--db", file, "events", "copy", 1, "--monthly", "--theme", "IA", "--json").out)
    assert [event["is_draft"] for event in copies if event["is_made"]] == [False, *[True] * 10]
    assert len(json.loads(run("--db", file, "events", "copy", "--season", YEAR, "--json").out)) == 12


@pytest.mark.parametrize(
    "wrong", [("99",), ("--monthly",), ("1", "--on", "31/02"), ("1", "--theme", "a", "--theme", "b"), ()]
)
def test_what_cannot_be_copied_is_one_sentence(run: Run, file: Path, wrong: tuple[str, ...]) -> None:
    ran = run("--db", file, "events", "copy", *wrong)
    assert (ran.code, len(ran.err.strip().splitlines())) == (1, 1)
