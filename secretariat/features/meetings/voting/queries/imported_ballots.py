"""Load the ballots cast online or by post."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime

from sqlalchemy import func, select
from sqlalchemy.orm import InstrumentedAttribute, Session

from secretariat.db.statement_cache import load_records_by
from secretariat.features.meetings.models.voting import Election, OnlineBox, OnlineVote, Resolution
from secretariat.features.meetings.rules.vote_enums import ResolutionState, VoteChannel
from secretariat.features.meetings.voting.queries.elections import load_rounds
from secretariat.features.meetings.voting.rules.imported_ballots import build_poll_key


def load_round_ballot_boxes(session: Session, election_id: int, number: int) -> list[tuple[OnlineBox, VoteChannel]]:
    """Load the imported ballot boxes of an election round, each with its voting channel."""
    query = select(OnlineBox, OnlineVote.counted_as).join(OnlineVote, OnlineVote.id == OnlineBox.online_vote_id)
    query = query.where(OnlineBox.election_id == election_id, OnlineBox.number == number)
    return [(box, channel) for box, channel in session.execute(query.order_by(OnlineBox.id))]


def has_imported_ballots(session: Session, owner: InstrumentedAttribute[int | None], poll_id: int) -> bool:
    """Return whether voters and counts were imported for a resolution or an election.

    ``owner`` is the resolution or election column that ``poll_id`` refers to.
    """
    return any(box.counts and box.voters for box in load_records_by(session, owner, poll_id, OnlineBox.id))


def count_imported_votes_before(session: Session, resolution_id: int, at: datetime) -> int:
    """Count the votes of a resolution from files whose last response precedes an instant."""
    query = select(OnlineBox.voters).join(OnlineVote, OnlineVote.id == OnlineBox.online_vote_id)
    query = query.where(OnlineBox.resolution_id == resolution_id)
    lists = session.scalars(query.where(func.coalesce(OnlineVote.last_at, OnlineVote.taken_at) < at))
    return sum(votes for voters in lists for _party_id, votes, _caster_id in voters)


def map_givers_to_holders(boxes: Iterable[OnlineBox]) -> dict[int, int]:
    """Map each proxy giver's id to the id of the holder that cast the giver's imported votes."""
    holders: dict[int, int] = {}
    for box in boxes:
        holders |= {party_id: caster_id for party_id, _votes, caster_id in box.voters if party_id != caster_id}
    return holders


def get_box_poll_key(box: OnlineBox) -> str:
    """Return the key of the resolution or election that an imported ballot box belongs to."""
    if box.election_id is not None:
        return build_poll_key(box.election_id, is_election=True)
    assert box.resolution_id is not None
    return build_poll_key(box.resolution_id, is_election=False)


def load_pending_ballot_boxes(session: Session, meeting_id: int) -> dict[str, list[OnlineBox]]:
    """Load the imported ballots of a meeting's votes that are not open yet, by poll key."""
    query = select(OnlineBox).join(OnlineVote, OnlineVote.id == OnlineBox.online_vote_id)
    boxes_by_poll: dict[str, list[OnlineBox]] = {}
    for box in session.scalars(query.where(OnlineVote.meeting_id == meeting_id).order_by(OnlineBox.id)):
        if box.election_id is None:
            is_waiting = session.get_one(Resolution, box.resolution_id).state is ResolutionState.PENDING
        else:
            is_round_to_come = box.number > len(load_rounds(session, box.election_id))
            is_waiting = is_round_to_come and not session.get_one(Election, box.election_id).is_closed
        if is_waiting and box.counts and box.voters:
            boxes_by_poll.setdefault(get_box_poll_key(box), []).append(box)
    return boxes_by_poll


def load_advance_polls_by_party(session: Session, meeting_id: int) -> dict[int, set[str]]:
    """Map each party id to the keys of the unopened polls in which the party already voted in advance."""
    polls_by_party: dict[int, set[str]] = {}
    for poll, boxes in load_pending_ballot_boxes(session, meeting_id).items():
        for box in boxes:
            for party_id, _votes, _caster_id in box.voters:
                polls_by_party.setdefault(party_id, set()).add(poll)
    return polls_by_party
