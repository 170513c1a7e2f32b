"""Test that the upgrade moves the former names of a party to their own table."""

from __future__ import annotations

from pathlib import Path

import pytest

from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.store import Store
from tests.helpers.raw_rows import insert_raw_row
from tests.helpers.revisions import create_at_revision

pytestmark = pytest.mark.gate


def test_the_former_names_of_an_older_file_are_kept_one_by_one(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = tmp_path / "old.secretariat"
    create_at_revision("0024", file, tmp_path, monkeypatch)
    monkeypatch.undo()
    with raw_connection(file, mode="rw") as connection:
        extra = '{"formerly": "Bocage ; Au Bon Pain", "sponsor": "Léa"}'
        insert_raw_row(connection, "party", id=1, kind="organisation", channel="email", extra=extra, parent_id=None)
        connection.commit()

    Store.open(file).close()

    with raw_connection(file) as connection:
        names = connection.execute("SELECT party_id, name FROM party_name").fetchall()
        assert names == [(1, "Bocage"), (1, "Au Bon Pain")]
        assert connection.execute("SELECT extra FROM party").fetchall() == [('{"sponsor": "Léa"}',)]
