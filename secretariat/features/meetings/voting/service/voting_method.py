"""Change the kind of ballot of an election."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.voting import BallotMark, Election, OnlineBox
from secretariat.features.meetings.rules.vote_enums import ElectionKind, RoundState
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries.imported_ballots import load_round_ballot_boxes
from secretariat.features.meetings.voting.queries.resolutions import find_slate_resolution
from secretariat.features.meetings.voting.service.imported_election_ballots import delete_poll_boxes
from secretariat.features.meetings.voting.service.service_base import VoteStateError, VotingServiceBase
from secretariat.features.meetings.voting.service.slate_votes import sync_slate_resolution
from secretariat.features.meetings.voting.service.vote_reset import (
    ALREADY_COUNTED_MESSAGE,
    VotesAlreadyCountedError,
    clear_resolution_votes,
    has_cast_votes,
)


class VotingMethodActions(VotingServiceBase):
    """Change how an election is voted on."""

    def set_election_kind(self, election_id: int, kind: ElectionKind, *, starts_again: bool = False) -> None:
        """Change an election's kind of ballot.

        Raises ``VoteStateError`` once a round is closed, and ``VotesAlreadyCountedError`` if votes were cast, unless
        ``starts_again`` allows discarding them.
        """
        with self._store.write() as unit:
            election = unit.get(Election, election_id)
            meeting = self._lock_meeting(unit, election.meeting_id)
            unit.session.refresh(election)
            unit.label(N_("Voting method of “{title}” changed"), title=election.title)

            rounds = election_queries.load_rounds(unit.session, election_id)
            if election.is_closed or any(round_.state is RoundState.CLOSED for round_ in rounds):
                raise VoteStateError(N_("A round of “{title}” is already closed. Undo it first."), title=election.title)

            if kind is not election.kind:
                _discard_election_votes(unit, election, starts_again=starts_again)
                election.kind = kind
                sync_slate_resolution(unit, meeting, election)


def _discard_election_votes(unit: WriteUnit, election: Election, *, starts_again: bool) -> None:
    """Delete an election's open round, imported ballots and slate votes."""
    resolution = find_slate_resolution(unit.session, election.id)
    if resolution is not None:
        if has_cast_votes(unit, resolution.id) and not starts_again:
            raise VotesAlreadyCountedError(ALREADY_COUNTED_MESSAGE)
        clear_resolution_votes(unit, resolution)
        delete_poll_boxes(unit, OnlineBox.resolution_id, resolution.id)

    if load_round_ballot_boxes(unit.session, election.id, 1) and not starts_again:
        raise VotesAlreadyCountedError(ALREADY_COUNTED_MESSAGE)
    delete_poll_boxes(unit, OnlineBox.election_id, election.id)

    for round_ in election_queries.load_rounds(unit.session, election.id):
        marks = unit.session.scalars(select(BallotMark).where(BallotMark.round_id == round_.id)).all()
        cast = (*election_queries.load_candidate_votes(unit.session, round_.id), *marks)
        if (cast or round_.ballot_count) and not starts_again:
            raise VotesAlreadyCountedError(ALREADY_COUNTED_MESSAGE)
        for row in (*cast, round_):
            unit.delete(row)
