"""Resolutions and elections: prepared, voted, proclaimed; one method per action."""

from __future__ import annotations

from secretariat.meetings.voting.service.counts import CountActions
from secretariat.meetings.voting.service.doubts import DoubtActions
from secretariat.meetings.voting.service.elections import ElectionActions
from secretariat.meetings.voting.service.online import OnlineActions
from secretariat.meetings.voting.service.resolutions import ResolutionActions
from secretariat.meetings.voting.service.secrecy import SecrecyActions
from secretariat.meetings.voting.service.ways import WayActions


class VotingService(
    ResolutionActions,
    SecrecyActions,
    CountActions,
    ElectionActions,
    OnlineActions,
    WayActions,
    DoubtActions,
):
    """Everything about votes; the parts stand beside it."""
