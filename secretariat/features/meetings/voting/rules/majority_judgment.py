"""Rank proposals by majority judgment (Balinski and Laraki, 2007), that is by median grade.

A profile is a proposal's votes per grade (« mention »), best first; compared profiles have the same sum. Grades are
indexes, 0 being the best.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cmp_to_key
from itertools import accumulate

Profile = Sequence[int]


def _get_grade_at(profile: Profile, position: int) -> int:
    """Return the grade given by the voter at a 1-based position, voters being sorted from the best grade."""
    return bisect_left(list(accumulate(profile)), position)


def compute_majority_grade(profile: Profile) -> int:
    """Compute a proposal's median grade, the worse of two for an even count. Needs at least one vote."""
    return _get_grade_at(profile, sum(profile) // 2 + 1)


@dataclass(frozen=True, slots=True, kw_only=True)
class GradeDifference:
    """Hold the first differing grades of two profiles, and whether they lie in the lower half of voters."""

    first: int
    second: int
    is_below: bool


def find_grade_difference(first: Profile, second: Profile, *, takes_higher: bool = False) -> GradeDifference | None:
    """Compare two grade profiles by removing the median vote until their grades differ; None if equal.

    This walks outwards from the middle, so only positions where a grade ends need checking. Of two medians the lower is
    used, or with ``takes_higher`` the higher, as Belenios does.
    """
    count = sum(first)
    ends = (*accumulate(first), *accumulate(second), count // 2)
    positions = {position for end in ends for position in (end, end + 1) if 1 <= position <= count}
    for position in sorted(
        positions, key=lambda index: (abs(2 * index - count - 1), index if takes_higher else -index)
    ):
        first_grade, second_grade = _get_grade_at(first, position), _get_grade_at(second, position)
        if first_grade != second_grade:
            return GradeDifference(first=first_grade, second=second_grade, is_below=2 * position > count)
    return None


def rank_by_majority_judgment(profiles: Mapping[str, Profile], *, takes_higher: bool = False) -> str:
    """Return the letters of the proposals from best to worst; equal profiles keep their order."""

    def compare(letter: str, other: str) -> int:
        difference = find_grade_difference(profiles[letter], profiles[other], takes_higher=takes_higher)
        return 0 if difference is None else difference.first - difference.second

    return "".join(sorted(profiles, key=cmp_to_key(compare)))
