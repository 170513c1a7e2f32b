"""The grid: marks from 0 to 5, weighed in exact fractions; it proposes, the committee decides (NET-33, NET-34)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from math import floor
from typing import Any

from secretariat.base.i18n import N_, _
from secretariat.projects.rules import Opinion

TOP = 5
APART = 2
"""From this difference between rapporteurs on, a criterion is to be talked over."""
MOST_CRITERIA = 8
_USUAL = (
    (N_("Innovation"), 25),
    (N_("Market and jobs"), 20),
    (N_("Partnership"), 20),
    (N_("Feasibility and budget"), 15),
    (N_("Local roots"), 10),
    (N_("Responsible digital"), 10),
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Grid:
    """``criteria`` are names with weights; ``floors`` the least notes, in hundredths, of the three better opinions."""

    criteria: tuple[tuple[str, int], ...]
    floors: tuple[int, ...] = (350, 300, 200)

    def note(self, marks: Sequence[int]) -> Fraction:
        """Of one rapporteur, out of 5; one mark for each criterion."""
        weights = [weight for _name, weight in self.criteria]
        return Fraction(sum(weight * mark for weight, mark in zip(weights, marks, strict=True)), sum(weights))

    def mean(self, sheets: Sequence[Sequence[int]]) -> Fraction:
        """Of the notes of one rapporteur or more."""
        return sum(map(self.note, sheets), Fraction()) / len(sheets)

    def proposal(self, note: Fraction) -> Opinion:
        """What a note proposes."""
        reached = (each for each, least in zip(Opinion, self.floors, strict=False) if note * 100 >= least)
        return next(reached, Opinion.REFUSED)

    def to_json(self) -> dict[str, Any]:
        return {"criteria": [list(each) for each in self.criteria], "floors": list(self.floors)}

    @classmethod
    def from_json(cls, plain: Mapping[str, Any] | None) -> Grid:
        """The usual grid for none."""
        if plain is None:
            return cls(criteria=tuple((_(name), weight) for name, weight in _USUAL))
        return cls(criteria=tuple((name, weight) for name, weight in plain["criteria"]), floors=tuple(plain["floors"]))


def disputed(sheets: Sequence[Sequence[int]]) -> tuple[int, ...]:
    """The ranks, from 0, of the criteria on which the rapporteurs are far apart."""
    return tuple(rank for rank, marks in enumerate(zip(*sheets, strict=True)) if max(marks) - min(marks) >= APART)


def hundredths(note: Fraction) -> Decimal:
    """A note as it is shown, cut and not rounded: 3,495 never reads as the 3,50 that it did not reach."""
    return Decimal(floor(note * 100)).scaleb(-2)
