"""Test that the upgrade turns followed-up decisions into tasks, and keeps what their minutes print."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from pathlib import Path
from typing import Any

import pytest
import sqlalchemy as sa

from secretariat.application import Application
from tests.helpers.old_rows import insert_row, open_upgraded

pytestmark = pytest.mark.gate


def _fill(connection: sa.Connection) -> None:
    insert_row(
        connection,
        "association",
        time_zone="Europe/Paris",
        currency="EUR",
        year_kind="civil",
        year_start_month=1,
        territory="metropole",
        departements="[]",
        enabled_features="[]",
    )

    insert_row(connection, "body", kind="board")
    insert_row(connection, "meeting", kind="board", state="closed")
    insert_row(connection, "party", kind="person", name="Léa Guérin")
    insert_row(connection, "task", text="Salle")
    insert_row(connection, "minutes")
    connection.execute(sa.text("""UPDATE minutes SET links = '{"tasks": [1]}'"""))

    decisions: dict[str, dict[str, Any]] = {
        "Bilan validé": {},
        "Charte": {"person_id": 1, "due_on": date(2025, 3, 1), "state": "in_progress", "horizon": "long"},
        "Micro": {"state": "done", "closed_on": date(2025, 2, 1), "outcome": "Acheté", "horizon": "medium"},
        "Piano": {"state": "dropped", "closed_on": date(2025, 2, 2), "outcome": "Trop cher", "responsible": "Paul"},
    }
    for text, values in decisions.items():
        insert_row(connection, "decision", reference=text, text=text, **{"state": "to_do", "horizon": "short"} | values)


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)])
def upgraded_app(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[Application]:
    yield from open_upgraded("0043", _fill, tmp_path, request)


def test_followed_decisions_become_tasks_of_their_meeting(upgraded_app: Application) -> None:
    tasks = (*upgraded_app.notes.tasks(), *upgraded_app.notes.tasks(done=True))
    assert [(task.text, task.assignee, task.state.value, task.progress, task.meeting_id) for task in tasks] == [
        ("Charte", "Léa Guérin", "in_progress", "", 1),
        ("Salle", "", "to_do", "", 1),
        ("Micro", "", "done", "Acheté\nMoyen terme", 1),
        ("Piano", "Paul", "dropped", "Trop cher", 1),
    ]
    assert (tasks[0].due_on, str(tasks[0].term)) == (date(2025, 3, 1), "long")
    assert [task.done_at.date() for task in tasks if task.done_at] == [date(2025, 2, 1), date(2025, 2, 2)]
    assert [row.responsible for row in upgraded_app.decisions.decisions()] == ["", "Léa Guérin", "", "Paul"]
