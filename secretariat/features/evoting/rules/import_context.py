"""Hold the polls, voters and earlier imports that a meeting's vote files are matched with."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property

from secretariat.features.evoting.rules.polls import Poll
from secretariat.features.evoting.rules.voter_lookup import VoterLookup
from secretariat.features.meetings.rows import LiveMeetingDetail
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.presence import Elector, PresenceSnapshot, select_advance_proxies
from secretariat.features.meetings.rules.proxies import VALID_PROXY_STATUSES
from secretariat.features.meetings.rules.states import Ballot, MeetingState
from secretariat.features.meetings.voting.rules.imported_ballots import (
    VoteImportSummary,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class VoterContact:
    """Hold a voter's contact person and the ``token`` that gives access to the online vote."""

    first_name: str = ""
    last_name: str = ""
    email: str = ""
    token: str = ""


@dataclass(frozen=True, kw_only=True)
class VoteImportContext:
    """Hold all the data needed to interpret a meeting's vote files.

    ``contacts`` is by party id. ``remembered`` holds the user's earlier mappings by file layout. ``elsewhere`` maps the
    digests of files imported for other meetings to those meetings' titles. ``is_past`` is true after the meeting's
    date.
    """

    live_meeting: LiveMeetingDetail
    polls: tuple[Poll, ...]
    people: VoterLookup
    contacts: Mapping[int, VoterContact]
    imports: tuple[VoteImportSummary, ...] = ()
    remembered: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    elsewhere: Mapping[str, str] = field(default_factory=dict)
    is_past: bool = False

    @cached_property
    def electors(self) -> dict[int, Elector]:
        """Return everyone on the roll by party id, including members without a vote."""
        return {elector.party_id: elector for elector in self.live_meeting.electors}

    @cached_property
    def presence(self) -> PresenceSnapshot:
        return self.live_meeting.snapshot()

    @cached_property
    def holders(self) -> dict[int, int]:
        """Map each voter who gave a valid proxy to its holder."""
        valid = (proxy for proxy in self.presence.evaluated_proxies if proxy.standing in VALID_PROXY_STATUSES)
        return {
            proxy.giver_id: proxy.holder_id
            for proxy in valid
            if proxy.holder_id is not None and proxy.giver_id in self.presence.electors
        }

    @cached_property
    def advance_holders(self) -> dict[int, int]:
        """Map each voter whose proxy applies to a vote cast in advance to its holder."""
        return select_advance_proxies(self.holders, self.presence.electors)

    @cached_property
    def polls_by_key(self) -> dict[str, Poll]:
        return {poll.key: poll for poll in self.polls}

    @property
    def open_polls(self) -> tuple[Poll, ...]:
        return tuple(poll for poll in self.polls if poll.is_open)

    @property
    def has_secret_vote(self) -> bool:
        """Return whether any poll is secret, or will be once created from its agenda item."""
        if any(poll.is_secret for poll in self.polls):
            return True

        elections_are_secret = self.live_meeting.statutes.elections_are_secret
        return any(
            item.ballot is Ballot.SECRET or (elections_are_secret and item.subject is AgendaSubject.ELECTION)
            for item in self.live_meeting.meeting.agenda
        )

    @property
    def is_in_session(self) -> bool:
        return self.live_meeting.opened_at is not None and self.live_meeting.closed_at is None

    @property
    def is_meeting_closed(self) -> bool:
        """Return whether the meeting is closed, in which case imported votes are decided at once."""
        return self.live_meeting.meeting.state is MeetingState.CLOSED
