"""Test that migration 0048 drops the office closures."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest
from sqlalchemy import inspect

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.db.store import Store
from tests.helpers.revisions import create_at_revision

pytestmark = pytest.mark.gate

CLOSURE = """
PRAGMA user_version = 0;
INSERT INTO office_closing VALUES (1, 1, '2026-08-01', '2026-08-31');
INSERT INTO journal_entry (id, at, actor, seat, kind, message, message_values, is_undoable)
VALUES (100, '2026-06-01 10:00:00', 'Camille', 'office', 'do', 'Fermeture', '{}', TRUE);
INSERT INTO journal_change (entry_id, table_name, first_id, last_id, operation)
VALUES (100, 'office_closing', 1, 1, 'insert');
"""


def test_a_closure_stays_in_the_history_but_cannot_be_undone(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = tmp_path / "old.secretariat"
    with monkeypatch.context() as patch:
        create_at_revision("0047", file, tmp_path, patch)
    with closing(sqlite3.connect(file)) as old:
        old.executescript(CLOSURE)

    app = Application(Store.open(file))
    assert not inspect(app.store.engine).has_table("office_closing")
    assert "Fermeture" in [entry.label for entry in app.history()]
    with pytest.raises(UserError, match="défai"):
        app.undo(100)
    app.close_without_backup()
