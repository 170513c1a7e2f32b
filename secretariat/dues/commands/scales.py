"""What may be asked of scales and headcounts; each request checks and spells its own fields."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.dues.rules import Prorata
from secretariat.dues.rules.reductions import PARAMETERS, Reduction
from secretariat.dues.rules.scales import ScaleLineRow, bracket_faults
from secretariat.members.commands import SetHeadcount

PERCENT_WANTED = N_("Type a whole percentage from 1 to 100, for example 50.")


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveScale:
    """Add a scale, or change the one of ``id``; ``lines`` keep the order of the form.

    Raises ``Invalid``; the refusal of the third line stands under ``lines.2``, of the first rule under
    ``reductions.0``.
    """

    id: int | None = None
    version: int | None = None
    name: str
    effective_on: date
    prorata: Prorata = Prorata.NONE
    lines: tuple[ScaleLineRow, ...] = ()
    reductions: tuple[Reduction, ...] = ()
    resolution_id: int | None = None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("name")
        check.require("name", N_("Give the scale a name, for example “Scale 2027”."))
        check.word("prorata", Prorata)
        if not self.lines:
            check.refuse("lines", N_("Add at least one amount to the scale."))
        for index, fault in bracket_faults(self.lines).items():
            check.refuse(f"lines.{index}", fault.message, **fault.values)
        for index, line in enumerate(self.lines):
            if line.amount < 0:
                check.refuse(f"lines.{index}", N_("An amount of dues cannot be negative: type 0 for no dues."))
        seen = set()
        for index, rule in enumerate(self.reductions):
            if not 0 < rule.percent <= 100:
                check.refuse(f"reductions.{index}", PERCENT_WANTED)
            elif rule.parameter not in PARAMETERS[rule.kind]:
                check.refuse(f"reductions.{index}", N_("Choose one of the listed values."))
            elif (rule.kind, rule.parameter) in seen:
                check.refuse(f"reductions.{index}", N_("This rule is there already: remove one of the two."))
            seen.add((rule.kind, rule.parameter))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class TryScale:
    """A scale as it is being typed, its brackets without fault; ``id`` is the one that it would replace."""

    id: int | None = None
    effective_on: date
    lines: tuple[ScaleLineRow, ...]
    reductions: tuple[Reduction, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class TieScale:
    """Say by which resolution a scale is voted, or by none."""

    id: int
    resolution_id: int | None


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteHeadcounts:
    """How many employees members declared, by party. Raises ``Invalid``."""

    counts: Mapping[int, int]

    def __post_init__(self) -> None:
        for party_id, count in self.counts.items():
            SetHeadcount(party_id=party_id, count=count, counted_on=date.min)  # what a headcount may be is said there


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectCalls:
    """Bring dues to the bracket of the headcount declared; ``changes`` are what was shown for each, by due id."""

    changes: Mapping[int, Decimal]


@dataclass(frozen=True, slots=True, kw_only=True)
class DeleteScale:
    """Remove a scale that no campaign has used."""

    id: int
    version: int
