"""A sitting: who comes and goes, whose votes may be cast, the quorum at every moment."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, timedelta

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import NotFoundError, ValidationError
from secretariat.core.signed_qr_codes import CodeRejectedError, build_card_code, build_proxy_code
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


def test_a_board_that_empties_keeps_exact_figures(app: Application, clock: FixedClock) -> None:
    """17, then 16, then 16 held by 15, then 14 when the holder leaves, then 15 when the giver comes back."""
    meeting, people = prepare_board(app)
    check_in_all_and_open(app, clock, meeting, people)
    moment = app.live_meeting.snapshot(meeting)
    assert (moment.quorum.base, moment.quorum.threshold, moment.quorum.is_reached) == (17, 9, True)
    assert (moment.votes, len(moment.present)) == (17, 17)
    clock.instant = at(15, 20)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Hugo"]))
    moment = app.live_meeting.snapshot(meeting)
    assert (moment.votes, len(moment.present)) == (16, 16)
    clock.instant = at(15, 48)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Karim"], holder_id=people["Léa"]))
    moment = app.live_meeting.snapshot(meeting)
    assert (moment.votes, len(moment.present), moment.votes_of(people["Léa"])) == (16, 15, 2)
    clock.instant = at(16, 10)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Léa"]))
    moment = app.live_meeting.snapshot(meeting)
    assert (moment.votes, len(moment.present)) == (14, 14)
    assert [proxy.standing for proxy in moment.evaluated_proxies] == [ProxyStatus.LAPSED]
    clock.instant = at(16, 20)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Karim"]))
    moment = app.live_meeting.snapshot(meeting)
    assert (moment.votes, len(moment.present)) == (15, 15)
    earlier = [
        app.live_meeting.snapshot(meeting, at(*hour)).votes
        for hour in ((15, 10), (15, 30), (16, 0), (16, 15), (16, 25))
    ]
    assert earlier == [17, 16, 16, 14, 15]


def test_a_giver_who_turns_up_votes_in_person_and_the_pouvoir_falls(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=people["Hugo"], holder_id=people["Léa"]))
    clock.instant = at(15, 0)
    for name in ("Alix", "Léa"):
        app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people[name]))
    app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=meeting))
    assert app.live_meeting.snapshot(meeting).votes_of(people["Léa"]) == 2
    clock.instant = at(15, 30)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"]))
    moment = app.live_meeting.snapshot(meeting)
    assert (moment.votes, moment.votes_of(people["Léa"]), moment.votes_of(people["Hugo"])) == (3, 1, 1)
    assert [row.standing for row in app.proxies.detail(meeting).rows] == [ProxyStatus.FALLEN]


def test_an_assembly_counts_room_video_and_pouvoirs_as_its_statutes_say(app: Application, clock: FixedClock) -> None:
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


def test_who_votes_no_longer_moves_once_somebody_came(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    clock.instant = at(18, 0)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=sample.meeting_id, party_id=sample.members["Abeille"]))
    before = app.live_meeting.detail(sample.meeting_id)
    app.members.delete_members([sample.members["Bocage"]])
    with app.store.write("A change of statutes") as unit:
        from secretariat.features.association.models import StatuteParameter

        for row in unit.session.query(StatuteParameter):
            row.value = "3/4"
    after = app.live_meeting.detail(sample.meeting_id)
    assert (after.figures, after.electors) == (before.figures, before.electors)


def test_nobody_is_checked_in_twice(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    clock.instant = at(14, 50)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"]))
    with pytest.raises(AlreadyPresentError, match="14"):
        app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"]))
    assert len(app.live_meeting.snapshot(meeting).present) == 1


def test_a_signed_sheet_is_recorded_as_a_whole_or_not_at_all(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    clock.instant = at(15, 0)

    def build_check_ins(*names: str) -> list[MeetingCheckIn]:
        return [MeetingCheckIn(meeting_id=meeting, party_id=people[name], at=at(14, 55)) for name in names]

    assert len(app.live_meeting.check_in_all(meeting, build_check_ins("Hugo", "Léa", "Maud"))) == 3
    with pytest.raises(AlreadyPresentError):
        app.live_meeting.check_in_all(meeting, build_check_ins("Alix", "Hugo"))
    assert set(app.live_meeting.snapshot(meeting).present) == {people[name] for name in ("Hugo", "Léa", "Maud")}
    assert_undoable(app, lambda: app.live_meeting.check_in_all(meeting, build_check_ins("Alix", "Karim")))


def test_somebody_in_the_room_may_go_on_by_video(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    clock.instant = at(15, 0)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"]))
    clock.instant = at(15, 5)
    app.live_meeting.check_in(
        MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"], mode=ParticipationMode.REMOTE)
    )
    assert app.live_meeting.snapshot(meeting).present == {people["Hugo"]: ParticipationMode.REMOTE}


def test_who_is_not_on_the_roll_is_refused(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    clock.instant = at(18, 0)
    with pytest.raises(NotOnRollError, match="Bocage"):
        app.live_meeting.check_in(MeetingCheckIn(meeting_id=sample.meeting_id, party_id=sample.members["Bocage"]))


def test_who_is_not_there_does_not_leave(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    with pytest.raises(NotPresentError):
        app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Hugo"]))


def test_a_pouvoir_on_leaving_goes_to_somebody_there_who_may_hold_it(app: Application, clock: FixedClock) -> None:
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
    with pytest.raises(ValidationError):
        MeetingCheckOut(meeting_id=meeting, party_id=people["Inès"], holder_id=people["Inès"])
    assert people["Inès"] in app.live_meeting.snapshot(meeting).present


def test_an_hour_to_come_or_before_what_was_recorded_is_refused(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    clock.instant = at(15, 0)
    hugo = MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"], at=at(15, 30))
    with pytest.raises(InvalidMeetingTimeError):
        app.live_meeting.check_in(hugo)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"]))
    with pytest.raises(InvalidMeetingTimeError):
        app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Hugo"], at=at(14, 30)))


def test_the_steps_of_a_sitting_follow_one_another(app: Application, clock: FixedClock) -> None:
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


def test_closing_draws_the_attendance_and_ends_the_live_actions(app: Application, clock: FixedClock) -> None:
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
    kinds = {row.name: (row.presence, row.represented_by) for row in app.meetings.attendance(meeting) if row.presence}
    assert kinds == {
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
    clock.instant += timedelta(days=30)
    assert app.live_meeting.snapshot(meeting).votes == 3


def test_a_card_or_a_number_names_its_member(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    clock.instant = at(18, 0)
    number = next(e.number for e in app.live_meeting.detail(sample.meeting_id).electors if e.name == "Abeille Data")
    key = app.association.detail().card_key
    meeting = sample.meeting_id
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


def test_last_years_card_still_names_a_member_in_january_and_older_ones_do_not(
    app: Application, clock: FixedClock
) -> None:
    """Its cards are printed in December, before the dues are called."""
    sample = prepare(app)
    number = next(e.number for e in app.live_meeting.detail(sample.meeting_id).electors if e.name == "Abeille Data")
    key = app.association.detail().card_key
    clock.instant = at(18, 0).replace(month=1, day=15)
    with pytest.raises(CodeRejectedError):
        app.live_meeting.find_party_by_code(sample.meeting_id, build_card_code(key, number, date(2025, 12, 31)))
    for year in (2026, 2027):
        card = build_card_code(key, number, date(year, 12, 31))
        assert app.live_meeting.find_party_by_code(sample.meeting_id, card) == sample.members["Abeille"]


def test_the_pouvoir_of_a_first_meeting_holds_for_the_second_on_the_same_agenda(
    app: Application, clock: FixedClock
) -> None:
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
    with pytest.raises(ValidationError):
        TakeNote(meeting_id=meeting, text=" ")


def test_the_desk_refuses_with_the_reason_and_keeps_it_if_told_to(app: Application, clock: FixedClock) -> None:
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
    with pytest.raises(ValidationError):
        RecordProxy(meeting_id=meeting, giver_id=people["Léa"], holder_id=people["Léa"])
    with pytest.raises(ValidationError):
        RecordProxy(meeting_id=meeting, giver_id=None)


def test_one_over_the_limit_is_given_to_another(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    for giver in ("Hugo", "Inès"):
        app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=people[giver], holder_id=people["Léa"]))
        clock.instant += timedelta(minutes=1)
    first, second = app.proxies.detail(meeting).rows
    assert second.standing is ProxyStatus.TO_REASSIGN
    with pytest.raises(InvalidProxyError):
        app.proxies.assign(first.id, people["Maud"])
    with pytest.raises(InvalidProxyError):
        app.proxies.assign(second.id, people["Inès"])
    app.proxies.assign(second.id, people["Maud"])
    given = app.proxies.detail(meeting).rows[1]
    assert (given.holder, given.original_holder, given.standing) == ("Maud Texier", "Léa Guérin", ProxyStatus.EXPECTED)


def test_waiting_pouvoirs_are_shared_among_those_present(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    for giver in ("Hugo", "Inès", "Paul"):
        app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=people[giver], holder_id=people["Léa"]))
        clock.instant += timedelta(minutes=1)
    with pytest.raises(NoProxyToDistributeError):
        app.proxies.distribute(meeting)
    for name in ("Léa", "Maud"):
        app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people[name]))
    assert app.proxies.distribute(meeting) == 1
    moment = app.live_meeting.snapshot(meeting)
    assert (moment.votes_of(people["Léa"]), moment.votes_of(people["Maud"])) == (2, 2)


def test_a_withdrawn_pouvoir_stays_listed_and_carries_no_vote(app: Application, clock: FixedClock) -> None:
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


def test_a_sitting_is_not_closed_while_a_vote_is_open(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    check_in_all_and_open(app, clock, meeting, people)
    resolution = app.voting.save_resolution(SaveResolution(meeting_id=meeting, title="Budget", text="Adopté."))
    app.voting.open_vote(resolution)
    with pytest.raises(LiveMeetingStateError):
        app.live_meeting.close_meeting(meeting)
    vote_all_for(app, resolution)
    app.voting.proclaim(resolution)
    app.live_meeting.close_meeting(meeting)
