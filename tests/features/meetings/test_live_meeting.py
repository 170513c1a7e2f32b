"""Test a live meeting: arrivals, departures, proxies, and the votes and quorum at every moment."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, timedelta

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import NotFoundError, ValidationError
from secretariat.core.signed_qr_codes import CodeRejectedError, build_card_code, build_proxy_code
from secretariat.features.association.models import StatuteParameter
from secretariat.features.meetings.live_meeting.commands import (
    MeetingCheckIn,
    MeetingCheckOut,
    OpenLiveMeeting,
    TakeNote,
)
from secretariat.features.meetings.live_meeting.service.check_in import (
    AlreadyPresentError,
    DepartureProxyError,
    NotOnRollError,
    NotPresentError,
)
from secretariat.features.meetings.live_meeting.service.live_meeting import LiveMeetingStateError
from secretariat.features.meetings.live_meeting.service.proxies import InvalidProxyError, NoProxyToDistributeError
from secretariat.features.meetings.live_meeting.service.service_base import InvalidMeetingTimeError
from secretariat.features.meetings.planning.commands import CallSecondMeeting
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.presence import ParticipationMode
from secretariat.features.meetings.rules.proxies import ProxyStatus
from secretariat.features.meetings.rules.states import AttendanceStatus, MeetingState
from secretariat.features.meetings.service_base import MeetingEndedError
from secretariat.features.meetings.voting.commands import SaveResolution
from tests.helpers.meetings import vote_all_for
from tests.helpers.services.board_sample import at, check_in_all_and_open, prepare_board
from tests.helpers.services.meetings_sample import prepare
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases


def test_votes_follow_each_departure_proxy_and_return(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    check_in_all_and_open(app, clock, meeting, people)
    snapshot = app.live_meeting.snapshot(meeting)
    assert snapshot.quorum.base == 17
    assert snapshot.quorum.threshold == 9
    assert snapshot.quorum.is_reached
    assert (snapshot.votes, len(snapshot.present)) == (17, 17)

    clock.instant = at(15, 20)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Hugo"]))
    snapshot = app.live_meeting.snapshot(meeting)
    assert (snapshot.votes, len(snapshot.present)) == (16, 16)

    clock.instant = at(15, 48)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Karim"], holder_id=people["Léa"]))
    snapshot = app.live_meeting.snapshot(meeting)
    assert (snapshot.votes, len(snapshot.present), snapshot.votes_of(people["Léa"])) == (16, 15, 2)

    # Karim's proxy lapses when its holder leaves.
    clock.instant = at(16, 10)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Léa"]))
    snapshot = app.live_meeting.snapshot(meeting)
    assert (snapshot.votes, len(snapshot.present)) == (14, 14)
    assert [proxy.standing for proxy in snapshot.evaluated_proxies] == [ProxyStatus.LAPSED]

    clock.instant = at(16, 20)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Karim"]))
    snapshot = app.live_meeting.snapshot(meeting)
    assert (snapshot.votes, len(snapshot.present)) == (15, 15)

    # Earlier moments keep their figures.
    earlier = [
        app.live_meeting.snapshot(meeting, at(*hour)).votes
        for hour in ((15, 10), (15, 30), (16, 0), (16, 15), (16, 25))
    ]
    assert earlier == [17, 16, 16, 14, 15]


def test_giver_who_arrives_votes_in_person_and_the_proxy_lapses(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=people["Hugo"], holder_id=people["Léa"]))
    clock.instant = at(15, 0)
    for name in ("Alix", "Léa"):
        app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people[name]))
    app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=meeting))
    assert app.live_meeting.snapshot(meeting).votes_of(people["Léa"]) == 2

    clock.instant = at(15, 30)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"]))
    snapshot = app.live_meeting.snapshot(meeting)
    assert (snapshot.votes, snapshot.votes_of(people["Léa"]), snapshot.votes_of(people["Hugo"])) == (3, 1, 1)
    assert [row.standing for row in app.proxies.detail(meeting).rows] == [ProxyStatus.FALLEN]


def test_quorum_counts_members_in_the_room_remote_and_represented(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    members = sample.members
    app.proxies.record(
        RecordProxy(meeting_id=sample.meeting_id, giver_id=members["Perdue"], holder_id=members["Abeille"])
    )
    clock.instant = at(18, 30)
    app.live_meeting.check_in(
        MeetingCheckIn(meeting_id=sample.meeting_id, party_id=members["Abeille"], person="Claire Aubert")
    )
    app.live_meeting.check_in(
        MeetingCheckIn(meeting_id=sample.meeting_id, party_id=members["Tramontane"], mode=ParticipationMode.REMOTE)
    )
    app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=sample.meeting_id, chaired_by="Hélène Fournier"))

    quorum = app.live_meeting.snapshot(sample.meeting_id).quorum
    assert (quorum.room, quorum.remote, quorum.represented, quorum.counted) == (1, 1, 1, 3)
    assert quorum.is_reached


def test_roll_and_quorum_are_frozen_by_the_first_check_in(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    clock.instant = at(18, 0)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=sample.meeting_id, party_id=sample.members["Abeille"]))
    before = app.live_meeting.detail(sample.meeting_id)

    app.members.delete_members([sample.members["Bocage"]])
    with app.store.write("A change of statutes") as unit:
        for row in unit.session.query(StatuteParameter):
            row.value = "3/4"
    after = app.live_meeting.detail(sample.meeting_id)
    assert after.figures == before.figures
    assert after.electors == before.electors


def test_nobody_is_checked_in_twice(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    clock.instant = at(14, 50)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"]))
    with pytest.raises(AlreadyPresentError, match="14"):
        app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"]))
    assert len(app.live_meeting.snapshot(meeting).present) == 1


def test_batch_of_check_ins_is_recorded_whole_or_not_at_all(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    clock.instant = at(15, 0)

    def build_check_ins(*names: str) -> list[MeetingCheckIn]:
        return [MeetingCheckIn(meeting_id=meeting, party_id=people[name], at=at(14, 55)) for name in names]

    assert len(app.live_meeting.check_in_all(meeting, build_check_ins("Hugo", "Léa", "Maud"))) == 3
    with pytest.raises(AlreadyPresentError):
        app.live_meeting.check_in_all(meeting, build_check_ins("Alix", "Hugo"))
    assert set(app.live_meeting.snapshot(meeting).present) == {people[name] for name in ("Hugo", "Léa", "Maud")}
    assert_undoable(app, lambda: app.live_meeting.check_in_all(meeting, build_check_ins("Alix", "Karim")))


def test_member_in_the_room_can_switch_to_video(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    clock.instant = at(15, 0)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"]))
    clock.instant = at(15, 5)
    app.live_meeting.check_in(
        MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"], mode=ParticipationMode.REMOTE)
    )
    assert app.live_meeting.snapshot(meeting).present == {people["Hugo"]: ParticipationMode.REMOTE}


def test_check_in_of_somebody_not_on_the_roll_is_refused(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    clock.instant = at(18, 0)
    with pytest.raises(NotOnRollError, match="Bocage"):
        app.live_meeting.check_in(MeetingCheckIn(meeting_id=sample.meeting_id, party_id=sample.members["Bocage"]))


def test_check_out_of_an_absent_member_is_refused(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    with pytest.raises(NotPresentError):
        app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Hugo"]))


def test_proxy_given_on_leaving_needs_a_present_holder_under_the_limit(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    check_in_all_and_open(app, clock, meeting, people)
    clock.instant = at(15, 20)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Hugo"], holder_id=people["Léa"]))

    with pytest.raises(NotPresentError, match="Hugo"):
        app.live_meeting.check_out(
            MeetingCheckOut(meeting_id=meeting, party_id=people["Inès"], holder_id=people["Hugo"])
        )
    with pytest.raises(DepartureProxyError, match="Léa"):
        app.live_meeting.check_out(
            MeetingCheckOut(meeting_id=meeting, party_id=people["Inès"], holder_id=people["Léa"])
        )

    assert people["Inès"] in app.live_meeting.snapshot(meeting).present


def test_a_member_who_leaves_cannot_hold_their_own_proxy() -> None:
    with pytest.raises(ValidationError):
        MeetingCheckOut(meeting_id=1, party_id=2, holder_id=2)


def test_movement_in_the_future_is_refused(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    clock.instant = at(15, 0)
    hugo = MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"], at=at(15, 30))
    with pytest.raises(InvalidMeetingTimeError):
        app.live_meeting.check_in(hugo)


def test_movement_before_the_previous_one_is_refused(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    clock.instant = at(15, 0)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"]))
    with pytest.raises(InvalidMeetingTimeError):
        app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Hugo"], at=at(14, 30)))


def test_opening_pausing_resuming_and_closing_are_refused_out_of_order(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    for step in (app.live_meeting.close_meeting, app.live_meeting.pause, app.live_meeting.resume):
        with pytest.raises(LiveMeetingStateError):
            step(meeting)

    check_in_all_and_open(app, clock, meeting, people)
    with pytest.raises(LiveMeetingStateError):
        app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=meeting))
    with pytest.raises(LiveMeetingStateError):
        app.live_meeting.resume(meeting)

    app.live_meeting.pause(meeting)
    with pytest.raises(LiveMeetingStateError):
        app.live_meeting.pause(meeting)
    clock.instant = at(15, 10)
    app.live_meeting.resume(meeting)
    (pause,) = app.live_meeting.detail(meeting).pauses
    assert pause.to_at == at(15, 10)


def test_closing_fills_the_attendance_list_and_refuses_further_live_actions(
    app: Application, clock: FixedClock
) -> None:
    meeting, people = prepare_board(app)
    app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=people["Hugo"], holder_id=people["Léa"]))
    clock.instant = at(15, 0)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Léa"]))
    app.live_meeting.check_in(
        MeetingCheckIn(meeting_id=meeting, party_id=people["Karim"], mode=ParticipationMode.REMOTE)
    )
    app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=meeting))

    clock.instant = at(17, 0)
    app.live_meeting.close_meeting(meeting)

    attendance = {
        row.name: (row.presence, row.represented_by) for row in app.meetings.attendance(meeting) if row.presence
    }
    assert attendance == {
        "Léa Guérin": (AttendanceStatus.PRESENT, ""),
        "Karim Khelifi": (AttendanceStatus.REMOTE, ""),
        "Hugo Delmas": (AttendanceStatus.REPRESENTED, "Léa Guérin"),
    }
    assert app.meetings.detail(meeting).state is MeetingState.CLOSED

    refused: list[Callable[[], object]] = [
        lambda: app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Maud"])),
        lambda: app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Léa"])),
        lambda: app.live_meeting.take_note(TakeNote(meeting_id=meeting, text="Trop tard")),
        lambda: app.proxies.withdraw(app.proxies.detail(meeting).rows[0].id),
    ]
    for action in refused:
        with pytest.raises(MeetingEndedError):
            action()

    # A month later, the figures are still those of the closing.
    clock.instant += timedelta(days=30)
    assert app.live_meeting.snapshot(meeting).votes == 3


def test_member_is_found_by_a_valid_card_or_by_number_and_by_no_other_code(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    clock.instant = at(18, 0)
    number = next(
        elector.number
        for elector in app.live_meeting.detail(sample.meeting_id).electors
        if elector.name == "Abeille Data"
    )
    key = app.association.detail().card_key
    meeting = sample.meeting_id

    # An expired card, a forged one and the proxy form of another meeting are refused.
    for refused in (
        build_card_code(key, number, date(2025, 12, 31)),
        build_card_code("forged", number, date(2027, 12, 31)),
        build_proxy_code(key, "2026-AGO-01", number),
    ):
        with pytest.raises(CodeRejectedError):
            app.live_meeting.find_party_by_code(meeting, refused)

    card = build_card_code(key, f"{number}-02", date(2027, 12, 31))
    assert app.live_meeting.find_party_by_code(meeting, card) == sample.members["Abeille"]
    assert app.live_meeting.find_party_by_code(meeting, number.lstrip("0")) == app.live_meeting.find_party_by_code(
        meeting, number
    )

    with pytest.raises(NotFoundError):
        app.live_meeting.find_party_by_code(meeting, "9999")


def test_card_of_last_year_is_accepted_in_january_but_an_older_one_is_not(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    number = next(
        elector.number
        for elector in app.live_meeting.detail(sample.meeting_id).electors
        if elector.name == "Abeille Data"
    )
    key = app.association.detail().card_key
    clock.instant = at(18, 0).replace(month=1, day=15)

    with pytest.raises(CodeRejectedError):
        app.live_meeting.find_party_by_code(sample.meeting_id, build_card_code(key, number, date(2025, 12, 31)))
    for year in (2026, 2027):
        card = build_card_code(key, number, date(year, 12, 31))
        assert app.live_meeting.find_party_by_code(sample.meeting_id, card) == sample.members["Abeille"]


def test_proxy_code_of_the_first_meeting_is_accepted_at_the_second(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    detail = app.live_meeting.detail(sample.meeting_id)
    elector = next(row for row in detail.electors if row.name == "Abeille Data")
    code = build_proxy_code(app.association.detail().card_key, detail.meeting.reference, elector.number)

    clock.instant = at(20, 0)
    app.meetings.end_meeting(sample.meeting_id, MeetingState.QUORUM_FAILED)
    second = app.planning.call_second_meeting(CallSecondMeeting(meeting_id=sample.meeting_id, held_on=date(2027, 9, 1)))
    assert app.live_meeting.find_party_by_code(second, code) == elector.party_id


def test_notes_are_kept_changed_and_removed(app: Application, clock: FixedClock) -> None:
    meeting, _people = prepare_board(app)
    note = app.live_meeting.take_note(TakeNote(meeting_id=meeting, text=" La trésorière précise… "))
    app.live_meeting.take_note(TakeNote(meeting_id=meeting, text="La trésorière précise.", note_id=note, version=1))
    assert [row.text for row in app.live_meeting.detail(meeting).notes] == ["La trésorière précise."]

    app.live_meeting.remove_note(note)
    assert app.live_meeting.detail(meeting).notes == ()


def test_a_note_needs_a_text() -> None:
    with pytest.raises(ValidationError):
        TakeNote(meeting_id=1, text=" ")


def test_void_proxy_is_refused_unless_recorded_on_request(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=people["Hugo"], holder_id=people["Léa"]))
    app.proxies.change_blank_policy(meeting)  # The proposed answer is not to count them.
    blank = RecordProxy(meeting_id=meeting, giver_id=people["Inès"])
    with pytest.raises(InvalidProxyError, match="Inès"):
        app.proxies.record(blank)
    assert len(app.proxies.detail(meeting).rows) == 1

    app.proxies.record(blank, even_if_void=True)
    overview = app.proxies.detail(meeting)
    assert (overview.counting, overview.open_count, overview.refused) == (1, 0, 1)


def test_proxy_needs_a_giver_other_than_its_holder(app: Application) -> None:
    meeting, people = prepare_board(app)
    with pytest.raises(ValidationError):
        RecordProxy(meeting_id=meeting, giver_id=people["Léa"], holder_id=people["Léa"])
    with pytest.raises(ValidationError):
        RecordProxy(meeting_id=meeting, giver_id=None)


def test_proxy_over_the_limit_can_be_reassigned(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    for giver in ("Hugo", "Inès"):
        app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=people[giver], holder_id=people["Léa"]))
        clock.instant += timedelta(minutes=1)
    first, second = app.proxies.detail(meeting).rows
    assert second.standing is ProxyStatus.TO_REASSIGN

    # The first proxy is within the limit, and Inès cannot hold her own.
    with pytest.raises(InvalidProxyError):
        app.proxies.assign(first.id, people["Maud"])
    with pytest.raises(InvalidProxyError):
        app.proxies.assign(second.id, people["Inès"])

    app.proxies.assign(second.id, people["Maud"])
    given = app.proxies.detail(meeting).rows[1]
    assert (given.holder, given.original_holder, given.standing) == ("Maud Texier", "Léa Guérin", ProxyStatus.EXPECTED)


def test_unassigned_proxies_are_distributed_among_those_present(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    for giver in ("Hugo", "Inès", "Paul"):
        app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=people[giver], holder_id=people["Léa"]))
        clock.instant += timedelta(minutes=1)
    with pytest.raises(NoProxyToDistributeError):
        app.proxies.distribute(meeting)

    for name in ("Léa", "Maud"):
        app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people[name]))
    assert app.proxies.distribute(meeting) == 1
    snapshot = app.live_meeting.snapshot(meeting)
    assert (snapshot.votes_of(people["Léa"]), snapshot.votes_of(people["Maud"])) == (2, 2)


def test_withdrawn_proxy_stays_listed_until_it_is_removed(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    row = app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=people["Hugo"], holder_id=people["Léa"]))
    app.proxies.withdraw(row.id, "À sa demande")
    assert [proxy.standing for proxy in app.proxies.detail(meeting).rows] == [ProxyStatus.WITHDRAWN]

    with pytest.raises(InvalidProxyError):
        app.proxies.withdraw(row.id)
    app.proxies.remove(row.id)
    assert app.proxies.detail(meeting).rows == ()


@pytest.mark.parametrize("action", ["check_in", "open", "proxy"])
def test_each_action_can_be_undone(app: Application, clock: FixedClock, action: str) -> None:
    meeting, people = prepare_board(app)
    clock.instant = at(15, 0)
    actions: dict[str, Callable[[], object]] = {
        "check_in": lambda: app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Léa"])),
        "open": lambda: app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=meeting)),
        "proxy": lambda: app.proxies.record(
            RecordProxy(meeting_id=meeting, giver_id=people["Hugo"], holder_id=people["Léa"])
        ),
    }
    assert_undoable(app, actions[action])


def test_meeting_cannot_be_closed_while_a_vote_is_open(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    check_in_all_and_open(app, clock, meeting, people)
    resolution = app.voting.save_resolution(SaveResolution(meeting_id=meeting, title="Budget", text="Adopté."))
    app.voting.open_vote(resolution)
    with pytest.raises(LiveMeetingStateError):
        app.live_meeting.close_meeting(meeting)

    vote_all_for(app, resolution)
    app.voting.proclaim(resolution)
    app.live_meeting.close_meeting(meeting)
