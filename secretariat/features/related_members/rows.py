"""Hold the findings about related voters at an assembly."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from secretariat.features.association.rules import Statutes
from secretariat.features.related_members.rules import RelatedMemberGroup, RelatedMembersLimits, SharedMemberFact


@dataclass(frozen=True, slots=True, kw_only=True)
class VoterGroupWeight:
    """Hold a group with its proxies and total votes; ``makes_quorum`` if the quorum depends on it."""

    group: RelatedMemberGroup
    proxies: int
    votes: int
    is_over_limit: bool
    makes_quorum: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportedProxyHolder:
    """Hold a proxy holder; ``beyond`` counts the proxies above the limit of the statutes."""

    party_id: int
    givers: tuple[int, ...]
    beyond: int


@dataclass(frozen=True, slots=True, kw_only=True)
class RelatedVotersReport:
    """Hold the findings for one assembly.

    Once the meeting is opened (``is_in_room``), ``votes`` are those that can be cast and groups below the threshold are
    only counted. Before, ``votes`` cover the whole roll and all groups are listed. ``newcomers`` maps voter ids to
    admission dates, ``sponsors`` lists the sponsors of many newcomers, and ``names`` is keyed by party id.
    """

    title: str
    held_on: date
    today: date
    statutes: Statutes
    limits: RelatedMembersLimits
    names: Mapping[int, str]
    is_in_room: bool
    voters: int
    votes: int
    groups: tuple[VoterGroupWeight, ...]
    smaller_groups: int
    weak_links: tuple[SharedMemberFact, ...]
    newcomers: Mapping[int, date]
    is_surge: bool
    sponsors: tuple[SharedMemberFact, ...]
    holders: tuple[ReportedProxyHolder, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class FindingText:
    """Hold the text of one finding and its supporting facts; highlighted if ``is_over_limit``."""

    text: str
    facts: tuple[str, ...] = ()
    is_over_limit: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class FindingsChapter:
    """Hold the findings of one kind and the rule of the statutes that applies."""

    title: str
    points: tuple[FindingText, ...]
    rule: str = ""
