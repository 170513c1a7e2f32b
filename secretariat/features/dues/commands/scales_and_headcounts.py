"""Define the commands on dues scales and headcounts; each validates and normalises its fields."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.core.field_copying_and_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.dues.rules import Prorata
from secretariat.features.dues.rules.reductions import REDUCTION_PARAMETERS, Reduction
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow, find_bracket_errors
from secretariat.features.members.commands import SetHeadcount

INVALID_PERCENT_MESSAGE = N_("Type a whole percentage from 1 to 100, for example 50.")


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveScale:
    """Add a scale, or update the scale ``id``; ``lines`` are in the order of the form.

    Raises ``ValidationError`` with keys such as ``lines.2`` (third line) or ``reductions.0`` (first rule).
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
        check = FieldValidator(self)
        check.collapse_spaces("name")
        check.require("name", N_("Give the scale a name, for example “Scale 2027”."))
        check.parse_choice("prorata", Prorata)
        if not self.lines:
            check.add_error("lines", N_("Add at least one amount to the scale."))
        for index, error in find_bracket_errors(self.lines).items():
            check.add_error(f"lines.{index}", error.message, **error.values)
        for index, line in enumerate(self.lines):
            if line.amount < 0:
                check.add_error(f"lines.{index}", N_("An amount of dues cannot be negative: type 0 for no dues."))
        seen = set()
        for index, rule in enumerate(self.reductions):
            if not 0 < rule.percent <= 100:
                check.add_error(f"reductions.{index}", INVALID_PERCENT_MESSAGE)
            elif rule.parameter not in REDUCTION_PARAMETERS[rule.kind]:
                check.add_error(f"reductions.{index}", N_("Choose one of the listed values."))
            elif (rule.kind, rule.parameter) in seen:
                check.add_error(f"reductions.{index}", N_("This rule is there already: remove one of the two."))
            seen.add((rule.kind, rule.parameter))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SimulateScale:
    """Hold an unsaved scale, with valid brackets, for a forecast; ``id`` is the scale that it would replace."""

    id: int | None = None
    effective_on: date
    lines: tuple[ScaleLineRow, ...]
    reductions: tuple[Reduction, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class LinkScaleResolution:
    """Link a scale to the resolution that adopts it, or unlink it with None."""

    id: int
    resolution_id: int | None


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordHeadcounts:
    """Record the numbers of employees declared by members, by party id. Raises ``ValidationError``."""

    counts: Mapping[int, int]

    def __post_init__(self) -> None:
        for party_id, count in self.counts.items():
            # built only to validate the count
            SetHeadcount(party_id=party_id, count=count, counted_on=date.min)


@dataclass(frozen=True, slots=True, kw_only=True)
class AdjustDuesToHeadcounts:
    """Move dues to the bracket of the declared headcount; ``changes`` are the previewed differences by due id."""

    changes: Mapping[int, Decimal]


@dataclass(frozen=True, slots=True, kw_only=True)
class DeleteScale:
    """Remove a scale that no campaign has used."""

    id: int
    version: int
