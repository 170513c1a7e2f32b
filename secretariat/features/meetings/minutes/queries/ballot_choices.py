"""Load what the ballot papers of an election offer."""

from __future__ import annotations

from typing import NamedTuple

from sqlalchemy.orm import Session

from secretariat.features.meetings.models.voting import Election
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from secretariat.features.meetings.voting.queries.elections import load_candidates
from secretariat.features.meetings.voting.rules.election_winners import count_vacant_seats, get_max_names_per_ballot


class BallotChoices(NamedTuple):
    """Hold the names printed on a ballot, the vacant seats, and how many names a voter may choose."""

    names: tuple[str, ...]
    seats: int
    name_limit: int


def load_ballot_choices(session: Session, election: Election) -> BallotChoices:
    """Load what the ballot of an election's next round offers."""
    all_candidates = load_candidates(session, election.id)
    candidates = [
        candidate for candidate in all_candidates if candidate.withdrawn_at is None and candidate.elected_in is None
    ]
    seats = max(0, count_vacant_seats(election.seats, all_candidates))

    if election.kind is ElectionKind.LIST:
        lists: dict[str, list[str]] = {}
        for candidate in candidates:
            lists.setdefault(candidate.list_name, []).append(candidate.name)
        names = tuple(f"{name} ({', '.join(people)})" for name, people in lists.items())
        return BallotChoices(names, seats, name_limit=1)

    names = tuple(
        f"{candidate.name}, {candidate.organisation}" if candidate.organisation else candidate.name
        for candidate in candidates
    )
    return BallotChoices(names, seats, name_limit=get_max_names_per_ballot(election.kind, seats))
