"""Test changes of chair and secretary during a meeting: a new chair never rewrites who chaired before."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.i18n import get_language, set_language
from secretariat.features.meetings.live_meeting.commands import MeetingCheckOut, OpenLiveMeeting
from secretariat.features.meetings.live_meeting.service.service_base import InvalidMeetingTimeError, VoteDecidedError
from secretariat.features.meetings.queries import live_meeting as live_meeting_queries
from secretariat.features.meetings.rules.vote_enums import BallotChoice, VoteProcedure
from secretariat.features.meetings.voting.commands import RecordNamedVotes
from secretariat.features.meetings.voting.rules.for_against_majority import Verdict
from secretariat.features.meetings.voting.undo_guard import LaterVoteConflictError
from tests.helpers.meetings import generate_minutes, vote_all_for
from tests.helpers.services.board_sample import at
from tests.helpers.services.voting_sample import VotingSample, add_resolution, board_in_session
from tests.helpers.tables import assert_undoable


@pytest.fixture
def in_french() -> Iterator[None]:
    former = get_language()
    set_language("fr")
    yield
    set_language(former)


def change_officers(
    board: VotingSample, chair: str, chaired_by: str, secretary: str = "", tellers: str = "", at: datetime | None = None
) -> None:
    """Name the chair, the secretary and the tellers from now on, or from the time ``at``."""
    board.app.live_meeting.change_officers(
        OpenLiveMeeting(
            meeting_id=board.meeting,
            chair_id=board.people[chair] if chair else None,
            chaired_by=chaired_by,
            secretary=secretary,
            tellers=tellers,
            at=at,
        )
    )


def list_chairs_at(board: VotingSample, *hours: datetime) -> list[str]:
    """Return the chair's first name at each of the given times."""
    names = {person: name for name, person in board.people.items()}
    with board.app.store.read() as unit:
        chair_ids = [live_meeting_queries.find_chair_at(unit.session, board.meeting, hour) for hour in hours]
    return [names[chair_id] for chair_id in chair_ids if chair_id is not None]


def hold_tied_vote(board: VotingSample, clock: FixedClock, hour: datetime, title: str) -> int:
    """Hold a tied vote decided by the chair's casting vote; return the resolution's id."""
    resolution = add_resolution(board.app, board.meeting, title)
    clock.instant = hour
    board.app.voting.open_vote(resolution)
    vote_count = board.app.live_meeting.snapshot(board.meeting).votes
    board.vote(vote_count // 2, vote_count // 2, vote_count % 2, resolution=resolution)
    board.app.voting.proclaim(resolution, casting=BallotChoice.FOR)
    return resolution


def build_meeting_with_two_chairs(app: Application, clock: FixedClock) -> VotingSample:
    """Alix chairs and breaks a tie at 15 h 10; she leaves at 15 h 20, and Basile breaks another at 15 h 30."""
    board = board_in_session(app, clock, casting_vote=True)
    hold_tied_vote(board, clock, at(15, 10), "Comptes")
    clock.instant = at(15, 20)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=board.meeting, party_id=board.people["Alix"]))
    change_officers(board, "Basile", "Basile Cordier", "Inès Carlier")
    hold_tied_vote(board, clock, at(15, 30), "Travaux")
    return board


def test_a_new_chair_takes_over_from_the_time_of_the_change(app: Application, clock: FixedClock) -> None:
    board = build_meeting_with_two_chairs(app, clock)
    assert list_chairs_at(board, at(15, 0), at(15, 10), at(15, 19), at(15, 20), at(15, 30)) == [
        "Alix",
        "Alix",
        "Alix",
        "Basile",
        "Basile",
    ]
    detail = app.live_meeting.detail(board.meeting)
    assert (detail.chaired_by, detail.secretary) == ("Basile Cordier", "Inès Carlier")
    assert detail.officers_at(at(15, 10)).chaired_by == "Alix Renard"


@pytest.mark.usefixtures("in_french")
def test_the_minutes_name_the_chair_of_each_vote_and_are_signed_by_the_last_officers(
    app: Application, clock: FixedClock
) -> None:
    board = build_meeting_with_two_chairs(app, clock)
    clock.instant = at(15, 40)
    change_officers(board, "Basile", "Basile Cordier", "Hugo Delmas")
    clock.instant = at(17, 0)
    app.live_meeting.close_meeting(board.meeting)

    text = generate_minutes(app, board.meeting).replace("\u00a0", " ").replace("\u202f", " ")
    assert "La séance est présidée par Mme Alix Renard. Mme Inès Carlier assure le secrétariat de séance." in text

    first_vote, second_vote = text.partition("Comptes")[2].split("Travaux")
    assert "La voix prépondérante de la présidente de séance l’emporte" in first_vote
    assert (
        first_vote.index("La voix prépondérante")
        < first_vote.index("Mme Alix Renard quitte la séance à 15 h 20")
        < first_vote.index("À 15 h 20, M. Basile Cordier prend la présidence de la séance.")
    )
    assert "La voix prépondérante du président de séance l’emporte" in second_vote

    closing = text.rpartition("La voix prépondérante")[2]
    assert "À 15 h 40, M. Hugo Delmas prend le secrétariat de la séance." in closing

    signing = app.minutes.facts(board.meeting)
    assert [officer.text if officer else "" for officer in (signing.signing_chair, signing.signing_secretary)] == [
        "M.\u00a0Basile Cordier",
        "M.\u00a0Hugo Delmas",
    ]


def test_the_casting_vote_belongs_to_the_chair_at_the_time_of_the_vote(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, casting_vote=True)

    # Seven others vote each way, so that the chair's vote decides: Alix is for, Basile against.
    others = [person for name, person in board.people.items() if name not in ("Alix", "Basile", "Quentin")]
    choices = dict.fromkeys(others[:7], BallotChoice.FOR) | dict.fromkeys(others[7:], BallotChoice.AGAINST)
    choices |= {board.people["Alix"]: BallotChoice.FOR, board.people["Basile"]: BallotChoice.AGAINST}
    choices[board.people["Quentin"]] = BallotChoice.ABSTENTION

    def hold_roll_call(hour: datetime, title: str) -> Verdict:
        resolution = add_resolution(app, board.meeting, title)
        app.voting.set_method(resolution, VoteProcedure.ROLL_CALL)
        clock.instant = hour
        app.voting.open_vote(resolution)
        app.voting.record_named_votes(RecordNamedVotes(resolution_id=resolution, choices=choices))
        return app.voting.proclaim(resolution).verdict

    verdicts = [hold_roll_call(at(15, 10), "Comptes")]
    clock.instant = at(15, 20)
    change_officers(board, "Basile", "Basile Cordier")
    verdicts.append(hold_roll_call(at(15, 30), "Travaux"))
    assert verdicts == [Verdict.CASTING_FOR, Verdict.CASTING_AGAINST]

    # The first result is still decided by the former chair's vote.
    clock.instant = at(15, 40)
    first = app.voting.resolutions(board.meeting)[1]
    decided = app.voting.vote_detail(first.id).decision
    assert decided is not None
    assert decided.verdict is Verdict.CASTING_FOR


def test_a_name_typed_wrong_is_corrected_before_the_first_vote(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    clock.instant = at(15, 3)
    assert_undoable(app, lambda: change_officers(board, "Basile", "Basile Cordier", "Inès Carleir"))
    change_officers(board, "Basile", "Basile Cordier", "Inès Carlier", "Hugo Delmas")

    detail = app.live_meeting.detail(board.meeting)
    assert [(officer.chaired_by, officer.secretary) for officer in detail.officers] == [
        ("Basile Cordier", "Inès Carlier")
    ]
    assert detail.tellers == "Hugo Delmas"


def test_replacing_a_chair_who_left_keeps_her_as_chair_of_the_earlier_time(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    clock.instant = at(15, 20)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=board.meeting, party_id=board.people["Alix"]))
    change_officers(board, "Basile", "Basile Cordier")
    assert list_chairs_at(board, at(15, 10), at(15, 20)) == ["Alix", "Basile"]


def test_a_new_chair_can_be_corrected_until_the_next_vote(app: Application, clock: FixedClock) -> None:
    board = build_meeting_with_two_chairs(app, clock)
    clock.instant = at(15, 40)
    change_officers(board, "Clémence", "Clémence Vasseur")
    clock.instant = at(15, 41)
    change_officers(board, "Damien", "Damien Loisel")
    assert list_chairs_at(board, at(15, 10), at(15, 30), at(15, 40)) == ["Alix", "Basile", "Damien"]
    assert len(app.live_meeting.detail(board.meeting).officers) == 3


def test_respelling_a_name_or_naming_the_secretary_late_is_no_change_of_officers(
    app: Application, clock: FixedClock
) -> None:
    board = board_in_session(app, clock)

    resolution_id = add_resolution(app, board.meeting, "Comptes")
    app.voting.open_vote(resolution_id)
    vote_all_for(app, resolution_id)
    app.voting.proclaim(resolution_id)

    clock.instant = at(15, 40)
    change_officers(board, "Alix", "Mme Renard", "Ines Carlier")
    change_officers(board, "Alix", "Mme Renard", "Inès Carlier")
    change_officers(board, "", "", "")  # empty names erase nothing

    detail = app.live_meeting.detail(board.meeting)
    assert [(officer.chaired_by, officer.secretary) for officer in detail.officers] == [("Mme Renard", "Inès Carlier")]
    assert detail.chair_id == board.people["Alix"]


def test_a_change_of_chair_can_be_undone_only_until_the_next_vote(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, casting_vote=True)

    # Before the first vote, a change corrects who chairs.
    clock.instant = at(15, 5)
    change_officers(board, "Clémence", "Clémence Vasseur")
    correction_entry = app.history(limit=1)[0].id
    hold_tied_vote(board, clock, at(15, 10), "Comptes")
    with pytest.raises(LaterVoteConflictError):
        app.undo(correction_entry)

    # After it, a change is a takeover.
    clock.instant = at(15, 20)
    assert_undoable(app, lambda: change_officers(board, "Basile", "Basile Cordier"))
    app.undo()
    change_officers(board, "Basile", "Basile Cordier")
    takeover_entry = app.history(limit=1)[0].id
    hold_tied_vote(board, clock, at(15, 30), "Travaux")
    with pytest.raises(LaterVoteConflictError):
        app.undo(takeover_entry)
    assert list_chairs_at(board, at(15, 10), at(15, 30)) == ["Clémence", "Basile"]


def test_a_change_of_chair_cannot_be_dated_before_the_last_change_or_a_decided_vote(
    app: Application, clock: FixedClock
) -> None:
    board = build_meeting_with_two_chairs(app, clock)
    clock.instant = at(16, 0)
    with pytest.raises(InvalidMeetingTimeError, match="15"):
        change_officers(board, "Clémence", "Clémence Vasseur", at=at(15, 15))
    with pytest.raises(VoteDecidedError):
        change_officers(board, "Clémence", "Clémence Vasseur", at=at(15, 25))

    change_officers(board, "Clémence", "Clémence Vasseur", at=at(15, 50))
    assert list_chairs_at(board, at(15, 49), at(15, 50)) == ["Basile", "Clémence"]


def test_before_the_opening_a_change_of_officers_replaces_the_previous_ones(
    app: Application, clock: FixedClock
) -> None:
    board = board_in_session(app, clock)
    app.undo()  # the opening of the meeting
    change_officers(board, "Basile", "Basile Cordier")
    change_officers(board, "", "")
    assert [(officer.chair_id, officer.chaired_by) for officer in app.live_meeting.detail(board.meeting).officers] == [
        (None, "")
    ]
