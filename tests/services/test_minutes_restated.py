"""A sitting that is corrected afterwards: a vote held after it keeps its voters, and a quorum that is lost is told."""

from __future__ import annotations

from datetime import timedelta

import pytest

from secretariat.application import Application
from secretariat.base.clock import FixedClock
from secretariat.base.errors import Refusal
from secretariat.bodies.commands import SaveBody
from secretariat.bodies.rules import BodyKind
from secretariat.meetings.sitting.rules import MovementKind
from secretariat.meetings.voting.commands import RecordCounts, RecordRound
from secretariat.meetings.voting.rules.figures import Counted
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.writing.commands import CorrectMovement, CorrectOpening
from secretariat.meetings.writing.rules.checker import Goal
from tests.helpers.meetings import generate_minutes
from tests.services.online_sample import EVENING, FILES, Online, file_of, online

pytestmark = pytest.mark.both_databases

MINUTE = timedelta(minutes=1)


def forgotten(sample: Online, number: int, kind: MovementKind) -> None:
    sample.app.writing.correct_movement(
        CorrectMovement(meeting_id=sample.meeting, party_id=sample.members[number], kind=kind, at=EVENING + MINUTE)
    )


def close(sample: Online) -> None:
    sample.clock.instant = EVENING + 60 * MINUTE
    sample.app.sitting.close_sitting(sample.meeting)
    sample.clock.instant += 60 * MINUTE


def test_a_vote_held_after_the_sitting_never_gets_the_voters_of_the_room(app: Application, clock: FixedClock) -> None:
    sample = online(app, clock)
    sample.sit(3, 4, 5, 6)
    close(sample)
    emails = [line.split(";")[3] for line in (FILES / "membres.csv").read_text("utf-8-sig").splitlines()[1:3]]
    sample.take(file_of("E-mail;Résolution 1", *(f"{each};Pour" for each in emails)))
    before = app.voting.resolutions(sample.meeting)[0].figures
    forgotten(sample, 8, MovementKind.ARRIVED)
    after = app.voting.resolutions(sample.meeting)[0].figures
    assert before is not None
    assert after is not None
    assert (after.votes_present, after.ways) == (2, before.ways)
    clock.instant += 60 * MINUTE
    with pytest.raises(Refusal, match=r"20.h.30"):
        app.writing.correct_opening(
            CorrectOpening(meeting_id=sample.meeting, chaired_by="A", secretary="B", closed_at=EVENING + 150 * MINUTE)
        )


def test_votes_that_a_correction_leaves_without_quorum_are_told(app: Application, clock: FixedClock) -> None:
    sample = online(app, clock, quorum="1/2")
    sample.sit(3, 4, 5, 6)
    clock.instant += 30 * MINUTE
    app.voting.open_vote(sample.first)
    app.voting.record_counts(RecordCounts(resolution_id=sample.first, counts=(Counted(tally=Tally(for_count=3)),)))
    app.voting.proclaim(sample.first, explanation="Un membre ne vote pas.")
    close(sample)

    def told() -> list[bool]:
        return [each.is_required for each in app.writing.checks(sample.meeting) if "quorum au vote" in each.text]

    assert told() == []
    forgotten(sample, 6, MovementKind.LEFT)
    assert told() == [False], "it may be what happened, and minutes say what happened"


def test_of_an_election_the_minutes_ask_the_quorum_and_lead_to_the_member_for_whom_one_sits(
    app: Application, clock: FixedClock
) -> None:
    sample = online(app, clock, quorum="1/2")
    board = app.bodies.save_body(SaveBody(kind=BodyKind.BOARD, name="Conseil"))
    election, (lucie,) = sample.election("Lucie Vannier", body_id=board, seats=1)
    sample.sit(3, 4, 5, 6)
    clock.instant += 30 * MINUTE
    round_ = app.voting.open_round(election)
    app.voting.record_round(RecordRound(round_id=round_, ballot_count=3, votes={lucie: 3}))
    app.voting.close_round(round_)
    close(sample)
    forgotten(sample, 6, MovementKind.LEFT)
    lacking = [each for each in app.writing.checks(sample.meeting) if not each.is_met]
    assert any("quorum à l’élection" in each.text for each in lacking)
    of_her = [(each.subject_id, "éligibilité" in each.text) for each in lacking if each.goal is Goal.PERSON]
    assert of_her == [(sample.members[1], True), (sample.members[1], False)], "she stood in her own name"


def test_a_voice_that_a_forgotten_arrival_adds_is_missed_in_the_count(app: Application, clock: FixedClock) -> None:
    sample = online(app, clock)
    sample.sit(3, 4, 5)
    clock.instant += 30 * MINUTE
    app.voting.open_vote(sample.first)
    app.voting.record_counts(RecordCounts(resolution_id=sample.first, counts=(Counted(tally=Tally(for_count=3)),)))
    app.voting.proclaim(sample.first)
    close(sample)

    def told() -> tuple[list[bool], bool]:
        missed = [each.is_required for each in app.writing.checks(sample.meeting) if "voix non comptées" in each.text]
        return missed, "à l’unanimité des votants" in generate_minutes(app, sample.meeting)

    assert told() == ([], False)
    forgotten(sample, 6, MovementKind.ARRIVED)
    assert told() == ([False], True)
