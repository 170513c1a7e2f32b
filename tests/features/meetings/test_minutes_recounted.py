"""Test correcting announced results from the minutes, and the convocation, annexes, rules and ballots of an assembly.

A result can be corrected as long as the same people are elected.
"""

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
def sample(app: Application, clock: FixedClock) -> EvotingSample:
    return prepare_evoting(app, clock)


def build_counts(**numbers: int) -> tuple[GroupTally, ...]:
    return (GroupTally(tally=VoteTally.from_json(numbers)),)


def vote(sample: EvotingSample, resolution_id: int, *rounds: tuple[GroupTally, ...]) -> None:
    """Open the meeting with seven members, proclaim each count, and close the meeting."""
    sample.open_meeting(*range(1, 8))
    sample.app.voting.open_vote(resolution_id)
    for round_counts in rounds:
        sample.app.voting.record_counts(RecordCounts(resolution_id=resolution_id, counts=round_counts))
        sample.app.voting.proclaim(resolution_id)
    sample.app.live_meeting.close_meeting(sample.meeting)


def correct(sample: EvotingSample, resolution_id: int, **numbers: int) -> None:
    command = CorrectVote(
        meeting_id=sample.meeting, resolution_id=resolution_id, at=EVENING, counts=build_counts(**numbers)
    )
    sample.app.minutes.correct_vote(command)


def read_minutes(sample: EvotingSample) -> str:
    return " ".join(generate_minutes(sample.app, sample.meeting).split())


def test_round_can_be_recounted_unless_others_would_be_elected(sample: EvotingSample) -> None:
    voting = sample.app.voting
    minutes_service = sample.app.minutes
    election, (lucie, hugo, omar) = sample.add_election(*NAMES, kind=ElectionKind.APPROVAL)
    sample.open_meeting(*range(1, 8))
    votes = {lucie: 6, hugo: 5, omar: 2}
    against = {hugo: 1, omar: 5}
    typed = RecordRound(round_id=voting.open_round(election), ballot_count=7, votes=votes, against=against)
    voting.record_round(typed)

    # A round that is still open cannot be corrected from the minutes.
    with pytest.raises(VoteStateError):
        minutes_service.correct_round(typed)

    voting.close_round(typed.round_id, proclaims=True)
    sample.app.undo()
    assert voting.election(election).round_rows[0].figures is None  # one proclamation, one step
    sample.app.redo()

    # After the meeting, a recount that elects the same people is accepted.
    sample.app.live_meeting.close_meeting(sample.meeting)
    minutes_service.correct_round(replace(typed, against={hugo: 2, omar: 5}))
    assert "Hugo Pelletan (5 oui, 2 non)" in read_minutes(sample)

    # Electing others, or counting more ballots than voters, is refused.
    with pytest.raises(ResultWouldChangeError):
        minutes_service.correct_round(replace(typed, votes={lucie: 6, hugo: 1, omar: 2}))
    with pytest.raises(InconsistentCountsError):
        minutes_service.correct_round(replace(typed, ballot_count=8))

    sample.app.undo()
    assert "Hugo Pelletan (5 oui, 1 non)" in read_minutes(sample)


def test_vote_on_a_whole_list_can_be_recounted_only_if_the_list_stays_elected(sample: EvotingSample) -> None:
    election, _ids = sample.add_election(*NAMES[:2], kind=ElectionKind.TOGETHER)
    list_vote = next(
        resolution.id
        for resolution in sample.app.voting.resolutions(sample.meeting)
        if resolution.election_id == election
    )
    vote(sample, list_vote, build_counts(for_count=7))

    correct(sample, list_vote, for_count=5, against_count=2)
    assert "ensemble par 5 voix pour et 2 contre" in read_minutes(sample)
    with pytest.raises(ResultWouldChangeError):
        correct(sample, list_vote, for_count=2, against_count=5)

    # The list is still elected, so the minutes ask when its mandates end.
    assert any(check.reason[0] == "the end date of the mandates" for check in sample.app.minutes.checks(sample.meeting))


def test_correcting_a_roll_call_answer_recomputes_the_result(sample: EvotingSample) -> None:
    voting = sample.app.voting
    members = sample.members
    voting.set_method(sample.first, VoteProcedure.ROLL_CALL)
    sample.open_meeting(1, 2, 3)
    voting.open_vote(sample.first)
    choices = {members[1]: BallotChoice.FOR, members[2]: BallotChoice.FOR, members[3]: BallotChoice.AGAINST}
    voting.record_named_votes(RecordNamedVotes(resolution_id=sample.first, choices=choices))
    voting.proclaim(sample.first)
    sample.app.live_meeting.close_meeting(sample.meeting)

    call = CorrectRollCall(resolution_id=sample.first, party_id=members[2], choice=BallotChoice.AGAINST)
    sample.app.minutes.correct_roll_call(call)
    assert voting.resolutions(sample.meeting)[0].state is ResolutionState.REJECTED

    # A member who was absent has no answer to correct.
    with pytest.raises(NotAVoterError):
        sample.app.minutes.correct_roll_call(replace(call, party_id=members[5]))


@pytest.fixture
def closed_sample(sample: EvotingSample) -> EvotingSample:
    """Return the sample once its meeting is closed and has a chair, a secretary and an annex."""
    app = sample.app
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=sample.meeting, title="Questions diverses"))
    sample.open_meeting(1, 2)
    app.live_meeting.close_meeting(sample.meeting)
    app.minutes.correct_opening(CorrectOpening(meeting_id=sample.meeting, chaired_by=NAMES[0], secretary=NAMES[1]))
    app.minutes.add_annex(AddAnnex(meeting_id=sample.meeting, title="Budget (été)", file_name="b.csv", content=b"1;2"))
    return sample


def test_minutes_report_only_the_last_external_convocation_recorded(closed_sample: EvotingSample) -> None:
    app = closed_sample.app
    meeting = closed_sample.meeting

    # A missing convocation only gives warnings.
    unmet = [check for check in app.minutes.checks(meeting) if not check.is_met and "convocation" in check.text]
    assert [check.is_required for check in unmet] == [False, False]

    # It cannot have been sent after the meeting.
    command = RecordExternalConvocation(meeting_id=meeting, sent_on=date(2026, 5, 4), channel=None)
    with pytest.raises(ValidationError):
        app.minutes.record_external_convocation(replace(command, sent_on=date(2026, 5, 21)))

    # A correction replaces both the day and the channel.
    app.minutes.record_external_convocation(replace(command, sent_on=date(2026, 5, 19), channel=Channel.EMAIL))
    app.minutes.record_external_convocation(command)
    text = " ".join(read_rendered_minutes(app, meeting).split())
    assert "envoyée le 4 mai 2026 oralement." in text
    assert "19 mai" not in text
    assert "e-mail" not in text


def test_finished_minutes_embed_their_annexes(closed_sample: EvotingSample) -> None:
    app = closed_sample.app
    app.minutes.record_external_convocation(
        RecordExternalConvocation(meeting_id=closed_sample.meeting, sent_on=date(2026, 5, 4), channel=None)
    )

    signed = app.minute_book.finish(closed_sample.meeting, EVENING.date())

    pdf = pypdfium2.PdfDocument(app.minute_book.signed_document_pdf(signed))
    attachments = map(pdf.get_attachment, range(pdf.count_attachments()))
    files = {attachment.get_name(): bytes(attachment.get_data()) for attachment in attachments}
    assert files["annexe-1-budget-ete.csv"] == b"1;2"


def test_new_majority_rule_applies_to_pending_resolutions(sample: EvotingSample) -> None:
    set_rule(sample.app, "majority", "2/3", MeetingKind.ORDINARY)
    assert {resolution.rule.fraction for resolution in sample.app.voting.resolutions(sample.meeting)} == {
        Fraction(2, 3)
    }


def test_allowed_remote_members_count_for_the_quorum_unless_the_statutes_say_otherwise(
    sample: EvotingSample,
) -> None:
    def counts_remote() -> bool:
        return sample.app.association.statutes(MeetingKind.ORDINARY, EVENING.date()).quorum_counts_remote

    assert not counts_remote()
    set_rule(sample.app, "remote_allowed", True, MeetingKind.ORDINARY)
    assert counts_remote()
    set_rule(sample.app, "quorum_counts_remote", False, MeetingKind.ORDINARY)
    assert not counts_remote()


def test_ballots_are_printed_only_for_those_present_once_the_meeting_is_open(sample: EvotingSample) -> None:
    def count_ballots() -> int:
        sample.app.minutes.print_resolution_ballots(sample.meeting, file := io.BytesIO(), [1])
        return sum(page.get_textpage().get_text_range().count("Abstention") for page in pypdfium2.PdfDocument(file))

    assert count_ballots() == 8
    sample.open_meeting(1, 2, 3)
    assert count_ballots() == 3
