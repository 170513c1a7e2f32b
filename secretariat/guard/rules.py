"""Members that known facts tie together, and the votes that they have in hand (NET-62, NET-63).

Facts, never a judgement, and the same rules for everybody.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from fractions import Fraction

from secretariat.base.i18n import N_, Labelled


class Tie(Labelled):
    """What two members may have in common."""

    COMPANY = "company", N_("Same company number")
    PARENT = "parent", N_("Same declared group")
    REPRESENTATIVE = "representative", N_("Same representative")
    DOMAIN = "domain", N_("Same e-mail domain")
    PAYER = "payer", N_("Same payer")
    ADDRESS = "address", N_("Same postal address")
    SPONSOR = "sponsor", N_("Same sponsor")


WEAK = frozenset({Tie.ADDRESS, Tie.SPONSOR})
"""Alone they make no group: strangers share an incubator, and a president sponsors many."""

_PUBLIC_NAMES = frozenset((
    "gmail", "googlemail", "outlook", "hotmail", "live", "msn", "yahoo", "ymail", "icloud", "aol", "gmx", "proton",
    "protonmail", "orange", "wanadoo", "free", "laposte", "sfr", "neuf", "cegetel", "bbox", "numericable", "aliceadsl",
    "club-internet", "mailo",
))  # fmt: skip
_PUBLIC = frozenset(("me.com", "mac.com", "pm.me", "lagoon.nc", "mls.nc", "canl.nc", "nautile.nc", "offratel.nc"))


@dataclass(frozen=True, slots=True, kw_only=True)
class Limits:
    """From where on something is pointed out: a group's share of the votes and the newcomers' share of the voters, in
    percent; for how many ``days`` one is a newcomer; how many of them one sponsors; pouvoirs in one hand."""

    group_percent: int = 10
    newcomers_percent: int = 5
    days: int = 90
    sponsored: int = 5
    proxies: int = 3


@dataclass(frozen=True, slots=True, kw_only=True)
class Link:
    """One fact, as it is ``shown``, and the members of whom it holds."""

    tie: Tie
    shown: str
    party_ids: frozenset[int]


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    """Members tied to each other step by step, and the facts that hold of two of them at least."""

    party_ids: frozenset[int]
    links: tuple[Link, ...]


def own_domain(email: str) -> str:
    """The domain of an address, unless anybody may have a mailbox there."""
    domain = email.casefold().partition("@")[2].strip()
    return "" if domain in _PUBLIC or domain.partition(".")[0] in _PUBLIC_NAMES else domain


def links_of(facts: Iterable[tuple[int, Tie, object, str]]) -> tuple[Link, ...]:
    """Of facts (party, tie, what is compared, how it is shown), those that several share; an empty one is none."""
    found: dict[tuple[Tie, object], set[int]] = defaultdict(set)
    words: dict[tuple[Tie, object], str] = {}
    for party_id, tie, key, shown in facts:
        if key:
            found[tie, key].add(party_id)
            words.setdefault((tie, key), shown)
    links = (Link(tie=key[0], shown=words[key], party_ids=frozenset(ids)) for key, ids in found.items() if len(ids) > 1)
    return tuple(sorted(links, key=lambda each: (list(Tie).index(each.tie), -len(each.party_ids), each.shown)))


def groups_of(links: Collection[Link]) -> tuple[tuple[Group, ...], tuple[Link, ...]]:
    """The groups, largest first, and the weak links that reach beyond one group."""
    sets: list[frozenset[int]] = []
    for link in (each for each in links if each.tie not in WEAK):
        joined = link.party_ids.union(*(each for each in sets if each & link.party_ids))
        sets = [*(each for each in sets if not each & joined), joined]
    groups = tuple(
        Group(
            party_ids=ids,
            links=tuple(
                Link(tie=each.tie, shown=each.shown, party_ids=each.party_ids & ids)
                for each in links
                if len(each.party_ids & ids) > 1
            ),
        )
        for ids in sorted(sets, key=lambda each: (-len(each), min(each)))
    )
    return groups, tuple(each for each in links if not any(each.party_ids <= ids for ids in sets))


def in_hands(party_ids: Collection[int], hands: Mapping[int, int]) -> frozenset[int]:
    """The voters whose votes these members cast; ``hands`` gives who casts those of each voter."""
    return frozenset(voter for voter, hand in hands.items() if hand in party_ids)


def reaches(count: int, whole: int, percent: int) -> bool:
    """Whether a share is at its limit or above, exactly."""
    return whole > 0 and count > 0 and Fraction(count, whole) >= Fraction(percent, 100)
