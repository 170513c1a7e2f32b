"""Group members by shared facts and count the votes that they control (NET-62, NET-63).

Only facts are reported, never a judgement, and the same rules apply to everybody.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from fractions import Fraction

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


def find_shared_facts(facts: Iterable[tuple[int, MemberRelationKind, object, str]]) -> tuple[SharedMemberFact, ...]:
    """Return the facts that several members share.

    Each fact is (party id, relation kind, comparison key, display text); empty keys are ignored.
    """
    ids_by_fact: dict[tuple[MemberRelationKind, object], set[int]] = defaultdict(set)
    display_texts: dict[tuple[MemberRelationKind, object], str] = {}
    for party_id, kind, key, text in facts:
        if key:
            ids_by_fact[kind, key].add(party_id)
            display_texts.setdefault((kind, key), text)
    links = (
        SharedMemberFact(kind=key[0], display_text=display_texts[key], party_ids=frozenset(ids))
        for key, ids in ids_by_fact.items()
        if len(ids) > 1
    )
    return tuple(
        sorted(
            links, key=lambda link: (list(MemberRelationKind).index(link.kind), -len(link.party_ids), link.display_text)
        )
    )


def group_related_members(
    links: Collection[SharedMemberFact],
) -> tuple[tuple[RelatedMemberGroup, ...], tuple[SharedMemberFact, ...]]:
    """Return the groups of related members, largest first, and the weak links not within one group."""
    sets: list[frozenset[int]] = []
    for link in (fact for fact in links if fact.kind not in WEAK_RELATIONS):
        joined = link.party_ids.union(*(members for members in sets if members & link.party_ids))
        sets = [*(members for members in sets if not members & joined), joined]
    groups = tuple(
        RelatedMemberGroup(
            party_ids=ids,
            links=tuple(
                SharedMemberFact(kind=fact.kind, display_text=fact.display_text, party_ids=fact.party_ids & ids)
                for fact in links
                if len(fact.party_ids & ids) > 1
            ),
        )
        for ids in sorted(sets, key=lambda members: (-len(members), min(members)))
    )
    return groups, tuple(fact for fact in links if not any(fact.party_ids <= ids for ids in sets))


def find_controlled_voters(party_ids: Collection[int], holder_by_voter: Mapping[int, int]) -> frozenset[int]:
    """Return the ids of the voters whose votes these members cast, in person or by proxy."""
    return frozenset(voter for voter, holder in holder_by_voter.items() if holder in party_ids)


def reaches_percent(count: int, total: int, percent: int) -> bool:
    """Return whether ``count`` is at least ``percent`` of ``total``, without rounding; False for zero."""
    return total > 0 and count > 0 and Fraction(count, total) >= Fraction(percent, 100)
