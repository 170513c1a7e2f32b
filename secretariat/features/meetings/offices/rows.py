"""Define what the election dialog proposes."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.voting.rows import ElectionRow, SittingMember


@dataclass(frozen=True, slots=True, kw_only=True)
class ElectableBody:
    """Describe a committee to elect to; one that does not exist yet has its kind as ``key``."""

    key: int | CommitteeKind
    kind: CommitteeKind
    name: str
    members: tuple[SittingMember, ...]
    has_history: bool  # false: the outgoing members may never have been entered


@dataclass(frozen=True, slots=True, kw_only=True)
class ElectionChoices:
    """Hold the election to correct, if any, and the committees, the likeliest first."""

    meeting_id: int
    item_id: int | None
    title: str
    is_assembly: bool
    has_board: bool
    elects_board_with_offices: bool
    election: ElectionRow | None
    bodies: tuple[ElectableBody, ...]
    people: tuple[CommitteePersonChoice, ...]
    colleges: tuple[str, ...]  # empty unless votes are weighted
    has_casting_vote: bool
