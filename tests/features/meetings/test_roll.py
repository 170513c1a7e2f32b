"""Test the electoral roll, which is a forecast until it is frozen, and the attendance list."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.service.roll import NoRollError, RollFrozenError
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from tests.helpers.services.meetings_sample import build_assembly, pay, prepare
from tests.helpers.services.roll import lines
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases


def test_roll_gives_the_reason_for_each_member_without_a_vote(app: Application) -> None:
    sample = prepare(app)
    assert lines(app, sample.meeting_id) == {
        "Abeille Data": "votes",
        "Atelier Brume": "ne vote pas\u00a0: cotisation 2027 impayée",
        "Doyenne": "votes",
        "L’Amie du numérique": "ne vote pas\u00a0: catégorie « Amis » sans droit de vote",
        "Société Perdue": "votes",
        "Tramontane": "votes",
    }


def test_after_paying_a_member_votes(app: Application) -> None:
    sample = prepare(app)
    pay(app, sample.members["Brume"], date(2027, 6, 1))
    assert lines(app, sample.meeting_id)["Atelier Brume"] == "votes"


def test_frozen_roll_does_not_change_after_a_payment_or_a_resignation(app: Application) -> None:
    sample = prepare(app)
    app.meetings.freeze_roll(sample.meeting_id)
    before = app.meetings.roll(sample.meeting_id)
    pay(app, sample.members["Brume"], date(2027, 6, 1))
    app.members.change_state(
        ChangeState(
            party_id=sample.members["Abeille"],
            state=State.RESIGNED,
            since=date(2027, 6, 1),
        )
    )
    assert app.meetings.roll(sample.meeting_id) == before
    assert before.frozen_at == app.clock.now()


def test_freezing_the_roll_is_undoable(app: Application) -> None:
    sample = prepare(app)
    assert_undoable(app, lambda: app.meetings.freeze_roll(sample.meeting_id))


def test_roll_cannot_be_frozen_twice(app: Application) -> None:
    sample = prepare(app)
    app.meetings.freeze_roll(sample.meeting_id)
    with pytest.raises(RollFrozenError):
        app.meetings.freeze_roll(sample.meeting_id)


def test_roll_of_a_board_meeting_cannot_be_frozen(app: Application) -> None:
    prepare(app)
    board = app.meetings.save_meeting(build_assembly(kind=MeetingKind.BOARD))
    with pytest.raises(NoRollError):
        app.meetings.freeze_roll(board)


def test_the_quorum_is_counted_on_the_roll(app: Application) -> None:
    quorum = app.meetings.roll(prepare(app).meeting_id).quorum
    assert (quorum.member_count, quorum.voter_count, quorum.threshold) == (6, 4, 2)


def test_member_who_resigns_after_the_convocation_leaves_the_roll(app: Application) -> None:
    sample = prepare(app)
    app.meetings.convene(sample.meeting_id)
    app.members.change_state(
        ChangeState(party_id=sample.members["Abeille"], state=State.RESIGNED, since=date(2027, 6, 1))
    )
    assert "Abeille Data" not in lines(app, sample.meeting_id)


def test_attendance_is_recorded_changed_and_removed(app: Application) -> None:
    sample = prepare(app)
    meeting = sample.meeting_id
    abeille = sample.members["Abeille"]

    def record(presence: AttendanceStatus, holder_id: int | None = None) -> int:
        return app.meetings.record_presence(
            RecordPresence(meeting_id=meeting, party_id=abeille, presence=presence, holder_id=holder_id)
        )

    assert_undoable(app, lambda: record(AttendanceStatus.PRESENT))

    holder = sample.members["Tramontane"]
    holder_line = app.meetings.record_presence(
        RecordPresence(meeting_id=meeting, party_id=holder, presence=AttendanceStatus.PRESENT)
    )
    line = assert_undoable(app, lambda: record(AttendanceStatus.REPRESENTED, holder))
    row = next(row for row in app.meetings.attendance(meeting) if row.party_id == abeille)
    assert (row.presence, row.represented_by, row.votes) == (AttendanceStatus.REPRESENTED, "Tramontane", 1)
    assert app.meetings.detail(meeting).presences[AttendanceStatus.REPRESENTED] == 1

    assert_undoable(app, lambda: app.meetings.remove_presence(line))
    app.meetings.remove_presence(holder_line)
    assert {row.presence for row in app.meetings.attendance(meeting)} == {None}


def test_several_persons_are_recorded_in_one_action(app: Application) -> None:
    sample = prepare(app)
    party_ids = tuple(sample.members[name] for name in ("Abeille", "Tramontane"))
    command = RecordPresence(meeting_id=sample.meeting_id, presence=AttendanceStatus.EXCUSED, party_id=party_ids[0])
    assert_undoable(app, lambda: app.meetings.record_presences(party_ids, command))
    assert app.meetings.detail(sample.meeting_id).presences[AttendanceStatus.EXCUSED] == 2


def test_a_guest_is_known_by_name_and_has_no_vote(app: Application) -> None:
    sample = prepare(app)
    app.meetings.record_presence(
        RecordPresence(meeting_id=sample.meeting_id, presence=AttendanceStatus.PRESENT, name="Le maire")
    )
    row = app.meetings.attendance(sample.meeting_id)[-1]
    assert (row.name, row.votes) == ("Le maire", 0)


def test_attendance_needs_a_person() -> None:
    with pytest.raises(ValidationError):
        RecordPresence(meeting_id=1, presence=AttendanceStatus.PRESENT)


def test_representation_needs_a_holder() -> None:
    with pytest.raises(ValidationError):
        RecordPresence(meeting_id=1, presence=AttendanceStatus.REPRESENTED, party_id=1)
