"""Load who voted online or by post in one vote, or in one round of an election."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.remembered_reads import read_once
from secretariat.features.meetings.models.voting import OnlineBox, OnlineVote
from secretariat.features.meetings.rules.online_voter import OnlineVoter


def load_online_boxes(session: Session, key: str, number: int = 1) -> list[OnlineBox]:
    """Load the imported boxes of a vote (« vote 12 ») or of a round (« election 3 »). Older files may have several."""
    kind, record_id = key.split()
    owner = OnlineBox.election_id if kind == "election" else OnlineBox.resolution_id
    query = select(OnlineBox).where(owner == int(record_id), OnlineBox.number == number)
    return list(session.scalars(query.order_by(OnlineBox.id)))


def load_online_voters(session: Session, key: str, number: int = 1) -> dict[int, OnlineVoter]:
    """Load the online voters of a vote or round, by party id."""
    voters = {}
    for box in load_online_boxes(session, key, number):
        channel = session.get_one(OnlineVote, box.online_vote_id).counted_as
        for party_id, votes, caster_id in box.voters:
            voters[party_id] = OnlineVoter(votes=votes, caster_id=caster_id, channel=channel)
    return voters


@read_once(OnlineBox, OnlineVote)
def load_meeting_online_voters(session: Session, meeting_id: int) -> tuple[dict[int, OnlineVoter], ...]:
    """Load the online voters, by party id, of each vote or round of a meeting that has some."""
    query = select(OnlineBox, OnlineVote.counted_as).join(OnlineVote, OnlineVote.id == OnlineBox.online_vote_id)
    polls: dict[tuple[int | None, int | None, int], dict[int, OnlineVoter]] = {}
    for box, channel in session.execute(query.where(OnlineVote.meeting_id == meeting_id).order_by(OnlineBox.id)):
        voters = polls.setdefault((box.resolution_id, box.election_id, box.number), {})
        for party_id, votes, caster_id in box.voters:
            voters[party_id] = OnlineVoter(votes=votes, caster_id=caster_id, channel=channel)
    return tuple(polls.values())


@read_once(OnlineVote)
def has_online_votes(session: Session, meeting_id: int) -> bool:
    """Return whether a file of online or postal votes was imported for a meeting."""
    return session.scalar(select(OnlineVote.id).where(OnlineVote.meeting_id == meeting_id).limit(1)) is not None
