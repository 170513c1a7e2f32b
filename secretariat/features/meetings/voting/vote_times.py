"""Load the times at which the votes of a meeting were opened and decided."""

from __future__ import annotations

from datetime import datetime
from functools import partial
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.meetings.models.voting import Election, ElectionRound, Resolution
from secretariat.features.meetings.queries.advance_voters import load_advance_voter_ids
from secretariat.features.meetings.rows import VotingProgress
from secretariat.features.meetings.rules.vote_enums import ResolutionState, RoundState

_DECIDED_STATES = (ResolutionState.ADOPTED, ResolutionState.REJECTED)


class VoteTimes(NamedTuple):
    """Hold the times of a resolution or an election round, which ``table`` and ``id`` identify."""

    table: str
    id: int
    opened_at: datetime
    decided_at: datetime | None
    is_open: bool


def load_voting_progress(session: Session, meeting_id: int) -> VotingProgress:
    """Load when a meeting's last vote opened and was decided, whether one is open, and advance voters."""
    votes = load_opened_votes(session, meeting_id)
    return VotingProgress(
        opened_at=max((vote.opened_at for vote in votes), default=None),
        decided_at=max((vote.decided_at for vote in votes if vote.decided_at is not None), default=None),
        is_open=any(vote.is_open for vote in votes),
        in_advance=partial(load_advance_voter_ids, session, meeting_id),
    )


def load_vote_decision_times(session: Session, meeting_id: int) -> list[datetime]:
    """Load the times at which a meeting's votes were decided, in order."""
    return sorted(vote.decided_at for vote in load_opened_votes(session, meeting_id) if vote.decided_at is not None)


def load_opened_votes(session: Session, meeting_id: int) -> list[VoteTimes]:
    """Load the times of every resolution and election round opened at a meeting."""
    resolutions = select(Resolution).where(Resolution.meeting_id == meeting_id)
    rounds = (
        select(ElectionRound.id, ElectionRound.opened_at, ElectionRound.closed_at, ElectionRound.state)
        .join(Election, Election.id == ElectionRound.election_id)
        .where(Election.meeting_id == meeting_id)
    )

    votes = [
        VoteTimes(
            table=Resolution.__tablename__,
            id=row.id,
            opened_at=row.opened_at,
            decided_at=row.closed_at if row.state in _DECIDED_STATES else None,
            is_open=row.state is ResolutionState.OPEN,
        )
        for row in session.scalars(resolutions)
        if row.opened_at is not None
    ]

    votes += [
        VoteTimes(
            table=ElectionRound.__tablename__,
            id=row.id,
            opened_at=row.opened_at,
            decided_at=row.closed_at,
            is_open=row.state is RoundState.OPEN,
        )
        for row in session.execute(rounds)
    ]
    return votes
