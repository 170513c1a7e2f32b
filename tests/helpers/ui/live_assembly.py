"""Provide a small association's assembly in the live meeting window, with real services."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.i18n import set_language
from secretariat.db.store import Store
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn
from secretariat.features.members.models import College, Membership
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.theme import Theme
from tests.helpers.services.meetings_sample import HELD_ON, prepare
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.ui.live_meeting import LiveMeetingDriver, show_live_meeting

COLLEGES = {"Abeille": "Entreprises", "Tramontane": "Entreprises", "Perdue": "Écoles", "Doyenne": "Écoles"}
PARIS = ZoneInfo("Europe/Paris")


def evening(hour: int, minute: int) -> datetime:
    """Return a time on the date of the assembly, in Paris."""
    return datetime(HELD_ON.year, HELD_ON.month, HELD_ON.day, hour, minute, tzinfo=PARIS)


@pytest.fixture
def assembly(tmp_path: Path, runner: JobRunner, app_theme: Theme) -> Iterator[LiveMeetingDriver]:
    """Yield an assembly in which Abeille, Tramontane, Perdue and Doyenne may vote; Brume has not paid."""
    set_language("fr")
    clock = FixedClock(datetime(2027, 6, 1, 12, 0, tzinfo=PARIS))
    app = Application(Store.create(tmp_path / "a.secretariat", clock=clock, actor="Camille Morel", workstation="s"))
    sample = prepare(app)
    clock.instant = evening(18, 30)
    yield from show_live_meeting(
        LiveMeetingDriver(app, clock, sample.meeting_id, sample.members), runner, app_theme, []
    )


def set_assembly_rules(driver: LiveMeetingDriver, **rules: object) -> None:
    """Set statute rules for ordinary assemblies, all under art. 9."""
    for name, value in rules.items():
        set_rule(driver.app, name, value, MeetingKind.ORDINARY)


def enable_colleges(driver: LiveMeetingDriver) -> None:
    """Enable voting by college: companies weigh two thirds, schools one third."""
    set_assembly_rules(driver, votes_by_college=True)
    with driver.app.store.write("Colleges") as unit:
        ids = {
            name: unit.add(College(name=name, weight=weight)).id
            for name, weight in (("Entreprises", "2/3"), ("Écoles", "1/3"))
        }
        for membership in unit.session.query(Membership):
            for name, college in COLLEGES.items():
                if membership.party_id == driver.people[name]:
                    membership.college_id = ids[college]
    driver.settle()


def check_in_members(driver: LiveMeetingDriver, *names: str) -> None:
    """Check members in as present in the room."""
    for name in names:
        driver.app.live_meeting.check_in(MeetingCheckIn(meeting_id=driver.meeting, party_id=driver.people[name]))
    driver.settle()
