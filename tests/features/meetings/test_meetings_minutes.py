"""Test saving the text of minutes, locking them, and printing them with attendance and signatures."""

from __future__ import annotations

import io
from datetime import timedelta
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import StaleRecordError
from secretariat.features.meetings.commands import RecordPresence, SaveMinutes
from secretariat.features.meetings.documents.printed_record import build_minutes_document
from secretariat.features.meetings.pdf.minutes import write_minutes
from secretariat.features.meetings.rules.states import AttendanceStatus, MinutesState
from secretariat.features.meetings.service.lifecycle import MeetingStateError
from secretariat.features.meetings.service_base import MinutesLockedError
from secretariat.pdf.attendance_sheet import write_attendance_sheet
from tests.helpers.meetings import read_minutes_draft
from tests.helpers.services.convocations import text_of
from tests.helpers.services.meetings_sample import prepare
from tests.helpers.tables import assert_undoable, dump_tables
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases

BODY = """# Ouverture

La séance est ouverte à 18 h 35.

- point **un**
- point *deux*

| Pour | Contre |
|---|---|
| 57 | 2 |
"""


def save(app: Application, meeting_id: int, body: str = BODY, version: int | None = None) -> int:
    return app.meetings.save_minutes(
        SaveMinutes(
            meeting_id=meeting_id, body=body, chaired_by="Hélène Fournier", secretary="Camille Morel", version=version
        )
    )


def test_the_text_is_kept_as_typed_and_saving_is_undoable(app: Application) -> None:
    meeting = prepare(app).meeting_id
    assert_undoable(app, lambda: save(app, meeting))
    row = app.meetings.minutes(meeting)
    assert row.body == BODY
    assert app.meetings.detail(meeting).minutes_state is MinutesState.DRAFT
    assert_undoable(app, lambda: save(app, meeting, "Autre", row.version))


def test_saving_the_same_text_again_writes_nothing(app: Application) -> None:
    meeting = prepare(app).meeting_id
    version = save(app, meeting)
    before = dump_tables(app.store), app.undo_log.next_undo()
    assert save(app, meeting, version=version) == version
    assert (dump_tables(app.store), app.undo_log.next_undo()) == before


def test_minutes_written_elsewhere_meanwhile_are_not_overwritten(app: Application) -> None:
    meeting = prepare(app).meeting_id
    version = save(app, meeting)
    save(app, meeting, "Une autre version", version)
    with other_workstation(app) as other, pytest.raises(StaleRecordError):
        save(other, meeting, "La mienne", version)
    with pytest.raises(StaleRecordError):
        save(app, meeting, "La mienne")


def test_minutes_can_be_finished_only_after_the_meeting_and_are_then_locked(
    app: Application, clock: FixedClock
) -> None:
    meeting = prepare(app).meeting_id
    version = save(app, meeting)
    with pytest.raises(MeetingStateError, match="pas encore eu lieu"):
        app.minute_book.finish(meeting)

    clock.instant += timedelta(days=30)
    app.minute_book.finish(meeting)
    with pytest.raises(MinutesLockedError):
        save(app, meeting, "Trop tard", version)


def test_the_printed_minutes_hold_text_attendance_quorum_and_signatures(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    app.meetings.set_attendees_listed(sample.meeting_id, True)
    for name in ("Abeille", "Tramontane"):
        app.meetings.record_presence(
            RecordPresence(
                meeting_id=sample.meeting_id, party_id=sample.members[name], presence=AttendanceStatus.PRESENT
            )
        )
    save(app, sample.meeting_id)

    document = build_minutes_document(read_minutes_draft(app, sample.meeting_id))
    target = tmp_path / "pv.pdf"
    write_minutes(target, document)
    text = text_of(target)

    for phrase in (
        "Procès-verbal de l’assemblée générale ordinaire",
        "La séance est ouverte à 18 h 35.",
        "Claire Aubert",
        "Abeille Data",
        "2 sur 5, minimum 2 (un quart au moins) : quorum atteint",
        "Hélène Fournier",
        "Président de séance",
        "Brouillon",
    ):
        assert phrase in text, phrase


def test_attendance_sheet_lists_the_members_who_count_in_name_order(app: Application) -> None:
    sample = prepare(app)
    sheet = app.minutes.attendance_sheet(sample.meeting_id)
    assert [row.name for row in sheet.rows] == [
        "Abeille Data",
        "Atelier Brume",
        "Doyenne",
        "Société Perdue",
        "Tramontane",
    ]
    assert write_attendance_sheet(io.BytesIO(), sheet) == 1
