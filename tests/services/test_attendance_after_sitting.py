"""The attendance list cannot contradict the arrivals of a closed sitting."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from secretariat.application import Application
from secretariat.base.clock import FixedClock
from secretariat.base.errors import Refusal
from secretariat.meetings.commands import RecordPresence
from secretariat.meetings.proxies.commands import RecordProxy
from secretariat.meetings.rules import Presence
from secretariat.meetings.sitting.commands import CheckIn, OpenSitting
from tests.services.meetings_sample import Sample, prepare


@pytest.fixture
def sample(app: Application, clock: FixedClock) -> Sample:
    """Close a sitting where Abeille came with Tramontane's proxy."""
    sample = prepare(app)
    meeting_id, holder_id = sample.meeting_id, sample.members["Abeille"]
    app.proxies.record(RecordProxy(meeting_id=meeting_id, giver_id=sample.members["Tramontane"], holder_id=holder_id))
    clock.instant = datetime(2027, 6, 17, 16, 30, tzinfo=UTC)
    app.sitting.check_in(CheckIn(meeting_id=meeting_id, party_id=holder_id))
    app.sitting.open_sitting(OpenSitting(meeting_id=meeting_id))
    app.sitting.close_sitting(meeting_id)
    return sample


@pytest.mark.parametrize("name", ["Abeille", "Tramontane"])
def test_attendance_from_the_sitting_cannot_be_cleared(app: Application, sample: Sample, name: str) -> None:
    (row,) = (row for row in app.meetings.attendance(sample.meeting_id) if row.party_id == sample.members[name])
    with pytest.raises(Refusal, match="Arrivée ou départ"):
        app.meetings.forget_presence(row.attendance_id or 0)


@pytest.mark.parametrize(("name", "presence"), [("Abeille", Presence.ABSENT), ("Perdue", Presence.PRESENT)])
def test_a_mark_cannot_contradict_the_sitting(app: Application, sample: Sample, name: str, presence: Presence) -> None:
    command = RecordPresence(meeting_id=sample.meeting_id, party_id=sample.members[name], presence=presence)
    with pytest.raises(Refusal, match="Arrivée ou départ"):
        app.meetings.record_presence(command)
    with pytest.raises(Refusal, match="Arrivée ou départ"):
        app.meetings.record_presences([sample.members[name]], command)


def test_guests_and_apologies_can_still_be_typed_and_cleared(app: Application, sample: Sample) -> None:
    before = app.meetings.attendance(sample.meeting_id)
    for command in (
        RecordPresence(meeting_id=sample.meeting_id, name="Zoé", presence=Presence.PRESENT),
        RecordPresence(meeting_id=sample.meeting_id, party_id=sample.members["Perdue"], presence=Presence.EXCUSED),
    ):
        app.meetings.forget_presence(app.meetings.record_presence(command))
    assert app.meetings.attendance(sample.meeting_id) == before
