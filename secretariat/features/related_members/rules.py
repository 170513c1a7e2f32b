"""Group members by shared facts and count the votes that they control (NET-62, NET-63).

Only facts are reported, never a judgement, and the same rules apply to everybody.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from fractions import Fraction
from typing import NamedTuple

from secretariat.core.i18n import N_, TextChoices


class MemberRelationKind(TextChoices):
    """List the kinds of fact that two members may share."""

    COMPANY = "company", N_("Same company number")
    PARENT = "parent", N_("Same declared group")
    REPRESENTATIVE = "representative", N_("Same representative")
    DOMAIN = "domain", N_("Same e-mail domain")
    PAYER = "payer", N_("Same payer")
    ADDRESS = "address", N_("Same postal address")
    NAMESAKE = "namesake", N_("Representatives with the same name")
    SPONSOR = "sponsor", N_("Same sponsor")


WEAK_RELATIONS = frozenset({MemberRelationKind.ADDRESS, MemberRelationKind.NAMESAKE, MemberRelationKind.SPONSOR})
"""These alone form no group: unrelated firms share an incubator, people share a name, and a president sponsors many."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RelatedMembersLimits:
    """Hold the thresholds from which a finding is highlighted.

    ``group_percent`` is a group's share of the votes, ``newcomers_percent`` the newcomers' share of the voters,
    ``days`` how long a member counts as new, ``sponsored`` the newcomers per sponsor, and ``proxies`` the proxies per
    holder.
    """

    group_percent: int = 10
    newcomers_percent: int = 5
    days: int = 90
    sponsored: int = 5
    proxies: int = 3


@dataclass(frozen=True, slots=True, kw_only=True)
class SharedMemberFact:
    """Hold a fact and the members who share it."""

    kind: MemberRelationKind
    display_text: str
    party_ids: frozenset[int]


@dataclass(frozen=True, slots=True, kw_only=True)
class RelatedMemberGroup:
    """Hold members related directly or indirectly, and the facts that at least two of them share."""

    party_ids: frozenset[int]
    links: tuple[SharedMemberFact, ...]


class MemberFact(NamedTuple):
    """Hold a fact about one member. Members share it if its ``kind`` and ``key`` are equal."""

    party_id: int
    kind: MemberRelationKind
    key: object
    display_text: str


def find_shared_facts(facts: Iterable[MemberFact]) -> tuple[SharedMemberFact, ...]:
    """Return the facts that several members share, by kind and then the most shared first. Empty keys are ignored."""
    ids_by_fact: dict[tuple[MemberRelationKind, object], set[int]] = defaultdict(set)
    display_texts: dict[tuple[MemberRelationKind, object], str] = {}
    for party_id, kind, key, text in facts:
        if key:
            ids_by_fact[kind, key].add(party_id)
            display_texts.setdefault((kind, key), text)

    links = [
        SharedMemberFact(kind=kind, display_text=display_texts[kind, key], party_ids=frozenset(ids))
        for (kind, key), ids in ids_by_fact.items()
        if len(ids) > 1
    ]
    kinds = list(MemberRelationKind)
    return tuple(sorted(links, key=lambda link: (kinds.index(link.kind), -len(link.party_ids), link.display_text)))


def group_related_members(
    links: Collection[SharedMemberFact],
) -> tuple[tuple[RelatedMemberGroup, ...], tuple[SharedMemberFact, ...]]:
    """Return the groups of related members, largest first, and the weak links not within one group."""
    # Each strong link merges the sets of members that it touches.
    id_sets: list[frozenset[int]] = []
    for link in links:
        if link.kind not in WEAK_RELATIONS:
            joined = link.party_ids.union(*(ids for ids in id_sets if ids & link.party_ids))
            id_sets = [*(ids for ids in id_sets if not ids & joined), joined]
    id_sets.sort(key=lambda ids: (-len(ids), min(ids)))

    groups = tuple(_build_group(ids, links) for ids in id_sets)
    weak_links = tuple(link for link in links if not any(link.party_ids <= ids for ids in id_sets))
    return groups, weak_links


def _build_group(party_ids: frozenset[int], links: Iterable[SharedMemberFact]) -> RelatedMemberGroup:
    inner_links = tuple(
        SharedMemberFact(kind=link.kind, display_text=link.display_text, party_ids=link.party_ids & party_ids)
        for link in links
        if len(link.party_ids & party_ids) > 1
    )
    return RelatedMemberGroup(party_ids=party_ids, links=inner_links)


def find_controlled_voters(party_ids: Collection[int], holder_by_voter: Mapping[int, int]) -> frozenset[int]:
    """Return the ids of the voters whose votes these members cast, in person or by proxy."""
    return frozenset(voter for voter, holder in holder_by_voter.items() if holder in party_ids)


def reaches_percent(count: int, total: int, percent: int) -> bool:
    """Return whether ``count`` is at least ``percent`` of ``total``, without rounding; False for zero."""
    return total > 0 and count > 0 and Fraction(count, total) >= Fraction(percent, 100)
