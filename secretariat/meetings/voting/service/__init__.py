"""Prepare, hold and proclaim resolutions and elections, with one method per user action."""

from __future__ import annotations

from secretariat.meetings.voting.service.advance_vote_rulings import AdvanceVoteActions
from secretariat.meetings.voting.service.election_setup import ElectionActions
from secretariat.meetings.voting.service.evoting_import import EvotingActions
from secretariat.meetings.voting.service.resolutions import ResolutionActions
from secretariat.meetings.voting.service.secret_ballot_request import SecrecyActions
from secretariat.meetings.voting.service.vote_counting import CountActions
from secretariat.meetings.voting.service.voting_methods import VotingMethodActions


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
