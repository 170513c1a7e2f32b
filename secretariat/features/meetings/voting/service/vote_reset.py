"""Discard a resolution's votes when its question changes or another round begins."""

from __future__ import annotations

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.model_base import Record
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.voting import queries
from secretariat.features.meetings.voting.models import OnlineBox, Resolution
from secretariat.features.meetings.voting.rules.electorate import ADVANCE_CHANNELS
from secretariat.features.meetings.voting.rules.enums import VoteProcedure, VotingMethod
from secretariat.features.meetings.voting.rules.resolution_question_types import VoteQuestion
from secretariat.features.meetings.voting.rules.result_snapshots import VoteFigures
from secretariat.features.meetings.voting.service.base_and_state_checks import VoteStateError
from secretariat.features.meetings.voting.service.imported_election_ballots import delete_poll_boxes

ALREADY_COUNTED_MESSAGE = N_("Votes are already counted. To make this change, the vote must start again.")
IMPORTED_OPENLY_MESSAGE = N_("This vote cannot become secret because a vote file was already imported.")


class VotesAlreadyCountedError(UserError):
    """Raised when a change would discard votes already cast."""


def has_cast_votes(unit: WriteUnit, resolution_id: int) -> bool:
    """Return whether a resolution has any count, named vote or « has voted » mark."""
    session = unit.session
    return bool(
        any(count.tally.total for count in queries.load_counts(session, resolution_id))
        or queries.load_named_votes(session, resolution_id)
        or queries.load_ballot_marks(session, resolution_id=resolution_id)
    )


def clear_resolution_votes(unit: WriteUnit, resolution: Resolution) -> None:
    """Delete a resolution's counts, named votes, « has voted » marks and tie-break."""
    rows: list[Record] = [
        *queries.load_count_records(unit.session, resolution.id),
        *queries.load_named_votes(unit.session, resolution.id).values(),
        *queries.load_ballot_marks(unit.session, resolution_id=resolution.id).values(),
    ]
    for row in rows:
        unit.delete(row)
    resolution.settled = ""


def set_resolution_question(
    unit: WriteUnit, resolution: Resolution, question: VoteQuestion, *, starts_again: bool = False
) -> None:
    """Set a resolution's voting method and proposals.

    Raises ``ValidationError``, or ``VotesAlreadyCountedError`` if votes would be lost; ``starts_again`` discards them
    instead.
    """
    question, before = question.validate(), VoteQuestion.from_json(resolution.question)
    if resolution.election_id is not None and question.way is not VotingMethod.FOR_AGAINST:
        raise VoteStateError(N_("This vote is part of an election. Change the voting method in that election."))
    is_in_final = queries.get_current_stage(resolution).is_final and not question.has_final_vote
    if resolution.id is not None and (is_in_final or not question.is_same_ballot(before)):
        if (resolution.earlier or has_cast_votes(unit, resolution.id)) and not starts_again:
            raise VotesAlreadyCountedError(ALREADY_COUNTED_MESSAGE)
        clear_resolution_votes(unit, resolution)
        delete_poll_boxes(unit, OnlineBox.resolution_id, resolution.id)
        resolution.earlier = None
    if question.way is not before.way and resolution.method in (VoteProcedure.ROLL_CALL, VoteProcedure.SHOW_OF_HANDS):
        # A roll call only suits for or against, and grading every proposal by show of hands is impractical.
        resolution.method = (
            VoteProcedure.PAPER if question.way is VotingMethod.MENTIONS else VoteProcedure.SHOW_OF_HANDS
        )
    resolution.question = question.to_json()


def start_next_round(unit: WriteUnit, resolution: Resolution, figures: VoteFigures) -> None:
    """Archive a resolution's round and clear its votes. Advance voters are kept for the quorum."""
    marks = queries.load_ballot_marks(unit.session, resolution_id=resolution.id)
    advance = sorted(party_id for party_id, mark in marks.items() if mark.counted_as in ADVANCE_CHANNELS)
    clear_resolution_votes(unit, resolution)
    resolution.earlier = [*(resolution.earlier or ()), {"figures": figures.to_json(), "advance": advance}]
