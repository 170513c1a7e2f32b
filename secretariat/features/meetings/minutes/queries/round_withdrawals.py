"""Find the candidates who withdrew or declined their seat between two rounds of an election."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.features.meetings.models.voting import Candidate, ElectionRound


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
    declined = [candidate for candidate in all_withdrawn if _has_declined(candidate, record, following)]
    return declined, withdrawn


def _has_declined(candidate: Candidate, record: ElectionRound, following: ElectionRound | None) -> bool:
    """Return whether a winner of this round or of an earlier one withdrew between this round and the next."""
    withdrawn_at = candidate.withdrawn_at
    elected_in = candidate.elected_in
    if withdrawn_at is None or elected_in is None or elected_in > record.number:
        return False

    is_since_round = elected_in == record.number or withdrawn_at >= record.opened_at
    is_before_next = following is None or withdrawn_at < following.opened_at
    return is_since_round and is_before_next


def _get_contender_ids(record: ElectionRound | None) -> set[int]:
    """Return the ids of the candidates of a closed round."""
    if record is None or not record.figures:
        return set()
    return {*record.figures.get("elected", ()), *record.figures.get("staying", ())}
