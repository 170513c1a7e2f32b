"""Prepare, hold and proclaim resolutions and elections, with one method per user action."""

from __future__ import annotations

from secretariat.meetings.voting.service.advance_vote_rulings import AdvanceVoteActions
from secretariat.meetings.voting.service.election_setup import ElectionActions
from secretariat.meetings.voting.service.evoting_import import EvotingActions
from secretariat.meetings.voting.service.method_changes_and_ties import VotingMethodActions
from secretariat.meetings.voting.service.resolution_setup import ResolutionActions
from secretariat.meetings.voting.service.secret_ballot_request import SecrecyActions
from secretariat.meetings.voting.service.vote_count_entry import CountActions


class VotingService(
    ResolutionActions,
    SecrecyActions,
    CountActions,
    ElectionActions,
    EvotingActions,
    VotingMethodActions,
    AdvanceVoteActions,
):
    """Combine all actions on votes, which the sibling modules implement."""
