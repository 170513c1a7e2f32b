"""Provide shared test setup: voting methods."""

from __future__ import annotations

from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.resolution_question_types import PROPOSAL_LETTERS, build_grade_key


def versions(*votes: int, **others: int) -> VoteTally:
    """Votes for A, B, C…"""
    return VoteTally(boxes=dict(zip(PROPOSAL_LETTERS, votes, strict=False)), **others)


def mentions(*profiles: tuple[int, ...]) -> VoteTally:
    """Build a tally from each proposal's vote counts per grade."""
    rows = zip(PROPOSAL_LETTERS, profiles, strict=False)
    return VoteTally(boxes={build_grade_key(letter, at): votes for letter, row in rows for at, votes in enumerate(row)})
