"""Test that the groups which earlier imports kept as free text become real groups."""

import json
from pathlib import Path

import pytest

from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.store import Store
from tests.helpers.revisions import create_at_revision
from tests.helpers.whole.migrations import _insert

pytestmark = pytest.mark.gate

TITLE = "Groupe d’appartenance"


def test_groups_kept_as_text_are_linked_and_other_texts_stay(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = tmp_path / "old.secretariat"
    create_at_revision("0059", file, tmp_path, monkeypatch)
    monkeypatch.undo()
    companies = (
        ("Cagou", "Groupe Niaouli", None),
        ("Kaori", "NIAOULI", None),
        ("Sagaie", "Cagou SARL", None),
        ("Troca", "Commission export", None),
        ("Lagon", "Groupe Azur", 1),
    )
    with raw_connection(file, mode="rw") as connection:
        _insert(connection, "own_field", name=TITLE, kind="text", choices="[]")
        for name, text, parent in companies:
            extra = json.dumps({TITLE: text})
            _insert(connection, "party", name=name, kind="organisation", channel="email", extra=extra, parent_id=parent)
        connection.commit()

    Store.open(file).close()

    with raw_connection(file) as connection:
        assert connection.execute("SELECT name, parent_id, extra FROM party ORDER BY id").fetchall() == [
            ("Cagou", 6, "{}"),
            ("Kaori", 6, "{}"),
            ("Sagaie", 1, "{}"),
            ("Troca", None, '{"Autre groupe": "Commission export"}'),
            ("Lagon", 1, '{"Autre groupe": "Groupe Azur"}'),
            ("Groupe Niaouli", None, "{}"),
        ]
        assert connection.execute("SELECT name FROM own_field").fetchall() == [("Autre groupe",)]
