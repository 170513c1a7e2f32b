"""Hold an election as one vote on a slate, through a resolution."""

from __future__ import annotations

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.committees.models import Committee
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Candidate, Election, Resolution
from secretariat.features.meetings.rules.vote_enums import ElectionKind, ResolutionState, VoteProcedure
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries.resolutions import find_slate_resolution
from secretariat.features.meetings.voting.service.election_results import end_election
from secretariat.features.meetings.voting.service.resolution_records import add_resolution, delete_resolution
from secretariat.features.meetings.voting.service.vote_reset import (
    ALREADY_COUNTED_MESSAGE,
    VotesAlreadyCountedError,
    has_cast_votes,
)


class InvalidSlateError(UserError):
    """Raised when the candidates cannot be voted on as a slate or list."""


def sync_slate_resolution(unit: WriteUnit, meeting: Meeting, election: Election) -> None:
    """Create, update or delete an election's resolution, so that it exists only for a slate vote.

    Raises ``InvalidSlateError`` if a candidate of a list election has no list.
    """
    resolution = find_slate_resolution(unit.session, election.id)
    if election.kind is ElectionKind.LIST:
        for candidate in election_queries.list_contenders(election_queries.load_candidates(unit.session, election.id)):
            if not candidate.list_name:
                raise InvalidSlateError(N_("{name} is not on any list. Enter their list."), name=candidate.name)

    if election.kind is not ElectionKind.TOGETHER:
        if resolution is not None:
            delete_slate_resolution(unit, resolution)
        return
    if resolution is None:
        resolution = add_resolution(unit, meeting, election.agenda_item_id, election.title)
        resolution.election_id = election.id
        body = unit.get(Committee, election.body_id).name
        resolution.text = _("The candidates for the seats of “{body}” are put to one vote, all together.", body=body)

    resolution.title = election.title
    if election.is_secret != (resolution.method is VoteProcedure.SECRET):
        resolution.method = VoteProcedure.SECRET if election.is_secret else VoteProcedure.SHOW_OF_HANDS


def delete_slate_resolution(unit: WriteUnit, resolution: Resolution) -> None:
    """Delete the resolution of a slate vote. Raises ``VotesAlreadyCountedError`` if votes were cast."""
    if has_cast_votes(unit, resolution.id):
        raise VotesAlreadyCountedError(ALREADY_COUNTED_MESSAGE)
    delete_resolution(unit, resolution)


def check_slate(unit: WriteUnit, resolution: Resolution) -> None:
    """Raise ``InvalidSlateError`` unless a slate has candidates, each with a person record and a seat."""
    if resolution.election_id is None:
        return

    election = unit.get(Election, resolution.election_id)
    candidates = [
        candidate
        for candidate in election_queries.load_candidates(unit.session, election.id)
        if not candidate.withdrawn_at
    ]

    for candidate in candidates:
        if candidate.person_id is None:
            raise InvalidSlateError(
                N_("{name} has no record and cannot hold a seat. Choose the candidate from the list."),
                name=candidate.name,
            )

    if not candidates:
        raise InvalidSlateError(N_("“{title}” has no candidates. Enter them first."), title=election.title)
    if len(candidates) > election.seats:
        raise InvalidSlateError(
            N_(
                "There are more candidates ({count}) than seats ({seats}). Correct the number of seats, or vote "
                "on each candidate."
            ),
            count=len(candidates),
            seats=election.seats,
        )


def apply_slate_result(unit: WriteUnit, meeting: Meeting, resolution: Resolution) -> None:
    """Grant all mandates if a slate was adopted, else switch the election to a vote on each candidate.

    Raises the errors of ``check_slate`` and ``end_election``.
    """
    if resolution.election_id is None:
        return
    election = unit.get(Election, resolution.election_id)

    if resolution.state is not ResolutionState.ADOPTED:
        election.kind = ElectionKind.APPROVAL
        return

    check_slate(unit, resolution)
    for candidate in election_queries.list_contenders(election_queries.load_candidates(unit.session, election.id)):
        unit.get(Candidate, candidate.id).elected_in = 1  # the vote on the slate stands for the first round
    end_election(unit, meeting, election)
