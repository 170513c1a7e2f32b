"""Test the upgrade of minutes, which were formerly submitted, approved and only then signed."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.db.backup import list_backups
from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.store import Store
from secretariat.db.undo import NothingToUndoError
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.meetings.rules.states import MinutesState
from tests.helpers.raw_rows import insert_raw_row
from tests.helpers.revisions import create_at_revision

pytestmark = pytest.mark.gate

_MEETING = """
    INSERT INTO meeting (id, version, reference, body_id, kind, title, held_on, starts, time_zone, room, street,
        postcode, city, video_link, rank, convened_by, candidacy_text, state, minutes_state)
    VALUES (:id, 1, :id, 1, 'board', 'Conseil', :day, '12:00:00.000000', 'Europe/Paris', '', '', '', '', '', 1, '', '',
        'closed', :state)
"""
_MINUTES = """
    INSERT INTO minutes (version, meeting_id, body, chaired_by, secretary, saved_at, approved_on, signed_on)
    VALUES (1, :id, 'Texte', 'A', 'B', '2020-06-01 12:00:00.000000', :approved, :signed)
"""
_STEP = """
    INSERT INTO journal_entry (id, at, actor, seat, kind, message, message_values, is_undoable)
    VALUES (1, '2020-06-01 12:00:00.000000', 'A', 's', 'do', 'Minutes of “{title}”: {state}', '{}', 1)
"""


def test_submitted_and_approved_minutes_become_drafts_and_all_minutes_can_be_finished(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = tmp_path / "old.secretariat"
    create_at_revision("0023", file, tmp_path, monkeypatch)
    monkeypatch.undo()
    former = (("submitted", None, None), ("approved", "2020-06-01", None), ("signed", "2020-06-01", "2020-06-02"))
    with raw_connection(file, mode="rw") as connection:
        connection.execute("INSERT INTO body (id, version, kind, name, position) VALUES (1, 1, 'board', 'Conseil', 0)")
        for number, (state, approved, signed) in enumerate(former, start=1):
            values = {"id": number, "day": f"2020-0{number}-01", "state": state, "approved": approved, "signed": signed}
            connection.execute(_MEETING, values)
            connection.execute(_MINUTES, values)
        connection.execute(_STEP)
        connection.commit()

    app = Application(Store.open(file, workstation="s"))
    try:
        # What was done before the upgrade cannot be undone.
        with pytest.raises(NothingToUndoError, match="date d’avant la mise à jour"):
            app.undo()

        # The notice names the backup and warns of the drafts, once.
        copy, minutes, _colleagues = app.take_upgrade_notice()
        assert copy.endswith(str(list_backups(file)[0].path))
        assert "brouillons" in minutes
        assert app.take_upgrade_notice() == []

        # Only the signed minutes count as approved.
        app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
        draft = MinutesState.DRAFT
        approved = MinutesState.APPROVED
        assert [app.minute_book.approval(meeting_id).state for meeting_id in (1, 2, 3)] == [draft, draft, approved]
        with pytest.raises(NothingToUndoError, match="date d’avant la mise à jour"):
            app.undo(1)

        # Finishing keeps the former dates of approval and signature.
        for meeting_id in (1, 2):
            app.minute_book.finish(meeting_id)
        assert [app.minute_book.approval(meeting_id).approved_on for meeting_id in (1, 2)] == [None, date(2020, 6, 1)]
        app.minute_book.finish(3)
        assert [document.signed_on for document in app.minute_book.approval(3).documents] == [date(2020, 6, 2)]
        assert app.minute_book.verify() is None
    finally:
        app.close_without_backup()


def test_items_without_a_vote_are_marked_dropped_where_minutes_were_begun(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = tmp_path / "old.secretariat"
    create_at_revision("0059", file, tmp_path, monkeypatch)
    monkeypatch.undo()
    with raw_connection(file, mode="rw") as connection:
        insert_raw_row(connection, "body", id=1, kind="board")
        for number, state in enumerate(("draft", "sealed", "none"), start=1):
            values = {"id": number, "reference": state, "held_on": "2020-06-01", "minutes_state": state}
            insert_raw_row(connection, "meeting", kind="board", state="convened", **values)
            insert_raw_row(
                connection, "agenda_item", id=number, meeting_id=number, ballot="none", details="Le conseil décide."
            )
        connection.commit()

    Store.open(file).close()

    with raw_connection(file, mode="rw") as connection:
        assert connection.execute("SELECT id FROM agenda_item WHERE is_dropped").fetchall() == [(1,), (2,)]
