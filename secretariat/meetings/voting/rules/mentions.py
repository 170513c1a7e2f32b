"""Majority judgment (Balinski and Laraki, 2007): each proposal gets the mention of the voter in the middle.

A profile is the votes of one proposal by mention, from the best to the worst; profiles that are compared have the
same sum. Mentions are told by their rank, 0 being the best.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cmp_to_key
from itertools import accumulate

Profile = Sequence[int]


def _mention_at(profile: Profile, place: int) -> int:
    """What the voter gives who stands at a place, from 1, when voters are lined up from the most pleased."""
    return bisect_left(list(accumulate(profile)), place)


def majority_mention(profile: Profile) -> int:
    """The mention of the voter in the middle, the lower of the two when their number is even; needs one vote."""
    return _mention_at(profile, sum(profile) // 2 + 1)


@dataclass(frozen=True, slots=True, kw_only=True)
class Parting:
    """Where two profiles differ first: the mention of each there, in the lower half of the voters or the upper."""

    first: int
    second: int
    is_below: bool


def parting(first: Profile, second: Profile, *, takes_higher: bool = False) -> Parting | None:
    """Take the voter in the middle away from both until their mentions differ; None when they never do.

    That is to walk from the middle outwards, one step to each side, so only the places at which a mention ends need
    be looked at. Of two middles the lower is taken, or as Belenios does the higher.
    """
    count = sum(first)
    ends = (*accumulate(first), *accumulate(second), count // 2)
    places = {place for end in ends for place in (end, end + 1) if 1 <= place <= count}
    for place in sorted(places, key=lambda at: (abs(2 * at - count - 1), at if takes_higher else -at)):
        one, other = _mention_at(first, place), _mention_at(second, place)
        if one != other:
            return Parting(first=one, second=other, is_below=2 * place > count)
    return None


def ranked(profiles: Mapping[str, Profile], *, takes_higher: bool = False) -> str:
    """The letters of the proposals from the best judged; equal profiles stay in the order in which they are given."""

    def compare(one: str, other: str) -> int:
        found = parting(profiles[one], profiles[other], takes_higher=takes_higher)
        return 0 if found is None else found.first - found.second

    return "".join(sorted(profiles, key=cmp_to_key(compare)))
