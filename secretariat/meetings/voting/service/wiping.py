"""Votes that are dropped because the question changes, or because another round follows."""

from __future__ import annotations

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.records import OnlineBox, Resolution
from secretariat.meetings.voting.rules.electorate import ADVANCE
from secretariat.meetings.voting.rules.figures import Figures
from secretariat.meetings.voting.rules.questions import Question
from secretariat.meetings.voting.rules.words import VoteMethod, Way
from secretariat.meetings.voting.service.base import WrongStep
from secretariat.meetings.voting.service.pouring import drop_boxes
from secretariat.store.base import Record
from secretariat.store.units import WriteUnit

COUNTED = N_("Votes are counted already: the vote would have to start again.")
TAKEN_OPENLY = N_("A file of votes was taken in while this vote was not secret: it can no longer become so.")


class VotesCounted(Refusal):
    """What was cast would be lost."""


def cast_on(unit: WriteUnit, resolution_id: int) -> bool:
    """Whether a vote was counted, named or ticked."""
    session = unit.session
    return bool(
        any(each.tally.total for each in reads.counts(session, resolution_id))
        or reads.named_votes(session, resolution_id)
        or reads.ballot_marks(session, resolution_id=resolution_id)
    )


def wipe(unit: WriteUnit, resolution: Resolution) -> None:
    """Empty the box of a resolution, with the list of those who voted."""
    rows: list[Record] = [
        *reads.count_records(unit.session, resolution.id),
        *reads.named_votes(unit.session, resolution.id).values(),
        *reads.ballot_marks(unit.session, resolution_id=resolution.id).values(),
    ]
    for row in rows:
        unit.delete(row)
    resolution.settled = ""


def ask(unit: WriteUnit, resolution: Resolution, question: Question, *, starts_again: bool = False) -> None:
    """Give a resolution its question; raises ``Invalid``, and :class:`VotesCounted` unless it ``starts_again``."""
    question, before = question.checked(), Question.from_json(resolution.question)
    if resolution.election_id is not None and question.way is not Way.FOR_AGAINST:
        raise WrongStep(N_("This vote elects a whole list: change the way of voting of its election."))
    is_in_final = reads.stage_of(resolution).is_final and not question.has_final_vote
    if resolution.id is not None and (is_in_final or not question.is_same_ballot(before)):
        if (resolution.earlier or cast_on(unit, resolution.id)) and not starts_again:
            raise VotesCounted(COUNTED)
        wipe(unit, resolution)
        drop_boxes(unit, OnlineBox.resolution_id, resolution.id)
        resolution.earlier = None
    if question.way is not before.way and resolution.method in (VoteMethod.ROLL_CALL, VoteMethod.SHOW_OF_HANDS):
        # Names answer for or against, and nobody raises a hand for each mention of each proposal.
        resolution.method = VoteMethod.PAPER if question.way is Way.MENTIONS else VoteMethod.SHOW_OF_HANDS
    resolution.question = question.to_json()


def go_on(unit: WriteUnit, resolution: Resolution, figures: Figures) -> None:
    """Keep the figures of a round that another follows, and who voted in it from afar: they count for the quorum."""
    marks = reads.ballot_marks(unit.session, resolution_id=resolution.id)
    advance = sorted(party_id for party_id, mark in marks.items() if mark.counted_as in ADVANCE)
    wipe(unit, resolution)
    resolution.earlier = [*(resolution.earlier or ()), {"figures": figures.to_json(), "advance": advance}]
