"""Add imported ballots to an election round once it opens, and remove them again."""

from __future__ import annotations

from collections.abc import Iterable

from sqlalchemy.orm import InstrumentedAttribute

from secretariat.core.i18n import N_
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.voting import BallotMark, CandidateVotes, ElectionRound, OnlineBox, OnlineVote
from secretariat.features.meetings.queries.advance_voters import load_imported_boxes
from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries.imported_ballots import load_round_ballot_boxes
from secretariat.features.meetings.voting.queries.resolutions import load_ballot_marks
from secretariat.features.meetings.voting.rules.election_winners import InconsistentCountsError, RoundCount


def add_advance_ballots(unit: WriteUnit, round_: ElectionRound) -> None:
    """Add to a new election round all the ballots imported for it in advance."""
    for box, channel in load_round_ballot_boxes(unit.session, round_.election_id, round_.number):
        add_box_to_round(unit, round_, box, channel)


def add_box_to_round(unit: WriteUnit, round_: ElectionRound, box: OnlineBox, channel: VoteChannel) -> None:
    """Add an imported box's voters and counts to a round; votes for withdrawn candidates are ignored."""
    marks = [
        {"round_id": round_.id, "party_id": party_id, "votes": votes, "counted_as": channel}
        for party_id, votes, _caster_id in box.voters
    ]
    unit.insert_rows(BallotMark, marks)
    _apply_box_counts(unit, round_, box, sign=1)


def remove_box_from_round(unit: WriteUnit, round_: ElectionRound, box: OnlineBox) -> None:
    """Subtract an imported box's voters and counts from an election round."""
    marks = load_ballot_marks(unit.session, round_id=round_.id)
    for party_id, _votes, _caster_id in box.voters:
        if party_id in marks:
            unit.delete(marks[party_id])
    _apply_box_counts(unit, round_, box, sign=-1)


def _apply_box_counts(unit: WriteUnit, round_: ElectionRound, box: OnlineBox, sign: int) -> None:
    """Add the counts of a box to a round, or subtract them if ``sign`` is -1."""
    count = election_queries.sum_imported_counts(unit.session, round_.election_id, [box.counts])
    round_.ballot_count += sign * count.ballot_count
    round_.blank_count += sign * count.blank_count
    round_.null_count += sign * count.null_count

    rows = {row.candidate_id: row for row in election_queries.load_candidate_votes(unit.session, round_.id)}
    candidates = election_queries.load_candidates(unit.session, round_.election_id)
    for contender in election_queries.list_contenders(candidates):
        is_runner = not contender.list_name or contender.id in count.votes
        if box.counts and is_runner:
            row = rows.get(contender.id) or CandidateVotes(
                round_id=round_.id, candidate_id=contender.id, votes=0, against=0
            )
            row.votes = max(0, row.votes + sign * count.votes.get(contender.id, 0))
            row.against = max(0, row.against + sign * count.against.get(contender.id, 0))
            unit.add(row)

    unit.touch(round_)


def check_count_includes_online_votes(unit: WriteUnit, round_: ElectionRound, count: RoundCount) -> None:
    """Raise ``InconsistentCountsError`` if any of a round's totals is below the votes cast online."""
    online = election_queries.load_online_count(unit.session, round_)
    contenders = election_queries.list_contenders(election_queries.load_candidates(unit.session, round_.election_id))

    pairs = [
        (count.ballot_count, online.ballot_count),
        (count.blank_count, online.blank_count),
        (count.null_count, online.null_count),
    ]
    for entered, imported in ((count.votes, online.votes), (count.against, online.against)):
        pairs += [(entered.get(contender.id, 0), imported.get(contender.id, 0)) for contender in contenders]

    if any(typed < cast for typed, cast in pairs):
        raise InconsistentCountsError(
            N_("These counts are below the votes cast online. Enter the total of online and room votes.")
        )


def delete_poll_boxes(unit: WriteUnit, owner: InstrumentedAttribute[int | None], poll_id: int) -> None:
    """Delete the imported ballot boxes of a resolution or an election.

    ``owner`` is the resolution or election column that ``poll_id`` refers to.
    """
    delete_imported_boxes(unit, load_records_by(unit.session, owner, poll_id, OnlineBox.id))


def delete_imported_boxes(unit: WriteUnit, boxes: Iterable[OnlineBox]) -> None:
    """Delete imported ballot boxes, and the record of any vote file left without a box."""
    for box in list(boxes):
        file = unit.get(OnlineVote, box.online_vote_id)
        unit.delete(box)
        if not load_imported_boxes(unit.session, file.id):
            unit.delete(file)
