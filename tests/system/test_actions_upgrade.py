"""Test that the upgrade turns the actions of objectives into tasks, whose history can still be undone."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, date, datetime
from pathlib import Path
from typing import Any

import pytest
import sqlalchemy as sa

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.db.change_journal import RowChange, to_journal_value
from secretariat.db.idempotency import RetryableOperation
from secretariat.db.store import Store
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.tasks.commands import SaveTask
from secretariat.features.tasks.rules.tasks import TaskState, TaskTerm
from tests.helpers.revisions import close_old_store, create_at_revision, open_old_store

pytestmark = pytest.mark.gate

_DEFAULTS_BY_TYPE = {bool: False, int: 1, str: "", date: date(2027, 1, 1)}
_SALON = {"name": "Salon", "objective_id": 1, "person_id": 1, "horizon": "medium", "state": "in_progress"}
_DROPPED = {"state": "dropped", "closed_on": date(2027, 3, 1), "standing": "Trois inscrits."}


def _reflect(unit: WriteUnit, name: str) -> sa.Table:
    return sa.Table(name, sa.MetaData(), autoload_with=unit.session.connection(), resolve_fks=False)


def _insert(unit: WriteUnit, table_name: str, /, **given: Any) -> None:
    table = _reflect(unit, table_name)
    needed = [column for column in table.columns if not column.nullable and column.name not in ("id", *given)]
    values = {column.name: _DEFAULTS_BY_TYPE[column.type.python_type] for column in needed} | given
    row = unit.session.execute(table.insert().values(values).returning(table)).mappings().one()
    unit.row_changes.append(RowChange(table_name, row["id"], row["id"], "insert", after=to_journal_value(dict(row))))


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)])
def upgraded_app(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest
) -> Iterator[Application]:
    target = str(tmp_path / "old.secretariat")
    if request.param == "postgresql":
        import psycopg

        target = request.getfixturevalue("server").format(name="oldactions")
        with psycopg.connect(target.replace("/oldactions", "/postgres"), autocommit=True) as connection:
            connection.execute("DROP DATABASE IF EXISTS oldactions")
            connection.execute("CREATE DATABASE oldactions TEMPLATE template0")

    create_at_revision("0027", target, tmp_path, monkeypatch)
    store = open_old_store(target, actor="Camille Morel")
    with RetryableOperation(device="Téléphone 1").activate(), store.write("Sample") as unit:
        _insert(unit, "association", time_zone="Pacific/Noumea")
        _insert(unit, "party", kind="person", name="Camille Morel")
        _insert(unit, "objective", title="Grandir", details="Plus d’adhérents.", voted_on=date(2026, 6, 18))
        _insert(unit, "action", **_SALON, due_on=date(2027, 6, 2))
        _insert(unit, "expense", nature="other")
        _insert(unit, "expense_share")
    with store.write("Task recorded") as unit:
        _insert(unit, "task", text="Timbres")
    with store.write("Action “{name}” recorded", name="Mission") as unit:
        _insert(unit, "action", name="Mission", responsible="Le bureau", horizon="long", state="to_do")
    with store.write("Action “{name}” changed", name="Mission") as unit:
        actions = _reflect(unit, "action")
        unit.session.execute(actions.update().where(actions.c.id == 2).values(_DROPPED))
        before = {"state": "to_do", "closed_on": None, "standing": ""}
        unit.row_changes.append(RowChange("action", 2, 2, "update", before, to_journal_value(_DROPPED)))

    close_old_store(store)
    monkeypatch.undo()
    app = Application(Store.open(target))
    yield app
    app.close_without_backup()


def test_actions_become_tasks_with_nothing_lost(upgraded_app: Application) -> None:
    assert "mobile_checkin" in upgraded_app.enabled_features, "the file was used from a phone"

    notes = upgraded_app.notes
    salon, stamps = notes.tasks()
    (mission,) = notes.tasks(done=True)
    (objective,) = notes.objectives()

    assert (salon.text, salon.objective, salon.term) == ("Salon", "Grandir", TaskTerm.MEDIUM)
    assert (salon.assignee, salon.due_on, salon.state) == ("Camille Morel", date(2027, 6, 2), TaskState.IN_PROGRESS)
    assert (mission.assignee, mission.state, mission.progress) == ("Le bureau", TaskState.DROPPED, "Trois inscrits.")
    assert mission.done_at == datetime(2027, 3, 1, 1, tzinfo=UTC), "noon in Nouméa"
    assert objective.details == "Plus d’adhérents.\nVoté par l’assemblée du 18/06/2026."
    assert (stamps.text, stamps.id) == ("Timbres", 3)
    assert notes.save_task(SaveTask(text="Nouvelle")) == 4, "a new task takes the next free id"

    # The task of the first action keeps its share of an expense, so it cannot be deleted.
    with pytest.raises(UserError, match="dépenses"):
        notes.remove_task(salon.id)


def test_old_changes_of_actions_and_tasks_are_undone_and_redone(upgraded_app: Application) -> None:
    before = [(task.id, task.text, task.state, task.done_at) for task in upgraded_app.notes.tasks(done=True)]

    assert "modifiée" in upgraded_app.undo()
    assert [task.state for task in upgraded_app.notes.tasks() if task.text == "Mission"] == [TaskState.TO_DO]

    upgraded_app.undo()
    upgraded_app.undo()
    assert [task.text for task in upgraded_app.notes.tasks()] == ["Salon"]

    for _step in range(3):
        upgraded_app.redo()
    assert [task.text for task in upgraded_app.notes.tasks()] == ["Salon", "Timbres"]
    assert [(task.id, task.text, task.state, task.done_at) for task in upgraded_app.notes.tasks(done=True)] == before
