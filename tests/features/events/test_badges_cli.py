"""Test the ``badges`` and ``certificates`` commands on a training that is over."""

from __future__ import annotations

import json
from datetime import date, datetime
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.events.commands.events import BulkEvent, BulkRegistration
from secretariat.features.events.rules.events import EventKind, RegistrationState
from tests.helpers.cli.runner import Run
from tests.helpers.services.events import PARIS, draft


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "a.secretariat"


@pytest.fixture
def training_ids(file: Path) -> tuple[int, int]:
    """Create two past trainings: one that somebody attended, and one without a registration."""
    app = Application(Store.create(file))
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))

    details = draft(on=date(2020, 6, 2), kind=EventKind.TRAINING)
    registered_at = datetime(2020, 5, 1, tzinfo=PARIS)
    attendee = BulkRegistration(name="Zoé Aubert", state=RegistrationState.PRESENT, registered_at=registered_at)
    attended, empty = app.events.add_events_in_bulk(
        [BulkEvent(details=details, registrations=(attendee,)), BulkEvent(details=details)]
    )

    app.close_without_backup()
    return attended, empty


@pytest.mark.parametrize("command", ["badges", "certificates"])
def test_a_training_without_a_registration_is_refused_in_one_line(
    run: Run, file: Path, training_ids: tuple[int, int], tmp_path: Path, command: str
) -> None:
    _attended, empty = training_ids
    target = tmp_path / "papier.pdf"

    refused = run("--db", file, command, empty, target)
    assert refused.code == 1
    assert len(refused.err.splitlines()) == 1
    assert not target.exists()


@pytest.mark.usefixtures("training_ids")
def test_badges_of_an_unknown_event_are_refused_in_one_line(run: Run, file: Path, tmp_path: Path) -> None:
    target = tmp_path / "papier.pdf"

    refused = run("--db", file, "badges", 99, target)
    assert refused.code == 1
    assert len(refused.err.splitlines()) == 1
    assert not target.exists()


def test_badges_with_blank_ones_overflow_a_partly_used_sheet(
    run: Run, file: Path, training_ids: tuple[int, int], tmp_path: Path
) -> None:
    attended, _empty = training_ids
    target = tmp_path / "papier.pdf"

    output = json.loads(run("--db", file, "badges", attended, target, "--blank", 2, "--start", 7, "--json").out)
    assert output == {"file": str(target), "badges": 3, "pages": 2}


def test_a_certificate_is_written_for_the_one_attendee(
    run: Run, file: Path, training_ids: tuple[int, int], tmp_path: Path
) -> None:
    attended, _empty = training_ids
    target = tmp_path / "papier.pdf"

    assert json.loads(run("--db", file, "certificates", attended, target, "--json").out)["certificates"] == 1
