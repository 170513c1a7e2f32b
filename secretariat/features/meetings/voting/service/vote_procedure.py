"""Change how the votes on a resolution are collected (AG-26)."""

from __future__ import annotations

from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election, NamedVote, OnlineBox, Resolution, VoteCount
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.rules.vote_enums import (
    ADVANCE_CHANNELS,
    VoteProcedure,
)
from secretariat.features.meetings.voting.queries.imported_ballots import has_imported_ballots
from secretariat.features.meetings.voting.queries.resolutions import (
    load_count_records,
    load_named_votes,
)
from secretariat.features.meetings.voting.service.service_base import (
    VoteStateError,
    VotingNotAllowedError,
)
from secretariat.features.meetings.voting.service.vote_reset import IMPORTED_OPENLY_MESSAGE


def change_vote_procedure(unit: WriteUnit, meeting: Meeting, resolution: Resolution, method: VoteProcedure) -> None:
    """Change a resolution's voting procedure, discarding all its counts except advance votes.

    Raises the errors of ``check_vote_procedure``.
    """
    check_vote_procedure(unit, meeting, resolution, method)
    if method is not resolution.method:
        counts = load_count_records(unit.session, resolution.id)
        named = load_named_votes(unit.session, resolution.id)
        cast: list[VoteCount | NamedVote] = [*counts, *named.values()]
        for record in cast:
            if record.counted_as not in ADVANCE_CHANNELS:
                unit.delete(record)
    resolution.method = method
    if resolution.election_id is not None:
        unit.get(Election, resolution.election_id).is_secret = method is VoteProcedure.SECRET


def check_vote_procedure(unit: WriteUnit, meeting: Meeting, resolution: Resolution, method: VoteProcedure) -> None:
    """Raise ``UserError`` if a resolution cannot use a voting procedure.

    Electronic voting must be allowed by the statutes (AG-29), and a vote with known choices cannot become secret.
    """
    statutes = load_meeting_statutes(unit.session, meeting)
    allowed = statutes.electronic_vote_allowed and not statutes.advance_for_elections_only
    if method is VoteProcedure.ELECTRONIC and resolution.method is not method and not allowed:
        raise VotingNotAllowedError(N_("The statutes do not allow electronic voting. Choose another procedure."))

    if method is not VoteProcedure.SECRET or resolution.id is None:
        return
    if load_named_votes(unit.session, resolution.id):
        raise VoteStateError(N_("Named votes are already recorded. Undo them before switching to a secret ballot."))
    if resolution.method is not method and has_imported_ballots(unit.session, OnlineBox.resolution_id, resolution.id):
        raise VoteStateError(IMPORTED_OPENLY_MESSAGE)
