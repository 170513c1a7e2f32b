"""``badges`` and ``certificates``, on a training that is over."""

from __future__ import annotations

import json
from datetime import date, datetime
from pathlib import Path

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.events.commands.events import BulkEvent, BulkRegistration
from secretariat.features.events.rules.events import EventKind, RegistrationState
from tests.helpers.cli.runner import Run
from tests.helpers.services.events import PARIS, draft


def test_badges_and_certificates_are_written_or_refused_in_one_sentence(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "a.secretariat"
    target = tmp_path / "papier.pdf"
    app = Application(Store.create(file))
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    details = draft(on=date(2020, 6, 2), kind=EventKind.TRAINING)
    at = datetime(2020, 5, 1, tzinfo=PARIS)
    came = BulkRegistration(name="Zoé Aubert", state=RegistrationState.PRESENT, registered_at=at)
    held, empty = app.events.add_events_in_bulk(
        [BulkEvent(details=details, registrations=(came,)), BulkEvent(details=details)]
    )
    app.close_without_backup()
    for command, event in (("badges", empty), ("certificates", empty), ("badges", 99)):
        refused = run("--db", file, command, event, target)
        assert (refused.code, len(refused.err.splitlines()), target.exists()) == (1, 1, False)
    output = json.loads(run("--db", file, "badges", held, target, "--blank", 2, "--start", 7, "--json").out)
    assert output == {"file": str(target), "badges": 3, "pages": 2}
    assert json.loads(run("--db", file, "certificates", held, target, "--json").out)["certificates"] == 1
