"""Score projects from weighted marks of 0 to 5, in exact fractions (NET-33, NET-34).

The score only suggests an opinion; the committee decides.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from math import floor
from typing import Any

from secretariat.core.i18n import N_, _
from secretariat.features.projects.rules import Opinion

MAX_MARK = 5
DISPUTE_GAP = 2
"""Difference between the reviewers' marks from which a criterion must be discussed."""
MAX_CRITERIA = 8
_DEFAULT_CRITERIA = (
    (N_("Innovation"), 25),
    (N_("Market and jobs"), 20),
    (N_("Partnership"), 20),
    (N_("Feasibility and budget"), 15),
    (N_("Local roots"), 10),
    (N_("Responsible digital"), 10),
)


@dataclass(frozen=True, slots=True, kw_only=True)
class ScoringGrid:
    """Hold (name, weight) ``criteria`` and the minimum scores of the three best opinions.

    ``floors`` are in hundredths of a point.
    """

    criteria: tuple[tuple[str, int], ...]
    floors: tuple[int, ...] = (350, 300, 200)

    def compute_score(self, marks: Sequence[int]) -> Fraction:
        """Return one reviewer's weighted score out of 5, given one mark per criterion."""
        weights = [weight for _name, weight in self.criteria]
        return Fraction(sum(weight * mark for weight, mark in zip(weights, marks, strict=True)), sum(weights))

    def compute_mean_score(self, mark_sets: Sequence[Sequence[int]]) -> Fraction:
        """Return the mean score of one or more reviewers."""
        return sum(map(self.compute_score, mark_sets), Fraction()) / len(mark_sets)

    def suggest_opinion(self, score: Fraction) -> Opinion:
        """Return the best opinion whose threshold the score reaches."""
        reached = (
            opinion for opinion, threshold in zip(Opinion, self.floors, strict=False) if score * 100 >= threshold
        )
        return next(reached, Opinion.REFUSED)

    def to_json(self) -> dict[str, Any]:
        return {"criteria": [list(criterion) for criterion in self.criteria], "floors": list(self.floors)}

    @classmethod
    def from_json(cls, plain: Mapping[str, Any] | None) -> ScoringGrid:
        """Build a grid from its JSON form, or the default grid from None."""
        if plain is None:
            return cls(criteria=tuple((_(name), weight) for name, weight in _DEFAULT_CRITERIA))
        return cls(criteria=tuple((name, weight) for name, weight in plain["criteria"]), floors=tuple(plain["floors"]))


def find_disputed_criteria(mark_sets: Sequence[Sequence[int]]) -> tuple[int, ...]:
    """Return the indexes of the criteria whose marks differ by ``DISPUTE_GAP`` or more."""
    return tuple(
        rank for rank, marks in enumerate(zip(*mark_sets, strict=True)) if max(marks) - min(marks) >= DISPUTE_GAP
    )


def truncate_score(score: Fraction) -> Decimal:
    """Truncate a score to two decimals, so that 3.495 never appears to reach a threshold of 3.50."""
    return Decimal(floor(score * 100)).scaleb(-2)
