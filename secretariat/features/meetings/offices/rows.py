"""Define what the election dialog proposes."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.meetings.voting.rows import ElectionRow


@dataclass(frozen=True, slots=True, kw_only=True)
class SittingMember:
    """Describe a person in office before a meeting. ``title`` is empty for a plain member."""

    person_id: int
    organisation_id: int | None
    name: str
    offices: tuple[MandateFunction, ...]
    title: str
    is_undated: bool  # entered as in office since always, perhaps after the meeting
    is_due: bool  # has a term of her own in this committee, which has run out or soon will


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
