"""Describe the votes and the voters of a meeting, against which a file of online votes is read."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date

import msgspec

from secretariat.core.structs import Struct
from secretariat.features.association.rules import Statutes
from secretariat.features.evoting.rules.voter_lookup import VoterLookup
from secretariat.features.meetings.rules.presence import Elector
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from secretariat.features.meetings.voting.rules.imported_ballots import OnlineBallots
from secretariat.features.meetings.voting.rules.result_snapshots import NO_COLLEGE


class Poll(Struct, frozen=True, kw_only=True, eq=False):
    """Describe one vote, or one round of an election.

    Attributes:
        name: The title with the number of the resolution or of the round.
        kind: None for a resolution.
        candidates: Names by candidate id; empty for a vote for or against.
        colleges: The colleges that vote, if their votes are weighted.
        has_result: Whether the room has voted; without ``has_figures``, only the outcome was typed.
        holders: The holder of each proxy that applies to this vote, by giver.
        imported: What was imported so far.
    """

    vote_key: str
    number: int = 1
    title: str
    name: str
    kind: ElectionKind | None = None
    seats: int = 0
    candidates: Mapping[int, str] = msgspec.field(default_factory=dict)
    colleges: tuple[str, ...] = (NO_COLLEGE,)
    recused_ids: frozenset[int] = frozenset()
    has_result: bool
    has_figures: bool
    holders: Mapping[int, int]
    imported: OnlineBallots

    @property
    def key(self) -> str:
        return f"{self.vote_key}/{self.number}"

    def get_college(self, elector: Elector) -> str:
        """Return the college under which a voter's votes are counted."""
        return NO_COLLEGE if self.colleges == (NO_COLLEGE,) else elector.college


class OnlineVoting(Struct, frozen=True, kw_only=True):
    """Hold a meeting's polls and voters. ``names`` covers the whole roll, ``electors`` those who may vote."""

    meeting_id: int
    title: str
    reference: str
    held_on: date
    statutes: Statutes
    polls: tuple[Poll, ...]
    electors: Mapping[int, Elector]
    names: Mapping[int, str]
    lookup: VoterLookup
