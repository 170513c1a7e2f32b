"""Test the upgrade of the elections of officers and of the limit on successive mandates."""

from pathlib import Path

import pytest

from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.store import Store
from secretariat.features.meetings.finished_minutes.queries.snapshot_for_sealing import build_meeting_snapshot
from secretariat.features.meetings.models.meetings import Meeting
from tests.helpers.raw_rows import insert_raw_row
from tests.helpers.revisions import create_at_revision

pytestmark = pytest.mark.gate

ELECTION = {"id": 7, "meeting_id": 1, "is_unanimous": True, "is_accepted": False, "for_count": 16}
OFFICER = {"office_election_id": 7, "person_id": 1, "name": "Alice Zola", "is_newcomer": False}
OFFICERS = [OFFICER | {"id": 3, "function": "treasurer"}, OFFICER | {"id": 4, "function": "secretary"}]


def test_the_sealed_rows_of_an_election_of_officers_survive(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = tmp_path / "old.secretariat"
    create_at_revision("0043", file, tmp_path, monkeypatch)
    monkeypatch.undo()
    with raw_connection(file, mode="rw") as connection:
        insert_raw_row(connection, "body", id=1, kind="assembly")
        insert_raw_row(connection, "party", id=1, kind="person")
        insert_raw_row(connection, "meeting", id=1, kind="ordinary", state="closed", minutes_state="sealed")
        insert_raw_row(connection, "office_election", **ELECTION)
        for officer in OFFICERS:
            insert_raw_row(connection, "elected_officer", **officer)
        connection.commit()

    store = Store.open(file)
    with store.read() as unit:
        facts = build_meeting_snapshot(unit.session, unit.get(Meeting, 1))
    store.close()

    assert facts["election"] == []
    assert facts["candidate"] == []
    assert [{key: row[key] for key in ELECTION} for row in facts["office_election"]] == [ELECTION]
    assert [{key: row[key] for key in OFFICERS[0]} for row in facts["elected_officer"]] == OFFICERS


def test_mandate_limit_entered_for_the_assembly_becomes_the_limit_of_the_board(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = tmp_path / "old.secretariat"
    create_at_revision("0059", file, tmp_path, monkeypatch)
    monkeypatch.undo()
    with raw_connection(file, mode="rw") as connection:
        rule = {"name": "max_successive_mandates", "value": "2"}
        insert_raw_row(connection, "statute_parameter", meeting_kind="ordinary", is_silent=False, **rule)
        insert_raw_row(connection, "statute_parameter", meeting_kind="board", is_silent=True, **rule)
        connection.commit()

    Store.open(file).close()

    with raw_connection(file, mode="rw") as connection:
        query = "SELECT meeting_kind, is_silent FROM statute_parameter WHERE name = 'max_successive_mandates'"
        assert connection.execute(query).fetchall() == [("board", 0)]
