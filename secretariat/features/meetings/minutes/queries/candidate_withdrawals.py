"""Find the candidates that declined a seat or withdrew after an election round."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from secretariat.features.meetings.voting.models import Candidate, ElectionRound


def find_round_withdrawals(
    candidates: Iterable[Candidate], record: ElectionRound, following: ElectionRound | None
) -> tuple[list[Candidate], list[Candidate]]:
    """Return (winners that declined, candidates that withdrew) between a round and the next."""
    all_withdrawn = [
        candidate
        for candidate in candidates
        if candidate.election_id == record.election_id and candidate.withdrawn_at is not None
    ]
    dropped_ids = _get_contender_ids(record) - _get_contender_ids(following)
    withdrawn = [
        candidate for candidate in all_withdrawn if candidate.elected_in is None and candidate.id in dropped_ids
    ]
    return [candidate for candidate in all_withdrawn if _has_declined(candidate, record, following)], withdrawn


def _has_declined(candidate: Candidate, record: ElectionRound, following: ElectionRound | None) -> bool:
    at, elected_in = candidate.withdrawn_at, candidate.elected_in
    if at is None or elected_in is None or elected_in > record.number:
        return False
    return (elected_in == record.number or at >= record.opened_at) and (following is None or at < following.opened_at)


def _get_contender_ids(record: ElectionRound | None) -> set[int]:
    """Return the ids of the candidates of a closed round."""
    figures: dict[str, Any] = (record.figures if record is not None else None) or {}
    return {*figures.get("elected", ()), *figures.get("staying", ())}
