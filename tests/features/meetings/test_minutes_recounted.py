"""Every figure that was proclaimed is put right from the minutes, as long as it changes nobody's seat."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import date
from fractions import Fraction

import pypdfium2
import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import ValidationError
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.minutes.commands import (
    AddAnnex,
    CorrectOpening,
    CorrectRollCall,
    CorrectVote,
    RecordExternalConvocation,
)
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ElectionKind, ResolutionState, VoteProcedure
from secretariat.features.meetings.voting.commands import RecordCounts, RecordNamedVotes, RecordRound
from secretariat.features.meetings.voting.rules.election_winners import InconsistentCountsError
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.meetings.voting.service.service_base import NotAVoterError, VoteStateError
from secretariat.features.meetings.voting.service.vote_recalculation import ResultWouldChangeError
from secretariat.features.members.rules.members import Channel
from tests.helpers.meetings import generate_minutes, read_rendered_minutes
from tests.helpers.services.evoting_sample import EVENING, EvotingSample, prepare_evoting
from tests.helpers.services.voting_sample import set_rule

NAMES = ("Lucie Vannier", "Hugo Pelletan", "Omar Sablier")


@pytest.fixture
def held(app: Application, clock: FixedClock) -> EvotingSample:
    return prepare_evoting(app, clock)


def counts(**numbers: int) -> tuple[GroupTally, ...]:
    return (GroupTally(tally=VoteTally.from_json(numbers)),)


def vote(held: EvotingSample, resolution_id: int, *rounds: tuple[GroupTally, ...]) -> None:
    """Seven sit, vote, and go home."""
    held.open_meeting(*range(1, 8))
    held.app.voting.open_vote(resolution_id)
    for round_counts in rounds:
        held.app.voting.record_counts(RecordCounts(resolution_id=resolution_id, counts=round_counts))
        held.app.voting.proclaim(resolution_id)
    held.app.live_meeting.close_meeting(held.meeting)


def correct(held: EvotingSample, resolution_id: int, **numbers: int) -> None:
    command = CorrectVote(meeting_id=held.meeting, resolution_id=resolution_id, at=EVENING, counts=counts(**numbers))
    held.app.minutes.correct_vote(command)


def minutes(held: EvotingSample) -> str:
    return " ".join(generate_minutes(held.app, held.meeting).split())


def test_a_round_gets_its_true_figures_unless_others_would_be_elected(held: EvotingSample) -> None:
    voting = held.app.voting
    writing = held.app.minutes
    election, (one, two, three) = held.add_election(*NAMES, kind=ElectionKind.APPROVAL)
    held.open_meeting(*range(1, 8))
    votes = {one: 6, two: 5, three: 2}
    against = {two: 1, three: 5}
    typed = RecordRound(round_id=voting.open_round(election), ballot_count=7, votes=votes, against=against)
    voting.record_round(typed)
    with pytest.raises(VoteStateError):
        writing.correct_round(typed)
    voting.close_round(typed.round_id, proclaims=True)
    held.app.undo()
    assert voting.election(election).round_rows[0].figures is None  # one proclamation, one step
    held.app.redo()
    held.app.live_meeting.close_meeting(held.meeting)
    writing.correct_round(replace(typed, against={two: 2, three: 5}))
    assert "Hugo Pelletan (5 oui, 2 non)" in minutes(held)
    with pytest.raises(ResultWouldChangeError):
        writing.correct_round(replace(typed, votes={one: 6, two: 1, three: 2}))
    with pytest.raises(InconsistentCountsError):
        writing.correct_round(replace(typed, ballot_count=8))
    held.app.undo()
    assert "Hugo Pelletan (5 oui, 1 non)" in minutes(held)


def test_a_whole_list_is_recounted_and_stays_elected(held: EvotingSample) -> None:
    election, _ids = held.add_election(*NAMES[:2], kind=ElectionKind.TOGETHER)
    whole = next(
        resolution.id for resolution in held.app.voting.resolutions(held.meeting) if resolution.election_id == election
    )
    vote(held, whole, counts(for_count=7))
    correct(held, whole, for_count=5, against_count=2)
    assert "ensemble par 5 voix pour et 2 contre" in minutes(held)
    with pytest.raises(ResultWouldChangeError):
        correct(held, whole, for_count=2, against_count=5)
    assert any(check.reason[0] == "the end date of the mandates" for check in held.app.minutes.checks(held.meeting))


def test_an_answer_to_a_roll_call_is_corrected_and_decides_again(held: EvotingSample) -> None:
    voting = held.app.voting
    members = held.members
    voting.set_method(held.first, VoteProcedure.ROLL_CALL)
    held.open_meeting(1, 2, 3)
    voting.open_vote(held.first)
    choices = {members[1]: BallotChoice.FOR, members[2]: BallotChoice.FOR, members[3]: BallotChoice.AGAINST}
    voting.record_named_votes(RecordNamedVotes(resolution_id=held.first, choices=choices))
    voting.proclaim(held.first)
    held.app.live_meeting.close_meeting(held.meeting)
    call = CorrectRollCall(resolution_id=held.first, party_id=members[2], choice=BallotChoice.AGAINST)
    held.app.minutes.correct_roll_call(call)
    assert voting.resolutions(held.meeting)[0].state is ResolutionState.REJECTED
    with pytest.raises(NotAVoterError):
        held.app.minutes.correct_roll_call(replace(call, party_id=members[5]))


def test_minutes_ask_for_the_convocation_and_once_signed_hold_their_annexes(held: EvotingSample) -> None:
    app = held.app
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=held.meeting, title="Questions diverses"))
    held.open_meeting(1, 2)
    app.live_meeting.close_meeting(held.meeting)
    app.minutes.correct_opening(CorrectOpening(meeting_id=held.meeting, chaired_by=NAMES[0], secretary=NAMES[1]))
    app.minutes.add_annex(AddAnnex(meeting_id=held.meeting, title="Budget (été)", file_name="b.csv", content=b"1;2"))
    unmet = [check for check in app.minutes.checks(held.meeting) if not check.is_met and "convocation" in check.text]
    assert [check.is_required for check in unmet] == [False, False]
    command = RecordExternalConvocation(meeting_id=held.meeting, sent_on=date(2026, 5, 4), channel=None)
    with pytest.raises(ValidationError):
        app.minutes.record_external_convocation(replace(command, sent_on=date(2026, 5, 21)))
    app.minutes.record_external_convocation(replace(command, sent_on=date(2026, 5, 19), channel=Channel.EMAIL))
    app.minutes.record_external_convocation(command)  # a correction replaces the day and the way
    text = " ".join(read_rendered_minutes(app, held.meeting).split())
    assert ("envoyée le 4 mai 2026 oralement." in text, "19 mai" in text, "e-mail" in text) == (
        True,
        False,
        False,
    )
    signed = app.minute_book.finish(held.meeting, EVENING.date())
    pdf = pypdfium2.PdfDocument(app.minute_book.signed_document_pdf(signed))
    inside = map(pdf.get_attachment, range(pdf.count_attachments()))
    files = {attachment.get_name(): bytes(attachment.get_data()) for attachment in inside}
    assert files["annexe-1-budget-ete.csv"] == b"1;2"


def test_a_rule_recorded_in_the_settings_reaches_the_resolutions_that_wait(held: EvotingSample) -> None:
    set_rule(held.app, "majority", "2/3", MeetingKind.ORDINARY)
    assert {resolution.rule.fraction for resolution in held.app.voting.resolutions(held.meeting)} == {Fraction(2, 3)}


def test_who_may_take_part_by_video_counts_for_the_quorum_unless_the_statutes_say_otherwise(
    held: EvotingSample,
) -> None:
    def counts_remote() -> bool:
        return held.app.association.statutes(MeetingKind.ORDINARY, EVENING.date()).quorum_counts_remote

    assert not counts_remote()
    set_rule(held.app, "remote_allowed", True, MeetingKind.ORDINARY)
    assert counts_remote()
    set_rule(held.app, "quorum_counts_remote", False, MeetingKind.ORDINARY)
    assert not counts_remote()


def test_ballots_are_printed_for_those_who_are_there(held: EvotingSample) -> None:
    def count_ballots() -> int:
        held.app.minutes.print_resolution_ballots(held.meeting, file := io.BytesIO(), [1])
        return sum(page.get_textpage().get_text_range().count("Abstention") for page in pypdfium2.PdfDocument(file))

    assert count_ballots() == 8
    held.open_meeting(1, 2, 3)
    assert count_ballots() == 3
