"""Test that the upgrade turns the exchanges with a debtor, formerly stored on the due, into notes."""

from __future__ import annotations

import json
from datetime import date
from pathlib import Path

import pytest
import sqlalchemy as sa

from secretariat.application import Application
from secretariat.db.change_journal import RowChange
from secretariat.db.store import Store
from tests.helpers.revisions import close_old_store, create_at_revision, open_old_store

pytestmark = pytest.mark.gate

EXCHANGES = [["2027-03-01", "Le comptable est absent", ""], ["2027-03-08", "Paiera le 15", "2027-03-15"]]
_DEFAULTS_BY_TYPE = {bool: False, int: 1, str: "1", date: date(2027, 1, 1)}
_VALUES_BY_TABLE = {
    "association": {"time_zone": "Pacific/Noumea"},
    "category": {},
    "party": {"kind": "organisation"},
    "membership": {},
    "scale": {},
    "campaign": {},
    "due": {"exchanges": json.dumps(EXCHANGES)},
}


@pytest.mark.parametrize("backend", ["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)])
def test_exchanges_become_notes_and_the_last_one_can_still_be_undone(
    backend: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest
) -> None:
    target = str(tmp_path / "old.secretariat")
    if backend == "postgresql":
        import psycopg

        target = request.getfixturevalue("server").format(name="oldnotes")
        with psycopg.connect(target.replace("/oldnotes", "/postgres"), autocommit=True) as connection:
            connection.execute("CREATE DATABASE oldnotes TEMPLATE template0")

    create_at_revision("0024", target, tmp_path, monkeypatch)
    store = open_old_store(target, actor="Camille Morel")
    with store.write("Exchange with {name} noted", name="Caillou") as unit:
        for name, given in _VALUES_BY_TABLE.items():
            table = sa.Table(name, sa.MetaData(), autoload_with=unit.session.connection(), resolve_fks=False)
            needed = {
                column.name: _DEFAULTS_BY_TYPE[column.type.python_type]
                for column in table.columns
                if not column.nullable
            }
            unit.session.execute(table.insert().values(needed | given))
        unit.row_changes.append(
            RowChange("due", 1, 1, "update", {"exchanges": EXCHANGES[:1]}, {"exchanges": EXCHANGES})
        )
        noted_at = unit.now
    close_old_store(store)

    monkeypatch.undo()
    app = Application(Store.open(target))

    before = {note.text: note for note in app.notes.notes_of(1)}
    first, last = (before[text] for _day, text, _promised in EXCHANGES)
    assert (last.at, last.author, last.promised_on) == (noted_at, "Camille Morel", date(2027, 3, 15))
    assert first.at.isoformat() == "2027-02-28T13:00:00+00:00", "1 March in Nouméa"

    app.undo()
    assert app.notes.notes_of(1) == (first,)
    app.redo()
    assert set(app.notes.notes_of(1)) == {first, last}
    app.close_without_backup()
