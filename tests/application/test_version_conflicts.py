"""What this window did itself is followed, what somebody else did is a conflict; for every kind."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterator
from datetime import date
from pathlib import Path

import pytest

import secretariat.db.unit_of_work
import secretariat.startup.selftest
from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import StaleRecordError
from secretariat.db.model_base import Record
from secretariat.db.store import Store
from secretariat.features.events.commands.events import EditEvent
from secretariat.features.meetings.commands import SaveMinutes
from secretariat.features.members.models import Category
from tests.helpers.discovery import (
    find_modules,
)
from tests.helpers.services.events import draft, edited
from tests.helpers.services.meetings_sample import prepare
from tests.helpers.services.undo import add_category
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases


@pytest.fixture
def shown(demonstration: Path, tmp_path: Path, clock: FixedClock) -> Iterator[Application]:
    """Open the application on a copy of the demo association."""
    file = tmp_path / "demo.secretariat"
    shutil.copy(demonstration, file)
    store = Store.open(file, clock=clock, actor="Camille Morel", workstation="seat-1")
    yield Application(store)
    store.close()


def test_no_kind_of_record_refuses_a_window_its_own_earlier_change(shown: Application) -> None:
    """One rule for all editors: the demonstration holds a record of nearly every kind."""
    with shown.store.read() as unit:
        first_rows = [(kind, unit.session.query(kind.id, kind.version).first()) for kind in Record.__subclasses__()]
    held = [(kind, *row) for kind, row in first_rows if row is not None]
    assert len(held) > 25
    with other_workstation(shown) as other:
        for kind, row_id, version in held:
            with shown.store.write("A step") as unit:
                unit.touch(unit.load(kind, row_id, version))
            with shown.store.write("Edited") as unit:
                assert unit.edit(kind, row_id, version).version == version + 1, kind
            with pytest.raises(StaleRecordError), other.store.write("Edited") as unit:
                unit.edit(kind, row_id, version)


def test_no_service_judges_versions_by_itself() -> None:
    judging = re.compile(r"\bversion (!=|==|<|>) (?!\d)|(!=|==|<|>) [\w.]*\bversion\b(?!\.)")
    assert find_modules(judging) == {secretariat.db.unit_of_work, secretariat.startup.selftest}  # versions of libraries


def test_a_step_of_the_meeting_is_no_change_by_somebody_else(app: Application) -> None:
    meeting = prepare(app).meeting_id
    typed = SaveMinutes(meeting_id=meeting, body="Texte.", chaired_by="Claire Aubert", secretary="Paul Delmas")
    version = app.meetings.save_minutes(typed)
    app.meetings.convene(meeting)
    corrected = SaveMinutes(
        meeting_id=meeting, body="Texte corrigé.", chaired_by="Claire Aubert", secretary="Nadia Nasri", version=version
    )
    app.meetings.save_minutes(corrected)
    assert app.meetings.minutes(meeting).body == "Texte corrigé."
    assert app.meetings.detail(meeting).convened_on == date(2027, 6, 1)


def test_an_editor_gives_back_only_what_was_typed_in_it(app: Application) -> None:
    """Open since before two other actions of the same window, it takes neither of them back."""
    event = app.events.create_event(draft(title="Petit déjeuner", place="Nadia Nasri"))
    opened: EditEvent = edited(app, event, place="Julien Marchand")
    app.events.edit_event(edited(app, event, title="Petit déjeuner cyber"))
    app.events.edit_event(edited(app, event, title="Petit déjeuner d’automne"))
    app.events.edit_event(opened)
    row = app.events.detail(event)
    assert (row.row.title, row.row.place) == ("Petit déjeuner d’automne", "Julien Marchand")


def test_a_change_by_a_colleague_among_ones_own_is_a_conflict(app: Application) -> None:
    category = add_category(app, "Écoles")
    with other_workstation(app) as other, other.store.write("Renamed") as unit:
        unit.load(Category, category).name = "Labos"
    with app.store.write("Seen, and moved") as unit:
        unit.load(Category, category, 2).position = 4
    with pytest.raises(StaleRecordError), app.store.write("Renamed") as unit:
        unit.edit(Category, category, 1)


def test_what_was_undone_in_between_is_followed_too(app: Application) -> None:
    category = add_category(app, "Écoles")
    with app.store.write("Renamed") as unit:
        unit.load(Category, category).name = "Labos"
    app.undo()
    with app.store.write("Moved") as unit:
        unit.edit(Category, category, 1).position = 4
    with app.store.read() as unit:
        row = unit.get(Category, category)
        assert (row.name, row.position) == ("Écoles", 4)


def test_others_are_told_whatever_one_did_oneself_in_between(app: Application) -> None:
    """A laptop wakes up, its user acts before the window has looked."""
    with other_workstation(app) as other:
        commits = []
        app.changes.subscribe(commits.append)
        for number in range(300):
            add_category(other, f"Catégorie {number}")
        add_category(app, "La mienne")
        app.store.poll()
        assert [changes.entry_id for changes in commits if changes.workstation != app.store.workstation] == sorted(
            changes.entry_id for changes in commits if changes.workstation != app.store.workstation
        )
        assert len({changes.entry_id for changes in commits}) == len(commits) == 301
        assert app.store.poll() == []
