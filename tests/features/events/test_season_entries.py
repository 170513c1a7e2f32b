"""Test the entries that the list of events shows for a season."""

from __future__ import annotations

from datetime import date
from pathlib import Path

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import MembershipYearKind
from secretariat.features.events.ui.calendar_entries import load_year_calendar
from tests.helpers.season_sample import NOW, add_events, build_event


def test_a_season_follows_the_year_of_the_association(tmp_path: Path) -> None:
    app = Application(
        Store.create(tmp_path / "c.secretariat", clock=FixedClock(NOW), actor="Camille", workstation="seat")
    )
    app.association.create_association(
        CreateAssociation(name="Chorale", year_kind=MembershipYearKind.FIXED, year_start_month=9)
    )
    days = [date(2026, 8, 25), date(2026, 9, 8), date(2027, 6, 8), date(2027, 9, 7)]
    add_events(app, *(build_event(day, "Chorale") for day in days))

    calendar = load_year_calendar(app, 2027)
    season = calendar.get_season(date(2027, 1, 15))
    assert (season.label, calendar.get_season(date(2027, 9, 1)).label) == ("2026-2027", "2027-2028")
    entries = calendar.get_entries_between(season.starts_on, season.ends_on)
    assert [entry.starts_at.date() for entry in entries] == days[1:3]
    app.close()
