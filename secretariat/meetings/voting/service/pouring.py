"""Votes cast online wait in their box, and go into the round of an election once it is open."""

from __future__ import annotations

from collections.abc import Iterable

from sqlalchemy.orm import InstrumentedAttribute

from secretariat.base.i18n import N_
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.reads import elections as election_reads
from secretariat.meetings.voting.reads.online import boxes_of, election_boxes
from secretariat.meetings.voting.records import BallotMark, CandidateVotes, ElectionRound, OnlineBox, OnlineVote
from secretariat.meetings.voting.rules.elections import CountsDisagree, RoundCount
from secretariat.meetings.voting.rules.words import CountedAs
from secretariat.store.statements import records_with
from secretariat.store.units import WriteUnit


def pour_waiting(unit: WriteUnit, round_: ElectionRound) -> None:
    """Begin a round with what was cast for it before."""
    for box, way in election_boxes(unit.session, round_.election_id, round_.number):
        pour(unit, round_, box, way)


def pour(unit: WriteUnit, round_: ElectionRound, box: OnlineBox, way: CountedAs) -> None:
    """Add a box to a round; the votes of who has withdrawn since go to nobody."""
    marks = [
        {"round_id": round_.id, "party_id": party_id, "votes": votes, "counted_as": way}
        for party_id, votes, _by in box.voters
    ]
    unit.insert_rows(BallotMark, marks)
    _add(unit, round_, box, 1)


def take_out(unit: WriteUnit, round_: ElectionRound, box: OnlineBox) -> None:
    """Take a box out of a round again."""
    marks = reads.ballot_marks(unit.session, round_id=round_.id)
    for party_id, _votes, _by in box.voters:
        if party_id in marks:
            unit.delete(marks[party_id])
    _add(unit, round_, box, -1)


def _add(unit: WriteUnit, round_: ElectionRound, box: OnlineBox, sign: int) -> None:
    count = election_reads.cast_count(unit.session, round_.election_id, [box.counts])
    round_.ballot_count += sign * count.ballot_count
    round_.blank_count += sign * count.blank_count
    round_.null_count += sign * count.null_count
    rows = {row.candidate_id: row for row in election_reads.votes_records(unit.session, round_.id)}
    for each in election_reads.standing(election_reads.candidate_records(unit.session, round_.election_id)):
        is_runner = not each.list_name or each.id in count.votes
        if box.counts and is_runner:
            row = rows.get(each.id) or CandidateVotes(round_id=round_.id, candidate_id=each.id, votes=0, against=0)
            row.votes = max(0, row.votes + sign * count.votes.get(each.id, 0))
            row.against = max(0, row.against + sign * count.against.get(each.id, 0))
            unit.add(row)
    unit.touch(round_)


def refuse_fewer(unit: WriteUnit, round_: ElectionRound, count: RoundCount) -> None:
    """The counts of a round are one sum: raises ``CountsDisagree`` where they leave out what was cast online."""
    online = election_reads.online_count(unit.session, round_)
    standing = election_reads.standing(election_reads.candidate_records(unit.session, round_.election_id))
    pairs = [
        (count.ballot_count, online.ballot_count),
        (count.blank_count, online.blank_count),
        (count.null_count, online.null_count),
    ]
    for own, theirs in ((count.votes, online.votes), (count.against, online.against)):
        pairs += [(own.get(each.id, 0), theirs.get(each.id, 0)) for each in standing]
    if any(typed < cast for typed, cast in pairs):
        raise CountsDisagree(N_("These counts are below the votes cast online: add those of the room to them."))


def drop_boxes(unit: WriteUnit, owner: InstrumentedAttribute[int | None], id_: int) -> None:
    """Forget what came for a resolution or an election, which ``owner`` tells."""
    drop(unit, records_with(unit.session, owner, id_, OnlineBox.id))


def drop(unit: WriteUnit, boxes: Iterable[OnlineBox]) -> None:
    """Remove boxes, and the record of a file of which nothing is left."""
    for box in list(boxes):
        file = unit.get(OnlineVote, box.online_vote_id)
        unit.delete(box)
        if not boxes_of(unit.session, file.id):
            unit.delete(file)
