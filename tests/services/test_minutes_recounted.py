"""Every figure that was proclaimed is put right from the minutes, as long as it changes nobody's seat."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import date
from fractions import Fraction

import pypdfium2
import pytest

from secretariat.application import Application
from secretariat.association.rules import MeetingKind
from secretariat.base.clock import FixedClock
from secretariat.base.errors import Invalid
from secretariat.meetings.commands import SaveAgendaItem
from secretariat.meetings.register.service import MinutesIncomplete
from secretariat.meetings.voting.commands import RecordCounts, RecordNamedVotes, RecordRound
from secretariat.meetings.voting.rules.elections import CountsDisagree
from secretariat.meetings.voting.rules.figures import Counted
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.questions import Question
from secretariat.meetings.voting.rules.words import Choice, ElectionKind, ResolutionState, VoteMethod, Way
from secretariat.meetings.voting.service.base import NotAVoter, WrongStep
from secretariat.meetings.voting.service.votes import CountsDiffer, TooManyVotes
from secretariat.meetings.writing.commands import (
    AddAnnex,
    CorrectCall,
    CorrectEarlierRound,
    CorrectOpening,
    CorrectVote,
    TellConvocation,
)
from secretariat.meetings.writing.service.restating import ResultStays
from tests.helpers.meetings import generate_minutes
from tests.services.online_sample import EVENING, Online, online
from tests.services.voting_sample import set_rule

NAMES = ("Lucie Vannier", "Hugo Pelletan", "Omar Sablier")


@pytest.fixture
def held(app: Application, clock: FixedClock) -> Online:
    return online(app, clock)


def counts(**numbers: int) -> tuple[Counted, ...]:
    return (Counted(tally=Tally.from_json(numbers)),)


def vote(held: Online, resolution_id: int, *rounds: tuple[Counted, ...]) -> None:
    """Seven sit, vote, and go home."""
    held.sit(*range(1, 8))
    held.app.voting.open_vote(resolution_id)
    for each in rounds:
        held.app.voting.record_counts(RecordCounts(resolution_id=resolution_id, counts=each))
        held.app.voting.proclaim(resolution_id)
    held.app.sitting.close_sitting(held.meeting)


def correct(held: Online, resolution_id: int, **numbers: int) -> None:
    command = CorrectVote(meeting_id=held.meeting, resolution_id=resolution_id, at=EVENING, counts=counts(**numbers))
    held.app.writing.correct_vote(command)


def minutes(held: Online) -> str:
    return " ".join(generate_minutes(held.app, held.meeting).split())


def test_a_round_gets_its_true_figures_unless_others_would_be_elected(held: Online) -> None:
    voting, writing = held.app.voting, held.app.writing
    election, (one, two, three) = held.election(*NAMES, kind=ElectionKind.APPROVAL)
    held.sit(*range(1, 8))
    votes, against = {one: 6, two: 5, three: 2}, {two: 1, three: 5}
    typed = RecordRound(round_id=voting.open_round(election), ballot_count=7, votes=votes, against=against)
    voting.record_round(typed)
    with pytest.raises(WrongStep):
        writing.correct_round(typed)
    voting.close_round(typed.round_id, proclaims=True)
    held.app.undo()
    assert voting.election(election).round_rows[0].figures is None  # one proclamation, one step
    held.app.redo()
    held.app.sitting.close_sitting(held.meeting)
    writing.correct_round(replace(typed, against={two: 2, three: 5}))
    assert "Hugo Pelletan (5 oui, 2 non)" in minutes(held)
    with pytest.raises(ResultStays):
        writing.correct_round(replace(typed, votes={one: 6, two: 1, three: 2}))
    with pytest.raises(CountsDisagree):
        writing.correct_round(replace(typed, ballot_count=8))
    held.app.undo()
    assert "Hugo Pelletan (5 oui, 1 non)" in minutes(held)


def test_each_round_between_versions_is_corrected_while_the_rounds_stay_the_same(held: Online) -> None:
    held.app.voting.set_question(held.first, Question(way=Way.VERSIONS, proposals=("Rouge", "Vert", "Bleu")))
    vote(held, held.first, counts(A=3, B=3, C=1), counts(A=4, B=3))
    correct(held, held.first, A=2, B=5)
    assert "La version B est **retenue** par 5 voix" in minutes(held)
    assert held.app.history()[0].label.endswith("version B retenue")
    earlier = CorrectEarlierRound(resolution_id=held.first, number=1, counts=counts(A=2, B=2, C=1, abstention_count=2))
    held.app.writing.correct_earlier_round(earlier)
    assert "2 pour A, 2 pour B et 1 pour C" in minutes(held)
    with pytest.raises(ResultStays):
        held.app.writing.correct_earlier_round(replace(earlier, counts=counts(A=3, B=1, C=3)))
    with pytest.raises(TooManyVotes):
        correct(held, held.first, A=8, B=1)


def test_mentions_are_corrected_when_each_proposal_has_as_many(held: Online) -> None:
    held.app.voting.set_question(held.first, Question(way=Way.MENTIONS, proposals=("Rouge", "Vert", "Bleu")))
    vote(held, held.first, counts(A1=7, B2=7, C3=7))
    with pytest.raises(CountsDiffer):
        correct(held, held.first, A1=7, B2=6, C3=7)
    correct(held, held.first, A3=7, B2=7, C4=7)
    assert "La proposition B obtient" in minutes(held)


def test_a_whole_list_is_recounted_and_stays_elected(held: Online) -> None:
    election, _ids = held.election(*NAMES[:2], kind=ElectionKind.TOGETHER)
    whole = next(each.id for each in held.app.voting.resolutions(held.meeting) if each.election_id == election)
    vote(held, whole, counts(for_count=7))
    correct(held, whole, for_count=5, against_count=2)
    assert "ensemble par 5 voix pour et 2 contre" in minutes(held)
    with pytest.raises(ResultStays):
        correct(held, whole, for_count=2, against_count=5)
    assert any(each.reason[0] == "the end of the mandates" for each in held.app.writing.checks(held.meeting))


def test_an_answer_to_a_roll_call_is_corrected_and_decides_again(held: Online) -> None:
    voting, members = held.app.voting, held.members
    voting.set_method(held.first, VoteMethod.ROLL_CALL)
    held.sit(1, 2, 3)
    voting.open_vote(held.first)
    choices = {members[1]: Choice.FOR, members[2]: Choice.FOR, members[3]: Choice.AGAINST}
    voting.record_named_votes(RecordNamedVotes(resolution_id=held.first, choices=choices))
    voting.proclaim(held.first)
    held.app.sitting.close_sitting(held.meeting)
    call = CorrectCall(resolution_id=held.first, party_id=members[2], choice=Choice.AGAINST)
    held.app.writing.correct_call(call)
    assert voting.resolutions(held.meeting)[0].state is ResolutionState.REJECTED
    with pytest.raises(NotAVoter):
        held.app.writing.correct_call(replace(call, party_id=members[5]))


def test_minutes_are_signed_once_they_tell_the_convocation_and_then_hold_their_annexes(held: Online) -> None:
    app = held.app
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=held.meeting, title="Questions diverses"))
    held.sit(1, 2)
    app.sitting.close_sitting(held.meeting)
    app.writing.correct_opening(CorrectOpening(meeting_id=held.meeting, chaired_by=NAMES[0], secretary=NAMES[1]))
    app.writing.add_annex(AddAnnex(meeting_id=held.meeting, title="Budget (été)", file_name="b.csv", content=b"1;2"))
    with pytest.raises(MinutesIncomplete, match="convocation"):
        app.register.sign(held.meeting, EVENING.date())
    told = TellConvocation(meeting_id=held.meeting, sent_on=date(2026, 5, 4), channel=None)
    with pytest.raises(Invalid):
        app.writing.tell_convocation(replace(told, sent_on=date(2026, 5, 21)))
    app.writing.tell_convocation(told)
    assert "convoquée le 4 mai 2026, de vive voix." in " ".join(app.writing.plain_minutes(held.meeting).split())
    paper = app.register.sign(held.meeting, EVENING.date())
    pdf = pypdfium2.PdfDocument(app.register.paper_pdf(paper))
    inside = map(pdf.get_attachment, range(pdf.count_attachments()))
    files = {each.get_name(): bytes(each.get_data()) for each in inside}
    assert files["annexe-1-budget-ete.csv"] == b"1;2"


def test_a_rule_recorded_in_the_settings_reaches_the_resolutions_that_wait(held: Online) -> None:
    set_rule(held.app, "majority", "2/3", MeetingKind.ORDINARY)
    assert {each.rule.fraction for each in held.app.voting.resolutions(held.meeting)} == {Fraction(2, 3)}


def test_who_may_take_part_by_video_counts_for_the_quorum_unless_the_statutes_say_otherwise(held: Online) -> None:
    def counts_remote() -> bool:
        return held.app.association.statutes(MeetingKind.ORDINARY, EVENING.date()).quorum_counts_remote

    assert not counts_remote()
    set_rule(held.app, "remote_allowed", True, MeetingKind.ORDINARY)
    assert counts_remote()
    set_rule(held.app, "quorum_counts_remote", False, MeetingKind.ORDINARY)
    assert not counts_remote()


def test_ballots_are_printed_for_those_who_are_there(held: Online) -> None:
    def papers() -> int:
        held.app.writing.print_voting_papers(held.meeting, file := io.BytesIO(), [1])
        return sum(page.get_textpage().get_text_range().count("Abstention") for page in pypdfium2.PdfDocument(file))

    assert papers() == 8
    held.sit(1, 2, 3)
    assert papers() == 3
