"""Test that a workstation's own changes cause no version conflict, while those of another workstation do."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterator
from datetime import date
from pathlib import Path

import pytest

import secretariat.db.unit_of_work
import secretariat.shell.selftest
from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import StaleRecordError
from secretariat.db.model_base import Record
from secretariat.db.store import Store
from secretariat.features.events.commands.events import EditEvent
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
def demo_app(demonstration: Path, tmp_path: Path, clock: FixedClock) -> Iterator[Application]:
    """Open the application on a copy of the demo association."""
    file = tmp_path / "demo.secretariat"
    shutil.copy(demonstration, file)
    store = Store.open(file, clock=clock, actor="Camille Morel", workstation="seat-1")
    yield Application(store)
    store.close()


def test_stale_version_of_any_model_is_accepted_only_from_the_workstation_that_changed_it(
    demo_app: Application,
) -> None:
    """Test on the demonstration, which holds a record of nearly every model."""
    with demo_app.store.read() as unit:
        first_rows = [(kind, unit.session.query(kind.id, kind.version).first()) for kind in Record.__subclasses__()]
    records = [(kind, *row) for kind, row in first_rows if row is not None]
    assert len(records) > 25

    with other_workstation(demo_app) as other:
        for kind, row_id, version in records:
            with demo_app.store.write("A step") as unit:
                unit.touch(unit.load(kind, row_id, version))
            with demo_app.store.write("Edited") as unit:
                assert unit.edit(kind, row_id, version).version == version + 1, kind
            with pytest.raises(StaleRecordError), other.store.write("Edited") as unit:
                unit.edit(kind, row_id, version)


def test_no_service_compares_row_versions_itself() -> None:
    comparison = re.compile(r"\bversion (!=|==|<|>) (?!\d)|(!=|==|<|>) [\w.]*\bversion\b(?!\.)")
    # The self-test compares the versions of libraries.
    assert find_modules(comparison) == {secretariat.db.unit_of_work, secretariat.shell.selftest}


def test_convening_a_meeting_does_not_conflict_with_its_open_minutes(app: Application) -> None:
    meeting = prepare(app).meeting_id
    typed = app.minutes.save_text(meeting, None, "Texte.")
    app.meetings.convene(meeting)

    assert app.minutes.save_text(meeting, typed, "Texte corrigé.") == "Texte corrigé.\n"
    assert app.meetings.detail(meeting).convened_on == date(2027, 6, 1)


def test_stale_editor_saves_only_the_fields_changed_in_it(app: Application) -> None:
    """Test an editor that was opened before two other actions of the same window."""
    event = app.events.create_event(draft(title="Petit déjeuner", place="Nadia Nasri"))
    opened: EditEvent = edited(app, event, place="Julien Marchand")
    app.events.edit_event(edited(app, event, title="Petit déjeuner cyber"))
    app.events.edit_event(edited(app, event, title="Petit déjeuner d’automne"))

    app.events.edit_event(opened)
    row = app.events.detail(event).row
    assert (row.title, row.place) == ("Petit déjeuner d’automne", "Julien Marchand")


def test_a_change_by_a_colleague_among_ones_own_is_a_conflict(app: Application) -> None:
    category = add_category(app, "Écoles")
    with other_workstation(app) as other, other.store.write("Renamed") as unit:
        unit.load(Category, category).name = "Labos"
    with app.store.write("Seen, and moved") as unit:
        unit.load(Category, category, 2).position = 4
    with pytest.raises(StaleRecordError), app.store.write("Renamed") as unit:
        unit.edit(Category, category, 1)


def test_change_undone_in_between_causes_no_conflict(app: Application) -> None:
    category = add_category(app, "Écoles")
    with app.store.write("Renamed") as unit:
        unit.load(Category, category).name = "Labos"
    app.undo()

    with app.store.write("Moved") as unit:
        unit.edit(Category, category, 1).position = 4
    with app.store.read() as unit:
        row = unit.get(Category, category)
        assert (row.name, row.position) == ("Écoles", 4)


@pytest.mark.release
def test_poll_delivers_every_commit_of_others_in_order_after_a_local_action(app: Application) -> None:
    """Test a laptop that wakes up, and whose user acts before the window has polled."""
    with other_workstation(app) as other:
        commits = []
        app.changes.subscribe(commits.append)
        for number in range(300):
            add_category(other, f"Catégorie {number}")
        add_category(app, "La mienne")

        app.store.poll()
        other_entry_ids = [changes.entry_id for changes in commits if changes.workstation != app.store.workstation]
        assert other_entry_ids == sorted(other_entry_ids)
        assert len({changes.entry_id for changes in commits}) == len(commits) == 301
        assert app.store.poll() == []
