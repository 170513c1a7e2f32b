"""Test that the upgrade gives the agenda items of older files a subject, deduced from their titles."""

from __future__ import annotations

from pathlib import Path

import pytest

from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.store import Store
from tests.helpers.raw_rows import insert_raw_row
from tests.helpers.revisions import create_at_revision

pytestmark = pytest.mark.gate

SUBJECTS = {
    "Approbation du procès-verbal de l’assemblée du 18 juin 2026": "minutes",
    "Comptes 2026": "accounts",
    "Élection d’administrateurs": "election",
    "Modification des statuts": "statutes",
    "Questions diverses": "questions",
    "Achat d’un local": "other",
}


def test_the_items_of_an_older_file_get_their_subjects(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = tmp_path / "old.secretariat"
    create_at_revision("0023", file, tmp_path, monkeypatch)
    monkeypatch.undo()
    with raw_connection(file, mode="rw") as connection:
        insert_raw_row(connection, "body", id=1, kind="assembly")
        insert_raw_row(connection, "meeting", id=1, kind="ordinary", state="draft", minutes_state="none")
        for title in SUBJECTS:
            insert_raw_row(connection, "agenda_item", title=title, ballot="open")
        connection.commit()

    Store.open(file).close()

    with raw_connection(file) as connection:
        assert dict(connection.execute("SELECT title, subject FROM agenda_item").fetchall()) == SUBJECTS
