"""Load what an election decides about those in office, and whose seat it puts at stake (CA-9)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.board_rules import ElectedPerson, ElectionResult
from secretariat.features.committees.models import Committee
from secretariat.features.committees.queries.mandates import find_committee_by_kind
from secretariat.features.committees.rules import CommitteeKind, expand_presidency
from secretariat.features.committees.terms import is_general_renewal
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Candidate, Election
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries.sitting_members import load_sitting_members
from secretariat.features.members.queries.merges import resolve_merged_party_id


def load_election_result(
    session: Session, meeting: Meeting, election: Election, winners: Mapping[int, Candidate]
) -> ElectionResult:
    """Load the result of an election and the answers given with it. ``winners`` are by person id."""
    committee = session.get_one(Committee, election.committee_id)
    board = find_committee_by_kind(session, CommitteeKind.BOARD)
    staying_ids = _resolve(session, election.staying_ids or ())
    renewed_ids = _resolve(session, election_queries.load_winner_ids(session, election))
    sharing_ids = (election.stated or {}).get(election_queries.SHARING_KEY)

    return ElectionResult(
        kind=committee.kind,
        includes_officers=board is None or board.includes_officers,
        elected={person_id: copy_fields(ElectedPerson, candidate) for person_id, candidate in winners.items()},
        leaving_ids=_resolve(session, election.leaving_ids or ()) - renewed_ids,
        staying_ids=staying_ids,
        sharing_ids=None if sharing_ids is None else _resolve(session, sharing_ids),
        board_seats=election_queries.load_board_seats(session, election),
        # In an earlier version, a replaced officer who stayed became a plain member.
        renewed_ids=renewed_ids | staying_ids if sharing_ids is None else renewed_ids,
        doubtful_ids=_load_doubtful_ids(session, meeting, election, renewed_ids) if winners else (),
    )


def _resolve(session: Session, person_ids: Iterable[int | None]) -> set[int]:
    return {resolve_merged_party_id(session, person_id) for person_id in person_ids if person_id}


def _load_doubtful_ids(session: Session, meeting: Meeting, election: Election, renewed_ids: set[int]) -> set[int]:
    """Load the ids of those whose seat is at stake and is not renewed. The day's last vote for a committee asks.

    A term that is due is at stake in an assembly, and a mandate without an end if its holder stands. Both are if most
    of the seats are filled.
    """
    votes = election_queries.load_elections_of_day(session, meeting.held_on)
    votes = [row for row in votes if row.committee_id == election.committee_id and not row.is_blank]
    if any(row.id > election.id or not row.is_closed for row in votes):
        return set()

    candidates = [row for vote in votes for row in election_queries.load_candidates(session, vote.id)]
    standing_ids = _resolve(session, (row.person_id for row in candidates if row.withdrawn_at is None))
    members = load_sitting_members(session, session.get_one(Committee, election.committee_id), meeting.held_on)
    # Officers who sit only through their office are elected apart, unless one of them stands here.
    if not any(row.person_id in standing_ids for row in members if not row.has_own_seat):
        members = tuple(row for row in members if row.has_own_seat)

    at_stake = [row for row in members if row.is_due or row.is_open_ended or row.person_id in renewed_ids]
    held_offices = expand_presidency({office for row in members for office in row.offices})
    # Filling a vacant office renews nobody's seat.
    additions = [row for row in candidates if row.offices and held_offices.isdisjoint(row.offices)]
    added_ids = _resolve(session, (row.person_id for row in additions)) - {row.person_id for row in members}
    is_renewal = is_general_renewal(len(renewed_ids - added_ids), len(at_stake))
    doubtful_ids = {
        row.person_id
        for row in at_stake
        if is_renewal or row.person_id in standing_ids or (row.is_due and meeting.kind in ASSEMBLIES)
    }
    return doubtful_ids - renewed_ids - _resolve(session, (id_ for vote in votes for id_ in vote.staying_ids or ()))
